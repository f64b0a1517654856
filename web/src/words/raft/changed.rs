//! Steps in which a node comes to a rule that the user has changed.
//!
//! The reasons of Figure 2 do not hold for such a step, so it shows no check, and only tells what the node has done.

use glassraft_core::base::{Role, TimerKind};
use glassraft_core::systems::raft::{RuleChange, RuleChanges};
use glassraft_core::trace::{RaftStep, RaftTrigger};
use glassraft_core::world::{MessageKind, Packet, PeerProgress};

use crate::texts::{Phrase, changes, phrase, raft_rules, told};

use super::reasoning::{Check, Note, Reasoning, change, entries, vote_of};
use super::rule::Rule;

/// `None` if no change has had a say in the step.
pub(super) fn explain(step: &RaftStep, title: &Phrase) -> Option<Reasoning> {
    let input = Input::of(step);
    let reached = step.changes.iter().filter(|it| input.reaches(*it));
    let changed: RuleChanges = reached.collect();
    let rule = changed.iter().find_map(|it| Rule::of_paper(it.rule()))?;
    let descriptions = changed
        .iter()
        .map(|it| Phrase::from(told(&it.description())));
    let sentences = [reaction(step), effect(step, changed)];
    let told_so_far = sentences.into_iter().flatten().reduce(Phrase::then);
    let values = values(step);
    Some(Reasoning {
        title: title.clone(),
        checks: vec![Check { rule, values }],
        deciding: Some(rule),
        sentence: told_so_far.unwrap_or_else(|| raft_rules::title_as_sentence(title.clone())),
        note: descriptions.reduce(Phrase::then).map(Note::Broken),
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

/// What a step begins with, as far as it decides which rules the node comes to.
struct Input<'a> {
    step: &'a RaftStep,
    packet: Option<&'a Packet>,
}

impl<'a> Input<'a> {
    fn of(step: &'a RaftStep) -> Self {
        let packet = step.received().map(|message| &message.packet);
        Self { step, packet }
    }

    fn has(&self, kind: MessageKind, condition: impl Fn(&Packet) -> bool) -> bool {
        self.packet
            .is_some_and(|it| it.kind == kind && condition(it))
    }

    fn reaches(&self, change: RuleChange) -> bool {
        use MessageKind::{Append, AppendResponse, VoteRequest, VoteResponse};
        use RuleChange as C;
        let (step, before, after) = (self.step, &self.step.before, &self.step.after);
        let term = self.packet.map_or(before.term, |it| it.term.into());
        let (is_old, is_later) = (term < before.term, term > before.term);
        let [led, leads] = [before, after].map(|it| it.role() == Some(Role::Leader));
        let was_candidate = before.role() == Some(Role::Candidate);
        let is_refused = step.reply().is_some_and(|reply| reply.packet.reject);
        let checks_log = !is_old && self.has(Append, |_| true);
        let accepts =
            |condition: &dyn Fn(&Packet) -> bool| !is_refused && self.has(Append, condition);
        let is_asked = !is_old && self.has(VoteRequest, |_| true);
        let vote = before.vote.filter(|_| !is_later);
        let has_voted_for_it = self.has(VoteRequest, |it| vote == Some(it.from));
        let is_acknowledged = led && self.has(AppendResponse, |it| !it.reject);
        let has_timed_out = step.trigger == RaftTrigger::Timeout(TimerKind::Election);
        let is_told = matches!(step.trigger, RaftTrigger::Action(_));
        let stands = has_timed_out || is_told && after.role() == Some(Role::Candidate);
        let matched = |all: &[PeerProgress]| all.iter().map(PeerProgress::match_index).sum::<u64>();
        let has_counted = led && matched(&step.progress_after) > matched(&step.progress_before);
        let has_committed = leads && after.commit > before.commit;
        let has_reset = !led && after.election_timer != before.election_timer;
        match change {
            C::AcceptOldLeader => is_old && self.has(Append, |_| true),
            C::SkipPrevLogTerm | C::SkipLogCheck | C::AppendAtEnd => checks_log,
            C::SkipHeartbeatCheck => checks_log && self.has(Append, |it| it.entries == 0),
            C::TruncateAlways => accepts(&|_| true),
            C::TruncateNever | C::KeepTail | C::AppendAgain | C::AcknowledgeUnsynced => {
                accepts(&|it| it.entries > 0)
            }
            C::TakeLeaderCommit | C::CommitToEndOfLog => {
                accepts(&|it| u64::from(it.commit) > before.commit)
            }
            C::CommitOnRejection => is_refused && after.commit > before.commit,
            C::VoteInOldTerm => is_old && self.has(VoteRequest, |_| true),
            C::VoteTwice => is_asked && vote.is_some(),
            C::RefuseRepeatedRequest => is_asked && has_voted_for_it,
            C::VoteForAnyLog
            | C::VoteForLongestLog
            | C::VoteByLastTerm
            | C::VoteForBetterLogOnly => is_asked && (vote.is_none() || has_voted_for_it),
            C::KeepLeading | C::LeadInNewTerm => led && is_later,
            C::KeepVoteInNewTerm => is_later && before.vote.is_some(),
            C::ApplyUncommitted => after.applied > before.applied && !leads,
            C::ForgetVote
            | C::ForgetTerm
            | C::ForgetLog
            | C::ForgetLastEntry
            | C::KeepCommitIndex
            | C::ApplyTwice => before.role().is_none() || after.role().is_none(),
            C::ResetTimerOnAnyMessage => {
                has_reset && self.packet.is_some() && !checks_log && (is_refused || !is_asked)
            }
            C::ResetTimerOnRefusedVote => {
                has_reset && is_refused && self.has(VoteRequest, |_| true)
            }
            C::ShortTimeout | C::FixedTimeout => has_timed_out,
            C::StandInSameTerm | C::StandOnce => stands,
            C::NoSelfVote => stands || was_candidate && self.has(VoteResponse, |_| true),
            C::WinWithFewerVotes | C::CountOldVotes => {
                was_candidate && (leads || self.has(VoteResponse, |_| !is_later))
            }
            C::IgnoreNewLeader => was_candidate && checks_log && !is_later,
            C::NoHeartbeats | C::NextIndexFromStart | C::MatchIndexFromEnd => leads && !led,
            C::AnswerEarly | C::AnswerByIndex | C::SendWithHeartbeats => {
                led && leads && after.last_index() > before.last_index()
            }
            C::MatchOwnLastIndex | C::MatchFromNextIndex => is_acknowledged && term == before.term,
            C::CountOldAcknowledgements => is_acknowledged && is_old,
            C::NeverBackUp => {
                led && term == before.term && self.has(AppendResponse, |it| it.reject)
            }
            C::CommitWithFewerReplicas | C::WaitForAllReplicas | C::StopAtOlderTerm => {
                has_counted || has_committed
            }
            C::CommitByCounting => has_committed,
            // The others act between the steps of Raft, or in the state machine.
            _ => false,
        }
    }
}

/// How the node has dealt with a message.
fn reaction(step: &RaftStep) -> Option<Phrase> {
    let (node, packet) = (step.node, step.received()?.packet);
    if step.after.role().is_none() && !step.before.machine.disk_full {
        return Some(changes::halts(node));
    }
    let is_silent = step.sent.is_empty() && step.waiting.is_empty();
    if is_silent && (&step.before, &step.progress_before) == (&step.after, &step.progress_after) {
        return Some(phrase!(changes::Ignores, node, from = packet.from));
    }
    let (from, agrees) = (packet.from, !step.reply()?.packet.reject);
    Some(match packet.kind {
        MessageKind::VoteRequest if agrees => {
            phrase!(
                changes::Votes,
                node,
                candidate = from,
                term = step.after.term
            )
        }
        MessageKind::VoteRequest => {
            raft_rules::title_as_sentence(phrase!(raft_rules::Refuses, pre = false, node, from))
        }
        _ => phrase!(changes::Answers, node, from, accepts = agrees),
    })
}

/// The most important thing that the step has changed.
fn effect(step: &RaftStep, changed: RuleChanges) -> Option<Phrase> {
    let (node, before, after, term) = (step.node, &step.before, &step.after, step.after.term);
    let (was_last, last) = (before.last_index(), after.last_index());
    let differs =
        (1..=was_last.max(last)).find(|index| before.entry(*index) != after.entry(*index));
    let is_new = (before.role(), before.term) != (after.role(), term);
    let is_about_timer = changed
        .iter()
        .any(|it| Rule::of_paper(it.rule()) == Some(Rule::Timeout));
    Some(match (after.role(), differs) {
        (Some(Role::Leader), _) if is_new => phrase!(changes::Leads, node, term),
        (Some(Role::Candidate), _) if is_new => phrase!(changes::Stands, node, term),
        _ if after.commit > before.commit => {
            let entries = entries(&(before.commit + 1..=after.commit));
            phrase!(changes::Commits, node, entries)
        }
        _ if after.applied > before.applied => {
            let entries = entries(&(before.applied + 1..=after.applied));
            phrase!(raft_rules::Applies, node, entries)
        }
        (_, Some(first)) if first > last => {
            phrase!(
                changes::Deletes,
                node,
                entries = entries(&(first..=was_last))
            )
        }
        (Some(_), Some(first)) => {
            phrase!(changes::Writes, node, entries = entries(&(first..=last)))
        }
        _ if before.vote.is_some() && after.vote.is_none() && term <= before.term => {
            changes::forgets(node)
        }
        (Some(_), _) if is_about_timer && step.received().is_some() => changes::resets(node),
        _ => return None,
    })
}

fn values(step: &RaftStep) -> Vec<String> {
    let (before, after) = (&step.before, &step.after);
    let vote = (before.vote != after.vote).then(|| {
        format!(
            "votedFor {} → {}",
            vote_of(before.vote),
            vote_of(after.vote)
        )
    });
    let matched = step.progress_after.iter().filter_map(|now| {
        let (peer, earlier) = (now.peer(), step.progress(now.peer()).0?);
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
