//! Why the election timer of a node is running out.

use glassraft_base::Role;
use glassraft_run::NodeFrame;

use crate::analysis::Analysis;
use crate::answer::{Aside, Claim, NodeReason, Part, Status};
use crate::obstacle::{absence, on_link};
use crate::question::Moment;
use crate::reason::{Reason, Unknown};

pub(super) fn answer(moment: Moment<'_>, node: &NodeFrame) -> (Claim, Analysis) {
    let claim = Claim::TimerRuns(node.node);
    let (Some(timer), None) = (moment.frame.timer(node), absence(node)) else {
        return (claim, Analysis::unknown(Unknown::NotRecorded));
    };
    let known = node
        .leader
        .and_then(|leader| moment.node(leader))
        .or(moment.frame.leader().map(AsRef::as_ref));
    let obstacle = known.and_then(|leader| {
        let mut of_link = on_link(moment, leader.node, node.node).into_iter();
        absence(leader).or_else(|| of_link.find(|it| it.stops_messages()))
    });
    let part = match node.role() {
        Some(Role::Candidate) => Part::StandsItself,
        _ => node.leader.map_or(Part::NoLeader, Part::TrustsLeader),
    };
    let own = NodeReason {
        timeout_in_us: Some(timer.expires_at.saturating_sub(moment.now)),
        ..NodeReason::new(node.node, part)
    };
    let found = Analysis::new(Status::UnderWay, Reason::NoHeartbeat(obstacle))
        .with_aside(Aside::StandsAtTimeout(node.node))
        .with_nodes([own]);
    (claim, found)
}
