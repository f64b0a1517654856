//! A transfer of the leadership, during which a leader of etcd drops every proposal.

use glassraft_base::NodeId;
use glassraft_world::{Action, EventId, EventKind, NodeEvent};

use crate::question::Moment;

/// The node to which a leader was trying to hand over at an event. It gives up after an election timeout.
pub(crate) fn handover_at(moment: Moment<'_>, leader: NodeId, id: EventId) -> Option<NodeId> {
    let since = moment
        .trace
        .get(id)?
        .at
        .saturating_sub(moment.setup.options.election_timeout_us());
    let earlier = moment
        .recent()
        .rev()
        .skip_while(|(each, _)| *each > id)
        .map(|(_, event)| event);
    let mut own = earlier
        .take_while(|event| event.at >= since)
        .filter(|event| event.node() == leader);
    own.find_map(|event| match &event.kind {
        EventKind::Acted { action, .. } if let Action::TransferLeader { to, .. } = **action => {
            Some(Some(to))
        }
        EventKind::Node {
            event: NodeEvent::Became { .. } | NodeEvent::Crashed(_),
            ..
        } => Some(None),
        _ => None,
    })?
}
