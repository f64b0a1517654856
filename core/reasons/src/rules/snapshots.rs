//! Snapshots in the paper's Raft (§7 and Figure 13).

use glassraft_world::{Packet, Ruling};

use super::follower::concede;
use super::reasoning::{Walk, change, compare};
use super::remark::{Remark, remark};
use super::rule::Rule;

fn saved(walk: &Walk<'_>) -> Option<String> {
    change(
        "snapshotIndex",
        walk.before.snapshot_index,
        walk.after.snapshot_index,
    )
}

fn shortened(walk: &Walk<'_>) -> Option<String> {
    change(
        "firstIndex",
        walk.before.first_index,
        walk.after.first_index,
    )
}

/// Explains a crash between saving a snapshot and shortening the log, or a start from a snapshot.
pub(super) fn stop_or_start(walk: &mut Walk<'_>) -> Option<Remark> {
    let node = walk.node;
    let after = walk.after;
    let index = walk.after.snapshot_index;
    if walk.has_ruled(Ruling::SnapshotInterrupted) {
        walk.decide(Rule::SaveSnapshot, saved(walk));
        return Some(remark!(PaperInterrupted, node, index));
    }
    let starts = walk.before.role().is_none() && after.role().is_some();
    if !walk.is_paper() || !starts || index == 0 {
        return None;
    }
    let state = [
        format!("commitIndex {}", after.commit),
        format!("lastApplied {}", after.applied),
    ];
    let lost = change("lastIndex", walk.before.last_index(), after.last_index());
    walk.decide(
        Rule::Recover,
        state.into_iter().chain(shortened(walk)).chain(lost),
    );
    Some(match shortened(walk) {
        Some(_) => remark!(PaperRecovers, node, index),
        None => remark!(PaperStarts, node, index),
    })
}

/// An InstallSnapshot whose term is not earlier than the node's.
pub(super) fn install(walk: &mut Walk<'_>, packet: &Packet) -> Option<Remark> {
    walk.step.reply()?;
    concede(walk, packet);
    let node = walk.node;
    let from = packet.from;
    let before = walk.before;
    let index = u64::from(packet.index);
    let term = u64::from(packet.log_term);
    let included = ("lastIncludedIndex", index);
    if walk.has_ruled(Ruling::SnapshotIgnored) {
        let known = if index <= before.snapshot_index {
            ("snapshotIndex", before.snapshot_index)
        } else {
            ("commitIndex", before.commit)
        };
        walk.decide(Rule::KnownSnapshot, [compare(included, known)]);
        return Some(remark!(PaperIgnores, node, index));
    }
    walk.pass(Rule::SaveSnapshot, saved(walk));
    let compared = match before.term_at(index) {
        Some(own) => compare(
            (&format!("log[{index}].term"), own),
            ("lastIncludedTerm", term),
        ),
        None => compare(included, ("lastIndex", before.last_index())),
    };
    let applied = change("lastApplied", before.applied, walk.after.applied);
    if walk.has_ruled(Ruling::SnapshotKeptLog) {
        walk.decide(
            Rule::KeepLog,
            [compared].into_iter().chain(shortened(walk)).chain(applied),
        );
        return Some(remark!(PaperKeeps, node, index, term));
    }
    walk.pass(Rule::KeepLog, [compared]);
    walk.decide(Rule::Install, applied);
    Some(remark!(Installs, node, from, index, term))
}

/// A snapshot of the node's own. `outcome` is the sentence about the rest of the step, which matters more.
pub(super) fn take(walk: &mut Walk<'_>, outcome: Option<Remark>) -> Option<Remark> {
    if !walk.has_ruled(Ruling::SnapshotTaken) {
        return outcome;
    }
    walk.pass(
        Rule::Compact,
        saved(walk).into_iter().chain(shortened(walk)),
    );
    outcome.or_else(|| {
        walk.deciding = Some(Rule::Compact);
        let node = walk.node;
        let index = walk.after.snapshot_index;
        let first = walk.after.first_index;
        Some(remark!(Compacts, node, index, first))
    })
}
