//! Why no log has an entry any more.

use std::collections::BTreeMap;

use glassraft_base::NodeId;
use glassraft_world::raft_log::LogEntry;
use glassraft_world::{Action, Event, EventId, EventKind, NodeEvent, SystemKind, founded_cluster};

use crate::analysis::Analysis;
use crate::answer::{Aside, NodeReason, Part, Status};
use crate::entry_id::EntryId;
use crate::history::appended;
use crate::question::Moment;
use crate::reason::{Reason, Unknown};

/// How many of the latest appends are searched for an entry that has since been deleted.
const MAX_APPENDS: usize = 64;

/// What has replaced the end of a node's log.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Change {
    /// The entries or the snapshot of a leader.
    Leader,
    /// What was on the disk when the node crashed.
    Crash,
    Wipe,
    /// The node has become a member of a new cluster.
    Restore,
}

/// How an event changes its node's log: from which index on, and with which entries.
fn change_in(event: &Event) -> Option<(Change, u64, &[LogEntry])> {
    Some(match &event.kind {
        EventKind::Node { event: report, .. } => match report {
            NodeEvent::Appended { entries } => (Change::Leader, entries[0].index(), &entries[..]),
            NodeEvent::Crashed(durable) => (Change::Crash, durable.from, &durable.restored[..]),
            NodeEvent::Restored(_) | NodeEvent::LogReset { .. } => (Change::Leader, 0, &[]),
            _ => return None,
        },
        EventKind::Acted { action, .. } if founded_cluster(action).is_some() => {
            (Change::Restore, 0, &[])
        }
        EventKind::Acted { action, .. } if matches!(**action, Action::Wipe { .. }) => {
            (Change::Wipe, 0, &[])
        }
        _ => return None,
    })
}

/// The event in which each node that had an entry has lost it.
fn losses(moment: Moment<'_>, entry: EntryId) -> BTreeMap<NodeId, (EventId, Change)> {
    let mut copies = BTreeMap::new();
    for (id, event) in moment.recent() {
        let Some((change, _, kept)) = change_in(event).filter(|(_, from, _)| *from <= entry.index)
        else {
            continue;
        };
        if kept.iter().any(|it| EntryId::of(it) == entry) {
            copies.insert(event.node(), None);
        } else if let Some(loss) = copies.get_mut(&event.node()) {
            // A restore begins by wiping the disk.
            let is_restored = change == Change::Restore && matches!(loss, Some((_, Change::Wipe)));
            if loss.is_none() || is_restored {
                *loss = Some((id, change));
            }
        }
    }
    copies
        .into_iter()
        .filter_map(|(node, loss)| Some((node, loss?)))
        .collect()
}

/// An entry that no log has any more. The reason is what has removed its last copy.
pub(super) fn deleted(moment: Moment<'_>, entry: EntryId) -> Analysis {
    let losses = losses(moment, entry);
    let Some(&(last, change)) = losses.values().max_by_key(|(id, _)| *id) else {
        return Analysis::unknown(Unknown::NotRecorded);
    };
    let alike = losses.iter().filter(|(_, loss)| loss.1 == change);
    let nodes = Vec::from_iter(alike.map(|(node, _)| *node));
    let is_sound = !moment.frame.has_broken_assumptions();
    let was_committed = moment.frame.committed_term(entry.index) == Some(entry.term);
    let reason = match change {
        // A snapshot may include the entry, and after a wipe, another entry may have had the same index and term.
        Change::Leader | Change::Crash if was_committed => {
            return Analysis::unknown(Unknown::BrokenAssumptions);
        }
        Change::Leader if moment.system() == SystemKind::ZooKeeper => Reason::Truncated(nodes),
        Change::Leader => Reason::Overwritten(nodes),
        Change::Crash => Reason::NotSynced(nodes),
        Change::Wipe => Reason::Wiped(nodes),
        Change::Restore => Reason::NewCluster(nodes),
    };
    Analysis::new(Status::Failed, reason)
        .with_aside(is_sound.then_some(Aside::NoPromise))
        .with_nodes(
            losses
                .keys()
                .map(|node| NodeReason::new(*node, Part::DeletedEntry)),
        )
        .caused_by(Some(last))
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
