//! The search for the forecast of the open answer, which goes on in the next animation frames if it takes longer than one.

use std::task::Poll;

use glassraft_reasons::{Answer, Forecast, Forecaster};
use glassraft_run::{Replay, Run};
use glassraft_share::Position;

use super::futures_state::pass_time;
use super::time::playback::{repeat, replay_target};

pub(super) enum ForecastSearch {
    /// The run is being repeated up to a moment of its past.
    Replaying(Box<Replay>, Position),
    Trying(Box<Forecaster>),
}

impl ForecastSearch {
    /// Begins the search for an answer about the shown moment; `None` if there is nothing to forecast.
    pub(super) fn new(
        answer: &Answer,
        run: &Run,
        shown: Position,
        is_newest: bool,
    ) -> Option<Self> {
        if !answer.may_have_forecast() {
            return None;
        }
        if is_newest {
            return Self::trying(answer, run, shown);
        }
        let replay = repeat(run, replay_target(shown.events)).ok()?;
        Some(Self::Replaying(replay, shown))
    }

    fn trying(answer: &Answer, run: &Run, shown: Position) -> Option<Self> {
        Some(Self::Trying(
            Forecaster::new(answer, shown.events, run)?.into(),
        ))
    }

    /// Goes on until the search has ended or `over_budget` returns `true`.
    pub(super) fn advance(
        &mut self,
        answer: &Answer,
        over_budget: &impl Fn() -> bool,
    ) -> Poll<Option<Forecast>> {
        let (replay, shown) = match self {
            Self::Trying(forecaster) => return forecaster.advance(over_budget),
            Self::Replaying(replay, shown) => (replay, *shown),
        };
        if replay
            .advance(over_budget)
            .is_ok_and(|progress| !progress.done)
        {
            return Poll::Pending;
        }
        let copy = replay.run().fork().filter(|_| replay.progress().done);
        let next = copy.and_then(|mut run| {
            pass_time(&mut run, shown.at);
            Self::trying(answer, &run, shown)
        });
        let Some(search) = next else {
            return Poll::Ready(None);
        };
        *self = search;
        self.advance(answer, over_budget)
    }
}
