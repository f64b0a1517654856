//! Methods that only older programs call. The warning of each says what to do instead.

use crate::promises::Promise;

impl Promise {
    /// The promise in one sentence.
    #[deprecated(note = "use `name`, or write the text in your own program")]
    #[must_use]
    pub fn statement(self) -> &'static str {
        match self {
            Self::ElectionSafety => "A term has at most one leader.",
            Self::LeaderAppendOnly => {
                "While a node is leader, its log only grows, and its existing entries stay unchanged."
            }
            Self::LogMatching => {
                "If two logs have an entry with the same index and term, they are identical up to that entry."
            }
            Self::LeaderCompleteness => {
                "Once an entry is committed, every leader of a later term has it in its log."
            }
            Self::StateMachineSafety => {
                "No two nodes ever apply different entries at the same index."
            }
            Self::PersistentVote => {
                "A node votes for at most one candidate per term, and its term never decreases, even across \
                 a crash."
            }
            Self::SameRevisions => "A revision contains the same changes on every node.",
            Self::Durability => "An acknowledged write is never lost.",
            Self::ReliableWatch => {
                "A watcher receives every change exactly once and in order, and the changes of one revision \
                 together."
            }
            Self::LeaseLifetime => {
                "Unless a client revokes it, a lease and its keys last for at least the TTL after the last \
                 renewal. The leader revokes a lease soon after it expires, but each new leader restarts the \
                 full TTL."
            }
            Self::Linearizability => {
                "Every operation appears to take effect at a single instant between its request and its response."
            }
            Self::OnePrimary => "The sentinels promote at most one server per epoch.",
            Self::SameHistory => {
                "Two servers that have replicated the same commands hold the same keys."
            }
            Self::TotalOrder => "All servers commit the same changes in the same order.",
            Self::PrefixProperty => {
                "A server that has applied a change has also applied all earlier changes."
            }
            Self::EphemeralLifetime => "An ephemeral znode never outlives its session.",
            Self::LockDelay => {
                "A lock has at most one holder, and if that holder's session is invalidated, nobody can \
                 acquire the lock until the lock delay has passed."
            }
            Self::UniqueIdentifiers => "No two requests receive the same identifier.",
            Self::SameEcho => "A client receives the same text that it sent.",
            Self::CompleteBroadcast => "Every acknowledged number eventually reaches every node.",
            Self::ExactCounter => {
                "Every node eventually counts each acknowledged addition exactly once."
            }
            Self::CompleteSet => "Every acknowledged element eventually reaches every node.",
            Self::OrderedLogs => {
                "Each acknowledged message has a unique offset, and polls return all such messages in order."
            }
            Self::Isolation => {
                "The transactions show no anomaly that their consistency model forbids."
            }
            Self::Availability => {
                "By the end of a test, every type of request has succeeded at least once, and so has the \
                 required share of all requests."
            }
        }
    }
}
