//! The log of a node, from its first entry at the top, and the frame around the row that the caption is about.

use glassraft_component::component;
use web_sys::Element;
use yew::prelude::*;

use crate::session::use_store;
use crate::texts::views::first_entry;
use crate::ui::cluster::entry_texts::EntryId;
use crate::ui::cluster::views::text_width::{bold_em, text_em};
use crate::ui::shared::widgets::px;
use crate::words;

use super::content::{Cell, Content, LogRow};

/// The least width at which an entry shows its term as text. In a narrower one, only the colour tells the term.
const WIDTH_FOR_TERM_EM: f64 = 6.0;

/// The space before the term.
const INDENT_EM: f64 = 0.35;

pub(super) fn entry_below(event: &PointerEvent) -> Option<EntryId> {
    let target = event.target_dyn_into::<Element>()?;
    let chip = target.closest("[data-entry-term]").ok()??;
    let number = |name| chip.get_attribute(name)?.parse().ok();
    Some(EntryId {
        index: number("data-index")?,
        term: number("data-entry-term")?,
    })
}

#[derive(PartialEq, Properties)]
pub(super) struct LogCellProps {
    pub(super) row: LogRow,
    pub(super) cell: Option<Cell>,
    pub(super) width: f64,
    /// Whether a voter has compared the entry before refusing a candidate.
    pub(super) is_compared: bool,
    /// Whether the open answer is about the entry.
    pub(super) is_asked_about: bool,
    /// Whether the user points at the entry, or at a value that it has written.
    pub(super) is_pointed: bool,
    /// The width of the longest command in any cell, which decides for all whether they name their terms.
    pub(super) longest: f64,
    pub(super) names_term: bool,
    pub(super) on_entry: Callback<EntryId>,
}

#[component]
pub(super) fn LogCell(props: &LogCellProps) -> Html {
    let row = &props.row;
    let width = props.width;
    let system = use_store().view().setup.system_kind();
    let first = *row.indexes.start();
    let index = *row.indexes.end();
    let (y, height) = row.boxes();
    let part = |class: &'static str, x: f64| {
        html! { <rect {class} x={px(x)} y={px(y)} width={px(width - x)} height={px(height)} rx={px(height.min(25.0) / 5.0)} /> }
    };
    let Some(cell) = &props.cell else {
        return html! { <g class="gap" data-index={index.to_string()}>{ part("outline", 0.0) }</g> };
    };
    let colour = |of: Option<u64>| of.map(|term| format!("term-{}", term % 8));
    let is_striped = cell.terms.len() > 1;
    let term = if is_striped { None } else { cell.terms[0] };
    let stripes = cell.terms.iter().enumerate().map(|(place, own)| {
        html! { <g class={colour(*own)}>{ part("box", width * place as f64 / cell.terms.len() as f64) }</g> }
    });
    let id = if first == index {
        term.map(|term| EntryId { index, term })
    } else {
        None
    };
    let class = classes!(
        "chip",
        colour(term),
        (first < index).then_some("stack"),
        (!cell.committed).then_some("uncommitted"),
        cell.label
            .as_ref()
            .filter(|(text, _)| !cell.is_command && text == first_entry())
            .map(|_| "no-op"),
        cell.doomed.then_some("doomed"),
        props.is_pointed.then_some("pointed"),
    );
    let mark = if props.names_term {
        term.and_then(|own| words::views::short_term_in(system, own))
    } else {
        None
    };
    let middle = y + height / 2.0;
    html! {
        <g {class} data-index={index.to_string()} data-entry-term={id.map(|it| it.term.to_string())}
            data-value={cell.label.as_ref().filter(|_| cell.is_command).map(|(text, _)| text.clone())}
            onclick={id.map(|it| props.on_entry.reform(move |_: MouseEvent| it))}>
            if !cell.committed { { part("paper", 0.0) } }
            if is_striped { <g class="stripes">{ for stripes }</g>{ part("outline", 0.0) } } else { { part("box", 0.0) } }
            if !cell.synced { { part("unsynced", 0.0) } }
            if let Some(font) = row.font {
                { texts(cell, mark, (width, middle), font, props.longest) }
            }
            if props.is_compared { { part("compared", 0.0) } }
            if props.is_asked_about { { part("asked-about", 0.0) } }
        </g>
    }
}

/// The width of the text in a cell.
pub(super) fn text_length(cell: &Cell) -> f64 {
    let em = if cell.is_command { bold_em } else { text_em };
    cell.label
        .as_ref()
        .map_or(0.0, |(text, size)| size * em(text))
}

/// The text of a cell stands in its middle, unless it has to make room for the term.
fn texts(
    cell: &Cell,
    mark: Option<String>,
    (width, y): (f64, f64),
    usual: f64,
    longest: f64,
) -> Html {
    let length = text_length(cell);
    let font = cell.label.as_ref().map_or(usual, |(_, size)| *size);
    let end_of = |name: &String| (INDENT_EM + text_em(name) + 0.3) * font;
    let name = mark.filter(|name| {
        width >= WIDTH_FOR_TERM_EM * font
            && end_of(name) + longest.max(length) + 0.3 * font <= width
    });
    let x = (width / 2.0).max(name.as_ref().map_or(0.0, end_of) + length / 2.0);
    html! {
        <>
            if let Some(name) = name {
                <text class="term" x={px(INDENT_EM * font)} y={px(y)} dy="0.36em" font-size={px(font)}>{ name }</text>
            }
            if let Some((text, size)) = &cell.label {
                <text class={(!cell.is_command).then_some("described")} x={px(x)} y={px(y)} dy="0.34em"
                    font-size={px(*size)}>{ text }</text>
            }
        </>
    }
}

/// The mark of the last applied entry, which points to the catalog.
pub(super) fn applied_mark(x: f64, y: f64, radius: f64) -> Html {
    html! {
        <g class="applied" transform={format!("translate({x:.1} 0)")}>
            <circle cy={px(y)} r={px(radius)} />
            <path d="M-.6-.35H.6L0 .65Z" transform={format!("translate(0 {y:.1}) scale({radius:.1})")} />
        </g>
    }
}

/// The frame across all logs. It has two parts if the nodes stand in two rows.
pub(super) fn subject_frame(content: &Content) -> Option<Html> {
    let index = content.subject?;
    let layout = &content.layout;
    let row = content
        .rows
        .iter()
        .find(|row| row.indexes == (index..=index))?;
    let label = (text_em(&index.to_string()) + 0.9) * row.font?;
    let left = (layout.labels - label - 4.0).max(1.5);
    let right = (layout.right() + 4.0).min(layout.size.width - 1.5);
    let parts = layout.rows.iter().map(|nodes| {
        html! { <rect x={px(left)} y={px(nodes.log + row.y - 0.5)} width={px(right - left)} height={px(row.height + 1.0)} rx="7" /> }
    });
    Some(html! { <g class="subject-row" data-subject={index.to_string()}>{ for parts }</g> })
}
