//! The way of a message through a node with changed rules.

use glassraft_base::{NodeId, Role};
use glassraft_world::NodeEvent;
use glassraft_world::orders::RuleChange::{
    AcceptOldLeader, CountOldAcknowledgements, CountOldVotes, HearRemovedNodes, IgnoreTermInReply,
    KeepLeading, KeepTimerOnVote, KeepVoteInNewTerm, LeadInNewTerm, LowerTerm,
    ResetTimerOnAnyMessage, ResetTimerOnOldLeader, ResetTimerOnRefusedVote, SnapshotFromOldLeader,
    VoteInOldTerm,
};

use super::{election, follower, leader};
use crate::adjusted::{Adjusted, Decision};
use crate::machine::Machine;
use crate::rpc::{Body, Rpc};
use crate::server::{Host, Server};
use crate::settings::Settings;

impl Server {
    /// Takes the place of [`Adjusted::receive`] while any rule is changed.
    pub(crate) fn receive_changed(
        &mut self,
        from: NodeId,
        rpc: Rpc,
        host: &mut Host<'_>,
    ) -> Decision {
        if let Some(rejection) = self.conflict_in_snapshot(&rpc, host) {
            return rejection;
        }
        let settings = self.machine.settings;
        let asks_for_vote = matches!(rpc.body, Body::RequestVote { .. });
        if asks_for_vote && !self.raft.configuration().is_voter(from) {
            self.raft.reach(&[HearRemovedNodes]);
        }
        let commit_index = self.raft.commit_index();
        let had_led = self.is_leader();
        let is_from_old_leader =
            matches!(rpc.body, Body::AppendEntries { .. }) && rpc.term < self.raft.term();
        // A leader can step down for this message, or resign after it.
        leader::keep_progress(&mut self.raft, &self.machine);
        let decided = receive(&mut self.raft, &self.machine, from, rpc);
        leader::keep_progress(&mut self.raft, &self.machine);
        if self.raft.role() != Role::Candidate {
            self.raft.leftovers.repeated_votes = 0;
        }
        let is_within_log = self.raft.commit_index() <= self.raft.last_index()
            && !leader::would_send_beyond_log(&self.raft, &self.machine);
        let mut decision = match decided {
            Some(decision) if is_within_log => decision,
            _ => {
                self.get_stuck(commit_index, host);
                return Decision::default();
            }
        };
        decision.resets_timer &= !(settings.breaks(KeepTimerOnVote) && asks_for_vote);
        // A deposed leader starts its timer in any case.
        let is_extra_reset = !decision.resets_timer && !had_led && self.timer_runs();
        for (change, applies) in [
            (ResetTimerOnAnyMessage, from != self.machine.node),
            (ResetTimerOnRefusedVote, asks_for_vote),
            (ResetTimerOnOldLeader, is_from_old_leader),
        ] {
            if applies && settings.breaks(change) && !self.is_leader() {
                decision.resets_timer = true;
                if is_extra_reset {
                    self.raft.reach(&[change]);
                }
            }
        }
        decision
    }

    /// Before it halts, a node writes its log and applies what it can, so that the damage can be seen.
    fn get_stuck(&mut self, earlier_commit_index: u64, host: &mut Host<'_>) {
        let reached = self.raft.commit_index().min(self.raft.last_index());
        self.raft
            .set_commit_index(reached.max(earlier_commit_index));
        self.persist_and_apply(host);
        if self.raft.log().is_writing() {
            let through = self.raft.on_synced(usize::MAX, false);
            host.emit(NodeEvent::Synced { through });
        }
        self.changed.is_stuck = true;
    }
}

/// Handles a message by the changed rules. `None` if the log would have a gap.
fn receive(raft: &mut Adjusted, machine: &Machine, from: NodeId, mut rpc: Rpc) -> Option<Decision> {
    let settings = machine.settings;
    if rpc.term > raft.term() && !on_higher_term(raft, &rpc) {
        return Some(Decision::default());
    }
    if rpc.term < raft.term() {
        let is_refusal = matches!(
            rpc.body,
            Body::Vote { is_granted: false }
                | Body::Rejected { .. }
                | Body::Installed {
                    is_refused: true,
                    ..
                }
        );
        if is_refusal && raft.reaches(LowerTerm) {
            raft.follow_in(rpc.term);
            return Some(Decision::default());
        }
        raft.reach(match rpc.body {
            Body::AppendEntries { .. } => &[AcceptOldLeader],
            Body::RequestVote { .. } => &[VoteInOldTerm],
            Body::InstallSnapshot(_) => &[SnapshotFromOldLeader],
            Body::Accepted { .. } if raft.role() == Role::Leader => &[CountOldAcknowledgements],
            _ => &[],
        });
        if !passes_for_current(&rpc.body, raft.role(), settings) {
            return Some(raft.receive(from, rpc, settings));
        }
        rpc.term = raft.term();
    }
    Some(match rpc.body {
        Body::AppendEntries { .. } => follower::on_append_entries(raft, from, rpc, settings)?,
        Body::RequestVote { .. } => election::on_request_vote(raft, from, rpc, settings),
        Body::Vote { .. } => election::on_vote(raft, machine, from, rpc),
        Body::InstallSnapshot(_) => raft.receive(from, rpc, settings),
        Body::Accepted { .. } | Body::Rejected { .. } | Body::Installed { .. } => {
            leader::on_reply(raft, machine, from, rpc)
        }
    })
}

/// Deals with the term of a message. Returns whether the node goes on to handle the message itself.
fn on_higher_term(raft: &mut Adjusted, rpc: &Rpc) -> bool {
    let leads = raft.role() == Role::Leader;
    let is_request = matches!(
        rpc.body,
        Body::RequestVote { .. } | Body::AppendEntries { .. } | Body::InstallSnapshot(_)
    );
    if leads && raft.reaches(KeepLeading) || !is_request && raft.reaches(IgnoreTermInReply) {
        return false;
    }
    if leads && raft.reaches(LeadInNewTerm) {
        raft.set_term(rpc.term);
        // Such a rejection says nothing about the follower's log.
        return !matches!(rpc.body, Body::Rejected { .. });
    }
    let vote = raft.vote();
    raft.follow_in(rpc.term);
    if vote.is_some() && raft.reaches(KeepVoteInNewTerm) {
        raft.set_vote(vote);
    }
    true
}

/// Whether a node overlooks that a message is from an earlier term.
pub(crate) fn passes_for_current<E, S>(body: &Body<E, S>, role: Role, settings: Settings) -> bool {
    match body {
        Body::AppendEntries { .. } => settings.breaks(AcceptOldLeader) && role != Role::Leader,
        Body::RequestVote { .. } => settings.breaks(VoteInOldTerm),
        Body::Vote { .. } => settings.breaks(CountOldVotes),
        Body::Accepted { .. } => settings.breaks(CountOldAcknowledgements),
        Body::InstallSnapshot(_) => settings.breaks(SnapshotFromOldLeader) && role != Role::Leader,
        Body::Rejected { .. } | Body::Installed { .. } => false,
    }
}
