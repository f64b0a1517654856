//! What an event means. Captions, stops, stories, outcomes and diagrams all select from these facts, so that they agree.

use std::rc::Rc;

use bytes::Bytes;
use glassraft_base::etcd_api::Request;
use glassraft_base::{Configuration, HaltReason, NodeId, RequestId, Role, TimerKind};
use glassraft_raft::command_in;
pub(crate) use glassraft_reasons::{is_timeout, milestones};
use glassraft_run::{Asked, Frame, NodeFrame, asked_by_command};
use glassraft_world::orders::Order;
use glassraft_world::raft_log::{Effect, LogEntry, Subject};
use glassraft_world::{Action, Event, EventKind, NodeEvent, Outcome, ProgramEvent, SystemKind};

/// What the node of an event does, or what happens to it. `led` and `leads` say whether it was a leader before the event.
#[derive(Clone, Debug)]
pub(crate) enum Fact<'a> {
    /// The user does something to the cluster.
    Acted(&'a Action),
    Started,
    Crashed {
        led: bool,
    },
    Halted(HaltReason),

    /// The node's election timer expires.
    TimedOut,
    /// A leader has not heard from a majority for an election timeout (CheckQuorum).
    LostQuorum,
    /// The node asks for pre-votes.
    Polled,
    /// The node becomes a candidate in this term.
    Stood {
        term: u64,
        led: bool,
    },
    VotedForItself {
        term: u64,
    },
    /// The node votes for another node.
    Voted {
        term: u64,
        candidate: NodeId,
    },
    /// The node becomes the leader of this term.
    Won {
        term: u64,
    },
    /// A leader reports its role again, which Redis does in a new epoch.
    KeptOffice {
        term: u64,
    },
    /// The node becomes a follower, or learns of another term or leader as one.
    Followed {
        term: u64,
        leader: Option<NodeId>,
        led: bool,
    },

    /// The node appends entries to its log. `replaces` says whether they overwrite others.
    Appended {
        entries: &'a [LogEntry],
        leads: bool,
        replaces: bool,
    },
    /// The node's disk has the entries up to this index.
    Stored(u64),
    /// The node's commit index moves to this index.
    Committed {
        index: u64,
        leads: bool,
    },
    /// The node applies the entry at this index to its state machine.
    Applied {
        index: u64,
        changes_nothing: bool,
    },
    /// The node replaces its data with a snapshot that ends at this index.
    Installed(u64),
    /// The node has a snapshot up to the index `snapshot`, and its log now begins at `first`.
    Compacted {
        snapshot: u64,
        first: u64,
    },
    /// The node uses this configuration from now on.
    Configured(&'a Rc<Configuration>),

    /// A client sends a request. `reads` is the key, if it asks for the current value of one. In Redis, ZooKeeper and Consul, only
    /// plain reads, writes and deletions count.
    Asked {
        client: RequestId,
        subject: Subject,
        reads: Option<Bytes>,
    },
    /// A client is told to ask another node.
    Redirected {
        client: RequestId,
        to: NodeId,
    },
    /// A client of etcd continues a request or a stream at this node, because another endpoint has failed it.
    Moved {
        client: RequestId,
    },
    /// A client learns the outcome of its request.
    Answered {
        client: RequestId,
        reply: Reply,
    },
    /// A client program ends.
    Left {
        client: RequestId,
        has_failed: bool,
    },

    /// Messages and timers, which matter only through what they lead to.
    Routine,
}

/// What a client learns about its request. A failure has the text of its error.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Reply {
    Done,
    Refused(String),
    /// The request has timed out, or its connection has broken.
    Missing(String),
}

impl<'a> Fact<'a> {
    /// Classifies the next event after a frame.
    pub(crate) fn of(system: SystemKind, event: &'a Event, before: &Frame) -> Self {
        match &event.kind {
            EventKind::Acted { action, .. } => Self::Acted(action),
            EventKind::Node { node, event: inner } => before
                .node(*node)
                .map_or(Self::Routine, |was| Self::of_node(inner, was)),
            _ => Self::of_client(system, event),
        }
    }

    /// Classifies an event of a node, whose state before the event is `was`.
    pub(crate) fn of_node(event: &'a NodeEvent, was: &NodeFrame) -> Self {
        let led = was.role() == Some(Role::Leader);
        match *event {
            NodeEvent::Started { .. } => Self::Started,
            NodeEvent::Crashed(_) => Self::Crashed { led },
            NodeEvent::Halted { reason } => Self::Halted(reason),
            NodeEvent::TimedOut(TimerKind::Election) => Self::TimedOut,
            NodeEvent::TimedOut(TimerKind::CheckQuorum) => Self::LostQuorum,
            NodeEvent::Became { role, term, leader } => match role {
                Role::PreCandidate => Self::Polled,
                Role::Candidate => Self::Stood { term, led },
                Role::Leader if led => Self::KeptOffice { term },
                Role::Leader => Self::Won { term },
                Role::Follower => Self::Followed { term, leader, led },
            },
            NodeEvent::Voted { term, candidate } if candidate == was.node => {
                Self::VotedForItself { term }
            }
            NodeEvent::Voted { term, candidate } => Self::Voted { term, candidate },
            NodeEvent::Appended { ref entries } => Self::Appended {
                entries,
                leads: led,
                replaces: entries
                    .first()
                    .is_some_and(|first| first.index() <= was.last_index()),
            },
            NodeEvent::Synced { through } => Self::Stored(through),
            NodeEvent::Committed { index } => Self::Committed { index, leads: led },
            NodeEvent::Applied { index, ref changes } => Self::Applied {
                index,
                changes_nothing: changes.is_empty(),
            },
            NodeEvent::Restored(ref restored) => Self::Installed(restored.index),
            NodeEvent::LogReset { before } => Self::Installed(before),
            NodeEvent::Compacted { snapshot, first } => Self::Compacted { snapshot, first },
            NodeEvent::Configured { ref configuration } => Self::Configured(configuration),
            _ => Self::Routine,
        }
    }

    /// The node's term, if it reports its role.
    pub(crate) fn term(&self) -> Option<u64> {
        match *self {
            Self::Stood { term, .. }
            | Self::Won { term }
            | Self::KeptOffice { term }
            | Self::Followed { term, .. } => Some(term),
            _ => None,
        }
    }

    /// Whether the event changes the node's role, vote, log or commit index.
    pub(crate) fn changes_node(&self) -> bool {
        self.term().is_some()
            || matches!(
                self,
                Self::Polled
                    | Self::VotedForItself { .. }
                    | Self::Voted { .. }
                    | Self::Appended { .. }
                    | Self::Committed { .. }
                    | Self::Installed(_)
            )
    }

    /// Classifies an event of a client, which needs no frame. Any other event counts as routine.
    pub(crate) fn of_client(system: SystemKind, event: &Event) -> Self {
        match &event.kind {
            EventKind::Requested { id, request, .. } => Self::Asked {
                client: *id,
                subject: Subject::of_request(request),
                reads: read_key(request),
            },
            EventKind::Responded {
                id,
                result,
                unknown,
                ..
            } => {
                let reply = match &**result {
                    Ok(_) => Reply::Done,
                    Err(error) if *unknown || is_timeout(error) => {
                        Reply::Missing(error.to_string())
                    }
                    Err(error) => Reply::Refused(error.to_string()),
                };
                Self::Answered { client: *id, reply }
            }
            EventKind::Program {
                id, event: inner, ..
            } => Self::of_program(system, *id, inner).unwrap_or(Self::Routine),
            _ => Self::Routine,
        }
    }

    fn of_program(system: SystemKind, client: RequestId, event: &ProgramEvent) -> Option<Self> {
        Some(match event {
            ProgramEvent::Typed(words) if system == SystemKind::Raft => {
                let command = command_in(words)?;
                let reads = match (command.effect(), command.key()) {
                    (Effect::Read, Some(key)) => Some(Bytes::from(key.to_owned())),
                    _ => None,
                };
                Self::Asked {
                    client,
                    subject: Subject::Command(command),
                    reads,
                }
            }
            ProgramEvent::Typed(words) if system.is_alternative() => {
                let (key, asked) = asked_by_command(system, words)?;
                Self::Asked {
                    client,
                    subject: asked.subject(&key),
                    reads: (asked == Asked::Read).then_some(key),
                }
            }
            ProgramEvent::Moved(_) => Self::Moved { client },
            ProgramEvent::Printed(output) => {
                let reply = match output.outcome {
                    None => {
                        return output
                            .redirection()
                            .map(|to| Self::Redirected { client, to });
                    }
                    Some(Outcome::Done) => Reply::Done,
                    Some(Outcome::Refused) => Reply::Refused(output.text.clone()),
                    Some(Outcome::Unknown) => Reply::Missing(output.text.clone()),
                };
                Self::Answered { client, reply }
            }
            ProgramEvent::Ended(exit) => Self::Left {
                client,
                has_failed: *exit != 0,
            },
            _ => return None,
        })
    }
}

/// The key of a request to etcd that reads the current value of a single key.
fn read_key(request: &Request) -> Option<Bytes> {
    let Request::Range(range) = request else {
        return None;
    };
    (range.range_end.is_empty() && range.revision == 0 && !range.keys_only && !range.count_only)
        .then(|| range.key.clone())
}

/// Whether an entry changes the members, in etcd or the paper's Raft.
pub(crate) fn is_configuration(entry: &LogEntry) -> bool {
    entry.is_conf_change() || glassraft_raft::configuration_of(entry).is_some()
}

/// Whether what a node has committed proves that an entry never will be. Terms never decrease along a log, so a later term at a
/// lower index rules it out as well.
pub(crate) fn rules_out(node: &NodeFrame, entry: &LogEntry) -> bool {
    let rival = node.entry(node.commit.min(entry.index()));
    rival.is_some_and(|own| {
        own != entry && (own.index() == entry.index() || own.term() > entry.term())
    })
}

/// Whether an action changes how nodes choose their election timeouts.
pub(crate) fn sets_timeouts(action: &Action) -> bool {
    matches!(
        action,
        Action::ElectionTimeout { .. }
            | Action::TimeoutRange(_)
            | Action::Order {
                order: Order::Timeouts(_),
                ..
            }
    )
}
