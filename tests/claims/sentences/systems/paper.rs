//! The orders to the paper's Raft.

use glassraft_base::{HaltReason, Role};
use glassraft_raft::{Order, Request, RuleChange, Setting, Settings};
use glassraft_world::{EventKind, MessageKind, NodeEvent};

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
                let name = match request {
                    Request::RequestVote { .. } => "RequestVote",
                    Request::InstallSnapshot { .. } => "InstallSnapshot",
                    _ => "AppendEntries",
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
            // A candidate that stands again in its term has its own vote already, and another may not record it.
            let repeats = settings(moment).breaks(RuleChange::StandInSameTerm)
                && moment.node(node).vote == Some(node)
                || settings(moment).breaks(RuleChange::SkipOwnVotedFor);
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
        says: &["From now on, a leader goes back by one entry after a rejection."],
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
            "{node} halts because its log would have a gap, or is too short for its commitIndex or a nextIndex.",
        ],
        holds: |moment, args| {
            let reason = HaltReason::LogLost;
            let last = moment.arrived().next();
            moment.node_event() == Some((args.node(0), &NodeEvent::Halted { reason }))
                && last.is_some_and(|(.., packet)| {
                    let is_changed = !settings(moment).broken().is_empty();
                    let has_won = packet.kind == MessageKind::VoteResponse
                        && settings(moment).breaks(RuleChange::KeepNextIndex);
                    has_won
                        || packet.kind == MessageKind::Append
                            && (is_changed
                                || u64::from(packet.index) < moment.was(args.node(0)).commit)
                })
        },
    },
    Claim {
        says: &["The initial configuration consists of {nodes}."],
        holds: |moment, args| {
            moment.action().and_then(Order::of) == Some(Order::Members(args.nodes(0)))
        },
    },
    Claim {
        says: &["{node} is asked to change the members to {nodes}."],
        holds: |moment, args| order(moment, args) == Some(Order::Reconfigure(args.nodes(1))),
    },
    Claim {
        says: &["{node} is asked to add {node} to the members."],
        holds: |moment, args| order(moment, args) == Some(Order::AddMember(args.node(1))),
    },
    Claim {
        says: &["{node} is asked to remove {node} from the members."],
        holds: |moment, args| order(moment, args) == Some(Order::RemoveMember(args.node(1))),
    },
    Claim {
        says: &["{node} is asked to take a snapshot."],
        holds: |moment, args| matches!(order(moment, args), Some(Order::Snapshot(_))),
    },
    Claim {
        says: &["{node} will crash between the two disk writes of its next snapshot."],
        holds: |moment, args| order(moment, args) == Some(Order::CrashInSnapshot),
    },
    Claim {
        says: &["{node} is given a new election timeout."],
        holds: |moment, args| matches!(order(moment, args), Some(Order::Timeouts(_))),
    },
    Claim {
        says: &["Leaders are given a new heartbeat interval."],
        holds: |moment, _| {
            matches!(
                moment.action().and_then(Order::of),
                Some(Order::Set(Setting::Heartbeat(_)))
            )
        },
    },
    Claim {
        says: &[
            "From now on, a node takes a snapshot whenever lastApplied has advanced by {number}.",
        ],
        holds: |moment, args| {
            settings(moment).snapshot_entries().map(u64::from) == Some(args.number(0))
        },
    },
    Claim {
        says: &["From now on, a node takes a snapshot only when it is told to."],
        holds: |moment, _| settings(moment).snapshot_entries().is_none(),
    },
    Claim {
        says: &["From now on, the leader answers reads without the log."],
        holds: |moment, _| settings(moment).read_index(),
    },
    Claim {
        says: &["From now on, reads go through the log."],
        holds: |moment, _| !settings(moment).read_index(),
    },
    Claim {
        says: &["{node} now uses the configuration of {nodes}."],
        holds: |moment, args| {
            let used = &moment.node(args.node(0)).configuration;
            used.outgoing.is_empty() && used.voters == args.nodes(1)
        },
    },
    Claim {
        says: &["{node} now needs both a majority of {nodes} and a majority of {nodes}."],
        holds: |moment, args| {
            let used = &moment.node(args.node(0)).configuration;
            used.outgoing == args.nodes(1) && used.voters == args.nodes(2)
        },
    },
    Claim {
        says: &[
            "{node} has saved a snapshot up to index {number}, and keeps its log from index {number} on.",
        ],
        holds: |moment, args| {
            let own = moment.node(args.node(0));
            [own.snapshot_index, own.first_index] == [args.number(1), args.number(2)]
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
