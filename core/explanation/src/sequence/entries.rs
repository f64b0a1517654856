//! What a node's lane says about its log and its catalog.

use glassraft_base::NodeId;
use glassraft_run::{Frame, NodeFrame};
use glassraft_world::SystemKind;
use glassraft_world::raft_log::LogEntry;

use super::items::Remark;
use crate::fact::Fact;
use crate::narration::{Subject, Tally};

/// How many of the deleted entries are searched for a client's command.
const MAX_SEARCHED: usize = 64;

/// The remark about the next event after a frame, if its node appends, commits or applies an entry that is worth showing.
pub(super) fn remark(
    system: SystemKind,
    fact: &Fact<'_>,
    node: NodeId,
    before: &Frame,
) -> Option<Remark> {
    let own = before.node(node)?;
    let shown = |entry: &&LogEntry| is_shown(entry, before);
    let applied_write = |index| {
        let entry = own.entry(index).filter(shown)?;
        Subject::of_entry(entry).written_key()?;
        Some(Remark::Applies(entry.clone()))
    };
    // A primary of Redis waits for no majority.
    let has_commits = system != SystemKind::Redis;
    match *fact {
        Fact::Appended { entries, .. } if has_commits => Some(Remark::Appends {
            entry: entries.iter().rfind(shown)?.clone(),
            count: entries.iter().filter(shown).count(),
            deleted: deleted(own, entries).cloned(),
        }),
        Fact::Committed { index, leads: true } if has_commits => {
            let entry = own.entry(index).filter(shown)?;
            Some(Remark::Commits(entry.clone(), majority(own)))
        }
        // Redis and ZooKeeper do not report that they apply an entry, because they do so as it counts as committed.
        Fact::Committed { index, .. }
            if matches!(system, SystemKind::Redis | SystemKind::ZooKeeper) =>
        {
            applied_write(index)
        }
        // Only etcd lists what an entry changes.
        Fact::Applied {
            index,
            changes_nothing,
        } if !changes_nothing || system != SystemKind::Etcd => applied_write(index),
        _ => None,
    }
}

fn is_shown(entry: &LogEntry, frame: &Frame) -> bool {
    let subject = Subject::of_entry(entry);
    matches!(subject, Subject::Empty(_))
        || !subject.is_housekeeping() && !frame.is_background(&subject)
}

/// The last command that gives way to `entries` in a node's log, or else the first entry that does.
fn deleted<'a>(node: &'a NodeFrame, entries: &[LogEntry]) -> Option<&'a LogEntry> {
    let conflict = entries.iter().find_map(|new| {
        node.entry(new.index())
            .filter(|old| old.term() != new.term())
    })?;
    let newest_first = (conflict.index()..=node.last_index())
        .rev()
        .take(MAX_SEARCHED);
    let command = newest_first
        .filter_map(|index| node.entry(index))
        .find(|old| !matches!(Subject::of_entry(old), Subject::Empty(_)));
    command.or(Some(conflict))
}

fn majority(leader: &NodeFrame) -> Option<Tally> {
    let of = leader.configuration.voters.len();
    let is_joint = !leader.configuration.outgoing.is_empty();
    (of > 1 && !is_joint).then_some(Tally {
        count: of / 2 + 1,
        of,
    })
}
