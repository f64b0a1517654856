//! The servers of Consul and of the paper's Raft, which apply a log to a store of their own.

use glassraft_world::{EventKind, NodeEvent};

use crate::claims::claim::Claim;

pub(super) const CLAIMS: &[Claim] = &[
    Claim {
        says: &["log/caught-up(node)"],
        holds: |moment, args| {
            let applied = moment.node(args.node(0)).applied;
            let mut others = moment.after.nodes.iter();
            others.all(|other| other.applied <= applied)
        },
    },
    Claim {
        says: &[
            "log/applied(node, entry)",
            "log/heard-and-applied(node, entry)",
        ],
        holds: |moment, args| match &moment.event.kind {
            EventKind::Node {
                node,
                event: NodeEvent::Applied { index, .. },
            } => *node == args.node(0) && moment.node(*node).applied == *index,
            _ => false,
        },
    },
];
