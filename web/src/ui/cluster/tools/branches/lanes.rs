//! The timelines of two branches from their first difference on. Only nodes that differ are drawn.

use glassraft_base::Micros;
use glassraft_run::{NodeState, TimelineSpan};
use glassraft_world::SystemKind;
use yew::prelude::*;

use crate::model::DisplayState;
use crate::session::{BranchTimelines, DifferentLane};
use crate::texts::numbers::seconds;
use crate::texts::{self, Voice};
use crate::ui::shared::widgets::px;
use crate::words;

/// The sizes of the drawing, which the browser scales to the width of the dialog.
const WIDTH: f64 = 900.0;

const NAMES: f64 = 60.0;

const LANE: f64 = 24.0;

const TITLE: f64 = 30.0;

/// The minimum width of a span that gets a label.
const TEXT: f64 = 110.0;

pub(super) fn lanes_html(
    timelines: &BranchTimelines,
    names: [&str; 2],
    voice: (Voice, SystemKind),
) -> Html {
    let BranchTimelines {
        from,
        to,
        lanes,
        leaderless,
    } = timelines;
    let x = |at: Micros| {
        let part = at.clamp(*from, *to).saturating_sub(*from) as f64 / (to - from).max(1) as f64;
        NAMES + part * (WIDTH - NAMES)
    };
    let height = TITLE + LANE * lanes.len() as f64 + 8.0;
    let branch = |side: usize| {
        let top = height * side as f64;
        let title = match leaderless[side] {
            0 => names[side].to_owned(),
            time => {
                let leaderless = texts::branches::without_leader(seconds(time, 2)).text();
                format!("{} · {leaderless}", names[side])
            }
        };
        let rows = lanes.iter().enumerate().map(|(row, lane)| {
            let y = top + TITLE + LANE * row as f64;
            html! { <g key={row}>{ lane_html(lane, side, y, *to, x, voice) }</g> }
        });
        html! { <g key={side}><text class="title" x="0" y={px(top + 20.0)}>{ title }</text>{ for rows }</g> }
    };
    html! {
        <svg class="two-timelines" viewBox={format!("0 0 {WIDTH} {}", px(2.0 * height))} role="img"
            aria-label={texts::branches::timelines()}>
            { branch(0) }{ branch(1) }
        </svg>
    }
}

fn lane_html(
    lane: &DifferentLane,
    side: usize,
    y: f64,
    end: Micros,
    x: impl Fn(Micros) -> f64,
    (voice, system): (Voice, SystemKind),
) -> Html {
    let spans = &lane.spans[side];
    let ends = spans.iter().skip(1).map(|span| span.since).chain([end]);
    let bar = |(span, until): (&TimelineSpan, Micros)| {
        let left = x(span.since);
        let right = x(until);
        let (class, state) = match span.state {
            NodeState::Up(role) => (role.name(), DisplayState::Up(role)),
            NodeState::Paused(role) => ("paused", DisplayState::Paused(role)),
            NodeState::Down | NodeState::Removed => ("crashed", DisplayState::Crashed),
        };
        let text = format!(
            "{} · {}",
            words::views::role(voice, system, state),
            words::views::term(voice, system, span.term)
        );
        let text = (right - left >= TEXT).then_some(text);
        html! {
            <g key={span.since}>
                <rect class={classes!("span", class)} x={px(left)} y={px(y)} width={px((right - left - 1.0).max(1.0))} height="20" rx="2" />
                <text x={px(left + 6.0)} y={px(y + 14.5)}>{ text }</text>
            </g>
        }
    };
    html! {
        <>
            <text x="0" y={px(y + 14.5)}>{ lane.node.to_string() }</text>
            { for spans.iter().zip(ends).filter(|(span, until)| span.since < *until).map(bar) }
        </>
    }
}
