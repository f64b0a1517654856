//! Methods that only older programs call. docs/library.md says what to use instead.

use crate::BrokenRule;
use crate::kubernetes::ObjectWrite;

impl BrokenRule {
    /// What the rule protects, in one sentence.
    #[deprecated(note = "write the text in your own program")]
    #[must_use]
    pub fn protects(self) -> &'static str {
        match self {
            Self::ForgetVote => {
                "A node that remembers its vote cannot elect two leaders in a term."
            }
            Self::AcknowledgeUnsynced => {
                "An entry that is on the disks of a majority survives a power failure."
            }
            Self::AnswerEarly => "A client hears OK only when no election can undo its write.",
            Self::CommitByCounting => {
                "An entry of a former term can be overwritten until one of the present term is \
                 committed."
            }
            Self::ReadLocally => "A read that asks the leader first never returns an old value.",
            Self::ReadByLease => {
                "A leader that asks a majority before each read does not depend on clocks."
            }
            Self::ChangeAtOnce => {
                "With joint consensus, the old and the new members never decide separately."
            }
            Self::ApplyTwice => "Nodes that apply each entry once have the same data.",
            Self::DropWatchEvent => "A watcher that gets every change can keep a copy of the data.",
            Self::ForgetLeases => {
                "A lease that every leader knows expires, even if its client and a leader crash."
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
    /// What it is for: `update Deployment web`.
    #[deprecated(note = "use `verb`, with the kind and name in `head`")]
    #[must_use]
    pub fn purpose(&self) -> String {
        format!("{} {} {}", self.verb(), self.head.kind, self.head.name)
    }
}
