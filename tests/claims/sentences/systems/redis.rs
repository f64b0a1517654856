//! Redis, and its sentinels.

use glassraft_base::Role;
use glassraft_redis::RedisContents;
use glassraft_run::NodeFrame;
use glassraft_world::{EventKind, NodeEvent};

use crate::claims::claim::{Args, Claim};
use crate::claims::moment::Moment;

pub(super) const CLAIMS: &[Claim] = &[
    Claim {
        says: &["systems/started(nodes) system=redis"],
        holds: |moment, args| {
            let nodes = &moment.after.nodes;
            nodes.len() as u64 == args.number(0)
                && nodes.iter().all(|node| node.role().is_some())
                && moment.has_role(nodes[0].node, Role::Leader)
        },
    },
    Claim {
        says: &["systems/promoted(node, term)"],
        holds: |moment, args| {
            let node = moment.node(args.node(0));
            let mut nodes = moment
                .after
                .nodes
                .iter()
                .filter_map(|other| contents(other));
            node.role() == Some(Role::Leader)
                && node.term == args.number(1)
                && moment.was(node.node).role() == Some(Role::Follower)
                && nodes.any(|contents| {
                    contents.sentinel.epoch == args.number(1)
                        && contents
                            .sentinel
                            .failover
                            .as_ref()
                            .is_some_and(|step| step.to_string() == "promoting a replica")
                })
        },
    },
    Claim {
        says: &["systems/executes(node, command)"],
        holds: |moment, args| executes(moment, args),
    },
    Claim {
        says: &["systems/executed(node, command)"],
        holds: |moment, args| {
            let node = moment.node(args.node(0));
            let mut others = moment.after.nodes.iter();
            let mut programs = moment.after.programs.values();
            executes(moment, args)
                && others.all(|other| other.node == node.node || !has_last(other, node))
                && programs.any(|program| program.typed.is_some() && program.printed.is_none())
        },
    },
    Claim {
        says: &["systems/copied(node, command, copies, of)"],
        holds: |moment, args| {
            let node = moment.node(args.node(0));
            let all = moment.after.nodes.iter();
            let have = all.filter(|other| has_last(other, node)).count() as u64;
            is_last(node, args.text(1))
                && have == args.number(2)
                && args.number(3) == moment.after.nodes.len() as u64
        },
    },
];

pub(super) fn contents(node: &NodeFrame) -> Option<&RedisContents> {
    node.contents.as_ref()?.get::<RedisContents>()
}

/// Whether a primary has just executed a command.
fn executes(moment: &Moment<'_>, args: &Args<'_>) -> bool {
    let EventKind::Node { node, event } = &moment.event.kind else {
        return false;
    };
    *node == args.node(0)
        && matches!(
            event,
            NodeEvent::Appended { .. } | NodeEvent::Committed { .. }
        )
        && moment.has_role(*node, Role::Leader)
        && is_last(moment.node(*node), args.text(1))
}

/// Whether this is the last write of a server.
fn is_last(node: &NodeFrame, text: &str) -> bool {
    let last = node
        .entry(node.last_index())
        .and_then(|entry| entry.as_command());
    last.is_some_and(|command| command.starts_with(text.split('…').next().unwrap_or(text)))
}

/// Whether a server has the last write of another.
fn has_last(node: &NodeFrame, other: &NodeFrame) -> bool {
    let last = other.last_index();
    node.entry(last).is_some() && node.entry(last) == other.entry(last)
}
