//! The orders to the paper's Raft.

use glassraft_core::base::{HaltReason, Role};
use glassraft_core::systems::raft::{Order, Request, RuleChange, Settings};
use glassraft_core::world::{EventKind, MessageKind, NodeEvent};

use crate::claims::claim::{Args, Claim};
use crate::claims::moment::Moment;

pub(super) const CLAIMS: &[Claim] = &[
    Claim {
        says: &["The nodes start with the logs of the table."],
        holds: |moment, _| moment.after.loaded_at() == Some(moment.id),
    },
    Claim {
        says: &["{node} is handed a hand-made {text} in {node}'s name."],
        holds: |moment, args| match order(moment, args) {
            Some(Order::Hand { from, request }) => {
                let is_vote = matches!(request, Request::RequestVote { .. });
                let name = if is_vote {
                    "RequestVote"
                } else {
                    "AppendEntries"
                };
                (name, from) == (args.text(1), args.node(2))
            }
            _ => false,
        },
    },
    Claim {
        says: &["{node} is asked to start an election."],
        holds: |moment, args| {
            let mut later = moment.at_once();
            let node = args.node(0);
            // A candidate that stands again in its term has its own vote already.
            let repeats = settings(moment).breaks(RuleChange::StandInSameTerm)
                && moment.node(node).vote == Some(node);
            moment.action().is_some()
                && (repeats || later.any(|event| {
                    matches!(event.kind, EventKind::Node { node: voter, event: NodeEvent::Voted { candidate, .. } }
                        if [voter, candidate] == [node; 2])
                }))
        },
    },
    Claim {
        says: &["{node} is asked to append an entry to its log."],
        holds: |moment, args| {
            matches!(
                order(moment, args),
                Some(Order::Propose { count: 1 } | Order::ProposeRival)
            )
        },
    },
    Claim {
        says: &["{node} is asked to append {number} entries to its log."],
        holds: |moment, args| {
            let count = args.number(1);
            order(moment, args) == Some(Order::Propose { count })
        },
    },
    Claim {
        says: &["{node} is asked to send AppendEntries to {node}."],
        holds: |moment, args| matches!(order(moment, args), Some(Order::Replicate { to, .. }) if to == args.node(1)),
    },
    Claim {
        says: &["The next message from {node} to {node} will be held until it is released."],
        holds: |moment, args| matches!(order(moment, args), Some(Order::Hold { to, .. }) if to == args.node(1)),
    },
    Claim {
        says: &["From now on, a new leader appends a no-op entry."],
        holds: |moment, _| settings(moment).no_op(),
    },
    Claim {
        says: &["From now on, a new leader does not append a no-op entry."],
        holds: |moment, _| !settings(moment).no_op(),
    },
    Claim {
        says: &["From now on, a leader can back up by a whole term after a rejection."],
        holds: |moment, _| settings(moment).fast_back_up(),
    },
    Claim {
        says: &["From now on, a leader backs up by one entry after a rejection."],
        holds: |moment, _| !settings(moment).fast_back_up(),
    },
    Claim {
        says: &["From now on, an AppendEntries can carry any number of entries."],
        holds: |moment, _| settings(moment).max_entries().is_none(),
    },
    Claim {
        says: &[
            "From now on, an AppendEntries carries at most {number} entry.",
            "From now on, an AppendEntries carries at most {number} entries.",
        ],
        holds: |moment, args| settings(moment).max_entries().map(u64::from) == Some(args.number(0)),
    },
    Claim {
        says: &["{node} leads term {number}."],
        holds: |moment, args| {
            let node = moment.node(args.node(0));
            (node.role(), node.term) == (Some(Role::Leader), args.number(1))
        },
    },
    Claim {
        says: &["{node} advances its commit index to {number}."],
        holds: |moment, args| {
            let (node, index) = (args.node(0), args.number(1));
            moment.was(node).commit < index && moment.node(node).commit == index
        },
    },
    Claim {
        says: &["The election timers are running."],
        holds: |moment, _| settings(moment).timers(),
    },
    Claim {
        says: &[
            "The election timers are stopped, so a node starts an election only when it is told to.",
        ],
        holds: |moment, _| {
            let mut nodes = moment.after.nodes.iter();
            !settings(moment).timers() && nodes.all(|node| node.election_timer.is_none())
        },
    },
    Claim {
        says: &["A leader now sends AppendEntries by itself."],
        holds: |moment, _| settings(moment).sending(),
    },
    Claim {
        says: &["A leader now sends AppendEntries only when it is told to."],
        holds: |moment, _| !settings(moment).sending(),
    },
    Claim {
        says: &["From now on, the nodes run with the change {text}."],
        holds: |moment, args| {
            RuleChange::from_name(args.text(0)).is_some_and(|it| settings(moment).breaks(it))
        },
    },
    Claim {
        says: &["From now on, the nodes run without the change {text}."],
        holds: |moment, args| {
            RuleChange::from_name(args.text(0)).is_some_and(|it| !settings(moment).breaks(it))
        },
    },
    Claim {
        says: &[
            "{node} halts because its log would have a gap, or would end before its commitIndex.",
        ],
        holds: |moment, args| {
            let reason = HaltReason::LogLost;
            let last = moment.arrived().next();
            moment.node_event() == Some((args.node(0), &NodeEvent::Halted { reason }))
                && last.is_some_and(|(.., packet)| {
                    let is_changed = !settings(moment).broken().is_empty();
                    packet.kind == MessageKind::Append
                        && (is_changed || u64::from(packet.index) < moment.was(args.node(0)).commit)
                })
        },
    },
];

/// The order that the node at the beginning of the sentence was given.
fn order(moment: &Moment<'_>, args: &Args<'_>) -> Option<Order> {
    Order::of(moment.action()?).filter(|_| moment.event.node() == args.node(0))
}

fn settings(moment: &Moment<'_>) -> Settings {
    moment.after.raft_settings()
}
