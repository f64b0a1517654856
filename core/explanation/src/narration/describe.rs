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

use super::{ReadValue, Sentence, Subject};

/// Describes an event.
#[must_use]
pub fn describe(event: &Event) -> Sentence {
    let routine = || Sentence::Routine(event.kind.clone());
    match &event.kind {
        EventKind::Node { node, event } => {
            describe_node_event(*node, event).unwrap_or_else(routine)
        }
        EventKind::Requested { node, request, .. } => Sentence::Requested {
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
        EventKind::Acted { action, .. } => Sentence::Acted {
            action: Rc::clone(action),
        },
        EventKind::Lost { packet, reason, .. } => Sentence::MessageLost {
            from: packet.from,
            to: packet.to,
            kind: packet.kind,
            reason: *reason,
        },
        EventKind::Stream { node, event, .. } => {
            describe_stream_event(*node, event).unwrap_or_else(routine)
        }
        EventKind::Program { node, event, .. } => Sentence::Program {
            node: *node,
            event: event.clone(),
        },
        EventKind::Sent { packet, .. } => Sentence::MessageSent {
            packet: *packet,
            to: vec![packet.to],
        },
        EventKind::Delivered { .. } | EventKind::Rerouted { .. } => routine(),
    }
}

/// Describes a step by message, which ends with the event `last`: the message that has arrived or
/// was lost, or else the messages that a node has sent. `None` if the trace does not hold the step.
#[must_use]
pub fn describe_message_step(trace: &Trace, last: EventId) -> Option<Sentence> {
    let trigger_id = trace.trigger(last);
    let trigger = trace.get(trigger_id)?;
    let step = trace.since(trigger_id).take_while(|(id, _)| *id <= last);
    let mut sent = step.filter_map(|(_, event)| match &event.kind {
        EventKind::Sent { packet, .. } if !trace.system_kind().is_heartbeat(packet) => {
            Some(*packet)
        }
        _ => None,
    });
    let first = match &trigger.kind {
        EventKind::Delivered { .. } | EventKind::Lost { .. } => None,
        _ => sent.next(),
    };
    Some(match first {
        Some(packet) => Sentence::MessageSent {
            packet,
            to: once(packet.to).chain(sent.map(|other| other.to)).collect(),
        },
        None => describe(trigger),
    })
}

fn describe_result(node: NodeId, result: &Result<Response, Error>, unknown: bool) -> Sentence {
    match result {
        Ok(response) => Sentence::Responded {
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
        Err(error) => Sentence::RequestFailed {
            node,
            error: error.clone(),
            unknown,
        },
    }
}

/// The sentence for an event of a stream; `None` for a routine one.
fn describe_stream_event(node: NodeId, event: &StreamEvent) -> Option<Sentence> {
    Some(match event {
        StreamEvent::Opened(request) => match &**request {
            StreamRequest::Watch(WatchRequest {
                request: Some(WatchRequestUnion::Create(create)),
            }) => Sentence::StartedWatch {
                node,
                key: create.key.clone(),
                from: create.start_revision,
            },
            StreamRequest::LeaseKeepAlive(request) => Sentence::StartedKeepAlive {
                node,
                lease: request.id,
            },
            StreamRequest::Watch(_) => return None,
        },
        StreamEvent::Received(response) => match &**response {
            StreamResponse::Watch(watch) if watch.compact_revision != 0 => Sentence::StreamEnded {
                node,
                error: Error::Compacted,
            },
            StreamResponse::Watch(watch) if !watch.events.is_empty() => {
                let last = watch.events.last().and_then(|change| change.kv.as_ref());
                Sentence::ReceivedWatchEvents {
                    node,
                    changes: watch.events.len(),
                    revision: last.map_or(0, |kv| kv.mod_revision),
                }
            }
            _ => return None,
        },
        StreamEvent::Broke(_) => Sentence::StreamBroke { node },
        StreamEvent::Closed(Some(error)) => Sentence::StreamEnded {
            node,
            error: error.clone(),
        },
        StreamEvent::Sent(_) | StreamEvent::Closed(None) => return None,
    })
}

/// The sentence for an event of a node; `None` for a routine one.
fn describe_node_event(node: NodeId, event: &NodeEvent) -> Option<Sentence> {
    Some(match event {
        NodeEvent::TimedOut(TimerKind::CheckQuorum) => Sentence::LostQuorum { node },
        NodeEvent::Became { role, term, .. } => match role {
            Role::Leader => Sentence::Elected { node, term: *term },
            Role::Candidate => Sentence::StartedElection {
                node,
                term: *term,
                timed_out: false,
            },
            Role::PreCandidate => Sentence::StartedPreVote {
                node,
                term: term + 1,
            },
            Role::Follower => return None,
        },
        NodeEvent::Configured { configuration } => Sentence::MembershipChanged {
            node,
            configuration: Rc::clone(configuration),
        },
        NodeEvent::Compacted { snapshot, first } => Sentence::CompactedLog {
            node,
            snapshot: *snapshot,
            first: *first,
        },
        NodeEvent::Logged(line) => Sentence::Logged {
            node,
            line: Rc::clone(line),
        },
        NodeEvent::Service(message) => Sentence::StaleReply {
            node,
            stale: message.stale.clone()?,
        },
        NodeEvent::Halted { reason } => Sentence::Halted {
            node,
            reason: *reason,
        },
        _ => return None,
    })
}
