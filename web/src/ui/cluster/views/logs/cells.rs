//! The log in a row: its snapshot, entries and folds, and the marks that point into it.

use glassraft_base::NodeId;
use glassraft_explanation::narration::Subject;
use glassraft_lessons::paper::{snapshot_of, undiscarded};
use glassraft_lessons::visible_data::lagging_applied;
use glassraft_raft::configuration_of;
use glassraft_run::{Mishap, NodeFrame};
use glassraft_world::raft_log::LogEntry;
use yew::prelude::*;

use crate::texts::{self, phrase};
use crate::ui::cluster::entry_texts::{EntryId, EntryLabel, command};
use crate::ui::shared::widgets::px;
use crate::words::views::short_term_in;

use super::super::appearance::term_class;
use super::super::entry::{EntryText, body, pushed_out, rect};
use super::super::geometry::Area;
use super::super::text_width::text_em;
use super::columns::{Column, GAP_EM};
use super::labels::{is_bold, is_stressed, label};
use super::layout::Layout;

/// The log of a node, around the middle of its row. `asked_about` are the entries that the open answer outlines.
pub(super) fn draw(
    layout: &Layout,
    node: &NodeFrame,
    asked_about: &[(NodeId, u64)],
    mishap: Option<&Mishap>,
    on_entry: &Callback<EntryId>,
) -> Html {
    if layout.is_blank() {
        let font = layout.heights.small.min(layout.log_font);
        return html! {
            <text class="blank start" x={px(layout.log_left)} dy="0.36em" font-size={px(font)}>
                { texts::views::no_entries() }
            </text>
        };
    }
    let cells = layout.columns.iter().filter_map(|column| {
        let newest = node.entry(column.last.min(node.last_index()));
        let entry = newest.filter(|entry| column.has(entry.index()))?;
        Some(if column.is_fold() {
            fold(layout, node, column, entry)
        } else {
            cell(layout, node, column, entry, on_entry)
        })
    });
    let compared = layout.focus.compared.iter();
    let rings = compared.filter(|(at, _)| *at == node.node).filter_map(|(_, index)| {
        let column = layout.column_of(*index).filter(|column| !column.is_fold())?;
        Some(html! { <g class="compared" data-index={index.to_string()}>{ ring(layout, area(layout, column)) }</g> })
    });
    let outlines = asked_about
        .iter()
        .filter(|(at, _)| *at == node.node)
        .filter_map(|(_, index)| {
            Some(rect("asked-about", area(layout, layout.column_of(*index)?)))
        });
    let leaving = mishap.iter().flat_map(|own| {
        own.overwritten
            .iter()
            .map(|(index, term)| (*index, *term, own.event))
    });
    let pushed = leaving.filter_map(|(index, term, event)| {
        let column = layout.column_of(index).filter(|own| !own.is_fold())?;
        Some(pushed_out(area(layout, column), term, event))
    });
    html! {
        <g font-size={px(layout.log_font)} transform={format!("translate(0 {:.1})", -layout.heights.raised())}>
            <>{ saved(layout, node) }</>
            <>{ snapshot(layout, node) }</>
            <g>{ for cells }</g>
            <g>{ for rings }</g>
            <g>{ for outlines }</g>
            <g>{ for pushed }</g>
            { deleted(layout, node) }
            { marks(layout, node) }
        </g>
    }
}

/// The entries that the current step has deleted, as small struck cells above their former places.
fn deleted(layout: &Layout, node: &NodeFrame) -> Html {
    let step = layout
        .step
        .as_ref()
        .filter(|step| step.node == node.node && step.received().is_some());
    let columns = layout.columns.iter().filter(|column| !column.is_fold());
    let cells = columns.filter_map(|column| {
        let step = step?;
        let index = column.first;
        let term = step.before.entry(index)?.term();
        let is_kept = step.after.entry(index).is_some_and(|entry| entry.term() == term);
        if is_kept || index < step.after.first_index {
            return None;
        }
        let below = area(layout, column);
        let font = (layout.log_font * 0.62).max(layout.heights.least);
        let width = (font * (text_em(&term.to_string()) + 0.8)).min(below.width);
        // The small cell ends above the letters of the entry that has taken its place.
        let bottom = (below.y + font * 0.5).min(-layout.log_font * 0.42);
        let height = font * 1.1;
        let small = Area { x: below.right() - width * 0.85, y: bottom - height, width, height };
        let middle = small.middle();
        Some(html! {
            <g key={index} class={classes!("chip", "deleted", "uncommitted", term_class(term))} data-at={index.to_string()}>
                { body(small, true, true) }
                <text class="former" x={px(middle.x)} y={px(middle.y)} dy="0.36em" font-size={px(font)}>{ term }</text>
            </g>
        })
    });
    html! { <g>{ for cells }</g> }
}

pub(super) fn area(layout: &Layout, column: &Column) -> Area {
    let (left, width) = layout.span(column);
    let gap = GAP_EM * layout.log_font;
    let height = layout.heights.cell();
    Area {
        x: left + gap / 2.0,
        y: -height / 2.0,
        width: width - gap,
        height,
    }
}

/// The ring that highlights a cell. It stays outside of the cell, whose edge says whether the entry is committed.
fn ring(layout: &Layout, inner: Area) -> Html {
    let width = (layout.log_font * 0.12).max(1.5);
    let outer = Area {
        x: inner.x - width * 0.65,
        y: inner.y - width * 0.65,
        width: inner.width + width * 1.3,
        height: inner.height + width * 1.3,
    };
    html! { <g stroke-width={px(width)}>{ rect("highlight", outer) }</g> }
}

fn label_in(layout: &Layout, column: &Column, entry: &LogEntry) -> Option<EntryLabel> {
    let named = &layout.focus.named;
    if !column.is_labelled {
        return None;
    }
    label(
        &layout.frame,
        entry,
        named,
        &layout.known_keys,
        layout.key_chars,
    )
}

/// The term and the value of an entry, or only the number of its term.
fn text(layout: &Layout, area: Area, entry: &LogEntry, value: Option<&EntryLabel>) -> Html {
    let Some(label) = value else {
        return html! { <text class="number" x={px(area.middle().x)} dy="0.36em">{ entry.term() }</text> };
    };
    let said = EntryText {
        term: if layout.has_one_width {
            short_term_in(layout.system, entry.term())
        } else {
            Some(entry.term().to_string())
        },
        label: value,
        is_command: !matches!(Subject::of_entry(entry), Subject::Empty(_)),
        is_stressed: is_bold(label, &layout.focus.named),
        font: layout.log_font,
        least: layout.heights.least,
    };
    said.draw(area)
}

/// An entry in a message, or the last of those that it has in a fold.
pub(super) fn carried(layout: &Layout, column: &Column, entry: &LogEntry) -> Html {
    let area = area(layout, column);
    let value = label_in(layout, column, entry);
    html! {
        <g key={column.first} class={classes!("chip", "carried", term_class(entry.term()))} data-carried={entry.index().to_string()}>
            { rect("box", area) }
            if column.is_fold() { { ellipsis(layout, area) } } else { { text(layout, area, entry, value.as_ref()) } }
        </g>
    }
}

fn ellipsis(layout: &Layout, area: Area) -> Html {
    let step = layout.log_font * 0.3;
    let d = format!(
        "M{:.1} 0h.01m{step:.1} 0h.01m{step:.1} 0h.01",
        area.middle().x - step
    );
    html! { <path class="ellipsis" stroke-width={px(step * 0.55)} {d} /> }
}

fn cell(
    layout: &Layout,
    node: &NodeFrame,
    column: &Column,
    entry: &LogEntry,
    on_entry: &Callback<EntryId>,
) -> Html {
    let id = EntryId::of(entry);
    let area = area(layout, column);
    let value = label_in(layout, column, entry);
    let is_stressed = value
        .as_ref()
        .is_some_and(|own| is_stressed(own, &layout.focus.named));
    // A line through the words strikes out an entry that has some.
    let is_struck = layout.is_struck(node, entry);
    let class = classes!(
        "chip",
        "cell",
        term_class(id.term),
        (id.index > node.commit).then_some("uncommitted"),
        (is_struck && value.is_some()).then_some("doomed"),
        is_stressed.then_some("stressed"),
        configuration_of(entry).map(|_| "members"),
        matches!(Subject::of_entry(entry), Subject::Empty(_)).then_some("no-op"),
    );
    let hint = phrase!(
        texts::logs_view::EntryHint,
        index = id.index,
        term = id.term,
        command = command(entry)
    );
    html! {
        <g key={id.index} {class} data-index={id.index.to_string()} data-entry-term={id.term.to_string()}
            onclick={on_entry.reform(move |_: MouseEvent| id)}>
            <title>{ hint.text() }</title>
            { body(area, id.index <= node.synced, is_struck && value.is_none()) }
            if is_stressed { { ring(layout, area) } }
            { text(layout, area, entry, value.as_ref()) }
        </g>
    }
}

/// What a node has of the entries in a fold. It looks like `newest`, the last of them, and has its colour if all are of
/// one term.
fn fold(layout: &Layout, node: &NodeFrame, column: &Column, newest: &LogEntry) -> Html {
    let first = column.first.max(node.first_index);
    let last = newest.index();
    let is_one_term = node.entry(first).map(LogEntry::term) == Some(newest.term());
    let class = classes!(
        "chip",
        "fold",
        is_one_term.then(|| term_class(newest.term())),
        (last > node.commit).then_some("uncommitted"),
    );
    let area = area(layout, column);
    html! {
        <g key={column.first} {class} data-first={first.to_string()} data-last={last.to_string()}>
            <title>{ phrase!(texts::logs_view::FoldHint, first, last).text() }</title>
            { body(area, last <= node.synced, layout.is_struck(node, newest)) }
            { ellipsis(layout, area) }
        </g>
    }
}

/// The block in place of the entries that only the snapshot has. It ends with the last column in which the log has none.
fn snapshot(layout: &Layout, node: &NodeFrame) -> Option<Html> {
    let last = node.first_index - 1;
    let is_covered =
        |column: &&Column| column.first <= last && (column.last <= last || node.log.is_empty());
    let end = area(layout, layout.columns.iter().rfind(is_covered)?);
    let x = area(layout, layout.columns.first()?).x;
    let block = Area {
        x,
        width: end.right() - x,
        ..end
    };
    let word = texts::logs_view::snapshot();
    // In the middle of a step, the contents may still describe the previous snapshot.
    let reported = snapshot_of(node).filter(|(index, _)| *index >= last);
    let with_term = reported.and(node.term_at(last)).map(|term| {
        [
            texts::whole_paper::snapshot_of_term(term).text(),
            format!("S · {term}"),
        ]
    });
    let mut wordings = with_term.into_iter().flatten().chain([word.to_owned()]);
    let fitting = wordings.find_map(|text| {
        let font = layout.log_font.min(block.width / (text_em(&text) + 0.6));
        (font >= (layout.log_font * 0.55).max(layout.heights.least)).then_some((text, font))
    });
    let (text, size) = fitting.unwrap_or(("S".to_owned(), layout.log_font));
    Some(html! {
        <g class="snapshot" data-last={last.to_string()}>
            <title>{ texts::logs_view::snapshot_hint(last).text() }</title>
            { rect("block", block) }
            <text x={px(block.middle().x)} dy="0.36em" font-size={px(size)}>{ text }</text>
        </g>
    })
}

/// The frame around entries that are in a saved snapshot, but that the log has yet to discard.
fn saved(layout: &Layout, node: &NodeFrame) -> Option<Html> {
    let last = undiscarded(node)?;
    let (left, width) = layout.span(layout.column_of(last).or(layout.columns.last())?);
    let x = layout.log_left - 1.0;
    let height = layout.heights.cell() * 1.24;
    let block = Area {
        x,
        y: -height / 2.0,
        width: left + width - x,
        height,
    };
    Some(html! {
        <g class="saved" data-last={last.to_string()}>
            <title>{ texts::whole_paper::saved_hint(last).text() }</title>
            { rect("block", block) }
        </g>
    })
}

/// A triangle with its tip at a point.
pub(super) fn triangle(x: f64, y: f64, size: f64) -> Html {
    let d = format!(
        "M{x:.1} {y:.1}l{0:.1} {size:.1}h{1:.1}z",
        size * 0.72,
        -size * 1.44
    );
    html! { <path class="belief" {d} /> }
}

/// The bar below the entries that a leader knows to match.
pub(super) fn bar(left: f64, right: f64, y: f64, height: f64) -> Html {
    html! {
        <rect class="belief" x={px(left)} y={px(y - height / 2.0)} width={px((right - left).max(height))} height={px(height)}
            rx={px(height / 2.0)} />
    }
}

/// A bar of this height with a flag at its top.
pub(super) fn flag(x: f64, y: f64, height: f64) -> Html {
    let size = height * 0.2;
    let d = format!(
        "M{x:.1} {y:.1}v{height:.1}m0 {:.1}l{:.1} {:.1}h{:.1}z",
        size - height,
        -size * 0.8,
        -size,
        size * 1.6
    );
    html! { <path class="applied-flag" {d} /> }
}

/// The bar up to the matchIndex, the marker below the nextIndex, and the flag of lastApplied. A bar that ends in a fold has its number.
fn marks(layout: &Layout, node: &NodeFrame) -> Html {
    let heights = &layout.heights;
    let cell = heights.cell();
    let below = (heights.card() - cell) / 2.0 + heights.raised();
    let y = cell / 2.0 + below / 2.0;
    let size = (below * 0.55).min(layout.log_font * 0.7).max(4.0);
    let font = (below * 0.8).min(heights.small * 0.9).max(heights.least);
    let has_line = below >= font * 0.85;
    let middle = |index: u64| {
        layout
            .column_of(index)
            .map(|column| area(layout, column).middle().x)
    };
    let end = |index: u64| match layout.column_of(index) {
        None if index == 0 => Some(layout.log_left),
        None => None,
        Some(column) if column.last == index => {
            let (left, width) = layout.span(column);
            Some(left + width)
        }
        Some(_) => middle(index),
    };
    let is_folded = |index: u64| layout.column_of(index).is_some_and(Column::is_fold);
    let progress = layout.focus.progress(&layout.frame, node.node);
    let next = progress.and_then(|peer| {
        let index = peer.next_index();
        let x = middle(index)?;
        let words = texts::logs_view::next(index).text();
        let width = size + text_em(&words) * font;
        // The words may reach beyond the last column, which is narrow.
        let column = layout.column_of(index)?;
        let room = if layout.columns.last() == Some(column) { 2.0 * (layout.log_right - x) } else { layout.span(column).1 };
        let has_words = has_line && width <= room;
        let tip = if has_words { (size - width) / 2.0 } else { 0.0 };
        let said = if has_words { Some(words) } else { is_folded(index).then(|| index.to_string()) };
        Some(html! {
            <g class="at-node" data-mark="nextIndex" data-index={index.to_string()} data-x={px(x)}
                transform={format!("translate({x:.1} {y:.1})")}>
                { triangle(tip, -size / 2.0, size) }
                if let Some(text) = said {
                    <text class="believes start" x={px(tip + size)} dy="0.34em" font-size={px(font)}>{ text }</text>
                }
            </g>
        })
    });
    let matched = progress.and_then(|peer| {
        let index = peer.match_index();
        let x = end(index)?;
        let gap = GAP_EM * layout.log_font / 2.0;
        Some(html! {
            <g data-mark="matchIndex" data-index={index.to_string()} data-x={px(x)}>
                { bar(layout.log_left + gap, x - gap, y, (size * 0.45).max(2.5)) }
                if is_folded(index) { <text class="believes end" x={px(x)} y={px(y)} dy="0.34em" font-size={px(font)}>{ index }</text> }
            </g>
        })
    });
    let applied = lagging_applied(node).and_then(|index| {
        let x = end(index)?;
        Some(html! { <g data-mark="lastApplied" data-index={index.to_string()} data-x={px(x)}>{ flag(x, -cell * 0.68, cell * 1.18) }</g> })
    });
    // In an empty row, the marks would float without the outline of the place that they point at.
    let awaited = if node.last_index() == 0 {
        progress.and_then(|peer| layout.column_of(peer.next_index()))
    } else {
        None
    };
    let outline = awaited.map(|column| rect("vacant", area(layout, column)));
    html! { <><>{ outline }</><>{ matched }</><>{ next }</><>{ applied }</></> }
}
