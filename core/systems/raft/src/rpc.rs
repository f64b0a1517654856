//! The calls of Figures 2 and 13 and their replies. Each is a datagram, so it can be lost, duplicated or overtaken.

use std::rc::Rc;

use raft::eraftpb::Entry;

use glassraft_base::NodeId;
use glassraft_world::{MessageKind, Packet, RaftMessage};

use crate::log::Snapshot;

/// The bytes of a message without entries, and those of an entry without its command.
const HEADER_BYTES: u64 = 40;
const ENTRY_BYTES: u64 = 16;

/// A message between two nodes.
#[derive(Clone, Debug, Default)]
pub(crate) struct Rpc {
    /// The sender's current term.
    pub(crate) term: u64,
    pub(crate) body: Body,
    /// How many read-only queries the leader had received when it sent the request. A reply repeats the number, as a
    /// real call would tell by its connection.
    pub(crate) round: u64,
    /// Whether the message is a RequestVote that the sender's own timer has caused, and not the user.
    pub(crate) follows_timeout: bool,
}

impl Rpc {
    pub(crate) fn new(term: u64, body: Body) -> Self {
        Self {
            term,
            body,
            round: 0,
            follows_timeout: false,
        }
    }
}

/// Whether a packet of the paper's Raft is the reply to InstallSnapshot.
#[must_use]
pub fn answers_snapshot(packet: &Packet) -> bool {
    packet.kind == MessageKind::AppendResponse && packet.commit > 0
}

/// What a message says. A reply to AppendEntries names its request, as a real call would by its connection.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Body<E = Entry, S = Rc<Snapshot>> {
    RequestVote {
        last_log_index: u64,
        last_log_term: u64,
    },
    Vote {
        is_granted: bool,
    },
    AppendEntries {
        prev_log_index: u64,
        prev_log_term: u64,
        entries: Vec<E>,
        leader_commit: u64,
    },
    /// The follower's log matches the leader's up to `last_index`, after a request with this many entries.
    Accepted {
        last_index: u64,
        entries: usize,
    },
    Rejected {
        prev_log_index: u64,
        conflict: Option<Conflict>,
    },
    /// The whole snapshot is one chunk, so its offset is 0 and it is done.
    InstallSnapshot(S),
    /// The reply to a snapshot up to `last_index`. Only a request from an earlier term is refused.
    Installed {
        last_index: u64,
        is_refused: bool,
    },
}

impl<E, S> Body<E, S> {
    /// This message with another form of entries and snapshots. `convert` gets each entry with its index.
    pub(crate) fn map<F, T>(
        &self,
        mut convert: impl FnMut(u64, &E) -> F,
        convert_snapshot: impl FnOnce(&S) -> T,
    ) -> Body<F, T> {
        match *self {
            Self::InstallSnapshot(ref snapshot) => {
                Body::InstallSnapshot(convert_snapshot(snapshot))
            }
            Self::Installed {
                last_index,
                is_refused,
            } => Body::Installed {
                last_index,
                is_refused,
            },
            Self::RequestVote {
                last_log_index,
                last_log_term,
            } => Body::RequestVote {
                last_log_index,
                last_log_term,
            },
            Self::Vote { is_granted } => Body::Vote { is_granted },
            Self::AppendEntries {
                prev_log_index,
                prev_log_term,
                ref entries,
                leader_commit,
            } => Body::AppendEntries {
                prev_log_index,
                prev_log_term,
                entries: (prev_log_index + 1..)
                    .zip(entries)
                    .map(|(index, entry)| convert(index, entry))
                    .collect(),
                leader_commit,
            },
            Self::Accepted {
                last_index,
                entries,
            } => Body::Accepted {
                last_index,
                entries,
            },
            Self::Rejected {
                prev_log_index,
                conflict,
            } => Body::Rejected {
                prev_log_index,
                conflict,
            },
        }
    }
}

impl Default for Body {
    fn default() -> Self {
        Self::Vote { is_granted: false }
    }
}

/// What a follower adds to a rejection for the fast back-up.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Conflict {
    /// The follower's log ends before prevLogIndex (XLen).
    TooShort { last_index: u64 },
    /// The follower's entry at prevLogIndex has another term (XTerm), which begins at this index (XIndex).
    OtherTerm { term: u64, first_index: u64 },
}

impl Conflict {
    fn index_and_term(self) -> (u64, u64) {
        match self {
            Self::TooShort { last_index } => (last_index, 0),
            Self::OtherTerm { term, first_index } => (first_index, term),
        }
    }
}

fn narrow(number: u64) -> u32 {
    u32::try_from(number).unwrap_or(u32::MAX)
}

impl glassraft_world::Message for Rpc {
    fn packet(&self, from: NodeId, to: NodeId) -> Packet {
        let (kind, index, log_term) = match self.body {
            Body::RequestVote {
                last_log_index,
                last_log_term,
            } => (MessageKind::VoteRequest, last_log_index, last_log_term),
            Body::Vote { .. } => (MessageKind::VoteResponse, 0, 0),
            Body::AppendEntries {
                prev_log_index,
                prev_log_term,
                ..
            } => (MessageKind::Append, prev_log_index, prev_log_term),
            Body::InstallSnapshot(ref snapshot) => {
                (MessageKind::Snapshot, snapshot.index, snapshot.term)
            }
            Body::Accepted { last_index, .. } | Body::Installed { last_index, .. } => {
                (MessageKind::AppendResponse, last_index, 0)
            }
            Body::Rejected {
                prev_log_index,
                conflict,
            } => {
                let term = conflict.map_or(0, |conflict| conflict.index_and_term().1);
                (MessageKind::AppendResponse, prev_log_index, term)
            }
        };
        let (entries, commit) = match &self.body {
            Body::AppendEntries {
                entries,
                leader_commit,
                ..
            } => (entries.len(), *leader_commit),
            Body::Accepted { entries, .. } => (*entries, 0),
            // This sets it apart from the reply to AppendEntries.
            Body::Installed { last_index, .. } => (0, *last_index),
            _ => (0, 0),
        };
        Packet {
            kind,
            from,
            to,
            reject: matches!(
                self.body,
                Body::Vote { is_granted: false }
                    | Body::Rejected { .. }
                    | Body::Installed {
                        is_refused: true,
                        ..
                    }
            ),
            term: narrow(self.term),
            index: narrow(index),
            log_term: narrow(log_term),
            commit: narrow(commit),
            entries: u16::try_from(entries).unwrap_or(u16::MAX),
            label: 0,
        }
    }

    fn in_full(&self, packet: Packet) -> Option<RaftMessage> {
        let Body::Rejected { conflict, .. } = self.body else {
            return None;
        };
        let mut message = RaftMessage::from(packet);
        message.reject_hint = Some(narrow(conflict?.index_and_term().0));
        Some(message)
    }

    fn size(&self) -> u64 {
        let size = |entry: &Entry| ENTRY_BYTES + entry.data.len() as u64;
        HEADER_BYTES
            + match &self.body {
                Body::AppendEntries { entries, .. } => entries.iter().map(size).sum(),
                Body::InstallSnapshot(snapshot) => snapshot.store.bytes(),
                _ => 0,
            }
    }
}
