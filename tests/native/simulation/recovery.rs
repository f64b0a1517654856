//! Once the faults stop, a majority makes progress, also in the middle of a membership change.

use glassraft_base::Behaviour;
use glassraft_run::Run;
use glassraft_run::soak::{SoakOptions, check_recovery, soak};
use glassraft_tests::{Lab, n, printed};
use glassraft_world::{Setup, SystemKind};

/// The last behaviour in which a joining node ignored candidates.
const BEFORE: Behaviour = Behaviour(8);

/// Types lines, all of which have to succeed, in a cluster of three that n2 leads.
fn played(behaviour: Behaviour, seed: u64, lines: &[&str]) -> Lab {
    let setup = Setup {
        nodes: 3,
        behaviour,
        ..Setup::default()
    };
    let mut lab = Lab::with_setup(setup, seed);
    for line in ["campaign n2", "run 6s", "expect leader n2"]
        .iter()
        .chain(lines)
    {
        let entry = lab.type_line(n(1), line);
        assert_eq!(
            entry.exit,
            Some(0),
            "seed {seed}, {line}: {}",
            printed(&entry)
        );
    }
    lab
}

/// Asserts that a write succeeds after these lines, and that it fails in a run that was recorded earlier.
fn assert_recovers_only_now(lines: &[&str]) {
    for seed in 1..=3 {
        let writes = [Behaviour::PRESENT, BEFORE].map(|behaviour| {
            let mut lab = played(behaviour, seed, lines);
            lab.run_for(15_000_000);
            lab.type_line(n(1), "etcdctl put a 1").exit == Some(0)
        });
        assert_eq!(writes, [true, false], "seed {seed}: {lines:?}");
    }
}

/// n4 has heard from the leader, but does not know yet that it is a member.
#[test]
fn a_joining_node_votes() {
    for change in [
        "member add n4",
        "reconfigure n1 n2 n3 n4",
        "reconfigure n1 n2 n4",
    ] {
        assert_recovers_only_now(&["join n4", "cut n4 > n2", change, "run 1s", "kill n2"]);
    }
}

/// The learner has received no entry, so it knows neither that it was added nor that it was promoted.
#[test]
fn a_promoted_learner_votes() {
    assert_recovers_only_now(&[
        "join n4",
        "cut n4 > n2",
        "member add n4 --learner",
        "run 1s",
        "reconfigure n1 n2 n3 n4",
        "run 1s",
        "kill n2",
    ]);
}

/// The new n3 finds its number among the first voters, although it may not stand in place of its predecessor.
#[test]
fn a_machine_that_replaces_a_removed_one_votes() {
    assert_recovers_only_now(&[
        "reconfigure n1 n2",
        "run 2s",
        "join n3",
        "cut n3 > n2",
        "reconfigure n1 n2 n3",
        "run 1s",
        "kill n2",
    ]);
}

/// With its empty log, n4 knows only the first n3. Its responses reach the new n3 all the same.
#[test]
fn a_joining_node_follows_a_leader_that_replaces_a_first_member() {
    assert_recovers_only_now(&[
        "reconfigure n1 n2",
        "run 2s",
        "join n3",
        "reconfigure n1 n2 n3",
        "run 2s",
        "transfer n3",
        "until leader n3",
        "run 1s",
        "join n4",
        "reconfigure n1 n2 n3 n4",
        "run 2s",
        "kill n2",
    ]);
}

/// The run itself has no fault, so the check has to find the moment at which the leader must be lost.
#[test]
fn the_check_finds_a_joining_node_that_does_not_vote() {
    let standstill = |behaviour| {
        (1..=4).find_map(|seed| {
            let lines = ["join n4", "member add n4", "run 2s", "etcdctl put a 1"];
            check_recovery(played(behaviour, seed, &lines).run.recording()).standstill
        })
    };
    let stuck = standstill(BEFORE).expect("the majority is stuck");
    let replayed = Run::replay(&stuck.recording).expect("the recording is valid");
    assert!(replayed.now() >= stuck.time + 600_000_000);
    assert_eq!(
        stuck.evidence,
        "a connected majority (n1, n3, n4) elected no leader in the 600 s after the faults had stopped"
    );
    assert_eq!(
        standstill(Behaviour::PRESENT).map(|found| found.evidence),
        None
    );
}

/// n1 never learns that the removal of n2 is committed, so it waits for the vote of n2, as it would in etcd.
#[test]
fn the_check_excuses_a_voter_that_needs_a_removed_member() {
    let lines = [
        "reconfigure n1 n2",
        "run 2s",
        "disk n1 sync 200ms..200ms",
        "reconfigure n1",
        "run 190ms",
        "cut n2 > n1",
        "run 2s",
        "heal",
    ];
    let report = check_recovery(played(Behaviour::PRESENT, 1, &lines).run.recording());
    assert!(
        report.excused > 0 && report.standstill.is_none(),
        "{report:?}"
    );
}

/// Only a change of the members can excuse a majority.
#[test]
fn random_runs_recover() {
    for system in [
        SystemKind::Etcd,
        SystemKind::Raft,
        SystemKind::Consul,
        SystemKind::ZooKeeper,
    ] {
        for seed in 0..5 {
            let report =
                check_recovery(&soak(seed, SoakOptions::of_system(system, 3_000)).recording);
            let case = format!("{}, seed {seed}", system.name());
            assert_eq!(
                report.standstill.map(|found| found.evidence),
                None,
                "{case}"
            );
            assert!(report.recovered > 0, "{case}");
            assert!(report.excused == 0 || system == SystemKind::Etcd, "{case}");
        }
    }
}
