//! A table of logs without a run, in the look of the Logs view.

use glassraft_core::base::NodeId;
use glassraft_core::logs::{Fate, Verdict};
use yew::prelude::*;

use crate::browser::Size;
use crate::model::{DisplayState, Figure, FigureEntry, FigureRow, Ring};
use crate::ui::widgets::px;

use super::geometry::{Area, Point};
use super::logs::{cell_body, cell_rect};
use super::shapes::node_shape;

/// The distance between two cells. The figure is drawn in these units, and then scaled to its place.
pub(super) const PITCH: f64 = 50.0;

/// The room for the indexes above the cells, and for the badges to their left.
pub(super) const TOP: f64 = 28.0;
pub(super) const LEFT: f64 = 64.0;

/// The room for a node's term and vote.
const BALLOT_WIDTH: f64 = 160.0;

/// How much a small table is enlarged at most.
const MAX_SCALE: f64 = 1.7;

/// The figure with at least so many columns. Without a size, its rows are as high as two lines of text.
pub(crate) fn figure_svg(figure: &Figure, columns: usize, size: Option<Size>, label: &str) -> Html {
    let shown = figure.columns().max(columns);
    // A story without entries is about terms and votes.
    let has_ballots = shown == 0 && figure.rows.iter().any(|row| row.ballot.is_some());
    let right = LEFT
        + if has_ballots {
            BALLOT_WIDTH
        } else {
            PITCH * shown as f64
        };
    let has_verdicts = figure.rows.iter().any(|row| row.can_win.is_some());
    let width = right + if has_verdicts { PITCH } else { 4.0 };
    let height = TOP + PITCH * figure.rows.len() as f64 + 4.0;
    let rows = figure.rows.iter().enumerate().map(|(place, row)| {
        let y = TOP + PITCH * (place as f64 + 0.5);
        let ballot = row.ballot.filter(|_| has_ballots).map(draw_ballot);
        html! { <g transform={format!("translate(0 {y})")}>{ draw_row(row, right) }{ ballot }</g> }
    });
    let content = html! { <>{ draw_indexes(figure.first_index, shown) }<g font-size="26">{ for rows }</g></> };
    framed(content, Size { width, height }, size, label)
}

/// The picture around a drawing of the size `drawn`, which is scaled to `size` and centred there.
pub(super) fn framed(content: Html, drawn: Size, size: Option<Size>, label: &str) -> Html {
    let Size { width, height } = drawn;
    let (outer, frame) = match size {
        Some(size) => {
            let scale = (size.width / (width + 16.0))
                .min(size.height / (height + 8.0))
                .min(MAX_SCALE);
            let (across, down) = (size.width / scale, size.height / scale);
            let frame = [(width - across) / 2.0, (height - down) / 2.0, across, down];
            ([px(size.width), px(size.height)], frame)
        }
        None => {
            let em = |length: f64| format!("{:.2}em", 2.0 * length / PITCH);
            ([em(width), em(height)], [0.0, 0.0, width, height])
        }
    };
    let [outer_width, outer_height] = outer;
    html! {
        <svg class="logs-view table-figure" data-testid="table-figure" width={outer_width} height={outer_height}
            viewBox={frame.map(px).join(" ")} role="img" aria-label={label.to_owned()}>{ content }</svg>
    }
}

pub(super) fn draw_indexes(first: u64, count: usize) -> Html {
    let indexes = (0..count).zip(first..).map(|(column, index)| {
        html! { <text x={px(middle_of(column))} y={px(TOP - 7.0)}>{ index }</text> }
    });
    html! { <g class="header" font-size="20">{ for indexes }</g> }
}

fn draw_ballot((term, vote): (u64, Option<NodeId>)) -> Html {
    let (x, voted) = (
        px(LEFT + BALLOT_WIDTH / 2.0),
        vote.map_or("null".to_owned(), |node| node.to_string()),
    );
    html! {
        <g font-size="19">
            <text x={x.clone()} y="-4">{ format!("currentTerm {term}") }</text>
            <text {x} y="16">{ format!("votedFor {voted}") }</text>
        </g>
    }
}

fn middle_of(column: usize) -> f64 {
    LEFT + PITCH * (column as f64 + 0.5)
}

pub(super) fn draw_row(row: &FigureRow, right: f64) -> Html {
    let log = match &row.entries {
        Some(entries) => entries.iter().enumerate().map(draw_entry).collect(),
        None => html! { <text x={px(middle_of(0))} dy="0.36em">{ "?" }</text> },
    };
    html! {
        <>
            <g transform="translate(28 0) scale(0.86)">{ badge(row.node, row.state) }</g>
            { log }
            if let Some((class, sign)) = row.can_win.map(verdict_sign) {
                <text class={classes!("verdict", class)} x={px(right + PITCH / 2.0)} dy="0.36em">{ sign }</text>
            }
        </>
    }
}

pub(super) fn draw_entry((column, entry): (usize, &FigureEntry)) -> Html {
    let x = middle_of(column);
    let square = |side: f64| Area::around(Point::new(x, 0.0), side, side);
    html! {
        <g class={classes!("chip", entry_classes(entry))}>
            if entry.fate == Some(Fate::Certain) {
                <rect class="safe" x={px(x - PITCH / 2.0)} y={px(-PITCH / 2.0)} width={px(PITCH)} height={px(PITCH)} />
            }
            { cell_body(square(PITCH - 8.0), true, entry.fate == Some(Fate::Doomed)) }
            if entry.ring.is_some() { { cell_rect("outline", square(PITCH - 6.0)) } }
            <text x={px(x)} dy="0.36em" font-size={(entry.term > 99).then_some("18")}>{ entry.term }</text>
        </g>
    }
}

/// The classes that give an entry its colour and its marks.
pub(crate) fn entry_classes(entry: &FigureEntry) -> Classes {
    classes!(
        format!("term-{}", entry.term % 8),
        (!entry.is_committed).then_some("uncommitted"),
        entry.fate.map(fate_class),
        entry.ring.map(|ring| match ring {
            Ring::Named => "named-entry",
            Ring::Offending => "offending",
        }),
    )
}

pub(crate) fn fate_class(fate: Fate) -> &'static str {
    match fate {
        Fate::Certain => "fate-certain",
        Fate::Doomed => "fate-doomed",
        Fate::Depends => "fate-depends",
        Fate::Unknown => "fate-unknown",
    }
}

/// The class and the sign for whether a node can become leader.
pub(crate) fn verdict_sign(can_win: Verdict) -> (&'static str, &'static str) {
    match can_win {
        Verdict::Yes => ("wins", "✓"),
        Verdict::No => ("loses", "✕"),
        Verdict::Unknown => ("may-win", "?"),
    }
}

/// A node's shape and name around the origin, with a radius of 24.
pub(crate) fn badge(node: NodeId, state: DisplayState) -> Html {
    html! {
        <>
            { node_shape(state, 24.0) }
            <text class="badge-name" dy="0.36em" font-size="21">{ node.to_string() }</text>
        </>
    }
}
