//! Whatever the user does, a run can be saved and read again.

use glassraft_base::etcd_api::{PutRequest, Request};
use glassraft_base::{Micros, NodeId};
use glassraft_lessons::questions::{Arrangement, WhatIf};
use glassraft_run::{MAX_BRANCHES, RunLimit, StepKind};
use glassraft_share::limits::{MAX_ACTIONS, MAX_AT_US, MAX_STEPS};
use glassraft_share::session;
use glassraft_world::{Action, ClockChange, Setup, SystemKind};

use crate::model::{CommandError, Notice, Speed};
use crate::session::state::Session;
use crate::storage::to_text;

use super::first_run;
use super::what_happens_if::skip_to_outcome;

type Command = fn(&mut Session) -> Result<(), CommandError>;

fn n(number: u8) -> NodeId {
    NodeId::new(number).expect("it is not 0")
}

fn fresh(system: SystemKind) -> Session {
    let setup = Setup {
        nodes: 3,
        ..Setup::of_system(system)
    };
    first_run::fresh(setup, 7).unwrap().into()
}

/// Executes a command, and does what the store does afterwards. Returns the limit that the user is told of.
fn send(
    session: &mut Session,
    command: impl FnOnce(&mut Session) -> Result<(), CommandError>,
) -> Option<RunLimit> {
    let _may_be_refused = command(session);
    while session.is_busy() {
        session.continue_work(|| false).unwrap();
    }
    session.player.stop_at_limit();
    session.player.playback.wait_mut().take_pause_request();
    match session.player.notice.take() {
        Some(Notice::CommandFailed(CommandError::Limit(limit))) => Some(limit),
        _ => None,
    }
}

fn assert_saved_whole(session: &Session) {
    let saved = session.to_saved(String::new());
    let text = to_text(&saved, None).unwrap();
    assert!(session::read(&text).unwrap() == saved);
}

/// A cluster that has been down for most of a day, and has this long to go.
fn near_the_end(system: SystemKind, left_us: Micros) -> Session {
    let mut session = fresh(system);
    let nodes = [n(1), n(2), n(3)];
    let crashes = nodes.map(|node| Action::Crash { node });
    session.act(crashes.into()).unwrap();
    let run = session.player.branches.run_mut();
    run.advance(MAX_AT_US - 30_000_000);
    for node in nodes {
        run.act(Action::Restart { node }).unwrap();
    }
    run.advance(MAX_AT_US - left_us);
    session.player.catch_up();
    session
}

const PLAY: Command = |it| it.advance(16.0, Some(Speed::Max), f64::INFINITY);

const WAYS_ONWARDS: [Command; 9] = [
    PLAY,
    |it| it.advance(250.0, Some(Speed::Middle), f64::INFINITY),
    |it| it.player.step(StepKind::Event.into()),
    |it| it.player.step_to_phase(StepKind::Change.into()),
    |it| it.player.step_as(n(1)),
    |it| {
        skip_to_outcome(&mut it.player, &it.undo);
        Ok(())
    },
    |it| it.submit(n(1), "run 1h".into()).and_then(|()| PLAY(it)),
    |it| it.player.go_to_moment("25h").and_then(|_| PLAY(it)),
    |it| it.arrange(Arrangement::Question(WhatIf::BothSides)),
];

#[test]
fn every_way_onwards_stops_after_a_day_and_says_so() {
    for system in [SystemKind::Etcd, SystemKind::Raft, SystemKind::ZooKeeper] {
        for (way, onwards) in WAYS_ONWARDS.into_iter().enumerate() {
            let mut session = near_the_end(system, 1_000);
            let leader = session.run().frame().leader().unwrap().node;
            session.toggle_node(leader).unwrap();
            let limit = (0..20).find_map(|_| send(&mut session, onwards));
            assert!(session.end() <= MAX_AT_US, "{system:?}, way {way}");
            let is_question = way == WAYS_ONWARDS.len() - 1;
            assert!(
                limit == Some(RunLimit::Length) || is_question,
                "{system:?}, way {way}"
            );
            assert!(!session.player.needs_time(), "{system:?}, way {way}");
            assert_saved_whole(&session);
        }
    }
}

#[test]
fn a_run_that_has_ended_takes_no_action_but_its_past_does() {
    let mut session = near_the_end(SystemKind::Etcd, 1_000);
    send(&mut session, PLAY);
    let actions = session.run().action_count();
    let ways: [Command; 2] = [
        |it| it.toggle_node(n(1)),
        |it| it.submit(n(1), "etcdctl put a 1".into()),
    ];
    for act in ways {
        assert_eq!(send(&mut session, act), Some(RunLimit::Length));
        assert_eq!(session.run().action_count(), actions);
    }
    session.player.seek(MAX_AT_US - 1_000_000).unwrap();
    assert_eq!(send(&mut session, ways[0]), None);
    assert_eq!(session.run().action_count(), actions + 1);
    assert_eq!(send(&mut session, PLAY), Some(RunLimit::Length));
    assert_saved_whole(&session);
}

/// The ticks that a clock catches up on count as steps, which is the quickest way to use them up.
#[test]
fn a_run_stops_at_the_last_step_that_can_be_saved() {
    let mut session = fresh(SystemKind::Etcd);
    session.act(vec![Action::Pause { node: n(3) }]).unwrap();
    let tick_us = session.setup().options.tick_us;
    let mut ticks_left = MAX_STEPS - session.run().steps() - 100;
    while ticks_left > 0 {
        let ticks = ticks_left.min(1_000);
        let change = ClockChange::Jump(ticks * tick_us);
        let jump = Action::Clock { node: n(3), change };
        session.player.branches.run_mut().act(jump).unwrap();
        ticks_left -= ticks;
    }
    session.player.catch_up();
    let steps = session.run().steps();
    assert_eq!(send(&mut session, PLAY), Some(RunLimit::Length));
    assert_eq!(session.run().steps(), steps + 100);
    assert_saved_whole(&session);
}

#[test]
fn actions_are_refused_once_there_are_as_many_as_can_be_saved() {
    let mut session = fresh(SystemKind::Raft);
    let heal = |it: &mut Session| it.act(vec![Action::Heal; MAX_ACTIONS]);
    assert_eq!(send(&mut session, heal), Some(RunLimit::Size));
    assert_eq!(session.run().action_count(), MAX_ACTIONS);
    assert_saved_whole(&session);
}

#[test]
fn the_values_of_all_branches_share_one_file() {
    let mut session = fresh(SystemKind::Etcd);
    let write = |it: &mut Session| {
        let put = PutRequest {
            key: "a".into(),
            value: vec![b'v'; 1 << 20].into(),
            ..PutRequest::default()
        };
        it.act(vec![Action::Request {
            node: n(1),
            request: Request::Put(put),
            timeout_us: 1_000_000,
        }])
    };
    let first_branch = session.player.branch();
    assert_eq!(send(&mut session, write), None);
    assert_eq!(send(&mut session, write), None);
    session.player.seek(session.end() / 2).unwrap();
    let accepted = (0..10).position(|_| send(&mut session, write) == Some(RunLimit::Size));
    assert!(matches!(accepted, Some(1..=5)), "{accepted:?}");
    assert_saved_whole(&session);

    session.player.delete_branch(first_branch).unwrap();
    assert_eq!(send(&mut session, write), None);
    let refused = session.player.undelete_branch();
    assert_eq!(refused, Err(CommandError::Limit(RunLimit::Size)));
    assert_saved_whole(&session);
}

#[test]
fn a_branch_too_many_names_the_oldest_one_apart_from_the_first_and_deletes_nothing() {
    let mut session = fresh(SystemKind::Raft);
    let mut crash_in_the_past = || {
        session.player.go_to(1).unwrap();
        session.act(vec![Action::Heal])?;
        session.finish_opening()
    };
    for _ in 1..MAX_BRANCHES {
        crash_in_the_past().unwrap();
    }
    let refused = crash_in_the_past();
    let branches = Vec::from_iter(session.player.branches.list());
    assert_eq!(branches.len(), MAX_BRANCHES);
    let spare = (branches[1].id, branches[1].name.clone());
    assert_eq!(refused, Err(CommandError::NoRoomForBranch { spare }));
}
