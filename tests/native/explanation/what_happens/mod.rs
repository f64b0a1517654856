//! The questions of a class, and the timeouts and changes of members that they rely on.

mod members;
mod outcomes;
mod timeouts;

use std::collections::BTreeSet;

use glassraft_base::NodeId;
use glassraft_lessons::questions::{Arrangement, WhatIf, first_key, offered};
use glassraft_run::{Run, systems};
use glassraft_sample::sample;
use glassraft_tests::{Lab, n};
use glassraft_world::{Setup, SystemKind};

const SYSTEMS: [SystemKind; 2] = [SystemKind::Etcd, SystemKind::Raft];

fn cluster(system: SystemKind, nodes: u8, seed: u64) -> Lab {
    let setup = Setup {
        nodes,
        ..Setup::of_system(system)
    };
    Lab::with_setup(setup, seed)
}

fn type_lines(lab: &mut Lab, lines: &str) {
    for line in lines.split("; ") {
        let entry = lab.type_line(n(1), line);
        assert_eq!(entry.exit, Some(0), "{entry:?}");
    }
}

fn offers(run: &Run) -> Vec<WhatIf> {
    offered(run.frame(), run.setup())
}

fn ask(run: &mut Run, question: WhatIf) {
    let played = Arrangement::Question(question).play(run);
    assert!(played.is_ok(), "{question:?}: {played:?}");
}

/// Asks each question that is offered at the end of a run, in a copy of its own, and returns the complaints.
fn complaints(run: &Run) -> Vec<String> {
    let setup = run.setup();
    let seed = run.recording().seed;
    let complaint = |question| {
        let mut copy = Run::replay(run.recording()).expect("it was recorded");
        copy.advance(run.now());
        let what = outcomes::check(question, &mut copy).err()?;
        let system = setup.system;
        let nodes = setup.nodes;
        Some(format!(
            "{question:?}, {system:?}, {nodes} nodes, seed {seed}: {what}"
        ))
    };
    offers(run).into_iter().filter_map(complaint).collect()
}

#[test]
fn a_healthy_cluster_offers_every_question_and_each_brings_about_what_it_names() {
    let mut found = Vec::new();
    for seed in sample(2, 0..50_u8) {
        for system in SYSTEMS {
            let mut lab = cluster(system, [5, 3, 4, 9, 6][usize::from(seed % 5)], seed.into());
            lab.run_for(u64::from(seed) * 70_000);
            // The first four end a fault.
            assert_eq!(offers(&lab.run), WhatIf::ALL[4..]);
            found.extend(complaints(&lab.run));
        }
    }
    assert!(found.is_empty(), "{found:#?}");
}

#[test]
fn each_question_that_is_offered_after_a_fault_brings_about_what_it_names() {
    let faults = [
        "kill leader",
        "kill n1",
        "pause leader",
        "cut leader",
        "kill all; restart all",
        "link all latency 2ms..8ms",
        "election-timeout all 2s..3s",
        "link all loss 20%",
        "clients 2",
        "disk n1 slow",
        "run 1ms",
    ];
    let mut found = Vec::new();
    for seed in sample(6, 0..99_u8) {
        for system in SYSTEMS {
            let mut lab = cluster(system, seed % 9 + 1, seed.into());
            type_lines(&mut lab, "until leader; run 1s");
            type_lines(&mut lab, faults[usize::from(seed) % faults.len()]);
            lab.run_for(u64::from(seed % 4) * 600_000);
            found.extend(complaints(&lab.run));
        }
    }
    assert!(found.is_empty(), "{found:#?}");
}

#[test]
fn each_question_that_is_offered_after_earlier_ones_brings_about_what_it_names() {
    let mut found = Vec::new();
    for seed in sample(4, 0..66_u8) {
        for system in SYSTEMS {
            let mut lab = cluster(system, [5, 3, 4, 7, 5][usize::from(seed % 5)], seed.into());
            for round in 0..=usize::from(seed / 22) {
                let all = offers(&lab.run);
                ask(
                    &mut lab.run,
                    all[usize::from(seed) * (1 + 6 * round) % all.len()],
                );
                lab.run_for(u64::from(seed % 3) * 900_000 + 400_000);
            }
            found.extend(complaints(&lab.run));
        }
    }
    assert!(found.is_empty(), "{found:#?}");
}

#[test]
fn the_offers_stay_the_same_while_the_run_plays() {
    for system in SYSTEMS {
        for fault in [
            "kill leader",
            "partition minority",
            "election-timeout all 150ms..300ms",
            "clients 3",
        ] {
            let mut lab = cluster(system, 5, 7);
            type_lines(&mut lab, &format!("until leader; {fault}"));
            let mut seen = BTreeSet::new();
            while lab.run.step_until(8_000_000).is_some() {
                seen.insert(offers(&lab.run));
            }
            assert_eq!(seen.len(), 1, "{system:?}, {fault}");
        }
    }
}

/// A cluster of any system long after a question, with its leader before.
fn long_after(system: SystemKind, questions: &[WhatIf]) -> (Run, NodeId) {
    let mut lab = Lab::with_setup(Setup::of_system(system), 7);
    type_lines(&mut lab, "until leader; sleep 4");
    let leader = lab.leader();
    for question in questions {
        ask(&mut lab.run, *question);
        lab.run_for(40_000_000);
    }
    (lab.run, leader)
}

fn replicas(run: &Run) -> usize {
    let key = first_key(run.setup().system);
    let nodes = &run.frame().nodes;
    nodes
        .iter()
        .filter(|node| node.value(key).is_some())
        .count()
}

#[test]
fn every_system_replaces_a_slow_leader() {
    for system in systems::all() {
        let (run, old) = long_after(system, &[WhatIf::SlowLeader]);
        assert!(
            run.frame().leader().is_some_and(|new| new.node != old),
            "{system:?}"
        );
    }
}

#[test]
fn only_redis_loses_the_write_of_a_leader_that_crashes_after_its_ok() {
    for system in [
        SystemKind::Etcd,
        SystemKind::Redis,
        SystemKind::ZooKeeper,
        SystemKind::Consul,
    ] {
        let (run, _) = long_after(system, &[WhatIf::CrashAfterOk]);
        assert_eq!(
            replicas(&run) == 0,
            system == SystemKind::Redis,
            "{system:?}"
        );
    }
}

#[test]
fn all_that_restart_at_once_have_their_value_again() {
    for system in [SystemKind::ZooKeeper, SystemKind::Consul] {
        let (run, _) = long_after(
            system,
            &[WhatIf::CrashAfterOk, WhatIf::Heal, WhatIf::AllRestart],
        );
        assert_eq!(replicas(&run), run.frame().nodes.len(), "{system:?}");
    }
}
