//! The column of a node: its log, the arrow that applies one entry after the other, and its catalog.

use std::rc::Rc;

use glassraft_core::etcd_api::Key;
use glassraft_core::trace::NodeState;
use glassraft_core::world::SystemKind;
use web_sys::Element;
use yew::prelude::*;

use crate::session::use_view;
use crate::texts;
use crate::ui::entries::EntryId;
use crate::ui::views::appearance::state_class;
use crate::ui::views::text_width::{fitting_font, text_em};
use crate::ui::widgets::px;
use crate::words;

use super::card::card;
use super::content::{Cell, Content, NodeContent, Slot};
use super::layout::Layout;

#[derive(PartialEq, Properties)]
pub(super) struct ColumnsProps {
    pub(super) layout: Rc<Layout>,
    pub(super) content: Rc<Content>,
    /// By [`glassraft_core::base::NodeId::index`].
    pub(super) lifts: Rc<[f64]>,
    /// Called with the entry that the user clicks.
    pub(super) on_entry: Callback<EntryId>,
    /// Called with the key whose value the user clicks. Only etcd keeps the versions of a key.
    pub(super) on_key: Option<Callback<Key>>,
}

#[component]
pub(super) fn Columns(props: &ColumnsProps) -> Html {
    let system = use_view(|view| view.setup.system_kind());
    let nodes = props.content.nodes.iter();
    let columns = nodes.map(|node| column(props, node, system));
    html! { <g class="columns" aria-hidden="true">{ for columns }</g> }
}

/// The entry below the pointer.
pub(in crate::ui::views) fn entry_below(event: &PointerEvent) -> Option<EntryId> {
    let target = event.target_dyn_into::<Element>()?;
    let chip = target.closest("[data-entry-term]").ok()??;
    let number = |name| chip.get_attribute(name)?.parse().ok();
    Some(EntryId {
        index: number("data-index")?,
        term: number("data-entry-term")?,
    })
}

fn column(props: &ColumnsProps, node: &NodeContent, system: SystemKind) -> Html {
    let ColumnsProps {
        layout, content, ..
    } = props;
    let index = node.node.index();
    let Some(column) = layout.columns.get(index) else {
        return html! {};
    };
    let lift = props.lifts.get(index).copied().unwrap_or(0.0);
    let (Some(row), Some(center)) = (layout.rows.get(column.row), layout.center(index, lift))
    else {
        return html! {};
    };
    let end = if layout.has_catalogs {
        row.end
    } else {
        row.log + layout.measures.chip + 14.0
    };
    let is_down = matches!(node.state, NodeState::Down | NodeState::Removed);
    let measures = &layout.measures;
    let is_short = column.width < 10.0 * measures.least;
    let kept = match (node.has_empty_disk, node.has_log, node.keeps_catalog) {
        (true, ..) => words::views::empty_disk(system),
        (_, true, true) if is_short => texts::views::kept_short(),
        (_, true, false) if is_short => texts::views::log_kept_short(),
        (_, true, true) => texts::views::kept(),
        (_, true, false) => texts::views::log_kept(),
        (_, false, _) => "",
    };
    let sizes = (measures.least, measures.small.min(measures.arrow * 0.8));
    let kept_font = fitting_font(text_em(kept), column.width - 2.0, sizes);
    let has_room = !content.slots.is_empty() && layout.has_catalogs;
    let kept = Some(kept).filter(|kept| is_down && has_room && !kept.is_empty());
    let log = log(props, node, column.width);
    html! {
        <g key={node.node.number()} class={classes!("column", state_class(node.state), node.outdated.then_some("outdated"))} data-column={node.node.number().to_string()}
            transform={format!("translate({:.1} 0)", column.x)}>
            <rect class="column-body" y={px(center.y)} width={px(column.width)} height={px(end - center.y)} rx="14" />
            <g transform={format!("translate(0 {:.1})", row.log)}>
                { log }
                if let Some((kept, font)) = kept.zip(kept_font) {
                    <text class="kept" x={px(column.width / 2.0)} y={px(layout.measures.chip + layout.measures.arrow * 0.52)} dy="0.36em"
                        font-size={px(font)}>{ kept }</text>
                }
            </g>
            if layout.has_catalogs {
                <g transform={format!("translate(0 {:.1})", row.card)}>{ card(layout, content, node, column.width, props.on_key.as_ref()) }</g>
            }
        </g>
    }
}

/// The entries, and the arrow below the last applied one.
fn log(props: &ColumnsProps, node: &NodeContent, width: f64) -> Html {
    let ColumnsProps {
        layout,
        content,
        on_entry,
        ..
    } = props;
    let (font, height) = (content.log_font, layout.measures.chip);
    let used = content
        .slots
        .last()
        .map_or(0.0, |slot| slot.left_em + slot.width_em);
    let left = (width - used * font) / 2.0;
    let cells = content.slots.iter().zip(&node.cells).map(|(slot, cell)| {
        let area = (left + slot.left_em * font, slot.width_em * font, height);
        draw_cell(slot, cell, area, content, on_entry)
    });
    let arrow = node.applied_em.map(|em| {
        let (x, end) = (left + em * font, layout.measures.arrow - 3.0);
        let head = (end * 0.24).min(10.0);
        html! {
            <g class="applied" transform={format!("translate({x:.1} {:.1})", height + 3.0)}>
                <path class="applied-line" d={format!("M0 0V{}", px(end - head))} />
                <path d={format!("M-{head:.1} {0:.1}H{head:.1}L0 {end:.1}Z", end - head * 1.15)} />
            </g>
        }
    });
    html! { <g class="log-line" font-size={px(font)}>{ for cells }<>{ arrow }</></g> }
}

/// The sign ≠ on the corner of a stack in which the logs differ.
pub(super) fn unequal(x: f64, height: f64) -> Html {
    let scale = (height / 30.0).max(0.7);
    html! {
        <g class="unequal" transform={format!("translate({x:.1} 0) scale({scale:.2})")}>
            <circle r="8" />
            <path d="M-4 -2h8M-4 2h8M2 -5L-2 5" />
        </g>
    }
}

/// `area` is the left edge, the width and the height.
fn draw_cell(
    slot: &Slot,
    cell: &Cell,
    area: (f64, f64, f64),
    content: &Content,
    on_entry: &Callback<EntryId>,
) -> Html {
    let (x, width, height) = area;
    let (key, has_terms) = (slot.index, content.has_terms);
    let rect = |class: &'static str| {
        html! { <rect {class} x={px(x)} width={px(width)} height={px(height)} rx="5" /> }
    };
    let (entry, text, committed, synced, doomed) = match cell {
        Cell::Missing => {
            return html! { <g {key} class="gap" data-index={key.to_string()}><path d={format!("M{x:.1} {:.1}h{width:.1}", height - 1.0)} /></g> };
        }
        Cell::Compacted => {
            return html! { <g {key} class="chip" data-index={key.to_string()}>{ rect("box") }</g> };
        }
        Cell::Stack {
            count,
            term,
            committed,
        } => {
            let class = classes!(
                "chip",
                "stack",
                (*term > 0).then(|| format!("term-{}", term % 8)),
                (!committed).then_some("uncommitted"),
            );
            let sheet = |place: f64| {
                let x = px(x - 3.0 * place);
                html! { <rect class="box sheet" {x} y={px(3.0 * place)} width={px(width)} height={px((height - 6.0 * place).max(0.0))} rx="5" /> }
            };
            return html! {
                <g {key} {class} data-index={key.to_string()}>
                    { sheet(2.0) }{ sheet(1.0) }{ rect("paper") }{ rect("box") }
                    if slot.is_spelled {
                        <text x={px(x + width / 2.0)} y={px(height / 2.0)} dy="0.36em">{ words::views::older(*count) }</text>
                    }
                    if content.folds_difference { { unequal(x, height) } }
                </g>
            };
        }
        Cell::Entry {
            entry,
            text,
            committed,
            synced,
            doomed,
        } => (entry, text, committed, synced, doomed),
    };
    let id = EntryId::of(entry);
    let onclick = on_entry.reform(move |_: MouseEvent| id);
    let class = classes!(
        "chip",
        format!("term-{}", id.term % 8),
        (!committed).then_some("uncommitted"),
        doomed.then_some("doomed"),
    );
    let term = has_terms
        .then(|| html! { <tspan class="term">{ words::views::short_term(id.term) }</tspan> });
    let space = if has_terms && !text.is_empty() {
        " "
    } else {
        ""
    };
    let font = px(content.log_font * slot.letters(text));
    html! {
        <g {key} {class} data-index={id.index.to_string()} data-entry-term={id.term.to_string()} data-value={text.clone()} {onclick}>
            if !committed { { rect("paper") } }
            { rect("box") }
            if !synced { { rect("unsynced") } }
            if has_terms || !text.is_empty() {
                <text x={px(x + width / 2.0)} y={px(height / 2.0)} dy="0.36em" font-size={font}>{ term }{ space }{ text }</text>
            }
        </g>
    }
}
