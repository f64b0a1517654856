//! What slows an election down, although some node could win it.

use glassraft_raft::has_majority;
use glassraft_run::{Frame, NodeFrame};

use crate::analysis::Analysis;
use crate::answer::{NodeReason, Part, Status};
use crate::electability::accepts;
use crate::obstacle::round_trip;
use crate::question::Moment;
use crate::quorum::is_up;
use crate::reason::Reason;

/// Whether the user has given all running nodes the same election timeout, without any spread.
pub(crate) fn have_same_timeouts(frame: &Frame) -> bool {
    let running = frame.nodes.iter().filter(|own| is_up(frame, own.node));
    let given = Vec::from_iter(running.map(|own| frame.given_timeouts(own.node)));
    let is_fixed =
        |range: &Option<_>| *range == given[0] && given[0].is_some_and(|it| it.min_us == it.max_us);
    given.len() > 1 && given.iter().all(is_fixed)
}

/// Adds the slow and lossy links and disks to the state of an election, unless a candidate has a majority without them.
pub(super) fn with_delays(
    moment: Moment<'_>,
    candidate: &NodeFrame,
    mut found: Analysis,
) -> Analysis {
    if matches!(found.reason, Reason::SplitVote(..)) && have_same_timeouts(moment.frame) {
        found.reason = Reason::SameTimeouts;
        found.status = Status::Obstructed;
    }
    let obstacles = |voter| round_trip(moment, candidate.node, voter);
    let is_smooth = |voter| obstacles(voter).is_empty() && accepts(moment.frame, voter, candidate);
    if is_smooth(candidate.node) && has_majority(&candidate.configuration, is_smooth) {
        return found;
    }
    for shown in &mut found.nodes {
        let own = obstacles(shown.node);
        if !own.is_empty() && shown.part != Part::Learner {
            *shown = NodeReason::unless(own, shown.node, shown.part);
            found.status = Status::Obstructed;
        }
    }
    found
}
