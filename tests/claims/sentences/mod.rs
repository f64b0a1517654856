//! The claims of the caption.

mod actions;
mod client_moves;
mod clients;
mod elections;
mod endings;
mod kubernetes;
mod leaders;
mod log;
mod members;
mod outcomes;
mod phases;
mod program;
mod quiet;
mod reach;
mod reads;
mod restarts;
mod step;
mod stops;
mod streams;
mod systems;

pub(super) use client_moves::CLAIMS as ABOUT_CLIENT_MOVES;
pub(super) use kubernetes::CLAIMS as ABOUT_KUBERNETES;

use std::sync::LazyLock;

use glassraft_world::SystemKind;

use super::claim::{Args, Claim, Pattern};
use super::moment::Moment;

/// The claims about etcd, by topic.
const ETCD: &[&[Claim]] = &[
    actions::CLAIMS,
    client_moves::CLAIMS,
    clients::CLAIMS,
    elections::CLAIMS,
    kubernetes::CLAIMS,
    leaders::CLAIMS,
    log::CLAIMS,
    members::CLAIMS,
    quiet::CLAIMS,
    restarts::CLAIMS,
    stops::CLAIMS,
    outcomes::CLAIMS,
    endings::CLAIMS,
    phases::CLAIMS,
    reads::CLAIMS,
    streams::CLAIMS,
];

/// The claims that all other systems share. A system's own claims take precedence.
const OTHERS: &[&[Claim]] = &[
    actions::CLAIMS,
    elections::CLAIMS,
    leaders::CLAIMS,
    log::CLAIMS,
    quiet::CLAIMS,
    stops::CLAIMS,
    outcomes::CLAIMS,
    endings::CLAIMS,
    phases::CLAIMS,
    reads::CLAIMS,
];

/// Claims with the patterns of their words.
type Patterns = Vec<(Pattern, &'static Claim)>;

static PATTERNS: LazyLock<Vec<(SystemKind, Patterns)>> = LazyLock::new(|| {
    let all = glassraft_run::systems::all().chain([SystemKind::Maelstrom]);
    all.map(|system| (system, patterns(system))).collect()
});

fn patterns(system: SystemKind) -> Patterns {
    let topics = match system {
        SystemKind::Etcd => ETCD.to_vec(),
        SystemKind::Maelstrom => [OTHERS, &[program::CLAIMS], systems::CLAIMS].concat(),
        SystemKind::Raft => [
            &[restarts::CLAIMS, reads::PRINTED],
            OTHERS,
            systems::CLAIMS,
            systems::own(system),
        ]
        .concat(),
        _ => [OTHERS, systems::CLAIMS, systems::own(system)].concat(),
    };
    let claims = topics.into_iter().flatten();
    let words = claims.flat_map(|claim| claim.says.iter().map(move |words| (words, claim)));
    words
        .map(|(words, claim)| (Pattern::new(words), claim))
        .collect()
}

/// Reads a text from left to right, and checks each sentence. If several claims match, the one with the most words of
/// its own counts. Returns the first words of the claims.
///
/// # Errors
/// A part of the text is not true, or has no claim.
pub(super) fn check(text: &str, moment: &Moment<'_>) -> Result<Vec<&'static str>, String> {
    let system = moment.run.setup().system_kind();
    let (_, patterns) = PATTERNS
        .iter()
        .find(|(of, _)| *of == system)
        .expect("all systems have claims");
    let mut rest = text;
    let mut found = Vec::new();
    while !rest.is_empty() {
        let claims = patterns.iter().filter_map(|(pattern, claim)| {
            let captures = pattern.captures(rest)?;
            Some((captures.get(0)?.end(), captures, claim))
        });
        let best = claims.max_by_key(|(end, captures, _)| {
            let in_braces = captures.iter().skip(1).flatten();
            end - in_braces.map(|part| part.len()).sum::<usize>()
        });
        let Some((end, captures, claim)) = best else {
            return Err(format!("no claim says “{rest}”"));
        };
        if !(claim.holds)(moment, &Args(captures)) {
            return Err(format!("not true: “{}”", rest[..end].trim_end()));
        }
        found.push(claim.says[0]);
        rest = &rest[end..];
    }
    Ok(found)
}
