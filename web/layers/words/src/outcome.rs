//! The caption of an outcome.

use glassraft_base::NodeId;
use glassraft_explanation::narration::{Subject, Tally};
use glassraft_explanation::outcome::{Fate, Finding, Outcome};
use glassraft_world::SystemKind;

use crate::narrated::sentence;
use crate::tampering::{kind_of, tampered};
use crate::texts::{Phrase, Voice, duration, list, outcomes, phrase};
use crate::{keyed, shared, stops};

/// More writes than this are counted instead of named.
const MAX_NAMED: usize = 3;

/// All that an outcome says. `names_keys` is whether a value needs its key beside it.
pub fn caption(system: SystemKind, outcome: &Outcome, names_keys: bool) -> Phrase {
    let parts = outcome
        .findings
        .iter()
        .map(|each| finding(system, each, names_keys));
    parts.reduce(Phrase::then).unwrap_or_default()
}

/// One part of that caption.
pub fn finding(system: SystemKind, found: &Finding, names_keys: bool) -> Phrase {
    let named = |subject: &Subject| {
        keyed::writes(
            shared::named(subject),
            names_keys.then(|| subject.clone()).as_slice(),
        )
    };
    match found {
        Finding::TookOver {
            leader,
            gap_us,
            crashed: Some(former),
        } => phrase!(outcomes::TookOver, leader, former, time = duration(*gap_us)),
        Finding::TookOver { leader, gap_us, .. } => {
            phrase!(outcomes::LeadsAfter, leader, time = duration(*gap_us))
        }
        Finding::Survived(writes) => match &writes[..] {
            [] => outcomes::survived_all().into(),
            [only] => outcomes::survived_one(named(only)),
            [_, _] => outcomes::survived_two().into(),
            _ => outcomes::survived_many(writes.len()),
        },
        Finding::StillLeads(leader, reached) if reached.count == reached.of => {
            outcomes::leads_all(*leader)
        }
        &Finding::StillLeads(leader, Tally { count, of }) => {
            phrase!(outcomes::LeadsMost, leader, count, of)
        }
        Finding::Elections(count) => outcomes::elections(*count),
        Finding::Unaware(node) => outcomes::unaware(*node),
        Finding::Snapshot => outcomes::snapshot().into(),
        Finding::Majority(nodes) => outcomes::majority(names(nodes)),
        Finding::Minority(nodes) => outcomes::minority(names(nodes)),
        Finding::Unreached(leader, far) => phrase!(outcomes::Unreached, leader, nodes = names(far)),
        Finding::TooFew(up) => phrase!(
            outcomes::TooFew,
            count = up.count,
            of = up.of,
            missing = up.majority() - up.count
        ),
        Finding::Divided => outcomes::divided().into(),
        Finding::Unstable {
            terms,
            span_us,
            is_cut,
        } => phrase!(outcomes::Unstable, terms, time = duration(*span_us)).then(if *is_cut {
            outcomes::needs_links()
        } else {
            outcomes::needs_timing()
        }),
        Finding::Unsettled(span_us) => outcomes::unsettled(duration(*span_us)),
        Finding::CaughtUp(nodes, leader) => {
            phrase!(outcomes::CaughtUp, leader, nodes = names(nodes))
        }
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
        } => writes(Vec::from_iter(subjects.iter().map(named)), fate, *is_untold),
        Finding::NothingDiscarded => outcomes::nothing_discarded().into(),
        Finding::Read {
            result, is_current, ..
        } => {
            let read = if names_keys {
                stops::found_with_key
            } else {
                stops::found
            };
            followed(
                read(Voice::Technical, result),
                *is_current,
                outcomes::current(),
            )
        }
        Finding::Unanswered(node, true) => outcomes::unanswered_down(*node),
        Finding::Unanswered(node, false) => outcomes::unanswered(*node),
        Finding::Unhealthy => outcomes::unhealthy().into(),
        Finding::Response(told, _) => sentence(Voice::Technical, system, told),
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

fn writes(all: Vec<Phrase>, fate: &Fate, is_untold: bool) -> Phrase {
    let entry = match all.len() {
        1 => list(all),
        2..=MAX_NAMED if *fate == Fate::Committed && !is_untold => {
            return outcomes::all_committed(list(all));
        }
        2..=MAX_NAMED => outcomes::each_of(list(all)),
        many => outcomes::each_of_many(many),
    };
    followed(
        fate_of(entry, fate),
        is_untold && (fate.is_committed() || fate.is_lost()),
        outcomes::untold(),
    )
}

fn fate_of(entry: Phrase, fate: &Fate) -> Phrase {
    match fate {
        Fate::Committed => outcomes::committed(entry),
        Fate::Inherited(leader) => phrase!(outcomes::Inherited, entry, leader),
        Fate::Repeated => outcomes::repeated(entry),
        Fate::Overruled => outcomes::overruled(entry),
        Fate::Discarded(nodes) => phrase!(outcomes::Discarded, entry, nodes = names(nodes)),
        Fate::Vanished => outcomes::vanished(entry),
        Fate::SentToCrashed(node) => phrase!(outcomes::SentToCrashed, entry, node),
        Fate::AwaitsEntry(leader) => phrase!(outcomes::AwaitsEntry, entry, leader),
        Fate::Doomed(leader) => phrase!(outcomes::Doomed, entry, leader),
        Fate::AwaitsQuorum(nodes) => phrase!(outcomes::AwaitsQuorum, entry, nodes = names(nodes)),
        Fate::UnderWay => outcomes::under_way(entry),
    }
}
