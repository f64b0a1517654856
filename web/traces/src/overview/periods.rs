//! The periods in which a node is unreachable or does not answer. A trace records neither, so they follow from the requests.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use glassraft_diagnosis::{Test, What};

use super::chart::Period;
use super::clock::Clock;
use crate::steps::Steps;

/// The shortest period that is shown. The handlers of correct labs take up to about half as long.
const MIN_PERIOD_US: u64 = 250_000;

/// Requests that are this close in time belong to one broadcast.
const BROADCAST_US: u64 = 30_000;

/// A network that drops one request in ten hardly ever drops this many in a row.
const MIN_LOSSES: usize = 4;

/// The positions of a first and a last event.
type Stretch = (usize, usize);

/// For each node, when a handler has begun and takes long to end. A crash ends all of them.
pub(super) fn open_handlers(test: &Test, clock: &Clock) -> Vec<Vec<Period>> {
    let of_node = |node: usize| {
        let mut open = BTreeMap::<Option<usize>, VecDeque<usize>>::new();
        let mut stretches = Vec::new();
        let all = test.events.iter().enumerate();
        let own = all.filter_map(|(at, event)| (event.node == node).then_some((at, event.what)));
        for (at, what) in own.chain([(clock.end(), What::Crash)]) {
            match what {
                What::Receive { call } => open.entry(call).or_default().push_back(at),
                What::Reply { call, .. } => {
                    let mut begun = open.remove(&call).unwrap_or_default();
                    stretches.extend(begun.pop_front().map(|first| (first, at)));
                    if !begun.is_empty() {
                        open.insert(call, begun);
                    }
                }
                What::Crash | What::Start => {
                    let begun = std::mem::take(&mut open).into_values().flatten();
                    stretches.extend(begun.map(|first| (first, at)));
                }
                _ => {}
            }
        }
        stretches.sort();
        periods(test, clock, &stretches)
    };
    (0..test.nodes).map(of_node).collect()
}

/// The requests to and from one node, by the positions of their events.
#[derive(Clone, Default)]
struct Traffic {
    is_up: bool,
    /// The events at which a request arrives, or is sent and will arrive, and those at which the node crashes.
    breaks: Vec<usize>,
    /// The requests that never arrive while the node runs, each with the node at the other end.
    losses: Vec<(usize, usize)>,
}

impl Traffic {
    fn breaks_before(&self, event: usize) -> usize {
        self.breaks.partition_point(|it| *it < event)
    }

    fn is_in_touch(&self, event: usize, clock: &Clock) -> bool {
        let around = &self.breaks[self.breaks_before(event).saturating_sub(1)..];
        around
            .iter()
            .take(2)
            .any(|it| clock.between_us(*it, event) <= BROADCAST_US)
    }
}

fn traffic(test: &Test, steps: &Steps) -> Vec<Traffic> {
    let mut nodes = vec![Traffic::default(); test.nodes];
    for (at, event) in test.events.iter().enumerate() {
        match event.what {
            What::Start => nodes[event.node].is_up = true,
            What::Crash => {
                nodes[event.node].is_up = false;
                nodes[event.node].breaks.push(at);
            }
            What::Receive { call: None } => nodes[event.node].breaks.push(at),
            What::Send { call } | What::Receive { call: Some(call) } => {
                let from = test.calls[call].from;
                let to = test.calls[call].to;
                for (node, other) in [(from, to), (to, from)] {
                    if steps.fates[call].received.is_some() {
                        nodes[node].breaks.push(at);
                    } else if nodes[node].is_up && node != other {
                        nodes[node].losses.push((at, other));
                    }
                }
            }
            _ => {}
        }
    }
    nodes
}

/// For each node, from the first to the last of a series of lost requests, between which none arrives. Either end may be the
/// reason for a loss, so the series has to involve all other nodes, or nodes whose other requests do arrive.
pub(super) fn unreachable(test: &Test, steps: &Steps, clock: &Clock) -> Vec<Vec<Period>> {
    let nodes = traffic(test, steps);
    let is_telling = |series: &&[(usize, usize)]| {
        let others: BTreeSet<usize> = series.iter().map(|(_, other)| *other).collect();
        let clear = series
            .iter()
            .filter(|(at, other)| nodes[*other].is_in_touch(*at, clock));
        series.len() >= MIN_LOSSES
            && (others.len() + 1 == test.nodes || clear.count() >= MIN_LOSSES)
    };
    let of_node = |node: &Traffic| {
        let mut losses = node.losses.clone();
        // The last requests of a test may still be under way.
        losses.retain(|(at, _)| {
            !node.is_in_touch(*at, clock) && clock.between_us(*at, clock.end()) > BROADCAST_US
        });
        let stretches: Vec<Stretch> = losses
            .chunk_by(|one, next| node.breaks_before(one.0) == node.breaks_before(next.0))
            .filter(is_telling)
            .map(|series| (series[0].0, series[series.len() - 1].0))
            .collect();
        periods(test, clock, &stretches)
    };
    nodes.iter().map(of_node).collect()
}

/// Leaves out the short ones of these ascending stretches, and joins those that share a slice.
fn periods(test: &Test, clock: &Clock, stretches: &[Stretch]) -> Vec<Period> {
    let mut all: Vec<Period> = Vec::new();
    for &(first, last) in stretches {
        let new = Period {
            slices: (clock.slice(first), clock.slice(last)),
            line: test.events[first].line,
            longest_us: clock.between_us(first, last),
        };
        match all.last_mut() {
            _ if new.longest_us < MIN_PERIOD_US => {}
            Some(old) if new.slices.0 <= old.slices.1 => {
                old.slices.1 = old.slices.1.max(new.slices.1);
                if new.longest_us > old.longest_us {
                    old.line = new.line;
                    old.longest_us = new.longest_us;
                }
            }
            _ => all.push(new),
        }
    }
    all
}
