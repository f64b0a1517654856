//! Programs of students, of which only the output is known.

use glassraft_base::{NodeId, Role};
use glassraft_maelstrom::Report;
use glassraft_run::{NodeFrame, NodeState};
use glassraft_world::raft_log::LogEntry;
use glassraft_world::{Event, EventId, EventKind, NodeEvent};
use serde_json::Value;

use crate::claims::claim::{Args, Claim};
use crate::claims::moment::Moment;

pub(super) const CLAIMS: &[Claim] = &[
    Claim {
        says: &["systems/program-started(nodes) nodes!=1"],
        holds: |moment, args| {
            let nodes = &moment.after.nodes;
            nodes.len() as u64 == args.number(0) && nodes.iter().all(|node| node.role().is_some())
        },
    },
    Claim {
        says: &["program/leads(node, term) term!=0"],
        holds: |moment, args| says_role(moment, args, Role::Leader),
    },
    Claim {
        says: &["program/follows(node, term) term!=0"],
        holds: |moment, args| says_role(moment, args, Role::Follower),
    },
    Claim {
        says: &["log/added-alone(node, entry)", "program/adds(node, entry)"],
        holds: |moment, args| has_added(moment, args).is_some(),
    },
    Claim {
        says: &["program/adds-too(node, entry, copies, of)"],
        holds: |moment, args| {
            let Some(entry) = has_added(moment, args) else {
                return false;
            };
            let nodes = &moment.after.nodes;
            let have = nodes.iter().filter(|node| has(node, entry)).count();
            (have as u64, nodes.len() as u64) == (args.number(2), args.number(3))
        },
    },
    Claim {
        says: &["program/drops(node, entry)"],
        holds: |moment, args| {
            let was = moment.was(args.node(0));
            let is = moment.node(args.node(0));
            let mut old = was.newest_entries();
            old.any(|entry| is_called(entry, args.text(1)) && !has(is, entry))
        },
    },
    Claim {
        says: &["program/commits(node, entry)"],
        holds: |moment, args| {
            let node = moment.node(args.node(0));
            let mut new = moment.was(node.node).commit + 1..=node.commit;
            new.any(|index| {
                let entry = node.entry(index);
                entry.is_some_and(|entry| is_called(entry, args.text(1)))
            })
        },
    },
    Claim {
        says: &["program/commits-more(node)"],
        holds: |moment, args| moment.node(args.node(0)).commit > moment.was(args.node(0)).commit,
    },
    Claim {
        says: &["program/restarted(node)"],
        holds: |moment, args| {
            let node = moment.node(args.node(0));
            moment.was(node.node).state == NodeState::Down
                && node.role().is_some()
                && node.contents.is_none()
        },
    },
    Claim {
        says: &["program/no-receiver(node, message, receiver)"],
        holds: |moment, args| {
            let receiver = args
                .text(2)
                .strip_prefix('n')
                .and_then(|text| text.parse().ok())
                .and_then(NodeId::new);
            receiver.is_none_or(|node| moment.after.node(node).is_none())
        },
    },
    Claim {
        says: &["workloads/stale(node, key, seen, newest)"],
        holds: |moment, args| is_stale(moment, args.node(0), Some(args.text(2)), args.text(3)),
    },
    Claim {
        says: &["workloads/stale-missing(node, key, newest)"],
        holds: |moment, args| is_stale(moment, args.node(0), None, args.text(2)),
    },
];

/// Whether the reply of this moment has one value, and the last write that the service has executed another one.
fn is_stale(moment: &Moment<'_>, asker: NodeId, seen: Option<&str>, newest: &str) -> bool {
    let trace = moment.run.trace();
    let body = |event: &Event| match &event.kind {
        EventKind::Node {
            event: NodeEvent::Service(message),
            ..
        } => serde_json::from_str::<Value>(&message.line)
            .ok()
            .map(|line| line["body"].clone()),
        _ => None,
    };
    let before = trace
        .since(EventId(0))
        .take_while(|(id, _)| *id < moment.id);
    let confirmations =
        before.filter(|(_, event)| body(event).is_some_and(|reply| reply["type"] == "write_ok"));
    let last_write = confirmations
        .last()
        .and_then(|(_, event)| body(trace.get(event.cause()?)?));
    let read = body(moment.event).and_then(|reply| Some(reply.get("value")?.to_string()));
    moment.event.node() == asker
        && read.as_deref() == seen
        && seen != Some(newest)
        && last_write.is_some_and(|write| write["value"].as_u64() == newest.parse().ok())
}

/// Whether the program has just reported this role, and the term.
fn says_role(moment: &Moment<'_>, args: &Args<'_>, role: Role) -> bool {
    let node = args.node(0);
    let reported = moment
        .run
        .trace()
        .since(moment.id)
        .find_map(|(_, event)| match &event.kind {
            EventKind::Node {
                node: at,
                event: NodeEvent::Updated(contents),
            } if *at == node => contents.get::<Report>().cloned(),
            _ => None,
        });
    let name = if role == Role::Leader {
        "leader"
    } else {
        "follower"
    };
    reported.is_some_and(|report| {
        report.role.as_deref() == Some(name) && report.term == Some(args.number(1))
    })
}

/// The named entry, if it is new in the log of the node.
fn has_added<'a>(moment: &'a Moment<'_>, args: &Args<'_>) -> Option<&'a LogEntry> {
    let node = moment.node(args.node(0));
    let entry = node.entry(node.last_index())?;
    is_called(entry, args.text(1)).then_some(entry)
}

fn has(node: &NodeFrame, entry: &LogEntry) -> bool {
    node.entry(entry.index()) == Some(entry)
}

fn is_called(entry: &LogEntry, text: &str) -> bool {
    entry
        .as_command()
        .is_some_and(|command| command.starts_with(text.trim_end_matches('…')))
}
