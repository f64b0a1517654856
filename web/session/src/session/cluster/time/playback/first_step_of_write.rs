//! Sends a write that the user wants to step through, and brings the run to the write's first step.

use glassraft_base::{NodeId, Role};
use glassraft_console::Console;
use glassraft_explanation::quorum::reaches;
use glassraft_run::{Exchange, Frame, NodeState, Run, SEARCH_LIMIT_US, Told};
use glassraft_world::raft_log::Subject;
use glassraft_world::{
    Event, EventId, EventKind, MessageKind, NodeEvent, ProgramEvent, SystemKind,
};

use crate::model::{ClientWrite, DraftError};
use crate::words::ask::line_for;

/// Sends a write, and lets the run continue until its recipient has dealt with it. An election that is under way ends first, so that
/// the steps which follow are those of the write.
pub(super) fn begin_write(
    console: &mut Console,
    run: &mut Run,
    write: &ClientWrite,
) -> Result<(), DraftError> {
    // A leader that is cut off would step down meanwhile, although the user has chosen it to see it get stuck.
    let is_for_leader = write
        .node
        .is_some_and(|node| state_of(run.frame(), node) == Some(NodeState::Up(Role::Leader)));
    if !is_for_leader && is_electing(run.frame()) {
        run_until(console, run, |later, _| has_settled(later.frame()));
    }
    let (node, line) = line_for(run.setup(), run.frame(), write)?;
    let is_served = running_leader(run.frame()).is_some()
        && matches!(state_of(run.frame(), node), Some(NodeState::Up(_)));
    let first = EventId(run.trace().len());
    console.submit_line(run, node, &line);
    let is_sent = run.trace().len() > first.0;
    if is_sent && is_served && !is_dealt_with(run, first, first) {
        run_until(console, run, |later, seen| {
            is_dealt_with(later, first, EventId(seen))
        });
    }
    Ok(())
}

/// Whether the user's request since the event `first` has ended, or has taken its first step since the event `unseen`.
fn is_dealt_with(run: &Run, first: EventId, unseen: EventId) -> bool {
    let mut exchanges = run.frame().exchanges().iter();
    let Some(request) = exchanges.find(|exchange| exchange.asked_in >= first) else {
        return false;
    };
    if request.told != Told::Waiting {
        return true;
    }
    let mut events = run.trace().since(unseen.max(request.asked_in));
    events.any(|(_, event)| is_first_step(request, event)) && !awaits_session(run, first, request)
}

/// Whether a client of ZooKeeper that has started since the event `first` still waits for its session. That is forwarded and
/// logged like a write, and the write itself follows only afterwards.
fn awaits_session(run: &Run, first: EventId, request: &Exchange) -> bool {
    let is_start = |event: &Event| matches!(event.kind, EventKind::Program { id, event: ProgramEvent::Started(_), .. } if id == request.client);
    let node = &run.frame().nodes[request.node.index()];
    let mut applied = node
        .newest_entries()
        .filter(|entry| entry.index() <= node.applied_index());
    run.setup().system == SystemKind::ZooKeeper
        && run.trace().since(first).any(|(_, event)| is_start(event))
        && !applied.any(|entry| entry.client() == Some(request.client))
}

/// Whether an event appends a request to a log, forwards it, or redirects its client.
fn is_first_step(request: &Exchange, event: &Event) -> bool {
    match &event.kind {
        EventKind::Node {
            event: NodeEvent::Appended { entries },
            ..
        } => entries
            .iter()
            .any(|entry| entry.client() == Some(request.client)),
        EventKind::Sent { packet, .. } => {
            packet.kind == MessageKind::Proposal && packet.from == request.node
        }
        EventKind::Program {
            id,
            event: ProgramEvent::Printed(output),
            ..
        } => *id == request.client && output.redirection().is_some(),
        _ => false,
    }
}

fn state_of(frame: &Frame, node: NodeId) -> Option<NodeState> {
    Some(frame.node(node)?.state)
}

/// Whether enough nodes run to elect a leader, and none has taken office yet.
fn is_electing(frame: &Frame) -> bool {
    let nodes = frame.nodes.iter();
    let running = nodes.filter(|each| matches!(each.state, NodeState::Up(_)));
    2 * running.count() > frame.nodes.len()
        && (running_leader(frame).is_none() || is_taking_office(frame))
}

/// Lets the run continue until a condition holds, for at most [`SEARCH_LIMIT_US`]. The condition also gets the number of
/// events before the world's last step.
fn run_until(console: &mut Console, run: &mut Run, holds: impl Fn(&Run, u64) -> bool) {
    let limit = run.now() + SEARCH_LIMIT_US;
    let mut seen = run.trace().len();
    while !holds(run, seen) && run.now() < limit {
        seen = run.trace().len();
        console.poll(run);
        if run.step().is_none() {
            break;
        }
    }
}

/// Whether the leader reaches a majority, and has yet to append a client's entry.
fn is_taking_office(frame: &Frame) -> bool {
    frame.leader().is_some_and(|leader| {
        let voters = &leader.configuration.voters;
        let reached = voters
            .iter()
            .filter(|voter| reaches(frame, leader.node, **voter));
        let last = leader
            .entry(leader.last_index())
            .filter(|entry| entry.term() == leader.term);
        2 * reached.count() > voters.len()
            && !frame.progress_of(leader.node).is_empty()
            && last.is_none_or(|entry| matches!(Subject::of_entry(entry), Subject::Empty(_)))
    })
}

fn running_leader(frame: &Frame) -> Option<NodeId> {
    let leader = frame.leader()?;
    (leader.state == NodeState::Up(Role::Leader)).then_some(leader.node)
}

/// Whether there is a leader that has committed its log, and no message has anything new to tell. With a workload, that
/// may never happen, so a leader is enough.
fn has_settled(frame: &Frame) -> bool {
    let has_committed = frame.leader().is_some_and(|leader| {
        let last = leader.last_index();
        let mut followers = frame
            .progress_of(leader.node)
            .iter()
            .filter(|peer| reaches(frame, leader.node, peer.peer()));
        // Without an entry of its own, a leader commits nothing.
        leader.term_at(last) != Some(leader.term)
            || leader.commit == last
                && followers.all(|peer| {
                    peer.match_index() == last
                        && frame.nodes[peer.peer().index()].applied_index() >= last
                })
    });
    let is_calm = frame.in_flight.iter().all(|flight| {
        !flight.packet.kind.is_vote() && frame.news(&flight.packet).is_none()
            || !reaches(frame, flight.packet.from, flight.packet.to)
    });
    running_leader(frame).is_some() && (frame.workload.clients > 0 || has_committed && is_calm)
}
