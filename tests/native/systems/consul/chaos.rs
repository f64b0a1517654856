//! Random faults while clients write and read.

use std::collections::BTreeMap;
use std::collections::btree_map::Entry;

use glassraft_base::{Micros, NodeId, RequestId};
use glassraft_sample::{sample, sample_size};
use glassraft_tests::chaos::{Dice, random_action};
use glassraft_tests::{Lab, n};
use glassraft_world::promises::Promise;
use glassraft_world::{Action, DurationRange, ProgramAction, Workload};

use super::lab::{SECOND, assert_promises, cluster, contents, isolate, send, succeed};

/// How long a client waits for an answer.
const PATIENCE: Micros = 3 * SECOND;

/// Something that happens to a cluster of three.
fn random_fault(dice: &mut Dice) -> Action {
    let node = n(u8::try_from(dice.roll(3) + 1).expect("it is small"));
    let others = NodeId::first(3).filter(|other| *other != node).collect();
    match dice.roll(8) {
        0 => Action::Crash { node },
        1 | 2 => Action::Restart { node },
        3 => Action::Pause { node },
        4 | 5 => Action::Resume { node },
        6 => Action::Partition {
            groups: vec![vec![node], others],
        },
        _ => Action::Heal,
    }
}

/// Ends all faults, and waits until the servers are one cluster again.
fn repair(lab: &mut Lab) {
    for node in NodeId::first(3) {
        // What is impossible is not needed.
        for action in [Action::Resume { node }, Action::Restart { node }] {
            let _refused = lab.run.act(action);
        }
    }
    lab.act(Action::Heal);
    lab.run_for(200 * SECOND);
}

/// Clients that write and read three keys at all nodes.
#[derive(Default)]
struct Clients {
    /// The commands without an answer, with their starts.
    running: Vec<(RequestId, Micros)>,
    commands: u64,
}

impl Clients {
    /// Lets time pass. A command that takes too long is given up, so a paused node always has new ones.
    fn run(&mut self, lab: &mut Lab, dice: &mut Dice, span: Micros) {
        let end = lab.run.now() + span;
        while lab.run.now() < end {
            lab.run_for(dice.roll(SECOND / 2));
            lab.console.poll(&mut lab.run);
            self.running
                .retain(|(id, _)| lab.run.frame().programs.contains_key(id));
            let late = lab.run.now().saturating_sub(PATIENCE);
            for (id, _) in self.running.iter().filter(|(_, began)| *began < late) {
                send(lab, *id, ProgramAction::Kill);
            }
            self.start_command(lab, dice);
        }
    }

    fn start_command(&mut self, lab: &mut Lab, dice: &mut Dice) {
        let node = n(u8::try_from(dice.roll(3) + 1).expect("it is small"));
        let key = dice.roll(3);
        self.commands += 1;
        let line = match dice.roll(2) {
            0 => format!("consul kv put {key} {}", self.commands),
            _ => {
                let port = 8499 + u16::from(node.number());
                format!("curl http://127.0.0.1:{port}/v1/kv/{key}?consistent&raw")
            }
        };
        let words = line.split(' ').map(str::to_owned).collect();
        let id = lab
            .act(Action::StartProgram { node, words })
            .expect("a program has a number");
        self.running.push((id, lab.run.now()));
    }
}

/// Crashes, pauses or cuts off a node, mostly the leader. Returns what ends the fault.
fn disturb(lab: &mut Lab, dice: &mut Dice) -> Action {
    let leader = lab.run.frame().leader().map(|leader| leader.node);
    let any = n(u8::try_from(dice.roll(3) + 1).expect("it is small"));
    let node = leader.filter(|_| dice.roll(3) > 0).unwrap_or(any);
    match dice.roll(3) {
        0 => {
            lab.crash(node);
            Action::Restart { node }
        }
        1 => {
            lab.act(Action::Pause { node });
            Action::Resume { node }
        }
        _ => {
            isolate(lab, node);
            Action::Heal
        }
    }
}

#[test]
fn consistent_reads_and_writes_are_linearizable_under_faults() {
    for seed in sample(4, 1..=30) {
        let mut lab = cluster(3, seed);
        let mut dice = Dice::new(seed);
        let mut clients = Clients::default();
        for _ in 0..6 {
            let end = disturb(&mut lab, &mut dice);
            let span = dice.roll(40) * SECOND;
            clients.run(&mut lab, &mut dice, span);
            lab.act(end);
            let rest = dice.roll(20) * SECOND;
            clients.run(&mut lab, &mut dice, rest);
        }
        repair(&mut lab);
        assert_promises(&mut lab);
        let verdict = lab.console.observer().verdict(Promise::Linearizability);
        assert!(verdict.is_held(), "seed {seed}: {verdict:?}");
        let mut states = NodeId::first(3).map(|node| &contents(&lab.run, node).state);
        let first = states.next().expect("n1");
        assert!(states.all(|state| state == first), "seed {seed}");
    }
}

/// Each key is written by one client, so its last acknowledged value or a later one must be there.
#[test]
fn no_acknowledged_write_is_lost() {
    for seed in 1..=sample_size(4, 10) {
        let mut lab = cluster(3, seed);
        let mut dice = Dice::new(seed);
        let mut acknowledged: BTreeMap<NodeId, u64> = BTreeMap::new();
        let mut running: BTreeMap<NodeId, (RequestId, u64)> = BTreeMap::new();
        for count in 1..=300 {
            lab.run_for(dice.roll(SECOND));
            for (node, (id, value)) in running.clone() {
                let update = lab.run.take_program_update(id).unwrap_or_default();
                if update.exit == Some(0) {
                    acknowledged.insert(node, value);
                }
                if update.exit.is_some() {
                    running.remove(&node);
                }
            }
            for node in NodeId::first(3) {
                if let Entry::Vacant(idle) = running.entry(node) {
                    let words = ["consul", "kv", "put", &node.to_string(), &count.to_string()]
                        .map(str::to_owned)
                        .to_vec();
                    let id = lab.act(Action::StartProgram { node, words });
                    idle.insert((id.expect("a program has a number"), count));
                }
            }
            if dice.roll(15) == 0 {
                let _refused = lab.run.act(random_fault(&mut dice));
            }
        }
        repair(&mut lab);
        assert!(!acknowledged.is_empty());
        for (node, value) in acknowledged {
            let found: u64 = succeed(&mut lab, n(1), &format!("consul kv get {node}"))
                .parse()
                .expect("a number was written");
            assert!(
                found >= value,
                "seed {seed}: {node} is {found}, not {value}"
            );
        }
        assert_promises(&mut lab);
    }
}

/// Random actions of all kinds, among them disks that lie or are wiped, which no promise survives.
#[test]
fn no_fault_stops_the_simulation() {
    for seed in 1..=sample_size(12, 40) {
        let mut lab = cluster(3 + 2 * u8::try_from(seed % 2).expect("it is small"), seed);
        let mut dice = Dice::new(seed);
        for _ in 0..200 {
            let workload = Workload {
                clients: 3,
                ..Workload::default()
            };
            let _refused = lab.run.act(Action::Workload { workload });
            lab.run_for(dice.roll(SECOND));
            for _ in 0..dice.roll(3) {
                let action = random_action(dice.draw(), lab.run.frame());
                let _impossible = lab.run.act(action);
            }
        }
    }
}

#[test]
fn the_clients_of_the_workload_use_all_servers() {
    let mut lab = cluster(3, 1);
    lab.act(Action::Workload {
        workload: Workload {
            clients: 5,
            think: DurationRange {
                min_us: 10_000,
                max_us: 100_000,
            },
            ..Workload::default()
        },
    });
    lab.run_for(20 * SECOND);
    assert_promises(&mut lab);
    assert!(lab.console.observer().history.operations().count() > 500);
    let verdict = lab.console.observer().verdict(Promise::Linearizability);
    assert!(verdict.is_held(), "{verdict:?}");
}
