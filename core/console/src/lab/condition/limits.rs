//! The limits that console lines set for the figures of a test of programs, and how a run compares with them.

use crate::lab::arguments::Arguments;
use crate::shell::{lexer, words};
use glassraft_maelstrom::figures::{Figure, Rating};
use glassraft_run::Run;
use glassraft_run::check::RunObserver;

use super::{Condition, ConditionContext, Objective};

/// The figures that a line limits. Its limits and nodes may still be `{names}` of a lesson.
pub fn limited_figures(line: &str) -> Vec<Figure> {
    let words = condition_words(line).unwrap_or_default();
    let compared = words.windows(2).filter(|pair| pair[1] == "<");
    compared
        .filter_map(|pair| {
            Figure::ALL
                .into_iter()
                .find(|known| known.name() == pair[0])
        })
        .collect()
}

/// How the figures of a run compare with the limits of a line that has failed. `None` if anything else in the
/// condition does not hold, or if the line has no condition. An undecided property counts as uncertain.
pub fn rate_failure(line: &str, run: &Run, observer: &RunObserver) -> Option<Rating> {
    let words = condition_words(line)?;
    let frame = run.frame();
    let objective = Objective::parse(&mut Arguments::new(&words, frame)).ok()?;
    let checks = observer.concluded();
    let context = ConditionContext {
        is_final: true,
        ..ConditionContext::of(frame, frame, run.now(), &checks)
    };
    rate(objective.as_plain()?, context).filter(|rating| *rating != Rating::Below)
}

/// The worst rating of the parts of a condition. A part that holds counts as [`Rating::Below`].
fn rate(condition: &Condition, context: ConditionContext<'_>) -> Option<Rating> {
    match condition {
        Condition::Below(figure, limit) => context.figures?.rate(*figure, *limit),
        Condition::All(parts) => parts.iter().try_fold(Rating::Below, |worst, part| {
            Some(match (worst, rate(part, context)?) {
                (Rating::Above, _) | (_, Rating::Below) => worst,
                (_, worse) => worse,
            })
        }),
        _ if condition.is_undecided(context) => Some(Rating::Uncertain),
        _ => condition.holds(context).then_some(Rating::Below),
    }
}

/// The words after `expect` or `until`, which may follow another command such as `retry 5`.
fn condition_words(line: &str) -> Option<Vec<String>> {
    let mut all = words::words_and_symbols(&lexer::split(line).ok()?.tokens).ok()?;
    let command = all
        .iter()
        .position(|word| word == "expect" || word == "until")?;
    let condition = all.split_off(command + 1);
    // `expect output` is followed by a text.
    (condition.first()? != "output").then_some(condition)
}
