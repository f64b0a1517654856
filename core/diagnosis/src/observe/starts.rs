//! Nodes that show no sign of life after the tester has started them.

use super::causes;
use super::notes::Strength::{Moderate, Strong};
use super::notes::{Notes, duration};
use super::run::{Run, SECOND};
use crate::trace::{Event, What};

/// Even a disconnected node stands for election within this time.
const STUCK_US: u64 = 3 * SECOND;

#[derive(Clone, Copy, Default)]
struct Node {
    has_started: bool,
    /// The node's start, until it sends or receives a request.
    silent_since: Option<Event>,
    was_called: bool,
}

pub(super) fn observe(run: &Run<'_>, notes: &mut Notes) {
    let mut nodes = vec![Node::default(); run.test.nodes];
    for event in run.events {
        let node = &mut nodes[event.node];
        match event.what {
            What::Start => (node.has_started, node.silent_since) = (true, Some(*event)),
            What::Crash | What::Receive { .. } | What::Reply { .. } => node.silent_since = None,
            What::Send { call } => {
                node.silent_since = None;
                nodes[run.test.calls[call].to].was_called = true;
            }
            _ => {}
        }
    }
    for start in nodes
        .iter()
        .filter(|node| node.was_called)
        .filter_map(|node| node.silent_since)
    {
        if run.since(&start) >= STUCK_US {
            let text = format!(
                "Node {} was started in trace line {}, but has neither sent nor received a request in the {} since then.",
                start.node,
                start.line,
                duration(run.since(&start))
            );
            notes.add(Strong, &start, causes::NOT_STARTED, text);
        }
    }
    // The tester starts one node after another, so it is still waiting for the last.
    if let Some(waiting) = nodes.iter().position(|node| !node.has_started)
        && let Some(last) = run
            .events
            .iter()
            .rfind(|event| matches!(event.what, What::Start))
    {
        let text = format!(
            "The tester started node {} in trace line {}, but never went on to start node {waiting}.",
            last.node, last.line
        );
        notes.add(
            Moderate.only_if(run.last_led.is_none()),
            last,
            causes::NOT_STARTED,
            text,
        );
    }
}
