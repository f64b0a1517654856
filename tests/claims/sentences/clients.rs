//! Requests of clients, and what they hear.

use glassraft_base::NodeId;
use glassraft_base::etcd_api::{Error, Operation, Request, Response};
use glassraft_world::{Event, EventId, EventKind, NodeEvent, ProgramEvent};

use crate::claims::claim::Claim;
use crate::claims::moment::Moment;
use crate::claims::named;
use crate::claims::named::held_value;

pub(super) const CLAIMS: &[Claim] = &[
    Claim {
        says: &["clients/writes(node, value) down=no"],
        holds: |moment, args| asks(moment, args.node(0), args.text(1)) && is_up(moment),
    },
    Claim {
        says: &["clients/writes(node, value, node) down=yes"],
        holds: |moment, args| asks(moment, args.node(0), args.text(1)) && !is_up(moment),
    },
    Claim {
        says: &["clients/deletes(node, key) down=no"],
        holds: |moment, args| {
            asks(
                moment,
                args.node(0),
                &format!("the deletion of {}", args.text(1)),
            ) && is_up(moment)
        },
    },
    Claim {
        says: &["clients/deletes(node, key, node) down=yes"],
        holds: |moment, args| {
            asks(
                moment,
                args.node(0),
                &format!("the deletion of {}", args.text(1)),
            ) && !is_up(moment)
        },
    },
    Claim {
        says: &["clients/reads(node, key) down=no"],
        holds: |moment, args| {
            asks(moment, args.node(0), &format!("get {}", args.text(1))) && is_up(moment)
        },
    },
    Claim {
        says: &["clients/reads(node, key, node) down=yes"],
        holds: |moment, args| {
            asks(moment, args.node(0), &format!("get {}", args.text(1))) && !is_up(moment)
        },
    },
    Claim {
        says: &[
            "clients/asks(node, command) down=no",
            "library/clients/asks(node, entry) down=no",
        ],
        holds: |moment, args| asks(moment, args.node(0), args.text(1)) && is_up(moment),
    },
    Claim {
        says: &[
            "clients/asks(node, command, node) down=yes",
            "library/clients/asks(node, entry, node) down=yes",
        ],
        holds: |moment, args| asks(moment, args.node(0), args.text(1)) && !is_up(moment),
    },
    Claim {
        says: &["clients/finds(node, value)"],
        holds: |moment, args| {
            let Some(Response::Range(range)) = heard(moment, args.node(0)) else {
                return false;
            };
            let [kv] = &range.kvs[..] else {
                return false;
            };
            let (is_key, value) = held_value(args.text(1));
            is_key(&kv.key)
                && String::from_utf8_lossy(&kv.value) == value.replace("an empty value", "")
        },
    },
    Claim {
        says: &["clients/finds-nothing(node)"],
        holds: |moment, args| {
            let Some(Response::Range(read)) = heard(moment, args.node(0)) else {
                return false;
            };
            read.kvs.is_empty() && read.count == 0
        },
    },
    Claim {
        says: &["clients/hears(node)"],
        holds: |moment, args| heard(moment, args.node(0)).is_some(),
    },
    Claim {
        says: &["clients/hears-members(node)"],
        holds: |moment, args| matches!(heard(moment, args.node(0)), Some(Response::MemberList(_))),
    },
    Claim {
        says: &["clients/hears-success(node)"],
        holds: |moment, args| {
            let heard = heard(moment, args.node(0));
            matches!(heard, Some(Response::Txn(txn)) if txn.succeeded)
        },
    },
    Claim {
        says: &["clients/hears-failure(node)"],
        holds: |moment, args| {
            let heard = heard(moment, args.node(0));
            matches!(heard, Some(Response::Txn(txn)) if !txn.succeeded)
        },
    },
    Claim {
        says: &["clients/node-gives-up(node, error)"],
        holds: |moment, args| {
            let failure = failure(moment, args.node(0));
            failure.is_some_and(|(error, unknown)| unknown && error.message() == args.text(1))
        },
    },
    Claim {
        says: &["clients/no-answer(node)"],
        holds: |moment, args| {
            failure(moment, args.node(0)).is_some_and(|(error, unknown)| {
                !unknown && error.message() == "context deadline exceeded"
            })
        },
    },
    Claim {
        says: &["clients/gives-up(node)"],
        holds: |moment, args| failure(moment, args.node(0)).is_some_and(|(_, unknown)| unknown),
    },
    Claim {
        says: &["stops/refused(node, entry, error)"],
        holds: |moment, args| {
            let asked_for_it = |client| {
                moment.earlier().any(|(_, event)| {
                matches!(&event.kind, EventKind::Requested { id, request, .. } if *id == client && crate::claims::named::is_request(args.text(1), request))
            })
            };
            super::step::stop(moment).any(|event| match &event.kind {
                EventKind::Responded {
                    id,
                    node,
                    result,
                    unknown: false,
                    ..
                } => {
                    *node == args.node(0)
                        && asked_for_it(*id)
                        && matches!(&**result, Err(error) if error.message() == args.text(2))
                }
                _ => false,
            })
        },
    },
    Claim {
        says: &["clients/failed(node, error)"],
        holds: |moment, args| {
            let failure = failure(moment, args.node(0));
            let is_said =
                failure.is_some_and(|(error, unknown)| !unknown && error.message() == args.text(1));
            is_said && !is_ever_executed(moment)
        },
    },
    Claim {
        says: &["systems/client-continues(node)"],
        holds: |moment, args| {
            let EventKind::Program {
                id: of,
                node,
                event: ProgramEvent::Resumed,
            } = &moment.event.kind
            else {
                return false;
            };
            let last = moment.earlier().find_map(|(_, event)| match &event.kind {
                EventKind::Program { id, event, .. } if id == of => Some(event),
                _ => None,
            });
            *node == args.node(0) && last == Some(&ProgramEvent::Paused)
        },
    },
];

/// Whether a client has just sent a request to a node that has this name.
fn asks(moment: &Moment<'_>, of: NodeId, name: &str) -> bool {
    match &moment.event.kind {
        EventKind::Requested { node, request, .. } => {
            *node == of && named::is_request(name, request)
        }
        _ => false,
    }
}

pub(super) fn is_up(moment: &Moment<'_>) -> bool {
    moment.node(moment.event.node()).role().is_some()
}

/// The response that a client has just got from a node.
fn heard<'m>(moment: &'m Moment<'_>, of: NodeId) -> Option<&'m Response> {
    match &moment.event.kind {
        EventKind::Responded { node, result, .. } if *node == of => result.as_ref().as_ref().ok(),
        _ => None,
    }
}

/// The error that a client has just got, and whether its request may be executed nevertheless.
fn failure<'m>(moment: &'m Moment<'_>, of: NodeId) -> Option<(&'m Error, bool)> {
    match &moment.event.kind {
        EventKind::Responded {
            node,
            result,
            unknown,
            ..
        } if *node == of => Some((result.as_ref().as_ref().err()?, *unknown)),
        _ => None,
    }
}

/// Whether a node has ever executed the put of the client that has just got a response.
fn is_ever_executed(moment: &Moment<'_>) -> bool {
    let EventKind::Responded { id: of, .. } = &moment.event.kind else {
        return false;
    };
    let asked = moment.earlier().find_map(|(_, event)| match &event.kind {
        EventKind::Requested { id, request, .. } if id == of => Some(request),
        _ => None,
    });
    let Some(Request::Put(put)) = asked.map(|request| &**request) else {
        return false;
    };
    // An equal entry can come from a later request.
    let all = moment.run.trace().since(EventId(0));
    let is_equal = |event: &Event| {
        matches!(&event.kind, EventKind::Requested { request, .. }
            if **request == Request::Put(put.clone()))
    };
    if all.filter(|(_, event)| is_equal(event)).count() > 1 {
        return false;
    }
    let mut events = moment.run.trace().since(EventId(0));
    events.any(|(id, event)| match &event.kind {
        EventKind::Node {
            node,
            event: NodeEvent::Applied { index, changes },
        } => {
            let mut written = changes.iter().map(|it| (&it.kv.key, &it.kv.value));
            written.any(|it| it == (&put.key, &put.value))
                && !is_transaction(moment, id, *node, *index)
        }
        _ => false,
    })
}

/// Whether the entry that a node applies with this event is a transaction, which can write the same as a put.
fn is_transaction(moment: &Moment<'_>, event: EventId, node: NodeId, index: u64) -> bool {
    let frame = moment.run.frame_after(event.0).expect("it is recorded");
    let entry = frame.node(node).and_then(|applier| applier.entry(index));
    let operation = entry.and_then(|it| it.request()?.operation.as_ref());
    matches!(
        operation.and_then(Operation::request),
        Some(Request::Txn(_))
    )
}
