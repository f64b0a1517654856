//! Why a leader has not confirmed yet that it still leads, which it must before a read is answered.

use glassraft_run::NodeFrame;

use crate::analysis::Analysis;
use crate::answer::{NodeReason, Part, Status};
use crate::goals::{commit, contact};
use crate::leadership;
use crate::obstacle::{Obstacle, round_trip};
use crate::question::Moment;
use crate::quorum::{reaches, shortfall};
use crate::reason::Reason;

/// A read at `node` for which a leader has to confirm with a quorum that it still leads.
pub(super) fn confirmation(moment: Moment<'_>, node: &NodeFrame, leader: &NodeFrame) -> Analysis {
    let obstacles = |voter| {
        let mut all = round_trip(moment, leader.node, voter);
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
        reaches(moment.frame, leader.node, voter) && leadership::may_follow(moment, voter, leader)
    });
    if let Some(tally) = reached {
        return Analysis::new(
            Status::Obstructed,
            Reason::Unconfirmable(leader.node, tally),
        )
        .with_nodes(voters);
    }
    if moment.frame.committed_term(leader.commit) != Some(leader.term) {
        let found = contact::awaits_own_commit(moment, leader);
        // A leader of the paper's Raft appends an entry by itself when a read arrives.
        if commit::first_own_entry(leader).is_some() {
            return found;
        }
    }
    let reason = Reason::Confirming(leader.node);
    contact::slowed(moment, leader.node, node, reason, Part::HasRequest).with_others(voters)
}
