//! Why a client of the paper's Raft waits. It tries all nodes that its own node can reach, even if that one is down.

use glassraft_run::NodeFrame;

use super::confirmation::confirmation;
use crate::analysis::Analysis;
use crate::answer::{NodeReason, Part, Status};
use crate::call::{Call, Kind};
use crate::goals::entry;
use crate::goals::{commit, contact};
use crate::leadership;
use crate::obstacle::{Obstacle, absence, round_trip};
use crate::question::Moment;
use crate::reason::Reason;

pub(super) fn analyse(moment: Moment<'_>, call: &Call, beside: &NodeFrame) -> Analysis {
    let working = leadership::working(moment);
    if let Some(found) = working.and_then(|leader| cut_off(moment, beside, leader)) {
        return found;
    }
    if let Some(logged) = call.entry(moment) {
        let found = entry::analyse(moment, logged);
        // The client sends its command again, so it does not depend on an entry that waits for a new one.
        let needs_new_entry = matches!(
            found.reason,
            Reason::LeaderLacksEntry(_) | Reason::EarlierTerm(_, None)
        );
        if found.is_open() && !needs_new_entry {
            return found.of_dependent(logged.index);
        }
    }
    let asked = working.or_else(|| leadership::stranded(moment));
    if let Some(leader) = asked.filter(|own| has_query(own))
        && call.kind == Kind::ConfirmedRead
    {
        return confirmation(moment, leader, leader);
    }
    if let Some(leader) = working {
        return Analysis::open(
            Reason::Forwarding(leader.node),
            [NodeReason::new(leader.node, Part::Leads)],
        );
    }
    commit::without_leader(moment)
}

/// Finds that a link between the client's node and the leader is cut. No other fault of a link affects a client.
fn cut_off(moment: Moment<'_>, beside: &NodeFrame, leader: &NodeFrame) -> Option<Analysis> {
    let mut cuts = round_trip(moment, leader.node, beside.node);
    cuts.retain(|obstacle| matches!(obstacle, Obstacle::Cut { .. }));
    let reason = contact::apart(beside, leader, *cuts.first()?);
    let found = Analysis::new(Status::Obstructed, reason)
        .with_nodes([NodeReason::unless(cuts, beside.node, Part::HasRequest)])
        .with_others([NodeReason::new(leader.node, Part::Leads)]);
    Some(found)
}

/// Whether a running leader has a read-only query that it has yet to answer.
fn has_query(leader: &NodeFrame) -> bool {
    let contents = leader.raft_contents();
    absence(leader).is_none() && contents.is_some_and(|own| !own.queries().is_empty())
}
