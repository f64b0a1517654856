//! Draws each of the faults that the systems have to survive. A system refuses those that cannot occur in it.

use rand::Rng as _;
use rand::seq::SliceRandom as _;
use rand_pcg::Pcg32;

use crate::{Frame, NodeState, Run};
use glassraft_base::{NodeId, NodeOptions};
use glassraft_world::orders::Order;
use glassraft_world::{
    Action, ClockChange, DiskChange, DurationRange, Fault, Latency, LatencyShape, LinkChange,
    MessageFault, ProgramAction, SystemKind, TimeoutRange,
};

use super::members::random_membership;

/// The row of the report that counts a fault, and how often the fault is drawn compared with the others.
fn row_and_weight(fault: Fault) -> (&'static str, u32) {
    match fault {
        Fault::Crash => ("crashes", 7),
        Fault::CrashInSnapshot => ("crashes", 1),
        Fault::Pause => ("pauses", 3),
        Fault::SlowDisk | Fault::FullDisk => ("disks", 1),
        Fault::ClockDrift | Fault::ClockJump | Fault::ChangedTimeout => ("clocks", 1),
        Fault::Partition => ("partitions", 5),
        Fault::CutLink
        | Fault::SlowLink
        | Fault::LossyLink
        | Fault::DuplicatingLink
        | Fault::ReorderingLink
        | Fault::NarrowLink => ("links", 1),
        Fault::EarlyMessage | Fault::LostMessage | Fault::DelayedMessage => ("messages", 1),
        Fault::DuplicatedMessage | Fault::HeldMessage => ("messages", 3),
        Fault::ForcedElection => ("elections", 3),
        Fault::LeadershipTransfer => ("transfers", 1),
        Fault::MembershipChange => ("changes of membership", 6),
        Fault::ChangedOptions => ("changes of options", 1),
        Fault::ClientExit | Fault::ClientPause => ("faults of clients", 1),
    }
}

/// A random fault, and the row of the report that counts it.
pub(super) fn random_fault(random: &mut Pcg32, run: &Run) -> (&'static str, Vec<Action>) {
    let drawn = Fault::ALL.choose_weighted(random, |fault| row_and_weight(*fault).1);
    let fault = *drawn.expect("the weights are positive");
    (row_and_weight(fault).0, actions_of(fault, random, run))
}

fn actions_of(fault: Fault, random: &mut Pcg32, run: &Run) -> Vec<Action> {
    let frame = run.frame();
    let node = random_node(random, frame);
    let to = random_node(random, frame);
    let disk = |change| vec![Action::Disk { node, change }];
    let clock = |change| vec![Action::Clock { node, change }];
    let link = |change| {
        vec![Action::Link {
            from: node,
            to,
            change,
        }]
    };
    // This is from 20 ms to 20 s, which exceeds the timeouts of elections and of requests.
    let span_us = random.gen_range(20_000..40_000) << random.gen_range(0..10);
    let gives_order = run.setup().system == SystemKind::Raft && random.gen_ratio(1, 3);
    match fault {
        Fault::Crash if random.gen_ratio(1, 7) => {
            let all = nodes_where(frame, |state| state != NodeState::Down);
            all.map(|each| Action::Crash { node: each }).collect()
        }
        Fault::Crash => vec![Action::Crash { node }],
        Fault::CrashInSnapshot => vec![
            Order::CrashInSnapshot.at(node),
            Order::Snapshot(None).at(node),
        ],
        Fault::Pause => vec![Action::Pause { node }],
        Fault::SlowDisk => disk(DiskChange::Sync(DurationRange {
            min_us: 1_000,
            max_us: span_us / 4,
        })),
        Fault::FullDisk => disk(DiskChange::Full(true)),
        Fault::ClockDrift => clock(ClockChange::Rate(random.gen_range(-500_000..1_000_000))),
        Fault::ClockJump => clock(ClockChange::Jump(random.gen_range(100_000..3_000_000))),
        Fault::Partition => vec![random_partition(random, frame)],
        Fault::CutLink => link(LinkChange::Cut(true)),
        Fault::SlowLink => link(LinkChange::Latency(Latency {
            min_us: random.gen_range(1_000..span_us),
            max_us: span_us,
            shape: LatencyShape::Even,
        })),
        Fault::LossyLink => link(LinkChange::Loss(random.gen_range(0..500_000))),
        Fault::DuplicatingLink => link(LinkChange::Duplicate(random.gen_range(0..=1_000_000))),
        Fault::ReorderingLink => link(LinkChange::Reorder(random.gen_range(0..=1_000_000))),
        Fault::NarrowLink => link(LinkChange::Bandwidth(random.gen_range(1_000..100_000))),
        Fault::EarlyMessage => some_messages(random, frame, MessageFault::Deliver),
        Fault::LostMessage => some_messages(random, frame, MessageFault::Drop),
        Fault::DuplicatedMessage => some_messages(random, frame, MessageFault::Duplicate),
        Fault::DelayedMessage => some_messages(random, frame, MessageFault::Delay(span_us)),
        Fault::HeldMessage if gives_order => {
            vec![
                Order::Hold {
                    to,
                    copies: random.gen_range(1..=3),
                }
                .at(node),
            ]
        }
        Fault::HeldMessage => some_messages(random, frame, MessageFault::Hold),
        Fault::ForcedElection if gives_order => {
            let term = frame.nodes[node.index()].term + random.gen_range(1..=3);
            vec![
                Order::Stand {
                    term,
                    asks: vec![to],
                }
                .at(node),
            ]
        }
        Fault::ForcedElection => vec![Action::Campaign { node }],
        Fault::ChangedTimeout if gives_order => vec![Order::Timeouts(vec![span_us]).at(node)],
        Fault::ChangedTimeout if random.gen_ratio(1, 2) => vec![Action::ElectionTimeout {
            node,
            ticks: random.gen_range(10..20),
        }],
        Fault::ChangedTimeout => {
            let range = Some(DurationRange {
                min_us: span_us,
                max_us: 2 * span_us,
            });
            vec![Action::TimeoutRange(TimeoutRange {
                node: Some(node),
                range,
            })]
        }
        Fault::LeadershipTransfer => {
            Vec::from_iter(frame.leader().map(|leader| Action::TransferLeader {
                node: leader.node,
                to,
            }))
        }
        Fault::MembershipChange => random_membership(random, run, node),
        Fault::ChangedOptions => vec![random_options(random, run, node)],
        Fault::ClientExit if random.gen_ratio(1, 2) => {
            disturb_client(random, run, &ProgramAction::Interrupt)
        }
        Fault::ClientExit => disturb_client(random, run, &ProgramAction::Kill),
        Fault::ClientPause => disturb_client(random, run, &ProgramAction::Pause),
    }
}

/// Crashes a node, or cuts it off. Often it is back at once, with what is on its disk.
pub(super) fn strike(random: &mut Pcg32, frame: &Frame, node: NodeId) -> Vec<Action> {
    match random.gen_range(0..4) {
        0 | 1 => vec![Action::Crash { node }, Action::Restart { node }],
        2 => vec![Action::Crash { node }],
        _ => vec![isolate(frame, node)],
    }
}

pub(super) fn isolate(frame: &Frame, node: NodeId) -> Action {
    let others = nodes_where(frame, |_| true).filter(|other| *other != node);
    Action::Partition {
        groups: vec![vec![node], others.collect()],
    }
}

pub(super) fn nodes_where(
    frame: &Frame,
    condition: impl Fn(NodeState) -> bool,
) -> impl Iterator<Item = NodeId> {
    let nodes = frame.nodes.iter().filter(move |node| condition(node.state));
    nodes.map(|node| node.node)
}

/// A random node, often the leader.
pub(super) fn random_node(random: &mut Pcg32, frame: &Frame) -> NodeId {
    if let Some(leader) = frame.leader()
        && random.gen_range(0..4) == 0
    {
        return leader.node;
    }
    let place = random.gen_range(0..frame.nodes.len() as u64);
    let place = usize::try_from(place).expect("it is small");
    frame.nodes[place].node
}

/// Two or three sides. With two, one node may be on both.
fn random_partition(random: &mut Pcg32, frame: &Frame) -> Action {
    let sides = random.gen_range(2..=3_u8);
    let mut groups = vec![Vec::new(); sides.into()];
    for node in &frame.nodes {
        let side = random.gen_range(0..sides);
        groups[usize::from(side)].push(node.node);
    }
    let bridge = random_node(random, frame);
    if sides == 2 && random.gen_range(0..3) == 0 {
        for group in &mut groups {
            if !group.contains(&bridge) {
                group.push(bridge);
            }
        }
    }
    groups.retain(|group| !group.is_empty());
    Action::Partition { groups }
}

/// Actions that inflict `fault` on up to four of the messages in flight.
fn some_messages(random: &mut Pcg32, frame: &Frame, fault: MessageFault) -> Vec<Action> {
    let mut in_flight = frame.in_flight.by_age();
    in_flight.retain(|message| message.arrives_at.is_some());
    let count = random.gen_range(1..=4_u8);
    let chosen = in_flight.choose_multiple(random, count.into());
    chosen
        .map(|message| Action::Message {
            sent: message.sent,
            fault,
        })
        .collect()
}

/// Random options for a node, so that it differs from its peers from its next start on.
fn random_options(random: &mut Pcg32, run: &Run, node: NodeId) -> Action {
    let options = Box::new(NodeOptions {
        pre_vote: random.gen_ratio(1, 2),
        check_quorum: random.gen_ratio(1, 2),
        election_ticks: random.gen_range(5..=20),
        max_inflight_messages: 1 << random.gen_range(0..8),
        snapshot_entries: random.gen_range(5..100),
        ..run.setup().options.clone()
    });
    Action::Options { node, options }
}

/// Ends or pauses the client of an open request, a stream or a program.
fn disturb_client(random: &mut Pcg32, run: &Run, input: &ProgramAction) -> Vec<Action> {
    let frame = run.frame();
    let mut possible = signal_clients(frame, input);
    if *input != ProgramAction::Pause {
        possible.extend(
            frame
                .requests
                .iter()
                .map(|(&request, _)| Action::CancelRequest { request }),
        );
        possible.extend(
            frame
                .streams
                .iter()
                .map(|(&stream, _)| Action::CloseStream { stream }),
        );
    }
    possible.retain(|action| run.check(action).is_ok());
    Vec::from_iter(possible.choose(random).cloned())
}

/// Gives the same input to every program and to the client of every stream.
pub(super) fn signal_clients(frame: &Frame, input: &ProgramAction) -> Vec<Action> {
    let streams = frame.streams.keys();
    let clients = streams.chain(frame.programs.keys()).copied();
    clients
        .map(|program| Action::Program {
            program,
            input: input.clone(),
        })
        .collect()
}
