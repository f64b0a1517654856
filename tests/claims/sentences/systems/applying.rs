//! The servers of Consul and of the paper's Raft, which apply a log to a store of their own.

use glassraft_world::{EventKind, NodeEvent};

use crate::claims::claim::Claim;

pub(super) const CLAIMS: &[Claim] = &[
    Claim {
        says: &["{node} has caught up with the others."],
        holds: |moment, args| {
            let applied = moment.node(args.node(0)).applied;
            let mut others = moment.after.nodes.iter();
            others.all(|other| other.applied <= applied)
        },
    },
    Claim {
        says: &[
            "{node} applies {text} to its catalog.",
            "{node} learns that {text} is committed and applies it to its catalog.",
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
