//! Undo and redo, also of whole questions.

use glassraft_base::NodeId;
use glassraft_lessons::lesson::{LessonSource, built_in_lessons};
use glassraft_lessons::questions::{Arrangement, MembershipChange, WhatIf};
use glassraft_lessons::task::{TaskSource, built_in_tasks};
use glassraft_run::{MAX_BRANCHES, Run, SavedBranches};
use glassraft_share::Position;
use glassraft_world::{Setup, SystemKind};

use crate::model::{CommandError, Notice, Speed, Undoable};
use crate::session::learn::coursework::Coursework;
use crate::session::learn::lesson_preparation::LessonOpening;
use crate::session::state::Session;
use crate::session::store::Store;

use super::first_run;
use super::player::Player;
use super::undo::Undo;
use super::what_happens_if::{offered_questions, running_question};

type Command = fn(&mut Session) -> Result<(), CommandError>;

fn n(number: u8) -> NodeId {
    NodeId::new(number).expect("it is not 0")
}

fn fresh(system: SystemKind) -> Session {
    let setup = Setup {
        nodes: 5,
        ..Setup::of_system(system)
    };
    first_run::fresh(setup, 7)
        .expect("the setup is valid")
        .into()
}

/// Executes a command, and does what the store does afterwards.
fn send(session: &mut Session, command: Command) {
    command(session)
        .and_then(|()| session.finish_opening())
        .expect("it is possible");
    session.start_newcomer();
    session.coursework.judge_task(&mut session.player);
    session.undo.finish_step(&session.player);
}

fn state(session: &Session) -> (SavedBranches, Position) {
    (
        session.player.branches.save(),
        session.player.playback.shown(),
    )
}

const UNDO: Command = |session| session.undo.undo(&mut session.player);
const REDO: Command = |session| session.undo.redo(&mut session.player);
const CRASH: Command = |session| session.toggle_node(n(2));
const PLAY: Command = |session| session.advance(16.0, Some(Speed::Max), f64::INFINITY);
const SPLIT: Command = |session| session.arrange(Arrangement::Question(WhatIf::BothSides));
const ADD: Command =
    |session| session.arrange(Arrangement::Members(MembershipChange::Add(n(6), false)));

#[test]
fn each_command_is_one_step_back_and_forth() {
    let commands: [(Undoable, Command); 6] = [
        (Undoable::Write, |it| {
            it.submit(n(1), "etcdctl put a 1".into())
        }),
        (Undoable::Members, ADD),
        (Undoable::Question, SPLIT),
        (Undoable::Crash, CRASH),
        (Undoable::Restart, CRASH),
        (Undoable::Setting, |it| {
            it.submit(n(1), "link all slow".into())
        }),
    ];
    let mut session = fresh(SystemKind::Etcd);
    let mut states = vec![state(&session)];
    for (kind, command) in commands {
        send(&mut session, command);
        assert_eq!(session.undo.undoable(&session.player), Some(kind));
        if kind == Undoable::Members {
            session.player.show_newest();
        }
        states.push(state(&session));
    }
    send(&mut session, |it| it.submit(n(1), "show".into()));
    assert_eq!(session.player.branches.list().count(), 1);
    for earlier in states.iter().rev().skip(1) {
        send(&mut session, UNDO);
        assert_eq!(state(&session), *earlier);
    }
    assert_eq!(session.undo.undoable(&session.player), None);
    for later in &states[1..] {
        send(&mut session, REDO);
        assert_eq!(state(&session), *later);
    }
}

#[test]
fn undoing_removes_the_branch_of_an_action_and_playing_does_not_repeat_it() {
    let mut session = fresh(SystemKind::Raft);
    send(&mut session, |it| it.player.seek(500_000));
    for _ in 0..=MAX_BRANCHES {
        send(&mut session, CRASH);
        assert_eq!(
            (
                session.player.branches.list().count(),
                session.undo.redoable(&session.player)
            ),
            (2, None)
        );
        send(&mut session, UNDO);
    }
    send(&mut session, PLAY);
    assert!(session.player.playback.frame().nodes[1].role().is_some());
}

#[test]
fn an_action_replaces_the_rest_of_a_question_until_it_is_undone() {
    let mut session = fresh(SystemKind::Etcd);
    send(&mut session, SPLIT);
    send(&mut session, CRASH);
    assert_eq!(running_question(&session.player, &session.undo), None);
    assert_eq!(session.player.notice, Some(Notice::QuestionReplaced));
    send(&mut session, UNDO);
    assert_eq!(
        running_question(&session.player, &session.undo),
        Some(WhatIf::BothSides)
    );
}

#[test]
fn the_commands_of_one_pause_are_undone_one_by_one_in_a_link() {
    let commands: [(Undoable, Command); 5] = [
        (Undoable::Crash, CRASH),
        (Undoable::Crash, |it| it.toggle_node(n(3))),
        (Undoable::Setting, |it| {
            it.submit(n(1), "set all pre-vote on".into())
        }),
        (Undoable::Cut, |it| it.submit(n(1), "cut n4".into())),
        (Undoable::Write, |it| {
            it.submit(n(1), "etcdctl put a 1".into())
        }),
    ];
    let mut first = fresh(SystemKind::Etcd);
    let mut steps = Vec::new();
    for (kind, command) in commands {
        steps.push((kind, state(&first)));
        send(&mut first, command);
    }
    let opened = Player::open(
        first.recording().clone(),
        Some(first.player.playback.shown()),
        false,
    );
    let mut session = Session::from(opened.expect("it was recorded"));
    session
        .player
        .origin
        .hand_over_after(first.player.origin.prepared());
    send(&mut session, |_| Ok(()));
    for (kind, before) in steps.into_iter().rev() {
        assert_eq!(session.undo.undoable(&session.player), Some(kind));
        send(&mut session, UNDO);
        assert_eq!(state(&session), before, "{kind:?}");
    }
    assert_eq!(session.undo.undoable(&session.player), None);
}

#[test]
fn adding_a_node_is_a_member_change_in_the_papers_raft_too() {
    let mut session = fresh(SystemKind::Raft);
    send(&mut session, |it| {
        it.arrange(Arrangement::Question(WhatIf::AddNode))
    });
    assert_eq!(
        session.undo.undoable(&session.player),
        Some(Undoable::Members)
    );
}

#[test]
fn after_a_reload_a_new_node_is_undone_together_with_its_membership() {
    let mut session = fresh(SystemKind::Etcd);
    let before = session.recording().clone();
    send(&mut session, ADD);
    session.player.show_newest();
    session.undo = Undo::default();
    send(&mut session, UNDO);
    assert_eq!(*session.recording(), before);
}

#[test]
fn undo_returns_to_a_lesson_and_to_the_start_of_a_task_but_no_further() {
    let lesson = built_in_lessons()
        .find(|it| it.name == "the-leader-dies")
        .expect("it exists");
    let task = built_in_tasks()
        .find(|it| it.name == "a-new-leader")
        .expect("it exists");
    for opened in [
        Coursework::open_lesson(LessonSource::BuiltIn(lesson), LessonOpening::Pause(1, None)),
        Coursework::open_task(TaskSource::BuiltIn(task).into()),
    ] {
        let mut session = Session::from(opened.expect("it is valid"));
        send(&mut session, |_| Ok(()));
        let before = state(&session);
        send(&mut session, CRASH);
        send(&mut session, UNDO);
        assert_eq!(
            (state(&session), session.undo.undoable(&session.player)),
            (before, None)
        );
        assert!(
            session
                .coursework
                .task()
                .is_none_or(|it| it.judge.student_actions().is_empty())
        );
        assert!(session.lesson_view().is_none_or(|it| !it.left));
    }
}

#[test]
fn a_refused_change_leaves_no_trace_and_an_interrupted_one_still_starts_its_node() {
    let mut session = fresh(SystemKind::Etcd);
    send(&mut session, |it| it.submit(n(1), "kill n1 n2 n3".into()));
    let before = state(&session);
    assert!(ADD(&mut session).is_err());
    send(&mut session, |_| Ok(()));
    assert_eq!(state(&session), before);
    for command in [UNDO, ADD, CRASH, PLAY, PLAY] {
        send(&mut session, command);
    }
    assert!(session.run().frame().nodes[5].applied > 0);
}

#[test]
fn each_question_shows_a_moment_with_a_caption() {
    for system in [SystemKind::Etcd, SystemKind::Raft] {
        let session = fresh(system);
        for question in offered_questions(&session.player) {
            let mut run = Run::replay(session.recording()).expect("it was recorded");
            run.advance(session.end());
            let store = Store::still(run);
            store.show_time(session.end());
            store.ask_still(question);
            let shown = &store.view().throttled;
            assert!(shown.caption.is_some(), "{system:?}: {question:?}");
            let kind = match question {
                WhatIf::AddNode => Undoable::Members,
                _ => Undoable::Question,
            };
            assert_eq!(shown.undoable, Some(kind));
        }
    }
}
