//! One request of a client beside the leader, in a cluster that has nothing else to do.
//!
//! A tick of the nodes' clocks outlasts the slowest round trip, and heartbeats are two ticks apart. Every message
//! in the tick after a request therefore belongs to it, and no delay causes an election or a retry.

use glassraft_base::{Micros, NodeId};
use glassraft_world::orders::Setting;
use glassraft_world::{Action, EventKind, ProgramEvent, TimeoutRange};

use crate::cluster::{Cluster, Opening};
use crate::settings::Settings;
use crate::span::Span;
use crate::summary::Measure;

/// How many ticks a trial waits for a leader or a response. An election timeout has 10 to 20.
const MAX_TICKS: u64 = 200;

/// The write that is measured. Its value is a word, because a number would read as an index in "n1 commits 1".
pub(crate) const WRITE: &str = "kv put x dune";

pub(crate) fn opening(settings: &Settings, delay: impl Fn(NodeId, NodeId) -> Span) -> Opening {
    let mut opening = Opening::new(settings, &delay);
    let nodes = || NodeId::first(settings.nodes);
    let pairs = nodes().flat_map(|from| nodes().map(move |to| (from, to)));
    let longest_us = pairs
        .map(|(from, to)| delay(from, to).max_us)
        .max()
        .unwrap_or(0);
    // After an election, a follower's disk may still be busy with its vote.
    let round_trip_us = 2 * (longest_us + settings.disk.max_us);
    let tick_us = (round_trip_us + 1_000).next_multiple_of(opening.setup.options.tick_us);
    opening.setup.options.tick_us = tick_us;
    opening.load(2 * tick_us, |_| 1);
    if settings.delay.min_us == 0 || settings.distance_us == 0 {
        // The first message on an instant link takes 1 µs, unless an order about timeouts has asked for exact times.
        opening.actions.push(Action::TimeoutRange(TimeoutRange {
            node: None,
            range: None,
        }));
    }
    opening.set(Setting::Sending(true));
    opening
}

pub(crate) fn limit_us(opening: &Opening) -> Micros {
    MAX_TICKS * opening.setup.options.tick_us
}

/// Sends a command to a leader whose heartbeat timer has started in the tick before.
pub(crate) fn measure(
    opening: &Opening,
    cluster: &mut Cluster,
    node: NodeId,
    command: &str,
    at: Micros,
) -> Measure {
    let words = command.split(' ').map(str::to_owned).collect();
    cluster.act_at(at, [Action::StartProgram { node, words }]);
    let quiet_at = at + opening.setup.options.tick_us;
    let mut measure = Measure::default();
    let mut has_ended = false;
    cluster.watch(at + limit_us(opening), |event| {
        match event.kind {
            EventKind::Sent { .. } if event.at < quiet_at => measure.messages += 1,
            EventKind::Program {
                event: ProgramEvent::Ended(status),
                ..
            } => {
                has_ended = true;
                measure.time_us = (status == 0).then_some(event.at - at);
            }
            _ => {}
        }
        has_ended && event.at >= quiet_at
    });
    measure
}
