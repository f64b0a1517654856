//! Videos of real runs have the steps that their names promise.

use glassraft_base::NodeId;
use glassraft_console::Console;
use glassraft_explanation::story::Stage;
use glassraft_lessons::lesson::{LessonSource, built_in_lessons};
use glassraft_run::{Run, systems};
use glassraft_share::Position;
use glassraft_world::{Setup, SystemKind};

use crate::model::{StepName, VideoSubject};
use crate::session::learn::coursework::Coursework;
use crate::session::learn::lesson_preparation::LessonOpening;
use crate::session::state::Session;
use crate::words;

use super::shots::{CAUSE_MS, MAX_MOVING, PICTURE_MS};
use super::{AHEAD_US, Video, of_lesson, of_run};

/// Types lines at the leader, and returns a video about the moment at which the last one has ended or is begun.
fn video(system: SystemKind, seed: u64, lines: &[&str], subject: VideoSubject) -> (Run, Video) {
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
    let events = run.trace().len();
    let at = run.now();
    run.advance(at + AHEAD_US);
    let mut videos = of_run(&run, Position { events, at }).into_iter();
    let found = videos.find(|video| video.subject == subject);
    let video = found.unwrap_or_else(|| panic!("{system:?}, seed {seed}: no {subject:?}"));
    assert!(video.shots.is_sorted_by_key(|shot| shot.moment.events));
    (run, video)
}

fn stages(video: &Video) -> Vec<Stage> {
    let of_step = |(_, name)| match name {
        StepName::Stage(stage) => stage,
        other => panic!("{other:?} is no step of the app"),
    };
    video.steps().map(of_step).collect()
}

#[test]
fn a_write_goes_from_one_log_to_all_catalogs() {
    use Stage::{Answer, Catalogs, Copies, Majority, Request, Rest};
    let expected = [
        Request, Copies, Majority, Majority, Majority, Answer, Catalogs, Rest,
    ];
    // The same value was written before, and the video begins in the middle of the write or long after it.
    for last in ["run 30ms", "sleep 20"] {
        for seed in 0..10 {
            let lines = [
                "etcdctl put a 1",
                "etcdctl put a 2",
                "sleep 1",
                "etcdctl put a 1 &",
                last,
            ];
            let (_, video) = video(SystemKind::Etcd, seed, &lines, VideoSubject::Write);
            assert_eq!(stages(&video), expected, "seed {seed}, {last}");
            let ms = video.duration_ms();
            assert!((20_000..32_000).contains(&ms), "seed {seed}: {ms} ms");
        }
    }
}

#[test]
fn a_write_without_a_majority_ends_when_its_client_gives_up() {
    let lines = ["partition minority", "etcdctl put a 1"];
    let (_, video) = video(SystemKind::Etcd, 7, &lines, VideoSubject::Write);
    let expected = [
        Stage::Request,
        Stage::Copies,
        Stage::Majority,
        Stage::Majority,
        Stage::Answer,
        Stage::Rest,
    ];
    assert_eq!(stages(&video), expected);
}

#[test]
fn the_write_of_each_system_ends_on_all_nodes() {
    for system in systems::all() {
        let key = words::systems::first_key(system);
        let line = words::systems::write_line(system, key, "emma", true);
        let (run, video) = video(system, 7, &[&line], VideoSubject::Write);
        let has_value = |place: usize| {
            let frame = run.frame_after(video.shots[place].moment.events);
            let nodes = frame.expect("it is recorded").nodes;
            let with_value = nodes
                .iter()
                .filter(|node| node.held(key.as_bytes()).is_some());
            with_value.count()
        };
        assert!(has_value(0) <= 1, "{system:?}: {:?}", stages(&video));
        assert_eq!(
            has_value(video.shots.len() - 1),
            5,
            "{system:?}: {:?}",
            stages(&video)
        );
    }
}

#[test]
fn an_election_goes_from_the_crash_to_the_new_leader() {
    for last in ["run 1ms", "sleep 20"] {
        for seed in 0..10 {
            let lines = ["kill leader", last];
            let (run, video) = video(SystemKind::Etcd, seed, &lines, VideoSubject::Election);
            let leader = run.frame().leader().expect("four nodes elect one").node;
            let stages = stages(&video);
            assert_eq!(
                stages[..3],
                [Stage::Crash, Stage::Timers, Stage::Candidate],
                "seed {seed}"
            );
            assert_eq!(stages.last(), Some(&Stage::Winner), "seed {seed}");
            let end = video.shots[video.shots.len() - 1].moment;
            let frame = run.frame_after(end.events).expect("it is recorded");
            assert_eq!(
                frame.leader().map(|own| own.node),
                Some(leader),
                "seed {seed}"
            );
        }
    }
}

/// No time passes between the crash and the restart.
#[test]
fn a_video_stands_still_at_a_power_failure() {
    let lines = [
        "etcdctl put a 1",
        "kill n1 n2 n3 n4 n5",
        "restart n1 n2 n3 n4 n5",
        "sleep 5",
    ];
    for subject in [
        VideoSubject::Write,
        VideoSubject::Election,
        VideoSubject::Recent,
    ] {
        let (run, video) = video(SystemKind::Etcd, 7, &lines, subject);
        let dark = video.shots.iter().find(|shot| {
            let frame = run.frame_after(shot.moment.events).expect("it is recorded");
            frame.nodes.iter().all(|node| node.role().is_none())
        });
        let held = dark.unwrap_or_else(|| panic!("{subject:?} leaves out the crash"));
        assert!(held.ms == CAUSE_MS || held.step.is_some(), "{subject:?}");
    }
}

#[test]
fn a_busy_run_makes_no_longer_video() {
    let lines = ["clients 8", "sleep 15"];
    let (_, video) = video(SystemKind::Etcd, 7, &lines, VideoSubject::Recent);
    assert!(video.duration_ms() < 30_000, "{} ms", video.duration_ms());
    let first = &video.shots[0];
    let last = &video.shots[video.shots.len() - 1];
    assert_eq!(last.moment.at - first.moment.at, 10_000_000);
}

#[test]
fn each_lesson_has_a_video_with_all_its_pauses_and_each_question_before_its_answer() {
    let sources = built_in_lessons().map(LessonSource::BuiltIn);
    for source in sources.filter(|source| !source.is_for_several()) {
        let mut session =
            Session::from(Coursework::open_lesson(source, LessonOpening::Start).expect("it plays"));
        let lesson = session
            .lesson_view()
            .expect("without a clock, it is played at once");
        let video = of_lesson(&mut session);
        let title = &lesson.played.title;
        let shots = video.expect("there is a lesson").shots;
        let slides: Vec<_> = shots.iter().filter(|shot| shot.step.is_some()).collect();
        for pair in slides.windows(2) {
            let is_answer = pair[0].pause != pair[1].pause
                && pair[1]
                    .pause
                    .is_some_and(|index| lesson.pauses[index].answered);
            let is_asked = pair[0].step == Some(StepName::Question);
            assert_eq!(is_asked, is_answer, "{title}");
        }
        let steps = slides
            .iter()
            .filter(|shot| matches!(shot.step, Some(StepName::Lesson(_))));
        let pauses = lesson.pauses.iter().map(|pause| pause.position.events);
        assert!(steps.map(|shot| shot.moment.events).eq(pauses), "{title}");
        let moving = shots.iter().filter(|shot| shot.ms == PICTURE_MS);
        assert!(moving.count() <= MAX_MOVING, "{title}");
    }
}
