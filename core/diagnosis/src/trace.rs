//! What a trace contains, in the terms of Figure 2 instead of those of one lab.

use std::collections::BTreeSet;

use crate::entries::{CommandId, Entries};
pub use crate::entries::{EntryId, Index, Term};
use crate::saved_state::{Item, Layout, Save};

/// A whole file.
#[derive(Debug)]
pub struct Trace {
    pub tests: Vec<Test>,
    /// The last line, if it was cut off and therefore left out.
    pub cut_line: Option<u32>,
}

/// One run of a cluster.
#[derive(Debug, Default)]
pub struct Test {
    pub name: Option<String>,
    /// The line of the test's `begin`, counted from 1.
    pub line: u32,
    pub nodes: usize,
    /// The version of the format. From 2 on, every test that finishes has an end, and snapshots are recorded.
    pub version: u64,
    /// The tester's verdict; `None` if the test was cut off, or its harness does not record that.
    pub end: Option<End>,
    /// Whether the user says that the test failed, which counts only if the trace cannot say.
    pub is_said_to_have_failed: bool,
    pub events: Vec<Event>,
    pub calls: Vec<Call>,
    pub(crate) saves: Vec<Save>,
    pub(crate) items: Vec<Item>,
    /// The JSON of each command, shortened for display.
    pub(crate) commands: Vec<String>,
    pub(crate) entries: Entries,
    pub(crate) layout: Layout,
    pub(crate) habits: Habits,
}

/// The tester's verdict.
#[derive(Clone, Copy, Debug)]
pub struct End {
    pub line: u32,
    pub at_us: u64,
    pub has_failed: bool,
}

/// How a lab differs from Figure 2 without being wrong.
#[derive(Debug, Default)]
pub(crate) struct Habits {
    /// The term of the lab's first election.
    pub(crate) first_term: Term,
    /// The lastLogIndex with which the lab describes an empty log.
    pub(crate) empty_log_index: Index,
    /// The index that the lab's requests seem to give the first entry, unless that is 1.
    pub(crate) odd_first_index: Option<Index>,
    /// Whether a request has entries whose terms could not be read.
    pub(crate) has_unreadable_entries: bool,
    /// Whether whole entries stand in for their commands, although their other fields may change.
    pub(crate) has_unclear_commands: bool,
    pub(crate) has_pre_vote: bool,
    /// A field of RequestVote that tells two kinds of request apart, without saying which is the real one.
    pub(crate) unclear_votes: Option<String>,
    /// The RPCs that are not in the paper.
    pub(crate) other_rpcs: BTreeSet<String>,
    /// The fields of Figure 2 that the lab does not have.
    pub(crate) missing_fields: Vec<&'static str>,
}

/// One line of a trace.
#[derive(Clone, Copy, Debug)]
pub struct Event {
    pub line: u32,
    /// The time since the test began.
    pub at_us: u64,
    pub node: usize,
    pub what: What,
}

/// What happened at a node. A call is a position in [`Test::calls`], and `None` if its request was not recorded.
#[derive(Clone, Copy, Debug)]
pub enum What {
    /// The node starts or restarts.
    Start,
    /// The node crashes.
    Crash,
    /// The node sends a request.
    Send { call: usize },
    /// A handler begins.
    Receive { call: Option<usize> },
    /// A handler ends.
    Reply { call: Option<usize>, reply: Reply },
    /// The caller gets the reply, or gives up.
    Return {
        call: Option<usize>,
        has_reply: bool,
    },
    /// The node hands a command to the state machine. [`Test::command`] gives its text.
    Apply { index: Index, command: CommandId },
    /// The node hands a snapshot that ends at this index to the state machine.
    Snapshot { index: Index },
    /// The node saves its persistent state. `number` counts the saves of this test from 0.
    Save { number: usize },
}

/// One RPC.
#[derive(Clone, Debug)]
pub struct Call {
    /// The line of the call's `send`.
    pub line: u32,
    pub from: usize,
    pub to: usize,
    pub request: Request,
    /// Whether the caller's reply struct already held values.
    pub reuses_reply: bool,
    pub(crate) oddity: Option<Oddity>,
}

/// Why a request does not simply add to the known entries.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Oddity {
    /// An earlier request described this entry differently.
    Contradicts(EntryId),
    /// `count` entries follow a negative prevLogIndex, in a log that begins at 1.
    BeforeLog { previous: Index, count: Index },
    /// The request carries a snapshot or entries in a field that the paper's RPC does not have.
    CarriesMore,
}

impl Call {
    /// Whether it is unknown what the request does to a log.
    pub(crate) fn is_obscure(&self) -> bool {
        matches!(
            self.oddity,
            Some(Oddity::BeforeLog { .. } | Oddity::CarriesMore)
        )
    }
}

/// The arguments of an RPC. Those that a lab does not send are `None`.
#[derive(Clone, Debug)]
pub enum Request {
    /// RequestVote.
    Vote { term: Term, last: Option<EntryId> },
    /// AppendEntries.
    Append {
        term: Term,
        previous: Option<EntryId>,
        /// The last of the request's entries, or `previous` if it has none.
        last: Option<EntryId>,
        leader_commit: Option<Index>,
    },
    /// InstallSnapshot.
    Snapshot { term: Term, last: Option<EntryId> },
    /// The question whether a node would vote for the sender.
    PreVote,
    /// An RPC that is not in the paper.
    Other { name: Box<str> },
}

impl Request {
    /// The sender's term.
    #[must_use]
    pub fn term(&self) -> Option<Term> {
        match self {
            Self::Vote { term, .. } | Self::Append { term, .. } | Self::Snapshot { term, .. } => {
                Some(*term)
            }
            Self::PreVote | Self::Other { .. } => None,
        }
    }

    /// The paper's name for the RPC.
    #[must_use]
    pub fn name(&self) -> &str {
        match self {
            Self::Vote { .. } => "RequestVote",
            Self::Append { .. } => "AppendEntries",
            Self::Snapshot { .. } => "InstallSnapshot",
            Self::PreVote => "PreVote",
            Self::Other { name } => name,
        }
    }

    /// The term and the last entry of a request from a leader.
    pub(crate) fn as_replication(&self) -> Option<(Term, Option<EntryId>)> {
        match *self {
            Self::Append { term, last, .. } | Self::Snapshot { term, last } => Some((term, last)),
            _ => None,
        }
    }
}

/// The results of an RPC.
#[derive(Clone, Copy, Debug, Default)]
pub struct Reply {
    pub term: Option<Term>,
    /// Success or voteGranted; `None` if the reply does not say.
    pub is_accepted: Option<bool>,
}

impl Test {
    /// The JSON of an applied command, shortened if it is long.
    #[must_use]
    pub fn command(&self, command: CommandId) -> &str {
        self.commands
            .get(command as usize)
            .map_or("?", String::as_str)
    }

    /// The number of the test's last line.
    #[must_use]
    pub fn last_line(&self) -> u32 {
        self.events.last().map_or(self.line, |event| event.line)
    }
}
