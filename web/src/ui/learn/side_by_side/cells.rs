//! What a step shows of one system.

use glassraft_base::Micros;
use glassraft_console::ConsoleEntry;
use glassraft_world::SystemKind;
use yew::prelude::*;

use crate::model::DisplayState;
use crate::session::{LaneNode, LaneStep};
use crate::texts::{self, Phrase, Voice, numbers, phrase};
use crate::ui::cluster::views::{hatch, small_head, text_em};
use crate::ui::learn::lessons::{command_html, text_html};
use crate::ui::shared::widgets::px;
use crate::words::{self, shortened};

use super::column::{Column, ColumnKind};

/// The picture of a step: places are in its own units.
const HEIGHT: f64 = 98.0;
const SPACING: f64 = 84.0;
const RADIUS: f64 = 22.0;
const MIDDLE: f64 = 47.0;

/// The size of the letters in a step's picture. The style sheet keeps the picture wide enough for them to be read.
const FONT: f64 = 17.0;

/// The longest value below a node.
const MAX_VALUE_CHARS: usize = 7;

pub(super) fn cell(
    system: SystemKind,
    step: &LaneStep,
    column: &Column,
    go_on: Callback<MouseEvent>,
) -> Html {
    // A phone has no room for a row of headings.
    let heading = column.heading.to_string();
    let content = match column.kind {
        ColumnKind::Verdict => {
            let verdict = step.verdict().map(text_html);
            let class = if step.is_good() { "good" } else { "bad" };
            return html! {
                <td class="verdict" data-testid="verdict" data-heading={heading}>
                    <p {class}><button type="button" title={texts::side_by_side::open_run()} onclick={go_on}>{ verdict }</button></p>
                </td>
            };
        }
        ColumnKind::Gap(longest) => {
            // The notes say what the duration measures.
            let lines = [&column.heading].into_iter().chain(&column.notes);
            let heading = Vec::from_iter(lines.map(ToString::to_string)).join("\n");
            return html! { <td class="gap" data-heading={heading}>{ gap(step.duration, longest) }</td> };
        }
        ColumnKind::Nodes => picture(system, step),
        ColumnKind::Commands => commands(step),
    };
    let own = step
        .texts
        .iter()
        .filter(|text| !column.notes.contains(text));
    html! {
        <td class="moment" data-heading={heading}>
            <button type="button" title={texts::side_by_side::open_run()} onclick={go_on}>{ content }</button>
            { for own.map(|text| html! { <p>{ text_html(text) }</p> }) }
        </td>
    }
}

/// A duration as text, with a bar whose length is its share of the `longest` one.
fn gap(duration: Micros, longest: Micros) -> Html {
    let width = 100.0 * duration as f64 / longest.max(1_000) as f64;
    let text = match duration {
        0..1_000_000 => texts::common::milliseconds(duration / 1_000),
        1_000_000..10_000_000 => texts::common::seconds(numbers::seconds(duration, 1)),
        _ => texts::common::seconds(duration / 1_000_000),
    };
    html! {
        <>
            <strong>{ text.text() }</strong>
            <svg viewBox="0 0 100 6" preserveAspectRatio="none" aria-hidden="true"><rect width={px(width.max(1.0))} height="6" /></svg>
        </>
    }
}

/// Each command with the last line that it has printed.
fn commands(step: &LaneStep) -> Html {
    let entries = step.entries.iter().map(|entry| {
        let last = entry.output.iter().rfind(|line| !line.text.is_empty());
        let mut short = (**entry).clone();
        short.output = last.cloned().into_iter().collect();
        command_html(&short, true)
    });
    html! { <>{ for entries }</> }
}

fn picture(system: SystemKind, step: &LaneStep) -> Html {
    let place = |index: usize| SPACING * (index as f64 + 0.5);
    let width = place(step.nodes.len()) - 0.5 * SPACING;
    let link = |(index, _): (usize, &LaneNode)| {
        html! { <path class="lane-line" d={format!("M{} {}h{}", px(place(index)), px(MIDDLE), px(-SPACING))} /> }
    };
    let linked = step
        .nodes
        .iter()
        .enumerate()
        .filter(|(_, node)| node.is_linked);
    let answer = step.answer();
    let node = |(index, node): (usize, &LaneNode)| {
        let answer = answer.filter(|entry| entry.node == node.node);
        html! {
            <g transform={format!("translate({} {})", px(place(index)), px(MIDDLE))} class={classes!("lane-node", node.state.name())}>
                { small_head(&node.node.to_string(), node.state, 2.0 * RADIUS) }
                { for answer.map(|entry| bubble(entry, index + 1 == step.nodes.len())) }
                { value(node) }
            </g>
        }
    };
    html! {
        <svg class="lane-picture" viewBox={format!("0 0 {} {}", px(width), px(HEIGHT))} font-size={px(FONT)} role="img"
            aria-label={spoken(system, step)}>
            { hatch() }
            { for linked.map(link) }
            { for step.nodes.iter().enumerate().map(node) }
        </svg>
    }
}

/// What the picture shows, for screen readers.
fn spoken(system: SystemKind, step: &LaneStep) -> String {
    let answer = step.answer().map(|entry| (entry.node, heard(entry).1));
    let nodes = step.nodes.iter().map(|node| {
        let role = words::views::role(Voice::Technical, system, node.state);
        let value = node.value.as_ref();
        let answer = answer.filter(|(at, _)| *at == node.node);
        let known = [
            Some(phrase!(texts::side_by_side::Node, node = node.node, role)),
            value.map(texts::side_by_side::has_value),
            answer.map(|(_, answer)| texts::side_by_side::client_heard(answer)),
        ];
        let facts: Vec<_> = known.iter().flatten().map(Phrase::text).collect();
        facts.join(", ")
    });
    nodes.collect::<Vec<_>>().join("; ")
}

/// Whether a client got an answer, and how that is called.
fn heard(entry: &ConsoleEntry) -> (bool, &'static str) {
    if entry.exit == Some(0) {
        (true, texts::side_by_side::ok())
    } else {
        (false, texts::side_by_side::failed())
    }
}

/// What the client at the node has heard. It stands beside the crown, on a side on which the picture goes on.
fn bubble(entry: &ConsoleEntry, is_last_node: bool) -> Html {
    let (is_ok, text) = heard(entry);
    let class = if is_ok { "ok" } else { "failed" };
    let width = (text_em(text) + 0.8) * FONT;
    let side = if is_last_node { -1.0 } else { 1.0 };
    let x = (RADIUS * 0.65 + width / 2.0) * side;
    let pointer = format!(
        "M{:.1} 21l{} -11h{}z",
        RADIUS * 0.8 * side - x,
        3.0 * side,
        10.0 * side
    );
    html! {
        <g class={classes!("answer", class)} transform={format!("translate({x:.1} -34)")}>
            <path d={pointer} fill="currentcolor" />
            <rect x={px(-width / 2.0)} y="-11" width={px(width)} height="22" rx="7" />
            <text dy="0.35em">{ text }</text>
        </g>
    }
}

fn value(node: &LaneNode) -> Html {
    if matches!(node.state, DisplayState::Crashed | DisplayState::Removed) {
        return html! {};
    }
    let text = node
        .value
        .as_deref()
        .map(|value| shortened(value.as_bytes(), MAX_VALUE_CHARS));
    let (class, hint) = match (&node.value, node.is_logged) {
        (None, _) => ("missing", texts::side_by_side::missing_value_hint()),
        (Some(_), true) => ("logged", texts::side_by_side::logged_value_hint()),
        (Some(_), false) => ("held", texts::side_by_side::value_hint()),
    };
    html! {
        <g class={classes!("value", class)} transform="translate(0 38)">
            <title>{ hint }</title>
            <rect x="-39" y="-12" width="78" height="24" rx="5" />
            <text dy="0.35em">{ text }</text>
        </g>
    }
}
