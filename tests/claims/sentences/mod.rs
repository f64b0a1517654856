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

use glassraft_world::SystemKind;

use super::claim::{Args, Claim, Signature};
use super::message::{Message, messages, without_marks};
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

/// The claims about a system, by topic. Of the topics that have a claim for a message, the last one counts.
fn topics(system: SystemKind) -> Vec<&'static [Claim]> {
    match system {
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
    }
}

/// The claims that a message makes if it has this id, each with its arguments.
fn claims_of<'t>(
    system: SystemKind,
    id: &str,
    message: &'t Message,
) -> Option<Vec<(&'static Claim, Args<'t>)>> {
    let with_arguments = |claim: &'static Claim| {
        let mut signatures = claim
            .says
            .iter()
            .filter(|said| said.starts_with(id))
            .map(|said| Signature::parse(said));
        let args = signatures.find_map(|it| (it.id == id).then(|| it.arguments_of(message))?)?;
        Some((claim, args))
    };
    let mut found = topics(system)
        .into_iter()
        .rev()
        .map(|topic| Vec::from_iter(topic.iter().filter_map(with_arguments)));
    found.find(|claims| !claims.is_empty())
}

/// Checks each message of a [marked](super::message::with_marks) text. Returns the first signature of each claim that it makes.
///
/// # Errors
/// A message is not true, or has no claim.
pub(super) fn check(marked: &str, moment: &Moment<'_>) -> Result<Vec<&'static str>, String> {
    let system = moment.run.setup().system;
    let mut made = Vec::new();
    for message in messages(marked) {
        let Message { id, text, .. } = &message;
        let claims = claims_of(system, id, &message)
            .or_else(|| claims_of(system, id.strip_prefix("library/")?, &message))
            .ok_or_else(|| format!("no claim for {id}: “{text}”"))?;
        for (claim, args) in claims {
            if !without_marks(|| (claim.holds)(moment, &args)) {
                return Err(format!("not true: {id}: “{text}”"));
            }
            made.push(claim.says[0]);
        }
    }
    Ok(made)
}

#[test]
fn each_claim_is_about_messages_that_exist() {
    let all = glassraft_run::systems::all().chain([SystemKind::Maelstrom]);
    for said in all.flat_map(topics).flatten().flat_map(|claim| claim.says) {
        assert!(super::message::exists(Signature::parse(said).id), "{said}");
    }
}
