//! What a user tells the cluster from outside: a table to start from, a setting, a hand-made message, or the next move
//! in a story.
//!
//! An order is recorded as the words of an [`Action::StartProgram`], so links and scenario files need no format of
//! their own for it. These words never change, and they leave nothing to a default or a search, so that a recorded run
//! always replays in the same way. An order starts no program, but takes effect like a fault.

use std::fmt;

use glassraft_base::{Micros, NodeId};
use glassraft_logs::{Table, TableError};
use glassraft_world::{Action, ActionClass, Fault, ORDER_PROGRAM, OutsideFault};

use crate::deferral::Deferral;
use crate::order_words::{list, number, read_list, read_optional};
use crate::settings::Setting;
use crate::table_row::LoadedNode;

/// An order to a cluster of the paper's Raft. The cluster refuses one that makes no sense.
///
/// The fields of the orders for sections 6 to 8 may still change, so other programs give these through the console.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Order {
    /// The nodes take these states, before anything else has happened.
    Load(Vec<LoadedNode>),
    /// A setting changes for all nodes.
    Set(Setting),
    /// The node receives a request at once, and answers the node that it seems to be from.
    Hand {
        /// The supposed sender.
        from: NodeId,
        /// The request.
        request: Request,
    },
    /// The node times out until it is a candidate in a term. If it already is, it only sends its requests.
    Stand {
        /// The term in which the node is to be a candidate.
        term: u64,
        /// The nodes to which the candidate's last requests travel. All others are lost.
        asks: Vec<NodeId>,
    },
    /// The leader appends entries for which no client waits.
    Propose {
        /// The number of entries.
        count: u64,
    },
    /// The leader sends a follower AppendEntries, or InstallSnapshot if it has discarded the entries. A node outside
    /// the configuration catches up without a vote.
    Replicate {
        /// The follower.
        to: NodeId,
        /// The last index to send; `None` for the end of the leader's log.
        through: Option<u64>,
        /// Whether a leader that does not send by itself stops after one message. Otherwise it goes on until the
        /// follower has accepted these entries.
        once: bool,
    },
    /// The network holds the node's next message to a peer until the user releases it.
    #[non_exhaustive]
    Hold {
        /// The peer.
        to: NodeId,
        /// How often the message can be released, because the network has duplicated it.
        copies: u64,
    },
    /// The leader appends an entry with another command than [`Self::Propose`] gives its index and term.
    ProposeRival,
    /// These nodes are the initial configuration, before any node has stood.
    Members(#[doc(hidden)] Vec<NodeId>),
    /// The leader goes over to these members by joint consensus.
    Reconfigure(#[doc(hidden)] Vec<NodeId>),
    /// The leader adds one member, without a joint configuration.
    AddMember(#[doc(hidden)] NodeId),
    /// The leader removes one member, without a joint configuration.
    RemoveMember(#[doc(hidden)] NodeId),
    /// The node takes a snapshot up to an index; `None` for its lastApplied.
    Snapshot(#[doc(hidden)] Option<u64>),
    /// The node will crash between saving its next snapshot, its own or a leader's, and shortening its log.
    CrashInSnapshot,
    /// The node restarts its election timer, and uses these timeouts in µs, each until it has expired once and the last
    /// for ever. Without any, they are random again.
    Timeouts(#[doc(hidden)] Vec<Micros>),
    /// The node puts off one of its duties, also after a restart.
    Defer(#[doc(hidden)] Deferral),
}

/// A hand-made request, with the fields of Figure 2 or 13.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Request {
    /// A leader's request.
    AppendEntries {
        /// The leader's term.
        term: u64,
        /// The index of the entry that precedes the new ones.
        prev_log_index: u64,
        /// The term of the entry at `prev_log_index`.
        prev_log_term: u64,
        /// The terms of the entries.
        entries: Vec<u64>,
        /// The leader's commitIndex.
        leader_commit: u64,
    },
    /// A candidate's request.
    RequestVote {
        /// The candidate's term.
        term: u64,
        /// The index of the candidate's last entry.
        last_log_index: u64,
        /// The term of the candidate's last entry.
        last_log_term: u64,
    },
    /// A leader's snapshot, in one chunk.
    #[non_exhaustive]
    InstallSnapshot {
        /// The leader's term.
        term: u64,
        /// The index of the last entry that the snapshot replaces.
        last_included_index: u64,
        /// The term of the last entry that the snapshot replaces.
        last_included_term: u64,
    },
}

impl Order {
    /// Makes an [`Self::Hold`].
    #[doc(hidden)]
    #[must_use]
    pub fn hold(to: NodeId, copies: u64) -> Self {
        Self::Hold { to, copies }
    }

    /// What the order means for Raft's guarantees.
    #[doc(hidden)]
    #[must_use]
    pub fn class(&self) -> ActionClass {
        use ActionClass::{NoFault, OutsideModel, Tolerated};
        match self {
            Self::Hand { .. } => OutsideModel(OutsideFault::ForgedMessage),
            Self::Stand { .. } => Tolerated(Fault::ForcedElection),
            Self::Hold { .. } => Tolerated(Fault::HeldMessage),
            Self::CrashInSnapshot => Tolerated(Fault::CrashInSnapshot),
            Self::Timeouts(_) => Tolerated(Fault::ChangedTimeout),
            Self::Reconfigure(_) | Self::AddMember(_) | Self::RemoveMember(_) => {
                Tolerated(Fault::MembershipChange)
            }
            Self::Load(_)
            | Self::Members(_)
            | Self::Set(_)
            | Self::Defer(_)
            | Self::Propose { .. }
            | Self::ProposeRival
            | Self::Replicate { .. }
            | Self::Snapshot(_) => NoFault,
        }
    }

    /// The order to start from a table, with its unknown logs filled in and its defaults resolved.
    ///
    /// # Errors
    /// Real nodes cannot start from the table.
    pub fn load(table: &Table) -> Result<Self, TableError> {
        LoadedNode::rows_of(table).map(Self::Load)
    }

    /// The action that gives the order to a node.
    #[must_use]
    pub fn at(&self, node: NodeId) -> Action {
        let line = format!("{ORDER_PROGRAM} {self}");
        let words = line.split(' ').map(str::to_owned).collect();
        Action::StartProgram { node, words }
    }

    /// The action for an order to the whole cluster: [`Self::Load`], [`Self::Members`] or [`Self::Set`].
    #[must_use]
    pub fn action(&self) -> Action {
        self.at(const { NodeId::new(1).expect("numbers start at 1") })
    }

    /// The order that an action gives, if it gives one.
    #[must_use]
    pub fn of(action: &Action) -> Option<Self> {
        let arguments = match action {
            Action::StartProgram { words, .. } if action.is_order() => &words[1..],
            _ => return None,
        };
        let words: Vec<&str> = arguments.iter().map(String::as_str).collect();
        Some(match words[..] {
            ["load", ref rows @ ..] => {
                let rows = rows.iter().map(|row| LoadedNode::read(row));
                Self::Load(rows.collect::<Option<_>>()?)
            }
            ["set", name, value] => Self::Set(Setting::read(name, value)?),
            ["hand", from, ref request @ ..] => Self::Hand {
                from: NodeId::parse(from)?,
                request: Request::read(request)?,
            },
            ["stand", term, asks] => Self::Stand {
                term: number(term)?,
                asks: read_list(asks, NodeId::parse)?,
            },
            ["hold", to, copies] => Self::Hold {
                to: NodeId::parse(to)?,
                copies: number(copies)?,
            },
            ["members", nodes] => Self::Members(read_list(nodes, NodeId::parse)?),
            ["reconfigure", nodes] => Self::Reconfigure(read_list(nodes, NodeId::parse)?),
            ["add-member", node] => Self::AddMember(NodeId::parse(node)?),
            ["remove-member", node] => Self::RemoveMember(NodeId::parse(node)?),
            ["snapshot", through] => Self::Snapshot(read_optional(through, number)?),
            ["crash-in-snapshot"] => Self::CrashInSnapshot,
            ["timeouts", spans] => Self::Timeouts(read_list(spans, number)?),
            ["defer", "applying", index] => Self::Defer(Deferral::Applying(number(index)?)),
            ["defer", "committing"] => Self::Defer(Deferral::Committing),
            ["defer", "finishing"] => Self::Defer(Deferral::Finishing),
            ["defer", "nothing"] => Self::Defer(Deferral::Nothing),
            ["propose-rival"] => Self::ProposeRival,
            ["propose", count] => Self::Propose {
                count: number(count)?,
            },
            [name @ ("replicate" | "replicate-once"), to, through] => Self::Replicate {
                to: NodeId::parse(to)?,
                through: read_optional(through, number)?,
                once: name == "replicate-once",
            },
            _ => return None,
        })
    }
}

impl fmt::Display for Order {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Load(rows) => {
                f.write_str("load")?;
                rows.iter().try_for_each(|row| write!(f, " {}", row.word()))
            }
            Self::Set(setting) => write!(f, "set {setting}"),
            Self::Hand { from, request } => write!(f, "hand {from} {}", request.words()),
            Self::Stand { term, asks } => write!(f, "stand {term} {}", list(asks)),
            Self::Hold { to, copies } => write!(f, "hold {to} {copies}"),
            Self::Members(nodes) => write!(f, "members {}", list(nodes)),
            Self::Reconfigure(nodes) => write!(f, "reconfigure {}", list(nodes)),
            Self::AddMember(node) => write!(f, "add-member {node}"),
            Self::RemoveMember(node) => write!(f, "remove-member {node}"),
            Self::Snapshot(through) => write!(f, "snapshot {}", list(through.as_slice())),
            Self::CrashInSnapshot => f.write_str("crash-in-snapshot"),
            Self::Timeouts(spans) => write!(f, "timeouts {}", list(spans)),
            Self::Defer(Deferral::Applying(index)) => write!(f, "defer applying {index}"),
            Self::Defer(Deferral::Committing) => f.write_str("defer committing"),
            Self::Defer(Deferral::Finishing) => f.write_str("defer finishing"),
            Self::Defer(Deferral::Nothing) => f.write_str("defer nothing"),
            Self::ProposeRival => f.write_str("propose-rival"),
            Self::Propose { count } => write!(f, "propose {count}"),
            Self::Replicate { to, through, once } => {
                let suffix = if *once { "-once" } else { "" };
                write!(f, "replicate{suffix} {to} {}", list(through.as_slice()))
            }
        }
    }
}

impl Request {
    /// Makes an [`Self::InstallSnapshot`].
    #[doc(hidden)]
    #[must_use]
    pub fn install_snapshot(term: u64, last_included_index: u64, last_included_term: u64) -> Self {
        Self::InstallSnapshot {
            term,
            last_included_index,
            last_included_term,
        }
    }

    fn words(&self) -> String {
        match self {
            Self::AppendEntries {
                term,
                prev_log_index,
                prev_log_term,
                entries,
                leader_commit,
            } => format!(
                "append-entries {term} {prev_log_index} {prev_log_term} {} {leader_commit}",
                list(entries)
            ),
            Self::RequestVote {
                term,
                last_log_index,
                last_log_term,
            } => format!("request-vote {term} {last_log_index} {last_log_term}"),
            Self::InstallSnapshot {
                term,
                last_included_index,
                last_included_term,
            } => format!("install-snapshot {term} {last_included_index} {last_included_term}"),
        }
    }

    fn read(words: &[&str]) -> Option<Self> {
        Some(match words {
            ["append-entries", term, index, log_term, entries, commit] => Self::AppendEntries {
                term: number(term)?,
                prev_log_index: number(index)?,
                prev_log_term: number(log_term)?,
                entries: read_list(entries, number)?,
                leader_commit: number(commit)?,
            },
            ["install-snapshot", term, index, log_term] => {
                Self::install_snapshot(number(term)?, number(index)?, number(log_term)?)
            }
            ["request-vote", term, index, log_term] => Self::RequestVote {
                term: number(term)?,
                last_log_index: number(index)?,
                last_log_term: number(log_term)?,
            },
            _ => return None,
        })
    }
}
