//! The changes of timers, candidates and voters.

use glassraft_base::{NodeId, Role};
use glassraft_world::orders::RuleChange::{
    self, ClaimCurrentTerm, ClearVoteAsLeader, CountDuplicateVotes, CountOldVotes, CountRefusals,
    FixedTimeout, ForgetTerm, KeepCountedVotes, KeepTimerOnVote, LowerTerm, NoHeartbeats,
    NoSelfVote, RefuseRepeatedRequest, ShortTimeout, SkipOwnVotedFor, StandInSameTerm, StandOnce,
    TermFromLog, VoteByLastTerm, VoteByTermAndLength, VoteForAnyLog, VoteForBetterLogOnly,
    VoteForLongestLog, VoteTwice, VoteUnsynced, WinWithFewerVotes,
};
use glassraft_world::orders::Setting;

use super::leader;
use crate::adjusted::{Adjusted, Decision};
use crate::configuration::voter_sets;
use crate::machine::Machine;
use crate::rpc::{Body, Rpc};
use crate::settings::Settings;

/// The rule changes that apply when a node's election timer expires.
pub(crate) const AT_TIMEOUT: &[RuleChange] = &[ShortTimeout, FixedTimeout];

/// The settings as the timer of a node in this role obeys them.
pub(crate) fn timer_settings(settings: Settings, role: Role) -> Settings {
    match role {
        Role::Candidate if settings.breaks(StandOnce) => settings.with(Setting::Timers(false)),
        Role::Leader if settings.breaks(NoHeartbeats) => settings.with(Setting::Sending(false)),
        _ => settings,
    }
}

/// Whether a follower or a candidate would time out if the timers ran.
pub(crate) fn may_time_out(settings: Settings, role: Role) -> bool {
    timer_settings(settings.with(Setting::Timers(true)), role).timers()
}

/// Whether a node's term can fall, or a node can stand in a term that it is already in.
pub(crate) fn reuses_terms(settings: Settings) -> bool {
    [ForgetTerm, StandInSameTerm, LowerTerm, TermFromLog]
        .into_iter()
        .any(|change| settings.breaks(change))
}

/// Whether an election timer has to start again, because other rules apply to it from now on.
pub(crate) fn changes_timer(before: Settings, after: Settings) -> bool {
    let differs = |change| before.breaks(change) != after.breaks(change);
    [ShortTimeout, FixedTimeout, StandOnce]
        .into_iter()
        .any(differs)
}

/// The election timeout in ticks under the changed rules, for a node that has drawn `drawn` ticks.
pub(crate) fn election_timeout(drawn: u32, machine: &Machine) -> u32 {
    let is_fixed = machine.settings.breaks(FixedTimeout);
    let ticks = if is_fixed {
        machine.election_ticks
    } else {
        drawn
    };
    if machine.settings.breaks(ShortTimeout) {
        (ticks / 10).max(1)
    } else {
        ticks
    }
}

/// [`Adjusted::start_election`], with the changed rules.
pub(crate) fn start_election(raft: &mut Adjusted, settings: Settings) -> Option<Rpc> {
    raft.reach(&[StandOnce, ClaimCurrentTerm]);
    raft.reach_last_term();
    // A node that is alone wins once it has written its new term, so it needs one.
    if raft.reaches(StandInSameTerm) && raft.term() > 0 && !raft.is_alone() {
        raft.set_term(raft.term() - 1);
    }
    let keeps_votes = settings.breaks(KeepCountedVotes) && raft.role() == Role::Candidate;
    let kept = keeps_votes.then(|| raft.counted_votes());
    raft.leftovers.repeated_votes = 0;
    let mut request = raft.start_election();
    if let Some(Body::RequestVote { last_log_term, .. }) = request.as_mut().map(|rpc| &mut rpc.body)
    {
        if settings.breaks(ClaimCurrentTerm) {
            *last_log_term = raft.term();
        } else if raft.has_lost_last_term() {
            *last_log_term = 0;
        }
    }
    if raft.reaches(NoSelfVote) {
        raft.forget_votes();
    }
    for voter in kept.into_iter().flatten() {
        raft.count_vote(voter);
    }
    if raft.reaches(SkipOwnVotedFor) {
        raft.set_vote(None);
    }
    request
}

/// Whether a candidate's own vote may be all that it needs, although it is no majority.
pub(crate) fn may_win_alone(machine: &Machine) -> bool {
    machine.settings.breaks(WinWithFewerVotes)
}

/// Handles a RequestVote of the node's own term.
pub(super) fn on_request_vote(
    raft: &mut Adjusted,
    from: NodeId,
    mut rpc: Rpc,
    settings: Settings,
) -> Decision {
    if raft.role() == Role::Leader && raft.reaches(ClearVoteAsLeader) {
        raft.follow_in(rpc.term);
        raft.set_vote(None);
    }
    let vote = raft.vote();
    let mut is_refused = vote == Some(from) && raft.reaches(RefuseRepeatedRequest);
    let votes_again = vote.is_some() && raft.reaches(VoteTwice) && raft.role() == Role::Follower;
    if votes_again || vote.is_none_or(|candidate| candidate == from) {
        raft.reach(&[
            VoteForAnyLog,
            VoteForLongestLog,
            VoteByLastTerm,
            VoteForBetterLogOnly,
            VoteByTermAndLength,
        ]);
    }
    raft.reach_last_term();
    if let Body::RequestVote {
        last_log_index,
        last_log_term,
    } = &mut rpc.body
        && let Some(passes) = compare_logs((*last_log_term, *last_log_index), raft, settings)
    {
        is_refused |= !passes;
        // The crate's own comparison must not object.
        *last_log_term = u64::MAX;
    }
    if is_refused {
        return raft.refuse(Body::Vote { is_granted: false });
    }
    if votes_again {
        raft.set_vote(None);
    }
    let decision = raft.receive(from, rpc, settings);
    raft.set_vote(raft.vote().or(vote));
    if let Some(Body::Vote { is_granted: true }) = decision.reply.as_ref().map(|reply| &reply.body)
    {
        raft.reach(&[KeepTimerOnVote, VoteUnsynced]);
    }
    decision
}

/// Whether a candidate's last term and index pass every changed comparison; `None` if none is changed.
fn compare_logs(candidate: (u64, u64), raft: &Adjusted, settings: Settings) -> Option<bool> {
    let last_term = if raft.has_lost_last_term() {
        None
    } else {
        raft.log().term_at(raft.last_index())
    };
    let own = (last_term.unwrap_or(0), raft.last_index());
    let comparisons = [
        (VoteForAnyLog, true),
        (VoteForLongestLog, candidate.1 >= own.1),
        (VoteByLastTerm, candidate.0 >= own.0),
        (VoteForBetterLogOnly, candidate > own),
        (
            VoteByTermAndLength,
            candidate.0 >= own.0 && candidate.1 >= own.1,
        ),
    ];
    let results = comparisons
        .into_iter()
        .filter_map(|(change, passes)| settings.breaks(change).then_some(passes));
    results
        .reduce(|all, passes| all && passes)
        .or(raft.has_lost_last_term().then_some(candidate >= own))
}

/// Handles a voter's reply of the node's own term.
pub(super) fn on_vote(
    raft: &mut Adjusted,
    machine: &Machine,
    from: NodeId,
    mut rpc: Rpc,
) -> Decision {
    let settings = machine.settings;
    if raft.role() == Role::Candidate {
        raft.reach(&[
            NoSelfVote,
            WinWithFewerVotes,
            CountOldVotes,
            CountDuplicateVotes,
            CountRefusals,
            KeepCountedVotes,
        ]);
        raft.reach_majorities();
    }
    if settings.breaks(CountRefusals) {
        rpc.body = Body::Vote { is_granted: true };
    }
    let counts = matches!(rpc.body, Body::Vote { is_granted: true })
        && raft.role() == Role::Candidate
        && !raft.is_writing()
        && !(from == machine.node && settings.breaks(NoSelfVote));
    if !counts {
        return Decision::default();
    }
    let last_index = raft.last_index();
    if settings.breaks(CountDuplicateVotes) && from != machine.node && raft.has_vote_of(from) {
        raft.leftovers.repeated_votes += 1;
    }
    let unearned = raft.leftovers.repeated_votes + usize::from(settings.breaks(WinWithFewerVotes));
    let is_enough = |voters: &[NodeId]| {
        let granted = voters
            .iter()
            .filter(|voter| **voter == from || raft.has_vote_of(**voter));
        granted.count() + unearned > voters.len() / 2
    };
    if unearned > 0 && voter_sets(&raft.deciding_members()).all(is_enough) {
        for voter in NodeId::first(machine.nodes) {
            raft.count_vote(voter);
        }
    }
    let decision = raft.receive(from, rpc, settings);
    if raft.role() == Role::Leader {
        leader::take_office(raft, machine, last_index);
    }
    decision
}
