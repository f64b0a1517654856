//! The runs whose steps are judged.

use glassraft_base::{BrokenRule, Micros, NodeId};
use glassraft_console::Console;
use glassraft_run::soak::{SoakOptions, soak};
use glassraft_run::{Frame, Run};
use glassraft_world::{Action, MessageFault, MessageKind, Setup, SystemKind, Workload};
use rand::Rng as _;
use rand_pcg::Pcg32;

use crate::claims::tables;

/// The number of events after which a run ends.
const EVENTS: u64 = 5_000;

/// The stream of random numbers for a run with echoes.
const RANDOM_STREAM: u64 = 0xec40;

/// How often such a run looks for messages to repeat, in µs.
const STEP_US: Micros = 2_000;

/// The longest wait for something that a run has been set up for.
const MAX_WAIT_US: Micros = 30_000_000;

/// A run with all faults that Raft tolerates.
pub(super) fn soaked(system: SystemKind, seed: u64, broken: Option<BrokenRule>) -> Run {
    let options = SoakOptions {
        broken_rules: broken.into_iter().collect(),
        ..SoakOptions::of_system(system, EVENTS)
    };
    Run::replay(&soak(seed, options).recording).expect("a recorded run can be played")
}

/// Runs of the paper's Raft with what random runs seldom reach.
pub(super) fn exercises() -> impl Iterator<Item = (&'static str, Run)> {
    let all: [(&str, &[&str]); 3] = [
        (
            "2444 255 222 2 2444; n1 leads term 6",
            &["set fast-back-up on", "sleep 3"],
        ),
        (
            "1122 1122 1122; n1 leads term 3; all committed",
            &[
                "hand n2 AppendEntries prevLogIndex 1 prevLogTerm 1 entries 12",
                "hand n2 AppendEntries prevLogIndex 1 prevLogTerm 1 entries 3",
            ],
        ),
        // The leader cannot commit, so the client sends its request again.
        (
            "1 1 1; n1 leads term 1",
            &[
                "set timers off",
                "pause n2 n3",
                "kv append x a &",
                "sleep 5",
                "resume n2 n3",
                "sleep 2",
            ],
        ),
    ];
    all.into_iter()
        .map(|(name, lines)| (name, tables::scripted(name, lines)))
}

/// Five nodes with clients and frequent snapshots, which answer every candidate.
fn busy(seed: u64) -> Run {
    let mut setup = Setup::default();
    setup.options.snapshot_entries = 10;
    setup.options.catch_up_entries = 2;
    setup.options.check_quorum = false;
    setup.options.pre_vote = false;
    let mut run = Run::new(setup, seed).expect("the setup is valid");
    let workload = Workload {
        clients: 3,
        ..Workload::default()
    };
    act(&mut run, Action::Workload { workload });
    run
}

fn act(run: &mut Run, action: Action) {
    run.act(action).expect("the action is possible");
}

/// Advances until the frame has something.
fn until<T>(run: &mut Run, find: impl Fn(&Frame) -> Option<T>) -> T {
    let limit = run.now() + MAX_WAIT_US;
    loop {
        if let Some(found) = find(run.frame()) {
            return found;
        }
        assert!(run.now() < limit, "it does not happen");
        run.advance(run.now() + STEP_US / 4);
    }
}

/// Holds the next message of a kind from or to a node, and returns the action that releases it.
fn hold(run: &mut Run, kind: MessageKind, node: NodeId) -> Action {
    let sent = until(run, |frame| {
        let mut flights = frame.in_flight.iter();
        let found = flights
            .find(|it| it.packet.kind == kind && [it.packet.from, it.packet.to].contains(&node));
        Some(found?.sent)
    });
    let [held, released] =
        [MessageFault::Hold, MessageFault::Release].map(|fault| Action::Message { sent, fault });
    act(run, held);
    released
}

/// A leader's disk stalls just before a `reply` arrives from a follower that has missed some writes.
pub(super) fn with_stall(missed: u64, reply: MessageKind) -> Run {
    let mut run = busy(missed);
    let leader = until(&mut run, |frame| Some(frame.leader()?.node));
    let node = NodeId::first(2)
        .find(|it| *it != leader)
        .expect("only one of two nodes leads");
    let has_committed =
        |index: u64| move |frame: &Frame| (frame.max_commit() >= index).then_some(());
    until(&mut run, has_committed(2));
    act(&mut run, Action::Crash { node });
    let index = run.frame().max_commit() + missed;
    until(&mut run, has_committed(index));
    act(&mut run, Action::Restart { node });
    let release = hold(&mut run, reply, node);
    let mut console = Console::new();
    console.submit(
        &mut run,
        leader,
        &format!("disk {leader} sync 500ms..600ms"),
    );
    console.submit(&mut run, leader, "etcdctl put k v");
    run.advance(run.now() + STEP_US);
    act(&mut run, release);
    run.advance(run.now() + 1_500 * STEP_US);
    run
}

/// A snapshot arrives after the one that replaced it, and a vote after its sender was removed.
pub(super) fn with_late_messages() -> Run {
    let mut run = busy(0);
    let leader = until(&mut run, |frame| Some(frame.leader()?.node));
    let mut others: Vec<NodeId> = NodeId::first(run.setup().nodes)
        .filter(|it| *it != leader)
        .collect();
    let node = others.remove(0);
    let has_passed = |of: NodeId, index: u64| {
        move |frame: &Frame| (frame.node(of)?.first_index > index).then_some(())
    };
    act(&mut run, Action::Crash { node });
    until(&mut run, has_passed(leader, 10));
    act(&mut run, Action::Restart { node });
    let release_snapshot = hold(&mut run, MessageKind::Snapshot, node);
    let covered = run.frame().max_commit();
    until(&mut run, has_passed(node, covered + 1));
    act(&mut run, release_snapshot);
    run.advance(run.now() + 100 * STEP_US);

    let heir = others[0];
    act(
        &mut run,
        Action::TransferLeader {
            node: leader,
            to: heir,
        },
    );
    let release_vote = hold(&mut run, MessageKind::VoteResponse, node);
    run.advance(run.now() + 100 * STEP_US);
    // Without the former leader too, the change needs joint consensus.
    act(
        &mut run,
        Action::Reconfigure {
            node: heir,
            voters: others,
            learners: Vec::new(),
        },
    );
    until(&mut run, |frame| {
        (!frame.node(heir)?.configuration.is_voter(node)).then_some(())
    });
    act(&mut run, release_vote);
    run.advance(run.now() + 100 * STEP_US);
    run
}

/// A run with frequent elections, in which snapshots and vote requests arrive late or twice. A soak
/// hardly ever does that to them.
pub(super) fn with_echoes(seed: u64) -> Run {
    let mut random = Pcg32::new(seed, RANDOM_STREAM);
    let mut run = busy(seed);
    let nodes: Vec<NodeId> = NodeId::first(run.setup().nodes).collect();
    let mut seen = 0;
    while run.trace().len() < EVENTS {
        run.advance(run.now() + STEP_US);
        let mut actions = Vec::new();
        for flight in run.frame().in_flight.by_age() {
            let is_rare = matches!(
                flight.packet.kind,
                MessageKind::Snapshot | MessageKind::VoteRequest
            );
            if is_rare && flight.sent.0 >= seen && random.gen_range(0..3) == 0 {
                let delay = MessageFault::Delay(1_000 << random.gen_range(0..11));
                let is_repeated = flight.packet.kind == MessageKind::Snapshot;
                let faults = is_repeated
                    .then_some(MessageFault::Duplicate)
                    .into_iter()
                    .chain([delay]);
                let sent = flight.sent;
                actions.extend(faults.map(|fault| Action::Message { sent, fault }));
            }
        }
        let node = nodes[random.gen_range(0..nodes.len())];
        match random.gen_range(0..400) {
            0 => actions.push(Action::Campaign { node }),
            1 => {
                let others = nodes.iter().copied().filter(|other| *other != node);
                let groups = vec![vec![node], others.collect()];
                actions.push(Action::Partition { groups });
            }
            2 => actions.push(Action::Heal),
            _ => {}
        }
        for action in actions {
            // An action that is impossible at this moment is refused.
            let _refused = run.act(action);
        }
        seen = run.trace().len();
    }
    run
}

/// Consul removes two servers. One returns and loses its leader while it has no vote, and the other returns as a candidate.
pub(super) fn with_autopilot(seed: u64) -> Run {
    let mut setup = Setup::of_system(SystemKind::Consul);
    setup.nodes = 5;
    let mut run = Run::new(setup, seed).expect("the setup is valid");
    let mut console = Console::new();
    let prompt = run.frame().nodes[0].node;
    run.advance(20_000_000);
    for (line, seconds) in [
        ("kill n5", 0),
        ("cut n4", 60),
        ("restart n5", 2),
        ("kill leader", 60),
        ("heal", 60),
        ("restart all", 60),
    ] {
        console.submit(&mut run, prompt, line);
        run.advance(run.now() + seconds * 1_000_000);
    }
    run
}
