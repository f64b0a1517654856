//! The recent events before a moment, which tell the causes of what has already happened.

use glassraft_base::NodeId;
use glassraft_world::raft_log::LogEntry;
use glassraft_world::{
    Action, Event, EventId, EventKind, Milestone, NodeEvent, Note, Packet, founded_cluster,
};

use crate::question::Moment;

/// How many events an answer looks back. An idle cluster of five nodes has as many in a few minutes.
pub const MAX_LOOK_BACK: u64 = 32_768;

/// How many causes are followed from an event to the input that has set it off.
const MAX_CAUSES: usize = 8;

impl<'a> Moment<'a> {
    /// The recent events, the oldest first.
    pub(crate) fn recent(self) -> impl DoubleEndedIterator<Item = (EventId, &'a Event)> {
        self.since(EventId(self.frame.events.saturating_sub(MAX_LOOK_BACK)))
    }

    /// The events from one on, up to this moment.
    pub(crate) fn since(
        self,
        id: EventId,
    ) -> impl DoubleEndedIterator<Item = (EventId, &'a Event)> {
        self.trace.between(id, EventId(self.frame.events))
    }

    /// What the nodes have recently reported, the oldest first.
    pub(crate) fn reports(
        self,
    ) -> impl DoubleEndedIterator<Item = (EventId, NodeId, &'a NodeEvent)> {
        self.recent().filter_map(|(id, event)| match &event.kind {
            EventKind::Node { node, event: inner } => Some((id, *node, inner)),
            _ => None,
        })
    }

    /// The milestones that the nodes of Redis, ZooKeeper or Consul have recently reached, the oldest first.
    pub(crate) fn milestones(
        self,
    ) -> impl DoubleEndedIterator<Item = (EventId, NodeId, Milestone)> {
        self.recent().flat_map(|(id, event)| {
            milestones(event).map(move |(node, reached)| (id, node, reached))
        })
    }

    /// Whether an event is not too old to be among the recent ones.
    pub(crate) fn recalls(self, id: EventId) -> bool {
        id.0 >= self.frame.events.saturating_sub(MAX_LOOK_BACK) && id.0 >= self.trace.dropped()
    }

    /// Whether the recent events are all that the run has had.
    pub(crate) fn sees_whole_run(self) -> bool {
        self.frame.events <= MAX_LOOK_BACK
    }

    /// The recent event in which the user has last emptied the disk of a node, and whether a new cluster was started on it.
    pub(crate) fn last_reset(self, node: NodeId) -> Option<(EventId, bool)> {
        self.recent()
            .rev()
            .find_map(|(id, event)| match &event.kind {
                EventKind::Acted { node: own, action } if *own == node => {
                    let is_founded = founded_cluster(action).is_some();
                    (is_founded || **action == Action::Wipe { node }).then_some((id, is_founded))
                }
                _ => None,
            })
    }

    /// The cause of an event, the cause of that, and so on for a few events.
    pub(crate) fn causes(self, id: EventId) -> impl Iterator<Item = &'a Event> {
        let cause_of = move |event: &&'a Event| self.trace.get(event.cause()?);
        let chain = std::iter::successors(self.trace.get(id), cause_of);
        chain.skip(1).take(MAX_CAUSES)
    }

    /// The messages that the arrival of a message has produced, whether they left at once or waited for the disk.
    pub(crate) fn replies_to(self, arrival: EventId) -> impl Iterator<Item = Packet> {
        let effects = self.since(arrival).take_while(move |(id, event)| {
            let is_input =
                event.is_first_of_step() || matches!(event.kind, EventKind::Delivered { .. });
            *id == arrival || !is_input
        });
        effects.flat_map(|(_, event)| {
            let sent = match event.kind {
                EventKind::Sent { packet, .. } => Some(packet),
                _ => None,
            };
            let waiting = event.waiting_messages().map(|message| message.packet);
            sent.into_iter().chain(waiting)
        })
    }
}

/// The milestones that an event carries, each with its node. The last event of a step has all of that step's.
pub fn milestones(event: &Event) -> impl DoubleEndedIterator<Item = (NodeId, Milestone)> {
    event.notes().iter().filter_map(|note| match *note {
        Note::Milestone(node, milestone) => Some((node, milestone)),
        _ => None,
    })
}

/// The entries that a node appends in an event.
pub(crate) fn appended(event: &Event) -> &[LogEntry] {
    match &event.kind {
        EventKind::Node {
            event: NodeEvent::Appended { entries },
            ..
        } => entries,
        _ => &[],
    }
}

/// Whether an action may add or remove an obstacle, unlike those of clients.
pub(crate) fn changes_faults(action: &Action) -> bool {
    !action.is_by_client() && !matches!(action, Action::Workload { .. })
}
