//! The controls for the selected entry or node. Each change appears in the text field, which thereby teaches its syntax.

use glassraft_core::base::NodeId;
use glassraft_core::logs::{Row, Table};
use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::session::{Store, TableCommand};
use crate::texts::what_if;
use crate::ui::widgets::{Button, Select};

use super::cursor::{Cursor, Edited};

pub(super) fn tools(store: &Store, table: &Table, cursor: Option<Cursor>) -> Html {
    let Some(cursor) = cursor else {
        return html! {};
    };
    let tools = Tools {
        store,
        table,
        cursor,
    };
    let entry = cursor.cell(table).and_then(|cell| table.term_at(cell));
    let content = match (entry, table.row(cursor.node)) {
        (Some(term), _) => tools.of_entry(term),
        (None, Some(row)) if cursor.place == 0 => tools.of_node(row),
        _ => return html! {},
    };
    html! { <div key={cursor.test_id()} class="place-tools" data-testid="place-tools">{ content }</div> }
}

struct Tools<'a> {
    store: &'a Store,
    table: &'a Table,
    cursor: Cursor,
}

impl Tools<'_> {
    /// A callback that changes the table.
    fn edit<T: 'static>(
        &self,
        change: impl Fn(&Table, Cursor, T) -> Edited + 'static,
    ) -> Callback<T> {
        let (store, table, cursor) = (self.store, self.table.clone(), self.cursor);
        store.on(move |input| TableCommand::Edit(change(&table, cursor, input)))
    }

    /// A callback that changes the selected row.
    fn edit_row<T: 'static>(
        &self,
        row: &Row,
        change: impl Fn(Row, T) -> Row + 'static,
    ) -> Callback<T> {
        let row = row.clone();
        self.edit(move |table, cursor, input| {
            table.with_row(cursor.node, change(row.clone(), input))
        })
    }

    fn of_entry(&self, term: u64) -> Html {
        let set = self.edit(move |table, cursor, typed: Option<u64>| {
            cursor.set_term(table, typed.unwrap_or(term))
        });
        html! {
            <>
                { number("entry-term", what_if::term(), Some(term), set) }
                <Button test_id="delete-entry" label={what_if::delete()} onclick={self.edit(|table, cursor, _| cursor.delete(table))} />
            </>
        }
    }

    fn of_node(&self, row: &Row) -> Html {
        let (table, node) = (self.table, self.cursor.node);
        let next_index = |peer: NodeId| {
            let set = self.edit_row(row, move |row, index| row.with_next_index(peer, index));
            let label = format!("nextIndex[{peer}]");
            number("next-index", &label, row.next_index(peer), set)
        };
        let followers = table.nodes().filter(|peer| *peer != node && row.leads());
        let set_first =
            self.edit(|table, _, index: Option<u64>| table.with_first_index(index.unwrap_or(1)));
        html! {
            <>
                <b>{ node.to_string() }</b>
                { check("node-leads", what_if::leads(), row.leads(), self.edit_row(row, |row, ()| { let leads = row.leads(); row.with_leading(!leads) })) }
                { check("node-down", what_if::down(), row.is_down(), self.edit_row(row, |row, ()| { let is_down = row.is_down(); row.with_down(!is_down) })) }
                { check("node-unknown", what_if::unknown(), row.log().is_none(), self.edit(|table, cursor, ()| cursor.toggle_unknown(table))) }
                { number("node-term", "currentTerm", row.term(), self.edit_row(row, Row::with_term)) }
                { self.vote(row) }
                { number("node-commit", "commitIndex", row.commit(), self.edit_row(row, Row::with_commit)) }
                <>{ for followers.map(next_index) }</>
                { number("first-index", what_if::first_index(), Some(table.first_index()), set_first) }
                <Button test_id="remove-node" label={what_if::remove_node()} onclick={self.edit(|table, cursor, _| table.without_node(cursor.node))} />
            </>
        }
    }

    /// The first choice leaves the vote open.
    fn vote(&self, row: &Row) -> Html {
        let candidates = self.table.nodes().map(|node| Some(Some(node)));
        let votes: Vec<_> = [None, Some(None)].into_iter().chain(candidates).collect();
        let option = |vote: &Option<Option<NodeId>>| {
            let name = match vote {
                None => "–".to_owned(),
                Some(None) => what_if::nobody().to_owned(),
                Some(Some(node)) => node.to_string(),
            };
            (name.clone(), name)
        };
        let options: Vec<_> = votes.iter().map(option).collect();
        let selected = votes.iter().position(|vote| *vote == row.vote());
        let on_select = self.edit_row(row, move |row, chosen: usize| row.with_vote(votes[chosen]));
        html! { <label>{ "votedFor" }<Select test_id="node-vote" {options} {selected} {on_select} /></label> }
    }
}

/// An input for a number. An empty one leaves the value open.
fn number(
    test_id: &'static str,
    label: &str,
    value: Option<u64>,
    on_change: Callback<Option<u64>>,
) -> Html {
    let onchange = Callback::from(move |event: Event| {
        let input = event.target_unchecked_into::<HtmlInputElement>();
        if input.report_validity() {
            on_change.emit(input.value().parse().ok());
        }
    });
    html! {
        <label>
            { label }
            <input type="number" min="0" max="999" inputmode="numeric" placeholder="–" data-testid={test_id}
                value={value.map(|number| number.to_string()).unwrap_or_default()} {onchange} />
        </label>
    }
}

pub(super) fn check(
    test_id: &'static str,
    label: &str,
    checked: bool,
    on_toggle: Callback<()>,
) -> Html {
    let onchange = Callback::from(move |_: Event| on_toggle.emit(()));
    html! { <label><input type="checkbox" data-testid={test_id} {checked} {onchange} />{ label }</label> }
}
