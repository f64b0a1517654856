//! What a step begins with, and the comparison of terms that every message passes.

use glassraft_base::{Role, TimerKind};
use glassraft_raft::RuleChanges;
use glassraft_run::{RaftStep, RaftTrigger};
use glassraft_world::{MessageKind, Packet, RaftMessage, Ruling, Setup};

use super::reasoning::{Reasoning, Walk};
use super::remark::{Remark, remark};
use super::rule::Rule;
use super::{changed, election, follower, leader, members, queries, snapshots, state};

/// Explains a step of a run with this setup.
#[must_use]
pub fn explain(step: &RaftStep, setup: &Setup) -> Reasoning {
    let mut walk = Walk::new(step, setup);
    let title = title(&walk);
    if let Some(reasoning) = changed::explain(step, &title) {
        return reasoning;
    }
    let upheaval = snapshots::stop_or_start(&mut walk).or_else(|| state::stop_or_start(&mut walk));
    let sentence = upheaval.unwrap_or_else(|| {
        let outcome = match step.received() {
            Some(message) => receive(&mut walk, message),
            None => act(&mut walk),
        };
        let applied = state::apply(&mut walk, outcome);
        let served = queries::serve(&mut walk).or(applied);
        let reconfigured = members::change(&mut walk).or(served);
        let told = snapshots::take(&mut walk, reconfigured).or_else(|| state::sync(&mut walk));
        told.unwrap_or_else(|| without_rule(&mut walk))
    });
    // Figure 2 has no rule for a reply that is obsolete, for example, so the sentence alone explains such a step.
    walk.checks.retain(|check| check.rule.is_of(setup.system));
    walk.deciding.take_if(|rule| !rule.is_of(setup.system));
    let is_skipped = |rule| Some(rule) != walk.deciding && changed::skips(step.changes, rule);
    walk.checks.retain(|check| !is_skipped(check.rule));
    Reasoning {
        title,
        changed: RuleChanges::default(),
        checks: walk.checks,
        deciding: walk.deciding,
        sentence,
        note: walk.note,
    }
}

/// The sentence for a step that no rule explains. After a pause, for example, Consul puts messages aside, and later handles all of them in
/// one step.
fn without_rule(walk: &mut Walk<'_>) -> Remark {
    walk.checks.clear();
    walk.deciding = None;
    walk.note = None;
    let node = walk.node;
    match walk.step.received() {
        Some(RaftMessage { packet, .. }) => {
            let from = packet.from;
            let message = packet.kind;
            remark!(DoesNotAct, node, from, message)
        }
        None if walk.is_paper() => {
            let order = match &walk.step.trigger {
                RaftTrigger::Action(action) => action.order().cloned(),
                _ => None,
            };
            remark!(Obeys, node, order, title = title(walk))
        }
        None => remark!(Resumes, node),
    }
}

fn title(walk: &Walk<'_>) -> Remark {
    let node = walk.node;
    match &walk.step.trigger {
        RaftTrigger::Message(RaftMessage { packet, .. }) => {
            let from = packet.from;
            remark!(TitleReceives, node, from, message = packet.kind)
        }
        RaftTrigger::Timeout(TimerKind::Election) => remark!(TitleTimeout, node),
        RaftTrigger::Timeout(TimerKind::CheckQuorum) => remark!(TitleQuorum, node),
        RaftTrigger::Synced => remark!(TitleSynced, node),
        _ if walk.after.role().is_none() => remark!(TitleDown, node),
        _ if walk.before.role().is_none() => remark!(TitleStart, node),
        _ if walk.has_ruled(Ruling::QueryReceived) => remark!(PaperTitleQuery, node),
        RaftTrigger::Proposal => remark!(TitleProposal, node),
        _ => remark!(TitleOther, node),
    }
}

/// Explains what a node does with a message. This and all functions for a role return `None` if the node has not acted on it.
fn receive(walk: &mut Walk<'_>, message: &RaftMessage) -> Option<Remark> {
    let packet = &message.packet;
    let node = walk.node;
    let from = packet.from;
    let term = u64::from(packet.term);
    let current = walk.before.term;
    let configuration = &walk.before.configuration;
    let is_member = configuration.is_voter(from) || configuration.learners.contains(&from);
    let is_reply = packet.kind.is_vote()
        || matches!(
            packet.kind,
            MessageKind::AppendResponse | MessageKind::HeartbeatResponse
        );
    if walk.has_ruled(Ruling::VoteDisregarded) {
        return election::lease(walk, message);
    }
    if is_reply && !is_member && !walk.is_paper() {
        walk.decide(Rule::MembersOnly, []);
        return Some(remark!(IgnoresStranger, node, from));
    }
    if packet.kind == MessageKind::VoteRequest && !is_member && walk.before.has_consul() {
        return Some(remark!(ConsulStranger, node, candidate = from));
    }
    // Forwarded requests of clients have no term.
    if term == 0 {
        return act(walk);
    }
    if term < current {
        return Some(earlier_term(walk, packet));
    }
    if term > current {
        if let Some(ignored) = election::lease(walk, message) {
            return Some(ignored);
        }
        // A pre-vote request and a granted pre-vote carry a term that has not begun.
        let is_trial = packet.kind == MessageKind::PreVoteRequest
            || packet.kind == MessageKind::PreVoteResponse && !packet.reject;
        if !is_trial {
            if walk.after.term < term {
                return None;
            }
            let later = [format!("term {term} > currentTerm {current}")];
            walk.decide(Rule::NewerTerm, later);
            if walk.after.term == term && !is_request(packet.kind) {
                return Some(match walk.before.role() {
                    Some(Role::Leader) => remark!(StepsDown, node, from, term, current),
                    _ => remark!(AdoptsTerm, node, from, term, current),
                });
            }
        }
    } else if let Some(rule) = term_rule(packet.kind) {
        walk.pass(rule, [format!("term {term} ≥ currentTerm {current}")]);
    }
    match packet.kind {
        MessageKind::Append => follower::append(walk, packet),
        MessageKind::Heartbeat => follower::heartbeat(walk, packet),
        MessageKind::Snapshot if walk.is_paper() => snapshots::install(walk, packet),
        MessageKind::Snapshot => follower::snapshot(walk, packet),
        MessageKind::ReadIndexResponse => follower::read_index(walk, packet),
        MessageKind::VoteRequest | MessageKind::PreVoteRequest => election::vote(walk, packet),
        MessageKind::VoteResponse | MessageKind::PreVoteResponse => election::count(walk, packet),
        MessageKind::TimeoutNow => election::take_over(walk, packet),
        MessageKind::AppendResponse => leader::reply(walk, message),
        _ => act(walk),
    }
}

fn is_request(kind: MessageKind) -> bool {
    term_rule(kind).is_some()
}

/// The rule by which a request of an earlier term fails.
fn term_rule(kind: MessageKind) -> Option<Rule> {
    match kind {
        MessageKind::Append | MessageKind::Heartbeat => Some(Rule::AppendTerm),
        MessageKind::VoteRequest | MessageKind::PreVoteRequest => Some(Rule::VoteTerm),
        MessageKind::Snapshot => Some(Rule::SnapshotTerm),
        _ => None,
    }
}

fn earlier_term(walk: &mut Walk<'_>, packet: &Packet) -> Remark {
    let node = walk.node;
    let from = packet.from;
    let message = packet.kind;
    let term = packet.term;
    let current = walk.before.term;
    let rule = term_rule(packet.kind).unwrap_or(Rule::Outdated);
    walk.decide(rule, [format!("term {term} < currentTerm {current}")]);
    if walk.step.reply().is_none() {
        if is_request(packet.kind) {
            walk.departs(Remark::NoteNoReply);
        }
        remark!(IgnoresOldTerm, node, from, message, term, current)
    } else if packet.kind == MessageKind::PreVoteRequest {
        walk.departs(Remark::NotePreVote);
        remark!(RefusesOldTerm, node, from, term, current)
    } else {
        walk.departs(Remark::NoteBareReply);
        remark!(RejectsOldTerm, node, from, message, term, current)
    }
}

/// Explains a step that no request or reply of Raft has triggered. Such a step is recognised by what it has changed.
fn act(walk: &mut Walk<'_>) -> Option<Remark> {
    let leads = |role| role == Some(Role::Leader);
    match (leads(walk.before.role()), leads(walk.after.role())) {
        (true, true) => leader::act(walk),
        (true, false) => leader::lose_quorum(walk),
        (false, _) => election::act(walk),
    }
}
