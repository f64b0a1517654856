//! Random faults while clients write. Every promise is kept, no acknowledged write is lost, and after the last
//! fault all servers agree.

use std::collections::BTreeMap;

use glassraft_base::{NodeId, RequestId};
use glassraft_run::Run;
use glassraft_sample::sample_size;
use glassraft_share::{Start, link};
use glassraft_tests::chaos::Dice;
use glassraft_tests::{n, trace_hash};
use glassraft_world::promises::Promise;
use glassraft_world::{
    Action, ClockChange, DiskChange, DurationRange, EventId, EventKind, Latency, LatencyShape,
    LinkChange, MessageFault, NodeEvent, Outcome, ProgramEvent, Setup, SystemKind, Workload,
};
use glassraft_zookeeper::ZooKeeperContents;

use super::ensemble::Ensemble;

/// The number of runs, and of faults in each.
const RUNS: u64 = 40;
const FAULTS: u64 = 60;

/// How many of the runs are repeated.
const REPEATED: u64 = 3;

/// How long the servers may need to agree after the last fault, in s. The pause between two votes has grown
/// to a minute.
const MAX_RECOVERY_S: u64 = 300;

/// The writes of a run, by what clients and servers say.
#[derive(Default)]
struct Writes {
    /// The number of events read.
    seen: u64,
    logs: BTreeMap<NodeId, BTreeMap<u64, String>>,
    /// The committed changes by their place in the log.
    committed: BTreeMap<u64, String>,
    typed: BTreeMap<RequestId, String>,
    acknowledged: Vec<String>,
}

impl Writes {
    fn read(&mut self, ensemble: &Ensemble) {
        for (event_id, event) in ensemble.run.trace().since(EventId(self.seen)) {
            self.seen = event_id.0 + 1;
            match &event.kind {
                EventKind::Node { node, event } => self.read_node(*node, event),
                EventKind::Program { id, event, .. } => match event {
                    ProgramEvent::Typed(words) => {
                        self.typed.insert(*id, words.join(" "));
                    }
                    ProgramEvent::Printed(output) if output.outcome == Some(Outcome::Done) => {
                        let typed = self.typed.remove(id);
                        let is_write = |line: &String| !line.starts_with("get");
                        self.acknowledged.extend(typed.filter(is_write));
                    }
                    _ => {}
                },
                _ => {}
            }
        }
    }

    fn read_node(&mut self, node: NodeId, event: &NodeEvent) {
        let log = self.logs.entry(node).or_default();
        match event {
            NodeEvent::Appended { entries } => {
                for entry in entries {
                    let command = entry.as_command().expect("an entry is a command");
                    log.insert(entry.index(), command.to_owned());
                }
            }
            NodeEvent::Committed { index } => {
                for (place, command) in log.range(..=*index).rev().take(100) {
                    let known = self.committed.entry(*place);
                    known.or_insert_with(|| command.clone());
                }
            }
            _ => {}
        }
    }
}

/// A fault. The connections of ZooKeeper lose nothing while they last, so messages are dropped rarely.
fn random_fault(dice: &mut Dice, ensemble: &Ensemble, nodes: u8) -> Action {
    let node = n(1 + u8::try_from(dice.roll(nodes.into())).expect("it is small"));
    let other = n(1 + node.number() % nodes);
    match dice.roll(15) {
        0 | 1 => Action::Crash { node },
        2..=4 => Action::Restart { node },
        5 => Action::Pause { node },
        6 | 7 => Action::Resume { node },
        8 => {
            let rest = NodeId::first(nodes).filter(|rest| *rest != node);
            let groups = vec![vec![node], rest.collect()];
            Action::Partition { groups }
        }
        9 | 10 => Action::Heal,
        11 => Action::Disk {
            node,
            change: DiskChange::Sync(DurationRange {
                min_us: 1_000,
                max_us: dice.choose(&[5_000, 1_000_000]),
            }),
        },
        12 => Action::Clock {
            node,
            change: ClockChange::Rate(dice.choose(&[-200_000, 0, 500_000])),
        },
        13 => Action::Link {
            from: node,
            to: other,
            change: LinkChange::Latency(Latency {
                min_us: 1_000,
                max_us: dice.choose(&[3_000, 400_000]),
                shape: LatencyShape::Even,
            }),
        },
        _ => {
            let trace = ensemble.run.trace();
            let events = trace.since(EventId(trace.len().saturating_sub(200)));
            let mut sent = events.filter(|(_, event)| matches!(event.kind, EventKind::Sent { .. }));
            Action::Message {
                sent: sent.next_back().map_or(EventId(0), |(id, _)| id),
                fault: MessageFault::Drop,
            }
        }
    }
}

/// Ends all faults.
fn recover(ensemble: &mut Ensemble, nodes: u8) {
    ensemble.act(Action::Heal);
    for node in NodeId::first(nodes) {
        // The fault may not have happened.
        for action in [Action::Resume { node }, Action::Restart { node }] {
            let _refused = ensemble.run.act(action);
        }
    }
    ensemble.act(Action::Workload {
        workload: Workload::default(),
    });
}

/// Checks that frames show the same log for all servers, as far as each of them still has it.
fn check_frames(ensemble: &Ensemble, seed: u64) {
    let nodes = &ensemble.run.frame().nodes;
    for node in nodes {
        assert_eq!(node.last_index(), nodes[0].last_index(), "seed {seed}");
        assert_eq!(node.synced, node.last_index(), "seed {seed}");
        for index in node.first_index.max(nodes[0].first_index)..=node.last_index() {
            assert_eq!(node.entry(index), nodes[0].entry(index), "seed {seed}");
        }
    }
}

/// Repeats a run from its link, and compares all events.
fn check_link(run: &Run, seed: u64) {
    let link = link::encode(run.recording()).expect("the recording fits a link");
    let recording = link::decode(&link, Start::default()).expect("the link is valid");
    let mut again = Run::replay(&recording).expect("the recording is valid");
    again.advance(run.now());
    assert_eq!(trace_hash(&again), trace_hash(run), "seed {seed}");
}

/// Whether all servers take clients and have the same nodes. The sessions of the clients have expired by then.
fn agree(ensemble: &Ensemble) -> bool {
    let nodes = &ensemble.run.frame().nodes;
    let contents = nodes.iter().map(|node| {
        let contents = node.contents.as_ref();
        contents.and_then(|contents| contents.get::<ZooKeeperContents>())
    });
    let all: Vec<&ZooKeeperContents> = contents.flatten().collect();
    // A leader counts its epoch as a change, so the last change may differ.
    let has_same = |one: &ZooKeeperContents| {
        one.tree.iter().eq(all[0].tree.iter()) && one.tree.sessions().next().is_none()
    };
    all.iter().all(|one| one.is_serving && has_same(one))
}

#[test]
fn random_faults_break_no_promise() {
    let runs = sample_size(10, RUNS);
    let mut acknowledged = 0;
    for seed in 0..runs {
        let mut dice = Dice::new(seed);
        let mut setup = Setup::of_system(SystemKind::ZooKeeper);
        setup.nodes = dice.choose(&[3, 3, 5]);
        let nodes = setup.nodes;
        let mut ensemble = Ensemble::with_setup(setup, seed);
        let mut writes = Writes::default();
        ensemble.act(Action::Workload {
            workload: Workload {
                clients: 6,
                read_percent: 20,
                ..Workload::default()
            },
        });
        for _ in 0..FAULTS {
            ensemble.run_for(dice.roll(4_000));
            writes.read(&ensemble);
            let fault = random_fault(&mut dice, &ensemble, nodes);
            // A fault that is impossible at this moment is refused.
            let _refused = ensemble.run.act(fault);
        }
        recover(&mut ensemble, nodes);
        let mut recovery_s = 0;
        while !agree(&ensemble) {
            assert!(recovery_s < MAX_RECOVERY_S, "seed {seed}: no agreement");
            ensemble.run_for(1_000);
            writes.read(&ensemble);
            recovery_s += 1;
        }
        // A slow disk ends its last write.
        ensemble.run_for(3_000);
        check_frames(&ensemble, seed);
        if seed < REPEATED {
            check_link(&ensemble.run, seed);
        }
        for promise in Promise::of_system(SystemKind::ZooKeeper) {
            let verdict = ensemble.observer.verdict(*promise);
            let is_made = promise.is_promised_by(SystemKind::ZooKeeper);
            assert!(!is_made || verdict.is_held(), "seed {seed}: {verdict:?}");
        }
        for write in &writes.acknowledged {
            let mut committed = writes.committed.values();
            assert!(
                committed.any(|command| command == write),
                "seed {seed}: `{write}' is lost"
            );
        }
        acknowledged += writes.acknowledged.len();
    }
    assert!(
        acknowledged as u64 > 125 * runs,
        "only {acknowledged} writes"
    );
}
