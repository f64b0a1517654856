//! The number of lost messages at the line of a partition.

use std::collections::BTreeMap;

use glassraft_run::LostMessage;
use glassraft_world::{LossReason, MessageKind, Packet};
use yew::prelude::*;

use crate::session::View;
use crate::texts;
use crate::ui::views::geometry::{Area, Point};
use crate::ui::views::shapes::cross;
use crate::ui::views::text_width::text_em;
use crate::ui::views::undelivered::current_losses;
use crate::ui::widgets::px;

use super::layout::Layout;
use super::space::Space;

/// For each cut, the most messages that one sender has lost there.
pub(super) fn at_cuts(view: &View, layout: &Layout) -> BTreeMap<usize, usize> {
    let (mut counts, mut found) = (BTreeMap::new(), BTreeMap::new());
    for loss in current_losses(view).filter(|loss| !is_routine(&loss.packet)) {
        if let Some(cut) = cut_that_lost(layout, loss) {
            let count = counts.entry((cut, loss.packet.from)).or_insert(0);
            *count += 1;
            let most = found.entry(cut).or_insert(0);
            *most = usize::max(*most, *count);
        }
    }
    found
}

/// A cross on the line of a cut, with the count below it, or beside it if the line is horizontal.
pub(super) fn draw(
    (cut, count): (usize, usize),
    layout: &Layout,
    space: &mut Space,
) -> Option<Html> {
    let (at, font) = (layout.cut_place(cut), layout.measures.small);
    let (sign, high) = (font * 1.5, layout.rows.first()?.high);
    let forms = [texts::views::lost_at_cut(count).text(), count.to_string()];
    forms.into_iter().find_map(|text| {
        let width = text_em(&text) * font + 6.0;
        let (wanted, (cross_x, cross_y), (text_x, text_y)) = if layout.is_stacked() {
            let x = layout.size.width - sign - width / 2.0;
            (Area::around(Point { x, y: at }, sign + width, sign), (-width / 2.0, 0.0), (sign / 2.0, 0.0))
        } else {
            (Area::around(Point { x: at, y: high }, width.max(sign), sign + font * 1.2), (0.0, -font * 0.6), (0.0, sign / 2.0))
        };
        let Point { x, y } = space.take(wanted, 2.0 * sign)?;
        Some(html! {
            <g key={cut} class="cross" data-testid="lost-at-cut" data-count={count.to_string()}>
                <g transform={format!("translate({:.1} {:.1})", x + cross_x, y + cross_y)}>{ cross(sign / 19.0) }</g>
                <text x={px(x + text_x)} y={px(y + text_y)} dy="0.35em" font-size={px(font)}>{ text }</text>
            </g>
        })
    })
}

/// Whether a message is not counted, because leaders send such messages all the time.
fn is_routine(packet: &Packet) -> bool {
    match packet.kind {
        MessageKind::Heartbeat | MessageKind::HeartbeatResponse => true,
        MessageKind::Append => packet.entries == 0,
        _ => false,
    }
}

/// The cut between two sides at which a message was lost.
pub(super) fn cut_that_lost(layout: &Layout, loss: &LostMessage) -> Option<usize> {
    let (from, to) = (loss.packet.from.index(), loss.packet.to.index());
    layout
        .cut_between(from, to)
        .filter(|_| loss.reason == LossReason::Cut)
}
