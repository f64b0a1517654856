//! Films of real runs have the steps that their names promise.

use glassraft_core::base::NodeId;
use glassraft_core::console::Console;
use glassraft_core::scene::{SceneSource, built_in_scenes};
use glassraft_core::share::Position;
use glassraft_core::systems;
use glassraft_core::trace::Run;
use glassraft_core::world::{Setup, SystemKind};

use crate::model::{FilmSubject, StepName};
use crate::session::state::Session;
use crate::session::work::SceneOpening;
use crate::words;

use super::shots::{CAUSE_MS, MAX_MOVING, PICTURE_MS};
use super::{AHEAD_US, Film, of_lesson, of_run};

/// Types lines at the leader, and returns a film about the moment at which the last one has ended or is begun.
fn film(system: SystemKind, seed: u64, lines: &[&str], subject: FilmSubject) -> (Run, Film) {
    let setup = Setup {
        nodes: 5,
        ..Setup::of_system(system)
    };
    let mut run = Run::new(setup, seed).expect("the setup is valid");
    let mut console = Console::new();
    for line in ["until leader", "sleep 2"].iter().chain(lines) {
        let leader = run.frame().leader().map(|leader| leader.node);
        let node = leader.or(NodeId::new(1)).expect("1 is a node");
        console.submit(&mut run, node, line);
        let limit = run.now() + 60_000_000;
        console.advance_until_idle(&mut run, limit, || false);
    }
    let (events, at) = (run.trace().len(), run.now());
    run.advance(at + AHEAD_US);
    let mut films = of_run(&run, Position { events, at }).into_iter();
    let found = films.find(|film| film.subject == subject);
    let film = found.unwrap_or_else(|| panic!("{system:?}, seed {seed}: no {subject:?}"));
    assert!(film.shots.is_sorted_by_key(|shot| shot.moment.events));
    (run, film)
}

fn names(film: &Film) -> Vec<StepName> {
    film.steps().map(|(_, name)| name).collect()
}

#[test]
fn a_write_goes_from_one_log_to_all_catalogs() {
    use StepName::{Applied, Committed, Copies, Logged, Majority};
    let expected = [
        Logged,
        Copies(2),
        Majority(3),
        Committed,
        Applied(2),
        Applied(5),
    ];
    // The same value was written before, and the film begins in the middle of the write or long after it.
    for last in ["run 30ms", "sleep 20"] {
        for seed in 0..10 {
            let lines = [
                "etcdctl put a 1",
                "etcdctl put a 2",
                "sleep 1",
                "etcdctl put a 1 &",
                last,
            ];
            let (_, film) = film(SystemKind::Etcd, seed, &lines, FilmSubject::Write);
            assert_eq!(names(&film), expected, "seed {seed}, {last}");
            let ms = film.duration_ms();
            assert!((7_000..13_000).contains(&ms), "seed {seed}: {ms} ms");
        }
    }
}

#[test]
fn a_write_without_a_majority_ends_when_its_client_gives_up() {
    let lines = ["partition minority", "etcdctl put a 1"];
    let (_, film) = film(SystemKind::Etcd, 7, &lines, FilmSubject::Write);
    let expected = [StepName::Logged, StepName::Copies(2), StepName::Failed];
    assert_eq!(names(&film), expected);
}

#[test]
fn the_write_of_each_system_ends_on_all_nodes() {
    for system in systems::all() {
        let key = words::systems::first_keys(system)[0];
        let line = words::systems::write_line(system, key, "emma", true);
        let (run, film) = film(system, 7, &[&line], FilmSubject::Write);
        let has_value = |place: usize| {
            let frame = run.frame_after(film.shots[place].moment.events);
            let nodes = frame.expect("it is recorded").nodes;
            let with_value = nodes
                .iter()
                .filter(|node| node.held(key.as_bytes()).is_some());
            with_value.count()
        };
        assert!(has_value(0) <= 1, "{system:?}: {:?}", names(&film));
        assert_eq!(
            has_value(film.shots.len() - 1),
            5,
            "{system:?}: {:?}",
            names(&film)
        );
    }
}

#[test]
fn an_election_goes_from_the_crash_to_the_new_leader() {
    for last in ["run 1ms", "sleep 20"] {
        for seed in 0..10 {
            let lines = ["kill leader", last];
            let (run, film) = film(SystemKind::Etcd, seed, &lines, FilmSubject::Election);
            let leader = run.frame().leader().expect("four nodes elect one").node;
            let names = names(&film);
            assert_eq!(names[0], StepName::Fault, "seed {seed}");
            assert!(matches!(names[1], StepName::Asks(_)), "seed {seed}");
            assert_eq!(names.last(), Some(&StepName::Leads(leader)), "seed {seed}");
        }
    }
}

/// No time passes between the crash and the restart.
#[test]
fn a_film_stands_still_at_a_power_failure() {
    let lines = [
        "etcdctl put a 1",
        "kill n1 n2 n3 n4 n5",
        "restart n1 n2 n3 n4 n5",
        "sleep 5",
    ];
    for subject in [
        FilmSubject::Write,
        FilmSubject::Election,
        FilmSubject::Recent,
    ] {
        let (run, film) = film(SystemKind::Etcd, 7, &lines, subject);
        let dark = film.shots.iter().find(|shot| {
            let frame = run.frame_after(shot.moment.events).expect("it is recorded");
            frame.nodes.iter().all(|node| node.role().is_none())
        });
        let held = dark.unwrap_or_else(|| panic!("{subject:?} leaves out the crash"));
        assert!(held.ms == CAUSE_MS || held.step.is_some(), "{subject:?}");
        if subject == FilmSubject::Write {
            assert_eq!(held.step, Some(StepName::Fault));
        }
    }
}

#[test]
fn a_busy_run_makes_no_longer_film() {
    let lines = ["clients 8", "sleep 15"];
    let (_, film) = film(SystemKind::Etcd, 7, &lines, FilmSubject::Recent);
    assert!(film.duration_ms() < 30_000, "{} ms", film.duration_ms());
    let (first, last) = (&film.shots[0], &film.shots[film.shots.len() - 1]);
    assert_eq!(last.moment.at - first.moment.at, 10_000_000);
}

#[test]
fn each_lesson_has_a_film_with_all_its_pauses_and_each_question_before_its_answer() {
    let sources = built_in_scenes().map(SceneSource::BuiltIn);
    for source in sources.filter(|source| !source.is_for_several()) {
        let mut session = Session::open_scene(source, SceneOpening::Start).expect("it plays");
        let scene = session
            .scene_view()
            .expect("without a clock, it is played at once");
        let (film, title) = (of_lesson(&mut session), &scene.played.title);
        let shots = film.expect("there is a scene").shots;
        let slides: Vec<_> = shots.iter().filter(|shot| shot.step.is_some()).collect();
        for pair in slides.windows(2) {
            let is_answer = pair[0].pause != pair[1].pause
                && pair[1]
                    .pause
                    .is_some_and(|index| scene.pauses[index].answered);
            let is_asked = pair[0].step == Some(StepName::Question);
            assert_eq!(is_asked, is_answer, "{title}");
        }
        let steps = slides
            .iter()
            .filter(|shot| matches!(shot.step, Some(StepName::Lesson(_))));
        let pauses = scene.pauses.iter().map(|pause| pause.position.events);
        assert!(steps.map(|shot| shot.moment.events).eq(pauses), "{title}");
        let moving = shots.iter().filter(|shot| shot.ms == PICTURE_MS);
        assert!(moving.count() <= MAX_MOVING, "{title}");
    }
}
