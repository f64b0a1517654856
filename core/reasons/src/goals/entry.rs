//! What has become of an entry: why it is committed, or why it never will be. `commit.rs` explains one that is still undecided, and
//! `deletion.rs` one that no log has.

use std::cmp::Reverse;

use bytes::Bytes;
use glassraft_base::{NodeId, Role};
use glassraft_world::raft_log::{LogEntry, Subject};
use glassraft_world::{EventId, NodeEvent, SystemKind};

use super::commit;
use super::deletion::deleted;
use crate::analysis::Analysis;
use crate::answer::{Aside, Claim, NodeReason, Part, Status};
use crate::entry_id::EntryId;
use crate::forecast::Goal;
use crate::history::appended;
use crate::obstacle::absence;
use crate::question::{Moment, UnknownSubject};
use crate::reason::{Reason, Unknown};

pub(super) fn answer(
    moment: Moment<'_>,
    index: u64,
    term: Option<u64>,
) -> Result<(Claim, Analysis), UnknownSubject> {
    let entry = identify(moment, index, term).ok_or(UnknownSubject::Entry(index))?;
    let mut found = analyse(moment, entry).towards(Goal::Commit(entry));
    let claim = match found.status {
        _ if entry.is_committed(moment) => Claim::Committed(index),
        _ if found.entries.is_empty() => Claim::Deleted(index, written_by(moment, entry)),
        Status::Failed => Claim::Lost(index),
        _ => Claim::NotCommitted(index),
    };
    if claim == Claim::Lost(index) {
        found.goal = Some(Goal::Deletion(entry));
    }
    Ok((claim, found))
}

/// The entry that a question means. Without a term, one has to exist at the index, or to have recently existed.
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
    let term = term.or_else(|| terms.next())?;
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
            Some(term) => {
                let reason = match moment.system() {
                    SystemKind::ZooKeeper => Reason::LaterEpoch(term),
                    _ => Reason::Overruled(term),
                };
                Analysis::new(Status::Failed, reason).with_nodes(commit::holders(moment, entry))
            }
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
                // No other node tells a leader what is committed.
                None if has_it && own.role() == Some(Role::Leader) => {
                    let idle = commit::first_own_entry(own)
                        .is_none()
                        .then(|| commit::without_own_entry(moment, own));
                    idle.flatten().map_or(Part::HasEntry, |found| found.part)
                }
                None if has_it => Part::AwaitsCommitIndex,
                Some(absent) => Part::Obstructed(absent),
                _ if own.entry(entry.index).is_some() => Part::OtherEntry,
                _ => Part::LacksEntry,
            };
            NodeReason::new(own.node, part)
        });
    let is_permanent = !moment.frame.has_broken_assumptions();
    Analysis::new(Status::Reached, reason)
        .with_aside(is_permanent.then_some(Aside::Permanent))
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
    (led && (is_first || moment.sees_whole_run())).then_some((id, node, index))
}
