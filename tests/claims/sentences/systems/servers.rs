//! Servers that start, stop, and are behind.

use std::collections::BTreeSet;

use glassraft_base::{NodeId, Role};
use glassraft_run::{Frame, NodeState};
use glassraft_world::SystemKind;

use crate::claims::claim::Claim;
use crate::claims::moment::Moment;
use crate::claims::named::held_value;

use super::quiet::keys;

pub(super) const CLAIMS: &[Claim] = &[
    Claim {
        says: &["systems/started(nodes) system!=redis"],
        holds: |moment, args| {
            let nodes = &moment.after.nodes;
            nodes.len() as u64 == args.number(0)
                && nodes
                    .iter()
                    .all(|node| node.role().is_some_and(|role| role != Role::Leader))
        },
    },
    Claim {
        says: &["systems/one-started()"],
        holds: |moment, _| moment.after.nodes.len() == 1,
    },
    Claim {
        says: &["sentences/crashed(node) led=no", "systems/crashed(node)"],
        holds: |moment, args| has_stopped(moment, args.node(0)),
    },
    Claim {
        says: &[
            "sentences/crashed(node) led=yes",
            "systems/leader-crashed(node)",
        ],
        holds: |moment, args| {
            let node = args.node(0);
            has_stopped(moment, node) && newest_leader(&moment.before) == Some(node)
        },
    },
    Claim {
        says: &["sentences/disk-full(node)"],
        holds: |moment, args| {
            has_stopped(moment, args.node(0)) && moment.node(args.node(0)).machine.disk_full
        },
    },
    Claim {
        says: &["systems/restarted(node)"],
        holds: |moment, args| {
            let was = moment.was(args.node(0));
            let is = moment.node(args.node(0));
            was.state == NodeState::Down && is.role().is_some() && was.log == is.log
        },
    },
    Claim {
        says: &["actions/pause(node)"],
        holds: |moment, args| matches!(moment.node(args.node(0)).state, NodeState::Paused(_)),
    },
    Claim {
        says: &["actions/resume(node)"],
        holds: |moment, args| {
            matches!(moment.was(args.node(0)).state, NodeState::Paused(_))
                && matches!(moment.node(args.node(0)).state, NodeState::Up(_))
        },
    },
    Claim {
        says: &["systems/stepped-down(node)"],
        holds: |moment, args| {
            moment.has_role(args.node(0), Role::Follower)
                && moment.was(args.node(0)).role() != Some(Role::Follower)
        },
    },
    Claim {
        says: &["systems/voted(node, candidate) system!=redis"],
        holds: |moment, args| moment.node(args.node(0)).vote == Some(args.node(1)),
    },
    Claim {
        says: &["situations/nodes-run(count, all) count!=0 count!=1"],
        holds: |moment, args| (running(moment), nodes(moment)) == (args.number(0), args.number(1)),
    },
    Claim {
        says: &["servers/old-leader(old, new)"],
        holds: |moment, args| {
            let node = |place| moment.shown.node(args.node(place)).expect("it exists");
            let old = node(0);
            let new = node(1);
            // With a changed rule, a term can have two leaders.
            let may_share = !moment.shown.changed_rules().is_empty();
            old.role() == Some(Role::Leader)
                && new.role() == Some(Role::Leader)
                && (old.term < new.term || may_share && old.term == new.term)
        },
    },
    Claim {
        says: &["servers/old-primary(old)", "servers/old-program(old)"],
        holds: |moment, args| {
            let old = moment.shown.node(args.node(0)).expect("it exists");
            let new = newest_leader(&moment.shown);
            old.role() == Some(Role::Leader) && new.is_some_and(|new| new != old.node)
        },
    },
    Claim {
        says: &["servers/has-old(node, value)"],
        holds: |moment, args| {
            let behind = behind(moment, Some(args.text(1)));
            behind.iter().any(|nodes| nodes.contains(&args.node(0)))
        },
    },
    Claim {
        says: &["servers/lacks-newest(node)"],
        holds: |moment, args| {
            let behind = behind(moment, None);
            behind.iter().any(|nodes| nodes.contains(&args.node(0)))
        },
    },
    Claim {
        says: &["servers/have-old(count, value)"],
        holds: |moment, args| has_count(&behind(moment, Some(args.text(1))), args.number(0)),
    },
    Claim {
        says: &["servers/lack-newest(count)"],
        holds: |moment, args| has_count(&behind(moment, None), args.number(0)),
    },
];

fn nodes(moment: &Moment<'_>) -> u64 {
    moment.shown.nodes.len() as u64
}

fn running(moment: &Moment<'_>) -> u64 {
    let nodes = moment.shown.nodes.iter();
    let up = nodes.filter(|node| matches!(node.state, NodeState::Up(_)));
    up.count() as u64
}

fn has_stopped(moment: &Moment<'_>, node: NodeId) -> bool {
    moment.was(node).role().is_some() && moment.node(node).role().is_none()
}

/// The leader of the highest term.
fn newest_leader(frame: &Frame) -> Option<NodeId> {
    let nodes = frame.nodes.iter();
    let leaders = nodes.filter(|node| node.role() == Some(Role::Leader));
    leaders.max_by_key(|node| node.term).map(|node| node.node)
}

/// For each key, the nodes that run and have another value than the primary, or than the node that has applied most.
fn behind(moment: &Moment<'_>, value: Option<&str>) -> Vec<Vec<NodeId>> {
    let frame = &moment.shown;
    let running = || frame.nodes.iter().filter(|node| node.role().is_some());
    let newest_node = match moment.run.setup().system {
        SystemKind::Redis => newest_leader(frame).and_then(|node| frame.node(node)),
        // The others learn of a commit when they apply it.
        SystemKind::Consul | SystemKind::Raft => running().max_by_key(|node| node.applied),
        _ => running().max_by_key(|node| node.commit),
    };
    let newest = newest_node.map(|node| keys(node)).unwrap_or_default();
    let all: BTreeSet<String> = running().flat_map(|node| keys(node).into_keys()).collect();
    let behind = all.into_iter().map(|key| {
        let behind = running().filter(|node| {
            let old = keys(node).remove(&key);
            let new = newest.get(&key);
            let is_shown = value.map(held_value).is_none_or(|(is_key, value)| {
                is_key(key.as_bytes()) && old.as_deref() == Some(value)
            });
            is_shown && old.as_ref() != new
        });
        behind.map(|node| node.node).collect()
    });
    behind.collect()
}

fn has_count(behind: &[Vec<NodeId>], count: u64) -> bool {
    behind.iter().any(|nodes| nodes.len() as u64 == count)
}
