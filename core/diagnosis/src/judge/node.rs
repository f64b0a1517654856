//! What the events so far prove about one node, and what they leave possible.

use std::collections::{BTreeMap, BTreeSet};

use crate::entries::{CommandId, EntryId, Index, Term};
use crate::saved_state::SavedLog;

/// A handler that has begun and not yet ended. It may have held the lock at any time since, so this collects the most
/// favourable of the node's states.
#[derive(Clone, Debug)]
pub(crate) struct Handler {
    /// The line of the handler's `recv`.
    pub(super) line: u32,
    pub(super) call: Option<usize>,
    /// The term that the node had certainly reached before the handler began.
    pub(super) term_before: Option<Stated>,
    /// The least up-to-date log that the node may have had; `None` if it may have been empty.
    pub(super) least_log: Option<EntryId>,
    /// Whether a saved state may have had the request's vote, its previous entry, and its last entry.
    pub(super) had_vote: bool,
    pub(super) had_previous: bool,
    pub(super) had_last: bool,
}

/// A term, and the line that proves that the node has reached it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Stated {
    pub(crate) term: Term,
    pub(super) line: u32,
}

/// A vote that others know of.
#[derive(Clone, Copy, Debug)]
pub(super) struct Vote {
    pub(super) candidate: usize,
    pub(super) line: u32,
    /// How often the node had crashed when it voted.
    pub(super) life: u32,
    /// Whether the vote has been found missing from the saves, and no save has had it since.
    pub(super) is_unsaved: bool,
}

/// A save that lacks an announced vote. The next save may still correct it.
#[derive(Clone, Copy, Debug)]
pub(super) struct VoteDoubt {
    pub(super) line: u32,
    pub(super) at_us: u64,
    pub(super) term: Term,
    /// Whether a save has dropped the vote. Otherwise, the vote has not yet been saved.
    pub(super) was_dropped: bool,
    /// Whether the save in doubt was the first after a restart.
    pub(super) is_first_save: bool,
}

/// A save that has damaged the log, unless one of the handlers that were open at that time repairs it.
#[derive(Clone, Debug)]
pub(super) struct LogDoubt {
    pub(super) line: u32,
    /// The entries that the save has removed, and the one before them.
    pub(super) old: BTreeMap<Index, Term>,
    pub(super) first_lost: Option<Index>,
    /// The first entry that the save has put where no leader has it.
    pub(super) misplaced: Option<EntryId>,
    /// The requests that may justify the save.
    pub(super) calls: Vec<Option<usize>>,
    /// Requests that were handled earlier, but whose effect may not have been saved until now.
    pub(super) earlier_calls: BTreeSet<usize>,
    pub(super) covered_before: Index,
    pub(super) is_first_save: bool,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Node {
    pub(crate) is_up: bool,
    /// How often the node has crashed.
    pub(super) life: u32,
    pub(super) handlers: Vec<Handler>,
    pub(crate) stated: Option<Stated>,
    /// The part of `stated` that must survive a crash. A candidate may ask for votes before it has saved its term.
    pub(super) durable: Option<Stated>,
    /// The value of `durable` at the last crash.
    pub(super) before_crash: Option<Stated>,
    /// The node's first vote in each term.
    pub(super) votes: BTreeMap<Term, Vote>,
    /// The term and the candidate of the node's latest vote, which may be a second one.
    pub(crate) last_vote: Option<(Term, usize)>,
    /// The term in which the node last stood or led since it started, unless it has since followed another node.
    pub(crate) active_in: Option<Term>,

    /// For each term, the highest index with it that the node may have stored.
    pub(super) may_have: BTreeMap<Term, Index>,
    pub(super) stood_in: BTreeSet<Term>,
    /// A log that the node certainly has, with the term of the leader that it came from.
    pub(crate) has: Option<(EntryId, Term)>,
    /// The highest term of a leader whose request the node has received, and the latest sent of these requests.
    pub(super) latest_request: Option<(Term, usize)>,
    /// The InstallSnapshot requests that the node has received: for each last included index, the latest such call.
    pub(super) snapshots: BTreeMap<Index, usize>,
    /// The highest index that the node has been told is committed.
    pub(super) told_commit: Index,
    /// Whether a request that was not recorded may have changed the node's log.
    pub(super) is_obscure: bool,

    pub(crate) saved_term: Option<Term>,
    pub(crate) saved_vote: Option<i64>,
    pub(super) is_save_unreadable: bool,
    pub(super) has_saved_in_this_life: bool,
    pub(crate) log: SavedLog,
    pub(super) vote_doubt: Option<VoteDoubt>,
    pub(super) log_doubts: Vec<LogDoubt>,
    /// The requests since the node's last save that do not match the saved log. It may have deleted entries for them.
    pub(super) mismatches: BTreeSet<usize>,

    /// The last index that the node has applied since it started.
    pub(crate) applied: Option<Index>,
    pub(super) applied_command: CommandId,
    pub(super) most_applied: Index,
    /// The end and the line of the snapshot that the node has applied last, until it applies a later command.
    pub(super) applied_snapshot: Option<(Index, u32)>,
    /// The highest index that a snapshot from an earlier life can cover.
    pub(super) restorable: Index,
}

impl Node {
    pub(super) fn state(&mut self, term: Term, line: u32, is_durable: bool) {
        let raise = |old: &mut Option<Stated>| {
            if old.is_none_or(|stated| stated.term < term) {
                *old = Some(Stated { term, line });
            }
        };
        raise(&mut self.stated);
        if is_durable {
            raise(&mut self.durable);
        }
    }

    pub(super) fn snapshot_end(&self) -> Index {
        self.snapshots
            .last_key_value()
            .map_or(0, |(index, _)| *index)
    }

    /// Whether a handler that began before this line is still running.
    pub(super) fn is_busy_since(&self, line: u32) -> bool {
        self.handlers
            .first()
            .is_some_and(|handler| handler.line < line)
    }
}
