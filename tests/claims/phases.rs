//! Which phases a story has while it plays, and how long they take.

use glassraft_base::NodeId;
use glassraft_explanation::story::{Line, Rank, Stage, StoryEvent};
use glassraft_run::{Run, systems};
use glassraft_share::{Start, link};
use glassraft_world::{Setup, SystemKind};
use rand::SeedableRng;
use rand_pcg::Pcg64;

use crate::model::Speed;
use crate::session::Store;
use crate::texts::Voice;
use crate::words::systems::{first_key, write_line};

use super::endings::{SYSTEMS, action, caption};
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
fn watch(store: &Store, frame_ms: f64, mut is_done: impl FnMut() -> bool) -> Vec<Seen> {
    let mut seen: Vec<Seen> = Vec::new();
    store.play_still(0.0);
    loop {
        let view = store.view();
        let text = caption(store);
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
            seen.len() == 6
                && seen[5].text.ends_with("All five catalogs are identical.")
                && seen[..5]
                    .iter()
                    .filter(|it| it.text.contains("committed"))
                    .count()
                    == 1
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
            let store = random_start(seed);
            let mut random = Pcg64::seed_from_u64(seed);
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

#[test]
fn twelve_pasted_writes_take_at_most_30_s_and_only_the_first_is_told_in_full() {
    let mut findings = Findings::default();
    for system in systems::all() {
        let root = if system == SystemKind::ZooKeeper {
            "/"
        } else {
            ""
        };
        let writes = Vec::from_iter(
            (1..=12).map(|n| write_line(system, &format!("{root}k{n}"), &format!("v{n}"), true)),
        );
        let has_shell = matches!(system, SystemKind::Etcd | SystemKind::Consul);
        let texts = [
            Some(writes.join("\n")),
            has_shell.then(|| writes.join("; ")),
        ];
        for (text, is_at_leader) in texts
            .iter()
            .flatten()
            .flat_map(|text| [(text, true), (text, false)])
        {
            let store = at_rest(system, 5, 7);
            let mut nodes = NodeId::first(5);
            let follower = nodes
                .find(|node| *node != leader(&store))
                .expect("there are five");
            if system == SystemKind::Redis && !is_at_leader {
                continue;
            }
            store.type_still(
                if is_at_leader {
                    leader(&store)
                } else {
                    follower
                },
                text,
            );
            let mut last = String::new();
            let seen = watch(&store, FRAME_MS, || {
                if std::mem::replace(&mut last, caption(&store)) != last {
                    check_shown(&store, &[], text, &mut findings);
                    store.show_in(Voice::Technical);
                }
                store.view().outcome().is_some()
            });
            let case = format!(
                "{system:?}, at the leader: {is_at_leader}, {:.0} ms: {seen:.0?}",
                total_ms(&seen)
            );
            println!("{case}");
            let phases = &seen[..seen.len() - 1];
            let view = store.view();
            assert!(
                view.frame
                    .leader()
                    .is_some_and(|own| own.held(format!("{root}k12").as_bytes()).is_some()),
                "{case}"
            );
            assert!(total_ms(&seen) <= 30_000.0, "{case}");
            let series = phases
                .iter()
                .filter(|it| it.text.starts_with("Each further write"));
            assert!(
                phases[0].text.contains("k1") && series.count() == 1,
                "{case}"
            );
            assert!(phases.iter().all(|it| !it.text.contains("v2")), "{case}");
        }
    }
    conclude("Series", findings);
}

#[test]
fn a_series_ends_at_a_read_and_at_a_write_that_fails() {
    let store = at_rest(SystemKind::Etcd, 5, 7);
    let line = "etcdctl put a 1; etcdctl put a 2; etcdctl put a 3; etcdctl get a; etcdctl put a 4; etcdctl put '' 5";
    let told =
        Vec::from_iter(story(&store, line, FRAME_MS).into_iter().map(|it| it.text)).join(" ");
    let points = [
        "Each further write",
        "reads a = 3",
        "sends copies of a = 4",
        "key is not provided",
    ];
    let rest = points
        .iter()
        .try_fold(told.as_str(), |left, point| Some(left.split_once(point)?.1));
    assert!(rest.is_some(), "{told}");
}

/// A run in which elections fail for eight seconds, until n2 wins. Its last action is a restart.
fn many_elections() -> Store {
    let link =
        "run=1.HRpcyuJhZ2RkYWVjrGA0ZDQCSGcdAxg4eksBSZ9vjECyjwUwViZGRmYmZiDNxMgEpBlAwsyMDDBxAA";
    let store = Store::still(
        Run::replay(&link::decode(link, Start::default()).expect("it is released"))
            .expect("it has happened"),
    );
    store.show_still(u64::MAX);
    store
}

#[test]
fn failed_elections_are_one_phase_and_their_outcome_goes_before_a_leader_wins() {
    let store = many_elections();
    let has_ended = || {
        store
            .view()
            .outcome()
            .is_some_and(|it| !it.is_provisional())
    };
    let seen = watch(&store, FRAME_MS, || {
        let has_leader = store.view().frame.leader().is_some();
        assert!(!has_leader || !caption(&store).contains("no lasting leader"));
        has_ended()
    });
    println!("{seen:#.0?}");
    let count = |words| seen.iter().filter(|it| it.text.contains(words)).count();
    assert_eq!(
        (count("the elections go on"), count("no lasting leader")),
        (1, 1),
        "{seen:#?}"
    );
    let candidacies = stages(&seen)
        .into_iter()
        .filter(|it| *it == Stage::Candidate);
    assert_eq!(
        candidacies.count(),
        3,
        "the first, the repeated ones and the last: {seen:#?}"
    );

    let skipped = many_elections();
    skipped.skip_still();
    assert!(caption(&skipped).contains("no lasting leader") && skipped.view().can_skip());
    skipped.skip_still();
    assert_eq!(skipped.view().outcome(), store.view().outcome());
}

#[test]
fn a_rival_without_a_vote_and_an_ignored_request_are_only_lines_in_the_panel() {
    let mut rivals = 0;
    let mut ignored = 0;
    for seed in 0..40 {
        let store = at_rest(SystemKind::Etcd, 5, seed);
        let term = store.view().frame.leader().expect("there is one").term;
        let seen = story(&store, "kill leader", SLOW_FRAME_MS);
        let view = store.view();
        let lines = &view
            .throttled
            .insight
            .story
            .as_ref()
            .expect("there was an election")
            .lines;
        let winner = view.frame.leader().expect("one has won");
        let is_for_winner = |line: &Line| !matches!(line.story_event, StoryEvent::Voted(node) if node != winner.node);
        let Some(stood) = lines
            .iter()
            .find(|line| matches!(line.story_event, StoryEvent::Stood(_)))
        else {
            continue;
        };
        if winner.term > term + 1
            || stood.nodes[0] != winner.node
            || !lines.iter().all(is_for_winner)
        {
            continue;
        }
        let count = |is_wanted: fn(&StoryEvent) -> bool| {
            lines
                .iter()
                .filter(|line| is_wanted(&line.story_event))
                .count()
        };
        rivals += count(|event| matches!(event, StoryEvent::Stood(_))) - 1;
        ignored += count(|event| matches!(event, StoryEvent::Ignored(_)));
        let plain = [
            Stage::Crash,
            Stage::Timers,
            Stage::Candidate,
            Stage::Votes,
            Stage::Winner,
        ];
        assert_eq!(stages(&seen), plain, "seed {seed}: {seen:#?}");
    }
    assert!(
        rivals > 0 && ignored > 0,
        "{rivals} rivals, {ignored} ignored requests"
    );
}
