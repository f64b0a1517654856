//! The logs at one line of a lab's trace, in the look of the Logs view. Its nodes keep the lab's numbers, from 0.

use glassraft_base::Role as NodeRole;
use glassraft_traces::{Cell, Moment, Role, Row};
use yew::prelude::*;

use crate::browser::Size;
use crate::model::{DisplayState, FigureEntry, Ring};
use crate::ui::shared::widgets::px;

use super::head::small_head;
use super::log_table::{HEAD, LEFT, PITCH, TOP, draw_entry, framed};

/// The room for a node's term and vote.
const BALLOT_WIDTH: f64 = 160.0;

/// How large the style sheet draws a unit of the figure on a phone and elsewhere, in px, and the width between the two.
const SCALES: (f64, f64) = (0.6, 0.72);
const NARROW_PX: f64 = 600.0;

/// How many columns of the logs fit into a width.
#[expect(clippy::cast_possible_truncation, reason = "only whole columns fit")]
pub(crate) fn trace_indexes(width: f64) -> u32 {
    let scale = if width < NARROW_PX {
        SCALES.0
    } else {
        SCALES.1
    };
    ((width / scale - LEFT - BALLOT_WIDTH) / PITCH) as u32
}

pub(crate) fn trace_logs(moment: &Moment, label: &str) -> Html {
    let indexes = moment.indexes.iter().enumerate().map(|(column, index)| {
        let number = index.map_or("⋯".to_owned(), |shown| shown.to_string());
        text("", middle(column), 13.0, &number)
    });
    let rows = moment.rows.iter().enumerate().map(|(node, row)| {
        let cells = row.cells.iter().enumerate().map(draw_cell).collect();
        let parts = [
            moved(28.0, 0.0, trace_head(node, row.role, HEAD)),
            text("ballot", LEFT, -10.0, &format!("currentTerm {}", row.term)),
            text("ballot", LEFT, 10.0, &format!("votedFor {}", row.vote)),
            moved(BALLOT_WIDTH, 0.0, cells),
        ];
        moved(
            0.0,
            TOP + PITCH * (node as f64 + 0.5),
            Html::from_iter(parts),
        )
    });
    let content = html! {
        <>
            <g class="header" font-size="20">{ moved(BALLOT_WIDTH, 0.0, indexes.collect()) }</g>
            <g font-size="26">{ rows.collect::<Html>() }</g>
        </>
    };
    let drawn = Size {
        width: LEFT + BALLOT_WIDTH + PITCH * moment.indexes.len() as f64,
        height: TOP + PITCH * moment.rows.len() as f64,
    };
    let spoken = moment.rows.iter().enumerate().map(spoken_row);
    framed(
        content,
        drawn,
        None,
        &format!("{label}.{}", spoken.collect::<String>()),
    )
}

/// A row in words for a screen reader, like those of a figure.
fn spoken_row((node, row): (usize, &Row)) -> String {
    let terms: String = row
        .cells
        .iter()
        .map(|cell| format!(" {}", sign_of(*cell)))
        .collect();
    format!(
        " n{node} (currentTerm {}, votedFor {}):{terms};",
        row.term, row.vote
    )
}

fn sign_of(cell: Cell) -> String {
    match cell {
        Cell::Entry { term, .. } => term.to_string(),
        Cell::Unknown => "?".to_owned(),
        Cell::Snapshot => "S".to_owned(),
        Cell::Folded => "⋯".to_owned(),
    }
}

fn middle(column: usize) -> f64 {
    LEFT + PITCH * (column as f64 + 0.5)
}

fn draw_cell((column, cell): (usize, &Cell)) -> Html {
    let Cell::Entry {
        term,
        is_applied,
        is_named,
    } = *cell
    else {
        let x = middle(column);
        let block =
            (*cell != Cell::Folded).then(|| path("block", format!("M{} -21h42v42h-42z", x - 21.0)));
        return block
            .into_iter()
            .chain([text("", x, 0.0, &sign_of(*cell))])
            .collect();
    };
    let entry = FigureEntry {
        is_committed: is_applied,
        ring: is_named.then_some(Ring::Named),
        ..FigureEntry::plain(0, term, None)
    };
    draw_entry((column, &entry))
}

/// A node's head around the origin.
pub(super) fn trace_head(node: usize, role: Role, side: f64) -> Html {
    let state = match role {
        Role::Follower => DisplayState::Up(NodeRole::Follower),
        Role::Candidate => DisplayState::Up(NodeRole::Candidate),
        Role::Leader => DisplayState::Up(NodeRole::Leader),
        Role::Down => DisplayState::Crashed,
    };
    small_head(&format!("n{node}"), state, side)
}

pub(super) fn moved(x: f64, y: f64, content: Html) -> Html {
    html! { <g transform={format!("translate({x} {y})")}>{ content }</g> }
}

pub(super) fn path(class: &'static str, d: String) -> Html {
    html! { <path {class} {d} /> }
}

pub(super) fn text(class: &'static str, x: f64, y: f64, words: &str) -> Html {
    html! { <text {class} x={px(x)} y={px(y)} dy="0.36em">{ words }</text> }
}
