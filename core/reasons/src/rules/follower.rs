//! What a follower does with the messages of its leader.

use glassraft_base::Role;
use glassraft_world::Packet;

use super::reasoning::{Walk, change, compare, entries, named_entries, slice};
use super::remark::{Remark, remark};
use super::rule::Rule;

/// A candidate becomes a follower before it looks at a message from the leader of its term.
pub(super) fn concede(walk: &mut Walk<'_>, packet: &Packet) {
    let is_candidate = matches!(
        walk.before.role(),
        Some(Role::Candidate | Role::PreCandidate)
    );
    if is_candidate && u64::from(packet.term) == walk.before.term {
        walk.decide(Rule::Concede, []);
    }
}

/// Explains how a follower handles AppendEntries (`handle_append_entries` of the raft crate).
pub(super) fn append(walk: &mut Walk<'_>, packet: &Packet) -> Option<Remark> {
    let reply = *walk.step.reply()?;
    concede(walk, packet);
    let node = walk.node;
    let index = u64::from(packet.index);
    let commit = walk.before.commit;
    if index < commit && !walk.is_paper() {
        let below = format!("prevLogIndex {index} < commitIndex {commit}");
        walk.decide(Rule::CommittedPrefix, [below]);
        walk.departs(Remark::NoteCommittedPrefix);
        return Some(remark!(SkipsCommitted, node, index, commit));
    }
    if reply.packet.reject {
        match reply.reject_hint {
            Some(_) if walk.is_paper() => walk.adds(Remark::PaperNoteConflict),
            Some(hint) => walk.adds_from("§5.3", remark!(NoteHint, index = hint)),
            None => {}
        }
        return Some(reject(walk, packet));
    }
    let last_new = u64::from(reply.packet.index);
    let sentence = accept(walk, packet, last_new);
    // Entries that this step has written cannot be on the disk yet.
    let has_written = walk.deciding == Some(Rule::Conflict) || last_new > walk.before.last_index();
    if has_written && walk.step.sent.contains(&reply) {
        walk.breaks(Remark::BrokenUnsynced);
    }
    Some(sentence)
}

/// Whether prevLogIndex lies inside the node's snapshot, so that the paper's Raft cannot check it.
fn skips_covered(walk: &mut Walk<'_>, index: u64) -> bool {
    let covered = walk.before.snapshot_index;
    let is_covered = walk.is_paper() && index < covered;
    if is_covered {
        walk.decide(
            Rule::Covered,
            [compare(("prevLogIndex", index), ("snapshotIndex", covered))],
        );
    }
    is_covered
}

fn reject(walk: &mut Walk<'_>, packet: &Packet) -> Remark {
    let index = u64::from(packet.index);
    let term = packet.log_term;
    let node = walk.node;
    let last = walk.before.last_index();
    if skips_covered(walk, index) {
        return remark!(PaperContradictsSnapshot, node);
    }
    let (values, sentence) = match walk.before.term_at(index) {
        Some(own) => (
            format!("log[{index}].term {own} ≠ prevLogTerm {term}"),
            remark!(RejectsMismatch, node, index, own, term),
        ),
        None if index > last => (
            format!("prevLogIndex {index} > lastIndex {last}"),
            remark!(RejectsMissing, node, index, last),
        ),
        // A frame does not have the term of the last compacted entry.
        None => (
            format!("log[{index}].term ≠ prevLogTerm {term}"),
            remark!(RejectsCompacted, node, index, term),
        ),
    };
    walk.decide(Rule::LogMatch, [values]);
    sentence
}

/// Explains how a follower accepts a request whose last entry has the index `last_new`.
fn accept(walk: &mut Walk<'_>, packet: &Packet, last_new: u64) -> Remark {
    let node = walk.node;
    let from = packet.from;
    let index = u64::from(packet.index);
    let term = packet.log_term;
    let matches = match term {
        // No entry has this term: the request starts at the beginning of the log.
        0 => format!("prevLogIndex {index}"),
        _ => format!("log[{index}].term {term} = prevLogTerm {term}"),
    };
    if !skips_covered(walk, index) {
        walk.decide(Rule::LogMatch, [matches]);
    }
    let stored = (last_new > index).then(|| store(walk, packet, last_new));
    let leader_commit = u64::from(packet.commit);
    let commit = walk.before.commit;
    let raised = change("commitIndex", commit, walk.after.commit);
    let limit = if leader_commit > commit {
        let lower = leader_commit.min(last_new);
        format!("min(leaderCommit {leader_commit}, lastNewIndex {last_new}) = {lower}")
    } else {
        format!("leaderCommit {leader_commit} ≤ commitIndex {commit}")
    };
    let has_committed = raised.is_some();
    walk.pass(Rule::FollowCommit, raised.into_iter().chain([limit]));
    match stored {
        Some(sentence) => sentence,
        None if has_committed => {
            walk.deciding = Some(Rule::FollowCommit);
            learns_commit(walk, packet)
        }
        None if walk.before.role() == Some(Role::Leader) => {
            walk.deciding = Some(Rule::NewerTerm);
            let later = packet.term;
            let current = walk.before.term;
            remark!(StepsDown, node, from, term = later, current)
        }
        None => remark!(AcceptsEmpty, node, from, index),
    }
}

/// Explains how a follower stores the entries of a request. A conflict shows as an entry that has replaced one of another term.
fn store(walk: &mut Walk<'_>, packet: &Packet, last_new: u64) -> Remark {
    let before = walk.before;
    let after = walk.after;
    let node = walk.node;
    let from = packet.from;
    let last = before.last_index();
    let first = u64::from(packet.index) + 1;
    let overlap = first..=last_new.min(last);
    let conflict = walk.step.written.iter().find_map(|entry| {
        let index = entry.index();
        let term = entry.term();
        let own = before.term_at(index)?;
        (own != term).then_some((index, own, term))
    });
    if let Some((index, own, term)) = conflict {
        let deleted = index..=last;
        let differs = format!("log[{index}].term {own} ≠ entries[{index}].term {term}");
        walk.decide(Rule::Conflict, [differs, format!("− {}", slice(&deleted))]);
        walk.pass(
            Rule::AppendNew,
            [format!("+ {}", slice(&(index..=last_new)))],
        );
        let entries = named_entries(before, &deleted);
        return remark!(Truncates, node, from, entries, index, own, term);
    }
    let agrees = if overlap.is_empty() {
        compare(("prevLogIndex", first - 1), ("lastIndex", last))
    } else {
        format!("{} ⊆ entries", slice(&overlap))
    };
    walk.pass(Rule::Conflict, [agrees]);
    if last_new <= last {
        let known = format!("lastNewIndex {last_new} ≤ lastIndex {last}");
        walk.decide(Rule::AppendNew, [known]);
        return remark!(HasEntries, node, entries = entries(&overlap));
    }
    let added = last + 1..=last_new;
    walk.decide(Rule::AppendNew, [format!("+ {}", slice(&added))]);
    let entries = named_entries(after, &added);
    remark!(Appends, node, from, entries, index = last)
}

fn learns_commit(walk: &Walk<'_>, packet: &Packet) -> Remark {
    let entries = named_entries(walk.after, &(walk.before.commit + 1..=walk.after.commit));
    let node = walk.node;
    let from = packet.from;
    remark!(LearnsCommit, node, from, entries)
}

/// Explains how a follower handles a heartbeat (`handle_heartbeat` of the raft crate).
pub(super) fn heartbeat(walk: &mut Walk<'_>, packet: &Packet) -> Option<Remark> {
    let node = walk.node;
    let from = packet.from;
    let term = packet.term;
    if walk.after.leader != Some(from) {
        return None;
    }
    concede(walk, packet);
    let commit = u64::from(packet.commit);
    let own = walk.before.commit;
    let raised = change("commitIndex", own, walk.after.commit);
    let has_committed = raised.is_some();
    let compared = compare(("commit", commit), ("commitIndex", own));
    walk.pass(Rule::TakeHeartbeat, raised.into_iter().chain([compared]));
    walk.departs(Remark::NoteHeartbeat);
    if has_committed {
        walk.deciding = Some(Rule::TakeHeartbeat);
        return Some(learns_commit(walk, packet));
    }
    walk.deciding.get_or_insert(Rule::TakeHeartbeat);
    Some(match walk.before.role() {
        Some(Role::Leader) => {
            let current = walk.before.term;
            remark!(StepsDown, node, from, term, current)
        }
        _ => remark!(Follows, node, from, term),
    })
}

/// The index for a read is the leader's commitIndex, so the raft crate adopts it if the log has that entry of the leader's term.
pub(super) fn read_index(walk: &mut Walk<'_>, packet: &Packet) -> Option<Remark> {
    let raised = change("commitIndex", walk.before.commit, walk.after.commit)?;
    walk.decide(Rule::ReadIndex, [raised]);
    Some(learns_commit(walk, packet))
}

/// Explains how a follower handles a snapshot (`handle_snapshot` and `restore` of the raft crate).
pub(super) fn snapshot(walk: &mut Walk<'_>, packet: &Packet) -> Option<Remark> {
    let acknowledged = u64::from(walk.step.reply()?.packet.index);
    concede(walk, packet);
    let node = walk.node;
    let from = packet.from;
    let before = walk.before;
    let index = u64::from(packet.index);
    let term = u64::from(packet.log_term);
    let commit = before.commit;
    let last = before.last_index();
    if index < commit {
        let below = format!("lastIncludedIndex {index} < commitIndex {commit}");
        walk.decide(Rule::OldSnapshot, [below]);
        return Some(remark!(IgnoresOldSnapshot, node, index, commit));
    }
    if acknowledged < index {
        walk.decide(Rule::MembersOnly, []);
        return Some(remark!(IgnoresForeignSnapshot, node));
    }
    // The entry before the log is the last one of an earlier snapshot, and so is committed.
    let own = before
        .term_at(index)
        .or((index < before.first_index).then_some(term));
    if own == Some(term) {
        let same = format!("log[{index}].term {term} = lastIncludedTerm {term}");
        let raised = change("commitIndex", commit, walk.after.commit);
        walk.decide(Rule::KeepLog, [same].into_iter().chain(raised));
        walk.departs(Remark::NoteKeptLog);
        return Some(remark!(KeepsLog, node, index, term));
    }
    let differs = match own {
        Some(own) => format!("log[{index}].term {own} ≠ lastIncludedTerm {term}"),
        None => format!("lastIncludedIndex {index} > lastIndex {last}"),
    };
    walk.pass(Rule::KeepLog, [differs]);
    let applied = change("lastApplied", before.applied, walk.after.applied);
    walk.decide(Rule::Install, applied);
    walk.departs(Remark::NoteWholeSnapshot);
    Some(remark!(Installs, node, from, index, term))
}
