//! The goals behind the questions, and what each still needs.

mod acknowledgements;
mod ballot;
mod commit;
mod contact;
mod deletion;
mod election;
mod entry;
mod key_history;
mod request;
mod sentinel;
mod survival;
mod timer;
mod timing;
mod vacancy;
mod value;
mod victory;
mod vote;

pub(crate) use deletion::recently_deleted;
pub use survival::about_survival;
pub(crate) use timing::have_same_timeouts;

use glassraft_base::NodeId;
use glassraft_run::NodeFrame;
use glassraft_world::SystemKind;

use crate::analysis::Analysis;
use crate::answer::{Answer, Aside, Claim, Part};
use crate::forecast::Goal;
use crate::leadership;
use crate::obstacle::Obstacle;
use crate::own_rules::restricted_to;
use crate::question::{Moment, Question, UnknownSubject};
use crate::reason::Unknown;

/// Answers a question about a moment.
///
/// # Errors
/// The node, entry or request of the question does not exist.
pub fn why(moment: Moment<'_>, question: &Question) -> Result<Answer, UnknownSubject> {
    let node = |id: NodeId| moment.node(id).ok_or(UnknownSubject::Node(id));
    let (claim, found) = match question {
        Question::Leader => of_leadership(moment),
        Question::Vote(voter) => vote::answer(moment, node(*voter)?),
        Question::Entry { index, term } => entry::answer(moment, *index, *term)?,
        Question::Timer(id) => timer::answer(moment, node(*id)?),
        Question::Survival(index) => survival::answer(moment, *index)?,
        Question::Request(id) => request::answer(moment, *id)?,
        Question::Value { key, node: id } => value::answer(moment, key, node(*id)?),
    };
    let mut found =
        outside_rules(moment).map_or(restricted_to(moment.system(), found), Analysis::unknown);
    found.nodes.sort_by_key(|own| own.node);
    for own in &mut found.nodes {
        if own.part == Part::Obstructed(Obstacle::Down(own.node)) && is_wiped(moment, own.node) {
            own.part = Part::Wiped;
        }
    }
    let settings = moment.frame.raft_settings();
    let needs_user =
        !settings.sending() || !settings.timers() && leadership::working(moment).is_none();
    Ok(Answer {
        question: question.clone(),
        status: found.status,
        claim,
        aside: found
            .aside
            .or((found.is_open() && needs_user).then_some(Aside::Manual)),
        reason: found.reason,
        nodes: found.nodes,
        entries: found.entries,
        cause: found.cause,
        forecast: None,
        goal: found.goal,
    })
}

/// Why a node leads, or why none does.
fn of_leadership(moment: Moment<'_>) -> (Claim, Analysis) {
    let is_redis = moment.system() == SystemKind::Redis;
    let (claim, found) = match leadership::working(moment) {
        Some(primary) if is_redis => (
            Claim::IsPrimary(primary.node),
            sentinel::of_primary(moment, primary),
        ),
        Some(leader) => (Claim::Leads(leader.node), victory::elected(moment, leader)),
        None if is_redis => (Claim::NoPrimary, sentinel::missing_primary(moment)),
        None if moment.leaders().next().is_some() => {
            (Claim::NoWorkingLeader, vacancy::missing(moment))
        }
        None => (Claim::NoLeader, vacancy::missing(moment)),
    };
    (claim, found.towards(Goal::Leader))
}

/// Whether the user has wiped the disk of a node, which still has no data.
fn is_wiped(moment: Moment<'_>, node: NodeId) -> bool {
    moment.node(node).is_some_and(NodeFrame::has_empty_disk) && moment.last_reset(node).is_some()
}

/// Why the usual reasons do not hold at all.
fn outside_rules(moment: Moment<'_>) -> Option<Unknown> {
    if moment.system() == SystemKind::Maelstrom {
        return Some(Unknown::Program);
    }
    let changed = moment.frame.broken_rule_names(&moment.setup.options);
    (!changed.is_empty()).then_some(Unknown::ChangedRules)
}
