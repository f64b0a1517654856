//! The buttons of the editor: those that bring another table, and those that do something with this one.

use std::rc::Rc;

use glassraft_component::component;
use glassraft_logs::{MAX_ROWS, Table};
use glassraft_world::orders::{PaperRule, RuleChange, Setting};
use yew::prelude::*;

use crate::model::TableTopic;
use crate::session::{Store, TableCommand, use_store};
use crate::texts::{log_table, paper, rule_changes, series, told};
use crate::ui::shared::widgets::{Button, Dropdown};
use crate::words::rule_changes::label;
use crate::{browser, words};

use super::field::DraftProps;
use super::tools::check;

/// The size of a random table.
const RANDOM_NODES: usize = 5;
const RANDOM_ENTRIES: usize = 7;

pub(super) fn sources(store: &Store) -> Html {
    let example = |(number, (name, table)): (usize, (String, &str))| {
        let onclick = store.on_click(TableCommand::Replace(table.to_owned()));
        html! {
            <button type="button" class="choice" data-testid={format!("table-example-{number}")} {onclick}>
                <strong>{ name }</strong><code>{ table }</code>
            </button>
        }
    };
    let examples: Html = (1..)
        .zip(words::log_table::examples())
        .map(example)
        .collect();
    let random = store.on(|_| {
        let table = Table::random(browser::random(), RANDOM_NODES, RANDOM_ENTRIES);
        TableCommand::Edit(Ok(table))
    });
    html! {
        <>
            <Dropdown test_id="table-examples" label={log_table::examples()}>{ examples }</Dropdown>
            <Button test_id="random-table" repeats=true label={log_table::random()} onclick={random} />
        </>
    }
}

#[component]
pub(super) fn Actions(props: &DraftProps) -> Html {
    let store = use_store();
    let draft = &props.draft;
    let obstacle = use_memo(Rc::clone(&draft.answered), |answered| {
        answered.table.to_start().err()
    });
    let variants = draft.variants;
    let toggle = |setting| store.on(move |()| TableCommand::Vary(setting));
    let is_single = variants.max_entries() == Some(1);
    let is_manual = !variants.timers();
    let timers = toggle(Setting::Timers(is_manual));
    let toggle_manual = toggle(Setting::Sending(is_manual)).reform(move |()| timers.emit(()));
    // Whether a cluster can start would give the first answer away.
    let may_tell = draft.shows(TableTopic::Reach);
    let note = match &*obstacle {
        Some(error)
            if may_tell && draft.answered.is_impossible() && error.violation().is_some() =>
        {
            log_table::no_start().to_owned()
        }
        Some(error) if may_tell => told(error.wording()),
        _ if !variants.broken().is_empty() => {
            rule_changes::in_table(series(variants.broken().iter().map(RuleChange::name))).text()
        }
        // The remarks say how this table was read, which need not be digit by digit.
        _ if !draft.remarks.is_empty() => String::new(),
        _ => log_table::hint().to_owned(),
    };
    let change = |change: RuleChange| {
        let is_on = variants.breaks(change);
        let switch = if is_on { Setting::Keep } else { Setting::Break };
        let name = label(change.into());
        check(change.name(), &name, is_on, toggle(switch(change)))
    };
    html! {
        <div class="table-actions">
            if may_tell {
                <button type="button" class="primary" data-testid="start-table" aria-describedby="table-note"
                    disabled={obstacle.is_some() || draft.error.is_some()} onclick={store.on_click(TableCommand::Start)}>
                    { log_table::start() }
                </button>
                if obstacle.is_none() && draft.error.is_none() && let Some(node) = draft.receiver() {
                    <Button test_id="hand-from-table" label={paper::hand()} onclick={store.on_click(TableCommand::Hand(node))} />
                }
                <Dropdown test_id="table-variants" label={log_table::variants()}>
                    { check("variant-no-op", log_table::no_op(), variants.no_op(), toggle(Setting::NoOp(!variants.no_op()))) }
                    { check("variant-fast-back-up", log_table::fast_back_up(), variants.fast_back_up(),
                        toggle(Setting::FastBackUp(!variants.fast_back_up()))) }
                    { check("variant-one-entry", log_table::one_entry(), is_single,
                        toggle(Setting::MaxEntries((!is_single).then_some(1)))) }
                    { check("variant-manual", log_table::manual(), is_manual, toggle_manual) }
                    <details open={!variants.broken().is_empty()}>
                        <summary data-testid="variant-changes">{ rule_changes::title() }</summary>
                        { for PaperRule::ALL.iter().flat_map(|rule| rule.changes()).map(change) }
                    </details>
                </Dropdown>
            }
            <Button test_id="add-row" label={log_table::add_node()} repeats=true is_disabled={draft.table().rows().len() == MAX_ROWS}
                onclick={store.on_click(TableCommand::Edit(draft.table().with_node_added()))} />
            <Button test_id="undo-table" label={log_table::undo()} repeats=true is_disabled={!draft.can_undo()}
                onclick={store.on_click(TableCommand::Undo)} />
            <p id="table-note" data-testid="table-note">{ note }</p>
        </div>
    }
}
