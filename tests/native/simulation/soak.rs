//! Random runs with every kind of fault, under all safety checks.

use std::collections::{BTreeMap, BTreeSet};

use glassraft_base::Role;
use glassraft_lessons::lesson::Lesson;
use glassraft_run::check::RunObserver;
use glassraft_run::soak::{
    FaultPlan, PlanOptions, SoakOptions, check_recovery, shrink, soak as soak_system,
};
use glassraft_run::{Recording, Replay, ReplayTarget, Run, systems};
use glassraft_sample::sample_size;
use glassraft_tests::chaos::{self, XorShift};
use glassraft_tests::{CLIENT_TIMEOUT_US, Lab, get, n, put, trace};
use glassraft_world::promises::{Promise, Verdict};
use glassraft_world::{
    Action, ActionClass, DiskChange, EventId, EventKind, Exercise, Fault, NodeEvent, Setup,
    SystemKind,
};

/// Whether disks keep what they confirm.
#[derive(Clone, Copy, PartialEq)]
enum Disks {
    Honest,
    Lying,
    /// Some nodes lose their disks when they are down.
    Wiped,
}

#[test]
fn safety_properties_hold_under_every_fault_except_of_disks() {
    for seed in 0..sample_size(40, 200) {
        soak(seed, Disks::Honest);
    }
}

/// Redis and ZooKeeper do not promise linearizability, and show it. Consul does not, either, but gives an old answer only in
/// the milliseconds after some changes of the leader: `consul/faults.rs` has such a case.
#[test]
fn every_system_keeps_its_promises() {
    let runs = sample_size(3, 10);
    for system in systems::all() {
        let name = system.name();
        let reports = (0..runs).map(|seed| (seed, soak_system(seed, options(system))));
        let mut leaders = 0;
        let mut anomalies = 0;
        for (seed, report) in reports {
            assert!(
                report.broken.is_none(),
                "{name}, seed {seed}: {:?}",
                report.broken
            );
            leaders += report.elections;
            anomalies += u64::from(report.has_anomaly);
        }
        assert!(leaders > runs, "{name}: {leaders} leaders");
        if system != SystemKind::Consul {
            let is_promised = Promise::Linearizability.is_promised_by(system);
            assert_eq!(anomalies == 0, is_promised, "{name}");
        }
    }
}

#[test]
fn random_runs_draw_every_tolerated_fault_and_no_other() {
    use Fault::*;
    let without_own_raft = [
        CrashInSnapshot,
        EarlyMessage,
        DuplicatedMessage,
        DelayedMessage,
        HeldMessage,
        ForcedElection,
        ChangedTimeout,
        LeadershipTransfer,
        MembershipChange,
        ChangedOptions,
    ];
    for (system, left_out) in [
        (SystemKind::Etcd, vec![CrashInSnapshot]),
        (SystemKind::Raft, vec![LeadershipTransfer, ChangedOptions]),
        (SystemKind::Redis, without_own_raft.to_vec()),
        (SystemKind::ZooKeeper, without_own_raft.to_vec()),
        (
            SystemKind::Consul,
            [&without_own_raft[..], &[ClockJump]].concat(),
        ),
    ] {
        let mut missing = Fault::ALL.to_vec();
        missing.retain(|fault| !left_out.contains(fault));
        for seed in 0..40 {
            for recorded in soak_system(seed, options(system)).recording.actions {
                match ActionClass::of(system, &recorded.action) {
                    ActionClass::Tolerated(drawn) => missing.retain(|fault| *fault != drawn),
                    ActionClass::OutsideModel(fault) => {
                        panic!("{system:?}, seed {seed}: {fault:?}")
                    }
                    ActionClass::NoFault => {}
                }
            }
            if missing.is_empty() {
                break;
            }
        }
        assert_eq!(missing, [], "{system:?}");
    }
}

#[test]
fn random_runs_move_requests_watches_and_leases_to_other_endpoints() {
    let mut missing = vec!["request-moved", "watch-moved", "keep-alive-moved", "/lock/"];
    for seed in (2..82).step_by(4) {
        let recording = soak_system(seed, options(SystemKind::Etcd)).recording;
        let text = trace(&Run::replay(&recording).unwrap());
        missing.retain(|sign| !text.contains(sign));
        if missing.is_empty() {
            return;
        }
    }
    panic!("20 runs did not reach {missing:?}");
}

/// In this run, a paused client's connection breaks between two requests for watchers.
#[test]
fn a_response_that_waited_for_a_paused_client_is_not_judged_by_a_later_request() {
    assert_eq!(soak_system(501_229, options(SystemKind::Etcd)).broken, None);
}

/// In this run, a client with several endpoints has unread responses when its connection breaks, because it is paused.
#[test]
fn a_paused_client_restores_all_of_its_watchers() {
    let report = soak_system(310, SoakOptions::of_system(SystemKind::Etcd, 10_000));
    let standstill = check_recovery(&report.recording).standstill;
    assert_eq!(standstill.map(|found| found.evidence), None);
}

/// In this run, a new leader applies the release of a lock together with the end of its session.
#[test]
fn a_released_lock_has_no_lock_delay() {
    assert_eq!(
        soak_system(501_143, options(SystemKind::Consul)).broken,
        None
    );
}

fn options(system: SystemKind) -> SoakOptions {
    SoakOptions::of_system(system, 20_000)
}

/// Random runs have one to four voters beside learners, go through joint consensus, and crash nodes within 5 ms of an
/// election, of a vote and of a new configuration.
#[test]
fn random_runs_reach_small_clusters_and_crashes_after_changes() {
    let mut missing: BTreeSet<String> = (1..=4).map(beside_learners).collect();
    missing.extend(
        [
            "joint consensus",
            "a crash after an election",
            "a crash after a vote",
            "a crash after a new configuration",
        ]
        .map(str::to_owned),
    );
    for seed in 0..20 {
        if missing.is_empty() {
            return;
        }
        let recording = soak_system(seed, options(SystemKind::Etcd)).recording;
        for reached in situations(recording) {
            missing.remove(&reached);
        }
    }
    panic!("20 runs did not reach {missing:?}");
}

fn beside_learners(voters: usize) -> String {
    format!("voters beside learners: {voters}")
}

/// What happens in a run, in the words of the test above.
fn situations(recording: Recording) -> Vec<String> {
    let mut replay = Replay::new(recording.into(), ReplayTarget::LastAction).expect("a valid run");
    replay.advance(|| false).expect("the run happens again");
    let mut situations = Vec::new();
    let mut changes = BTreeMap::new();
    for (_, event) in replay.run().trace().since(EventId(0)) {
        let EventKind::Node { node, event: inner } = &event.kind else {
            continue;
        };
        let change = match inner {
            NodeEvent::Became { role, .. } if *role == Role::Leader => "an election",
            NodeEvent::Voted { .. } => "a vote",
            NodeEvent::Configured { configuration } => {
                if !configuration.outgoing.is_empty() {
                    situations.push("joint consensus".to_owned());
                }
                if !configuration.learners.is_empty() {
                    situations.push(beside_learners(configuration.voters.len()));
                }
                "a new configuration"
            }
            NodeEvent::Crashed(_) => {
                let recent = changes
                    .iter()
                    .filter(|((of, _), at)| of == node && event.at - **at <= 5_000);
                situations.extend(recent.map(|((_, change), _)| format!("a crash after {change}")));
                continue;
            }
            _ => continue,
        };
        changes.insert((*node, change), event.at);
    }
    situations
}

/// Lying disks lose committed entries after a crash.
#[test]
fn lying_disks_violate_safety_properties() {
    assert_violated(
        Disks::Lying,
        &[
            Promise::ElectionSafety,
            Promise::LeaderCompleteness,
            Promise::StateMachineSafety,
            Promise::PersistentVote,
            Promise::SameRevisions,
            Promise::Durability,
            Promise::Linearizability,
        ],
    );
}

#[test]
fn wiped_disks_violate_safety_properties() {
    let lost = [Promise::LeaderCompleteness, Promise::Durability];
    assert_violated(Disks::Wiped, &lost);
}

/// Asserts that some of 200 runs violate each of these promises.
fn assert_violated(disks: Disks, promises: &[Promise]) {
    let mut held = promises.to_vec();
    for seed in 0..200 {
        let observer = soak(seed, disks);
        held.retain(|property| observer.verdict(*property).is_held());
        if held.is_empty() && !glassraft_sample::is_full() {
            break;
        }
    }
    assert!(held.is_empty(), "no run violates {held:?}");
}

/// Two followers lose an acknowledged write through lying disks, amid many other actions.
#[test]
fn a_broken_promise_is_shrunk_to_the_actions_that_it_needs() {
    let mut lab = Lab::with_leader(3, 8);
    for line in [
        "disk followers lies",
        "etcdctl put a 1",
        "until value a = 1 on all",
    ] {
        let entry = lab.type_line(n(1), line);
        assert_eq!(entry.exit, Some(0), "{line}");
    }
    for number in 0..20 {
        lab.type_line(n(2), &format!("etcdctl put b {number}"));
    }
    let leader = lab.leader();
    lab.type_line(n(1), "kill all");
    lab.run_for(500_000);
    for node in (1..=3).map(n).filter(|node| *node != leader) {
        lab.restart(node);
    }
    lab.type_line(n(1), "until a promise is broken");
    let observer = lab.console.observer();
    let (promise, _) = observer.first_violation().expect("a promise is broken");
    let recording = lab.run.recording();
    let (shrunk, broken) = shrink(recording, promise).expect("the recording breaks the promise");
    assert_eq!(broken.promise, promise);
    assert!(recording.actions.len() > 25);
    assert!(shrunk.actions.len() < 9, "{:#?}", shrunk.actions);
}

/// A run with random faults, crashes, restarts and requests.
fn soak(seed: u64, disks: Disks) -> RunObserver {
    let mut random = XorShift::new(seed);
    let nodes = u8::try_from(random.roll(7)).expect("few") + 1;
    let setup = Setup {
        nodes,
        ..Setup::default()
    };
    let mut run = Run::new(setup, seed).expect("the setup is valid");
    let mut observer = RunObserver::new();
    if disks == Disks::Lying {
        // Every disk lies, until a random fault changes that.
        for node in (1..=nodes).map(n) {
            let change = DiskChange::Lies(true);
            run.act(Action::Disk { node, change })
                .expect("the node exists");
        }
    }
    for number in 0..300 {
        let node = n(u8::try_from(random.roll(nodes.into())).expect("few") + 1);
        let key = format!("k{}", random.roll(7));
        let request = |request| Action::Request {
            node,
            request,
            timeout_us: CLIENT_TIMEOUT_US,
        };
        let action = match random.roll(14) {
            0 | 1 => Action::Crash { node },
            2..=4 => Action::Restart { node },
            5..=7 => request(put(&key, &number.to_string())),
            8 => request(get(&key)),
            _ => chaos::random_fault(random.roll(u64::MAX), run.frame()),
        };
        let change = DiskChange::Lies(true);
        let is_lying_disk = matches!(&action, Action::Disk { change: it, .. } if *it == change);
        if is_lying_disk && disks != Disks::Lying {
            continue;
        }
        if disks == Disks::Wiped && matches!(action, Action::Restart { .. }) && random.roll(3) == 0
        {
            let _refused = run.act(Action::Wipe { node });
        }
        // An action that is impossible at this moment is refused.
        let _refused = run.act(action);
        let until = run.now() + random.roll(700_000);
        let advanced = observer.advance(&mut run, until);
        assert_eq!(advanced, Ok(()), "seed {seed}");
        for (promise, verdict) in observer.verdicts() {
            let is_excused = disks != Disks::Honest;
            if !is_excused && let Verdict::Violated { at, evidence, .. } = verdict {
                let name = promise.name();
                panic!(
                    "seed {seed}: {name} is violated at event {}: {evidence}",
                    at.0
                );
            }
        }
    }
    observer
}

#[test]
fn faults_for_programs_are_a_lesson() {
    for seed in 0..200 {
        let nodes = 1 + u8::try_from(seed % 7).expect("it is small");
        let exercise = Exercise::ALL.get((seed % 8) as usize).copied();
        let has_leader = exercise.is_none() && seed % 2 == 0;
        let plan = FaultPlan::random(
            seed,
            &PlanOptions {
                nodes,
                has_leader,
                exercise,
                ..PlanOptions::default()
            },
        );
        let lesson = Lesson::parse_on(&plan.to_string(), Some(SystemKind::Maelstrom));
        assert!(lesson.is_ok(), "seed {seed}: {lesson:?}\n{plan}");
    }
}
