//! The sentences about steps, each with the rules that may decide it and with what must have happened.

mod elections;
mod leaders;
mod nodes;
mod reading;
mod whole_paper;

use std::sync::LazyLock;

use crate::words::rules::Rule;

use super::facts::Facts;
use super::pattern::Pattern;
use elections::{OF_CANDIDATES, OF_VOTERS};
use leaders::OF_LEADERS;
use nodes::{OF_ALL, OF_FOLLOWERS, OF_TERMS};
use reading::Claim;
pub(super) use reading::{names, names_message, with_parts};

static CLAIMS: LazyLock<Vec<(Pattern, Claim)>> = LazyLock::new(|| {
    let all = [
        OF_TERMS,
        OF_FOLLOWERS,
        OF_VOTERS,
        OF_CANDIDATES,
        OF_LEADERS,
        OF_ALL,
        whole_paper::CLAIMS,
    ]
    .concat();
    all.into_iter()
        .map(|claim| (Pattern::new(claim.0), claim))
        .collect()
});

/// Returns the words of the claim that the sentence makes.
pub(super) fn judge(
    sentence: &str,
    deciding: Option<Rule>,
    facts: &Facts<'_>,
) -> Result<&'static str, String> {
    let text = with_parts(sentence, facts);
    let mut claims = CLAIMS.iter();
    let found = claims.find_map(|(pattern, claim)| Some((pattern.arguments(&text)?, claim)));
    let (args, &(words, rules, holds)) = found.ok_or_else(|| format!("no claim for {text}"))?;
    if !deciding.map_or(rules.is_empty(), |rule| rules.contains(&rule)) {
        return Err(format!("{deciding:?} does not decide that {words}"));
    }
    if holds(facts, &args) {
        Ok(words)
    } else {
        Err(format!("untrue: {words}"))
    }
}
