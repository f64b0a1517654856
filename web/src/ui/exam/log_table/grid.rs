//! The table as a grid of buttons, with a row for each node and beside it whether that node can become leader.
//!
//! The grid is a single stop for the Tab key, and the arrow keys move within it.

use std::rc::Rc;

use glassraft_component::component;
use glassraft_logs::{Cell, Verdict};
use yew::prelude::*;

use crate::browser::{self, Size, use_size};
use crate::model::{Asked, Figure, FigureEntry, FigureRow, Ring, TableDraft, members_label};
use crate::session::{Store, TableCommand, use_store};
use crate::texts::{self, log_table, phrase};
use crate::ui::cluster::views::{entry_classes, small_head, verdict_sign};
use crate::ui::shared::widgets::px;
use crate::words::{self, clipped};

use super::cursor::Cursor;

/// The room that the verdict and the voters need beside a row, in px.
const VERDICT_PX: f64 = 350.0;

/// The room of the indexes above the rows, and of a verdict that stands below its row, in px.
const LINE_PX: f64 = 21.0;

/// The limits of a cell's size, in px. A grid that does not fit then scrolls.
const MIN_CELL_PX: f64 = 22.0;
const MAX_CELL_PX: f64 = 56.0;

/// The grid asks for at least this height for each row, in px. If the window lacks it, the editor scrolls.
const MIN_ROW_PX: f64 = 30.0;

/// Cells that a finger has to hit are at least this large, in px.
const MIN_TOUCHED_PX: f64 = 34.0;

/// A grid with more columns than these leaves out those that only snapshots cover.
const FEW_COLUMNS: usize = 16;

/// The longest label of a node that is shown.
const MAX_LABEL_CHARS: usize = 16;

#[derive(PartialEq, Properties)]
pub(super) struct GridProps {
    pub(super) draft: Rc<TableDraft>,
    pub(super) figure: Rc<Figure>,
    pub(super) cursor: Option<Cursor>,
    pub(super) on_cursor: Callback<Option<Cursor>>,
}

/// The size of the cells, and where the verdicts stand.
#[derive(Clone, Copy, PartialEq)]
struct Measures {
    width: f64,
    height: f64,
    /// The entries of the longest log, and the button that appends one.
    columns: usize,
    has_verdicts_beside: bool,
    /// The height that the whole grid asks for.
    least_height: f64,
}

impl Measures {
    fn of(figure: &Figure, room: Size, scrolls_page: bool) -> Self {
        let columns = shown_indexes(figure).count();
        let rows = figure.rows.len() as f64;
        // The badge takes a little more than a column.
        let across = |free: f64| free / (columns as f64 + 1.3);
        let has_verdicts_beside = across(room.width - VERDICT_PX) >= MIN_TOUCHED_PX;
        let (free, below) = if has_verdicts_beside {
            (room.width - VERDICT_PX, 0.0)
        } else {
            (room.width, LINE_PX)
        };
        let (least, down) = if scrolls_page {
            (MIN_TOUCHED_PX, MAX_CELL_PX)
        } else {
            (MIN_CELL_PX, (room.height - LINE_PX) / rows - below)
        };
        let width = across(free)
            .min(down * 1.25)
            .clamp(least, MAX_CELL_PX)
            .floor();
        Self {
            width,
            height: down
                .min(width * 1.1)
                .clamp(least, MAX_CELL_PX - 4.0)
                .floor(),
            columns,
            has_verdicts_beside,
            least_height: LINE_PX + rows * (MIN_ROW_PX + below) + 1.0,
        }
    }
}

/// The indexes that have a column. Each row needs those from the end of its snapshot to the button that appends.
fn shown_indexes(figure: &Figure) -> impl Iterator<Item = u64> {
    let columns = figure.columns();
    (figure.first_index..)
        .take(columns + 1)
        .filter(move |index| {
            let needs = |row: &FigureRow| {
                (row.snapshot.map_or(0, |(last, _)| last)..=row.last_index() + 1).contains(index)
            };
            columns <= FEW_COLUMNS || figure.rows.iter().any(needs)
        })
}

#[component]
pub(super) fn Grid(props: &GridProps) -> Html {
    let store = use_store();
    let room = use_node_ref();
    let figure = &props.figure;
    let measures = Measures::of(figure, use_size(&room), !browser::is_desk());
    use_effect_with((measures, room.clone()), |(measures, room)| {
        let set = |name, length| browser::set_style(room, name, &format!("{}px", px(length)));
        set("--cell-width", measures.width);
        set("--cell-height", measures.height);
        set("--least-height", measures.least_height);
        browser::set_style(room, "--columns", &measures.columns.to_string());
    });
    // The focus follows the cursor only after rendering, because the focused button may disappear and the next may not exist yet.
    let follows = use_mut_ref(|| false);
    let wanted = Rc::clone(&follows);
    let cursor = props.cursor;
    use_effect(move || {
        if let Some(cursor) = cursor
            && wanted.take()
        {
            browser::focus_named(&cursor.test_id());
        }
    });
    let rows = figure.rows.iter().map(|row| draw_row(&store, props, row));
    let indexes = shown_indexes(figure);
    let has_verdicts = figure.rows.iter().any(|row| row.can_win.is_some());
    let on_cursor = props.on_cursor.clone();
    let onkeydown = on_key(
        store.clone(),
        props.cursor,
        Callback::from(move |moved| {
            follows.replace(true);
            on_cursor.emit(moved);
        }),
    );
    html! {
        <div ref={room} class={classes!("table-grid", measures.has_verdicts_beside.then_some("wide"))} data-testid="table-grid"
            role="group" aria-label={texts::logs_view::label()} {onkeydown}>
            <div class="table-row indexes" aria-hidden="true">
                <div class="places"><span class="badge" />{ for indexes.map(|index| html! { <span>{ index }</span> }) }</div>
                if has_verdicts { <p>{ log_table::leaders() }</p> }
            </div>
            { for rows }
        </div>
    }
}

fn on_key(
    store: Store,
    cursor: Option<Cursor>,
    on_move: Callback<Option<Cursor>>,
) -> Callback<KeyboardEvent> {
    Callback::from(move |event: KeyboardEvent| {
        let key = event.key();
        let (Some(draft), Some(cursor)) = (store.view().edited_table(), cursor) else {
            return;
        };
        let has_modifier = event.ctrl_key() || event.meta_key();
        let pressed = match key.as_str() {
            "z" if has_modifier => Some((cursor, Some(TableCommand::Undo))),
            _ if has_modifier || event.alt_key() => None,
            _ => cursor.press(draft.table(), &key).map(|(moved, edited)| {
                let edit = edited.map(TableCommand::Edit);
                (moved, edit.or_else(|| question(&draft, moved)))
            }),
        };
        if let Some((moved, command)) = pressed {
            event.prevent_default();
            on_move.emit(Some(moved));
            if let Some(command) = command {
                store.send(command.into());
            }
        }
    })
}

/// Asks about the node or the entry at a place.
fn question(draft: &TableDraft, cursor: Cursor) -> Option<TableCommand> {
    let asked = match cursor.place {
        0 => Asked::Leader(cursor.node),
        _ => draft.answered.about(cursor.cell(draft.table())?),
    };
    Some(TableCommand::Ask(asked))
}

fn draw_row(store: &Store, props: &GridProps, row: &FigureRow) -> Html {
    let draft = &props.draft;
    let node = row.node;
    let button = |place: usize, class: Classes, label: String, content: Html| {
        let here = Cursor { node, place };
        let is_stop = props
            .cursor
            .map_or(node.index() == 0 && place == 0, |cursor| cursor == here);
        let store = store.clone();
        let draft = Rc::clone(draft);
        let on_cursor = props.on_cursor.clone();
        let onclick = Callback::from(move |_: MouseEvent| {
            // Safari does not focus a button that is clicked.
            browser::focus_named(&here.test_id());
            on_cursor.emit(Some(here));
            let command = question(&draft, here)
                .unwrap_or_else(|| TableCommand::Edit(here.append(draft.table())));
            store.send(command.into());
        });
        html! {
            <button type="button" class={classes!(class, (props.cursor == Some(here)).then_some("selected"))}
                data-testid={here.test_id()} tabindex={if is_stop { "0" } else { "-1" }} aria-label={label}
                {onclick} onfocus={props.on_cursor.reform(move |_| Some(here))}>{ content }</button>
        }
    };
    let entries = row.entries.as_deref().unwrap_or_default();
    let cells = (1..).zip(entries).map(|(place, entry)| {
        let long = (entry.term > 99).then_some("long");
        let class = classes!(
            "slot",
            entry_classes(entry),
            long,
            row.configuration_at(entry.index).map(|_| "members")
        );
        let term = html! { <i>{ entry.term }</i> };
        button(place, class, spoken(row, entry), term)
    });
    let (end, sign) = if row.entries.is_some() {
        ("append", "+")
    } else {
        ("unknown", "?")
    };
    let mut append = log_table::append(node).text();
    if row.entries.is_none() {
        append = texts::series([log_table::unknown().to_owned(), append]).text();
    }
    let shape = html! { <svg viewBox="-28 -28 56 56" aria-hidden="true">{ small_head(&node.to_string(), row.state, 52.0) }</svg> };
    let settings = button(0, "badge".into(), log_table::settings(node).text(), shape);
    let plus = html! { <i>{ sign }</i> };
    let last = button(entries.len() + 1, classes!("slot", end), append, plus);
    let places = [settings]
        .into_iter()
        .chain(compacted(draft, row, &props.figure))
        .chain(cells)
        .chain([last]);
    let label = draft.labels.get(node.index()).cloned().flatten();
    html! {
        <div class="table-row" data-testid={format!("row-{}", node.number())}>
            <div class="places">{ for places }</div>
            <p>
                if let Some(label) = label { <code>{ clipped(&label, MAX_LABEL_CHARS) }</code> }
                { row.can_win.map(|can_win| verdict(draft, row, can_win)) }
            </p>
        </div>
    }
}

/// The cells of a snapshot, which form one block. They show the terms that the table states.
fn compacted(draft: &TableDraft, row: &FigureRow, figure: &Figure) -> Vec<Html> {
    let table = draft.table();
    let last = row.snapshot.map_or(0, |(index, _)| index);
    let slot = |index| {
        let cell = Cell {
            node: row.node,
            index,
        };
        let term = if table.is_guessed(cell) {
            None
        } else {
            table.term_at(cell)
        };
        html! { <span class="slot compacted" title={log_table::snapshot()}><i>{ term }</i></span> }
    };
    shown_indexes(figure)
        .take_while(|index| *index <= last)
        .map(slot)
        .collect()
}

fn verdict(draft: &TableDraft, row: &FigureRow, can_win: Verdict) -> Html {
    let (class, sign) = verdict_sign(can_win);
    let voters = words::log_table::beside_row(&draft.answered, row.node).unwrap_or_default();
    html! {
        <>
            <span class="unseen">{ log_table::leaders() }{ " " }{ row.node.to_string() }{ ": " }</span>
            <b class={classes!("verdict", class)}><span aria-hidden="true">{ sign }</span>{ " " }{ words::log_table::verdict(can_win) }</b>
            { " " }<span>{ words::log_table::labelled(draft, &voters).text() }</span>
        </>
    }
}

/// What a screen reader says of an entry.
fn spoken(row: &FigureRow, entry: &FigureEntry) -> String {
    let name = phrase!(
        log_table::Entry,
        index = entry.index,
        term = entry.term,
        node = row.node
    );
    let fate = entry.fate.map(words::log_table::fate);
    let offence =
        (entry.ring == Some(Ring::Offending)).then(|| log_table::example_impossible().to_owned());
    texts::series(
        [name.text()]
            .into_iter()
            .chain(row.configuration_at(entry.index).map(members_label))
            .chain(fate)
            .chain(offence),
    )
    .text()
}
