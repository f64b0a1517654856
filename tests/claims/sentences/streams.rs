//! Watches and leases.

use glassraft_base::Role;
use glassraft_base::etcd_api::{
    Operation, StreamRequest, StreamResponse, WatchCreateRequest, WatchRequestUnion,
};
use glassraft_world::{EventKind, NodeEvent, StreamEvent};

use crate::claims::claim::Claim;
use crate::claims::moment::Moment;

pub(super) const CLAIMS: &[Claim] = &[
    Claim {
        says: &["clients/queues(node, lock)"],
        holds: |moment, args| {
            let queue = format!("{}/", args.text(1));
            let is_in_queue = |key: &[u8]| key.starts_with(queue.as_bytes());
            watches(moment).is_some_and(|create| {
                moment.event.node() == args.node(0)
                    && is_in_queue(&create.key)
                    && moment
                        .node(args.node(0))
                        .keyspace
                        .get(&create.key)
                        .is_some()
            })
        },
    },
    Claim {
        says: &["clients/watches(key, node)"],
        holds: |moment, args| {
            watches(moment).is_some_and(|create| {
                create.start_revision == 0
                    && create.key == args.text(0).as_bytes()
                    && moment.event.node() == args.node(1)
            })
        },
    },
    Claim {
        says: &["clients/watches-from(key, node, revision)"],
        holds: |moment, args| {
            watches(moment).is_some_and(|create| {
                u64::try_from(create.start_revision) == Ok(args.number(2))
                    && create.key == args.text(0).as_bytes()
                    && moment.event.node() == args.node(1)
            })
        },
    },
    Claim {
        says: &["library/clients/watches(node, key)"],
        holds: |moment, args| {
            watches(moment).is_some_and(|create| {
                create.start_revision == 0
                    && create.key == args.text(1).as_bytes()
                    && moment.event.node() == args.node(0)
            })
        },
    },
    Claim {
        says: &["library/clients/watches-from(node, key, revision)"],
        holds: |moment, args| {
            watches(moment).is_some_and(|create| {
                u64::try_from(create.start_revision) == Ok(args.number(2))
                    && create.key == args.text(1).as_bytes()
                    && moment.event.node() == args.node(0)
            })
        },
    },
    Claim {
        says: &["clients/sees-changes(node, changes, revision)"],
        holds: |moment, args| {
            let Some(StreamEvent::Received(response)) = stream_event(moment) else {
                return false;
            };
            let StreamResponse::Watch(watch) = &**response else {
                return false;
            };
            let revisions = watch.events.iter().filter_map(|event| event.kv.as_ref());
            let last = revisions.map(|kv| kv.mod_revision).max();
            moment.event.node() == args.node(0)
                && watch.events.len() as u64 == args.number(1)
                && last.and_then(|last| u64::try_from(last).ok()) == Some(args.number(2))
        },
    },
    Claim {
        says: &["clients/stream-broke(node)"],
        holds: |moment, args| {
            let broke = matches!(stream_event(moment), Some(StreamEvent::Broke(_)));
            let EventKind::Stream { id, .. } = &moment.event.kind else {
                return false;
            };
            broke && moment.event.node() == args.node(0) && moment.after.streams.contains_key(id)
        },
    },
    Claim {
        says: &["clients/stream-ended(node, error)"],
        holds: |moment, args| {
            let error = match stream_event(moment) {
                Some(StreamEvent::Closed(Some(error))) => error.to_string(),
                Some(StreamEvent::Received(response)) => match &**response {
                    StreamResponse::Watch(watch) if watch.compact_revision > 0 => {
                        "etcdserver: mvcc: required revision has been compacted".to_owned()
                    }
                    _ => return false,
                },
                _ => return false,
            };
            moment.event.node() == args.node(0) && error == args.text(1)
        },
    },
    Claim {
        says: &["clients/lease-expired(lease, node)"],
        holds: |moment, args| {
            let Some((node, NodeEvent::Appended { entries })) = moment.node_event() else {
                return false;
            };
            let mut requests = entries.iter().filter_map(|entry| entry.request());
            let Ok(lease) = i64::from_str_radix(args.text(0), 16) else {
                return false;
            };
            let revokes = requests.any(|request| match &request.operation {
                Some(Operation::LeaseRevoke(revoke)) => revoke.id == lease,
                _ => false,
            });
            let timer = moment.was(node).lease_timers.get(lease);
            revokes
                && node == args.node(1)
                && moment.has_role(node, Role::Leader)
                && timer.is_some_and(|timer| timer.expires_at <= moment.event.at)
        },
    },
    Claim {
        says: &["clients/keeps-alive(lease, node)"],
        holds: |moment, args| keeps(moment, args.text(0)) && moment.event.node() == args.node(1),
    },
    Claim {
        says: &["library/clients/keeps-alive(node, lease)"],
        holds: |moment, args| keeps(moment, args.text(1)) && moment.event.node() == args.node(0),
    },
];

fn stream_event<'m>(moment: &'m Moment<'_>) -> Option<&'m StreamEvent> {
    match &moment.event.kind {
        EventKind::Stream { event, .. } => Some(event),
        _ => None,
    }
}

/// The watch that a client has just opened.
fn watches<'m>(moment: &'m Moment<'_>) -> Option<&'m WatchCreateRequest> {
    let StreamEvent::Opened(request) = stream_event(moment)? else {
        return None;
    };
    let StreamRequest::Watch(watch) = &**request else {
        return None;
    };
    match &watch.request {
        Some(WatchRequestUnion::Create(create)) => Some(create),
        _ => None,
    }
}

/// Whether a client has just begun to renew this lease.
fn keeps(moment: &Moment<'_>, lease: &str) -> bool {
    let Some(StreamEvent::Opened(request)) = stream_event(moment) else {
        return false;
    };
    let StreamRequest::LeaseKeepAlive(keep) = &**request else {
        return false;
    };
    format!("{:016x}", keep.id) == lease
}
