//! The goals behind the questions, and what each still needs.

mod acknowledgements;
mod ballot;
mod commit;
mod contact;
mod election;
mod entry;
mod failed_elections;
pub(crate) mod request;
mod vacancy;
mod value;
mod victory;
mod vote;

pub(crate) use entry::recently_deleted;

use glassraft_base::NodeId;
use glassraft_world::SystemKind;

use crate::analysis::Analysis;
use crate::answer::{Answer, Claim};
use crate::leadership;
use crate::question::{Moment, Question, UnknownSubject};
use crate::reason::Unknown;

/// Answers a question about a moment.
///
/// # Errors
/// The node, entry, request or key of the question does not exist, or is no longer remembered.
pub fn why(moment: Moment<'_>, question: &Question) -> Result<Answer, UnknownSubject> {
    let node = |id: NodeId| moment.node(id).ok_or(UnknownSubject::Node(id));
    let (claim, found) = match question {
        Question::Leader => of_leadership(moment),
        Question::Vote(voter) => vote::answer(moment, node(*voter)?),
        Question::Entry { index, term } => entry::answer(moment, *index, *term)?,
        Question::Request(id) => request::answer(moment, *id)?,
        Question::Value { key, node: id } => value::answer(moment, key, node(*id)?)?,
    };
    let mut found = outside_rules(moment).map_or(found, Analysis::unknown);
    found.nodes.sort_by_key(|own| own.node);
    Ok(Answer {
        question: question.clone(),
        status: found.status,
        claim,
        reason: found.reason,
        outlook: found.outlook,
        nodes: found.nodes,
        repairs: found.repairs,
        entries: found.entries,
        cause: found.cause,
    })
}

/// Why a node leads, or why none does.
fn of_leadership(moment: Moment<'_>) -> (Claim, Analysis) {
    let is_redis = moment.system() == SystemKind::Redis;
    match leadership::working(moment) {
        Some(primary) if is_redis => (
            Claim::IsPrimary(primary.node),
            victory::of_primary(moment, primary),
        ),
        Some(leader) => (Claim::Leads(leader.node), victory::elected(moment, leader)),
        None if is_redis => (Claim::NoPrimary, vacancy::missing(moment)),
        None if moment.leaders().next().is_some() => {
            (Claim::NoWorkingLeader, vacancy::missing(moment))
        }
        None => (Claim::NoLeader, vacancy::missing(moment)),
    }
}

/// Why the usual reasons do not hold at all.
fn outside_rules(moment: Moment<'_>) -> Option<Unknown> {
    if moment.system() == SystemKind::Maelstrom {
        return Some(Unknown::Program);
    }
    let changed = moment.frame.broken_rule_names(&moment.setup.options);
    (!changed.is_empty()).then_some(Unknown::ChangedRules)
}
