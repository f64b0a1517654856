//! The controls for the selected entry or node. Each change appears in the text field, which thereby teaches its syntax.

use glassraft_base::{Configuration, NodeId};
use glassraft_logs::{Cell, Row, Table};
use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::session::{Store, TableCommand};
use crate::texts::log_table;
use crate::ui::shared::widgets::{Button, Select};

use super::cursor::{Cursor, Edited};

/// What the field for a configuration accepts.
const MEMBERS: &str = r"[nsS1-9, \{\}]+(\+[nsS1-9, \{\}]+)?";

pub(super) fn tools(store: &Store, table: &Table, cursor: Option<Cursor>) -> Html {
    let Some(cursor) = cursor else {
        return html! {};
    };
    let tools = Tools {
        store,
        table,
        cursor,
    };
    let entry = cursor
        .cell(table)
        .and_then(|cell| Some((cell, table.term_at(cell)?)));
    let content = match (entry, table.row(cursor.node)) {
        (Some((cell, term)), _) => tools.of_entry(cell, term),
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
        let store = self.store;
        let table = self.table.clone();
        let cursor = self.cursor;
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

    fn of_entry(&self, cell: Cell, term: u64) -> Html {
        let set = self.edit(move |table, cursor, typed: Option<u64>| {
            cursor.set_term(table, typed.unwrap_or(term))
        });
        html! {
            <>
                { number("entry-term", log_table::term(), Some(term), set) }
                { self.configuration(cell, term) }
                <Button test_id="delete-entry" label={log_table::delete()} onclick={self.edit(|table, cursor, _| cursor.delete(table))} />
            </>
        }
    }

    /// The field takes the numbers of the members, with a plus between the old and the new ones of a joint configuration.
    fn configuration(&self, cell: Cell, term: u64) -> Html {
        let written = |nodes: &[NodeId]| {
            nodes
                .iter()
                .map(NodeId::to_string)
                .collect::<Vec<_>>()
                .join(" ")
        };
        let value = match self.table.configuration_at(cell) {
            Some(joint) if !joint.outgoing.is_empty() => {
                format!("{} + {}", written(&joint.outgoing), written(&joint.voters))
            }
            Some(plain) => written(&plain.voters),
            None => String::new(),
        };
        let set = self.edit(move |table, _, typed: String| {
            let named = |text: &str| {
                NodeId::first(9)
                    .filter(|node| text.contains(&node.number().to_string()))
                    .collect()
            };
            let (old, new) = typed.split_once('+').unwrap_or(("", &typed));
            let read = Configuration {
                voters: named(new),
                outgoing: named(old),
                learners: Vec::new(),
            };
            table.with_configuration(cell.index, term, (!typed.is_empty()).then_some(read))
        });
        html! {
            <label>
                { log_table::configuration() }
                <input data-testid="entry-members" placeholder="n1 n2 n3 + n3 n4 n5" pattern={MEMBERS} autocapitalize="off"
                    {value} onchange={if_valid(set)} />
            </label>
        }
    }

    /// The settings that few questions need, which stay folded.
    fn more(&self, row: &Row) -> Html {
        let table = self.table;
        let node = self.cursor.node;
        let is_member =
            |among: &Table, other| among.members().is_none_or(|all| all.contains(&other));
        let toggle_member = self.edit(move |before, _, ()| {
            let members: Vec<_> = before
                .nodes()
                .filter(|other| is_member(before, *other) != (*other == node))
                .collect();
            before.with_members(Some(members).filter(|all| all.len() < before.rows().len()))
        });
        let match_index = |peer: NodeId| {
            let set = self.edit_row(row, move |row, index| row.with_match_index(peer, index));
            number(
                "match-index",
                &format!("matchIndex[{peer}]"),
                row.match_index(peer),
                set,
            )
        };
        let followers = table.nodes().filter(|peer| *peer != node && row.leads());
        let stands = row.is_candidate();
        let set_snapshot = self.edit_row(row, |row, index: Option<u64>| {
            row.with_snapshot(index.unwrap_or(0))
        });
        html! {
            <details>
                <summary data-testid="node-more">{ log_table::more() }</summary>
                <div class="place-tools">
                    { check("node-candidate", log_table::candidate(), stands,
                        self.edit_row(row, move |row, ()| row.with_candidacy(!stands))) }
                    { check("node-member", log_table::initial_member(), is_member(table, node), toggle_member) }
                    { number("node-snapshot", log_table::snapshot(), Some(row.snapshot()).filter(|index| *index > 0), set_snapshot) }
                    { number("node-applied", "lastApplied", row.applied(), self.edit_row(row, Row::with_applied)) }
                    <>{ for followers.map(match_index) }</>
                </div>
            </details>
        }
    }

    fn of_node(&self, row: &Row) -> Html {
        let table = self.table;
        let node = self.cursor.node;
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
                { check("node-leads", log_table::leads(), row.leads(),
                    self.edit_row(row, |row, ()| { let leads = row.leads(); row.with_leading(!leads) })) }
                { check("node-down", log_table::down(), row.is_down(),
                    self.edit_row(row, |row, ()| { let is_down = row.is_down(); row.with_down(!is_down) })) }
                { check("node-unknown", log_table::unknown(), row.log().is_none(),
                    self.edit(|table, cursor, ()| cursor.toggle_unknown(table))) }
                { number("node-term", "currentTerm", row.term(), self.edit_row(row, Row::with_term)) }
                { self.vote(row) }
                { number("node-commit", "commitIndex", row.commit(), self.edit_row(row, Row::with_commit)) }
                <>{ for followers.map(next_index) }</>
                { number("first-index", log_table::first_index(), Some(table.first_index()), set_first) }
                <Button test_id="remove-node" label={log_table::remove_node()}
                    onclick={self.edit(|table, cursor, _| table.without_node(cursor.node))} />
                { self.more(row) }
            </>
        }
    }

    /// The menu for a node's vote. Its first choice leaves the vote open.
    fn vote(&self, row: &Row) -> Html {
        let candidates = self.table.nodes().map(|node| Some(Some(node)));
        let votes: Vec<_> = [None, Some(None)].into_iter().chain(candidates).collect();
        let option = |vote: &Option<Option<NodeId>>| {
            let name = match vote {
                None => "–".to_owned(),
                Some(None) => log_table::nobody().to_owned(),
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

/// Passes on the text of an input, or lets the browser say what is wrong with it.
fn if_valid(on_change: Callback<String>) -> Callback<Event> {
    Callback::from(move |event: Event| {
        let input = event.target_unchecked_into::<HtmlInputElement>();
        if input.report_validity() {
            on_change.emit(input.value());
        }
    })
}

/// An input for a number. An empty one leaves the value open.
fn number(
    test_id: &'static str,
    label: &str,
    value: Option<u64>,
    on_change: Callback<Option<u64>>,
) -> Html {
    let onchange = if_valid(Callback::from(move |typed: String| {
        on_change.emit(typed.parse().ok());
    }));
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
    html! { <label class="ticked"><input type="checkbox" data-testid={test_id} {checked} {onchange} />{ label }</label> }
}
