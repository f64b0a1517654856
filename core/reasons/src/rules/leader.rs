//! What a leader does: it sends entries, backs up, and commits.

use glassraft_base::{BrokenRule, NodeId, Role, TimerKind};
use glassraft_raft::answers_snapshot;
use glassraft_run::{RaftStep, RaftTrigger};
use glassraft_world::{MessageKind, Packet, PeerProgress, ProgressState, RaftMessage};

use super::reasoning::{Walk, change, compare, electorates, named_entries, set, slice};
use super::remark::{Remark, remark};
use super::rule::Rule;
use super::state::both_majorities;

/// Explains how a leader handles a follower's reply (`handle_append_response` of the raft crate).
pub(super) fn reply(walk: &mut Walk<'_>, message: &RaftMessage) -> Option<Remark> {
    let packet = &message.packet;
    let node = walk.node;
    let index = u64::from(packet.index);
    let from = packet.from;
    // A snapshot is refused only because of its term, so the refused snapshot was sent in an earlier term.
    let is_obsolete = walk.is_paper() && packet.reject && answers_snapshot(packet);
    let progress = if is_obsolete {
        (None, None)
    } else {
        walk.step.progress(from)
    };
    let (Some(before), after) = progress else {
        walk.decide(Rule::Outdated, []);
        return Some(remark!(NoLongerAsks, node, from));
    };
    if packet.reject {
        return back_up(walk, packet, message.reject_hint, [before, after?]);
    }
    let matched = before.match_index();
    // The reply to a heartbeat shows that a follower which is behind can be reached again.
    let request = walk
        .produced(MessageKind::Append)
        .or(walk.produced(MessageKind::Snapshot));
    if index <= matched && walk.is_paper() && request.is_some() {
        return send(walk);
    }
    if index <= matched {
        let known = format!("matchIndex {index} ≤ matchIndex[{from}] {matched}");
        let next = after.and_then(|after| next_change(before, after));
        walk.decide(Rule::Outdated, [known].into_iter().chain(next));
        return Some(remark!(OldAcknowledgement, node, from, index = matched));
    }
    // The entry that this reply commits may remove its sender.
    if after.is_some_and(|it| it.match_index() != index) {
        return None;
    }
    let raised = change(&format!("matchIndex[{from}]"), matched, index);
    let next = after.and_then(|after| next_change(before, after));
    walk.decide(Rule::Acknowledged, raised.into_iter().chain(next));
    let committed = commit(walk, (from, index));
    note_pipelining(walk);
    Some(committed.unwrap_or_else(|| remark!(Records, node, from, index)))
}

fn next_change(before: PeerProgress, after: PeerProgress) -> Option<String> {
    let name = format!("nextIndex[{}]", before.peer());
    change(&name, before.next_index(), after.next_index())
}

/// Explains how a leader backs up a follower's nextIndex after a rejection (`maybe_decr_to` of the raft crate).
fn back_up(
    walk: &mut Walk<'_>,
    packet: &Packet,
    hint: Option<u32>,
    [before, after]: [PeerProgress; 2],
) -> Option<Remark> {
    let node = walk.node;
    let index = u64::from(packet.index);
    let from = packet.from;
    let next = before.next_index();
    let matched = before.match_index();
    let was_pipelining = before.state() == ProgressState::Replicate;
    if before == after {
        let obsolete = if was_pipelining {
            (index <= matched)
                .then(|| format!("prevLogIndex {index} ≤ matchIndex[{from}] {matched}"))
        } else {
            (index + 1 != next)
                .then(|| format!("prevLogIndex {index} ≠ nextIndex[{from}] {next} − 1"))
        };
        walk.decide(Rule::Outdated, [obsolete?]);
        return Some(remark!(OldRejection, node, from, index));
    }
    let lost = change(&format!("matchIndex[{from}]"), matched, after.match_index());
    let is_lost = lost.is_some();
    walk.decide(
        Rule::BackUp,
        next_change(before, after).into_iter().chain(lost),
    );
    let term = packet.log_term;
    match hint {
        None => {}
        Some(_) if walk.is_paper() => walk.adds(fast_back_up(walk, from, term.into())),
        Some(_) if was_pipelining && !is_lost => walk.adds(Remark::NoteFallBack),
        Some(hint) => walk.adds_from("§5.3", remark!(NoteSkip, index = hint, term)),
    }
    let lowered = after.next_index();
    let sentence = if walk.produced(MessageKind::Snapshot).is_some() {
        walk.pass(Rule::SendSnapshot, [compacted(walk, after)]);
        remark!(BacksUpToSnapshot, node, from, index)
    } else if walk.produced(MessageKind::Append).is_some() {
        remark!(Retries, node, from, index, next = lowered)
    } else {
        remark!(BacksUp, node, from, index, next = lowered)
    };
    Some(held_back(walk, from).unwrap_or(sentence))
}

/// Replaces a sentence about a message that cannot leave yet, because the leader's disk has stalled.
fn held_back(walk: &Walk<'_>, to: NodeId) -> Option<Remark> {
    let node = walk.node;
    let step = walk.step;
    let is_held = step.sent.is_empty() && step.waiting.iter().any(|it| it.packet.to == to);
    is_held.then(|| remark!(HoldsBack, node, to))
}

/// Which of the three cases of the fast back-up applies. `term` is XTerm, or 0 if the follower's log is too short.
fn fast_back_up(walk: &Walk<'_>, from: NodeId, term: u64) -> Remark {
    let node = walk.node;
    let mut entries = walk.before.newest_entries();
    match term {
        0 => remark!(PaperNotePastEnd, from),
        _ if entries.any(|entry| entry.term() == term) => remark!(PaperNotePastTerm, node, term),
        _ => remark!(PaperNoteBeforeTerm, node, from, term),
    }
}

fn compacted(walk: &Walk<'_>, progress: PeerProgress) -> String {
    let next = format!("nextIndex[{}]", progress.peer());
    let first = ("firstIndex", walk.after.first_index);
    compare((&next, progress.next_index()), first)
}

/// The matchIndex of each voter, the highest first.
fn descending(voters: &[NodeId], matched: impl Fn(NodeId) -> u64) -> Vec<u64> {
    let mut indexes: Vec<u64> = voters.iter().copied().map(matched).collect();
    indexes.sort_by(|one, other| other.cmp(one));
    indexes
}

/// The highest index that a majority has, of indexes in descending order.
fn of_majority(indexes: &[u64]) -> u64 {
    indexes.get(indexes.len() / 2).copied().unwrap_or(0)
}

/// Explains whether a leader commits after one matchIndex has risen (`maybe_commit` of the raft crate). `None` if no new entry is on a
/// majority.
fn commit(walk: &mut Walk<'_>, (peer, raised): (NodeId, u64)) -> Option<Remark> {
    let node = walk.node;
    let step = walk.step;
    let current = walk.before.term;
    let matched = |voter: NodeId| match step.progress(voter) {
        _ if voter == peer => raised,
        (before, _) => before.map_or(0, |progress| progress.match_index()),
    };
    both_majorities(walk);
    let mut index = u64::MAX;
    let mut values = Vec::new();
    for (label, voters) in electorates(walk.before) {
        let indexes = descending(voters, matched);
        index = index.min(of_majority(&indexes));
        values.push(format!("{label}matchIndex {}", set(indexes)));
    }
    let commit = walk.before.commit;
    values.push(compare(("N", index), ("commitIndex", commit)));
    walk.pass(Rule::Majority, values);
    if index <= commit {
        return None;
    }
    let term = walk.before.term_at(index)?;
    let sign = if term == current { '=' } else { '≠' };
    let terms = format!("log[{index}].term {term} {sign} currentTerm {current}");
    let advance = change("commitIndex", commit, walk.after.commit.min(index));
    let has_committed = advance.is_some();
    walk.decide(Rule::OwnTerm, [terms].into_iter().chain(advance));
    Some(if term == current {
        let entries = named_entries(walk.before, &(commit + 1..=index));
        if index == commit + 1 {
            remark!(CommitsOne, node, entries, term)
        } else {
            remark!(Commits, node, entries, index, term)
        }
    } else if has_committed {
        walk.breaks(Remark::BrokenCounting);
        remark!(CommitsByCounting, node, index, term, current)
    } else {
        remark!(DoesNotCommit, node, index, term, current)
    })
}

/// Why an entry that a leader knows to be on a majority is not committed after a step (Figure 8 of the paper). The leader
/// checks this only when a matchIndex rises, but it stays true during the steps that follow.
#[must_use]
pub fn uncommitted(step: &RaftStep) -> Option<Remark> {
    let leader = &step.after;
    let matched = |voter| step.progress(voter).1.map_or(0, |it| it.match_index());
    let electorates = electorates(leader).into_iter();
    let on_majority = electorates.map(|(_, voters)| of_majority(&descending(voters, matched)));
    let index = on_majority.min().filter(|index| *index > leader.commit)?;
    let term = leader.term_at(index)?;
    let current = leader.term;
    (term != current).then(|| remark!(StillUncommitted, index, term, current))
}

fn note_pipelining(walk: &mut Walk<'_>) {
    let runs_ahead = walk.step.sent.iter().any(|RaftMessage { packet, .. }| {
        let progress = walk.step.progress(packet.to).1;
        packet.kind == MessageKind::Append
            && packet.entries > 0
            && progress.is_some_and(|progress| progress.state() == ProgressState::Replicate)
    });
    if runs_ahead && !walk.is_paper() {
        walk.adds_from("§9.3", Remark::NotePipelining);
    }
}

/// Explains what a leader does in a step that no reply to its AppendEntries has triggered.
pub(super) fn act(walk: &mut Walk<'_>) -> Option<Remark> {
    // Only replies raise a follower's matchIndex or cause a retry. If either has happened, Consul has handled several queued replies in
    // this step, which no single rule explains.
    let has_replies = walk.step.progress_before.iter().any(|before| {
        let after = walk.step.progress(before.peer()).1;
        let is_sent_to = walk
            .step
            .sent
            .iter()
            .any(|it| it.packet.to == before.peer() && it.packet.kind == MessageKind::Append);
        before.peer() != walk.node
            && after.is_some_and(|it| {
                it.match_index() > before.match_index()
                    || is_sent_to && it.next_index() < before.next_index()
            })
    });
    if has_replies {
        return None;
    }
    store(walk)
        .or_else(|| propose(walk))
        .or_else(|| send(walk))
        .or_else(|| probe_again(walk))
}

/// Explains a disk write of the leader, whose own matchIndex is what its disk has.
fn store(walk: &mut Walk<'_>) -> Option<Remark> {
    let node = walk.node;
    let (before, after) = walk.step.progress(node);
    let index = after?.match_index();
    let raised = change(&format!("matchIndex[{node}]"), before?.match_index(), index)?;
    walk.decide(Rule::Persist, [raised]);
    walk.departs(Remark::NoteOwnDisk);
    Some(commit(walk, (node, index)).unwrap_or_else(|| {
        walk.deciding = Some(Rule::Majority);
        if walk.before.configuration.is_voter(node) {
            remark!(Stores, node, index)
        } else {
            remark!(PaperStoresUncounted, node, index)
        }
    }))
}

fn propose(walk: &mut Walk<'_>) -> Option<Remark> {
    let added = walk.before.last_index() + 1..=walk.after.last_index();
    if added.is_empty() {
        return None;
    }
    walk.decide(Rule::Propose, [format!("+ {}", slice(&added))]);
    let mut sent = walk.step.sent.iter().map(|message| &message.packet);
    if let Some(append) = sent.find(|it| it.kind == MessageKind::Append && it.entries > 0) {
        walk.pass(Rule::Send, [reaches(walk, append)]);
    }
    note_pipelining(walk);
    if walk.options_break(BrokenRule::AnswerEarly) == [true; 2] {
        walk.breaks(Remark::BrokenEarly);
    }
    let node = walk.node;
    let term = walk.after.term;
    let entries = named_entries(walk.after, &added);
    Some(remark!(Proposes, node, entries, term))
}

/// Compares the leader's last index with the receiver's nextIndex at the time of sending, which is where the AppendEntries begins.
fn reaches(walk: &Walk<'_>, append: &Packet) -> String {
    let last = walk.after.last_index();
    let next = append.index + 1;
    format!("lastIndex {last} ≥ nextIndex[{}] {next}", append.to)
}

fn send(walk: &mut Walk<'_>) -> Option<Remark> {
    // A sync that changes no follower's progress only releases messages on which earlier steps have decided.
    let step = walk.step;
    if step.trigger == RaftTrigger::Synced && step.progress_before == step.progress_after {
        return None;
    }
    let (to, sentence) = produce(walk)?;
    Some(held_back(walk, to).unwrap_or(sentence))
}

/// The receiver of the step's main message, and the sentence that says that it is sent.
fn produce(walk: &mut Walk<'_>) -> Option<(NodeId, Remark)> {
    let node = walk.node;
    if let Some(order) = walk.produced(MessageKind::TimeoutNow) {
        walk.decide(Rule::Transfer, []);
        return Some((order.to, remark!(HandsOver, node, to = order.to)));
    }
    if let Some(&Packet { to, index, .. }) = walk.produced(MessageKind::Snapshot) {
        let progress = walk.step.progress(to).1?;
        walk.decide(Rule::SendSnapshot, [compacted(walk, progress)]);
        walk.departs(Remark::NoteWholeSnapshot);
        return Some((to, remark!(SendsSnapshot, node, to, index)));
    }
    let append = walk.produced(MessageKind::Append)?;
    let received = walk.step.received().map(|message| message.packet.kind);
    if received == Some(MessageKind::HeartbeatResponse) {
        walk.departs(Remark::NoteResend);
    }
    let to = append.to;
    let index = u64::from(append.index);
    let term = append.log_term;
    if append.entries == 0 {
        walk.decide(Rule::ProbeAgain, []);
        return Some((to, remark!(Probes, node, to, index, term)));
    }
    walk.decide(Rule::Send, [reaches(walk, append)]);
    let entries = named_entries(walk.after, &(index + 1..=index + u64::from(append.entries)));
    Some((to, remark!(Sends, node, to, entries, index, term)))
}

/// Explains why a leader probes a follower again: a snapshot has long had no reply, or Consul has learned that a connection is closed.
fn probe_again(walk: &mut Walk<'_>) -> Option<Remark> {
    let mut peers = walk.step.progress_after.iter();
    let (before, after) = peers.find_map(|after| {
        let before = walk.step.progress(after.peer()).0?;
        (before != *after && after.state() == ProgressState::Probe).then_some((before, *after))
    })?;
    let node = walk.node;
    let to = after.peer();
    let next = after.next_index();
    let name = format!("matchIndex[{to}]");
    let forgotten = change(&name, before.match_index(), after.match_index());
    walk.decide(
        Rule::ProbeAgain,
        next_change(before, after).into_iter().chain(forgotten),
    );
    Some(remark!(ProbesAgain, node, to, next))
}

pub(super) fn lose_quorum(walk: &mut Walk<'_>) -> Option<Remark> {
    let is_due = matches!(
        walk.step.trigger,
        RaftTrigger::Timeout(TimerKind::CheckQuorum)
    );
    (is_due && walk.after.role() == Some(Role::Follower)).then(|| {
        walk.decide(Rule::CheckQuorum, []);
        walk.departs(Remark::NoteCheckQuorum);
        remark!(LosesQuorum, node = walk.node)
    })
}
