//! The column of a node: its log, the arrow that applies one entry after the other, and its catalog.

use std::rc::Rc;

use glassraft_base::NodeId;
use glassraft_run::NodeState;
use yew::prelude::*;

use crate::session::use_view;
use crate::texts;
use crate::ui::entries::EntryId;
use crate::ui::views::appearance::state_class;
use crate::ui::views::asking::Asking;
use crate::ui::views::text_width::{fitting_font, text_em};
use crate::ui::widgets::px;

use super::card::card;
use super::content::{Content, NodeContent};
use super::layout::Layout;
use super::log::{LogCell, applied_arrow, subject_frame};
use super::measures::inset;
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
                .rows
                .iter()
                .map(move |row| (node, node.last_index().min(*row.indexes.end())))
        });
        let waiting = cells.filter(|(node, index)| is_unacknowledged(view, node, *index));
        waiting
            .map(|(node, index)| (node.node, index))
            .collect::<Vec<_>>()
    });
    let nodes = props.content.nodes.iter();
    let columns = nodes.map(|node| column(props, node, &marked));
    // The frame has a lasting group, or else Yew would replace the columns under the pointer when it appears.
    html! { <g class="columns" aria-hidden="true"><g>{ for columns }</g><g>{ subject_frame(&props.content) }</g></g> }
}

/// `marked` are the entries that are stored but not yet acknowledged.
fn column(props: &ColumnsProps, node: &NodeContent, marked: &[(NodeId, u64)]) -> Html {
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
        row.log + layout.measures.log_height + 6.0
    };
    let is_down = matches!(node.state, NodeState::Down | NodeState::Removed);
    let measures = &layout.measures;
    let is_short = column.width < 10.0 * measures.least;
    let kept = match (node.has_empty_disk, node.has_log, node.keeps_catalog) {
        (true, ..) => texts::views::nothing_on_disk(),
        (_, true, true) if is_short => texts::views::kept_short(),
        (_, true, false) if is_short => texts::views::log_kept_short(),
        (_, true, true) => texts::views::kept(),
        (_, true, false) => texts::views::log_kept(),
        (_, false, _) => "",
    };
    let sizes = (
        measures.least,
        measures.small.min(measures.arrow * 0.8).max(measures.least),
    );
    let kept_font = fitting_font(text_em(kept), column.width - 2.0, sizes);
    let has_room = layout.has_catalogs && (node.keeps_catalog || !content.rows.is_empty());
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
                    <text class="kept" x={px(column.width / 2.0)} y={px(measures.log_height + measures.arrow * 0.45)} dy="0.36em"
                        font-size={px(font)}>{ kept }</text>
                }
            </g>
            if layout.has_catalogs {
                <g transform={format!("translate(0 {:.1})", row.card)}>{ card(layout, content, node, column.width, &props.asking) }</g>
            }
        </g>
    }
}

/// The entries, and the arrow from the last applied one.
fn log(props: &ColumnsProps, node: &NodeContent, column: f64, marked: &[(NodeId, u64)]) -> Html {
    let (measures, width) = (&props.layout.measures, column - 2.0 * inset(column));
    let cells = props.content.rows.iter().zip(&node.cells).map(|(row, cell)| {
        let is_awaited = marked.iter().any(|(at, index)| *at == node.node && row.indexes.contains(index));
        html! { <LogCell row={row.clone()} cell={cell.clone()} {width} {is_awaited} on_entry={&props.on_entry} /> }
    });
    let head = (column * 0.04).clamp(3.5, 8.0);
    let end = measures.log_height + measures.arrow;
    html! {
        <g class="log-line" transform={format!("translate({:.1} 0)", inset(column))}>
            <>{ for cells }</>
            { node.applied.map(|start| applied_arrow(width - 2.0 * (head - 3.0), (start, end), head)) }
        </g>
    }
}
