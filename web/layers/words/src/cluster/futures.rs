//! The questions about the futures of a moment, and their answers.

use glassraft_futures::{Future, FuturesQuestion, Outcome, Safety};

use crate::model::{Forecast, FuturesCommand};
use crate::shared::names::named;
use crate::texts::{Phrase, common, duration, futures, list, phrase};

/// The label of a command that is offered.
pub fn offer(command: &FuturesCommand) -> &'static str {
    match command {
        FuturesCommand::Ask(FuturesQuestion::Winner) => futures::who_wins(),
        FuturesCommand::Ask(FuturesQuestion::Survival(write)) if write.leader.is_some() => {
            futures::if_leader_crashes()
        }
        FuturesCommand::Ask(_) => futures::does_it_survive(),
        FuturesCommand::Open(_) => futures::show(),
        FuturesCommand::Return => futures::back(),
        FuturesCommand::Close => common::close(),
    }
}

pub fn heading(question: &FuturesQuestion) -> Phrase {
    let Some(write) = question.write() else {
        return futures::who_wins().into();
    };
    match write.leader {
        Some(node) if write.subject.value().is_some() => {
            phrase!(futures::IfNodeCrashes, node, value = named(&write.subject))
        }
        Some(_) => futures::if_leader_crashes().into(),
        None => futures::does_it_survive().into(),
    }
}

/// The count, which never claims more than a sample can show.
pub fn summary(forecast: &Forecast) -> Phrase {
    let total = forecast.total();
    if !forecast.is_complete() {
        futures::running().into()
    } else if forecast.count(Outcome::Undecided) == total {
        futures::none_decided(total)
    } else if forecast.question == FuturesQuestion::Winner {
        futures::winners(total)
    } else {
        phrase!(futures::SurvivedIn, count = forecast.survivals(), total)
    }
}

/// Why the write is safe, or what it would take to lose it although no future of the sample has.
pub fn safety(forecast: &Forecast) -> Option<Phrase> {
    let losses = forecast.total() - forecast.survivals() - forecast.count(Outcome::Undecided);
    Some(match forecast.safety.as_ref()? {
        Safety::Unprotected => futures::unprotected().into(),
        Safety::InNoLog => futures::in_no_log().into(),
        _ if losses > 0 && forecast.survivals() > 0 => futures::depends().into(),
        _ if losses > 0 => return None,
        Safety::Exposed(nodes) => futures::exposed(list(nodes.iter().copied())),
        Safety::Contestable => futures::contestable().into(),
        Safety::PastNoReturn => futures::past_no_return().into(),
        Safety::Committed => futures::committed().into(),
    })
}

pub fn client(forecast: &Forecast) -> Option<Phrase> {
    forecast.question.write()?.client?;
    Some(match forecast.acknowledged {
        0 => futures::never_acknowledged().into(),
        count => futures::acknowledged(count),
    })
}

pub fn outcome(outcome: Outcome) -> Phrase {
    match outcome {
        Outcome::Survived => futures::survives().into(),
        Outcome::Resent => futures::resent().into(),
        Outcome::Held => futures::held().into(),
        Outcome::Doomed => futures::doomed().into(),
        Outcome::Lost => futures::lost().into(),
        Outcome::Won(node) => futures::wins(node),
        Outcome::Undecided => futures::undecided().into(),
    }
}

/// What happens in an example, unless its outcome says it all.
pub fn example(future: &Future) -> Option<Phrase> {
    let time = duration(future.span_us);
    Some(match (future.outcome, future.leader) {
        (Outcome::Won(_), _) => return None,
        (_, None) => futures::no_leader(time),
        (Outcome::Undecided, _) => futures::still_open(time),
        (Outcome::Survived | Outcome::Held, Some((node, _))) => futures::leads_with(node),
        (Outcome::Lost | Outcome::Doomed | Outcome::Resent, Some((node, _))) => {
            futures::leads_without(node)
        }
    })
}
