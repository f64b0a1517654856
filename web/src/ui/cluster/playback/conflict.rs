//! A chart above the timeline: the operations that no order explains, when linearizability is broken.

use glassraft_base::Micros;
use glassraft_component::component;
use glassraft_world::promises::Promise;
use glassraft_world::{EventId, SystemKind};
use yew::prelude::*;

use crate::browser::{self, use_size};
use crate::session::BROKEN_SHOWN_US;
use crate::session::{Conflict as Operations, View, use_store, use_view};
use crate::ui::shared::widgets::{Button, px};
use crate::{texts, words};

use super::labels::marks;

/// The heights of the marks above the chart and of each operation, in CSS pixels.
const MARKS_PX: f64 = 22.0;

const ROW_PX: f64 = 21.0;

/// The free space on the right, in CSS pixels, for the text of short operations at the end.
const RIGHT_PX: f64 = 190.0;

/// The event that has just broken linearizability.
fn just_broken(view: &View) -> Option<EventId> {
    // The violations of a student's program have a chart of their own.
    if view.setup.system == SystemKind::Maelstrom {
        return None;
    }
    let mut promises = view.throttled.promises.iter();
    let (_, broken) = promises.find(|(promise, _)| *promise == Promise::Linearizability)?;
    let violation = broken.as_ref()?;
    let is_recent = view.now < violation.time + BROKEN_SHOWN_US;
    (!view.playing && is_recent && view.seen_by().is_none() && !view.shows_safeguard())
        .then_some(violation.at)
}

#[component]
pub(super) fn Conflict() -> Html {
    let store = use_store();
    let place = use_node_ref();
    let size = use_size(&place);
    let broken = use_view(just_broken);
    let is_modified = use_view(|view| !view.modifications().is_empty());
    let operations = use_memo(broken, |broken| {
        broken.and_then(|at| store.query(|session| session.programs().conflict(at)))
    });
    let save = Callback::from(move |_: MouseEvent| {
        let drawing = browser::svg_file(
            ".conflict svg",
            "",
            texts::language(),
            texts::playback::conflict(),
            "",
        );
        if let Some(svg) = drawing {
            browser::download("operations.svg", "image/svg+xml", svg.as_bytes());
        }
    });
    html! {
        <div class="conflict" ref={place}>
            if let Some(operations) = &*operations {
                <header><h2>{ texts::playback::conflict() }</h2><Button test_id="save-conflict" label="SVG" onclick={save} /></header>
                <div class="operations" tabindex="0">{ chart(operations, size.width, is_modified) }</div>
            }
        </div>
    }
}

fn chart(chart: &Operations, width: f64, is_modified: bool) -> Html {
    let (start, end) = chart.span;
    let scale = (width - RIGHT_PX).max(80.0) / (end - start).max(1) as f64;
    let x = |at: Micros| at.saturating_sub(start) as f64 * scale;
    let height = MARKS_PX + ROW_PX * chart.operations.len() as f64;
    let marks = marks(&chart.marks, x).into_iter().map(|mark| {
        html! {
            <g key={mark.event.0} class={classes!("mark", mark.class)} transform={format!("translate({:.1} 0)", mark.x)}>
                <line y1="4" y2={px(height)} />
                <text x="4" y="11" dy="0.36em">{ mark.text }</text>
            </g>
        }
    });
    let rows = chart.operations.iter().zip(0_u32..).map(|(operation, row)| {
        let ended = operation.end.as_ref().filter(|ended| ended.when.at <= end);
        let left = x(operation.start.at);
        let right = x(ended.map_or(end, |ended| ended.when.at));
        let y = MARKS_PX + ROW_PX * f64::from(row);
        html! {
            <g key={row} class="operation" transform={format!("translate({left:.1} {y:.1})")}>
                <rect y="2" height={px(ROW_PX - 4.0)} width={px((right - left).max(3.0))} rx="3" />
                <text x="5" y={px(ROW_PX / 2.0)} dy="0.36em">{ words::playback::operation(operation) }</text>
            </g>
        }
    });
    html! {
        <svg width={px(width)} height={px(height)} role="img" aria-label={texts::playback::conflict()} data-testid="conflict">
            if is_modified {
                <text class="modified end" x={px(width - 2.0)} y="14">{ texts::views::modified() }</text>
            }
            { for marks }
            { for rows }
        </svg>
    }
}
