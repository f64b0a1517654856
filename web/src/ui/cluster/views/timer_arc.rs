//! The election timer of a node: an arc that fills.

use std::f64::consts::TAU;

use glassraft_base::{Micros, NodeId};
use glassraft_run::{ElectionTimer, Frame, NodeFrame};
use glassraft_world::SystemKind;
use yew::prelude::*;

use crate::session::{Clock, View};
use crate::ui::shared::widgets::px;

/// The number of steps in which the arc fills.
const STEPS: f64 = 120.0;

/// The number of steps of the arc if the user prefers less motion.
const FEW_STEPS: f64 = 8.0;

/// Between two heartbeats an arc stays shorter than this, and hardly moves. All such arcs are painted together, and less often.
const SHORT: f64 = 0.12;

/// The leaders of Redis, ZooKeeper and Consul are heard about once a second, so a node misses one after this time, in µs.
const SILENCE_US: Micros = 1_500_000;

/// A node's timer. Those of Redis, ZooKeeper and Consul appear only once the leader is missed.
pub(super) fn shown(
    system: SystemKind,
    frame: &Frame,
    now: Micros,
    node: &NodeFrame,
) -> Option<ElectionTimer> {
    let timer = frame.timer(node)?;
    (!system.is_alternative() || now > timer.reset_at + SILENCE_US).then_some(timer)
}

/// A circle around the origin, of which this part is filled.
pub(super) fn arc(radius: f64, part: f64) -> Html {
    let whole = TAU * radius;
    html! {
        <>
            <circle class="timer-track" r={px(radius)} />
            <circle class="timer" r={px(radius)} transform="rotate(-90)"
                stroke-dasharray={format!("{} {}", px(whole * part), px(whole))} />
        </>
    }
}

/// The part of a node's election timeout that has passed.
pub(super) fn passed(view: &View, clock: &Clock, node: NodeId) -> Option<f64> {
    let timer = shown(
        view.setup.system,
        &clock.frame,
        clock.now,
        clock.frame.node(node)?,
    )?;
    let steps = if view.reduced_motion {
        FEW_STEPS
    } else {
        STEPS
    };
    let now = if timer.progress(clock.now) < SHORT {
        clock.coarse_now
    } else {
        clock.now
    };
    Some((timer.progress(now) * steps).floor() / steps)
}
