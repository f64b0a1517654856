//! The log of a node, from its first entry at the top. Settled entries are pale, and the one that the caption is about stands out.

use glassraft_component::component;
use glassraft_world::EventId;
use web_sys::Element;
use yew::prelude::*;

use crate::session::use_store;
use crate::ui::cluster::entry_texts::{EntryId, EntryLabel};
use crate::ui::cluster::views::appearance::term_class;
use crate::ui::cluster::views::geometry::Area;
use crate::ui::cluster::views::text_width::{bold_em, text_em};
use crate::ui::shared::widgets::px;
use crate::words;

use super::content::{Cell, LogRow};

/// The least width at which an entry shows its term as text. In a narrower one, only the colour tells the term.
const WIDTH_FOR_TERM_EM: f64 = 6.0;

/// The space before and after the term.
const INDENT_EM: f64 = 0.42;

/// The font size of the term, as a part of that of its entry.
const TERM_SHARE: f64 = 0.86;

/// How much the estimated width of a bold text may exceed its room. A key is never bold, so the real text is narrower.
const BOLD_OVERHANG_EM: f64 = 0.3;

/// The space on each side of the arrow in `x←1`.
const ARROW_GAP: &str = "0.2em";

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
    let part = |class: &'static str, x: f64| {
        html! { <rect {class} x={px(x)} y={px(y)} width={px(width - x)} height={px(height)} rx={px(radius)} /> }
    };
    let frame = |class: &'static str| {
        html! {
            <rect {class} x={px(-FRAME_GAP_PX)} y={px(y - FRAME_GAP_PX)} width={px(width + 2.0 * FRAME_GAP_PX)}
                height={px(height + 2.0 * FRAME_GAP_PX)} rx={px(radius + FRAME_GAP_PX)} />
        }
    };
    let pushed_out = props.pushed_out.map(|(term, event)| {
        html! { <g class={classes!("pushed-out", term_class(term))} data-movement={event.0.to_string()}>{ part("deleted", 0.0) }</g> }
    });
    let Some(cell) = &props.cell else {
        return html! { <g class="gap" data-index={index.to_string()}>{ part("outline", 0.0) }{ pushed_out }</g> };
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
    let middle = y + height / 2.0;
    html! {
        <g {class} data-index={index.to_string()} data-entry-term={id.map(|it| it.term.to_string())}
            data-value={cell.label.as_ref().filter(|_| cell.is_command).map(|(text, _)| text.to_string())}
            onclick={id.map(|it| props.on_entry.reform(move |_: MouseEvent| it))}>
            if !cell.committed { { part("paper", 0.0) } }
            if is_striped { <g class="stripes">{ for stripes }</g>{ part("outline", 0.0) } } else { { part("box", 0.0) } }
            if !cell.synced { { part("unsynced", 0.0) } }
            if let Some(font) = row.font {
                { texts(props, cell, mark, middle, font) }
            }
            if props.is_pointed { { frame("pointed-at") } }
            if props.is_compared { { frame("compared") } }
            if props.is_asked_about { { frame("asked-about") } }
            { pushed_out }
            if has_arrived { { sliding_copy(Area { x: 0.0, y, width, height }, props.below_wires + y) } }
        </g>
    }
}

/// A copy of an entry, which slides into an area from this far above it. The style sheet moves it by one unit, which is scaled to that
/// distance.
pub(super) fn sliding_copy(area: Area, distance: f64) -> Html {
    let radius = area.height / 5.0;
    html! {
        <g transform={format!("translate({:.1} {:.1}) scale(1 {distance:.1})", area.x, area.y)}>
            <rect class="arriving" width={px(area.width)} height={format!("{:.3}", area.height / distance)} rx={px(radius)}
                ry={format!("{:.3}", radius / distance)} />
        </g>
    }
}

/// The width of the text in a cell.
pub(super) fn text_length(cell: &Cell) -> f64 {
    cell.label
        .as_ref()
        .map_or(0.0, |(text, size)| size * text_em(&text.to_string()))
}

/// The text of a cell follows its term. Where the terms have no room, it stands in the middle.
fn texts(props: &LogCellProps, cell: &Cell, mark: Option<String>, y: f64, usual: f64) -> Html {
    let font = cell.label.as_ref().map_or(usual, |(_, size)| *size);
    let term_font = (TERM_SHARE * font).max(props.least);
    let end_of = |name: &String| 2.0 * INDENT_EM * font + text_em(name) * term_font;
    let name = mark.filter(|name| {
        props.width >= WIDTH_FOR_TERM_EM * font
            && end_of(name) + props.longest.max(text_length(cell)) <= props.width
    });
    let x = name.as_ref().map_or(props.width / 2.0, end_of);
    let bold = cell
        .label
        .as_ref()
        .map_or(0.0, |(text, size)| size * bold_em(&text.to_string()));
    let has_room =
        name.as_ref().map_or(0.0, end_of) + bold <= props.width + BOLD_OVERHANG_EM * font;
    let class = classes!(
        (props.is_subject && has_room).then_some("stressed"),
        (!cell.is_command).then_some("described"),
        name.is_some().then_some("after-term")
    );
    html! {
        <>
            if let Some(name) = name {
                <text class="term" x={px(INDENT_EM * font)} y={px(y)} dy="0.36em" font-size={px(term_font)}>{ name }</text>
            }
            if let Some((text, size)) = &cell.label {
                <text {class} x={px(x)} y={px(y)} dy="0.34em" font-size={px(*size)}>{ command(text) }</text>
            }
        </>
    }
}

/// In a write such as `x←1`, the key is quieter than the value.
fn command(EntryLabel { key, value }: &EntryLabel) -> Html {
    let Some(key) = key else {
        return value.as_str().into();
    };
    html! {
        <>
            <tspan class="written-key">{ words::isolated(key) }</tspan><tspan class="written-key" dx={ARROW_GAP}>{ "←" }</tspan>
            <tspan dx={ARROW_GAP}>{ value }</tspan>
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
