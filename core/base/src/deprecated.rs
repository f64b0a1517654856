//! Methods that only older programs call. The warning of each says what to do instead.

use crate::BrokenRule;
use crate::kubernetes::ObjectWrite;

impl BrokenRule {
    /// What the rule protects, in one sentence.
    #[deprecated(note = "write the text in your own program")]
    #[must_use]
    pub fn protects(self) -> &'static str {
        match self {
            Self::ForgetVote => {
                "A node that persists its vote cannot vote twice in a term, so the term has at most one leader."
            }
            Self::AcknowledgeUnsynced => {
                "Nodes sync an entry to disk before they acknowledge it, so a committed entry survives a \
                 power failure."
            }
            Self::AnswerEarly => {
                "A write is acknowledged only once it is committed, so no election can undo it."
            }
            Self::CommitByCounting => {
                "An uncommitted entry from an earlier term can be overwritten even if a majority stores it, \
                 so a leader commits it only by committing an entry from its own term."
            }
            Self::ReadLocally => {
                "A read is never stale if a majority confirms the leader after the read arrives, and the node \
                first applies every entry committed before the read."
            }
            Self::ReadByLease => {
                "A leader that checks with a majority after each read arrives does not depend on clocks."
            }
            Self::ChangeAtOnce => {
                "Joint consensus requires a majority of both the old and the new members, so the two groups can \
                 never make conflicting decisions."
            }
            Self::ApplyTwice => "Nodes that apply each entry once have the same data.",
            Self::DropWatchEvent => {
                "A watcher that receives every change can maintain an accurate replica of the data."
            }
            Self::ForgetLeases => {
                "A new leader takes over all leases and restarts their TTLs, so a lease that is not renewed \
                 still expires."
            }
        }
    }

    /// Where the rule is described.
    #[deprecated(note = "write the text in your own program")]
    #[must_use]
    pub fn source(self) -> &'static str {
        match self {
            Self::ForgetVote => "Raft paper, §5.2 and figure 2",
            Self::AcknowledgeUnsynced => "Raft paper, §5.6 and figure 2",
            Self::AnswerEarly => "Raft paper, §5.3",
            Self::CommitByCounting => "Raft paper, §5.4.2 and figure 8",
            Self::ReadLocally => "Raft paper, §8",
            Self::ReadByLease => "Raft thesis, §6.4.1",
            Self::ChangeAtOnce => "Raft paper, §6 and figure 10",
            Self::ApplyTwice => "Raft paper, §5.3 and figure 2 (lastApplied)",
            Self::DropWatchEvent => "etcd's documentation, Watch APIs",
            Self::ForgetLeases => "etcd's documentation, Lease APIs",
        }
    }
}

impl ObjectWrite {
    /// What the write is for: `update Deployment web`.
    #[deprecated(note = "use `verb`, with the kind and name in `head`")]
    #[must_use]
    pub fn purpose(&self) -> String {
        format!("{} {} {}", self.verb(), self.head.kind, self.head.name)
    }
}
