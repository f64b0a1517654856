//! Elections, as voters and candidates see them.

use glassraft_base::{NodeId, Role, TimerKind};
use glassraft_raft::configuration_of;
use glassraft_run::RaftTrigger;
use glassraft_world::{MessageKind, Packet, RaftMessage, SystemKind};

use super::reasoning::{Note, Walk, change, compare, electorates, vote_of};
use super::remark::{Remark, remark};
use super::rule::Rule;
use super::state::both_majorities;
use crate::refusal::{Refusal, refusal};

/// With CheckQuorum, a node that knows a leader does not answer a candidate of a later term (thesis §4.2.3). The
/// paper's Raft does the same when its members change (§6).
pub(super) fn lease(walk: &mut Walk<'_>, message: &RaftMessage) -> Option<Remark> {
    let packet = &message.packet;
    let asks = matches!(
        packet.kind,
        MessageKind::VoteRequest | MessageKind::PreVoteRequest
    );
    let is_ignored = asks && !message.is_transfer && walk.step.reply().is_none();
    if !is_ignored {
        return None;
    }
    let leader = walk.before.leader?;
    let rule = if walk.is_paper() {
        Rule::Disregard
    } else {
        Rule::Lease
    };
    walk.decide(rule, [format!("leaderId {leader}")]);
    // In the paper's Raft, the deciding rule is that of §6 itself.
    if !walk.is_paper() {
        walk.adds_from("§6", Remark::NoteLease);
    }
    let node = walk.node;
    let from = packet.from;
    let request = packet.kind;
    Some(if leader == node {
        remark!(IgnoresAsLeader, node, from, name = request)
    } else {
        remark!(IgnoresCandidate, node, from, name = request, leader)
    })
}

/// A request for a vote or a pre-vote whose term is not earlier than the node's.
pub(super) fn vote(walk: &mut Walk<'_>, packet: &Packet) -> Option<Remark> {
    let is_granted = !walk.step.reply()?.packet.reject;
    let node = walk.node;
    let term = u64::from(packet.term);
    let from = packet.from;
    let pre = packet.kind == MessageKind::PreVoteRequest;
    let current = walk.before.term;
    let refuses = remark!(Refuses, pre, node, from);
    commit_by_vote(walk);
    if pre {
        walk.departs(Remark::NotePreVote);
    }
    let reason = refusal(walk.before, packet);
    let unspent = format!("votedFor {}", vote_of(None));
    match reason {
        Some(Refusal::Voted(vote)) => {
            let other = format!("votedFor {vote} ≠ candidateId {from}");
            walk.decide(Rule::OneVote, [other]);
            let own = vote == node;
            return Some(remark!(RefusesVoted, refuses, own, vote, term));
        }
        Some(Refusal::Follows(leader)) => {
            walk.pass(Rule::OneVote, [unspent]);
            walk.decide(Rule::KnownLeader, [format!("leaderId {leader}")]);
            if !walk.is_paper() {
                walk.adds(Remark::NoteKnownLeader);
            }
            return Some(remark!(RefusesLed, refuses, leader, term));
        }
        _ if pre && term > current => {
            let later = format!("term {term} > currentTerm {current}");
            walk.pass(Rule::LaterPreVote, [later]);
        }
        _ if term == current && walk.before.vote == Some(from) => {
            let same = format!("votedFor {from} = candidateId {from}");
            walk.pass(Rule::OneVote, [same]);
        }
        _ => walk.pass(Rule::OneVote, [unspent]),
    }
    let is_log_known = compare_logs(walk, packet);
    if is_granted {
        return Some(remark!(Grants, pre, node, from, term));
    }
    // Consul has timers of its own.
    if term > current && walk.setup.system == SystemKind::Etcd {
        walk.departs(Remark::NoteTimerReset);
    }
    match reason {
        Some(Refusal::LaterTerm { own, candidate }) => Some(remark!(
            RefusesLastTerm,
            refuses,
            from,
            own,
            term = candidate
        )),
        Some(Refusal::MoreEntries(more)) => {
            let index = u64::from(packet.index);
            let last_term = u64::from(packet.log_term);
            Some(remark!(
                RefusesShorter,
                refuses,
                term = last_term,
                own = index + more,
                index
            ))
        }
        _ if is_log_known => None,
        _ => Some(remark!(RefusesSnapshot, refuses, from)),
    }
}

/// Lists the values by which a voter compares its log with the candidate's. Returns whether the voter's own are known.
fn compare_logs(walk: &mut Walk<'_>, packet: &Packet) -> bool {
    let last = walk.before.last_index();
    let index = u64::from(packet.index);
    let term = u64::from(packet.log_term);
    let Some(own) = walk.before.term_at(last).or((last == 0).then_some(0)) else {
        // A node's frame does not have the term of its last compacted entry.
        let known = [
            format!("lastLogTerm {term}"),
            format!("lastLogIndex {index}"),
        ];
        walk.decide(Rule::UpToDate, known);
        return false;
    };
    let terms = compare(("lastLogTerm", term), (&format!("log[{last}].term"), own));
    if term == own {
        let lengths = compare(("lastLogIndex", index), ("lastIndex", last));
        walk.decide(Rule::UpToDate, [terms, lengths]);
    } else {
        walk.decide(Rule::UpToDate, [terms]);
    }
    true
}

/// Explains a commit that a vote's message has caused. This happens only in runs that were recorded while votes carried a commit index.
fn commit_by_vote(walk: &mut Walk<'_>) {
    if walk.after.commit > walk.before.commit
        && walk.after.role() != Some(Role::Leader)
        && !walk.is_paper()
    {
        walk.note
            .get_or_insert_with(|| Note::OfCrate(Remark::NoteCommitByVote));
    }
}

/// A vote, a pre-vote or the refusal of one (`step_candidate` and `poll` of the raft crate).
pub(super) fn count(walk: &mut Walk<'_>, packet: &Packet) -> Option<Remark> {
    let node = walk.node;
    let from = packet.from;
    let term = walk.after.term;
    let pre = packet.kind == MessageKind::PreVoteResponse;
    let asking = if pre {
        Role::PreCandidate
    } else {
        Role::Candidate
    };
    if walk.before.role() != Some(asking) {
        walk.decide(Rule::Outdated, []);
        return Some(match walk.before.role() {
            Some(Role::Leader) => remark!(AlreadyLeads, node, from, term),
            _ => remark!(NoLongerAsks, node, from),
        });
    }
    commit_by_vote(walk);
    if walk.after.role() == Some(Role::Follower) {
        walk.decide(Rule::Defeat, [format!("voteGranted {}", !packet.reject)]);
        walk.departs(Remark::NoteDefeat);
        return Some(remark!(GivesUp, node, from));
    }
    if pre {
        return Some(count_pre_vote(walk, packet));
    }
    let mut votes = walk.before.votes.clone();
    if !packet.reject && !votes.contains(&from) {
        votes.push(from);
    }
    votes.retain(|voter| walk.before.configuration.is_voter(*voter));
    votes.sort();
    let has_majority = tally(walk, &votes);
    if walk.after.role() == Some(Role::Leader) {
        take_office(walk);
        return Some(remark!(Wins, node, term, voters = votes));
    }
    (!has_majority).then(|| {
        if packet.reject {
            remark!(MissesVote, node, from)
        } else {
            remark!(GetsVote, node, from, voters = votes)
        }
    })
}

/// Explains the response to a pre-vote. No number is shown: a node can ask again in the same term, and a frame does not tell those rounds
/// apart.
fn count_pre_vote(walk: &mut Walk<'_>, packet: &Packet) -> Remark {
    let node = walk.node;
    let from = packet.from;
    let term = walk.after.term;
    walk.decide(Rule::AskFirst, [format!("voteGranted {}", !packet.reject)]);
    walk.departs(Remark::NotePreVote);
    if term > walk.before.term {
        campaign(walk);
        walk.deciding = Some(Rule::AskFirst);
        remark!(WinsPreVote, node, term)
    } else if packet.reject {
        remark!(MissesPreVote, node, from)
    } else {
        remark!(GetsPreVote, node, from)
    }
}

/// Counts the votes, and returns whether they are a majority.
fn tally(walk: &mut Walk<'_>, votes: &[NodeId]) -> bool {
    both_majorities(walk);
    let mut has_majority = true;
    let mut values = Vec::new();
    for (label, voters) in electorates(walk.before) {
        let count = voters.iter().filter(|voter| votes.contains(voter)).count();
        let needed = voters.len() / 2 + 1;
        has_majority &= count >= needed;
        let sign = if count >= needed { '≥' } else { '<' };
        values.push(format!("{label}votes {count} {sign} majority {needed}"));
    }
    walk.decide(Rule::CountVotes, values);
    has_majority
}

fn take_office(walk: &mut Walk<'_>) {
    let mut peers = walk.step.progress_after.iter();
    let follower = peers.find(|progress| progress.peer() != walk.node);
    let values = follower.map(|progress| {
        let next = progress.next_index();
        let matched = progress.match_index();
        [
            format!("nextIndex[] {next}"),
            format!("matchIndex[] {matched}"),
        ]
    });
    walk.pass(Rule::TakeOffice, values.into_iter().flatten());
    if walk
        .step
        .written
        .first()
        .is_some_and(|entry| configuration_of(entry).is_none())
    {
        walk.adds_from("§8", Remark::NoteNoOp);
    }
}

fn campaign(walk: &mut Walk<'_>) {
    let term = change("currentTerm", walk.before.term, walk.after.term);
    let vote = format!("votedFor ← {}", walk.node);
    walk.decide(Rule::Campaign, term.into_iter().chain([vote]));
}

/// Explains what a node does when the leader has sent it `TimeoutNow`.
pub(super) fn take_over(walk: &mut Walk<'_>, packet: &Packet) -> Option<Remark> {
    let node = walk.node;
    let from = packet.from;
    let term = walk.after.term;
    if term <= u64::from(packet.term) {
        return None;
    }
    walk.pass(Rule::Transfer, []);
    campaign(walk);
    walk.deciding = Some(Rule::Transfer);
    Some(remark!(TakesOver, node, from, term))
}

/// What a node that does not lead does by itself, or because the user tells it to.
pub(super) fn act(walk: &mut Walk<'_>) -> Option<Remark> {
    let node = walk.node;
    let term = walk.after.term;
    let trigger = &walk.step.trigger;
    let has_timed_out = matches!(trigger, RaftTrigger::Timeout(TimerKind::Election));
    if has_timed_out {
        let is_retry = walk.before.role() == Some(Role::Candidate);
        walk.decide(if is_retry { Rule::Retry } else { Rule::Timeout }, []);
    }
    let may_stand = has_timed_out || matches!(trigger, RaftTrigger::Action(_));
    let stands = may_stand && term > walk.before.term;
    if stands {
        campaign(walk);
    }
    if walk.after.role() == Some(Role::Leader) {
        if !tally(walk, &[node]) {
            return None;
        }
        take_office(walk);
        return Some(remark!(WinsAlone, node, term));
    }
    if stands {
        return Some(if has_timed_out {
            remark!(TimesOut, node, term)
        } else {
            remark!(Campaigns, node, term)
        });
    }
    if may_stand && let Some(request) = walk.produced(MessageKind::PreVoteRequest) {
        let next = request.term;
        walk.decide(Rule::AskFirst, [format!("term {next}")]);
        walk.departs(Remark::NotePreVote);
        return Some(if has_timed_out {
            remark!(TimesOutAndAsks, node, term = next)
        } else {
            remark!(AsksFirst, node, term = next)
        });
    }
    let has_lost_leader =
        walk.before.leader.is_some() && walk.after.leader.is_none() && term == walk.before.term;
    if has_lost_leader && walk.after.has_consul() && !walk.after.configuration.is_voter(node) {
        return Some(remark!(ConsulDoesNotStand, node));
    }
    (has_timed_out && !walk.is_paper()).then(|| {
        walk.departs(Remark::NoteUnappliedChange);
        remark!(CannotCampaign, node)
    })
}
