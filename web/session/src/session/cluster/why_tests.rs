//! How an answer and the list of questions interrupt a run, and when they close.

use glassraft_base::NodeId;
use glassraft_reasons::{Forecast, Question};
use glassraft_share::Start;

use crate::session::state::Session;

use super::first_run::fresh;
use super::why_state::{AskedMoment, MomentId, WhyCommand, WhyState};

const ASK: WhyCommand = WhyCommand::Ask(Question::Leader);

/// A cluster of five nodes that has just lost its leader and two followers.
fn without_majority() -> Session {
    let start = Start {
        nodes: 5,
        ..Start::default()
    };
    let mut session = Session::from(fresh(start.setup().unwrap(), start.seed).unwrap());
    let leader = session.run().frame().leader().unwrap().node;
    let followers = NodeId::first(5).filter(|node| *node != leader);
    for node in followers.take(2).chain([leader]) {
        session.toggle_node(node).unwrap();
    }
    session
}

fn shown(session: &Session) -> AskedMoment<'_> {
    AskedMoment {
        id: MomentId {
            run: 0,
            branch: session.player.branch(),
            position: session.player.playback.shown(),
        },
        moment: session.moment(),
        run: Some(session.run()),
        is_newest: true,
    }
}

#[test]
fn the_run_waits_until_the_list_and_the_answer_are_closed_and_then_goes_on_as_before() {
    let session = without_majority();
    for was_playing in [false, true] {
        let mut why = WhyState::default();
        let mut is_playing = was_playing;
        for command in [
            WhyCommand::List,
            ASK,
            WhyCommand::List,
            WhyCommand::CloseList,
        ] {
            why.execute(command, shown(&session), &mut is_playing)
                .unwrap();
            assert!(!is_playing);
        }
        assert!(why.answer().is_some() && why.list().is_none());
        why.execute(WhyCommand::Close, shown(&session), &mut is_playing)
            .unwrap();
        assert!(why.answer().is_none());
        assert_eq!(is_playing, was_playing);
    }
}

#[test]
fn a_question_about_nothing_leaves_the_run_playing() {
    let session = without_majority();
    let mut why = WhyState::default();
    let mut is_playing = true;
    let missing = WhyCommand::Ask(Question::Entry {
        index: 99,
        term: None,
    });
    assert!(
        why.execute(missing, shown(&session), &mut is_playing)
            .is_err()
    );
    assert!(is_playing && why.answer().is_none());
}

fn forecast_at(asked: AskedMoment<'_>) -> Option<Forecast> {
    let mut why = WhyState::default();
    why.execute(ASK, asked, &mut false).unwrap();
    assert!(why.answer().unwrap().forecast.is_none());
    while why.awaits_forecast() {
        why.continue_forecast(|| true);
    }
    why.answer().unwrap().forecast.clone()
}

#[test]
fn a_replay_gives_the_same_forecast_as_the_run_itself_and_a_live_cluster_has_none() {
    let session = without_majority();
    let newest = shown(&session);
    let forecast = forecast_at(newest).unwrap();
    assert_eq!(forecast.repairs.len(), 1);
    assert_eq!(
        forecast_at(AskedMoment {
            is_newest: false,
            ..newest
        }),
        Some(forecast)
    );
    assert_eq!(
        forecast_at(AskedMoment {
            run: None,
            ..newest
        }),
        None
    );
}

#[test]
fn an_action_outdates_an_answer_even_if_no_time_passes() {
    let mut session = without_majority();
    let mut why = WhyState::default();
    why.execute(ASK, shown(&session), &mut false).unwrap();
    assert!(!why.is_outdated_at(shown(&session).id));
    let repairs = forecast_at(shown(&session)).unwrap().actions();
    session.act(repairs).unwrap();
    assert!(why.is_outdated_at(shown(&session).id));
}
