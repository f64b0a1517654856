//! Objects of Kubernetes.

use glassraft_base::etcd_api::{Operation, Request};
use glassraft_base::kubernetes::{ObjectWrite, fact};
use glassraft_world::raft_log::LogEntry;
use glassraft_world::{EventKind, NodeEvent};

use crate::claims::claim::{Args, Claim};
use crate::claims::moment::Moment;

use super::clients::is_up;

pub(crate) const CLAIMS: &[Claim] = &[
    Claim {
        says: &["kubernetes/asks-to-create(node, kind, object) is-down=no"],
        holds: |moment, args| asks_to_create(moment, args) && is_up(moment),
    },
    Claim {
        says: &["kubernetes/asks-to-create(node, kind, object, node) is-down=yes"],
        holds: |moment, args| asks_to_create(moment, args) && !is_up(moment),
    },
    Claim {
        says: &["kubernetes/asks-to-write(node, kind, object, revision) is-down=no"],
        holds: |moment, args| asks_to_write(moment, args) && is_up(moment),
    },
    Claim {
        says: &["kubernetes/asks-to-write(node, kind, object, revision, node) is-down=yes"],
        holds: |moment, args| asks_to_write(moment, args) && !is_up(moment),
    },
    Claim {
        says: &["kubernetes/applied(node, kind, object)"],
        holds: |moment, args| {
            has_applied(moment).is_some_and(|(write, is_written)| {
                is_written
                    && moment.event.node() == args.node(0)
                    && [&write.head.kind, &write.head.name] == [args.text(1), args.text(2)]
            })
        },
    },
    Claim {
        says: &["kubernetes/applied-fact(node, kind, object, fact)"],
        holds: |moment, args| {
            has_applied(moment).is_some_and(|(write, is_written)| {
                is_written
                    && moment.event.node() == args.node(0)
                    && [&write.head.kind, &write.head.name] == [args.text(1), args.text(2)]
                    && fact(&write.value).is_some_and(|it| it.to_string() == args.text(3))
            })
        },
    },
    Claim {
        says: &["kubernetes/exists(object, node)"],
        holds: |moment, args| {
            has_applied(moment).is_some_and(|(write, is_written)| {
                !is_written
                    && (&*write.head.name, write.revision) == (args.text(0), 0)
                    && moment.node(args.node(1)).keyspace.get(&write.key).is_some()
            })
        },
    },
    Claim {
        says: &["kubernetes/has-changed(object, revision, node)"],
        holds: |moment, args| {
            has_applied(moment).is_some_and(|(write, is_written)| {
                let found = moment.node(args.node(2)).keyspace.get(&write.key);
                !is_written
                    && write.head.name == args.text(0)
                    && u64::try_from(write.revision) == Ok(args.number(1))
                    && found.is_none_or(|found| found.kv.mod_revision != write.revision)
            })
        },
    },
];

fn asks_to_create(moment: &Moment<'_>, args: &Args<'_>) -> bool {
    asked_revision(moment, args) == Some(0)
}

fn asks_to_write(moment: &Moment<'_>, args: &Args<'_>) -> bool {
    asked_revision(moment, args) == Some(args.number(3))
}

/// The revision in the condition of the write, if node and object are those of the text.
fn asked_revision(moment: &Moment<'_>, args: &Args<'_>) -> Option<u64> {
    let write = asked(moment).filter(|write| {
        moment.event.node() == args.node(0)
            && [&write.head.kind, &write.head.name] == [args.text(1), args.text(2)]
    })?;
    u64::try_from(write.revision).ok()
}

/// The object that kube-apiserver has just asked to write.
fn asked(moment: &Moment<'_>) -> Option<ObjectWrite> {
    match &moment.event.kind {
        EventKind::Requested { request, .. } => match &**request {
            Request::Txn(txn) => ObjectWrite::of(txn),
            _ => None,
        },
        _ => None,
    }
}

/// The object of the entry that a node has just applied, and whether the node has written it.
fn has_applied(moment: &Moment<'_>) -> Option<(ObjectWrite, bool)> {
    let (node, NodeEvent::Applied { index, .. }) = moment.node_event()? else {
        return None;
    };
    let node = moment.node(node);
    let request = node.entry(*index).and_then(LogEntry::request)?;
    let Some(Operation::Txn(txn)) = &request.operation else {
        return None;
    };
    let write = ObjectWrite::of(txn)?;
    let found = node.keyspace.get(&write.key);
    let was = moment.was(node.node).revision;
    let is_written =
        found.is_some_and(|found| found.kv.value == write.value && found.kv.mod_revision > was);
    Some((write, is_written))
}
