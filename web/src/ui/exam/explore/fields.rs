//! The fields of a query. Each edit goes to the store, so that the address follows it.

use glassraft_explore::{Goal, SearchProblem};
use glassraft_lessons::search::{BOUNDS, Bound};
use glassraft_logs::{Reading, Table};
use web_sys::{HtmlInputElement, HtmlTextAreaElement};
use yew::prelude::*;

use crate::model::Query;
use crate::session::{ExploreCommand, Store};
use crate::texts::{explore, told};
use crate::ui::shared::widgets::readings;

use super::rule_choices::Offers;

pub(super) struct Fields<'a> {
    pub(super) store: &'a Store,
    pub(super) query: &'a Query,
}

impl Fields<'_> {
    fn on_edit<T: 'static>(&self, edit: impl Fn(&mut Query, &T) + 'static) -> Callback<T> {
        let store = self.store.clone();
        self.store.on(move |event| {
            let mut edited = Query::clone(&store.view().query());
            edited.ignored.clear();
            edit(&mut edited, &event);
            ExploreCommand::Show(edited.into())
        })
    }

    /// The chosen changes in one line, which unfolds into the list of all.
    pub(super) fn changes(&self, list: &NodeRef) -> Html {
        let chosen = self.query.changes;
        let on_choose = self.on_edit(|query, changes| query.changes = *changes);
        html! {
            <details ref={list}>
                <summary data-testid="explore-changes">
                    <span>{ explore::changes() }</span>
                    if chosen.is_empty() { { explore::no_changes() } }
                    { for chosen.iter().map(|change| html! { <b>{ told(&change.label()) }</b> }) }
                </summary>
                <Offers {chosen} {on_choose} />
            </details>
        }
    }

    pub(super) fn table_and_goal(&self) -> Html {
        let on_table = self.on_edit(|query, event: &InputEvent| {
            query.table = event.target_unchecked_into::<HtmlTextAreaElement>().value();
        });
        let reading = Table::read(&self.query.table);
        let on_choose = self.on_edit(|query, line: &String| query.table.clone_from(line));
        html! {
            <div class="explore-texts">
                <label class="labelled">
                    <span>{ explore::table() }</span>
                    <textarea class="growing" data-testid="explore-table"
                        rows="1" value={self.query.table.clone()} placeholder={explore::no_table()}
                        spellcheck="false" autocapitalize="off" oninput={on_table} />
                    { for reading.iter().flat_map(Reading::remarks).map(|remark| html! { <span>{ told(remark) }</span> }) }
                </label>
                <label class="labelled">
                    <span>{ explore::goal() }</span>
                    <input data-testid="explore-goal" list="goals" value={self.query.goal.clone()} placeholder={explore::no_goal()}
                        spellcheck="false" autocapitalize="off" oninput={self.on_edit(|query, event| query.goal = typed(event))} />
                </label>
                { for reading.iter().map(|read| readings(&read.choices(), true, &on_choose)) }
                <datalist id="goals">{ for Goal::EXAMPLES.iter().map(|goal| html! { <option value={*goal} /> }) }</datalist>
            </div>
        }
    }

    /// The fields for the bounds of the search. An empty field shows the bound that the search would choose.
    pub(super) fn bounds(&self) -> Html {
        let Query {
            table,
            changes,
            goal,
            ..
        } = self.query;
        let usual = SearchProblem::new(table.parse().ok(), *changes, Goal::read(goal).ok()).bounds;
        let field = |bound: &'static Bound| {
            let oninput = self.on_edit(|query, event| {
                query.bounds.remove(bound.name);
                query
                    .bounds
                    .extend(typed(event).parse().map(|number: u64| (bound.name, number)));
            });
            let value = self
                .query
                .bounds
                .get(bound.name)
                .map(u64::to_string)
                .unwrap_or_default();
            html! {
                <label class="labelled">
                    <span>{ told(&(bound.label)()) }</span>
                    <input inputmode="numeric" maxlength="6" data-testid={format!("bound-{}", bound.name)} {value}
                        placeholder={(bound.get)(&usual).to_string()} pattern="[0-9]*" {oninput} />
                </label>
            }
        };
        BOUNDS.iter().map(field).collect()
    }
}

fn typed(event: &InputEvent) -> String {
    event.target_unchecked_into::<HtmlInputElement>().value()
}
