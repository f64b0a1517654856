//! The caption of an outcome.

use glassraft_base::{Micros, NodeId};
use glassraft_explanation::narration::{Subject, Tally};
use glassraft_explanation::outcome::{Cause, Fate, Finding, Outcome, RedisFate};
use glassraft_raft::decode_configuration;
use glassraft_world::SystemKind;

use crate::cluster::captions::narrated::sentence;
use crate::cluster::captions::tampering::{kind_of, tampered};
use crate::cluster::captions::{keyed_writes, stops};
use crate::model::members_label;
use crate::shared::names;
use crate::texts::{
    Phrase, Piece, Voice, consul, duration, list, outcomes, phrase, redis, zookeeper,
};

/// More writes than this are counted instead of named.
const MAX_NAMED: usize = 3;

/// The most sentences above the picture.
const MAX_SENTENCES: usize = 2;
/// If Redis lacks a working primary for less than this, its sentinels have only switched between two that were running.
const SHORTEST_FAILOVER_US: Micros = 1_000_000;

/// The caption of an outcome, which says what matters most. `names_keys` is whether a value needs its key beside it.
pub fn caption(voice: Voice, system: SystemKind, outcome: &Outcome, names_keys: bool) -> Phrase {
    let mut count = 0;
    let parts = by_importance(outcome)
        .into_iter()
        .map(|each| finding(voice, system, each, names_keys));
    let fitting = parts.take_while(|part| {
        let is_first = count == 0;
        count += sentences(part);
        is_first || count <= MAX_SENTENCES
    });
    fitting.reduce(Phrase::then).unwrap_or_default()
}

/// All that an outcome says, for the panel.
pub fn in_full(voice: Voice, system: SystemKind, outcome: &Outcome, names_keys: bool) -> Phrase {
    let parts = by_importance(outcome)
        .into_iter()
        .map(|each| finding(voice, system, each, names_keys));
    parts
        .chain(
            outcome
                .findings
                .iter()
                .filter_map(|each| detail(voice, system, each)),
        )
        .reduce(Phrase::then)
        .unwrap_or_default()
}

/// The consequences for the cluster and its clients come first, and how they came about last.
fn by_importance(outcome: &Outcome) -> Vec<&Finding> {
    use Finding as F;
    let mut findings = Vec::from_iter(&outcome.findings);
    let has_survivors = findings.iter().any(|found| matches!(found, F::Survived(_)));
    findings.sort_by_key(|found| match found {
        F::Writes {
            fate: Fate::Committed,
            is_untold: false,
            ..
        } if has_survivors => 6,
        F::Writes { fate, .. } if fate.is_lost() => 0,
        F::Acknowledged(_, RedisFate::Lost) => 0,
        F::TooFew(_)
        | F::NoPrimary
        | F::Divided
        | F::Unstable { .. }
        | F::Unsettled(_)
        | F::TooFewDisks(..)
        | F::FullDisk(_)
        | F::Members(..)
        | F::Unhealthy => 1,
        F::Writes { .. }
        | F::Acknowledged(_, RedisFate::Undecided(_) | RedisFate::Copied(_))
        | F::Read { .. }
        | F::Unanswered(..)
        | F::Refused(..)
        | F::Response(..) => 2,
        F::TookOver { .. } | F::Deposed { .. } | F::StillLeads(..) | F::StillPrimary(..) => 3,
        F::Majority(_)
        | F::Unreached(..)
        | F::CaughtUp(..)
        | F::Snapshot
        | F::Tampered(_)
        | F::Held(_)
        | F::Resent(..)
        | F::Dropped => 4,
        F::Unaware(_)
        | F::VotersRemoved(..)
        | F::VotersRestored(..)
        | F::Survived(_)
        | F::Acknowledged(_, RedisFate::Survived(_))
        | F::NotServing(_)
        | F::Minority(_)
        | F::NothingDiscarded => 5,
        F::Elections(_) | F::ClientWaits | F::ClientMoved(..) => 6,
    });
    findings
}

fn sentences(text: &Phrase) -> usize {
    let ends = text.0.iter().map(|piece| match piece {
        Piece::Text(words) => {
            words.matches(". ").count()
                + words.matches('。').count()
                + usize::from(words.ends_with('.'))
        }
        _ => 0,
    });
    ends.sum::<usize>().max(1)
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

/// One or two sentences of an outcome.
#[expect(
    clippy::too_many_lines,
    reason = "it is a table with a row for each finding"
)]
pub fn finding(voice: Voice, system: SystemKind, found: &Finding, names_keys: bool) -> Phrase {
    let named = |subject: &Subject| {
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
        Finding::Acknowledged(subjects, fate) => {
            fate_in_redis(each_of(subjects.iter().map(named).collect()), fate)
        }
        Finding::NotServing(nodes) => zookeeper::not_serving(names(nodes)),
        Finding::TookOver { leader, .. } => outcomes::leads_now(voice, *leader),
        Finding::Deposed { node, leader } => phrase!(outcomes::Deposed, voice, node, leader),
        &Finding::TooFewDisks(leader, Tally { count, of }) => {
            phrase!(outcomes::TooFewDisks, leader, count, of)
        }
        Finding::FullDisk(leader) => outcomes::full_disk(*leader),
        Finding::Survived(writes) => match &writes[..] {
            [] => outcomes::survived_all(voice).into(),
            [only] => outcomes::survived_one(voice, named(only)),
            [_, _] => outcomes::survived_two(voice).into(),
            _ => outcomes::survived_many(voice, writes.len()),
        },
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
        Finding::TooFew(up) => phrase!(
            outcomes::TooFew,
            voice,
            count = up.count,
            of = up.of,
            missing = up.majority() - up.count
        ),
        Finding::Divided => outcomes::divided(voice).into(),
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
        Finding::Members(voters, learners) => {
            let quorum = phrase!(
                outcomes::Members,
                needed = voters.len() / 2 + 1,
                of = voters.len()
            );
            followed(
                quorum,
                !learners.is_empty(),
                outcomes::learners(names(learners)),
            )
        }
        Finding::Writes {
            subjects,
            fate,
            is_untold,
        } => writes(
            voice,
            system,
            Vec::from_iter(subjects.iter().map(named)),
            fate,
            *is_untold,
        ),
        Finding::NothingDiscarded => outcomes::nothing_discarded(voice).into(),
        Finding::Read {
            result, is_current, ..
        } => {
            let read = if names_keys {
                stops::found_with_key
            } else {
                stops::found
            };
            followed(read(voice, result), *is_current, outcomes::current(voice))
        }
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

fn followed(first: Phrase, has_second: bool, second: impl Into<Phrase>) -> Phrase {
    if has_second {
        first.then(second)
    } else {
        first
    }
}

fn names(nodes: &[NodeId]) -> Phrase {
    list(nodes.iter().copied())
}

/// The label of a configuration, to follow its name. Logs can hold several configurations at once, and each has a fate of its own.
fn members_of(subject: &Subject) -> Phrase {
    let configuration = match subject {
        Subject::Command(command) => decode_configuration(command.as_bytes()),
        _ => None,
    };
    configuration.map_or_else(Phrase::default, |own| {
        Phrase(vec![" ".into(), Piece::Strong(members_label(&own))])
    })
}

/// One or more writes as the singular subject of a sentence.
fn each_of(all: Vec<Phrase>) -> Phrase {
    match all.len() {
        1 => list(all),
        2..=MAX_NAMED => outcomes::each_of(list(all)),
        many => outcomes::each_of_many(many),
    }
}

fn writes(
    voice: Voice,
    system: SystemKind,
    all: Vec<Phrase>,
    fate: &Fate,
    is_untold: bool,
) -> Phrase {
    if (2..=MAX_NAMED).contains(&all.len()) && *fate == Fate::Committed && !is_untold {
        return outcomes::all_committed(voice, list(all));
    }
    followed(
        fate_of(voice, system, each_of(all), fate),
        is_untold && (fate.is_committed() || fate.is_lost()),
        if fate.is_lost() {
            outcomes::no_promise(voice)
        } else {
            outcomes::untold(voice)
        },
    )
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
