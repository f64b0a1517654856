//! How a key has changed in a node's catalog. A log does not tell, because it also has the writes that were refused.

use glassraft_run::NodeFrame;
use glassraft_world::raft_log::Subject;
use glassraft_world::{Action, EventId, EventKind, NodeEvent};

use crate::question::Moment;

/// What a node has reported since its catalog was last replaced as a whole, the latest first.
fn reports<'a>(
    moment: Moment<'a>,
    node: &NodeFrame,
) -> impl Iterator<Item = (EventId, &'a NodeEvent)> + use<'a> {
    let id = node.node;
    let own = moment
        .reports()
        .rev()
        .filter(move |(_, reporter, _)| *reporter == id);
    own.map(|(event, _, report)| (event, report))
        .take_while(|(_, report)| {
            !matches!(
                report,
                NodeEvent::Started { .. }
                    | NodeEvent::Crashed(_)
                    | NodeEvent::Restored(_)
                    | NodeEvent::LogReset { .. }
            )
        })
}

/// The index of each entry that has changed a key in a member of etcd, and whether it has deleted the key, the latest first.
fn changes_in_etcd<'a>(
    moment: Moment<'a>,
    node: &NodeFrame,
    key: &'a [u8],
) -> impl Iterator<Item = (u64, bool)> + use<'a> {
    reports(moment, node).filter_map(move |(_, report)| match report {
        NodeEvent::Applied { index, changes } => {
            Some((*index, changes.iter().rfind(|it| it.kv.key == key)?.deleted))
        }
        _ => None,
    })
}

/// The event in which a node has applied the entry at an index.
pub(super) fn application(moment: Moment<'_>, node: &NodeFrame, index: u64) -> Option<EventId> {
    let mut own = reports(moment, node);
    let found = own.find(|(_, report)| matches!(report, NodeEvent::Applied { index: applied, .. } if *applied == index));
    found.map(|(event, _)| event)
}

/// The index of the entry that has last written or deleted a key in a node's catalog.
pub(super) fn origin(moment: Moment<'_>, node: &NodeFrame, key: &[u8]) -> Option<u64> {
    let is_absent = node.held(key).is_none();
    let noted = if is_absent {
        moment.frame.deleted_at(node, key)
    } else {
        moment.frame.written_at(node, key)
    };
    noted.or_else(|| {
        let (index, is_deletion) = last_change(moment, node, key)?;
        (is_deletion == is_absent).then_some(index)
    })
}

/// The last change of a key that is part of the catalog of a member of etcd. The member may have got it with a snapshot, so the reports of
/// all members count, but none from before its disk was emptied.
fn last_change(moment: Moment<'_>, node: &NodeFrame, key: &[u8]) -> Option<(u64, bool)> {
    let reset = moment.last_reset(node.node).map(|(id, _)| id);
    let later = moment.reports().filter(|(id, ..)| Some(*id) > reset);
    let changes = later.filter_map(|(.., report)| match report {
        NodeEvent::Applied { index, changes } if *index <= node.applied_index() => {
            Some((*index, changes.iter().rfind(|it| it.kv.key == key)?.deleted))
        }
        _ => None,
    });
    changes.max()
}

/// The index of the entry whose value the entry at `index` has replaced or deleted. `None` if there was no value, or that is not known.
pub(super) fn replaced_by(
    moment: Moment<'_>,
    node: &NodeFrame,
    key: &[u8],
    index: u64,
) -> Option<u64> {
    if node.contents.is_none() {
        let mut changes = changes_in_etcd(moment, node, key);
        changes.next().filter(|(last, _)| *last == index)?;
        let (previous, is_deletion) = changes.next()?;
        return (!is_deletion).then_some(previous);
    }
    // The other systems report their whole store, which may have changed twice in between.
    let mut earlier = node
        .newest_entries()
        .skip_while(|entry| entry.index() >= index);
    let previous = earlier
        .find(|entry| Subject::of_entry(entry).written_key() == Some(key))?
        .index();
    let name = str::from_utf8(key).ok()?;
    let mut origins = reports(moment, node).filter_map(|(_, report)| match report {
        NodeEvent::Updated(contents) => Some(contents.key_store()?.written_at(name)),
        _ => None,
    });
    let present = moment.frame.written_at(node, key);
    origins
        .find(|origin| *origin != present)?
        .filter(|origin| *origin == previous)
}

/// Whether it is known that no entry of the present logs has given a key a value.
pub(super) fn is_unwritten(moment: Moment<'_>, node: &NodeFrame, key: &[u8]) -> bool {
    let is_whole =
        |own: &NodeFrame| own.first_index == 1 && own.newest_entries().count() == own.log.len();
    let has_write = |own: &NodeFrame| {
        let mut applied = own
            .newest_entries()
            .filter(|entry| entry.index() <= own.applied_index());
        applied.any(|entry| Subject::of_entry(entry).written_key() == Some(key))
    };
    if node.contents.is_some() || !moment.sees_whole_run() {
        return moment.nodes().all(|own| is_whole(own) && !has_write(own));
    }
    last_change(moment, node, key).is_none()
}

/// Whether a node has a value that no entry has written, because a backup has been restored.
pub(super) fn is_from_backup(moment: Moment<'_>, node: &NodeFrame, key: &[u8]) -> bool {
    let is_restore = |kind: &EventKind| matches!(kind, EventKind::Acted { action, .. } if matches!(**action, Action::Restore { .. }));
    node.held(key).is_some() && moment.recent().any(|(_, event)| is_restore(&event.kind))
}
