//! A line of a lab's trace, before a [dialect](super::dialect) spells it.

use glassraft_base::{Micros, NodeId};
use glassraft_world::raft_log::LogEntry;
use glassraft_world::{EventId, Packet};

use super::disk::Persistent;

/// What one node has done.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Line {
    /// The event of the run that the line reports.
    pub(crate) event: EventId,
    pub(crate) at: Micros,
    pub(crate) node: NodeId,
    pub(crate) kind: Kind,
}

/// The kinds of lines. Those of one call share its number.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Kind {
    Start,
    Crash,
    Send {
        call: usize,
        request: Packet,
        entries: Vec<LogEntry>,
    },
    Recv {
        call: usize,
    },
    Reply {
        call: usize,
        request: Packet,
        reply: Packet,
    },
    Return {
        call: usize,
        is_ok: bool,
    },
    Apply(LogEntry),
    Save(Persistent),
}

impl Kind {
    /// The value of the field `ev`.
    pub(crate) fn name(&self) -> &'static str {
        match self {
            Self::Start => "start",
            Self::Crash => "crash",
            Self::Send { .. } => "send",
            Self::Recv { .. } => "recv",
            Self::Reply { .. } => "reply",
            Self::Return { .. } => "return",
            Self::Apply(_) => "apply",
            Self::Save(_) => "save",
        }
    }

    pub(crate) fn call(&self) -> Option<usize> {
        match *self {
            Self::Send { call, .. }
            | Self::Recv { call }
            | Self::Reply { call, .. }
            | Self::Return { call, .. } => Some(call),
            _ => None,
        }
    }
}

/// The line with this number in the file, which counts from 1 and has a `begin` before these lines.
pub(crate) fn numbered(lines: &[Line], number: usize) -> &Line {
    &lines[number - 2]
}
