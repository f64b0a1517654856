//! Follows a node that has restarted, or has fallen behind, until it has caught up.

use glassraft_base::{Contents, NodeId};
use glassraft_run::{Frame, NodeFrame, Trace};
use glassraft_world::{Event, EventId, EventKind, MessageKind};

use super::recorded_story::RecordedStory;
use super::story_event::{StoryEvent, Topic};
use crate::fact::Fact;
use crate::stop::{backs_up, catalog_lags, is_new_rejection};

/// A node that has been running needs a story only if it lacks more than this many committed entries.
const MAX_USUAL_LAG: u64 = 1;

#[derive(Clone, Debug)]
pub(super) struct Recovery {
    pub(super) recorded_story: RecordedStory,
    pub(super) node: NodeId,
    /// The highest commit index when the recovery began. Under a workload, a follower is never quite level with its leader.
    goal: u64,
    /// The ends of the node's log and of what it has applied, as far as they have been told. `None` while it starts.
    told: Option<(u64, u64)>,
    pub(super) has_ended: bool,
}

impl Recovery {
    /// The recovery that begins with the last event of a frame.
    pub(super) fn new(event: &Event, fact: &Fact<'_>, frame: &Frame) -> Option<Self> {
        let is = frame.node(event.node())?;
        let told = match &event.kind {
            _ if matches!(fact, Fact::Started) && event.cause().is_some() => None,
            EventKind::Delivered { packet, .. }
                if packet.label == 0 && u64::from(packet.term) >= is.term =>
            {
                let known = match packet.kind {
                    MessageKind::Append => packet.commit,
                    MessageKind::Snapshot => packet.index,
                    _ => return None,
                };
                Some(
                    (u64::from(known) > is.last_index() + MAX_USUAL_LAG)
                        .then_some((is.last_index(), is.applied))?,
                )
            }
            _ => return None,
        };
        Some(Self {
            told,
            ..Self::of_running(is, frame)
        })
    }

    /// The recovery of a node that has not been down.
    pub(super) fn of_running(is: &NodeFrame, frame: &Frame) -> Self {
        Self {
            recorded_story: RecordedStory::new(Topic::Recovery(is.node), frame),
            node: is.node,
            goal: frame.max_commit(),
            told: Some((is.last_index(), is.applied)),
            has_ended: false,
        }
    }

    /// Looks at the last event of a frame.
    pub(super) fn observe(&mut self, trace: &Trace, event: &Event, fact: &Fact<'_>, frame: &Frame) {
        let id = EventId(frame.events - 1);
        let is = &frame.nodes[self.node.index()];
        if !trace.system().has_raft_log() {
            return self.observe_without_raft(is, frame);
        }
        let story_event = match &event.kind {
            EventKind::Delivered { packet, .. } => match packet.kind {
                MessageKind::Append
                    if packet.to == self.node && u64::from(packet.term) >= is.term =>
                {
                    is_new_rejection(trace, id, packet, frame)
                        .then_some(StoryEvent::Rejected(packet.index.into()))
                }
                MessageKind::AppendResponse if packet.from == self.node && packet.reject => {
                    backs_up(trace, id, packet, frame).map(StoryEvent::BackedUp)
                }
                _ => None,
            },
            EventKind::Node { node, .. } if *node == self.node => self.at_node(fact, frame),
            _ => None,
        };
        if let Some(story_event) = story_event {
            self.has_ended = matches!(story_event, StoryEvent::Crashed | StoryEvent::Won);
            self.recorded_story.add(frame, event.node(), story_event);
        }
        let is_last = trace
            .get(EventId(frame.events))
            .is_none_or(Event::is_first_of_step);
        if is_last && !self.has_ended && (self.told.is_none() || event.node() == self.node) {
            self.sum_up(is, frame);
        }
    }

    /// Records the beginning and the end of a recovery in Redis or ZooKeeper, whose milestones tell the steps in between.
    fn observe_without_raft(&mut self, is: &NodeFrame, frame: &Frame) {
        let is_ready = is.contents.as_ref().is_some_and(Contents::is_ready);
        let newest = frame.leader().filter(|leader| {
            is_ready
                && is.leader == Some(leader.node)
                && is.last_index() >= leader.last_index().min(self.goal)
        });
        let story_event = match newest {
            _ if self.told.replace((is.last_index(), is.applied)).is_none() => {
                StoryEvent::Restarted(is.last_index())
            }
            _ if is.role().is_none() => StoryEvent::Crashed,
            Some(leader) if leader.node == is.node => StoryEvent::Won,
            Some(_) => StoryEvent::CaughtUp,
            None => return,
        };
        self.has_ended = !matches!(story_event, StoryEvent::Restarted(_));
        self.recorded_story.add(frame, self.node, story_event);
    }

    fn at_node(&mut self, fact: &Fact<'_>, frame: &Frame) -> Option<StoryEvent> {
        let (last, _) = self.told?;
        Some(match *fact {
            Fact::Followed { leader, .. } => StoryEvent::Followed(leader?),
            Fact::Stood { .. } => StoryEvent::Stood(None),
            Fact::Won { .. } => StoryEvent::Won,
            Fact::Voted { candidate, .. } => StoryEvent::Voted(candidate),
            Fact::Crashed { .. } => StoryEvent::Crashed,
            Fact::Installed(_) => {
                let is = frame.node(self.node)?;
                self.told = Some((is.last_index(), is.applied));
                StoryEvent::Replaced
            }
            Fact::Appended { entries, .. } => {
                let first = entries.first()?.index();
                if first <= last {
                    self.recorded_story
                        .add(frame, self.node, StoryEvent::Truncated(first));
                }
                StoryEvent::Received(first..=entries.last()?.index())
            }
            _ => return None,
        })
    }

    /// Tells how far the node has come at the end of a stop.
    fn sum_up(&mut self, is: &NodeFrame, frame: &Frame) {
        let mut add = |story_event| self.recorded_story.add(frame, self.node, story_event);
        match self.told.replace((is.last_index(), is.applied)) {
            None => {
                add(StoryEvent::Restarted(is.last_index()));
                if catalog_lags(is) {
                    add(StoryEvent::Lagged);
                }
            }
            Some((_, applied)) if applied < is.applied => add(StoryEvent::AppliedUpTo(is.applied)),
            Some(_) => {}
        }
        let leader = frame
            .leader()
            .filter(|leader| (Some(leader.node), leader.term) == (is.leader, is.term));
        self.has_ended = leader.is_some_and(|ahead| {
            // A new leader may not know yet how much is committed.
            let is_informed = is.has_paper_raft()
                || ahead
                    .term_at(ahead.commit)
                    .is_none_or(|term| term == ahead.term);
            is_informed
                && is.applied
                    >= if frame.workload.clients > 0 {
                        self.goal
                    } else {
                        ahead.commit
                    }
        });
        if self.has_ended {
            add(StoryEvent::CaughtUp);
        }
    }
}
