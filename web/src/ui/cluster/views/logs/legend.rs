//! The legend. It explains the marks that are in use, as far as one line has room. The help lists all of them.

use std::ops::Range;

use glassraft_lessons::paper::{configuration_entries, undiscarded};
use glassraft_lessons::visible_data::lagging_applied;
use yew::prelude::*;

use crate::texts;
use crate::ui::shared::widgets::px;
use crate::words::legend::Mark;

use super::super::entry::{body, rect};
use super::super::geometry::Area;
use super::super::shapes::{cross, cut_mark};
use super::super::text_width::text_em;
use super::cells::{bar, flag, triangle};
use super::fields::Field;
use super::layout::Layout;

/// The width of a sign with the space after it, and the space between two items, in em.
const SIGN_EM: f64 = 1.55;
const SPACE_EM: f64 = 1.1;

#[derive(Clone, Copy)]
enum Sign {
    Next,
    Match,
    Committed,
    Contradicted,
    Unsynced,
    Applied,
    Term,
    Members,
    Saved,
}

impl Sign {
    /// The explanation of the sign.
    fn mark(self) -> Mark {
        match self {
            Self::Next => Mark::NextIndex,
            Self::Match => Mark::MatchIndex,
            Self::Committed => Mark::Entry,
            Self::Contradicted => Mark::Doomed,
            Self::Unsynced => Mark::Unsynced,
            Self::Applied => Mark::Applied,
            Self::Term => Mark::EntryTerm,
            Self::Members => Mark::Configuration,
            Self::Saved => Mark::Snapshot,
        }
    }
}

pub(super) fn draw(layout: &Layout) -> Html {
    let heights = &layout.heights;
    if layout.is_blank() {
        return html! { <g /> };
    }
    let Some(y) = heights.legend else {
        return in_header(layout);
    };
    let font = (heights.small * 0.95).max(heights.least);
    let width = |item: &(Sign, String)| width_em(item) * font;
    let end = heights.size.width - heights.margin + SPACE_EM * font;
    let mut items = in_use(layout, true);
    // The last item is the least important one, and not worth leaving out the name of the leader.
    if items.iter().rev().skip(1).map(width).sum::<f64>() > end - heights.margin {
        items = in_use(layout, false);
    }
    // The legend begins below the logs if it can.
    let whole: f64 = items.iter().map(width).sum();
    let start = layout.log_left.min(end - whole).max(heights.margin);
    line(&items, start..end, y, font)
}

/// Without a line of its own, the legend names the leader's two marks after the title of the log, unless fields do that.
fn in_header(layout: &Layout) -> Html {
    let heights = &layout.heights;
    let has_fields = layout
        .fields
        .iter()
        .any(|placed| matches!(placed.field, Field::NextIndex(_)));
    let mut items = in_use(layout, false);
    let is_needed = heights.has_tall_header && layout.broken_rules.is_empty() && !has_fields;
    items.retain(|(sign, _)| is_needed && matches!(sign, Sign::Next | Sign::Match));
    let start =
        layout.log_left + (text_em(texts::logs_view::log_index()) + SPACE_EM) * heights.small;
    let needed_em: f64 = items.iter().map(width_em).sum();
    let font = ((layout.log_right - start) / needed_em)
        .min(heights.small)
        .max(heights.least);
    line(
        &items,
        start..layout.log_right,
        heights.header_line(true),
        font,
    )
}

fn width_em((_, text): &(Sign, String)) -> f64 {
    SIGN_EM + text_em(text) + SPACE_EM
}

/// The items that have room between two edges.
fn line(items: &[(Sign, String)], room: Range<f64>, y: f64, font: f64) -> Html {
    let mut x = room.start;
    let drawn = items.iter().filter_map(|item| {
        let left = x;
        if left + width_em(item) * font > room.end + 0.1 {
            return None;
        }
        x += width_em(item) * font;
        Some(html! {
            <g transform={format!("translate({left:.1} {y:.1})")} data-mark={item.0.mark().id()}>
                { sign(item.0, font) }
                <text class="start" x={px(SIGN_EM * font)} dy="0.36em">{ &item.1 }</text>
            </g>
        })
    });
    html! { <g class="legend" aria-hidden="true" font-size={px(font)}>{ for drawn }</g> }
}

/// A sample of each mark with its meaning, within 18 units of the origin.
pub(crate) fn marks_of_logs() -> Vec<(Mark, Html)> {
    let square = |side: f64| Area {
        x: -side / 2.0,
        y: -side / 2.0,
        width: side,
        height: side,
    };
    let centred = |of: Sign| html! { <g transform="translate(-11 0)">{ sign(of, 18.0) }</g> };
    let cell = square(22.0);
    let letter = |text: &'static str| html! { <text dy="0.36em">{ text }</text> };
    let all = [
        (
            Mark::Piece,
            html! { <g class="piece term-1">{ rect("piece-body", square(26.0)) }{ letter("t1") }</g> },
        ),
        (Mark::Lost, cross(1.0)),
        (
            Mark::CutLink,
            html! { <><path class="link cut" d="M-17 0H17" />{ cut_mark() }</> },
        ),
        (Mark::NextIndex, centred(Sign::Next)),
        (Mark::MatchIndex, centred(Sign::Match)),
        (Mark::Applied, centred(Sign::Applied)),
        (Mark::EntryTerm, centred(Sign::Term)),
        (Mark::Entry, centred(Sign::Committed)),
        (
            Mark::Uncommitted,
            html! { <g class="chip uncommitted">{ body(square(22.0), true, false) }</g> },
        ),
        (Mark::Configuration, centred(Sign::Members)),
        (Mark::Unsynced, centred(Sign::Unsynced)),
        (Mark::Doomed, centred(Sign::Contradicted)),
        (
            Mark::Doomed,
            html! { <g class="chip uncommitted">{ body(square(13.0), true, true) }</g> },
        ),
        (
            Mark::Subject,
            html! { <g stroke-width="2">{ rect("highlight", cell) }</g> },
        ),
        (
            Mark::Folded,
            html! { <g class="chip term-1">{ body(cell, true, false) }{ letter("⋯") }</g> },
        ),
        (
            Mark::Snapshot,
            html! { <>{ rect("block", cell) }{ letter("S") }</> },
        ),
        (
            Mark::Partition,
            html! { <g class="side yes">{ rect("side-area", cell) }{ letter("◆") }</g> },
        ),
        (
            Mark::Arrival,
            html! {
                <g class="arrival" stroke-width="2"><path d="M-8-12C12-12 12 10-4 10" /><path class="tip" d="M-10 10l8-4v8z" /></g>
            },
        ),
    ];
    all.map(|(meaning, mark)| {
        (
            meaning,
            html! { <g class="logs-view" font-size="15">{ mark }</g> },
        )
    })
    .into()
}

/// The signs that are in use with their meanings, the most important first.
fn in_use(layout: &Layout, names_leader: bool) -> Vec<(Sign, String)> {
    let frame = &layout.frame;
    let nodes = || frame.nodes.iter();
    let mut items = Vec::new();
    if frame.nodes.len() > 1
        && let Some(leader) = layout.focus.leader
    {
        items.push((Sign::Next, "nextIndex".to_owned()));
        let matched = if names_leader {
            texts::logs_view::as_known(leader).text()
        } else {
            "matchIndex".to_owned()
        };
        items.push((Sign::Match, matched));
    }
    let has_conflict = nodes().any(|node| {
        let last = node.entry(node.last_index());
        last.is_some_and(|entry| layout.is_struck(node, entry))
    });
    let others = [
        (
            Sign::Saved,
            texts::whole_paper::saved(),
            nodes().any(|node| undiscarded(node).is_some()),
        ),
        (
            Sign::Members,
            texts::whole_paper::configuration_entry(),
            nodes().any(|node| configuration_entries(node).next().is_some()),
        ),
        (Sign::Committed, texts::logs_view::committed(), true),
        (
            Sign::Contradicted,
            texts::logs_view::contradicted(),
            has_conflict,
        ),
        (
            Sign::Unsynced,
            texts::logs_view::unsynced(),
            nodes().any(|node| node.synced < node.last_index()),
        ),
        (
            Sign::Applied,
            "lastApplied",
            nodes().any(|node| lagging_applied(node).is_some()),
        ),
        (
            Sign::Term,
            texts::logs_view::entry_term(),
            !layout.has_one_width,
        ),
    ];
    let used = others.into_iter().filter(|(.., is_used)| *is_used);
    items.extend(used.map(|(sign, text, _)| (sign, text.to_owned())));
    items
}

fn sign(sign: Sign, font: f64) -> Html {
    let side = font * 1.25;
    let area = Area {
        x: 0.0,
        y: -side / 2.0,
        width: side,
        height: side,
    };
    let x = side * 0.6;
    let size = font * 0.75;
    match sign {
        Sign::Next => triangle(x, -size / 2.0, size),
        Sign::Match => bar(0.0, side, 0.0, font * 0.3),
        Sign::Applied => flag(x, area.y, side),
        Sign::Committed => html! { <g class="chip term-1">{ body(area, true, false) }</g> },
        Sign::Contradicted => html! { <g class="chip uncommitted">{ body(area, true, true) }</g> },
        Sign::Unsynced => html! { <g class="chip uncommitted">{ body(area, false, false) }</g> },
        Sign::Members => html! { <g class="chip members term-1">{ body(area, true, false) }</g> },
        Sign::Saved => rect("block", area),
        Sign::Term => html! {
            <g class="chip uncommitted">{ body(area, true, false) }<text x={px(side / 2.0)} dy="0.36em">{ "1" }</text></g>
        },
    }
}
