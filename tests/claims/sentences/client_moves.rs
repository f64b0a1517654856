//! Clients of etcd that move to another endpoint.

use glassraft_base::etcd_api::Error;
use glassraft_base::{NodeId, RequestId};
use glassraft_run::{Frame, NodeFrame, NodeState};
use glassraft_world::{EventKind, StreamEvent};

use crate::claims::claim::Claim;
use crate::claims::moment::Moment;

pub(in crate::claims) const CLAIMS: &[Claim] = &[
    Claim {
        says: &["clients/left-unreachable(node)"],
        holds: |moment, args| {
            has_left(moment, args.node(0), |own| {
                !matches!(own.state, NodeState::Up(_)) || own.is_starting
            })
        },
    },
    Claim {
        says: &["clients/left-learner(node)"],
        holds: |moment, args| {
            has_left(moment, args.node(0), |own| {
                own.configuration.learners.contains(&own.node)
            })
        },
    },
    Claim {
        says: &["clients/left-after-error(node)"],
        holds: |moment, args| {
            let error = moment.earlier().find_map(|(_, event)| match &event.kind {
                EventKind::Stream {
                    id,
                    event: StreamEvent::Broke(error),
                    ..
                } if Some(*id) == call(moment) => Some(error),
                _ => None,
            });
            error != Some(&Error::ConnectionClosed)
                && has_left(moment, args.node(0), |own| own.role().is_some())
        },
    },
    Claim {
        says: &["clients/moves-request(node)"],
        holds: |moment, args| {
            arrived(moment, args.node(0)).is_some_and(|id| moment.after.requests.contains_key(&id))
        },
    },
    Claim {
        says: &["clients/moves-watch(node)"],
        holds: |moment, args| {
            let stream = arrived(moment, args.node(0)).and_then(|id| moment.after.streams.get(&id));
            stream.is_some_and(|own| !own.is_broken && own.leases.iter().next().is_none())
        },
    },
    Claim {
        says: &["clients/moves-lease(node)"],
        holds: |moment, args| {
            let stream = arrived(moment, args.node(0)).and_then(|id| moment.after.streams.get(&id));
            stream.is_some_and(|own| !own.is_broken && own.leases.iter().next().is_some())
        },
    },
];

fn call(moment: &Moment<'_>) -> Option<RequestId> {
    match moment.event.kind {
        EventKind::Program { id, .. } => Some(id),
        _ => None,
    }
}

fn node_of(frame: &Frame, id: RequestId) -> Option<NodeId> {
    let of_request = frame.requests.get(&id).map(|request| request.node);
    of_request.or_else(|| Some(frame.streams.get(&id)?.node))
}

/// The call that has just come to a running node.
fn arrived(moment: &Moment<'_>, node: NodeId) -> Option<RequestId> {
    let id = call(moment)?;
    let is_new = node_of(&moment.before, id)? != node && node_of(&moment.after, id)? == node;
    (is_new && matches!(moment.node(node).state, NodeState::Up(_))).then_some(id)
}

/// Whether the call has just left a node that met a condition at some time while the call was there.
fn has_left(moment: &Moment<'_>, node: NodeId, condition: fn(&NodeFrame) -> bool) -> bool {
    let Some(id) = call(moment) else {
        return false;
    };
    let frames = (0..=moment.id.0)
        .rev()
        .map_while(|events| moment.run.frame_after(events).ok());
    let mut while_there = frames.take_while(|frame| node_of(frame, id) == Some(node));
    node_of(&moment.after, id) != Some(node)
        && while_there.any(|frame| condition(&frame.nodes[node.index()]))
}
