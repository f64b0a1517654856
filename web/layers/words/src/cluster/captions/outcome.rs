//! The caption of an outcome.
//!
//! A caption has room for two facts, each with its reason. If both the cluster and a request have important news, it tells one
//! fact about each, so that neither hides the other. The panel has all the facts.

use glassraft_base::{Micros, NodeId};
use glassraft_explanation::narration::{Subject, Tally};
use glassraft_explanation::outcome::{Cause, Fate, Finding, Outcome, RedisFate};
use glassraft_reasons::quorum::NoQuorum;
use glassraft_world::SystemKind;
use glassraft_world::raft_log::Effect;

use crate::cluster::captions::narrated::sentence;
use crate::cluster::captions::tampering::{kind_of, tampered};
use crate::cluster::captions::{keyed_writes, stops};
use crate::model::members_label;
use crate::shared::names;
use crate::texts::{
    Phrase, Piece, Voice, consul, duration, entries, list, outcomes, phrase, redis, situations,
    zookeeper,
};

/// More writes than this are counted instead of named.
const MAX_NAMED: usize = 3;

/// If Redis lacks a working primary for less than this, its sentinels have only switched between two that were running.
const SHORTEST_FAILOVER_US: Micros = 1_000_000;

/// How much a finding matters, the most first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Importance {
    Loss,
    Standstill,
    Request,
    Leader,
    /// From here on, a finding matters less than a remark on a more important one.
    Course,
    Reassurance,
    Detail,
}

/// The caption of an outcome, which says what matters most. `names_keys` is whether a value needs its key beside it.
pub fn caption(voice: Voice, system: SystemKind, outcome: &Outcome, names_keys: bool) -> Phrase {
    let ranked = by_importance(outcome);
    let Some((first, others)) = ranked.split_first() else {
        return Phrase::default();
    };
    let told = |found: &&Finding| finding(voice, system, found, names_keys);
    let mut important = others
        .iter()
        .filter(|found| importance(found, outcome) < Importance::Course);
    let other_topic = important
        .clone()
        .find(|found| found.is_about_request() != first.is_about_request());
    let second = other_topic
        .or_else(|| important.next())
        .map(told)
        .or_else(|| remark(voice, first))
        .or_else(|| others.first().map(told));
    second.into_iter().fold(told(first), Phrase::then)
}

/// All that an outcome says.
pub fn in_full(voice: Voice, system: SystemKind, outcome: &Outcome, names_keys: bool) -> Phrase {
    let all = parts(voice, system, outcome, names_keys).into_iter();
    all.reduce(Phrase::then).unwrap_or_default()
}

/// What the panel adds to the caption that is shown; `None` if that says it all.
pub fn beyond(
    caption: &Phrase,
    voice: Voice,
    system: SystemKind,
    outcome: &Outcome,
    names_keys: bool,
) -> Option<Phrase> {
    let said = caption.text();
    parts(voice, system, outcome, names_keys)
        .into_iter()
        .filter(|part| !said.contains(&part.text()))
        .reduce(Phrase::then)
}

/// The parts of an outcome. The facts about the cluster stay together, and so do those about requests. A remark refers to its fact by a
/// pronoun, so the two are one part.
fn parts(voice: Voice, system: SystemKind, outcome: &Outcome, names_keys: bool) -> Vec<Phrase> {
    let mut ranked = by_importance(outcome);
    let begins_with_request = ranked.first().is_some_and(|first| first.is_about_request());
    ranked.sort_by_key(|found| found.is_about_request() != begins_with_request);
    let facts = ranked.into_iter().map(|found| {
        let fact = finding(voice, system, found, names_keys);
        remark(voice, found).into_iter().fold(fact, Phrase::then)
    });
    let details = outcome
        .findings
        .iter()
        .filter_map(|found| detail(voice, system, found));
    facts.chain(details).collect()
}

fn by_importance(outcome: &Outcome) -> Vec<&Finding> {
    let mut findings = Vec::from_iter(&outcome.findings);
    findings.sort_by_key(|found| importance(found, outcome));
    findings
}

/// The consequences for the cluster and its clients matter most, and how they came about least.
fn importance(found: &Finding, outcome: &Outcome) -> Importance {
    use Finding as F;
    match found {
        _ if outcome.findings.iter().any(|other| implies(other, found)) => Importance::Detail,
        F::Writes { fate, .. } if fate.is_lost() => Importance::Loss,
        F::Acknowledged(_, RedisFate::Lost) => Importance::Loss,
        F::NoQuorum(_)
        | F::NoPrimary
        | F::Unstable { .. }
        | F::Unsettled(_)
        | F::TooFewDisks(..)
        | F::FullDisk(_)
        | F::Members(..)
        | F::LeadsWithoutVote(_)
        | F::Unhealthy => Importance::Standstill,
        F::Writes { .. }
        | F::Wins { .. }
        | F::Retried(..)
        | F::Handover(..)
        | F::Acknowledged(_, RedisFate::Undecided(_) | RedisFate::Copied(_))
        | F::Read { .. }
        | F::Unanswered(..)
        | F::Refused(..)
        | F::Response(..) => Importance::Request,
        F::TookOver { .. } | F::Deposed { .. } | F::StillLeads(..) | F::StillPrimary(..) => {
            Importance::Leader
        }
        F::HeadStart(_)
        | F::Campaigns(_)
        | F::Majority(_)
        | F::Unreached(..)
        | F::CaughtUp(..)
        | F::Snapshot
        | F::Tampered(_)
        | F::Held(_)
        | F::Resent(..)
        | F::Dropped => Importance::Course,
        F::Unaware(_)
        | F::VotersRemoved(..)
        | F::VotersRestored(..)
        | F::Survived(_)
        | F::DeletionSurvived(_)
        | F::Acknowledged(_, RedisFate::Survived(_))
        | F::NotServing(_)
        | F::Minority(_)
        | F::SameCatalogs(_)
        | F::NothingDiscarded => Importance::Reassurance,
        F::Elections(_) | F::ClientWaits | F::ClientMoved(..) | F::RecentWrites { .. } => {
            Importance::Detail
        }
    }
}

/// Whether the sentence about one finding already says the main part of another.
fn implies(one: &Finding, other: &Finding) -> bool {
    match (one, other) {
        (
            Finding::Survived(_) | Finding::DeletionSurvived(_),
            Finding::Writes {
                fate, is_untold, ..
            },
        ) => *fate == Fate::Committed && !is_untold,
        (Finding::Retried(retried, _), Finding::Writes { subjects, .. }) => {
            subjects[..] == *std::slice::from_ref(retried)
        }
        (Finding::Writes { fate, .. }, Finding::TookOver { leader, .. }) => {
            *fate == Fate::Inherited(*leader)
        }
        _ => false,
    }
}

/// What follows a finding in the panel, and in the caption if nothing else is as important.
pub fn remark(voice: Voice, found: &Finding) -> Option<Phrase> {
    match found {
        Finding::Writes {
            fate,
            is_untold: true,
            ..
        } if fate.is_lost() => Some(outcomes::no_promise(voice).into()),
        Finding::Writes {
            fate,
            is_untold: true,
            ..
        } if fate.is_committed() => Some(outcomes::untold(voice).into()),
        Finding::Read {
            is_current: true, ..
        } => Some(outcomes::current(voice).into()),
        Finding::Members(_, learners) if !learners.is_empty() => {
            Some(outcomes::learners(names(learners)))
        }
        _ => None,
    }
}

/// What only the panel adds to a finding.
pub fn detail(voice: Voice, system: SystemKind, found: &Finding) -> Option<Phrase> {
    match found {
        Finding::TookOver { gap_us, .. } if system == SystemKind::Redis => {
            (*gap_us >= SHORTEST_FAILOVER_US).then(|| redis::gap(duration(*gap_us)))
        }
        Finding::TookOver { gap_us, .. } => Some(outcomes::gap(voice, duration(*gap_us))),
        Finding::Acknowledged(_, RedisFate::Lost) => Some(redis::why_lost().into()),
        Finding::Unstable { causes, .. } => causes.get(1).map(cause),
        _ => None,
    }
}

fn cause(of: &Cause) -> Phrase {
    match of {
        Cause::Links => outcomes::needs_links().into(),
        Cause::Timing => outcomes::needs_timing().into(),
        Cause::SplitVotes(terms) => outcomes::split_votes(*terms),
        Cause::OutdatedLogs(nodes) => outcomes::outdated_logs(names(nodes)),
    }
}

/// One fact of an outcome, with its reason.
#[expect(
    clippy::too_many_lines,
    reason = "it is a table with a row for each finding"
)]
pub fn finding(voice: Voice, system: SystemKind, found: &Finding, names_keys: bool) -> Phrase {
    let named = |subject: &Subject| {
        if subject.is_deletion()
            && let Some(key) = subject.written_key()
        {
            return entries::deletion(Voice::Technical, names::key(key));
        }
        keyed_writes::writes(
            names::named(subject).and(members_of(subject)),
            names_keys.then(|| subject.clone()).as_slice(),
        )
    };
    match found {
        Finding::TookOver { leader, .. } if system == SystemKind::Redis => {
            redis::is_primary(*leader)
        }
        Finding::Unaware(node) if system == SystemKind::Redis => redis::rival(*node),
        Finding::StillPrimary(node, Tally { count: 0, .. }) => redis::alone(*node),
        Finding::StillPrimary(node, Tally { count, of }) => {
            phrase!(redis::StillPrimary, node, count, of)
        }
        Finding::NoPrimary => redis::no_primary().into(),
        Finding::Acknowledged(subjects, fate) => fate_in_redis(each_of(subjects, named), fate),
        Finding::NotServing(nodes) => zookeeper::not_serving(names(nodes)),
        Finding::TookOver { leader, .. } => outcomes::leads_now(voice, *leader),
        Finding::Deposed { node, leader } => phrase!(outcomes::Deposed, voice, node, leader),
        &Finding::TooFewDisks(leader, Tally { count, of }) => {
            phrase!(outcomes::TooFewDisks, leader, count, of)
        }
        Finding::Retried(subject, count) => {
            phrase!(outcomes::Retried, entry = named(subject), count)
        }
        Finding::SameCatalogs(running) if running.count == running.of => {
            situations::all_are_same(running.count)
        }
        Finding::SameCatalogs(running) => situations::running_are_same(running.count),
        Finding::Campaigns(node) => outcomes::campaigns(*node),
        Finding::LeadsWithoutVote(leader) => outcomes::leads_without_vote(*leader),
        Finding::Handover(leader, node) => phrase!(outcomes::Handover, leader, node),
        Finding::FullDisk(leader) => outcomes::full_disk(*leader),
        Finding::Survived(writes) => match &writes[..] {
            [] => outcomes::survived_all(voice).into(),
            [only] => outcomes::survived_one(voice, named(only)),
            [_, _] => outcomes::survived_two(voice).into(),
            _ => outcomes::survived_many(voice, writes.len()),
        },
        Finding::DeletionSurvived(deletion) => outcomes::survived_deletion(named(deletion)),
        Finding::HeadStart(leader) => outcomes::head_start(*leader),
        Finding::Wins { later, earlier } => phrase!(
            outcomes::Wins,
            later = named(later),
            earlier = named(earlier)
        ),
        &Finding::RecentWrites {
            count,
            committed,
            acknowledged,
        } => phrase!(outcomes::RecentWrites, count, committed, acknowledged),
        Finding::StillLeads(leader, reached) if reached.count == reached.of => {
            outcomes::leads_all(voice, *leader)
        }
        &Finding::StillLeads(leader, Tally { count, of }) => {
            phrase!(outcomes::LeadsMost, voice, leader, count, of)
        }
        Finding::Elections(count) => outcomes::elections(*count),
        Finding::Unaware(node) => outcomes::unaware(voice, *node),
        Finding::Snapshot => outcomes::snapshot().into(),
        Finding::Majority(nodes) => outcomes::majority(voice, names(nodes)),
        Finding::Minority(nodes) => outcomes::minority(voice, names(nodes)),
        Finding::Unreached(leader, far) => {
            phrase!(outcomes::Unreached, voice, leader, nodes = names(far))
        }
        Finding::NoQuorum(NoQuorum::TooFew(up)) => phrase!(
            outcomes::TooFew,
            voice,
            count = up.count,
            of = up.of,
            missing = up.majority() - up.count
        ),
        Finding::NoQuorum(NoQuorum::Divided) => outcomes::divided(voice).into(),
        Finding::Unstable {
            terms,
            span_us,
            causes,
        } => causes.iter().take(1).map(cause).fold(
            phrase!(outcomes::Unstable, terms, time = duration(*span_us)),
            Phrase::then,
        ),
        Finding::Unsettled(span_us) => outcomes::unsettled(duration(*span_us)),
        Finding::CaughtUp(nodes, leader) => {
            phrase!(outcomes::CaughtUp, leader, nodes = names(nodes))
        }
        Finding::VotersRemoved(nodes, of) => phrase!(
            consul::Removed,
            nodes = names(nodes),
            needed = of / 2 + 1,
            of = *of
        ),
        Finding::VotersRestored(nodes, of) => phrase!(
            consul::Restored,
            nodes = names(nodes),
            needed = of / 2 + 1,
            of = *of
        ),
        Finding::Members(voters, _) => phrase!(
            outcomes::Members,
            needed = voters.len() / 2 + 1,
            of = voters.len()
        ),
        Finding::Writes {
            subjects,
            fate: Fate::Committed,
            is_untold: false,
        } if (2..=MAX_NAMED).contains(&subjects.len()) => {
            outcomes::all_committed(voice, list(subjects.iter().map(named)))
        }
        Finding::Writes { subjects, fate, .. } => {
            fate_of(voice, system, each_of(subjects, named), fate)
        }
        Finding::NothingDiscarded => outcomes::nothing_discarded(voice).into(),
        Finding::Read { result, .. } if names_keys => stops::found_with_key(voice, result),
        Finding::Read { result, .. } => stops::found(voice, result),
        Finding::Unanswered(node, true) => outcomes::unanswered_down(*node),
        Finding::Unanswered(node, false) => outcomes::unanswered(*node),
        Finding::Refused(write, _) => stops::refused(write, named(&write.subject)),
        Finding::ClientWaits => outcomes::client_waits(voice).into(),
        Finding::Unhealthy => outcomes::unhealthy().into(),
        Finding::Response(told, _) | Finding::ClientMoved(told, _) => sentence(voice, system, told),
        Finding::Tampered(message) => tampered(message),
        Finding::Held(packet) => phrase!(
            outcomes::Held,
            from = packet.from,
            to = packet.to,
            kind = kind_of(packet)
        ),
        Finding::Resent(leader, nodes) => phrase!(outcomes::Resent, leader, nodes = names(nodes)),
        Finding::Dropped => outcomes::dropped().into(),
    }
}

fn names(nodes: &[NodeId]) -> Phrase {
    list(nodes.iter().copied())
}

/// The label of a configuration, to follow its name. Logs can hold several configurations at once, and each has a fate of its own.
fn members_of(subject: &Subject) -> Phrase {
    match subject.effect() {
        Some(Effect::Configuration(own)) => {
            Phrase(vec![" ".into(), Piece::Strong(members_label(own))])
        }
        _ => Phrase::default(),
    }
}

/// One or more writes as the singular subject of a sentence.
fn each_of(subjects: &[Subject], named: impl Fn(&Subject) -> Phrase) -> Phrase {
    match subjects {
        [only] => named(only),
        _ if subjects.len() <= MAX_NAMED => outcomes::each_of(list(subjects.iter().map(named))),
        _ if subjects.iter().any(Subject::is_deletion) => {
            outcomes::each_of_many_changes(subjects.len())
        }
        _ => outcomes::each_of_many(subjects.len()),
    }
}

fn fate_in_redis(entry: Phrase, fate: &RedisFate) -> Phrase {
    match fate {
        RedisFate::Copied(Tally { count, of }) => phrase!(redis::Copied, entry, count, of),
        RedisFate::Survived(node) => phrase!(redis::Survived, entry, node),
        RedisFate::Undecided(nodes) if nodes.is_empty() => redis::in_transit(entry),
        RedisFate::Undecided(nodes) => phrase!(redis::Endangered, entry, nodes = names(nodes)),
        RedisFate::Lost => redis::lost(entry),
    }
}

fn fate_of(voice: Voice, system: SystemKind, entry: Phrase, fate: &Fate) -> Phrase {
    match fate {
        Fate::Inherited(leader) if system == SystemKind::ZooKeeper => {
            phrase!(zookeeper::Inherited, entry, leader)
        }
        Fate::Overruled if system == SystemKind::ZooKeeper => zookeeper::overruled(entry),
        Fate::Committed => outcomes::committed(voice, entry),
        Fate::Inherited(leader) => phrase!(outcomes::Inherited, voice, entry, leader),
        Fate::Repeated => outcomes::repeated(voice, entry),
        Fate::Overruled => outcomes::overruled(voice, entry),
        Fate::Discarded(nodes) => phrase!(outcomes::Discarded, voice, entry, nodes = names(nodes)),
        Fate::Vanished => outcomes::vanished(voice, entry),
        Fate::SentToCrashed(node) => phrase!(outcomes::SentToCrashed, voice, entry, node),
        Fate::AwaitsEntry(leader) => phrase!(outcomes::AwaitsEntry, voice, entry, leader),
        Fate::Doomed(leader) => phrase!(outcomes::Doomed, voice, entry, leader),
        Fate::AwaitsQuorum(nodes) => {
            phrase!(outcomes::AwaitsQuorum, voice, entry, nodes = names(nodes))
        }
        Fate::UnderWay => outcomes::under_way(voice, entry),
    }
}
