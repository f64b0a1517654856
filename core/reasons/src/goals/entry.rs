//! What has become of an entry: why it is committed, or why it never will be. `commit.rs` explains one that is still undecided.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use bytes::Bytes;
use glassraft_base::NodeId;
use glassraft_world::raft_log::{LogEntry, Subject};
use glassraft_world::{EventId, NodeEvent, SystemKind};

use super::commit;
use crate::analysis::Analysis;
use crate::answer::{Claim, NodeReason, Outlook, Part, Status};
use crate::entry_id::EntryId;
use crate::history::{MAX_LOOK_BACK, appended};
use crate::obstacle::absence;
use crate::question::{Moment, UnknownSubject};
use crate::reason::{Reason, Unknown};

/// How many of the latest appends are searched for an entry that has since been deleted.
const MAX_APPENDS: usize = 64;

pub(super) fn answer(
    moment: Moment<'_>,
    index: u64,
    term: Option<u64>,
) -> Result<(Claim, Analysis), UnknownSubject> {
    let entry = identify(moment, index, term).ok_or(UnknownSubject::Entry(index))?;
    let found = analyse(moment, entry);
    let claim = match found.status {
        _ if entry.is_committed(moment) => Claim::Committed(index),
        _ if found.entries.is_empty() => Claim::Deleted(index, written_by(moment, entry)),
        Status::Impossible => Claim::Lost(index),
        _ => Claim::NotCommitted(index),
    };
    Ok((claim, found))
}

/// The entry that a question means, if it exists or has recently existed.
fn identify(moment: Moment<'_>, index: u64, term: Option<u64>) -> Option<EntryId> {
    let mut nodes = Vec::from_iter(moment.nodes());
    nodes.sort_by_key(|own| Reverse(moment.end_of_log(own)));
    let in_logs = nodes.iter().filter_map(|own| own.entry(index));
    let in_history = moment.recent().rev().flat_map(|(_, event)| appended(event));
    let mut terms = moment
        .frame
        .committed_term(index)
        .into_iter()
        .chain(in_logs.map(LogEntry::term))
        .chain(
            in_history
                .filter(|it| it.index() == index)
                .map(LogEntry::term),
        );
    let term = terms.find(|found| term.is_none_or(|wanted| wanted == *found))?;
    Some(EntryId { index, term })
}

/// The key and the value of an entry that was recently appended.
fn written_by(moment: Moment<'_>, entry: EntryId) -> Option<(Bytes, Bytes)> {
    let mut recent = moment.recent().rev().flat_map(|(_, event)| appended(event));
    let subject = Subject::of_entry(recent.find(|it| EntryId::of(it) == entry)?);
    let key = Bytes::copy_from_slice(subject.written_key()?);
    Some((key, Bytes::copy_from_slice(subject.value()?)))
}

/// How far an entry is from being committed.
pub(super) fn analyse(moment: Moment<'_>, entry: EntryId) -> Analysis {
    let entries = entry.copies(moment);
    let mut found = if moment.system() == SystemKind::Redis {
        Analysis::unknown(Unknown::NoConcept)
    } else if entry.is_committed(moment) {
        committed(moment, entry)
    } else if entries.is_empty() {
        deleted(moment, entry)
    } else {
        match entry.overruled_by(moment) {
            Some(_) if moment.frame.has_broken_assumptions() => {
                Analysis::unknown(Unknown::BrokenAssumptions)
            }
            Some(term) => Analysis::new(Status::Impossible, Reason::Overruled(term))
                .then(Outlook::WillBeDeleted)
                .with_nodes(commit::holders(moment, entry)),
            None => commit::undecided(moment, entry),
        }
    };
    found.entries.extend(entries);
    found
}

fn committed(moment: Moment<'_>, entry: EntryId) -> Analysis {
    let first = first_commit(moment, entry);
    let reason = match first {
        Some((_, leader, index)) if moment.frame.committed_term(index) > Some(entry.term) => {
            Reason::CommittedWithLater(leader, index)
        }
        Some((_, leader, _)) => Reason::Acknowledged(leader),
        None => Reason::AcknowledgedLongAgo,
    };
    let nodes = moment
        .nodes()
        .filter(|own| !own.has_empty_disk())
        .map(|own| {
            let has_it = entry.is_in(own) || entry.index < own.first_index;
            let part = match absence(own) {
                _ if has_it && own.commit >= entry.index => Part::KnowsCommit,
                Some(_) if has_it => Part::HasEntry,
                None if has_it => Part::AwaitsCommitIndex,
                Some(absent) => Part::Obstructed(absent),
                _ if own.entry(entry.index).is_some() => Part::OtherEntry,
                _ => Part::LacksEntry,
            };
            NodeReason::new(own.node, part)
        });
    let is_permanent = !moment.frame.has_broken_assumptions();
    Analysis::new(Status::Reached, reason)
        .then(is_permanent.then_some(Outlook::Permanent))
        .with_nodes(nodes)
        .caused_by(first.map(|(id, ..)| id))
}

/// The event in which an entry was first committed, the node that did so, and its new commit index.
pub(super) fn first_commit(moment: Moment<'_>, entry: EntryId) -> Option<(EventId, NodeId, u64)> {
    let mut commits = moment
        .reports()
        .filter_map(|(id, node, report)| match *report {
            NodeEvent::Committed { index } if index >= entry.index => Some((id, node, index)),
            _ => None,
        });
    let (id, node, index) = commits.next()?;
    // A leader commits after a reply or its own sync. Any other commit repeats one from before the recent events, or comes from a table.
    let mut earlier = moment.recent().take_while(|(each, _)| *each < id);
    let is_first = earlier.any(|(_, event)| {
        event.node() == node && appended(event).iter().any(|it| EntryId::of(it) == entry)
    });
    let is_told = moment.causes(id).next().is_some_and(|cause| {
        cause
            .message()
            .is_some_and(|message| message.packet.kind.is_from_leader())
    });
    let is_loaded = moment.trace.get(id)?.cause() == moment.frame.loaded_at();
    let led = !is_told && !is_loaded;
    (led && (is_first || moment.frame.events <= MAX_LOOK_BACK)).then_some((id, node, index))
}

/// An entry that no log has any more.
fn deleted(moment: Moment<'_>, entry: EntryId) -> Analysis {
    let mut holders = Vec::new();
    let mut losses = BTreeMap::new();
    for (id, node, report) in moment.reports() {
        let (from, kept, by_leader) = match report {
            NodeEvent::Appended { entries } => (entries[0].index(), &entries[..], true),
            NodeEvent::Crashed(durable) => (durable.from, &durable.restored[..], false),
            NodeEvent::Restored(_) | NodeEvent::LogReset { .. } => (0, &[][..], true),
            _ => continue,
        };
        if from > entry.index {
            continue;
        }
        let had_it = holders.contains(&node);
        holders.retain(|holder| *holder != node);
        if kept.iter().any(|it| EntryId::of(it) == entry) {
            holders.push(node);
        } else if had_it {
            losses.insert(node, (id, by_leader));
        }
    }
    let Some(&(last, by_leader)) = losses.values().max() else {
        return Analysis::unknown(Unknown::NotRecorded);
    };
    let alike = losses.iter().filter(|(_, loss)| loss.1 == by_leader);
    let nodes = Vec::from_iter(alike.map(|(node, _)| *node));
    let reason = if by_leader {
        Reason::Overwritten(nodes)
    } else {
        Reason::NotSynced(nodes)
    };
    // Until another entry is committed in its place, a message or a disk may bring the entry back.
    let is_final = entry.overruled_by(moment).is_some() || !may_return(moment, entry);
    let status = if is_final {
        Status::Impossible
    } else {
        Status::UnderWay
    };
    let is_sound = !moment.frame.has_broken_assumptions();
    Analysis::new(status, reason)
        .then((is_sound && is_final).then_some(Outlook::NoPromise))
        .with_nodes(
            losses
                .keys()
                .map(|node| NodeReason::new(*node, Part::DeletedEntry)),
        )
        .caused_by(Some(last))
}

/// Whether an entry that no log has may survive in a message, or on a disk that has not synced its deletion.
fn may_return(moment: Moment<'_>, entry: EntryId) -> bool {
    let frame = moment.frame;
    frame
        .in_flight
        .iter()
        .any(|flight| frame.carries(&flight.packet, entry.index))
        || moment.nodes().any(|own| own.synced < own.last_index())
}

/// The latest entry that a node has appended, that is not committed, and that no log has any more.
pub(crate) fn recently_deleted(moment: Moment<'_>) -> Option<EntryId> {
    let appends = moment.recent().rev().map(|(_, event)| appended(event));
    let latest = appends
        .filter(|entries| !entries.is_empty())
        .take(MAX_APPENDS);
    latest
        .flatten()
        .map(EntryId::of)
        .find(|entry| !moment.nodes().any(|own| entry.is_in(own)) && !entry.is_committed(moment))
}
