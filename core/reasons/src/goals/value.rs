//! Why a node has its value of a key, or why it is behind.

use bytes::Bytes;
use glassraft_run::NodeFrame;
use glassraft_world::SystemKind;
use glassraft_world::raft_log::{LogEntry, Subject};

use super::key_history::{application, is_from_backup, is_unwritten, origin, replaced_by};
use super::{contact, entry, sentinel};
use crate::analysis::Analysis;
use crate::answer::{Aside, Claim, NodeReason, Part, Status};
use crate::entry_id::EntryId;
use crate::forecast::Goal;
use crate::question::Moment;
use crate::reason::{Reason, RedisReason, Unknown};

pub(super) fn answer(moment: Moment<'_>, key: &Bytes, node: &NodeFrame) -> (Claim, Analysis) {
    let frame = moment.frame;
    let newest = frame.newest_catalog().map_or(node, AsRef::as_ref);
    let has_value = Claim::HasValue {
        key: key.clone(),
        value: node.held(key).map(|held| Bytes::from(held.into_owned())),
    };
    let differs = newest.held(key) != node.held(key);
    if moment.system() == SystemKind::Redis {
        return if differs {
            sentinel::of_difference(moment, key, node, newest)
        } else {
            (has_value, current(moment, key, node))
        };
    }
    if moment.system() == SystemKind::ZooKeeper && frame.is_ahead(node, key) {
        return (has_value, Analysis::unknown(Unknown::NotRecorded));
    }
    // A node of the paper's Raft that is down shows its last value, but no longer what it has applied.
    let own = origin(moment, node, key);
    let applied = origin(moment, newest, key).or(differs.then(|| newest.applied_index()));
    let furthest = moment
        .running()
        .chain([node])
        .map(NodeFrame::applied_index)
        .max();
    let (committed, pending) = unapplied_writes(moment, key, furthest.unwrap_or(0));
    if let Some(index) = applied
        .max(committed)
        .filter(|it| *it > node.applied_index() && Some(*it) > own)
    {
        let mut found = contact::unapplied(moment, node, index);
        found.entries = vec![(newest.node, index)];
        // An entry that no node has applied may still be refused, so the catalog need not be behind.
        let claim = if applied > own.max(Some(node.applied_index())) {
            Claim::Behind(node.node)
        } else {
            has_value
        };
        return (claim, found.towards(Goal::Application(node.node, index)));
    }
    if differs && own <= applied {
        let why_not = if frame.has_broken_assumptions() {
            Unknown::BrokenAssumptions
        } else {
            Unknown::NotRecorded
        };
        return (has_value, Analysis::unknown(why_not));
    }
    if let Some(write) = pending {
        let found = entry::analyse(moment, write);
        if found.is_open() {
            let dependent = found.of_dependent(write.index);
            return (
                Claim::Unchanged(key.clone()),
                dependent.towards(Goal::Commit(write)),
            );
        }
    }
    (has_value, current(moment, key, node))
}

/// The writes of a key after an index in the most up-to-date log: the index of the last committed one, and the first of the others.
fn unapplied_writes(moment: Moment<'_>, key: &[u8], after: u64) -> (Option<u64>, Option<EntryId>) {
    let newest = moment.nodes().max_by_key(|own| moment.end_of_log(own));
    let later = newest.into_iter().flat_map(NodeFrame::newest_entries);
    let writes = later
        .take_while(|entry| entry.index() > after)
        .filter(|entry| Subject::of_entry(entry).written_key() == Some(key));
    let (committed, open): (Vec<_>, Vec<_>) = writes
        .map(EntryId::of)
        .partition(|it| it.is_committed(moment));
    (
        committed.first().map(|last| last.index),
        open.last().copied(),
    )
}

/// Why a node has the newest value of a key.
fn current(moment: Moment<'_>, key: &[u8], node: &NodeFrame) -> Analysis {
    let is_absent = node.held(key).is_none();
    let Some(index) = origin(moment, node, key) else {
        let reason = if is_absent && is_unwritten(moment, node, key) {
            match moment.last_reset(node.node) {
                _ if moment.system() == SystemKind::Redis => Reason::Redis(RedisReason::Unwritten),
                Some((_, false)) if node.applied_index() == 0 => Reason::Wiped(vec![node.node]),
                _ => Reason::NeverWritten,
            }
        } else if is_from_backup(moment, node, key) {
            Reason::FromBackup
        } else {
            Reason::Unknown(Unknown::NotRecorded)
        };
        return Analysis::new(Status::Reached, reason);
    };
    let replaced = replaced_by(moment, node, key, index);
    let term_of_put = |own: u64| {
        let put = node
            .entry(own)
            .filter(|it| Subject::of_entry(it).value().is_some());
        put.map(LogEntry::term)
    };
    let has_same_leader =
        term_of_put(index).is_some() && replaced.and_then(term_of_put) == term_of_put(index);
    let reason = if is_absent {
        Reason::DeletedBy(index)
    } else if has_same_leader && moment.system() != SystemKind::Redis {
        Reason::ArrivedLast(index)
    } else {
        Reason::LastWrite(index)
    };
    let nodes = moment
        .nodes()
        .filter(|own| own.has_catalog())
        .filter_map(|own| {
            let part = if own.applied_index() >= index && own.held(key) == node.held(key) {
                Part::Applied(index)
            } else if own.entry(index) == node.entry(index) && own.entry(index).is_some() {
                Part::HasEntry
            } else if own.first_index <= index {
                Part::LacksEntry
            } else {
                return None;
            };
            Some(NodeReason::new(own.node, part))
        });
    Analysis {
        entries: Vec::from_iter(
            replaced
                .into_iter()
                .chain([index])
                .map(|each| (node.node, each)),
        ),
        ..Analysis::new(Status::Reached, reason)
            .with_aside(replaced.map(Aside::Replaces))
            .with_nodes(nodes)
            .caused_by(application(moment, node, index))
    }
}
