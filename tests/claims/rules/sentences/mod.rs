//! The sentences about steps, each with the rules that may decide it and with what must have happened.

mod elections;
mod leaders;
mod nodes;
mod whole_paper;

use crate::claims::message::plain;
use crate::words::rules::Rule;

use super::facts::Facts;
use super::reading::{Condition, arguments, names_both_sides, only_message};
use elections::{OF_CANDIDATES, OF_VOTERS};
use leaders::OF_LEADERS;
use nodes::{OF_ALL, OF_FOLLOWERS, OF_TERMS};

/// The messages, the rules that may decide the step, and the condition.
type Claim = (&'static [&'static str], &'static [Rule], Condition);

pub(super) const CLAIMS: &[&[Claim]] = &[
    OF_TERMS,
    OF_FOLLOWERS,
    OF_VOTERS,
    OF_CANDIDATES,
    OF_LEADERS,
    OF_ALL,
    whole_paper::CLAIMS,
];

/// Checks a marked sentence, and returns the id of its message.
pub(super) fn judge(
    marked: &str,
    deciding: Option<Rule>,
    facts: &Facts<'_>,
) -> Result<String, String> {
    let no_claim = || format!("no claim for {}", plain(marked));
    let message = only_message(marked).ok_or_else(no_claim)?;
    let (args, rules, holds) = CLAIMS
        .iter()
        .copied()
        .flatten()
        .find_map(|(says, rules, holds)| Some((arguments(says, &message)?, rules, holds)))
        .ok_or_else(no_claim)?;
    if !deciding.map_or(rules.is_empty(), |rule| rules.contains(&rule)) {
        return Err(format!("{deciding:?} does not decide {}", message.id));
    }
    if !names_both_sides(&message, facts) || !holds(facts, &args) {
        return Err(format!("untrue: {}", message.id));
    }
    Ok(message.id)
}
