//! A message as a piece of log in the lane above its receiver. It begins with the entry that must match.

use glassraft_component::component;
use glassraft_world::{MessageKind, Packet};
use yew::prelude::*;

use crate::session::use_view;
use crate::texts::{self, Phrase};
use crate::ui::shared::widgets::{PtrEq, px};
use crate::words;

use super::super::appearance::term_class;
use super::super::entry::rect;
use super::super::geometry::{Area, Point};
use super::super::movement::{Passage, use_time_of};
use super::super::text_width::text_em;
use super::cells::{area, carried};
use super::exchange::{Comparison, Exchange};
use super::layout::Layout;

/// A piece reaches its lane after this part of its flight, so that it is there when a step stops.
const TRAVEL_SHARE: f64 = 0.4;

/// The space between the entries and the outline of the piece, and that between an entry and its frame.
const PADDING_PX: f64 = 3.5;
const FRAME_PX: f64 = 2.5;

#[derive(PartialEq, Properties)]
pub(super) struct PieceProps {
    pub(super) layout: PtrEq<Layout>,
    pub(super) exchange: Exchange,
}

#[component]
pub(super) fn Piece(props: &PieceProps) -> Html {
    let layout = &*props.layout;
    let Exchange {
        packet,
        flight,
        comparison,
    } = props.exchange;
    // A lesson may pause as the message leaves, and then asks about its receiver.
    let stands =
        use_view(|view| view.reduced_motion || !view.playing && view.throttled.lesson.is_some());
    let passage = match flight {
        Some(moving) if !stands => Passage::Even(moving),
        _ => Passage::Still(1.0),
    };
    let part = (passage.part(use_time_of(vec![passage])) / TRAVEL_SHARE).min(1.0);
    let heights = &layout.heights;
    let row = heights.middle(packet.to.index());
    let lane = row - (heights.pitch + heights.lane) / 2.0 - heights.raised() / 2.0;
    let source = heights.middle(packet.from.index());
    let y = source + (lane - source) * part;
    let Some((whole, content)) = content(layout, &packet) else {
        return Html::default();
    };
    let outline = grown(whole, PADDING_PX);
    let bend = layout.cards - layout.lane().width * 0.5;
    let wire = format!(
        "M{:.1} {source:.1}H{bend:.1}V{y:.1}H{:.1}",
        layout.cards, outline.x
    );
    let colour = (packet.kind == MessageKind::Append).then(|| term_class(packet.term.into()));
    // The result would give away the answer to a lesson's question.
    let has_result = part >= 1.0 && !layout.is_asking;
    html! {
        <g class={classes!("piece", colour, (packet.kind == MessageKind::VoteRequest).then_some("asks-vote"))} data-testid="piece"
            data-route={format!("{} {}", packet.from, packet.to)} font-size={px(layout.log_font)} aria-hidden="true">
            // On its way, the wire would strike through the rows that the piece passes.
            if part >= 1.0 { <path class="piece-wire" d={wire} /> }
            <g transform={format!("translate(0 {y:.1})")}>{ rect("piece-body", outline) }{ content }</g>
            if has_result && let Some(result) = comparison { { verdict(layout, &packet, result, lane + outline.bottom()) } }
        </g>
    }
}

fn grown(inner: Area, by: f64) -> Area {
    Area::around(
        inner.middle(),
        inner.width + 2.0 * by,
        inner.height + 2.0 * by,
    )
}

/// The area that a piece covers, and what it says.
fn content(layout: &Layout, packet: &Packet) -> Option<(Area, Html)> {
    let index = u64::from(packet.index);
    let last = index + u64::from(packet.entries);
    let is_snapshot = packet.kind == MessageKind::Snapshot;
    let first = area(
        layout,
        layout.column_of(if is_snapshot { 1 } else { index.max(1) })?,
    );
    let end = area(layout, layout.column_of(last)?);
    let whole = Area {
        width: end.right() - first.x,
        ..first
    };
    if is_snapshot {
        let forms = [
            texts::views::snapshot_of(index),
            texts::logs_view::snapshot().into(),
            "S".into(),
        ];
        return Some((whole, fitted(layout, whole, &forms)));
    }
    let term = u64::from(packet.log_term);
    let mark = words::views::short_term(term);
    let named = match packet.kind {
        MessageKind::VoteRequest => texts::logs_view::last_entry(&mark),
        _ => texts::logs_view::after_entry(&mark),
    };
    let sender = layout.frame.node(packet.from)?;
    // The entry before the new ones may share a fold with them.
    let new = layout
        .columns
        .iter()
        .filter(|column| column.first > index && column.first <= last);
    let entries = new.filter_map(|column| {
        Some(carried(
            layout,
            column,
            sender.entry(column.last.min(last))?,
        ))
    });
    let said = html! {
        <>
            if index > 0 { <g class="previous">{ fitted(layout, first, &[named, mark.into(), term.to_string().into()]) }</g> }
            <g>{ for entries }</g>
        </>
    };
    Some((whole, said))
}

/// The longest of some texts that fits into an area.
fn fitted(layout: &Layout, room: Area, forms: &[Phrase]) -> Html {
    let mut texts = forms.iter().map(Phrase::text);
    let fitting = texts.find(|text| text_em(text) * layout.log_font <= room.width);
    let text = fitting.or_else(|| forms.last().map(Phrase::text));
    html! { <text class="says" x={px(room.middle().x)} dy="0.36em">{ text }</text> }
}

/// The frame around the receiver's entry, and the sign between it and the piece, which ends at `piece_end`.
fn verdict(layout: &Layout, packet: &Packet, result: Comparison, piece_end: f64) -> Option<Html> {
    let heights = &layout.heights;
    let column = layout
        .column_of(result.index)
        .filter(|own| !own.is_fold())?;
    let mut cell = area(layout, column);
    cell.y += heights.middle(packet.to.index()) - heights.raised();
    let at = Point::new(cell.middle().x, piece_end.midpoint(cell.y));
    let sign = match (packet.kind, result.passes) {
        (MessageKind::VoteRequest, true) => "≥",
        (MessageKind::VoteRequest, false) => "<",
        (_, true) => "=",
        (_, false) => "≠",
    };
    Some(html! {
        <g class={classes!("check", if result.passes { "passes" } else { "fails" })} data-testid="log-check"
            data-index={result.index.to_string()}>
            { rect("checked", grown(cell, FRAME_PX)) }
            <circle cx={px(at.x)} cy={px(at.y)} r={px(heights.font * 0.68)} />
            <text x={px(at.x)} y={px(at.y)} dy="0.33em" font-size={px(heights.font)}>{ sign }</text>
        </g>
    })
}
