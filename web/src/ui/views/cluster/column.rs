//! The column of a node: its log, the arrow that applies one entry after the other, and its catalog.

use std::rc::Rc;

use glassraft_base::NodeId;
use glassraft_run::NodeState;
use glassraft_world::SystemKind;
use web_sys::Element;
use yew::prelude::*;

use crate::session::use_view;
use crate::texts;
use crate::ui::entries::EntryId;
use crate::ui::views::appearance::state_class;
use crate::ui::views::asking::Asking;
use crate::ui::views::text_width::{fitting_font, text_em};
use crate::ui::widgets::px;
use crate::words;

use super::card::card;
use super::content::{Cell, Content, NodeContent, index_em};
use super::layout::Layout;
use super::replicas::is_unacknowledged;

#[derive(PartialEq, Properties)]
pub(super) struct ColumnsProps {
    pub(super) layout: Rc<Layout>,
    pub(super) content: Rc<Content>,
    /// By [`NodeId::index`].
    pub(super) lifts: Rc<[f64]>,
    /// Called with the entry that the user clicks.
    pub(super) on_entry: Callback<EntryId>,
    pub(super) asking: Asking,
}

#[component]
pub(super) fn Columns(props: &ColumnsProps) -> Html {
    let system = use_view(|view| view.setup.system_kind());
    let content = Rc::clone(&props.content);
    let marked = use_view(move |view| {
        // Under a workload, the marks would change too fast to be seen.
        let nodes = view
            .frame
            .nodes
            .iter()
            .filter(|_| !view.playing || view.frame.workload.clients == 0);
        let cells = nodes.flat_map(|node| {
            content
                .places
                .slots
                .iter()
                .map(move |slot| (node, slot.index))
        });
        let waiting = cells.filter(|(node, index)| is_unacknowledged(view, node, *index));
        waiting
            .map(|(node, index)| (node.node, index))
            .collect::<Vec<_>>()
    });
    let nodes = props.content.nodes.iter();
    let columns = nodes.map(|node| column(props, node, system, &marked));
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

/// `marked` are the entries that are stored but not yet acknowledged.
fn column(
    props: &ColumnsProps,
    node: &NodeContent,
    system: SystemKind,
    marked: &[(NodeId, u64)],
) -> Html {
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
    let has_room = layout.has_catalogs && (node.keeps_catalog || !content.places.slots.is_empty());
    let kept = Some(kept).filter(|kept| is_down && has_room && !kept.is_empty());
    let log = log(props, node, column.width, marked);
    html! {
        <g key={node.node.number()} class={classes!("column", state_class(node.state), node.outdated.then_some("outdated"))}
            data-column={node.node.number().to_string()}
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
                <g transform={format!("translate(0 {:.1})", row.card)}>{ card(layout, content, node, column.width, &props.asking) }</g>
            }
        </g>
    }
}

/// The entries with their indexes, and the arrow below the last applied one.
fn log(props: &ColumnsProps, node: &NodeContent, width: f64, marked: &[(NodeId, u64)]) -> Html {
    let (measures, places) = (&props.layout.measures, &props.content.places);
    let (font, height) = (places.font, measures.chip);
    let mut left = (width - places.slots.iter().map(|slot| slot.width).sum::<f64>()) / 2.0;
    let (mut cells, mut indexes, mut middles) = (Vec::new(), Vec::new(), Vec::new());
    for (slot, cell) in places.slots.iter().zip(&node.cells) {
        let (gap, middle) = ((slot.width * 0.3).min(font * 0.16), left + slot.width / 2.0);
        let is_marked = marked.contains(&(node.node, slot.index));
        cells.push(draw_cell(
            props,
            slot.index,
            cell,
            (left + gap / 2.0, slot.width - gap),
            is_marked,
        ));
        let label = match cell {
            Cell::Missing => None,
            Cell::Stack { count, .. } => Some(words::views::older(*count)),
            _ => Some(slot.index.to_string()),
        };
        let fits = |text: &String| {
            measures.index > 0.0 && index_em(text) * measures.index <= slot.width + 0.01
        };
        indexes.extend(label.filter(fits).map(|text| html! {
            <text key={slot.index} data-above={slot.index.to_string()} x={px(middle)} y="-3.5">{ text }</text>
        }));
        middles.push(middle);
        left += slot.width;
    }
    let arrow = node.applied.map(|place| {
        let (x, end) = (middles[place], measures.arrow - 3.0);
        let head = (end * 0.24).min(10.0);
        html! {
            <g class="applied" transform={format!("translate({x:.1} {:.1})", height + 3.0)}>
                <path class="applied-line" d={format!("M0 0V{}", px(end - head))} />
                <path d={format!("M-{head:.1} {0:.1}H{head:.1}L0 {end:.1}Z", end - head * 1.15)} />
            </g>
        }
    });
    html! {
        <>
            <g class="index" font-size={px(measures.index)}>{ for indexes }</g>
            <g class="log-line" font-size={px(font)}><>{ for cells }</><>{ arrow }</></g>
        </>
    }
}

/// The hourglass on the corner of an entry whose acknowledgement the leader is waiting for.
pub(super) fn hourglass(x: f64, y: f64, font: f64) -> Html {
    html! {
        <g class="unacknowledged" transform={format!("translate({x:.1} {y:.1}) scale({:.2})", font / 16.0)}>
            <circle r="8" />
            <path d="M-3.2-4.4h6.4l-6.4 8.8h6.4z" />
        </g>
    }
}

/// The sign ≠ on the corner of a stack in which the logs differ.
pub(super) fn unequal(x: f64, y: f64, font: f64) -> Html {
    let scale = font / 16.0;
    html! {
        <g class="unequal" transform={format!("translate({x:.1} {y:.1}) scale({scale:.2})")}>
            <circle r="8" />
            <path d="M-4 -2h8M-4 2h8M2 -5L-2 5" />
        </g>
    }
}

/// What a node has at the index `key`, from the left edge `x` on.
fn draw_cell(
    props: &ColumnsProps,
    key: u64,
    cell: &Cell,
    (x, width): (f64, f64),
    is_marked: bool,
) -> Html {
    let ColumnsProps {
        content, on_entry, ..
    } = props;
    let (height, font) = (props.layout.measures.chip, content.places.font);
    let rect = |class: &'static str| {
        html! { <rect {class} x={px(x)} width={px(width)} height={px(height)} rx="5" /> }
    };
    let (entry, text, has_term, committed, synced, doomed) = match cell {
        Cell::Missing => {
            return html! {
                <g {key} class="gap" data-index={key.to_string()}>
                    <path d={format!("M{x:.1} {:.1}h{width:.1}", height - 1.0)} />
                </g>
            };
        }
        Cell::Compacted => {
            return html! { <g {key} class="chip" data-index={key.to_string()}>{ rect("box") }</g> };
        }
        Cell::Stack {
            term, committed, ..
        } => {
            let class = classes!(
                "chip",
                "stack",
                (*term > 0).then(|| format!("term-{}", term % 8)),
                (!committed).then_some("uncommitted"),
            );
            let sheet = |place: f64| {
                let x = px(x - 2.0 * place);
                html! {
                    <rect class="box sheet" {x} y={px(3.0 * place)} width={px(width)} height={px((height - 6.0 * place).max(0.0))}
                        rx="5" />
                }
            };
            return html! {
                <g {key} {class} data-index={key.to_string()}>
                    { sheet(2.0) }{ sheet(1.0) }{ rect("paper") }{ rect("box") }
                    if content.folds_difference { { unequal(x, height, font) } }
                </g>
            };
        }
        Cell::Entry {
            entry,
            text,
            has_term,
            committed,
            synced,
            doomed,
        } => (entry, text, *has_term, committed, synced, doomed),
    };
    let id = EntryId::of(entry);
    let onclick = on_entry.reform(move |_: MouseEvent| id);
    let class = classes!(
        "chip",
        format!("term-{}", id.term % 8),
        (!committed).then_some("uncommitted"),
        doomed.then_some("doomed"),
    );
    let term = has_term
        .then(|| html! { <tspan class="term">{ words::views::short_term(id.term) }</tspan> });
    let space = if has_term && !text.is_empty() {
        " "
    } else {
        ""
    };
    let turn = if content.places.is_upright {
        " rotate(-90)"
    } else {
        ""
    };
    let transform = format!(
        "translate({:.1} {:.1}){turn}",
        x + width / 2.0,
        height / 2.0
    );
    html! {
        <g {key} {class} data-index={id.index.to_string()} data-entry-term={id.term.to_string()} data-value={text.clone()} {onclick}>
            if !committed { { rect("paper") } }
            { rect("box") }
            if !synced { { rect("unsynced") } }
            if has_term || !text.is_empty() {
                <text {transform} dy="0.36em">{ term }{ space }{ text }</text>
            }
            if is_marked { { hourglass(x + width - font * 0.4, height + font * 0.15, font) } }
        </g>
    }
}
