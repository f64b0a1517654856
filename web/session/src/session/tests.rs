//! The parts of a session agree with each other after commands that change several of them.

use std::collections::BTreeSet;

use glassraft_base::NodeId;
use glassraft_explanation::narration::Sentence;
use glassraft_run::{EventFilter, StepKind};
use glassraft_share::RunStart;
use glassraft_share::run_log::{self, Mark};
use glassraft_world::{EventId, Setup};

use crate::model::{Item, QuizQuestion, Speed};

use super::cluster::time::step_animation::GlideTarget;
use super::state::Session;

fn fresh() -> Session {
    Session::fresh(RunStart::default(), Setup::default()).expect("the setup is valid")
}

/// Crashes a node at the beginning of the run, which starts a branch.
fn crash_at_the_beginning(session: &mut Session) {
    session.seek(0).expect("it is recorded");
    let node = NodeId::new(1).expect("1 is a node");
    session.toggle_node(node).expect("the node is up");
}

#[test]
fn playing_the_past_becomes_live_at_the_newest_moment() {
    let mut session = fresh();
    let newest = session.playback.shown();
    session.seek(newest.at / 2).expect("it is recorded");
    assert!(!session.playback.is_live());
    let played = session.advance(16.0, Some(Speed::Max), f64::INFINITY);
    played.expect("it is recorded");
    assert!(session.playback.is_live());
    assert_eq!(session.playback.shown(), newest);
}

#[test]
fn an_animated_step_shows_moments_in_between_and_ends_at_its_event() {
    let mut session = fresh();
    let newest = session.playback.shown();
    session.seek(0).expect("it is recorded");
    let target = GlideTarget::Forward(StepKind::Event.into(), EventId(newest.events - 1));
    session
        .stepping
        .animate(&session.playback, newest.at, target);
    let glide = |gliding: &mut Session, ms| {
        gliding.take_step(|stepping, parts| Ok(stepping.continue_glide(parts, ms)))
    };
    glide(&mut session, 100.0).expect("it is recorded");
    assert!((1..newest.at).contains(&session.playback.shown().at));
    assert!(!session.playback.is_live());
    glide(&mut session, 1_000.0).expect("it is recorded");
    assert_eq!(session.playback.shown().events, newest.events);
    assert!(session.playback.is_live() && !session.stepping.is_gliding());
}

#[test]
fn a_branch_among_the_prepared_actions_belongs_to_the_user_and_has_its_own_event_list() {
    let mut session = fresh();
    let filter = EventFilter::default();
    let before = session.filter_events(&filter, true).total;
    assert!(session.origin.prepared() > 0);
    crash_at_the_beginning(&mut session);
    assert_eq!(session.origin.prepared(), 0);
    let after = session.filter_events(&filter, true).total;
    assert!((1..before).contains(&after), "{after} of {before}");
    assert_eq!(session.event_rows(0..before).len(), after);
}

#[test]
fn a_deleted_branch_takes_its_comparison_along_and_can_be_restored() {
    let mut session = fresh();
    let first = session.branch();
    crash_at_the_beginning(&mut session);
    let second = session.branch();
    session.switch_branch(first).expect("it exists");
    session
        .compare_branches([first, second])
        .expect("both exist");
    assert!(session.findings.of_branches().comparison.is_some());

    session.delete_branch(second).expect("it is not active");
    let findings = session.findings.of_branches();
    assert!(findings.comparison.is_none() && findings.deleted.is_some());

    session.undelete_branch().expect("it was kept");
    assert!(session.branches.get(second).is_some());
    assert_eq!(session.findings.of_branches().deleted, None);
}

#[test]
fn a_question_comes_back_with_its_right_answer_at_any_position() {
    let Some(Item::Lesson(lesson)) = Item::lesson("the-leader-dies") else {
        panic!("the lesson exists");
    };
    let right_answer = |random| {
        let mut session = Session::open_question(QuizQuestion { lesson, step: 1 }, random).unwrap();
        while session.is_busy() {
            session.continue_work(|| false).unwrap();
        }
        let played = session.lesson_view().unwrap().played;
        let asked = played.steps[1].question.as_ref().unwrap();
        (asked.right, asked.answers[asked.right].to_string())
    };
    let (positions, texts): (BTreeSet<_>, BTreeSet<_>) = (0..30).map(right_answer).unzip();
    assert_eq!((positions.len(), texts.len()), (3, 1), "{texts:?}");
}

/// In the past, before there is a leader, the write starts a branch and waits for the election.
#[test]
fn stepping_through_a_write_waits_for_a_leader_and_holds_a_pending_run() {
    let mut session = fresh();
    let node = NodeId::new(1).unwrap();
    session.seek(0).unwrap();
    session.step_through(node, "etcdctl put k emma").unwrap();
    let caption = session.throttled_view().caption.unwrap();
    assert!(
        matches!(&caption.sentence, Sentence::Proposed { subject, .. } if subject.value() == Some(b"emma"))
    );
    assert_eq!(session.branches.list().count(), 2);
    session.submit_now(node, "run 3s");
    assert!(session.needs_time());
    session.step(StepKind::Change.into()).unwrap();
    session.finish_glide().unwrap();
    assert!(session.console.advances_time() && !session.needs_time());
}

#[test]
fn a_click_starts_a_node_from_the_directory_that_has_replaced_its_own() {
    let mut session = fresh();
    let node = NodeId::new(1).expect("1 is a node");
    for line in [
        "etcdctl snapshot save a.db",
        "mv /var/lib/etcd /var/lib/old",
        "etcdutl snapshot restore a.db --data-dir /var/lib/etcd",
    ] {
        session.submit_now(node, line);
        let run = session.branches.run_mut();
        for _ in 0..500 {
            run.step();
            session.console.poll(run);
        }
    }
    session.catch_up();
    session.toggle_node(node).expect("the node is up");
    session.toggle_node(node).expect("the node is down");
    let member = session.run().member(node).expect("it runs etcd");
    assert_eq!(member.initial_cluster().0, [node]);
}

#[test]
fn a_page_that_joins_a_live_cluster_does_not_stay_at_its_first_caption() {
    let mut page = Session::follow(&run_log::first_line(&Setup::default(), 7), false).unwrap();
    let mut told_after_frame = |until| {
        page.receive(&run_log::mark_line(&Mark {
            until,
            checkpoint: None,
        }))
        .unwrap();
        page.advance(16.0, Some(Speed::default()), f64::INFINITY)
            .unwrap();
        page.tell(Speed::default(), true);
        page.playback
            .told()
            .phase
            .as_ref()
            .map(|told| told.phase.at)
    };
    assert_eq!(told_after_frame(1_000), Some(0));
    assert_ne!(told_after_frame(5_000_000), Some(0));
}
