//! Makes sure that two simultaneous candidates split the vote, which chance alone does about half of the time.

use glassraft_base::{Micros, NodeId, Role};
use glassraft_run::{Frame, InFlightMessage};
use glassraft_world::MessageKind;

use super::outcome::Obstacle;
use super::stage::Stage;

/// The longest that the candidates may take to sync their votes.
const MAX_SYNC_US: Micros = 1_000_000;

/// How long after its rival a delayed request arrives, at least.
const MARGIN_US: Micros = 10_000;

/// Waits until both candidates have sent their requests, and delays those that would give one of them a majority.
pub(super) fn split_votes(stage: &mut Stage<'_>) -> Result<(), Obstacle> {
    let connected = stage.connected();
    let majority = connected.majority();
    let stands =
        |node: &NodeId| connected.frame.nodes[node.index()].role() == Some(Role::Candidate);
    let (candidates, voters): (Vec<_>, Vec<_>) =
        connected.working.iter().copied().partition(stands);
    let [one, other] = candidates[..] else {
        return Err(Obstacle::Unfit);
    };
    let pairs = [(one, other), (other, one)];
    let limit = stage.run.now() + MAX_SYNC_US;
    while pairs
        .iter()
        .any(|(from, to)| request(stage.run.frame(), *from, *to).is_none())
    {
        stage.run.step_until(limit).ok_or(Obstacle::Unfit)?;
    }
    for (candidate, rival) in pairs {
        let frame = stage.run.frame();
        let leads = voters.iter().filter_map(|voter| {
            let own = request(frame, candidate, *voter)?;
            let rival_at = request(frame, rival, *voter)?.arrives_at?;
            Some((own.sent.0, rival_at.checked_sub(own.arrives_at?)?))
        });
        // The candidate keeps so few votes that, with its own, it stays one short of a majority.
        let surplus: Vec<_> = leads.skip(majority.saturating_sub(2)).collect();
        for (sent, lead_us) in surplus {
            let delay_ms = (lead_us + MARGIN_US).div_ceil(1_000);
            stage.type_line(&format!("message {sent} delay {delay_ms}ms"))?;
        }
    }
    Ok(())
}

fn request(frame: &Frame, from: NodeId, to: NodeId) -> Option<&InFlightMessage> {
    frame.in_flight.iter().find(|flight| {
        let packet = flight.packet;
        (packet.kind, packet.from, packet.to) == (MessageKind::VoteRequest, from, to)
    })
}
