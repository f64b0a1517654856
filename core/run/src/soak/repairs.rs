//! The actions that end faults.

use std::collections::BTreeSet;

use crate::{Frame, NodeState, Run};
use glassraft_base::NodeId;
use glassraft_world::{
    Action, ClockChange, DiskChange, Latency, LatencyShape, LinkChange, MessageFault, TimeoutRange,
};

use super::faults::nodes_where;

/// Heals the network, and makes its slow and lossy links good again.
pub(super) fn repair_links(frame: &Frame) -> Vec<Action> {
    let good = Latency {
        min_us: 1_000,
        max_us: 20_000,
        shape: LatencyShape::LongTail,
    };
    let repairs = frame.links.iter().flat_map(|(from, to, link)| {
        let is_slow = link.latency.is_some_and(|latency| latency != good);
        let is_set = |value: Option<u32>| value.is_some_and(|value| value > 0);
        let repairs = [
            is_slow.then_some(LinkChange::Latency(good)),
            is_set(link.loss_ppm).then_some(LinkChange::Loss(0)),
            is_set(link.duplicate_ppm).then_some(LinkChange::Duplicate(0)),
            is_set(link.reorder_ppm).then_some(LinkChange::Reorder(0)),
            is_set(link.bandwidth_bytes_per_s).then_some(LinkChange::Bandwidth(0)),
        ]
        .into_iter()
        .flatten();
        repairs.map(move |change| Action::Link { from, to, change })
    });
    [Action::Heal].into_iter().chain(repairs).collect()
}

/// Releases the held messages, oldest first.
pub(super) fn release_messages(frame: &Frame) -> Vec<Action> {
    let held = frame
        .in_flight
        .by_age()
        .into_iter()
        .filter(|message| message.arrives_at.is_none());
    held.map(|message| Action::Message {
        sent: message.sent,
        fault: MessageFault::Release,
    })
    .collect()
}

pub(super) fn restart_nodes(frame: &Frame) -> Vec<Action> {
    let down = nodes_where(frame, |state| state == NodeState::Down);
    down.map(|node| Action::Restart { node }).collect()
}

pub(super) fn resume_nodes(frame: &Frame) -> Vec<Action> {
    let paused = nodes_where(frame, |state| matches!(state, NodeState::Paused(_)));
    paused.map(|node| Action::Resume { node }).collect()
}

pub(super) fn repair_disks(run: &Run) -> Vec<Action> {
    let usual = run.setup().disk.sync;
    let repairs = run.frame().nodes.iter().flat_map(|shown| {
        let is_slow = shown.machine.sync_latency.is_some_and(|sync| sync != usual);
        let changes = [
            shown.machine.disk_full.then_some(DiskChange::Full(false)),
            is_slow.then_some(DiskChange::Sync(usual)),
        ];
        changes.into_iter().flatten().map(|change| Action::Disk {
            node: shown.node,
            change,
        })
    });
    repairs.collect()
}

/// Makes all clocks exact, and gives all nodes their usual election timeouts.
pub(super) fn repair_clocks(frame: &Frame) -> Vec<Action> {
    let drifting = frame
        .nodes
        .iter()
        .filter(|shown| shown.machine.clock_ppm != 0);
    let rates = drifting.map(|shown| Action::Clock {
        node: shown.node,
        change: ClockChange::Rate(0),
    });
    rates
        .chain([Action::TimeoutRange(TimeoutRange {
            node: None,
            range: None,
        })])
        .collect()
}

/// Restarts the nodes whose options were changed with those of the setup. Otherwise a node with a short log and a much
/// shorter timeout could restart the timers of all others for ever.
pub(super) fn repair_options(run: &Run) -> Vec<Action> {
    let usual = &run.setup().options;
    let actions = run
        .recording()
        .actions
        .iter()
        .map(|recorded| &recorded.action);
    let changed: BTreeSet<NodeId> = actions
        .filter(|action| matches!(action, Action::Options { .. }))
        .map(Action::node)
        .collect();
    let repair = |node| {
        let options = Box::new(usual.clone());
        [
            Action::Options { node, options },
            Action::Crash { node },
            Action::Restart { node },
        ]
    };
    changed.into_iter().flat_map(repair).collect()
}
