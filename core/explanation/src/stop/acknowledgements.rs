//! What a leader knows about the replicas of its entries.

use std::ops::{Range, RangeInclusive};

use glassraft_base::NodeId;
use glassraft_run::{Frame, Trace};
use glassraft_world::{Event, EventId, EventKind, MessageKind, NodeEvent, Note, PeerProgress};

use super::instant::step_end;

/// A rise of a matchIndex. A leader's own disk write counts like a follower's reply.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Acknowledgement {
    pub(crate) leader: NodeId,
    pub(crate) from: NodeId,
    /// The indexes that are acknowledged for the first time.
    pub(crate) entries: RangeInclusive<u64>,
    /// The events of the leader's step.
    pub(crate) events: Range<u64>,
}

/// The acknowledgements of the step that begins with an event, which is the next one after `before`.
pub(crate) fn beginning_with(trace: &Trace, event: &Event, before: &Frame) -> Vec<Acknowledgement> {
    let found = event.begins_raft_step().and_then(|leader| {
        before.progress_of(leader).first()?;
        let (end, last) = step_end(trace, EventId(before.events))?;
        let peers = last.notes().iter().rev().find_map(|note| match note {
            Note::Progress {
                leader: of, peers, ..
            } if *of == leader => Some(peers),
            _ => None,
        })?;
        let term = before.node(leader)?.term;
        let risen = before.progress_of(leader).iter().filter_map(|was| {
            let from = was.peer();
            let known = was.match_index();
            // The leader forgets a member in the very step that commits its removal.
            let reached = match peers.iter().find(|is| is.peer() == from) {
                Some(is) => is.match_index(),
                None => reported_index(event, from, term)?,
            };
            (reached > known).then(|| Acknowledgement {
                leader,
                from,
                entries: known + 1..=reached,
                events: before.events..end.0 + 1,
            })
        });
        Some(risen.collect())
    });
    found.unwrap_or_default()
}

/// The index up to which an event tells the leader of a term that a member has stored its log.
fn reported_index(event: &Event, member: NodeId, term: u64) -> Option<u64> {
    match &event.kind {
        EventKind::Delivered { packet, .. } if packet.kind == MessageKind::AppendResponse => {
            let counts = packet.from == member && u64::from(packet.term) == term && !packet.reject;
            counts.then_some(u64::from(packet.index))
        }
        EventKind::Node {
            node,
            event: NodeEvent::Synced { through },
        } if *node == member => Some(*through),
        _ => None,
    }
}

/// The members, including learners, that a leader knows to have an entry, in the order of the `recent` acknowledgements. `recent`
/// also supplies the acknowledgement that the leader is still handling, which a frame shows only once that step ends.
#[must_use]
pub fn acknowledged(
    recent: &[Acknowledgement],
    frame: &Frame,
    leader: NodeId,
    index: u64,
) -> Vec<NodeId> {
    let step_of = |node: NodeId| {
        let found = recent.iter().rfind(|ack| {
            (ack.leader, ack.from) == (leader, node)
                && ack.entries.contains(&index)
                && ack.events.start < frame.events
        });
        found.map(|ack| &ack.events)
    };
    let known = frame.progress_of(leader).iter().filter(|progress| {
        progress.match_index() >= index
            || step_of(progress.peer()).is_some_and(|step| frame.events < step.end)
    });
    let mut nodes: Vec<NodeId> = known.map(PeerProgress::peer).collect();
    nodes.sort_by_key(|node| step_of(*node).map_or(u64::MAX, |step| step.start));
    nodes
}
