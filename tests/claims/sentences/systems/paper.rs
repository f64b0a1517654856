//! The orders to the paper's Raft.

use glassraft_base::{HaltReason, Role};
use glassraft_raft::Settings;
use glassraft_world::orders::{Deferral, Order, Request, RuleChange, Setting};
use glassraft_world::{Action, EventKind, MessageKind, NodeEvent};

use crate::claims::claim::{Args, Claim};
use crate::claims::moment::Moment;

pub(super) const CLAIMS: &[Claim] = &[
    Claim {
        says: &["paper/loaded()"],
        holds: |moment, _| moment.after.loaded_at() == Some(moment.id),
    },
    Claim {
        says: &["paper/handed(node, name, from)"],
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
        says: &["actions/campaign(node)"],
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
        says: &["paper/propose(node) count=1"],
        holds: |moment, args| {
            matches!(
                order(moment, args),
                Some(Order::Propose { count: 1 } | Order::ProposeRival)
            )
        },
    },
    Claim {
        says: &["paper/propose(node, count) count!=1"],
        holds: |moment, args| {
            let count = args.number(1);
            order(moment, args) == Some(Order::Propose { count })
        },
    },
    Claim {
        says: &["paper/replicate(node, to)"],
        holds: |moment, args| matches!(order(moment, args), Some(Order::Replicate { to, .. }) if to == args.node(1)),
    },
    Claim {
        says: &["paper/hold-next(node, to)"],
        holds: |moment, args| matches!(order(moment, args), Some(Order::Hold { to, .. }) if to == args.node(1)),
    },
    Claim {
        says: &["paper/defers(node)"],
        holds: |moment, args| matches!(order(moment, args), Some(Order::Defer(duty)) if duty != Deferral::Nothing),
    },
    Claim {
        says: &["paper/defers-nothing(node)"],
        holds: |moment, args| order(moment, args) == Some(Order::Defer(Deferral::Nothing)),
    },
    Claim {
        says: &["paper/set-no-op() is-on=yes"],
        holds: |moment, _| settings(moment).no_op(),
    },
    Claim {
        says: &["paper/set-no-op() is-on=no"],
        holds: |moment, _| !settings(moment).no_op(),
    },
    Claim {
        says: &["paper/set-fast-back-up() is-on=yes"],
        holds: |moment, _| settings(moment).fast_back_up(),
    },
    Claim {
        says: &["paper/set-fast-back-up() is-on=no"],
        holds: |moment, _| !settings(moment).fast_back_up(),
    },
    Claim {
        says: &["paper/set-max-entries() count=0"],
        holds: |moment, _| settings(moment).max_entries().is_none(),
    },
    Claim {
        says: &["paper/set-max-entries(count) count!=0"],
        holds: |moment, args| settings(moment).max_entries().map(u64::from) == Some(args.number(0)),
    },
    Claim {
        says: &["rule_changes/leads(node, term)"],
        holds: |moment, args| {
            let node = moment.node(args.node(0));
            (node.role(), node.term) == (Some(Role::Leader), args.number(1))
        },
    },
    Claim {
        says: &["events/committed(node, index)"],
        holds: |moment, args| {
            let node = args.node(0);
            let index = args.number(1);
            moment.was(node).commit < index && moment.node(node).commit == index
        },
    },
    Claim {
        says: &["paper/set-timers() is-on=yes"],
        holds: |moment, _| settings(moment).timers(),
    },
    Claim {
        says: &["paper/set-timers() is-on=no"],
        holds: |moment, _| {
            let mut nodes = moment.after.nodes.iter();
            !settings(moment).timers() && nodes.all(|node| node.election_timer.is_none())
        },
    },
    Claim {
        says: &["paper/set-sending() is-on=yes"],
        holds: |moment, _| settings(moment).sending(),
    },
    Claim {
        says: &["paper/set-sending() is-on=no"],
        holds: |moment, _| !settings(moment).sending(),
    },
    Claim {
        says: &["rule_changes/set(name) is-on=yes"],
        holds: |moment, args| {
            RuleChange::from_name(args.text(0)).is_some_and(|it| settings(moment).breaks(it))
        },
    },
    Claim {
        says: &["rule_changes/set(name) is-on=no"],
        holds: |moment, args| {
            RuleChange::from_name(args.text(0)).is_some_and(|it| !settings(moment).breaks(it))
        },
    },
    Claim {
        says: &["rule_changes/halts(node)"],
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
        says: &["whole_paper/first-members(members)"],
        holds: |moment, args| {
            moment.action().and_then(Action::order) == Some(&Order::Members(args.nodes(0)))
        },
    },
    Claim {
        says: &["whole_paper/reconfigure(node, members)"],
        holds: |moment, args| order(moment, args) == Some(Order::Reconfigure(args.nodes(1))),
    },
    Claim {
        says: &["whole_paper/add(node, member)"],
        holds: |moment, args| order(moment, args) == Some(Order::AddMember(args.node(1))),
    },
    Claim {
        says: &["whole_paper/remove(node, member)"],
        holds: |moment, args| order(moment, args) == Some(Order::RemoveMember(args.node(1))),
    },
    Claim {
        says: &["whole_paper/snapshot(node)"],
        holds: |moment, args| matches!(order(moment, args), Some(Order::Snapshot(_))),
    },
    Claim {
        says: &["whole_paper/will-crash(node)"],
        holds: |moment, args| order(moment, args) == Some(Order::CrashInSnapshot),
    },
    Claim {
        says: &["whole_paper/set-timeout(node)"],
        holds: |moment, args| matches!(order(moment, args), Some(Order::Timeouts(_))),
    },
    Claim {
        says: &["whole_paper/set-heartbeat()"],
        holds: |moment, _| {
            matches!(
                moment.action().and_then(Action::order),
                Some(Order::Set(Setting::Heartbeat(_)))
            )
        },
    },
    Claim {
        says: &["whole_paper/set-snapshots(count)"],
        holds: |moment, args| {
            settings(moment).snapshot_entries().map(u64::from) == Some(args.number(0))
        },
    },
    Claim {
        says: &["whole_paper/set-no-snapshots()"],
        holds: |moment, _| settings(moment).snapshot_entries().is_none(),
    },
    Claim {
        says: &["whole_paper/set-read-index()"],
        holds: |moment, _| settings(moment).read_index(),
    },
    Claim {
        says: &["whole_paper/set-read-log()"],
        holds: |moment, _| !settings(moment).read_index(),
    },
    Claim {
        says: &["whole_paper/uses(node, new)"],
        holds: |moment, args| {
            let used = &moment.node(args.node(0)).configuration;
            used.outgoing.is_empty() && used.voters == args.nodes(1)
        },
    },
    Claim {
        says: &["whole_paper/uses-joint(node, old, new)"],
        holds: |moment, args| {
            let used = &moment.node(args.node(0)).configuration;
            used.outgoing == args.nodes(1) && used.voters == args.nodes(2)
        },
    },
    Claim {
        says: &["raft_rules/compacts(node, index, first)"],
        holds: |moment, args| {
            let own = moment.node(args.node(0));
            [own.snapshot_index, own.first_index] == [args.number(1), args.number(2)]
        },
    },
];

/// The order that the node at the beginning of the sentence was given.
fn order(moment: &Moment<'_>, args: &Args<'_>) -> Option<Order> {
    let order = moment.action()?.order()?.clone();
    (moment.event.node() == args.node(0)).then_some(order)
}

fn settings(moment: &Moment<'_>) -> Settings {
    moment.after.raft_settings()
}
