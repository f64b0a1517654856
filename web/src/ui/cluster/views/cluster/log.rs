//! The log of a node, from its first entry at the top. Settled entries are pale, and the one that the caption is about stands out.

use glassraft_component::component;
use glassraft_world::EventId;
use web_sys::Element;
use yew::prelude::*;

use crate::session::use_store;
use crate::ui::cluster::entry_texts::EntryId;
use crate::ui::cluster::views::appearance::term_class;
use crate::ui::cluster::views::entry::{EntryText, pushed_out, rect, sliding_copy};
use crate::ui::cluster::views::geometry::Area;
use crate::ui::cluster::views::text_width::text_em;
use crate::ui::shared::widgets::px;
use crate::words;

use super::content::{Cell, LogRow};

/// The least width at which an entry shows its term as text. In a narrower one, only the colour tells the term.
const WIDTH_FOR_TERM_EM: f64 = 6.0;

/// How far a frame stands outside its entry, where it leaves the entry's dashes in sight.
const FRAME_GAP_PX: f64 = 2.5;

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
    /// Whether the caption is about this row.
    pub(super) is_subject: bool,
    /// The term of the entry that has just been pushed out of this row, and the event in which that has happened.
    pub(super) pushed_out: Option<(u64, EventId)>,
    /// The smallest legible font size.
    pub(super) least: f64,
    /// The width of the longest command in any cell, which decides for all whether they name their terms.
    pub(super) longest: f64,
    pub(super) names_term: bool,
    /// How far the log begins below the wires.
    pub(super) below_wires: f64,
    pub(super) on_entry: Callback<EntryId>,
}

/// Whether an uncommitted entry has filled a row that was in sight and empty.
#[hook]
fn use_has_arrived(index: u64, cell: Option<&Cell>) -> bool {
    let was_empty = use_mut_ref(|| None::<u64>);
    let mut empty_row = was_empty.borrow_mut();
    match cell {
        None => *empty_row = Some(index),
        Some(own) if own.committed => *empty_row = None,
        Some(_) => {}
    }
    cell.is_some() && *empty_row == Some(index)
}

#[component]
pub(super) fn LogCell(props: &LogCellProps) -> Html {
    let row = &props.row;
    let width = props.width;
    let system = use_store().view().setup.system;
    let first = *row.indexes.start();
    let index = *row.indexes.end();
    let has_arrived = use_has_arrived(index, props.cell.as_ref());

    let (y, height) = row.boxes();
    let radius = height.min(30.0) / 5.0;
    let area = Area {
        x: 0.0,
        y,
        width,
        height,
    };
    let part = |class: &'static str, x: f64| {
        rect(
            class,
            Area {
                x,
                width: width - x,
                ..area
            },
        )
    };
    let frame = |class: &'static str| {
        html! {
            <rect {class} x={px(-FRAME_GAP_PX)} y={px(y - FRAME_GAP_PX)} width={px(width + 2.0 * FRAME_GAP_PX)}
                height={px(height + 2.0 * FRAME_GAP_PX)} rx={px(radius + FRAME_GAP_PX)} />
        }
    };
    let leaving = props
        .pushed_out
        .map(|(term, event)| pushed_out(area, term, event));
    let Some(cell) = &props.cell else {
        return html! { <g class="gap" data-index={index.to_string()}>{ part("outline", 0.0) }{ leaving }</g> };
    };
    let colour = |of: Option<u64>| of.map(term_class);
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
        (cell.is_no_op && cell.label.is_some()).then_some("no-op"),
        cell.doomed.then_some("doomed"),
        props.is_subject.then_some("subject"),
    );
    let mark = if props.names_term {
        term.and_then(|own| words::views::short_term_in(system, own))
    } else {
        None
    };

    html! {
        <g {class} data-index={index.to_string()} data-entry-term={id.map(|it| it.term.to_string())}
            data-value={cell.label.as_ref().filter(|_| cell.is_command).map(|(text, _)| text.to_string())}
            onclick={id.map(|it| props.on_entry.reform(move |_: MouseEvent| it))}>
            if !cell.committed { { part("paper", 0.0) } }
            if is_striped { <g class="stripes">{ for stripes }</g>{ part("outline", 0.0) } } else { { part("box", 0.0) } }
            if !cell.synced { { part("unsynced", 0.0) } }
            if let Some(font) = row.font {
                { text(props, cell, mark, font).draw(area) }
            }
            if props.is_pointed { { frame("pointed-at") } }
            if props.is_compared { { frame("compared") } }
            if props.is_asked_about { { frame("asked-about") } }
            { leaving }
            if has_arrived { { sliding_copy(area, props.below_wires + y) } }
        </g>
    }
}

/// The width of the text in a cell.
pub(super) fn text_length(cell: &Cell) -> f64 {
    cell.label
        .as_ref()
        .map_or(0.0, |(text, size)| size * text_em(&text.to_string()))
}

/// What a cell says. It leaves out its term unless all cells have room for theirs.
fn text<'a>(
    props: &LogCellProps,
    cell: &'a Cell,
    term: Option<String>,
    usual: f64,
) -> EntryText<'a> {
    let font = cell.label.as_ref().map_or(usual, |(_, size)| *size);
    let mut said = EntryText {
        term,
        label: cell.label.as_ref().map(|(label, _)| label),
        is_command: cell.is_command,
        is_stressed: props.is_subject,
        font,
        least: props.least,
    };
    if props.width < WIDTH_FOR_TERM_EM * font
        || said.indent() + props.longest.max(text_length(cell)) > props.width
    {
        said.term = None;
    }
    said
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
