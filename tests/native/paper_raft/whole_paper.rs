//! Random runs with membership changes, snapshots, read-only queries, retries, crashes and a bad network.

use std::collections::BTreeMap;

use glassraft_base::{NodeId, RequestId};
use glassraft_raft::RaftContents;
use glassraft_run::check::RunObserver;
use glassraft_run::{Frame, NodeFrame, Run};
use glassraft_sample::sample;
use glassraft_tests::chaos::Dice;
use glassraft_world::orders::{Order, Request, Setting};
use glassraft_world::{
    Action, ClockChange, DiskChange, EventId, EventKind, LinkChange, NodeEvent, Outcome,
    ProgramAction, ProgramEvent, Ruling, Workload,
};

use super::lab::{SECOND, assert_frame_matches_nodes, random_node, random_request, violated};
use super::lockstep::{random_action, random_run};
use super::section8::KEY;
use super::twins::{Lockstep, rulings};

/// How long a cluster may take to recover, in seconds.
const MAX_RECOVERY_S: u64 = 300;

/// A run, and the source of its disturbances.
struct Disturbed {
    run: Run,
    dice: Dice,
    /// The clients that append, one at each node.
    writers: Vec<RequestId>,
    writes: u64,
    /// The key that the clients use.
    key: String,
}

fn words(line: &str) -> Vec<String> {
    line.split(' ').map(str::to_owned).collect()
}

fn some_nodes(dice: &mut Dice, frame: &Frame) -> Vec<NodeId> {
    let certain = random_node(dice, frame);
    let all = frame.nodes.iter().map(|own| own.node);
    all.filter(|node| *node == certain || dice.roll(3) > 0)
        .collect()
}

impl Disturbed {
    fn new(seed: u64) -> Self {
        let mut dice = Dice::new(seed);
        let mut run = random_run(seed, &mut dice);
        for order in [
            Order::Members(some_nodes(&mut dice, run.frame())),
            Order::Set(Setting::ReadIndex(true)),
            Order::Set(Setting::SnapshotEntries(dice.choose(&[
                None,
                Some(2),
                Some(6),
            ]))),
        ] {
            run.act(order.action()).expect("nothing has happened");
        }
        for node in NodeId::first(run.setup().nodes) {
            run.act(Action::StartProgram {
                node,
                words: words("kv"),
            })
            .expect("it is up");
        }
        let writers = run.frame().programs.keys().copied().collect();
        Self {
            run,
            dice,
            writers,
            writes: 0,
            key: KEY.to_owned(),
        }
    }

    /// Anything that Raft has to tolerate. It may be impossible at this moment.
    fn next_action(&mut self) -> Action {
        let dice = &mut self.dice;
        let frame = self.run.frame();
        let node = random_node(dice, frame);
        let leader = frame.leader().map_or(node, |own| own.node);
        match dice.roll(36) {
            0 | 1 => Order::Reconfigure(some_nodes(dice, frame)).at(leader),
            2..=4 => Order::AddMember(node).at(leader),
            5 => Order::RemoveMember(node).at(leader),
            6 => Order::Snapshot(None).at(leader),
            7 => Order::Snapshot(frame.nodes[node.index()].applied.checked_sub(dice.roll(3)))
                .at(node),
            8 => Order::CrashInSnapshot.at(node),
            9..=11 => {
                let down = frame.nodes.iter().find(|own| own.role().is_none());
                Action::Restart {
                    node: down.map_or(node, |own| own.node),
                }
            }

            12..=14 => Action::StartProgram {
                node,
                words: words(&format!("kv get {}", self.key)),
            },
            15..=18 => {
                self.writes += 1;
                let line = words(&format!("append {} {node}.{};", self.key, self.writes));
                Action::Program {
                    program: self.writers[node.index()],
                    input: ProgramAction::Line(line),
                }
            }
            19 => Action::Heal,
            20 => Action::Resume { node },
            21 => {
                Order::Set(dice.choose(&[Setting::Timers(true), Setting::Sending(true)])).action()
            }
            _ => match random_action(dice, &self.run) {
                Action::Disk {
                    change: DiskChange::Lies(true),
                    ..
                } => Action::Crash { node: leader },
                action => action,
            },
        }
    }

    /// Ends all faults, and waits until a write succeeds and all members have the same state.
    fn recovers(&mut self) -> bool {
        let run = &mut self.run;
        let nodes = NodeId::first(run.setup().nodes).collect::<Vec<_>>();
        let mut repairs = vec![
            Action::Heal,
            Action::Workload {
                workload: Workload::default(),
            },
        ];
        repairs.extend(
            [Setting::Timers(true), Setting::Sending(true)]
                .map(|setting| Order::Set(setting).action()),
        );
        for &node in &nodes {
            repairs.extend([
                Action::Resume { node },
                Action::Disk {
                    node,
                    change: DiskChange::Full(false),
                },
                Action::Clock {
                    node,
                    change: ClockChange::Rate(0),
                },
            ]);
            for &to in &nodes {
                repairs.extend(
                    [LinkChange::Loss(0), LinkChange::Bandwidth(0)].map(|change| Action::Link {
                        from: node,
                        to,
                        change,
                    }),
                );
            }
        }
        for action in repairs {
            let _may_be_needless = run.act(action);
        }
        (0..MAX_RECOVERY_S).any(|_| {
            // A node may only now come to the snapshot in which it is to crash.
            for &node in &nodes {
                let _may_be_up = run.act(Action::Restart { node });
            }
            if let Some(leader) = run.frame().leader().filter(|own| {
                own.value("end").is_none() || own.term_at(own.last_index()) != Some(own.term)
            }) {
                let write = Action::StartProgram {
                    node: leader.node,
                    words: words("kv put end yes"),
                };
                run.act(write).expect("the leader is up");
            }
            run.advance(run.now() + SECOND);
            has_converged(run.frame())
        })
    }
}

fn has_converged(frame: &Frame) -> bool {
    let state = |node: &NodeFrame| (node.applied, node.raft_contents().map(RaftContents::state));
    frame.leader().is_some_and(|leader| {
        let mut members = leader.configuration.voters.iter();
        leader.value("end").is_some()
            && leader.configuration.outgoing.is_empty()
            && members.all(|node| state(&frame.nodes[node.index()]) == state(leader))
    })
}

/// How often each thing has happened.
#[derive(Debug, Default)]
struct Tally(BTreeMap<String, u64>);

impl Tally {
    fn add(&mut self, run: &Run) {
        let mut count = |name: String| *self.0.entry(name).or_default() += 1;
        for (_, event) in run.trace().since(EventId(0)) {
            rulings(event).for_each(|ruling| count(format!("{ruling:?}")));
            let name = match &event.kind {
                EventKind::Acted { action, .. } => match action.order() {
                    Some(Order::AddMember(_)) => "added",
                    Some(Order::RemoveMember(_)) => "removed",
                    _ => continue,
                },
                EventKind::Node {
                    event: NodeEvent::Crashed(_),
                    ..
                } => "crashed",
                EventKind::Lost { .. } => "lost",
                _ => continue,
            };
            count(name.to_owned());
        }
        let stores = run
            .frame()
            .nodes
            .iter()
            .filter_map(|node| node.raft_contents());
        *self.0.entry("duplicate".to_owned()).or_default() +=
            stores.map(RaftContents::duplicates).max().unwrap_or(0);
    }

    fn assert_complete(&self) {
        println!("{self:?}");
        let ruled = [
            Ruling::VoteDisregarded,
            Ruling::JointCommitted,
            Ruling::Resigned,
            Ruling::SnapshotTaken,
            Ruling::SnapshotIgnored,
            Ruling::SnapshotKeptLog,
            Ruling::SnapshotReplacedLog,
            Ruling::SnapshotInterrupted,
            Ruling::SnapshotRecovered,
            Ruling::PrefixCompacted,
            Ruling::QueryAnswered,
        ];
        let others = ["added", "removed", "crashed", "lost", "duplicate"].map(str::to_owned);
        for name in ruled
            .iter()
            .map(|ruling| format!("{ruling:?}"))
            .chain(others)
        {
            assert!(self.0.get(&name) > Some(&0), "never {name}: {self:?}");
        }
    }
}

/// The values that `get` has printed for the transcription's key.
fn values_read(run: &Run) -> Vec<(EventId, &str)> {
    let mut readers = Vec::new();
    let mut values = Vec::new();
    for (at, event) in run.trace().since(EventId(0)) {
        match &event.kind {
            EventKind::Program {
                id,
                event: ProgramEvent::Typed(line),
                ..
            } if line[..] == ["get", KEY] => readers.push(id),
            EventKind::Program {
                id,
                event: ProgramEvent::Printed(output),
                ..
            } if output.outcome == Some(Outcome::Done) && readers.contains(&id) => {
                values.push((
                    at,
                    output.text.trim_start_matches("(nil)").trim_matches('"'),
                ));
            }
            _ => {}
        }
    }
    values
}

/// The first seeds are always among them, so that no sample lacks a rare step.
fn seeds(fixed: u64, sampled: usize, all: u64) -> impl Iterator<Item = u64> {
    (0..fixed).chain(sample(sampled, fixed..all))
}

#[test]
fn the_nodes_follow_sections_6_to_8() {
    let mut tally = Tally::default();
    for seed in seeds(15, 1, 300) {
        let mut cluster = Disturbed::new(seed);
        let mut lockstep = Lockstep::new(&cluster.run, seed);
        for _ in 0..2_500 {
            if cluster.dice.roll(12) == 0 {
                let action = cluster.next_action();
                lockstep.compare_refusal(&cluster.run, &action);
                let _may_be_refused = cluster.run.act(action);
            } else {
                cluster.run.step_until(cluster.run.now() + 100_000);
            }
            lockstep.catch_up(&cluster.run);
        }
        lockstep.assert_nothing_is_owed();
        for (id, value) in values_read(&cluster.run) {
            assert!(lockstep.answers.contains(value), "seed {seed}, {id:?}");
        }
        assert_eq!(violated(&mut cluster.run), None, "seed {seed}");
        tally.add(&cluster.run);
    }
    tally.assert_complete();
}

#[test]
fn random_runs_violate_nothing_and_recover() {
    let mut tally = Tally::default();
    for seed in seeds(15, 10, 2_000) {
        let mut cluster = Disturbed::new(seed);
        for setting in [
            Setting::FastBackUp(seed % 2 == 0),
            Setting::ReadIndex(seed % 5 > 0),
        ] {
            cluster
                .run
                .act(Order::Set(setting).action())
                .expect("it is valid");
        }
        for number in 0..300 {
            // Many unanswered appends to one key would have more orders than the check can try.
            cluster.key = format!("{KEY}{}", number / 10);
            let action = cluster.next_action();
            let _may_be_refused = cluster.run.act(action);
            cluster
                .run
                .advance(cluster.run.now() + cluster.dice.choose(&[0, 10_000, 100_000, 500_000]));
        }
        let has_recovered = cluster.recovers();
        let mut observer = RunObserver::new();
        observer
            .catch_up(cluster.run.trace())
            .expect("nothing is dropped");
        for (promise, verdict) in observer.verdicts() {
            assert!(verdict.is_held(), "seed {seed}: {promise:?} {verdict:?}");
        }
        assert_eq!(observer.undecided(), [], "seed {seed}");
        assert!(has_recovered, "seed {seed}");
        tally.add(&cluster.run);
    }
    tally.assert_complete();
}

/// Hand-made messages can contradict a node's snapshot and its configuration.
#[test]
fn no_hand_made_snapshot_panics_a_node() {
    let mut taken = 0;
    for seed in seeds(10, 20, 500) {
        let mut cluster = Disturbed::new(seed);
        for _ in 0..100 {
            let action = cluster.next_action();
            let Disturbed { run, dice, .. } = &mut cluster;
            let _may_be_refused = run.act(action);
            let from = random_node(dice, run.frame());
            let node = random_node(dice, run.frame());
            let request = match random_request(dice, &run.frame().nodes[node.index()]) {
                Request::RequestVote {
                    term,
                    last_log_index,
                    last_log_term,
                } => Request::InstallSnapshot {
                    term,
                    last_included_index: last_log_index,
                    last_included_term: last_log_term,
                },
                append => append,
            };
            taken += u32::from(
                dice.roll(2) == 0 && run.act(Order::Hand { from, request }.at(node)).is_ok(),
            );
            run.advance(run.now() + dice.choose(&[0, 20_000, 400_000]));
            assert_frame_matches_nodes(run, &format!("seed {seed}"));
        }
        violated(&mut cluster.run);
    }
    assert!(taken > 100, "{taken} taken");
}
