//! The futures of a moment.

use std::collections::BTreeSet;

use glassraft_experiments::Sample;
use glassraft_explanation::story::Stories;
use glassraft_futures::{Futures, FuturesQuestion, Group, Outcome, Safety, tally};
use glassraft_run::Run;
use glassraft_share::{Start, link};
use glassraft_tests::{Lab, n};
use glassraft_world::{Action, Setup, SystemKind};

const SYSTEMS: [SystemKind; 2] = [SystemKind::Etcd, SystemKind::Raft];

/// A cluster that n1 leads.
fn cluster(system: SystemKind, nodes: u8, seed: u64) -> Lab {
    let mut setup = Setup::of_system(system);
    setup.nodes = nodes;
    let mut lab = Lab::with_setup(setup, seed);
    lab.act(Action::Campaign { node: n(1) });
    lab.run_for(800_000);
    lab
}

fn write(lab: &mut Lab, node: u8) {
    let is_etcd = lab.run.setup().system == SystemKind::Etcd;
    let typed = if is_etcd {
        "etcdctl put x dune"
    } else {
        "kv put x dune"
    };
    lab.type_line_without_waiting(n(node), typed);
}

/// Asks the first question that is offered, and checks each example on the run that its link opens.
fn ask(run: &Run, size: u32) -> (Vec<Group>, Option<Safety>) {
    let mut stories = Stories::new(run);
    let events = run.trace().len();
    stories.read(run, events);
    let question =
        FuturesQuestion::offered(run, run.frame(), stories.at(events).as_ref()).remove(0);
    let points = stories.survival().near(events);
    let safety = question.write().map(|it| Safety::of(it, run, &points));
    let futures = Futures::new(run, question.clone()).expect("it was offered");
    let mut sample = Sample::new(size);
    sample.advance(&futures, || false);
    let groups = tally(sample.measures());
    for group in &groups {
        let mut opened = through_link(run, futures.actions(group.number));
        opened.advance(run.now() + group.example.span_us);
        let leader = opened.frame().leader();
        assert_eq!(leader.map(|it| (it.node, it.term)), group.example.leader);
        let outcome = group.example.outcome;
        if let Some((asked, leader)) = question.write().zip(leader) {
            if !is_kept(outcome) {
                assert_eq!(leader.value("x").is_some(), outcome == Outcome::Resent);
            }
            if let Some(entry) = &asked.entry {
                assert_eq!(leader.entry(entry.index()) == Some(entry), is_kept(outcome));
            }
        }
    }
    (groups, safety)
}

fn through_link(run: &Run, actions: Vec<Action>) -> Run {
    let mut recording = run.recording().clone();
    let step = run.steps();
    let at = run.now();
    let recorded = |action| glassraft_run::RecordedAction { step, at, action };
    recording.actions.extend(actions.into_iter().map(recorded));
    let fragment = link::encode(&recording).expect("it is short");
    let default = Start {
        system: SystemKind::Etcd,
        nodes: 3,
        seed: 0,
    };
    let decoded = link::decode(&fragment, default).expect("it is a link");
    Run::replay(&decoded).expect("it has happened")
}

fn is_kept(outcome: Outcome) -> bool {
    matches!(outcome, Outcome::Survived | Outcome::Held)
}

fn progress(run: &Run) -> u64 {
    let nodes = run.frame().nodes.iter();
    nodes
        .map(|it| it.last_index() + it.synced + it.commit)
        .sum()
}

fn outcomes(groups: &[Group]) -> Vec<Outcome> {
    groups.iter().map(|it| it.example.outcome).collect()
}

/// Every step of a write is asked about, with the leader in reach of all nodes, a bare majority or a minority.
#[test]
fn no_future_loses_a_safe_write_and_each_example_ends_as_counted() {
    for system in SYSTEMS {
        let mut seen = BTreeSet::new();
        let mut safeties = Vec::new();
        for (nodes, reached, client) in [(3, 3, 1), (3, 2, 2), (4, 2, 1), (5, 2, 2), (5, 3, 1)] {
            let mut lab = cluster(system, nodes, reached.into());
            let groups = vec![(1..=reached).map(n).collect(), (2..=nodes).map(n).collect()];
            lab.act(Action::Partition { groups });
            write(&mut lab, client);
            let until = lab.run.now() + 600_000;
            while lab.run.now() < until {
                let (counted, safety) = ask(&lab.run, 12);
                if safety.as_ref().is_some_and(Safety::is_safe) {
                    assert!(
                        outcomes(&counted).into_iter().all(is_kept),
                        "{system:?}: {counted:?}"
                    );
                }
                seen.extend(outcomes(&counted));
                safeties.extend(safety);
                let before = progress(&lab.run);
                while progress(&lab.run) == before && lab.run.step_until(until).is_some() {}
            }
        }
        let loss = if system == SystemKind::Etcd {
            Outcome::Lost
        } else {
            Outcome::Resent
        };
        assert!(
            seen.contains(&loss) && !seen.contains(&Outcome::Undecided),
            "{system:?}: {seen:?}"
        );
        for stage in [
            Safety::Exposed(vec![n(3), n(4), n(5)]),
            Safety::PastNoReturn,
            Safety::Committed,
        ] {
            assert!(safeties.contains(&stage), "{system:?}: {stage:?}");
        }
    }
}

#[test]
fn futures_without_a_majority_are_counted_as_undecided() {
    for system in SYSTEMS {
        let mut lab = cluster(system, 3, 1);
        lab.crash(n(3));
        write(&mut lab, 1);
        lab.run_for(600_000);
        let (groups, safety) = ask(&lab.run, 10);
        assert_eq!(outcomes(&groups), [Outcome::Undecided]);
        assert_eq!((groups[0].count, safety), (10, Some(Safety::Committed)));
    }
}

/// The timeouts that the followers have already drawn do not settle the election, unless the user has chosen them.
#[test]
fn any_follower_can_win_unless_its_timeout_is_given() {
    for system in SYSTEMS {
        for timeouts in ["show", "election-timeout all 500ms..900ms"] {
            let mut lab = cluster(system, 5, 7);
            lab.type_line(n(1), timeouts);
            lab.crash(n(1));
            lab.run_for(300_000);
            let all = [2, 3, 4, 5].map(|number| Outcome::Won(n(number)));
            assert_eq!(outcomes(&ask(&lab.run, 60).0), all);
        }
        let mut lab = cluster(system, 3, 7);
        for (node, ticks) in [(n(2), 19), (n(3), 13)] {
            lab.act(Action::ElectionTimeout { node, ticks });
        }
        lab.crash(n(1));
        assert_eq!(outcomes(&ask(&lab.run, 20).0), [Outcome::Won(n(3))]);
    }
}
