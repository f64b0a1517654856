//! Brings a run to the first stop of a write.

use glassraft_base::{NodeId, Role};
use glassraft_console::Console;
use glassraft_run::{Frame, NodeState, Run, SEARCH_LIMIT_US};
use glassraft_world::raft_log::Subject;
use glassraft_world::{EventId, EventKind, NodeEvent};

/// Types a write at the leader, and lets the run continue until it is appended. If there is no leader, it waits for one
/// first, and types the line at `node` if none is elected.
pub fn begin_write(console: &mut Console, run: &mut Run, node: NodeId, line: &str) {
    let nodes = &run.frame().nodes;
    let running = nodes
        .iter()
        .filter(|each| matches!(each.state, NodeState::Up(_)));
    if running_leader(run.frame()).is_none() && 2 * running.count() > nodes.len() {
        run_until(console, run, |later, _| has_settled(later.frame()));
    }
    let leader = running_leader(run.frame());
    let first = run.trace().len();
    console.submit_text(run, leader.unwrap_or(node), line);
    if leader.is_some() && !appends(run, first, line) {
        run_until(console, run, |later, since| appends(later, since, line));
    }
}

/// Lets the run continue until a condition holds, for at most [`SEARCH_LIMIT_US`]. The condition also gets the number of
/// events before the world's last step.
fn run_until(console: &mut Console, run: &mut Run, holds: impl Fn(&Run, u64) -> bool) {
    let (limit, mut seen) = (run.now() + SEARCH_LIMIT_US, run.trace().len());
    while !holds(run, seen) && run.now() < limit {
        seen = run.trace().len();
        console.poll(run);
        if run.step().is_none() {
            break;
        }
    }
}

fn running_leader(frame: &Frame) -> Option<NodeId> {
    let leader = frame.leader()?;
    (leader.state == NodeState::Up(Role::Leader)).then_some(leader.node)
}

/// Whether there is a leader that has committed its log, and no message has anything new to tell. With a workload, that
/// may never happen, so a leader is enough.
fn has_settled(frame: &Frame) -> bool {
    let has_committed = frame
        .leader()
        .is_some_and(|leader| leader.commit == leader.last_index());
    let is_calm = frame
        .in_flight
        .iter()
        .all(|flight| frame.news(&flight.packet).is_none());
    running_leader(frame).is_some() && (frame.workload.clients > 0 || has_committed && is_calm)
}

/// Whether a leader has appended the value of a console line after the first `events` events.
fn appends(run: &Run, events: u64, line: &str) -> bool {
    run.trace().since(EventId(events)).any(|(_, event)| {
        let EventKind::Node {
            node,
            event: NodeEvent::Appended { entries },
        } = &event.kind
        else {
            return false;
        };
        let is_typed = |subject: Subject| {
            subject
                .value()
                .is_some_and(|value| line.as_bytes().ends_with(value))
        };
        run.frame().nodes[node.index()].role() == Some(Role::Leader)
            && entries.iter().map(Subject::of_entry).any(is_typed)
    })
}
