//! Crashes, restarts and snapshots.

use glassraft_base::{HaltReason, NodeId, Role};
use glassraft_run::NodeState;
use glassraft_world::{EventKind, MessageKind, NodeEvent};

use crate::claims::claim::Claim;
use crate::claims::moment::Moment;

pub(super) const CLAIMS: &[Claim] = &[
    Claim {
        says: &[
            "sentences/crashed(node) led=no",
            "sentences/crashed-with-loss(node) led=no",
            "systems/crashed(node)",
        ],
        holds: |moment, args| has_crashed(moment, args.node(0)),
    },
    Claim {
        says: &[
            "sentences/crashed(node) led=yes",
            "sentences/crashed-with-loss(node) led=yes",
            "systems/leader-crashed(node) system!=redis",
        ],
        holds: |moment, args| has_crashed(moment, args.node(0)) && was_leader(moment, args.node(0)),
    },
    Claim {
        says: &["sentences/crashed-with-loss() entries=1"],
        holds: |moment, _| lost_entries(moment) == 1,
    },
    Claim {
        says: &["sentences/crashed-with-loss(entries) entries!=1"],
        holds: |moment, args| args.number(0) > 1 && lost_entries(moment) == args.number(0),
    },
    Claim {
        says: &["library/sentences/crashed(node) led=no"],
        holds: |moment, args| has_crashed(moment, args.node(0)) && lost_entries(moment) == 0,
    },
    Claim {
        says: &["library/sentences/crashed(node) led=yes"],
        holds: |moment, args| {
            let node = args.node(0);
            has_crashed(moment, node) && was_leader(moment, node) && lost_entries(moment) == 0
        },
    },
    Claim {
        says: &["library/sentences/crashed-with-loss(node) entries=1"],
        holds: |moment, args| has_crashed(moment, args.node(0)) && lost_entries(moment) == 1,
    },
    Claim {
        says: &["library/sentences/crashed-with-loss(node, entries) entries!=1"],
        holds: |moment, args| {
            has_crashed(moment, args.node(0))
                && args.number(1) > 1
                && lost_entries(moment) == args.number(1)
        },
    },
    Claim {
        says: &["sentences/restarted-empty(node)"],
        holds: |moment, args| {
            let node = moment.node(args.node(0));
            has_started(moment, node.node) && node.last_index() == 0
        },
    },
    Claim {
        says: &["sentences/restarted(node) has-catalog=no"],
        holds: |moment, args| {
            let node = moment.node(args.node(0));
            has_run(moment, node.node) && node.last_index() > 0 && node.keyspace.is_empty()
        },
    },
    Claim {
        says: &["sentences/restarted(node) has-catalog=yes"],
        holds: |moment, args| {
            let node = moment.node(args.node(0));
            has_run(moment, node.node) && node.last_index() > 0 && node.has_database
        },
    },
    Claim {
        says: &["log/caught-up(node)"],
        holds: |moment, args| {
            // It was behind another node, and has all that any of them has.
            let was = moment.was(args.node(0));
            let is = moment.node(args.node(0));
            let mut others = moment
                .after
                .nodes
                .iter()
                .filter(|other| other.node != is.node && other.role().is_some());
            let newest = others.clone().map(|other| other.commit).max();
            newest.is_some_and(|commit| was.applied < commit && commit <= is.applied)
                && others.any(|other| other.keyspace == is.keyspace)
        },
    },
    Claim {
        says: &["sentences/removed(node)"],
        holds: |moment, args| {
            let is_voter = |other: &NodeId| *other == args.node(0);
            let mut others = moment.after.nodes.iter();
            let is_removed = others.any(|other| {
                let configuration = &other.configuration;
                !configuration.voters.is_empty() && !configuration.voters.iter().any(is_voter)
            });
            moment.node(args.node(0)).state == NodeState::Removed && is_removed
        },
    },
    Claim {
        says: &["sentences/disk-full(node)"],
        holds: |moment, args| {
            let reason = HaltReason::DiskFull;
            let node = moment.node(args.node(0));
            moment.node_event() == Some((node.node, &NodeEvent::Halted { reason }))
                && node.machine.disk_full
                && node.role().is_none()
        },
    },
    Claim {
        says: &["sentences/log-lost(node)"],
        holds: |moment, args| {
            let node = moment.node(args.node(0));
            let mut arrived = moment.arrived();
            node.role().is_none()
                && arrived.next().is_some_and(|(_, _, packet)| {
                    let last = moment.was(node.node).last_index();
                    packet.to == node.node && u64::from(packet.commit) > last
                })
        },
    },
    Claim {
        says: &["log/compacted(node, first)"],
        holds: |moment, args| {
            let was = moment.was(args.node(0));
            let is = moment.node(args.node(0));
            was.snapshot_index < is.snapshot_index
                && is.snapshot_index <= is.applied
                && is.first_index == args.number(1)
        },
    },
    Claim {
        says: &["events/serves-clients(node)"],
        holds: |moment, args| {
            moment.was(args.node(0)).is_starting && !moment.node(args.node(0)).is_starting
        },
    },
    Claim {
        says: &["log/restored-own-snapshot(node)"],
        holds: |moment, args| {
            let was = moment.was(args.node(0));
            let is = moment.node(args.node(0));
            is.applied == was.snapshot_index
        },
    },
    Claim {
        says: &["log/received-snapshot(node)"],
        holds: |moment, args| {
            let was = moment.was(args.node(0));
            let is = moment.node(args.node(0));
            let mut arrived = moment.arrived();
            let is_sent = arrived.next().is_some_and(|(_, event, packet)| {
                (event.at, packet.to) == (moment.event.at, is.node)
                    && packet.kind == MessageKind::Snapshot
            });
            is_sent && was.applied < is.applied
        },
    },
    Claim {
        says: &["log/needed-snapshot(node)"],
        holds: |moment, args| {
            let was = moment.was(args.node(0));
            let is = moment.node(args.node(0));
            let mut others = moment.before.nodes.iter();
            let has_dropped = others.any(|other| other.first_index > was.applied + 1);
            has_dropped && was.applied < is.applied
        },
    },
];

fn has_crashed(moment: &Moment<'_>, node: NodeId) -> bool {
    moment.was(node).role().is_some() && moment.node(node).role().is_none()
}

/// Whether a node was the only leader, or that of the highest term.
fn was_leader(moment: &Moment<'_>, node: NodeId) -> bool {
    let was = moment.was(node);
    let mut leaders = moment
        .before
        .nodes
        .iter()
        .filter(|other| other.role() == Some(Role::Leader));
    was.role() == Some(Role::Leader) && leaders.all(|other| other.term <= was.term)
}

/// How many entries of the log the node of the event no longer has.
fn lost_entries(moment: &Moment<'_>) -> u64 {
    let node = moment.event.node();
    let was = moment.was(node);
    let is = moment.node(node);
    let log = was.log.iter();
    let is_lost = |index: u64, term: u64| {
        let entry = is.entry(index);
        index >= is.first_index && entry.is_none_or(|entry| entry.term() != term)
    };
    log.filter(|entry| is_lost(entry.index(), entry.term()))
        .count() as u64
}

fn has_started(moment: &Moment<'_>, node: NodeId) -> bool {
    moment.was(node).role().is_none() && moment.node(node).role().is_some()
}

/// Whether a node starts, and has been running before.
fn has_run(moment: &Moment<'_>, node: NodeId) -> bool {
    has_started(moment, node)
        && moment.earlier().any(|(_, event)| match &event.kind {
            EventKind::Node {
                node: of,
                event: NodeEvent::Started { .. },
            } => *of == node,
            _ => false,
        })
}
