//! The changes of what a leader sends, believes and commits.

use glassraft_base::{NodeId, Role};
use glassraft_world::orders::RuleChange::{
    AcknowledgeWholeLog, AnswerByIndex, AnswerEarly, BackUpAgain, CommitByCounting,
    CommitMostFrequent, CommitWithFewerReplicas, CountRemovedLeader, IgnoreSnapshotReply,
    KeepMatchIndex, KeepNextIndex, LowerMatchIndex, MatchEndAfterSnapshot, MatchFromNextIndex,
    MatchFromRejection, MatchIndexFromEnd, MatchOwnLastIndex, NeverBackUp, NextIndexFromStart,
    NoHeartbeats, SendWithHeartbeats, StopAtOlderTerm, WaitForAllReplicas,
};
use glassraft_world::orders::Setting;

use crate::adjusted::{Adjusted, Decision};
use crate::configuration::voter_sets;
use crate::machine::Machine;
use crate::replication::Occasion;
use crate::rpc::{Body, Conflict, Rpc};
use crate::settings::Settings;

/// Initialises nextIndex and matchIndex for a node that has won with a log of this length.
pub(super) fn take_office(raft: &mut Adjusted, machine: &Machine, last_index: u64) {
    raft.reach(&[
        NoHeartbeats,
        NextIndexFromStart,
        MatchIndexFromEnd,
        KeepMatchIndex,
        KeepNextIndex,
    ]);
    let breaks = |change| machine.settings.breaks(change);
    let assumed = if breaks(NextIndexFromStart) {
        0
    } else {
        last_index
    };
    let matched = if breaks(MatchIndexFromEnd) {
        last_index
    } else {
        0
    };
    for follower in machine.peers() {
        raft.set_progress(follower, assumed + 1, matched);
    }
    for (follower, kept) in std::mem::take(&mut raft.leftovers.matched) {
        if breaks(KeepMatchIndex) {
            raft.set_progress(follower, assumed + 1, kept);
        }
    }
    for (follower, kept) in std::mem::take(&mut raft.leftovers.next) {
        if let Some(progress) = raft.progress(follower)
            && breaks(KeepNextIndex)
        {
            raft.set_progress(follower, kept, progress.match_index());
        }
    }
    commit(raft, machine, raft.commit_index());
}

/// Notes a leader's matchIndex and nextIndex, if they are to outlast its term.
pub(super) fn keep_progress(raft: &mut Adjusted, machine: &Machine) {
    if raft.role() != Role::Leader {
        return;
    }
    if machine.settings.breaks(KeepMatchIndex) {
        let all = machine
            .peers()
            .filter_map(|peer| Some((peer, raft.progress(peer)?.match_index())));
        raft.leftovers.matched = all.filter(|(_, index)| *index > 0).collect();
    }
    if machine.settings.breaks(KeepNextIndex) {
        let all = machine
            .peers()
            .filter_map(|peer| Some((peer, raft.progress(peer)?.next_index())));
        raft.leftovers.next = all.collect();
    }
}

/// Whether a leader has kept a nextIndex for which its log has no previous entry any more.
pub(super) fn would_send_beyond_log(raft: &Adjusted, machine: &Machine) -> bool {
    let mut all = machine.peers().filter_map(|peer| raft.progress(peer));
    machine.settings.breaks(KeepNextIndex)
        && all.any(|progress| progress.next_index() > raft.last_index() + 1)
}

impl Adjusted {
    /// Records the changed rules that apply after a leader has appended an entry: those about when to send it and when to respond.
    pub(crate) fn after_proposal(&mut self) {
        self.reach(&[SendWithHeartbeats, AnswerEarly, AnswerByIndex]);
    }
}

/// The occasion and the settings by which a leader decides whether to send.
pub(crate) fn sending(occasion: Occasion, settings: Settings) -> (Occasion, Settings) {
    let silent = settings.with(Setting::Sending(false));
    match occasion {
        Occasion::Elected if settings.breaks(NoHeartbeats) => (occasion, silent),
        Occasion::Idle if settings.breaks(SendWithHeartbeats) => (Occasion::Appended, settings),
        Occasion::Appended | Occasion::Replied { .. } if settings.breaks(SendWithHeartbeats) => {
            (occasion, silent)
        }
        _ => (occasion, settings),
    }
}

/// Handles a reply of the node's own term.
pub(super) fn on_reply(
    raft: &mut Adjusted,
    machine: &Machine,
    from: NodeId,
    mut rpc: Rpc,
) -> Decision {
    let settings = machine.settings;
    let commit_index = raft.commit_index();
    let Some(progress) = raft.progress(from) else {
        return Decision::default();
    };
    raft.reach(match rpc.body {
        Body::Accepted { .. } => &[
            MatchOwnLastIndex,
            MatchFromNextIndex,
            LowerMatchIndex,
            AcknowledgeWholeLog,
        ],
        Body::Installed {
            is_refused: false, ..
        } => &[MatchEndAfterSnapshot, IgnoreSnapshotReply],
        Body::Rejected { .. } => &[NeverBackUp, BackUpAgain, MatchFromRejection],
        _ => &[],
    });
    match &mut rpc.body {
        Body::Accepted { last_index, .. } if settings.breaks(MatchOwnLastIndex) => {
            *last_index = raft.last_index();
        }
        Body::Accepted {
            last_index,
            entries,
        } if settings.breaks(MatchFromNextIndex) => {
            let derived = progress.next_index() - 1 + *entries as u64;
            *last_index = derived.min(raft.last_index());
        }
        Body::Installed { last_index, .. } if settings.breaks(MatchEndAfterSnapshot) => {
            *last_index = raft.last_index();
        }
        Body::Installed { .. } if settings.breaks(IgnoreSnapshotReply) => {
            return Decision::default();
        }
        Body::Rejected { .. } if settings.breaks(NeverBackUp) => return Decision::default(),
        Body::Accepted { last_index, .. } if settings.breaks(AcknowledgeWholeLog) => {
            *last_index = raft.last_index().min(*last_index);
        }
        Body::Rejected { prev_log_index, .. } if settings.breaks(BackUpAgain) => {
            *prev_log_index = progress.next_index() - 1;
        }
        _ => {}
    }
    match rpc.body {
        Body::Accepted { last_index, .. }
            if settings.breaks(LowerMatchIndex)
                && last_index < progress.match_index().min(raft.last_index()) =>
        {
            raft.set_progress(from, last_index + 1, last_index);
        }
        Body::Rejected {
            conflict: Some(Conflict::TooShort { last_index }),
            ..
        } if settings.breaks(MatchFromRejection) => {
            raft.set_progress(
                from,
                progress.next_index(),
                last_index.min(raft.last_index()),
            );
        }
        _ => {}
    }
    let decision = raft.receive(from, rpc, settings);
    if match_index(raft, from) > progress.match_index() {
        reach_counting(raft, machine);
    }
    commit(raft, machine, commit_index);
    decision
}

/// [`Adjusted::on_synced`], with the changed rules.
pub(crate) fn on_synced(
    raft: &mut Adjusted,
    machine: &Machine,
    writes: usize,
    is_lie: bool,
) -> u64 {
    let commit_index = raft.commit_index();
    let matched = match_index(raft, machine.node);
    let through = raft.on_synced(writes, is_lie);
    if match_index(raft, machine.node) > matched {
        reach_counting(raft, machine);
    }
    commit(raft, machine, commit_index);
    through
}

fn match_index(raft: &Adjusted, node: NodeId) -> u64 {
    raft.progress(node)
        .map_or(0, |progress| progress.match_index())
}

/// Records the changed rules that apply when a leader counts the replicas of its entries.
fn reach_counting(raft: &mut Adjusted, machine: &Machine) {
    raft.reach(&[
        CommitWithFewerReplicas,
        WaitForAllReplicas,
        StopAtOlderTerm,
        CommitMostFrequent,
    ]);
    raft.reach_majorities();
    if !raft.configuration().is_voter(machine.node) {
        raft.reach(&[CountRemovedLeader]);
    }
}

/// Records the changed rules that apply when a node is about to report that its commitIndex has moved from `before`.
pub(crate) fn on_commit(raft: &mut Adjusted, machine: &Machine, before: u64) {
    raft.reach_committed_configuration(before);
    if raft.role() == Role::Leader {
        raft.reach(&[CommitByCounting]);
        reach_counting(raft, machine);
    }
}

/// If a rule for commits is changed, decides again how far a leader's commitIndex has risen from what it was `before`.
pub(crate) fn commit(raft: &mut Adjusted, machine: &Machine, before: u64) {
    let breaks = |change| machine.settings.breaks(change);
    let changes = [
        CommitWithFewerReplicas,
        WaitForAllReplicas,
        CommitByCounting,
        StopAtOlderTerm,
        CountRemovedLeader,
        CommitMostFrequent,
        MatchFromRejection,
        KeepMatchIndex,
    ];
    if !changes.into_iter().any(breaks) || raft.role() != Role::Leader {
        return;
    }
    let members = raft.deciding_members();
    let outsider =
        (breaks(CountRemovedLeader) && !members.is_voter(machine.node)).then_some(machine.node);
    let reached = voter_sets(&members).map(|voters| {
        let all = voters
            .iter()
            .chain(&outsider)
            .filter_map(|node| raft.progress(*node));
        let mut matched: Vec<u64> = all.map(|progress| progress.match_index()).collect();
        matched.sort();
        let replicas = if breaks(CommitWithFewerReplicas) {
            (voters.len() / 2).max(1)
        } else if breaks(WaitForAllReplicas) {
            voters.len()
        } else if breaks(CommitMostFrequent) {
            let groups = matched.chunk_by(u64::eq).rev();
            return groups
                .max_by_key(|group| group.len())
                .map_or(0, |group| group[0]);
        } else {
            voters.len() / 2 + 1
        };
        matched[matched.len() - replicas]
    });
    let replicated = before + 1..=reached.min().unwrap_or(0).min(raft.last_index());
    let is_own = |index: &u64| raft.log().term_at(*index) == Some(raft.term());
    let found = if breaks(CommitByCounting) {
        replicated.last()
    } else if breaks(StopAtOlderTerm) {
        replicated.take_while(is_own).last()
    } else {
        replicated.last().filter(is_own)
    };
    raft.set_commit_index(found.unwrap_or(before));
}
