//! Why a node has its value of a key, or why it is behind.

use bytes::Bytes;
use glassraft_run::NodeFrame;
use glassraft_world::raft_log::{LogEntry, Subject};
use glassraft_world::{NodeEvent, SystemKind};

use super::contact;
use super::entry;
use crate::analysis::Analysis;
use crate::answer::{Claim, NodeReason, Outlook, Part, Status};
use crate::entry_id::EntryId;
use crate::question::{Moment, UnknownSubject};
use crate::reason::{Reason, Unknown};

pub(super) fn answer(
    moment: Moment<'_>,
    key: &Bytes,
    node: &NodeFrame,
) -> Result<(Claim, Analysis), UnknownSubject> {
    let frame = moment.frame;
    let newest = frame.newest_catalog().map_or(node, AsRef::as_ref);
    let value = node.held(key).map(|held| Bytes::from(held.into_owned()));
    let origin = |own: &NodeFrame| {
        frame
            .written_at(own, key)
            .or_else(|| frame.deleted_at(own, key))
    };
    let pending = pending_write(moment, key);
    let is_known = pending.is_some() || origin(newest).is_some();
    if !is_known && moment.nodes().all(|own| own.held(key).is_none()) {
        return Err(UnknownSubject::Key(key.clone()));
    }
    let has_value = Claim::HasValue {
        key: key.clone(),
        value: value.clone(),
    };
    if frame.is_ahead(node, key) {
        return Ok((has_value, Analysis::unknown(Unknown::NotRecorded)));
    }
    let has_missed_write = origin(newest) > Some(node.applied_index());
    if has_missed_write || newest.held(key).as_deref() != value.as_deref() {
        let index = origin(newest).unwrap_or(newest.applied_index());
        let is_explained = node.applied_index() < index || moment.system() == SystemKind::Redis;
        let mut found = if is_explained {
            contact::unapplied(moment, node, index)
        } else {
            Analysis::unknown(Unknown::BrokenAssumptions)
        };
        found.entries = vec![(newest.node, index)];
        return Ok((Claim::Behind(node.node), found));
    }
    if let Some(write) = pending {
        let found = entry::analyse(moment, write);
        if found.is_open() {
            return Ok((
                Claim::Unchanged(key.clone()),
                found.of_dependent(write.index),
            ));
        }
    }
    Ok((has_value, current(moment, key, node, origin(node))))
}

/// The first write of a key that is not committed, in the most up-to-date log.
fn pending_write(moment: Moment<'_>, key: &[u8]) -> Option<EntryId> {
    let newest = moment.nodes().max_by_key(|own| moment.end_of_log(own))?;
    let open = newest
        .newest_entries()
        .take_while(|entry| !EntryId::of(entry).is_committed(moment));
    open.filter(|entry| writes(entry, key))
        .last()
        .map(EntryId::of)
}

fn writes(entry: &LogEntry, key: &[u8]) -> bool {
    Subject::of_entry(entry).written_key() == Some(key)
}

/// Why a node has the newest committed value of a key, which comes from the entry at `origin`.
fn current(moment: Moment<'_>, key: &[u8], node: &NodeFrame, origin: Option<u64>) -> Analysis {
    let is_deleted = node.held(key).is_none();
    let Some(index) = origin else {
        let is_unwritten = |own: &NodeFrame| own.first_index == 1 && !has_write(own, key);
        return if is_deleted && moment.nodes().all(is_unwritten) {
            Analysis::new(Status::Reached, Reason::NeverWritten)
        } else {
            Analysis::unknown(Unknown::NotRecorded)
        };
    };
    let mut earlier = node
        .newest_entries()
        .skip_while(|entry| entry.index() >= index);
    let previous = earlier.find(|entry| writes(entry, key));
    let is_plain = |entry: &LogEntry| Subject::of_entry(entry).value().is_some();
    let has_same_leader = previous
        .zip(node.entry(index))
        .is_some_and(|(before, last)| {
            before.term() == last.term() && is_plain(before) && is_plain(last)
        });
    let reason = if is_deleted {
        Reason::DeletedBy(index)
    } else if has_same_leader && moment.system() != SystemKind::Redis {
        Reason::ArrivedLast(index)
    } else {
        Reason::LastWrite(index)
    };
    let nodes = moment.nodes().filter(|own| own.has_catalog()).map(|own| {
        let part = if own.applied_index() >= index && own.held(key) == node.held(key) {
            Part::Applied(index)
        } else if own.entry(index) == node.entry(index) && own.entry(index).is_some() {
            Part::HasEntry
        } else {
            Part::LacksEntry
        };
        NodeReason::new(own.node, part)
    });
    let replaced = previous
        .filter(|entry| is_plain(entry))
        .map(LogEntry::index);
    let indexes = replaced.into_iter().chain([index]);
    let applied = moment.reports().rev().find(|(_, reporter, report)| {
        *reporter == node.node
            && matches!(report, NodeEvent::Applied { index: own, .. } if *own == index)
    });
    Analysis {
        entries: indexes.map(|each| (node.node, each)).collect(),
        ..Analysis::new(Status::Reached, reason)
            .then(replaced.map(Outlook::Replaces))
            .with_nodes(nodes)
            .caused_by(applied.map(|(id, ..)| id))
    }
}

/// Whether a node may have applied a write of a key, as far as its latest entries tell.
fn has_write(node: &NodeFrame, key: &[u8]) -> bool {
    let mut applied = node
        .newest_entries()
        .filter(|entry| entry.index() <= node.applied_index());
    node.newest_entries().count() < node.log.len() || applied.any(|entry| writes(entry, key))
}
