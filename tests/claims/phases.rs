//! While a run plays, its captions depend on the run alone, are true, and never fall behind the picture.

use glassraft_base::{NodeId, Role};
use glassraft_explanation::quorum::has_quorum;
use glassraft_explanation::story::{Phase, Rank, Stage};
use glassraft_run::{Frame, NodeFrame, Run};
use glassraft_world::{Setup, SystemKind};
use rand::{Rng, SeedableRng};
use rand_pcg::Pcg64;

use crate::model::Speed;
use crate::session::Store;
use crate::texts::Voice;
use crate::words::systems::{first_key, write_line};

use super::endings::{SYSTEMS, action, caption};
use super::moment::named_entry;
use super::played::{Findings, check_shown};
use super::{conclude, sampled_seeds};

const FAST_FRAME_MS: f64 = 1_000.0 / 60.0;
const FRAME_MS: f64 = 50.0;
const SLOW_FRAME_MS: f64 = 200.0;

/// A caption, with how long it has stayed and for how much of that time the run has stood still.
#[derive(Debug)]
struct Seen {
    text: String,
    stage: Option<Stage>,
    ms: f64,
    frozen_ms: f64,
}

/// Plays until a condition holds.
fn watch(store: &Store, frame_ms: f64, is_done: impl Fn() -> bool) -> Vec<Seen> {
    let mut seen: Vec<Seen> = Vec::new();
    store.play_still(0.0);
    loop {
        let (view, text) = (store.view(), caption(store));
        if seen.last().is_none_or(|last| last.text != text) {
            seen.push(Seen {
                text,
                stage: view.phase().map(|phase| phase.stage),
                ms: 0.0,
                frozen_ms: 0.0,
            });
        }
        if is_done() {
            return seen;
        }
        store.play_still(frame_ms);
        let last = seen.last_mut().expect("one was added");
        last.ms += frame_ms;
        last.frozen_ms += if store.view().now == view.now {
            frame_ms
        } else {
            0.0
        };
        assert!(total_ms(&seen) < 900_000.0, "{seen:#?}");
    }
}

fn total_ms(seen: &[Seen]) -> f64 {
    seen.iter().map(|it| it.ms).sum()
}

fn stages(seen: &[Seen]) -> Vec<Stage> {
    seen.iter().filter_map(|it| it.stage).collect()
}

fn at_rest(system: SystemKind, nodes: u8, seed: u64) -> Store {
    let store = Store::stepping_through(system, nodes, seed);
    store.skip_still();
    store
}

fn leader(store: &Store) -> NodeId {
    store.view().frame.leader().expect("there is one").node
}

/// Types a line at the leader, and plays up to its outcome.
fn story(store: &Store, line: &str, frame_ms: f64) -> Vec<Seen> {
    store.type_still(leader(store), line);
    watch(store, frame_ms, || store.view().outcome().is_some())
}

fn assert_keeps_moving(seen: &[Seen], case: &str) {
    assert!(
        seen.iter().map(|it| it.frozen_ms).sum::<f64>() < 0.15 * total_ms(seen),
        "{case}"
    );
}

#[test]
fn a_plain_write_has_five_phases_and_takes_at_most_15_s() {
    for (system, seed) in (0..10).flat_map(|seed| SYSTEMS.map(|system| (system, seed))) {
        let seen = story(
            &at_rest(system, 5, seed),
            &write_line(system, first_key(system), "ubik", true),
            FRAME_MS,
        );
        let case = format!(
            "{system:?}, seed {seed}, {:.0} ms: {seen:.0?}",
            total_ms(&seen)
        );
        println!("{case}");
        assert_eq!(
            stages(&seen),
            [
                Stage::Request,
                Stage::Copies,
                Stage::Majority,
                Stage::Answer,
                Stage::Catalogs
            ],
            "{case}"
        );
        assert!(
            seen.len() == 5
                && case.matches("committed").count() == 1
                && total_ms(&seen) <= 15_000.0,
            "{case}"
        );
        assert_keeps_moving(&seen, &case);
    }
}

#[test]
fn a_plain_failover_has_six_phases_within_25_s_and_the_pace_does_not_change_the_run() {
    let mut plain = 0;
    for (system, seed) in (0..12).flat_map(|seed| SYSTEMS.map(|system| (system, seed))) {
        let [played, skipped] = [(); 2].map(|()| at_rest(system, 5, seed));
        let seen = story(&played, "kill leader", FRAME_MS);
        let case = format!(
            "{system:?}, seed {seed}, {:.0} ms: {seen:.0?}",
            total_ms(&seen)
        );
        println!("{case}");
        if case.matches("Some(Candidate)").count() == 1 {
            plain += 1;
            assert_eq!(
                stages(&seen),
                [
                    Stage::Crash,
                    Stage::Timers,
                    Stage::Candidate,
                    Stage::Votes,
                    Stage::Winner
                ],
                "{case}"
            );
            assert!(
                total_ms(&seen) <= 25_000.0 && seen[1].ms >= 3_000.0,
                "{case}"
            );
            assert_keeps_moving(&seen, &case);
        }
        assert!(!case.contains("no-op"), "{case}");
        skipped.type_still(leader(&skipped), "kill leader");
        skipped.skip_still();
        (0..40).for_each(|_| played.play_still(100.0));
        assert_eq!(played.view().outcome(), skipped.view().outcome(), "{case}");
    }
    assert!(plain >= 12, "{plain}");
}

#[test]
fn a_faster_speed_drops_whole_phases_and_a_pause_keeps_the_caption() {
    let store = at_rest(SystemKind::Etcd, 5, 7);
    store.set_still_speed(Speed::Fast);
    assert_eq!(
        stages(&story(&store, "kill leader", FRAME_MS)),
        [Stage::Crash, Stage::Winner]
    );
    store.set_still_speed(Speed::Middle);
    store.type_still(leader(&store), "kill leader");
    watch(&store, FRAME_MS, || {
        caption(&store).contains("heartbeats have stopped")
    });
    store.pause_still();
    assert!(caption(&store).contains("heartbeats have stopped"));
    store.step_still(true);
    assert!(store.view().stop().is_some() && caption(&store).contains("election timeout"));
}

#[test]
fn the_first_election_and_one_among_busy_clients_are_told_like_any_other() {
    let election = [Stage::Timers, Stage::Candidate, Stage::Votes, Stage::Winner];
    for system in SYSTEMS {
        let fresh =
            Store::still(Run::new(Setup::of_system(system), 7).expect("the setup is valid"));
        let first = watch(&fresh, FRAME_MS, || fresh.view().frame.leader().is_some());
        let skipped =
            Store::still(Run::new(Setup::of_system(system), 7).expect("the setup is valid"));
        skipped.skip_still();
        assert_eq!(leader(&skipped), leader(&fresh));
        let busy = at_rest(system, 5, 11);
        busy.type_still(leader(&busy), "clients 3");
        watch(&busy, SLOW_FRAME_MS, || {
            busy.view()
                .phase()
                .is_some_and(|phase| phase.rank == Rank::Traffic)
        });
        let later = story(&busy, "kill leader", SLOW_FRAME_MS);
        assert!(
            caption(&busy).ends_with("Every committed write survived."),
            "{later:#?}"
        );
        for seen in [first, later] {
            let told = stages(&seen);
            assert!(
                election.iter().all(|stage| told.contains(stage))
                    && told.last() == Some(&Stage::Winner),
                "{system:?}: {seen:#?}"
            );
        }
    }
}

fn random_start(seed: u64) -> Store {
    at_rest(
        SYSTEMS[(seed % 2) as usize],
        [3, 4, 5, 5, 7][(seed / 2 % 5) as usize],
        seed,
    )
}

#[test]
fn a_run_has_the_same_captions_at_5_and_at_60_frames_a_second() {
    for seed in sampled_seeds(3, 0..100) {
        let [slow, fast] = [SLOW_FRAME_MS, FAST_FRAME_MS].map(|frame_ms| {
            let (store, mut random) = (random_start(seed), Pcg64::seed_from_u64(seed));
            for _ in 0..4 {
                store.step_still(true);
                let (node, line) = action(&store.view(), &mut random);
                store.type_still(node, &line);
            }
            // The recorded past plays first, and then the run continues.
            let last_action = store.view().frame.events;
            store.show_time(0);
            let seen = watch(&store, frame_ms, || {
                store.view().frame.events >= last_action && store.view().outcome().is_some()
            });
            Vec::from_iter(seen.into_iter().map(|it| it.text))
        });
        assert_eq!(slow, fast, "seed {seed}");
    }
}

/// Whether the picture shows what a caption has yet to come to. `then` is the state in which that caption appeared.
fn is_ahead(text: &str, then: &Frame, now: &Frame) -> bool {
    let any = |has_moved: &dyn Fn(&NodeFrame, &NodeFrame) -> bool| {
        then.nodes
            .iter()
            .zip(&now.nodes)
            .any(|(was, is)| has_moved(was, is))
    };
    let becomes = |role| {
        any(&|was, is| is.role() == Some(role) && (was.role(), was.term) != (is.role(), is.term))
    };
    let value = text
        .split(' ')
        .find(|word| word.ends_with(char::is_numeric) && word.contains('v'));
    let has_value = |node: &NodeFrame, first: u64, last: u64| {
        value.is_some_and(|name| named_entry(name, node, first + 1..=last).is_some())
    };
    let commits = any(&|was, is| has_value(is, was.commit, is.commit));
    becomes(Role::Leader)
        || (text.contains("Each follower waits") || text.contains("timers on that side"))
            && any(&|was, is| {
                is.term > was.term && is.vote == Some(is.node) && has_quorum(now, is.node)
            })
        || (text.contains("from a client and") || text.contains("sends copies")) && commits
        || text.contains("needs a majority")
            && any(&|was, is| {
                is.role() == Some(Role::Leader)
                    && was.commit < was.last_index()
                    && is.commit >= was.last_index()
            })
}

#[test]
fn no_frame_is_ahead_of_its_caption_and_no_caption_repeats_the_one_before() {
    let mut findings = Findings::default();
    // In runs 241 and 738, a voter moves on before its vote is told. In the others, two phases have the same words,
    // or a duplicated rejection is ignored.
    for seed in [241, 738, 143, 342, 502, 503, 541, 543, 925]
        .into_iter()
        .chain(sampled_seeds(10, 0..1_000))
    {
        let (store, mut random) = (random_start(seed), Pcg64::seed_from_u64(seed));
        let mut at = format!("seed {seed}");
        let mut last: Option<(Phase, String, Frame)> = None;
        store.play_still(0.0);
        for _ in 0..8 {
            let ((node, line), before) = (
                action(&store.view(), &mut random),
                store.view().throttled.actions,
            );
            store.type_still(node, &line);
            at = format!("{at}; {node}$ {line}");
            if store.view().throttled.actions > before
                && store
                    .view()
                    .phase()
                    .is_none_or(|phase| phase.at != store.view().now)
            {
                findings.add(
                    "untold",
                    format!("{at}: the action is not told, but “{}”", caption(&store)),
                );
            }
            for _ in 0..random.gen_range(1..150) {
                let (view, text) = (store.view(), caption(&store));
                let previous = last.take();
                if let Some(phase) = view.phase() {
                    if previous.as_ref().is_none_or(|(known, ..)| known != phase) {
                        if phase.rank != Rank::Action
                            && previous.is_some_and(|(_, said, _)| said == text)
                        {
                            findings.add(&text, format!("{at}: “{text}” is repeated"));
                        }
                        check_shown(&store, &[], &at, &mut findings);
                        store.show_in(Voice::Technical);
                        let then = store.query(|session| session.run().frame_after(phase.events));
                        last = Some((phase.clone(), text.clone(), then.expect("it is recorded")));
                    } else {
                        last = previous;
                    }
                }
                if last
                    .as_ref()
                    .is_some_and(|(.., then)| is_ahead(&text, then, &view.frame))
                {
                    findings.add(&text, format!("{at}: the picture is ahead of “{text}”"));
                }
                store.play_still(SLOW_FRAME_MS);
            }
        }
    }
    conclude("Phases", findings);
}
