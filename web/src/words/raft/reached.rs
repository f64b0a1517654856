//! Which changed rules a node comes to in a step.

use glassraft_core::base::{Role, TimerKind};
use glassraft_core::systems::raft::{RuleChange, RuleChanges};
use glassraft_core::trace::{NodeFrame, RaftStep, RaftTrigger};
use glassraft_core::world::{MessageKind, Packet, PeerProgress};
use glassraft_raft::{RaftContents, answers_snapshot, configuration_of};
use glassraft_world::Ruling;

pub(super) fn reached(step: &RaftStep) -> RuleChanges {
    let input = Input::of(step);
    step.changes
        .iter()
        .filter(|change| input.reaches(*change))
        .collect()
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
        let has_timed_out = step.trigger == RaftTrigger::Timeout(TimerKind::Election);
        let is_told = matches!(step.trigger, RaftTrigger::Action(_));
        let stands = has_timed_out || is_told && after.role() == Some(Role::Candidate);
        let has_reset = !led && after.election_timer != before.election_timer;
        match change {
            C::AcceptOldLeader => is_old && self.has(Append, |_| true),
            C::SkipPrevLogTerm | C::SkipLogCheck | C::AppendAtEnd => checks_log,
            C::SkipHeartbeatCheck => checks_log && self.has(Append, |it| it.entries == 0),
            C::AcknowledgeWholeLog if led => {
                self.has(AppendResponse, |reply| !reply.reject) || accepts(&|_| true)
            }
            C::TruncateAlways | C::AcknowledgeWholeLog => accepts(&|_| true),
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
            | C::VoteByTermAndLength
            | C::VoteForBetterLogOnly => is_asked && (vote.is_none() || has_voted_for_it),
            C::KeepLeading | C::LeadInNewTerm => led && is_later,
            C::KeepVoteInNewTerm => is_later && before.vote.is_some(),
            C::ApplyUncommitted => after.applied > before.applied && !leads,
            C::ForgetVote
            | C::ForgetTerm
            | C::ForgetLog
            | C::ForgetLastEntry
            | C::KeepCommitIndex
            | C::TermFromLog
            | C::SaveVoteBeforeTerm
            | C::KeepLastApplied
            | C::ApplyTwice => before.role().is_none() || after.role().is_none(),
            C::ResetTimerOnAnyMessage => {
                has_reset && self.packet.is_some() && !checks_log && (is_refused || !is_asked)
            }
            C::ResetTimerOnRefusedVote => {
                has_reset && is_refused && self.has(VoteRequest, |_| true)
            }
            C::ShortTimeout | C::FixedTimeout => has_timed_out,
            C::StandInSameTerm | C::StandOnce | C::SkipOwnVotedFor | C::ClaimCurrentTerm => stands,
            C::NoSelfVote => stands || was_candidate && self.has(VoteResponse, |_| true),
            C::WinWithFewerVotes
            | C::CountOldVotes
            | C::CountDuplicateVotes
            | C::CountRefusals
            | C::KeepCountedVotes => {
                was_candidate && (leads || self.has(VoteResponse, |_| !is_later))
            }
            C::IgnoreNewLeader => was_candidate && checks_log && !is_later,
            C::ClearVoteOnHeartbeat | C::ClearVoteAsCandidate => {
                checks_log && vote.is_some() && after.vote.is_none()
            }
            C::ClearVoteAsLeader => led && is_asked && !is_later,
            C::LowerTerm => self.packet.is_some() && after.term < before.term,
            C::MatchFromRejection => {
                checks_log && is_refused
                    || led && term == before.term && self.has(AppendResponse, |reply| reply.reject)
            }
            C::LowerCommitIndex => checks_log && after.commit < before.commit,
            C::ResetTimerOnOldLeader => has_reset && is_old && self.has(Append, |_| true),
            C::KeepTimerOnVote | C::VoteUnsynced => is_asked && !is_refused,
            C::KeepTimerOnRejection => checks_log && is_refused,
            C::DeleteBeforeWriting => {
                after.role().is_none()
                    || accepts(&|request| u64::from(request.index) < before.last_index())
            }
            C::ForgetLastIncludedTerm => {
                (stands || is_asked) && before.log.is_empty() && before.snapshot_index > 0
            }
            _ => self.reaches_as_leader(change),
        }
    }

    fn reaches_as_leader(&self, change: RuleChange) -> bool {
        use MessageKind::{AppendResponse, VoteResponse};
        use RuleChange as C;
        let (step, before, after) = (self.step, &self.step.before, &self.step.after);
        let term = self.packet.map_or(before.term, |packet| packet.term.into());
        let [led, leads] = [before, after].map(|own| own.role() == Some(Role::Leader));
        let was_candidate = before.role() == Some(Role::Candidate);
        let is_acknowledged = led && self.has(AppendResponse, |it| !it.reject);
        let matched = |all: &[PeerProgress]| all.iter().map(PeerProgress::match_index).sum::<u64>();
        let has_counted = led && matched(&step.progress_after) > matched(&step.progress_before);
        let has_committed = leads && after.commit > before.commit;
        match change {
            C::NoHeartbeats | C::NextIndexFromStart | C::MatchIndexFromEnd | C::KeepMatchIndex => {
                leads && !led
            }
            C::KeepNextIndex => {
                leads && !led
                    || was_candidate && after.role().is_none() && self.has(VoteResponse, |_| true)
            }
            C::IgnoreTermInReply => {
                term > before.term
                    && (self.has(AppendResponse, |_| true) || self.has(VoteResponse, |_| true))
            }
            C::AnswerEarly | C::AnswerByIndex | C::SendWithHeartbeats => {
                led && leads && after.last_index() > before.last_index()
            }
            C::MatchOwnLastIndex | C::MatchFromNextIndex | C::LowerMatchIndex => {
                is_acknowledged && term == before.term
            }
            C::CountOldAcknowledgements => is_acknowledged && term < before.term,
            C::NeverBackUp | C::BackUpAgain => {
                led && term == before.term && self.has(AppendResponse, |it| it.reject)
            }
            C::CommitWithFewerReplicas
            | C::WaitForAllReplicas
            | C::StopAtOlderTerm
            | C::CommitMostFrequent => has_counted || has_committed,
            C::CommitByCounting => has_committed,
            C::CountOldMembersOnly | C::CountNewMembersOnly => {
                !before.configuration.outgoing.is_empty()
                    && (has_counted
                        || has_committed
                        || leads && !led
                        || was_candidate && self.has(VoteResponse, |_| true)
                        || self.has_query())
            }
            C::CountRemovedLeader => {
                (has_counted || has_committed) && !after.configuration.is_voter(step.node)
            }
            C::MatchEndAfterSnapshot | C::IgnoreSnapshotReply => {
                is_acknowledged && self.has(AppendResponse, answers_snapshot)
            }
            _ => self.reaches_in_later_sections(change),
        }
    }

    fn has_query(&self) -> bool {
        [
            Ruling::QueryReceived,
            Ruling::QueryConfirmed,
            Ruling::QueryAnswered,
        ]
        .iter()
        .any(|ruling| self.step.rulings.contains(ruling))
    }

    fn reaches_in_later_sections(&self, change: RuleChange) -> bool {
        use RuleChange as C;
        let (step, before, after) = (self.step, &self.step.before, &self.step.after);
        let is_ruled = |ruling| step.rulings.contains(&ruling);
        let starts = before.role().is_none();
        let is_configured = step
            .written
            .iter()
            .any(|entry| configuration_of(entry).is_some());
        let begins_change = is_configured && matches!(step.trigger, RaftTrigger::Action(_));
        let is_offered = self.has(MessageKind::Snapshot, |packet| {
            u64::from(packet.term) >= before.term
        });
        let used_from = |node: &NodeFrame| {
            node.raft_contents()
                .map_or(0, RaftContents::configuration_index)
        };
        match change {
            C::ReadBeforeOwnCommit | C::ReadWithoutConfirmation | C::CountEarlierHeartbeats => {
                self.has_query()
            }
            C::SwitchDirectly | C::ChangeBeforeOwnCommit | C::OverlapChanges => begins_change,
            C::LeaveJointEarly => is_ruled(Ruling::JointCommitted),
            C::UseCommittedConfiguration => {
                is_configured || starts || before.configuration != after.configuration
            }
            C::KeepOverwrittenConfiguration => step
                .written
                .first()
                .is_some_and(|entry| entry.index() <= used_from(before)),
            C::ForgetConfiguration => starts,
            C::ResignBeforeCommit => is_ruled(Ruling::Resigned),
            C::HearRemovedNodes => self.has(MessageKind::VoteRequest, |packet| {
                !before.configuration.is_voter(packet.from)
            }),
            C::SnapshotWithoutSessions
            | C::SnapshotWithoutConfiguration
            | C::SnapshotWithCurrentTerm
            | C::SnapshotUncommitted => {
                is_ruled(Ruling::SnapshotTaken)
                    || is_ruled(Ruling::SnapshotInterrupted) && !is_offered
            }
            C::SnapshotFromOldLeader => !is_offered && self.has(MessageKind::Snapshot, |_| true),
            C::ShortenBeforeSaving => after.snapshot_index > before.snapshot_index,
            C::KeepLogOnSnapshot if before.snapshot_index >= before.first_index => is_offered,
            // A snapshot that is handled in the correct way leaves a ruling.
            C::DiscardLogOnSnapshot
            | C::KeepLogOnSnapshot
            | C::KeepTailOnSnapshot
            | C::InstallOldSnapshot => is_offered && step.rulings.is_empty(),
            C::SkipSnapshotState => {
                is_offered && after.applied > before.applied || starts && after.snapshot_index > 0
            }
            C::ConflictInSnapshot | C::AppendCompactedAgain => is_ruled(Ruling::PrefixCompacted),
            // The others act between the steps of Raft, or in the state machine.
            _ => false,
        }
    }
}
