//! Brings a run to a stop of the app, along with the commands in its console.

use glassraft_base::{NodeId, Role};
use glassraft_console::Console;
use glassraft_explanation::quorum::reaches;
use glassraft_explanation::stop::{Finder, MAX_WAIT_US, has_own_stops};
use glassraft_run::{Frame, NodeState, Run, SEARCH_LIMIT_US, StepBy};
use glassraft_world::raft_log::Subject;
use glassraft_world::{EventId, EventKind, NodeEvent};

/// Lets a run continue to its next stop, along with the commands that wait in its console. `None` if they end without one.
pub(super) fn run_to_stop(console: &mut Console, run: &mut Run, by: StepBy) -> Option<EventId> {
    if !has_own_stops(run, by) {
        return None;
    }
    let mut finder = Finder::new(by, run.frame().clone());
    let limit = run.now() + MAX_WAIT_US;
    while (console.waiting_entry().is_some() || console.advances_time()) && run.now() < limit {
        let until = run.now() + run.setup().options.tick_us;
        let found =
            console.advance_until_found(run, until, |later| finder.next(later.trace(), u64::MAX));
        if found.is_some() {
            return found;
        }
    }
    None
}

/// Types a write at the leader, and lets the run continue until it is appended. It waits for an election and its no-op
/// entry first, and types the line at `node` if no leader is elected.
pub(super) fn begin_write(console: &mut Console, run: &mut Run, node: NodeId, line: &str) {
    let nodes = &run.frame().nodes;
    let running = nodes
        .iter()
        .filter(|each| matches!(each.state, NodeState::Up(_)));
    let is_electing = running_leader(run.frame()).is_none() || is_taking_office(run.frame());
    if is_electing && 2 * running.count() > nodes.len() {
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
