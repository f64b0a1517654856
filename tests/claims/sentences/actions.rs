//! What the user does, and lost messages.

use std::collections::BTreeSet;

use glassraft_base::{Micros, NodeId};
use glassraft_run::{LinkOverride, NodeState};
use glassraft_world::{
    Action, ClockChange, DiskChange, EventId, EventKind, LossReason, MessageFault, MessageKind,
    NewCluster, NodeEvent, ProgramEvent, TimeoutRange,
};

use crate::claims::claim::{Args, Claim};
use crate::claims::moment::Moment;

pub(super) const CLAIMS: &[Claim] = &[
    Claim {
        says: &["actions/pause(node)"],
        holds: |moment, args| matches!(moment.node(args.node(0)).state, NodeState::Paused(_)),
    },
    Claim {
        says: &["actions/resume(node)"],
        holds: |moment, args| {
            let was = moment.was(args.node(0));
            let is = moment.node(args.node(0));
            matches!(was.state, NodeState::Paused(_)) && matches!(is.state, NodeState::Up(_))
        },
    },
    Claim {
        says: &["actions/disk-sync(node, time)"],
        holds: |moment, args| match moment.action() {
            Some(Action::Disk {
                node,
                change: DiskChange::Sync(sync),
            }) => *node == args.node(0) && is_span(args.text(1), sync.min_us, sync.max_us),
            _ => false,
        },
    },
    Claim {
        says: &["actions/disk-full(node)", "systems/disk-full(node)"],
        holds: |moment, args| moment.node(args.node(0)).machine.disk_full,
    },
    Claim {
        says: &["actions/wipe(node)"],
        holds: |moment, args| {
            let node = moment.node(args.node(0));
            node.has_empty_disk() && !node.has_database
        },
    },
    Claim {
        says: &["actions/restore(node, members)"],
        holds: |moment, args| {
            let Some(Action::Restore { node, config }) = moment.action() else {
                return false;
            };
            *node == args.node(0) && config.members == args.nodes(1)
        },
    },
    Claim {
        says: &["actions/force-new-cluster(node)"],
        holds: |moment, args| {
            moment.action().is_some_and(|action| {
                action.node() == args.node(0)
                    && matches!(
                        action,
                        Action::NewCluster {
                            cluster: NewCluster::Forced { .. },
                            ..
                        }
                    )
            })
        },
    },
    Claim {
        says: &["actions/new-cluster(node, members)"],
        holds: |moment, args| {
            moment.node(args.node(0)).revision == 1
                && matches!(moment.action(), Some(Action::NewCluster { cluster: NewCluster::Empty { members, .. }, .. }) if *members == args.nodes(1))
        },
    },
    Claim {
        says: &["actions/election-timeout(node, heartbeats)"],
        holds: |moment, args| {
            let node = moment.shown.node(args.node(0));
            let timer = node.and_then(|node| node.election_timer);
            let tick_us = moment.run.setup().options.tick_us;
            // The ticks since the timer last restarted count, too.
            let restart = timer_start(moment, args.node(0));
            timer.is_none_or(|timer| {
                let mut starts = restart.into_iter().chain([timer.reset_at]);
                starts
                    .any(|at| (timer.expires_at - at).abs_diff(args.number(1) * tick_us) <= tick_us)
            })
        },
    },
    Claim {
        says: &["timing/all-default()"],
        holds: |moment, _| {
            matches!(
                moment.action(),
                Some(Action::TimeoutRange(TimeoutRange {
                    node: None,
                    range: None
                }))
            )
        },
    },
    Claim {
        says: &["timing/one-random(node, min, max)"],
        holds: |moment, args| {
            let Some(Action::TimeoutRange(order)) = moment.action() else {
                return false;
            };
            order.node.zip(order.range).is_some_and(|(node, range)| {
                node == args.node(0)
                    && is_time(args.text(1), range.min_us)
                    && is_time(args.text(2), range.max_us)
            })
        },
    },
    Claim {
        says: &["actions/options(node)"],
        holds: |moment, args| moment.node(args.node(0)).next_options.is_some(),
    },
    Claim {
        says: &["systems/client-pauses(node)"],
        holds: |moment, args| matches!(moment.event.kind, EventKind::Program { node, event: ProgramEvent::Paused, .. } if node == args.node(0)),
    },
    Claim {
        says: &["systems/client-continues(node)"],
        holds: |moment, args| matches!(moment.event.kind, EventKind::Program { node, event: ProgramEvent::Resumed, .. } if node == args.node(0)),
    },
    Claim {
        says: &["actions/disk-free(node)"],
        holds: |moment, args| !moment.node(args.node(0)).machine.disk_full,
    },
    Claim {
        says: &["actions/clock-correct(node)"],
        holds: |moment, args| moment.node(args.node(0)).machine.clock_ppm == 0,
    },
    Claim {
        says: &["actions/clock-fast(node, share)"],
        holds: |moment, args| {
            let ppm = moment.node(args.node(0)).machine.clock_ppm;
            ppm > 0 && is_share(args.text(1), ppm.unsigned_abs())
        },
    },
    Claim {
        says: &["actions/clock-slow(node, share)"],
        holds: |moment, args| {
            let ppm = moment.node(args.node(0)).machine.clock_ppm;
            ppm < 0 && is_share(args.text(1), ppm.unsigned_abs())
        },
    },
    Claim {
        says: &["actions/clock-jump(node, time)"],
        holds: |moment, args| match moment.action() {
            Some(Action::Clock {
                node,
                change: ClockChange::Jump(us),
            }) => *node == args.node(0) && is_time(args.text(1), *us),
            _ => false,
        },
    },
    Claim {
        says: &["actions/link-cut(from, to)"],
        holds: |moment, args| moment.after.links.get(args.node(0), args.node(1)).cut,
    },
    Claim {
        says: &["actions/link-healed(from, to)"],
        holds: |moment, args| !moment.after.links.get(args.node(0), args.node(1)).cut,
    },
    Claim {
        says: &["actions/latency(from, to, time)"],
        holds: |moment, args| {
            let link = moment.after.links.get(args.node(0), args.node(1));
            link.latency
                .is_some_and(|latency| is_span(args.text(2), latency.min_us, latency.max_us))
        },
    },
    Claim {
        says: &["actions/no-loss(from, to)"],
        holds: |moment, args| link(moment, args).loss_ppm == Some(0),
    },
    Claim {
        says: &["actions/loss(from, to, share)"],
        holds: |moment, args| {
            link(moment, args)
                .loss_ppm
                .is_some_and(|ppm| is_share(args.text(2), ppm))
        },
    },
    Claim {
        says: &["actions/no-duplicates(from, to)"],
        holds: |moment, args| link(moment, args).duplicate_ppm == Some(0),
    },
    Claim {
        says: &["actions/duplicates(from, to, share)"],
        holds: |moment, args| {
            link(moment, args)
                .duplicate_ppm
                .is_some_and(|ppm| is_share(args.text(2), ppm))
        },
    },
    Claim {
        says: &["actions/no-reordering(from, to)"],
        holds: |moment, args| link(moment, args).reorder_ppm == Some(0),
    },
    Claim {
        says: &["actions/reordering(from, to, share)"],
        holds: |moment, args| {
            link(moment, args)
                .reorder_ppm
                .is_some_and(|ppm| is_share(args.text(2), ppm))
        },
    },
    Claim {
        says: &["actions/unlimited-bandwidth(from, to)"],
        holds: |moment, args| {
            let link = moment.after.links.get(args.node(0), args.node(1));
            link.bandwidth_bytes_per_s.is_none_or(|bytes| bytes == 0)
        },
    },
    Claim {
        says: &["actions/bandwidth(from, to, kilobytes)"],
        holds: |moment, args| {
            let link = moment.after.links.get(args.node(0), args.node(1));
            let bytes = u64::from(link.bandwidth_bytes_per_s.unwrap_or(0));
            bytes > 0 && (1_000 * args.number(2)).abs_diff(bytes) < 1_000
        },
    },
    Claim {
        says: &["actions/one-side(nodes)"],
        holds: |moment, args| are_sides(moment, &[args.nodes(0)]),
    },
    Claim {
        says: &["actions/split(sides)"],
        holds: |moment, args| {
            let sides: Vec<Vec<NodeId>> = args.text(0).split(" | ").map(nodes).collect();
            sides.len() > 1 && are_sides(moment, &sides)
        },
    },
    Claim {
        says: &["actions/heal()"],
        holds: |moment, _| !moment.after.links.iter().any(|(_, _, link)| link.cut),
    },
    Claim {
        says: &["actions/deliver()"],
        holds: |moment, _| has_fault(moment, |fault| fault == MessageFault::Deliver),
    },
    Claim {
        says: &["actions/drop()"],
        holds: |moment, _| has_fault(moment, |fault| fault == MessageFault::Drop),
    },
    Claim {
        says: &["actions/duplicate()"],
        holds: |moment, _| {
            let Some(Action::Message {
                sent,
                fault: MessageFault::Duplicate,
            }) = moment.action()
            else {
                return false;
            };
            let copy = EventId(moment.id.0 + 1);
            let next = moment.run.frame_after(copy.0 + 1);
            let frame = next.expect("the next event is its effect");
            let arrival = |id| frame.in_flight.get(id).and_then(|it| it.arrives_at);
            arrival(copy).is_some() && arrival(copy) == arrival(*sent)
        },
    },
    Claim {
        says: &["actions/delay(time)"],
        holds: |moment, args| {
            has_fault(moment, |fault| match fault {
                MessageFault::Delay(us) => is_time(args.text(0), us),
                _ => false,
            })
        },
    },
    Claim {
        says: &["actions/hold()"],
        holds: |moment, _| {
            let Some(Action::Message {
                sent,
                fault: MessageFault::Hold,
            }) = moment.action()
            else {
                return false;
            };
            let held = moment
                .run
                .frame_after(moment.id.0 + 2)
                .expect("the next event is its effect");
            held.in_flight
                .get(*sent)
                .is_some_and(|message| message.arrives_at.is_none())
        },
    },
    Claim {
        says: &["actions/release()"],
        holds: |moment, _| has_fault(moment, |fault| fault == MessageFault::Release),
    },
    Claim {
        says: &["actions/campaign(node)"],
        holds: |moment, args| moment.action() == Some(&Action::Campaign { node: args.node(0) }),
    },
    Claim {
        says: &["actions/transfer-leader(node, to)"],
        holds: |moment, args| {
            let [node, to] = [0, 1].map(|place| args.node(place));
            moment.action() == Some(&Action::TransferLeader { node, to })
        },
    },
    Claim {
        says: &["actions/join(node)"],
        holds: |moment, args| {
            let node = moment.node(args.node(0));
            moment.action() == Some(&Action::Join { node: node.node })
                && node.last_index() == 0
                && node.keyspace.is_empty()
        },
    },
    Claim {
        says: &["actions/reconfigure(node, voters)"],
        holds: |moment, args| {
            let action = Action::Reconfigure {
                node: args.node(0),
                voters: args.nodes(1),
                learners: Vec::new(),
            };
            moment.action() == Some(&action)
        },
    },
    Claim {
        says: &["actions/reconfigure-with-learners(node, voters, learners)"],
        holds: |moment, args| {
            let action = Action::Reconfigure {
                node: args.node(0),
                voters: args.nodes(1),
                learners: args.nodes(2),
            };
            moment.action() == Some(&action)
        },
    },
    Claim {
        says: &["actions/workload(clients) clients!=0"],
        holds: |moment, args| u64::from(moment.after.workload.clients) == args.number(0),
    },
    Claim {
        says: &["actions/workload() clients=0"],
        holds: |moment, _| moment.after.workload.clients == 0,
    },
    Claim {
        says: &["sentences/message-lost(kind, from, to, reason)"],
        holds: |moment, args| {
            lost(moment, [args.node(1), args.node(2)], args.text(3))
                .is_some_and(|kind| message_names(kind).contains(&args.text(0)))
        },
    },
    Claim {
        says: &["program/message-lost(from, to, reason)"],
        holds: |moment, args| lost(moment, [args.node(0), args.node(1)], args.text(2)).is_some(),
    },
];

/// The kind of the message that has just been lost between two nodes, if `said` is the reason in either voice.
fn lost(moment: &Moment<'_>, ends: [NodeId; 2], said: &str) -> Option<MessageKind> {
    let EventKind::Lost { packet, reason, .. } = &moment.event.kind else {
        return None;
    };
    let (why, is_so) = match reason {
        LossReason::Cut => ("cut", moment.after.links.get(packet.from, packet.to).cut),
        LossReason::NoReceiver => ("no-receiver", moment.node(packet.to).role().is_none()),
        LossReason::OtherMember => {
            let join = Action::Join { node: packet.to };
            let is_new = moment.earlier().any(|(_, event)| {
                matches!(&event.kind, EventKind::Acted { action, .. } if **action == join)
            });
            ("other-member", is_new)
        }
        LossReason::ReceiverDown => (
            "receiver-down",
            moment.shown.nodes[packet.to.index()].role().is_none(),
        ),
        LossReason::Chance => ("chance", true),
        LossReason::Dropped => ("dropped", true),
        LossReason::NetworkFull => ("network-full", true),
        _ => return None,
    };
    (is_so && [packet.from, packet.to] == ends && why == said).then_some(packet.kind)
}

/// The names of a message in each voice.
fn message_names(kind: MessageKind) -> [&'static str; 2] {
    match kind {
        MessageKind::Proposal => ["proposal", "reader's request"],
        MessageKind::Append => ["AppendEntries", "new cards"],
        MessageKind::AppendResponse => ["AppendEntries response", "receipt"],
        MessageKind::VoteRequest => ["RequestVote", "“Will you back me?”"],
        MessageKind::VoteResponse => ["RequestVote response", "answer to an applicant"],
        MessageKind::PreVoteRequest => ["PreVote request", "“Would you back me?”"],
        MessageKind::PreVoteResponse => ["PreVote response", "tentative answer"],
        MessageKind::Heartbeat => ["heartbeat", "“I'm still here”"],
        MessageKind::HeartbeatResponse => ["heartbeat response", "“So am I”"],
        MessageKind::Snapshot => ["InstallSnapshot", "copy of the catalog"],
        MessageKind::ReadIndex => ["ReadIndex request", "“How far must I file?”"],
        MessageKind::ReadIndexResponse => ["ReadIndex response", "“File up to here”"],
        MessageKind::LeaseRequest => ["lease request", "“When is this loan due?”"],
        MessageKind::LeaseResponse => ["lease response", "due date"],
        MessageKind::TimeoutNow => ["TimeoutNow", "“Apply at once”"],
        MessageKind::TransferLeader => ["leadership transfer request", "“Hand over the keys”"],
    }
}

/// Nodes that are separated by commas and “and”.
fn nodes(text: &str) -> Vec<NodeId> {
    let words = text.split([' ', ',']);
    let numbers = words.filter_map(|word| word.strip_prefix('n')?.parse().ok());
    numbers.filter_map(NodeId::new).collect()
}

/// Whether exactly the nodes of a side reach each other.
fn are_sides(moment: &Moment<'_>, sides: &[Vec<NodeId>]) -> bool {
    let all: BTreeSet<NodeId> = moment.after.nodes.iter().map(|node| node.node).collect();
    all.iter().all(|from| {
        let mut others = all.iter().filter(|to| *to != from);
        others.all(|to| {
            let together = sides
                .iter()
                .any(|side| side.contains(from) && side.contains(to));
            moment.after.links.get(*from, *to).cut != together
        })
    })
}

/// The settings of the link between the first two arguments.
fn link(moment: &Moment<'_>, args: &Args<'_>) -> LinkOverride {
    moment.after.links.get(args.node(0), args.node(1))
}

/// Whether a fault of a message has just happened.
fn has_fault(moment: &Moment<'_>, is: impl Fn(MessageFault) -> bool) -> bool {
    matches!(moment.action(), Some(Action::Message { fault, .. }) if is(*fault))
}

/// Whether a text says a duration, to a twentieth.
fn is_time(text: &str, us: Micros) -> bool {
    let Some((number, unit)) = text.split_once(' ') else {
        return false;
    };
    let unit = match unit {
        "s" => 1_000_000.0,
        "ms" => 1_000.0,
        "µs" => 1.0,
        _ => return false,
    };
    let is_close = |value: f64| (value * unit - us as f64).abs() <= us as f64 / 20.0;
    number.parse().is_ok_and(is_close)
}

fn is_span(text: &str, min_us: Micros, max_us: Micros) -> bool {
    let (min, max) = text.split_once(" to ").unwrap_or((text, text));
    is_time(min, min_us) && is_time(max, max_us)
}

/// Whether a text says a share, to half a percent.
fn is_share(text: &str, ppm: u32) -> bool {
    let percent = text.trim_end_matches('%').parse::<f64>();
    percent.is_ok_and(|percent| (percent * 10_000.0 - f64::from(ppm)).abs() <= 5_000.0)
}

/// When a node's election timer last restarted before this instant. The ticks that its clock has jumped since then count as elapsed.
fn timer_start(moment: &Moment<'_>, node: NodeId) -> Option<u64> {
    let before = moment
        .earlier()
        .filter(|(_, event)| event.at < moment.event.at);
    let mut resets = before
        .filter_map(|(_, event)| match event.kind {
            EventKind::Node {
                node: at,
                event: NodeEvent::TimerReset { expires_at },
            } if at == node => Some((event, expires_at)),
            _ => None,
        })
        .peekable();
    let (_, latest_expiry) = *resets.peek()?;
    let (restart, first_expiry) = resets.find(|(event, _)| {
        let cause = event.cause().and_then(|id| moment.run.trace().get(id));
        !matches!(cause.map(|it| &it.kind), Some(EventKind::Acted { action, .. }) if matches!(**action, Action::Clock { .. }))
    })?;
    (restart.at + latest_expiry).checked_sub(first_expiry)
}
