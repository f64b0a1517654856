//! The steps around one line of a lab's trace. Each has a column, because a handler takes too little time to be seen.

use glassraft_traces::{Arrow, Column, Moment, Role, Sign, Tone};
use yew::prelude::*;

use crate::texts::sequence;
use crate::ui::cluster::views::geometry::Point;
use crate::ui::cluster::views::lab_trace::{moved, path, text, trace_head};
use crate::ui::shared::widgets::px;

use super::arrows::shape;
use super::figures::End;
use super::layers::chip;

/// The room for the names of the nodes and for the numbers of the lines, in px.
const LEFT: f64 = 48.0;
const TOP: f64 = 22.0;

/// The distance between two columns.
const COLUMN: f64 = 28.0;

/// The lanes share this height, but the distance between two has limits.
const LANES_HEIGHT: f64 = 168.0;
const MIN_PITCH: f64 = 44.0;
const MAX_PITCH: f64 = 72.0;

/// The size of the letters.
const EM: f64 = 14.0;

/// The distance between two numbered columns.
const NUMBERED_EVERY: usize = 3;

/// How many columns fit into a width.
#[expect(clippy::cast_possible_truncation, reason = "only whole columns fit")]
pub(crate) fn trace_columns(width: f64) -> u32 {
    ((width - LEFT - COLUMN / 2.0) / COLUMN) as u32
}

fn x(place: f64) -> f64 {
    COLUMN * (place + 0.5)
}

fn y(node: f64, pitch: f64) -> f64 {
    TOP + pitch * (node + 0.5)
}

/// Draws the steps around a line of a trace. `on_pick` is called with the line of a column that the user clicks.
pub(crate) fn trace_diagram(
    moment: &Moment,
    line: u32,
    width: f64,
    on_pick: &Callback<u32>,
) -> Html {
    let current = moment.columns.partition_point(|column| column.line < line);
    let nodes = moment.rows.len() as f64;
    let pitch = (LANES_HEIGHT / nodes).floor().clamp(MIN_PITCH, MAX_PITCH);
    let height = TOP + pitch * nodes;
    let mut below = Vec::new();
    let mut above = Vec::new();
    for (place, column) in moment.columns.iter().enumerate() {
        let middle = x(place as f64);
        let picked = column.line;
        let class = classes!(
            "trace-column",
            column.is_finding.then_some("found"),
            (place == current).then_some("current")
        );
        let d = format!(
            "M{} {TOP}h{COLUMN}V{height}h-{COLUMN}z",
            middle - COLUMN / 2.0
        );
        below.push(
            html! { <path {class} {d} onclick={on_pick.reform(move |_: MouseEvent| picked)} /> },
        );
        if place.abs_diff(current) % NUMBERED_EVERY == 0 && (place > 0 || current == 0) {
            above.push(text(
                if place == current {
                    "remark"
                } else {
                    "remark quiet"
                },
                middle,
                10.0,
                &picked.to_string(),
            ));
        }
        above.push(sign(column, middle, pitch, place == current));
    }
    for (place, column) in moment.columns.iter().enumerate() {
        let start = if place == 0 { 0.0 } else { x(place as f64) };
        for (node, role) in column.roles.iter().enumerate() {
            below.push(path(
                lane_class(*role),
                format!(
                    "M{start} {}H{}",
                    y(node as f64, pitch),
                    x(place as f64 + 1.0)
                ),
            ));
        }
    }
    below.extend(
        moment
            .arrows
            .iter()
            .map(|each| arrow(each, current as f64, pitch)),
    );
    let labels = moment.arrows.iter();
    above.extend(labels.filter_map(|each| label(each, moment.columns.len() as f64, pitch)));
    let heads = moment.rows.iter().enumerate().map(|(node, row)| {
        moved(
            21.0,
            y(node as f64, pitch),
            trace_head(node, row.role, 38.0),
        )
    });
    below.append(&mut above);
    html! {
        <svg class="sequence" width={px(width)} height={px(height)} role="img" aria-label={sequence::label()} data-testid="trace-diagram">
            { heads.collect::<Html>() }
            <svg x={px(LEFT)} width={px((width - LEFT).max(0.0))}>{ Html::from_iter(below) }</svg>
        </svg>
    }
}

/// The chip of a term around the origin. Labs reach terms of three digits, which have to stay legible.
pub(super) fn term_chip(term: u64, height: f64) -> Html {
    let least_font = if term < 100 { 0.0 } else { 16.5 };
    chip(term, Point::default(), height, least_font)
}

pub(super) fn lane_class(role: Role) -> &'static str {
    match role {
        Role::Follower => "lane",
        Role::Candidate => "lane candidate",
        Role::Leader => "lane leader",
        Role::Down => "lane down",
    }
}

fn sign(column: &Column, middle: f64, pitch: f64, is_current: bool) -> Html {
    let mark = match column.sign {
        Sign::Plain => Html::default(),
        Sign::Term(term) => term_chip(term, 20.0),
        Sign::Save => path("exchange", "M-4 -4h8v8h-8z".to_owned()),
        Sign::Apply => path("exchange", "M-6 -5h12l-6 10z".to_owned()),
        Sign::Crash => path("crash", "M0 -11v22".to_owned()),
    };
    let content = html! { <g class="signs">if is_current { <circle class="step-ring" r="15" /> }{ mark }</g> };
    moved(middle, y(column.node.into(), pitch), content)
}

/// Labels a request with its prevLogIndex, at the arrow's tip if that is visible, so that a follower's lane shows how the leader backs up.
fn label(arrow: &Arrow, columns: f64, pitch: f64) -> Option<Html> {
    let (place, node, other) = match arrow.end.filter(|end| f64::from(*end) < columns) {
        Some(end) => (end, arrow.to, arrow.from),
        None => (arrow.start, arrow.from, arrow.to),
    };
    let away = if node > other { 14.0 } else { -14.0 };
    let index = arrow.previous?.to_string();
    Some(text(
        "remark carried",
        x(place.into()),
        y(node.into(), pitch) + away,
        &index,
    ))
}

/// Draws the arrow of a message. If the message is lost, the arrow ends in a cross shortly after it has left its lane.
fn arrow(arrow: &Arrow, current: f64, pitch: f64) -> Html {
    let start = f64::from(arrow.start);
    let end = arrow.end.map(f64::from);
    let from = y(arrow.from.into(), pitch);
    let to = y(arrow.to.into(), pitch);
    let edge = 5.0_f64.copysign(to - from);
    let (tip, fate) = match end {
        Some(place) => (Point::new(x(place), to - edge), End::Arrives(0)),
        None => (Point::new(x(start + 0.6), from + edge * 5.0), End::Lost(0)),
    };
    let tone = match arrow.tone {
        Tone::Vote => "vote",
        Tone::Entries => "entries",
        Tone::Yes => "yes",
        Tone::No => "no",
        Tone::Other => "other",
    };
    let is_current = start == current || end == Some(current);
    html! {
        <g class={classes!("arrow", tone, is_current.then_some("current"))}>
            { shape(Point::new(x(start), from + edge), tip, fate, EM) }
        </g>
    }
}
