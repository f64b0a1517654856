//! The parts of a session agree with each other after commands that change several of them.

use std::collections::BTreeSet;

use glassraft_base::NodeId;
use glassraft_explanation::narration::Caption;
use glassraft_run::{EventFilter, StepKind};
use glassraft_share::Start;
use glassraft_share::run_log::{self, Mark};
use glassraft_world::Setup;

use crate::model::{ClientWrite, Item, QuizQuestion, Speed};

use super::cluster::first_run;
use super::cluster::live::followed_cluster::Remote;
use super::cluster::time::playback::Playback;
use super::learn::coursework::Coursework;
use super::state::Session;
use super::throttled_view::throttled_view;

fn fresh() -> Session {
    first_run::fresh(Setup::default(), Start::default().seed)
        .expect("the setup is valid")
        .into()
}

/// Crashes a node at the beginning of the run, which starts a branch.
fn crash_at_the_beginning(session: &mut Session) {
    session.player.seek(0).expect("it is recorded");
    let node = NodeId::new(1).expect("1 is a node");
    session.toggle_node(node).expect("the node is up");
}

#[test]
fn playing_the_past_becomes_live_at_the_newest_moment() {
    let mut session = fresh();
    let newest = session.player.playback.shown();
    session.player.seek(newest.at / 2).expect("it is recorded");
    assert!(!session.player.playback.is_live());
    let played = session.advance(16.0, Some(Speed::Max), f64::INFINITY);
    played.expect("it is recorded");
    assert!(session.player.playback.is_live());
    assert_eq!(session.player.playback.shown(), newest);
}

#[test]
fn a_branch_among_the_prepared_actions_belongs_to_the_user_and_has_its_own_event_list() {
    let mut session = fresh();
    let filter = EventFilter::default();
    let before = session.events().filter(&filter, true).total;
    assert!(session.player.origin.prepared() > 0);
    crash_at_the_beginning(&mut session);
    assert_eq!(session.player.origin.prepared(), 0);
    let after = session.events().filter(&filter, true).total;
    assert!((1..before).contains(&after), "{after} of {before}");
    assert_eq!(session.events().rows(0..before).len(), after);
}

#[test]
fn a_deleted_branch_takes_its_comparison_along_and_can_be_restored() {
    let mut session = fresh();
    let first = session.player.branch();
    crash_at_the_beginning(&mut session);
    let second = session.player.branch();
    session.player.switch_branch(first).expect("it exists");
    session
        .player
        .compare_branches([first, second])
        .expect("both exist");
    assert!(session.player.findings.of_branches().comparison.is_some());

    session
        .player
        .delete_branch(second)
        .expect("it is not active");
    let findings = session.player.findings.of_branches();
    assert!(findings.comparison.is_none() && findings.deleted.is_some());

    session.player.undelete_branch().expect("it was kept");
    assert!(session.player.branches.get(second).is_some());
    assert_eq!(session.player.findings.of_branches().deleted, None);
}

#[test]
fn a_question_comes_back_with_its_right_answer_at_any_position() {
    let Some(Item::Lesson(lesson)) = Item::lesson("the-leader-dies") else {
        panic!("the lesson exists");
    };
    let right_answer = |random| {
        let mut session = Session::from(
            Coursework::open_question(QuizQuestion { lesson, step: 1 }, random).unwrap(),
        );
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
    session.player.seek(0).unwrap();
    let write = ClientWrite {
        key: "k".to_owned(),
        value: "emma".to_owned(),
        node: None,
    };
    session.step_through(&write).unwrap();
    let caption = throttled_view(&session).caption.unwrap();
    assert!(
        matches!(&caption.sentence, Caption::Proposed { subject, .. } if subject.value() == Some(b"emma"))
    );
    assert_eq!(session.player.branches.list().count(), 2);
    session.player.submit_now(node, &"run 3s".to_owned().into());
    assert!(session.player.needs_time());
    session.player.step(StepKind::Change.into()).unwrap();
    session.player.take_step(Playback::finish_glide).unwrap();
    assert!(session.player.console.advances_time() && !session.player.needs_time());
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
        session.player.submit_now(node, &line.to_owned().into());
        let run = session.player.branches.run_mut();
        for _ in 0..500 {
            run.step();
            session.player.console.poll(run);
        }
    }
    session.player.catch_up();
    session.toggle_node(node).expect("the node is up");
    session.toggle_node(node).expect("the node is down");
    let member = session.run().member(node).expect("it runs etcd");
    assert_eq!(member.initial_cluster().0, [node]);
}

#[test]
fn a_page_that_joins_a_live_cluster_does_not_stay_at_its_first_caption() {
    let mut page =
        Session::from(Remote::follow(&run_log::first_line(&Setup::default(), 7), false).unwrap());
    let mut told_after_frame = |until| {
        let mark = run_log::mark_line(&Mark {
            until,
            checkpoint: None,
        });
        page.remote
            .as_mut()
            .unwrap()
            .receive(&mark, &mut page.player)
            .unwrap();
        page.advance(16.0, Some(Speed::default()), f64::INFINITY)
            .unwrap();
        page.player.tell(Speed::default(), true);
        page.player
            .playback
            .told()
            .phase
            .as_ref()
            .map(|told| told.phase.at)
    };
    assert_eq!(told_after_frame(1_000), Some(0));
    assert_ne!(told_after_frame(5_000_000), Some(0));
}
