//! A table of logs without a run, in the look of the Logs view.

use glassraft_base::NodeId;
use glassraft_logs::{Fate, Verdict};
use yew::prelude::*;

use crate::browser::Size;
use crate::model::{Figure, FigureEntry, FigureRow, Ring, members_label};
use crate::texts;
use crate::ui::shared::widgets::px;

use super::appearance::term_class;
use super::entry;
use super::geometry::{Area, Point};
use super::head::small_head;
use super::text_width::text_em;

/// The distance between two cells. The figure is drawn in these units, and then scaled to its place.
pub(super) const PITCH: f64 = 50.0;

/// The room for the indexes above the cells, and for the heads to their left.
pub(super) const TOP: f64 = 28.0;
pub(super) const LEFT: f64 = 64.0;

/// The side of a node's head.
pub(super) const HEAD: f64 = 45.0;

/// The room for a node's term and vote.
const BALLOT_WIDTH: f64 = 160.0;

/// The letters of a configuration, and of the word in a snapshot.
const LABEL_FONT: f64 = 22.0;

/// How much a small table is enlarged at most.
const MAX_SCALE: f64 = 1.7;

/// The figure with at least so many columns. Without a size, its rows are as high as two lines of text.
pub(crate) fn figure_svg(figure: &Figure, columns: usize, size: Option<Size>, label: &str) -> Html {
    let grid = Grid::of(figure, columns);
    // A story without entries is about terms and votes.
    let has_ballots = grid.edges.len() == 1 && figure.rows.iter().any(|row| row.ballot.is_some());
    let right = grid.right() + if has_ballots { BALLOT_WIDTH } else { 0.0 };
    let has_verdicts = figure.rows.iter().any(|row| row.can_win.is_some());
    let width = right + if has_verdicts { PITCH } else { 4.0 };
    let height = TOP + PITCH * figure.rows.len() as f64 + 4.0;
    let rows = figure.rows.iter().enumerate().map(|(place, row)| {
        let y = TOP + PITCH * (place as f64 + 0.5);
        let ballot = if has_ballots {
            row.ballot.map(draw_ballot)
        } else {
            None
        };
        html! { <g transform={format!("translate(0 {y})")}>{ grid.row(row) }{ ballot }</g> }
    });
    let content = html! { <>{ grid.indexes() }<g font-size="26">{ for rows }</g></> };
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
            let across = size.width / scale;
            let down = size.height / scale;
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

fn draw_ballot((term, vote): (u64, Option<NodeId>)) -> Html {
    let x = px(LEFT + BALLOT_WIDTH / 2.0);
    let voted = vote.map_or("null".to_owned(), |node| node.to_string());
    html! {
        <g font-size="19">
            <text x={x.clone()} y="-4">{ format!("currentTerm {term}") }</text>
            <text {x} y="16">{ format!("votedFor {voted}") }</text>
        </g>
    }
}

/// The columns of a figure. One with a configuration is wider than the others.
pub(super) struct Grid {
    /// The index of each column; `None` for one that stands for a stretch of equal ones.
    shown: Vec<Option<u64>>,
    /// The left edge of each column, and the right edge of the last.
    edges: Vec<f64>,
}

impl Grid {
    /// The grid of a figure, with at least so many columns.
    pub(super) fn of(figure: &Figure, columns: usize) -> Self {
        let mut right = LEFT;
        let mut edges = vec![LEFT];
        let shown = figure.shown_indexes(columns);
        for &index in &shown {
            let labels = figure
                .rows
                .iter()
                .filter_map(|row| row.configuration_at(index?))
                .map(members_label);
            right += PITCH + LABEL_FONT * labels.map(|label| text_em(&label)).fold(0.0, f64::max);
            edges.push(right);
        }
        Self { shown, edges }
    }

    pub(super) fn right(&self) -> f64 {
        self.edges[self.edges.len() - 1]
    }

    /// The place of an index in a row; `None` if it has no column.
    fn place(&self, index: u64) -> Option<Area> {
        let column = self.shown.iter().position(|shown| *shown == Some(index))?;
        Some(between(
            *self.edges.get(column)?,
            *self.edges.get(column + 1)?,
        ))
    }

    pub(super) fn indexes(&self) -> Html {
        let indexes = self.shown.iter().zip(self.edges.windows(2)).map(|(index, edges)| {
            let label = index.map_or("⋯".to_owned(), |index| index.to_string());
            html! { <text x={px(between(edges[0], edges[1]).middle().x)} y={px(TOP - 7.0)}>{ label }</text> }
        });
        html! { <g class="header" font-size="20">{ for indexes }</g> }
    }

    pub(super) fn row(&self, row: &FigureRow) -> Html {
        let cell = |entry: &FigureEntry| {
            Some(draw_cell(
                self.place(entry.index)?,
                entry,
                row.configuration_at(entry.index).map(members_label),
            ))
        };
        let log = match &row.entries {
            Some(entries) => entries.iter().filter_map(cell).collect(),
            None => html! { <text x={px(LEFT + PITCH / 2.0)} dy="0.36em">{ "?" }</text> },
        };
        let folds = self.shown.windows(2).filter_map(|pair| {
            let [Some(before), None] = *pair else {
                return None;
            };
            row.entry(before)?;
            Some(html! { <text x={px(self.place(before)?.middle().x + PITCH)} dy="0.36em">{ "⋯" }</text> })
        });
        html! {
            <>
                <g transform="translate(28 0)">{ small_head(&row.node.to_string(), row.state, HEAD) }</g>
                { self.snapshot(row) }
                { log }
                { for folds }
                if let Some((class, sign)) = row.can_win.map(verdict_sign) {
                    <text class={classes!("verdict", class)} x={px(self.right() + PITCH / 2.0)} dy="0.36em">{ sign }</text>
                }
            </>
        }
    }

    /// A block that ends with lastIncludedTerm. Entries that the log has not yet discarded lie on top of it.
    fn snapshot(&self, row: &FigureRow) -> Option<Html> {
        let (index, term) = row.snapshot?;
        let last = self.place(index)?;
        let whole = between(LEFT, last.right());
        if row
            .entries
            .iter()
            .flatten()
            .any(|entry| entry.index <= index)
        {
            return Some(entry::rect("block", inset(whole, 0.5)));
        }
        let mut words = [texts::logs_view::snapshot(), "S"].into_iter();
        let word = words.find(|word| text_em(word) * LABEL_FONT < last.x - LEFT);
        Some(html! {
            <g class="snapshot">
                { entry::rect("block", inset(whole, 4.0)) }
                <text x={px(f64::midpoint(LEFT + 8.0, last.x))} dy="0.36em" font-size={px(LABEL_FONT)}>{ word }</text>
                { draw_term(last, &format!("{}{term}", if word.is_none() { "S" } else { "" }),
                    row.configuration_at(index).map(members_label)) }
            </g>
        })
    }
}

fn between(left: f64, right: f64) -> Area {
    Area::around(
        Point::new(f64::midpoint(left, right), 0.0),
        right - left,
        PITCH,
    )
}

fn inset(place: Area, margin: f64) -> Area {
    Area::around(
        place.middle(),
        place.width - 2.0 * margin,
        place.height - 2.0 * margin,
    )
}

/// An entry in a column of the usual width.
pub(super) fn draw_entry((column, entry): (usize, &FigureEntry)) -> Html {
    let left = LEFT + PITCH * column as f64;
    draw_cell(between(left, left + PITCH), entry, None)
}

fn draw_cell(place: Area, entry: &FigureEntry, members: Option<String>) -> Html {
    html! {
        <g class={classes!("chip", entry_classes(entry), members.is_some().then_some("members"))}>
            if entry.fate == Some(Fate::Certain) {
                <rect class="safe" x={px(place.x)} y={px(place.y)} width={px(place.width)} height={px(PITCH)} />
            }
            { entry::body(inset(place, 4.0), true, entry.fate == Some(Fate::Doomed)) }
            if entry.ring.is_some() { { entry::rect("outline", inset(place, 3.0)) } }
            { draw_term(place, &entry.term.to_string(), members) }
        </g>
    }
}

fn draw_term(place: Area, term: &str, members: Option<String>) -> Html {
    html! {
        <text x={px(place.middle().x)} dy="0.36em" font-size={(term.len() > 2).then_some("18")}>
            { term }
            if let Some(label) = members { <tspan class="written" dx="7" font-size={px(LABEL_FONT)}>{ label }</tspan> }
        </text>
    }
}

/// The classes that give an entry its colour and its marks.
pub(crate) fn entry_classes(entry: &FigureEntry) -> Classes {
    classes!(
        term_class(entry.term),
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
