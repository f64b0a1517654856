//! Methods that only older programs call. docs/library.md says what to use instead.

use crate::promises::Promise;

impl Promise {
    /// The promise in one sentence.
    #[deprecated(note = "use `name`, or write the text in your own program")]
    #[must_use]
    pub fn statement(self) -> &'static str {
        match self {
            Self::ElectionSafety => "A term has at most one leader.",
            Self::LeaderAppendOnly => {
                "A leader never overwrites or deletes entries of its log; it only appends."
            }
            Self::LogMatching => {
                "Two logs with an entry of the same index and term are identical up to it."
            }
            Self::LeaderCompleteness => {
                "An entry committed in a term is in the logs of the leaders of all later terms."
            }
            Self::StateMachineSafety => {
                "No two nodes ever apply different entries at the same index."
            }
            Self::PersistentVote => {
                "A node votes for one candidate in a term, and its term never goes back, not even \
                 after a crash."
            }
            Self::SameRevisions => "A revision has the same changes on every node.",
            Self::Durability => "A write that was acknowledged is never lost.",
            Self::ReliableWatch => {
                "A watcher gets every change once and in order, and all changes of a revision \
                 together."
            }
            Self::LeaseLifetime => {
                "A lease and its keys stay until the time to live has passed since the last renewal, \
                 and are deleted soon after."
            }
            Self::Linearizability => {
                "Every operation takes effect in one moment between its start and its end."
            }
            Self::OnePrimary => "The sentinels promote one server in an epoch.",
            Self::SameHistory => {
                "Two servers that have copied the same commands have the same keys."
            }
            Self::TotalOrder => "All servers commit the same changes in the same order.",
            Self::PrefixProperty => {
                "A server that has applied a change has applied all changes before it."
            }
            Self::EphemeralLifetime => "An ephemeral node never outlives its session.",
            Self::LockDelay => {
                "A lock has one holder, and stays free for a while after the forced end of its session."
            }
            Self::UniqueIdentifiers => "No two requests get the same identifier.",
            Self::SameEcho => "A client hears the text that it has sent.",
            Self::CompleteBroadcast => {
                "Every node soon knows each number that one of them has confirmed."
            }
            Self::ExactCounter => {
                "The counter has each confirmed addition once, soon on every node."
            }
            Self::CompleteSet => "Every node soon has each element that one of them has confirmed.",
            Self::OrderedLogs => {
                "Each confirmed message has one offset of its own, and polls return all of them in order."
            }
            Self::Isolation => {
                "The transactions have no anomaly that their consistency model forbids."
            }
            Self::Availability => {
                "By the end of a test, each type of request has succeeded, and as many requests as the \
                 test demands."
            }
        }
    }
}
