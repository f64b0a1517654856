//! Why a leader has not confirmed yet that it still leads, which it must before a read is answered.

use glassraft_raft::has_majority;
use glassraft_run::NodeFrame;

use crate::analysis::Analysis;
use crate::answer::{NodeReason, Outlook, Part, Status};
use crate::goals::{commit, contact};
use crate::leadership;
use crate::obstacle::{Faults, Obstacle};
use crate::question::Moment;
use crate::quorum::shortfall;
use crate::reason::Reason;

/// A read at `node` for which a leader has to confirm with a quorum that it still leads.
pub(super) fn confirmation(moment: Moment<'_>, node: &NodeFrame, leader: &NodeFrame) -> Analysis {
    let faults = Faults::of(moment);
    let obstacles = |voter| {
        let mut all = faults.round_trip(leader.node, voter);
        all.retain(|it| !matches!(it, Obstacle::FullDisk(_)));
        all
    };
    let voters = moment
        .nodes()
        .filter(|own| leader.configuration.is_voter(own.node));
    let voters = Vec::from_iter(voters.map(|own| {
        let part = match own.node {
            _ if own.term > leader.term => Part::LaterTerm(own.term),
            id if id == leader.node => Part::Leads,
            _ => Part::Running,
        };
        NodeReason::unless(obstacles(own.node), own.node, part)
    }));
    let reached = shortfall(&leader.configuration, |voter| {
        faults.can_reply(leader.node, voter) && leadership::may_follow(moment, voter, leader)
    });
    if let Some(tally) = reached {
        // Replies that have arrived, or are on their way, may still be enough.
        return Analysis::new(Status::Hindered, Reason::Unconfirmable(leader.node, tally))
            .with_nodes(voters)
            .with_repairs(moment, |left| leadership::is_followed(left, leader));
    }
    if moment.frame.committed_term(leader.commit) != Some(leader.term) {
        let found = contact::awaits_own_commit(moment, leader);
        // A leader of the paper's Raft appends an entry by itself when a read arrives.
        if commit::first_own_entry(leader).is_some() {
            return found;
        }
    }
    let reason = Reason::Confirming(leader.node);
    let is_unhindered = has_majority(&leader.configuration, |voter| obstacles(voter).is_empty());
    let found =
        contact::slowed(moment, leader.node, node, reason, Part::HasRequest).with_others(voters);
    if is_unhindered {
        found
    } else {
        found.with_optional_repairs(moment, Outlook::RepairOrWait)
    }
}
