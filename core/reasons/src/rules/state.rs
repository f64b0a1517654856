//! What happens to a node in any role: it goes down, starts, and applies entries and configurations.

use glassraft_base::BrokenRule;
use glassraft_raft::RaftContents;
use glassraft_run::{NodeFrame, NodeState, RaftTrigger};

use super::reasoning::{Note, Walk, change, named_entries, set, vote_of};
use super::remark::{Remark, remark};
use super::rule::Rule;

/// A node's persistent state.
#[must_use]
pub fn on_disk(node: &NodeFrame) -> [String; 3] {
    [
        format!("currentTerm {}", node.term),
        format!("votedFor {}", vote_of(node.vote)),
        format!("lastIndex {}", node.last_index()),
    ]
}

/// Explains a step in which the node stops or starts; `None` if it runs before and after the step.
pub(super) fn stop_or_start(walk: &mut Walk<'_>) -> Option<Remark> {
    let node = walk.node;
    let before = walk.before;
    let after = walk.after;
    let term = after.term;
    let last = after.last_index();
    if after.state == NodeState::Removed {
        walk.decide(Rule::Removed, []);
        return Some(remark!(IsRemoved, node));
    }
    // Apart from a full disk, only the loss of committed entries stops such a node while it handles a message.
    let stops_itself = walk.is_paper() && walk.step.received().is_some();
    if after.role().is_none() && stops_itself && !before.machine.disk_full {
        walk.decide(Rule::Conflict, [format!("commitIndex {}", before.commit)]);
        return Some(remark!(PaperWouldLoseCommitted, node));
    }
    if after.role().is_none() {
        walk.decide(Rule::Persist, on_disk(after));
        return Some(remark!(GoesDown, node, term, last));
    }
    if before.role().is_some() {
        return None;
    }
    let commit = format!("commitIndex {}", after.commit);
    walk.decide(Rule::Start, on_disk(after).into_iter().chain([commit]));
    if after.commit > 0 {
        walk.departs(Remark::NoteKeptCommit);
    }
    let [_, applies_twice] = walk.options_break(BrokenRule::ApplyTwice);
    if before.vote.is_some() && after.vote.is_none() && before.term == term {
        walk.breaks(Remark::BrokenVote);
    } else if applies_twice && last > 0 {
        walk.breaks(Remark::BrokenTwice);
    }
    Some(remark!(Starts, node, term, last))
}

/// A node applies what is committed at the end of each step. `outcome` is the sentence about the rest of the step.
pub(super) fn apply(walk: &mut Walk<'_>, outcome: Option<Remark>) -> Option<Remark> {
    let before = walk.before;
    let after = walk.after;
    let Some(applied) = change("lastApplied", before.applied, after.applied) else {
        return outcome;
    };
    // If the rest of the step has no explanation, the entries must have been committed earlier and have waited for a disk write. If
    // commitIndex has changed even so, several steps have been merged into this one.
    let is_single = outcome.is_some() || before.commit == after.commit;
    let is_loaded = walk.is_paper() && walk.deciding == Some(Rule::KeepLog);
    if walk.deciding == Some(Rule::Install) || is_loaded || !is_single {
        return outcome;
    }
    walk.pass(Rule::Apply, [applied]);
    if duplicates(after) > duplicates(before) {
        walk.adds(Remark::PaperNoteDuplicate);
    }
    let deciding = *walk.deciding.get_or_insert(Rule::Apply);
    let reconfigured = reconfigure(walk);
    // Deleted entries matter more than a new configuration, and that matters more than the commit before it.
    if deciding == Rule::Conflict {
        walk.deciding = Some(deciding);
        return outcome;
    }
    reconfigured.or(outcome).or_else(|| {
        let entries = named_entries(after, &(before.applied + 1..=after.applied));
        Some(remark!(Applies, node = walk.node, entries))
    })
}

/// How many repeated requests of clients the node has filtered out (§8).
fn duplicates(node: &NodeFrame) -> u64 {
    let store = node.contents.as_ref().and_then(|contents| contents.get());
    store.map_or(0, RaftContents::duplicates)
}

/// A disk write that lets the node apply nothing. The log shrinks only when the node's snapshot is on its disk.
pub(super) fn sync(walk: &mut Walk<'_>) -> Option<Remark> {
    if walk.step.trigger != RaftTrigger::Synced {
        return None;
    }
    let node = walk.node;
    let index = walk.after.snapshot_index;
    let first = walk.after.first_index;
    let shortened = change("firstIndex", walk.before.first_index, first);
    if index == walk.before.snapshot_index && shortened.is_none() {
        walk.decide(Rule::Persist, []);
        return Some(remark!(Releases, node));
    }
    let covered = format!("snapshotIndex {index}");
    walk.decide(Rule::Compact, [covered].into_iter().chain(shortened));
    Some(remark!(Compacts, node, index, first))
}

/// Explains a change of the configuration; `None` if there is none, or the step has applied several.
fn reconfigure(walk: &mut Walk<'_>) -> Option<Remark> {
    let old = &walk.before.configuration;
    let new = &walk.after.configuration;
    if walk.after.configures_on_append() || old == new || new.voters.is_empty() {
        return None;
    }
    let node = walk.node;
    let voters = new.voters.clone();
    let added = new.voters.iter().filter(|it| !old.voters.contains(it));
    let removed = old.voters.iter().filter(|it| !new.voters.contains(it));
    let is_single = added.count() + removed.count() <= 1;
    let (rule, sentence) = if !new.outgoing.is_empty() {
        (Rule::EnterJoint, remark!(EntersJoint, node))
    } else if !old.outgoing.is_empty() {
        (Rule::LeaveJoint, remark!(LeavesJoint, node, voters))
    } else if is_single {
        (Rule::SingleChange, remark!(Reconfigures, node, voters))
    } else if walk.options_break(BrokenRule::ChangeAtOnce).contains(&true) {
        walk.breaks(Remark::BrokenAtOnce);
        (Rule::EnterJoint, remark!(Reconfigures, node, voters))
    } else {
        return None;
    };
    walk.decide(rule, configurations(walk.after));
    walk.note
        .take_if(|note| matches!(note, Note::Departure(_) | Note::Addition(..)));
    walk.departs(Remark::NoteWhenApplied);
    Some(sentence)
}

pub(super) fn configurations(node: &NodeFrame) -> Vec<String> {
    let configuration = &node.configuration;
    let lists = [
        ("C_old", &configuration.outgoing),
        ("C_new", &configuration.voters),
    ];
    let used = lists.into_iter().filter(|(_, voters)| !voters.is_empty());
    used.map(|(name, voters)| format!("{name} {}", set(voters)))
        .collect()
}

/// Precedes a count of votes or replicas during joint consensus.
pub(super) fn both_majorities(walk: &mut Walk<'_>) {
    if !walk.before.configuration.outgoing.is_empty() {
        walk.pass(Rule::BothMajorities, configurations(walk.before));
    }
}
