//! What a forecast watches for in a copy of the world, and how that can end.

use bytes::Bytes;
use glassraft_base::{Micros, NodeId, Role};
use glassraft_raft::has_majority;
use glassraft_run::NodeState;
use glassraft_world::{EventId, EventKind, NodeEvent, SystemKind};

use crate::call::{Call, Reply};
use crate::entry_id::EntryId;
use crate::leadership::working;
use crate::question::Moment;

/// How long a majority has to follow a leader before it counts, in µs. One that is deposed at once would be no answer to why there is none.
const LASTING_US: Micros = 2_000_000;

/// What an answer says has not happened.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Goal {
    Leader,
    /// The end of a node's candidacy.
    Victory(NodeId),
    /// The next vote of a node.
    Vote(NodeId),
    Commit(EntryId),
    /// The deletion of an entry that can no longer be committed.
    Deletion(EntryId),
    /// A node's application of the entry at an index.
    Application(NodeId, u64),
    /// A server of Redis replaces its `value` of a key with the primary's. That `erases` the value, unless the server is only behind.
    Agreement {
        node: NodeId,
        key: Bytes,
        value: Option<Bytes>,
        erases: bool,
    },
    Response(Call),
}

/// How a goal has ended in a copy.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Ending {
    /// This node has become the leader.
    Leads(NodeId),
    /// This server of Redis has become the primary.
    IsPrimary(NodeId),
    /// A candidate has given up, and follows a leader.
    Follows { node: NodeId, leader: NodeId },
    /// A node has cast its next vote, which may be for itself.
    Votes { voter: NodeId, candidate: NodeId },
    /// The entry at this index is committed.
    Committed(u64),
    /// A conflicting entry is committed, so the entry at this index never will be.
    Lost(u64),
    /// No member has the old entry any more.
    Overwritten,
    /// This node has got the change that it lacked.
    CatchesUp(NodeId),
    /// This server of Redis has replaced its value with the primary's.
    Erased(NodeId),
    /// The client has had a successful response.
    Response,
    /// The client has had an error.
    Error,
    /// The client has given up. Nothing is said about its write.
    NoAnswer,
    /// The client has given up, and its write is committed.
    CommittedUnanswered,
    /// The client has given up, and its write is lost.
    LostUnanswered,
}

/// How much an ending is worth to whoever has asked.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Merit {
    /// The copy has reached no end.
    None,
    Failed,
    /// A write has taken effect, but its client does not know.
    Unconfirmed,
    Reached,
}

impl Ending {
    pub(crate) fn merit(self) -> Merit {
        match self {
            Self::Lost(_) | Self::Error | Self::NoAnswer | Self::LostUnanswered => Merit::Failed,
            Self::CommittedUnanswered => Merit::Unconfirmed,
            _ => Merit::Reached,
        }
    }

    /// Whether the goal has ended as well as it can.
    pub(crate) fn is_success(self) -> bool {
        self.merit() == Merit::Reached
    }

    pub(crate) fn is_loss(self) -> bool {
        matches!(self, Self::Lost(_) | Self::LostUnanswered)
    }
}

/// Follows a goal through the steps of a copy.
#[derive(Clone)]
pub(crate) struct Watch {
    goal: Goal,
    /// The first event that has not been read.
    next: EventId,
    /// The working leader, with its term and the time since which it works.
    leader: Option<(NodeId, u64, Micros)>,
    /// The entry of a write whose client has given up.
    abandoned: Option<EntryId>,
}

impl Watch {
    pub(crate) fn new(goal: Goal, events: u64) -> Self {
        Self {
            goal,
            next: EventId(events),
            leader: None,
            abandoned: None,
        }
    }

    /// Looks at the end of a step.
    pub(crate) fn observe(&mut self, moment: Moment<'_>) -> Option<Ending> {
        let since = std::mem::replace(&mut self.next, EventId(moment.frame.events));
        let mut events = moment.since(since).map(|(_, event)| event);
        match &self.goal {
            Goal::Leader => self.lasting_leader(moment),
            Goal::Victory(node) | Goal::Vote(node) => events.find_map(|event| match &event.kind {
                EventKind::Node { node: own, event } if own == node => self.decision(event),
                _ => None,
            }),
            Goal::Commit(entry) if entry.is_committed(moment) => {
                Some(Ending::Committed(entry.index))
            }
            Goal::Commit(entry) => entry.is_lost(moment).then_some(Ending::Lost(entry.index)),
            Goal::Deletion(entry) => {
                let mut members = moment.nodes().filter(|own| own.state != NodeState::Removed);
                members
                    .all(|own| !entry.is_in(own))
                    .then_some(Ending::Overwritten)
            }
            Goal::Application(node, index) => {
                (moment.node(*node)?.applied_index() >= *index).then_some(Ending::CatchesUp(*node))
            }
            Goal::Agreement {
                node,
                key,
                value,
                erases,
            } => {
                let primary = working(moment).filter(|own| own.node != *node)?;
                let own = moment.node(*node)?;
                let has_copied = own.leader == Some(primary.node)
                    && own.held(key) == primary.held(key)
                    && own.held(key).as_deref() != value.as_deref();
                let ending = if *erases {
                    Ending::Erased
                } else {
                    Ending::CatchesUp
                };
                has_copied.then(|| ending(*node))
            }
            Goal::Response(call) if self.abandoned.is_none() => {
                match events.find_map(|event| call.reply_in(moment, event))? {
                    Reply::Error(_) => Some(Ending::Error),
                    Reply::Missing => {
                        self.abandoned = call.entry(moment).filter(|_| call.is_write());
                        self.abandoned.is_none().then_some(Ending::NoAnswer)
                    }
                    _ => Some(Ending::Response),
                }
            }
            Goal::Response(call) => {
                let entry = self.abandoned?;
                if entry.is_committed(moment) {
                    return Some(Ending::CommittedUnanswered);
                }
                entry.is_lost(moment).then(|| {
                    if call.is_lost(moment) {
                        Ending::LostUnanswered
                    } else {
                        Ending::NoAnswer
                    }
                })
            }
        }
    }

    /// Looks at a copy that has reached its limit.
    pub(crate) fn conclude(&mut self, moment: Moment<'_>) -> Option<Ending> {
        let last = self.observe(moment);
        last.or(self.abandoned.map(|_| Ending::NoAnswer))
    }

    /// When the goal ended, given that this has become certain `now`.
    pub(crate) fn end_time(&self, now: Micros) -> Micros {
        self.leader.map_or(now, |(.., since)| since)
    }

    fn lasting_leader(&mut self, moment: Moment<'_>) -> Option<Ending> {
        let earlier = self.leader.take();
        let leader = working(moment)?;
        let follows = |voter| {
            voter == leader.node
                || moment
                    .node(voter)
                    .is_some_and(|own| (own.leader, own.term) == (Some(leader.node), leader.term))
        };
        if moment.system() != SystemKind::Redis && !has_majority(&leader.configuration, follows) {
            return None;
        }
        let same = earlier.filter(|(node, term, _)| (*node, *term) == (leader.node, leader.term));
        let since = same.map_or(moment.now, |(.., since)| since);
        self.leader = Some((leader.node, leader.term, since));
        (moment.now >= since + LASTING_US).then(|| match moment.system() {
            SystemKind::Redis => Ending::IsPrimary(leader.node),
            _ => Ending::Leads(leader.node),
        })
    }

    /// How a report of the candidate or voter in question ends its goal.
    fn decision(&self, report: &NodeEvent) -> Option<Ending> {
        match (&self.goal, report) {
            (&Goal::Vote(voter), &NodeEvent::Voted { candidate, .. }) => {
                Some(Ending::Votes { voter, candidate })
            }
            (&Goal::Victory(node), &NodeEvent::Became { role, leader, .. }) => match role {
                Role::Leader => Some(Ending::Leads(node)),
                _ => leader.map(|leader| Ending::Follows { node, leader }),
            },
            _ => None,
        }
    }
}
