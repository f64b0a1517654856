//! Steps in which a node comes to a rule that the user has changed.
//!
//! The reasons of Figure 2 do not hold for such a step, so it shows no check, and only tells what the node has done.

use glassraft_base::Role;
use glassraft_raft::RuleChanges;
use glassraft_run::RaftStep;
use glassraft_world::orders::RuleChange;
use glassraft_world::{MessageKind, Ruling};

use super::reasoning::{Check, Note, Reasoning, change, entries, vote_of};
use super::remark::{Remark, remark};
use super::rule::Rule;

/// The explanation of a step under changed rules; `None` if no change has affected the step.
pub(super) fn explain(step: &RaftStep, title: &Remark) -> Option<Reasoning> {
    let changed = step.reached;
    let rule = changed.iter().find_map(Rule::of_change)?;
    let node = step.node;
    let members = &step.after.configuration;
    let is_ruled = |ruling| step.rulings.contains(&ruling);
    let sentences = [
        reaction(step),
        snapshot(step),
        effect(step, changed),
        (*members != step.before.configuration)
            .then(|| remark!(Uses, node, members = members.clone())),
        is_ruled(Ruling::QueryAnswered).then(|| remark!(ChangedAnswersQuery, node)),
        is_ruled(Ruling::Resigned).then(|| remark!(ChangedStepsDown, node)),
    ];
    let sentences = Vec::from_iter(sentences.into_iter().flatten());
    let values = values(step);
    Some(Reasoning {
        title: title.clone(),
        checks: vec![Check { rule, values }],
        deciding: Some(rule),
        sentence: if sentences.is_empty() {
            remark!(TitleAsSentence, title = title.clone())
        } else {
            remark!(Several, sentences)
        },
        note: Some(Note::Broken(remark!(Describes, changed))),
        changed,
    })
}

/// Whether a node leaves out a check, also where that makes no difference.
pub(super) fn skips(changes: RuleChanges, rule: Rule) -> bool {
    match rule {
        Rule::AppendTerm => changes.contains(RuleChange::AcceptOldLeader),
        Rule::VoteTerm => changes.contains(RuleChange::VoteInOldTerm),
        Rule::OneVote => changes.contains(RuleChange::VoteTwice),
        _ => false,
    }
}

/// How the node has dealt with a message.
fn reaction(step: &RaftStep) -> Option<Remark> {
    let node = step.node;
    let packet = step.received()?.packet;
    if step.after.role().is_none() && !step.before.machine.disk_full && !is_interrupted(step) {
        return Some(remark!(ChangedHalts, node));
    }
    let is_silent = step.sent.is_empty() && step.waiting.is_empty();
    if is_silent && (&step.before, &step.progress_before) == (&step.after, &step.progress_after) {
        return Some(remark!(ChangedIgnores, node, from = packet.from));
    }
    let from = packet.from;
    let agrees = !step.reply()?.packet.reject;
    Some(match packet.kind {
        MessageKind::VoteRequest if agrees => {
            remark!(ChangedVotes, node, candidate = from, term = step.after.term)
        }
        MessageKind::VoteRequest => {
            remark!(
                TitleAsSentence,
                title = remark!(Refuses, pre = false, node, from)
            )
        }
        MessageKind::Snapshot => return None,
        _ => remark!(ChangedAnswers, node, from, accepts = agrees),
    })
}

/// Whether the node has crashed with only one of the two writes of a snapshot on its disk.
fn is_interrupted(step: &RaftStep) -> bool {
    step.rulings.contains(&Ruling::SnapshotInterrupted)
}

fn snapshot(step: &RaftStep) -> Option<Remark> {
    let node = step.node;
    let index = step.after.snapshot_index;
    if is_interrupted(step) {
        return Some(remark!(ChangedInterrupted, node));
    }
    (step.after.role().is_some() && index != step.before.snapshot_index)
        .then(|| remark!(ChangedSaves, node, index))
}

/// The most important thing that the step has changed.
fn effect(step: &RaftStep, changed: RuleChanges) -> Option<Remark> {
    let node = step.node;
    let before = &step.before;
    let after = &step.after;
    let term = step.after.term;
    let was_last = before.last_index();
    let last = after.last_index();
    let differs = (after.first_index..=was_last.max(last))
        .find(|index| before.entry(*index) != after.entry(*index));
    let is_new = (before.role(), before.term) != (after.role(), term);
    let is_about_timer = changed
        .iter()
        .any(|it| Rule::of_change(it) == Some(Rule::Timeout));
    Some(match (after.role(), differs) {
        (Some(Role::Leader), _) if is_new => remark!(ChangedLeads, node, term),
        (Some(Role::Candidate), _) if is_new => remark!(ChangedStands, node, term),
        _ if after.commit > before.commit.max(after.snapshot_index) => {
            let entries = entries(&(before.commit + 1..=after.commit));
            remark!(ChangedCommits, node, entries)
        }
        _ if after.applied > before.applied.max(after.snapshot_index) => {
            let entries = entries(&(before.applied + 1..=after.applied));
            remark!(Applies, node, entries)
        }
        (_, Some(first)) if first > last => {
            remark!(ChangedDeletes, node, entries = entries(&(first..=was_last)))
        }
        (Some(_), Some(first)) => {
            remark!(ChangedWrites, node, entries = entries(&(first..=last)))
        }
        _ if before.vote.is_some() && after.vote.is_none() && term <= before.term => {
            remark!(ChangedForgets, node)
        }
        (Some(_), _)
            if is_about_timer
                && step.received().is_some()
                && after.election_timer != before.election_timer =>
        {
            remark!(ChangedResets, node)
        }
        _ => return None,
    })
}

fn values(step: &RaftStep) -> Vec<String> {
    let before = &step.before;
    let after = &step.after;
    let vote = (before.vote != after.vote).then(|| {
        format!(
            "votedFor {} → {}",
            vote_of(before.vote),
            vote_of(after.vote)
        )
    });
    let matched = step.progress_after.iter().filter_map(|now| {
        let peer = now.peer();
        let earlier = step.progress(now.peer()).0?;
        change(
            &format!("matchIndex[{peer}]"),
            earlier.match_index(),
            now.match_index(),
        )
    });
    let own = [
        change("currentTerm", before.term, after.term),
        vote,
        change("lastIndex", before.last_index(), after.last_index()),
        change("commitIndex", before.commit, after.commit),
    ];
    own.into_iter().flatten().chain(matched).collect()
}
