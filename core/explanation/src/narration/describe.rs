//! A sentence for any event, without the frames around it.
//!
//! The event list shows these. The [`Narrator`](super::Narrator) has better sentences for the
//! important events, but it needs the frames before and after each event.

use std::iter::once;
use std::rc::Rc;

use glassraft_base::etcd_api::{
    Error, Response, StreamRequest, StreamResponse, WatchRequest, WatchRequestUnion,
};
use glassraft_base::{NodeId, Role, TimerKind};
use glassraft_run::Trace;
use glassraft_world::{Event, EventId, EventKind, NodeEvent, StreamEvent};

use super::{Caption, ReadValue, Subject};

/// Describes an event.
#[must_use]
pub fn describe(event: &Event) -> Caption {
    let routine = || Caption::Routine(event.kind.clone());
    match &event.kind {
        EventKind::Node { node, event } => {
            describe_node_event(*node, event).unwrap_or_else(routine)
        }
        EventKind::Requested { node, request, .. } => Caption::Requested {
            node: *node,
            subject: Subject::of_request(request),
            down: false,
        },
        EventKind::Responded {
            node,
            result,
            unknown,
            ..
        } => describe_result(*node, result, *unknown),
        EventKind::Acted { action, .. } => Caption::Acted {
            action: Rc::clone(action),
        },
        EventKind::Lost { packet, reason, .. } => Caption::MessageLost {
            from: packet.from,
            to: packet.to,
            kind: packet.kind,
            reason: *reason,
        },
        EventKind::Stream { node, event, .. } => {
            describe_stream_event(*node, event).unwrap_or_else(routine)
        }
        EventKind::Program { node, event, .. } => Caption::Program {
            node: *node,
            event: event.clone(),
        },
        EventKind::Sent { packet, .. } => Caption::MessageSent {
            packet: *packet,
            to: vec![packet.to],
        },
        EventKind::Delivered { .. } | EventKind::Rerouted { .. } => routine(),
    }
}

/// Describes a step by message, which ends with the event `last`: the message that has arrived or
/// was lost, or else the messages that a node has sent. `None` if the trace does not hold the step.
#[must_use]
pub fn describe_message_step(trace: &Trace, last: EventId) -> Option<Caption> {
    let trigger_id = trace.trigger(last);
    let trigger = trace.get(trigger_id)?;
    let step = trace.since(trigger_id).take_while(|(id, _)| *id <= last);
    let mut sent = step.filter_map(|(_, event)| match &event.kind {
        EventKind::Sent { packet, .. } if !trace.system().is_heartbeat(packet) => Some(*packet),
        _ => None,
    });
    let first = match &trigger.kind {
        EventKind::Delivered { .. } | EventKind::Lost { .. } => None,
        _ => sent.next(),
    };
    Some(match first {
        Some(packet) => Caption::MessageSent {
            packet,
            to: once(packet.to).chain(sent.map(|other| other.to)).collect(),
        },
        None => describe(trigger),
    })
}

fn describe_result(node: NodeId, result: &Result<Response, Error>, unknown: bool) -> Caption {
    match result {
        Ok(Response::MemberList(_)) => Caption::ListedMembers { node },
        Ok(response) => Caption::Responded {
            node,
            read: match response {
                // A client can ask for the number of keys, or for keys without their values.
                Response::Range(range) => match &range.kvs[..] {
                    [] if range.count == 0 => Some(ReadValue { value: None }),
                    [kv] if !kv.value.is_empty() => Some(ReadValue {
                        value: Some(kv.value.clone()),
                    }),
                    _ => None,
                },
                _ => None,
            },
            succeeded: match response {
                Response::Txn(txn) => Some(txn.succeeded),
                _ => None,
            },
        },
        Err(error) => Caption::RequestFailed {
            node,
            error: error.clone(),
            unknown,
        },
    }
}

/// The sentence for an event of a stream; `None` for a routine one.
fn describe_stream_event(node: NodeId, event: &StreamEvent) -> Option<Caption> {
    Some(match event {
        StreamEvent::Opened(request) => match &**request {
            StreamRequest::Watch(WatchRequest {
                request: Some(WatchRequestUnion::Create(create)),
            }) => Caption::StartedWatch {
                node,
                key: create.key.clone(),
                from: create.start_revision,
            },
            StreamRequest::LeaseKeepAlive(request) => Caption::StartedKeepAlive {
                node,
                lease: request.id,
            },
            StreamRequest::Watch(_) => return None,
        },
        StreamEvent::Received(response) => match &**response {
            StreamResponse::Watch(watch) if watch.compact_revision != 0 => Caption::StreamEnded {
                node,
                error: Error::Compacted,
            },
            StreamResponse::Watch(watch) if !watch.events.is_empty() => {
                let last = watch.events.last().and_then(|change| change.kv.as_ref());
                Caption::ReceivedWatchEvents {
                    node,
                    changes: watch.events.len(),
                    revision: last.map_or(0, |kv| kv.mod_revision),
                }
            }
            _ => return None,
        },
        StreamEvent::Broke(_) => Caption::StreamBroke { node },
        StreamEvent::Closed(Some(error)) => Caption::StreamEnded {
            node,
            error: error.clone(),
        },
        StreamEvent::Sent(_) | StreamEvent::Closed(None) => return None,
    })
}

/// The sentence for an event of a node; `None` for a routine one.
fn describe_node_event(node: NodeId, event: &NodeEvent) -> Option<Caption> {
    Some(match event {
        NodeEvent::TimedOut(TimerKind::CheckQuorum) => Caption::LostQuorum { node },
        NodeEvent::Became { role, term, .. } => match role {
            Role::Leader => Caption::Elected { node, term: *term },
            Role::Candidate => Caption::StartedElection {
                node,
                term: *term,
                timed_out: false,
            },
            Role::PreCandidate => Caption::StartedPreVote {
                node,
                term: term + 1,
            },
            Role::Follower => return None,
        },
        NodeEvent::Configured { configuration } => Caption::MembershipChanged {
            node,
            configuration: Rc::clone(configuration),
        },
        NodeEvent::Compacted { snapshot, first } => Caption::CompactedLog {
            node,
            snapshot: *snapshot,
            first: *first,
        },
        NodeEvent::Logged(line) => Caption::Logged {
            node,
            line: line.clone(),
        },
        NodeEvent::Service(message) => Caption::StaleReply {
            node,
            stale: message.stale.clone()?,
        },
        NodeEvent::Halted { reason } => Caption::Halted {
            node,
            reason: *reason,
        },
        _ => return None,
    })
}
