//! The time that is left of the leases of the shown keys, at the leader, which counts it.

use std::rc::Rc;

use glassraft_component::component;
use yew::prelude::*;

use crate::session::{View, use_view};
use crate::texts;
use crate::ui::cluster::views::text_width::text_em;
use crate::ui::shared::widgets::px;

use super::content::Content;
use super::layout::Layout;

#[derive(PartialEq, Properties)]
pub(super) struct LeasesProps {
    pub(super) layout: Rc<Layout>,
    pub(super) content: Rc<Content>,
}

/// The lease of a shown key.
#[derive(Clone, Debug, PartialEq)]
struct Lease {
    /// The place of the key.
    row: usize,
    seconds: u64,
    /// The fraction of the lease's time that is left.
    part: f64,
}

#[component]
pub(super) fn Leases(props: &LeasesProps) -> Html {
    let LeasesProps { layout, content } = props;
    let keys = Rc::clone(content);
    let (leader, leases) = use_view(move |view| leases(view, &keys));
    let column = leader.and_then(|leader| layout.columns.get(leader));
    let Some((column, row)) =
        column.and_then(|column| Some((column, layout.rows.get(column.row)?)))
    else {
        return html! {};
    };
    let inset = column.width * 0.08;
    let font = layout.measures.small;
    let drawn = leases.into_iter().filter_map(|lease| {
        let shown = content.keys.rows.get(lease.row)?;
        let (top, end) = shown.span;
        let card = layout.measures.catalog_height;
        // Between the edge of the row and the value.
        let room = (card * (end - top) - shown.font * 0.8) / 2.0;
        let text = texts::views::lease(lease.seconds).text();
        let y = row.catalog + card * top + (room - 7.0).clamp(-2.0, 4.0);
        let width = column.width - 2.0 * inset;
        let has_text = room > font * 1.1 + 8.0 && text_em(&text) * font <= width;
        Some(html! {
            <g key={lease.row} transform={format!("translate({:.1} {y:.1})", column.x + inset)}>
                <rect class="lease-time" width={px(width)} height="4" rx="2" />
                <rect class="lease-left" width={px(width * lease.part)} height="4" rx="2" />
                if has_text {
                    <text y={px(font * 0.55 + 6.0)} dy="0.36em" font-size={px(font)}>{ text }</text>
                }
            </g>
        })
    });
    html! { <g class="leases">{ for drawn }</g> }
}

/// The index of the leader, and the leases that it counts.
fn leases(view: &View, content: &Content) -> (Option<usize>, Vec<Lease>) {
    let Some(leader) = view.frame.leader() else {
        return (None, Vec::new());
    };
    let rows = content.keys.rows.iter().enumerate();
    let leases = rows.filter_map(|(row, shown)| {
        let lease = leader.keyspace.get(&shown.key)?.kv.lease;
        let timer = leader.lease_timers.get(lease)?;
        let left = timer.expires_at.saturating_sub(view.now);
        let all = timer.expires_at.saturating_sub(timer.renewed_at).max(1);
        Some(Lease {
            row,
            seconds: left.div_ceil(1_000_000),
            // Hundredths are precise enough for a bar that is only as wide as a column.
            part: (left as f64 * 100.0 / all as f64).round().min(100.0) / 100.0,
        })
    });
    (Some(leader.node.index()), leases.collect())
}
