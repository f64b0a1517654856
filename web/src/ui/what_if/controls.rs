//! The buttons of the editor: those that bring another table, and those that do something with this one.

use std::rc::Rc;

use glassraft_core::logs::{MAX_ROWS, Table};
use glassraft_core::systems::raft::{RuleChange, Setting};
use yew::prelude::*;

use crate::browser;
use crate::model::{TableDraft, TableTopic};
use crate::session::{SessionCommand, TableCommand, use_store};
use crate::texts::{changes, series, told, what_if};
use crate::ui::widgets::{Button, Dropdown, Select};
use crate::words::{self, changes::label};

use super::tools::check;

/// The size of a random table.
const RANDOM_NODES: usize = 5;
const RANDOM_ENTRIES: usize = 7;

#[component]
pub(super) fn Sources() -> Html {
    let store = use_store();
    let example = |(number, (name, table)): (usize, (String, &str))| {
        let onclick = store.on_click(SessionCommand::Table(TableCommand::Replace(
            table.to_owned(),
        )));
        html! {
            <button type="button" class="choice" data-testid={format!("table-example-{number}")} {onclick}>
                <strong>{ name }</strong><code>{ table }</code>
            </button>
        }
    };
    let examples: Html = (1..).zip(words::what_if::examples()).map(example).collect();
    let random = Callback::from(move |_: MouseEvent| {
        let table = Table::random(browser::random(), RANDOM_NODES, RANDOM_ENTRIES);
        store.send(SessionCommand::Table(TableCommand::Edit(Ok(table))));
    });
    html! {
        <>
            <Dropdown test_id="table-examples" label={what_if::examples()}>{ examples }</Dropdown>
            <Button test_id="random-table" label={what_if::random()} onclick={random} />
        </>
    }
}

#[derive(PartialEq, Properties)]
pub(super) struct ActionsProps {
    pub(super) draft: Rc<TableDraft>,
}

#[component]
pub(super) fn Actions(props: &ActionsProps) -> Html {
    let (store, draft) = (use_store(), &props.draft);
    let send = |command| store.on_click(SessionCommand::Table(command));
    let obstacle = use_memo(Rc::clone(&draft.answered), |answered| {
        answered.table.to_start().err()
    });
    let variants = draft.variants;
    let toggle = |setting: Setting| {
        let store = store.clone();
        Callback::from(move |()| store.send(SessionCommand::Table(TableCommand::Vary(setting))))
    };
    let (is_single, is_manual) = (variants.max_entries() == Some(1), !variants.timers());
    let timers = toggle(Setting::Timers(is_manual));
    let toggle_manual = toggle(Setting::Sending(is_manual)).reform(move |()| timers.emit(()));
    // Whether a cluster can start would give the first answer away.
    let may_tell = draft.shows(TableTopic::Reach);
    let note = match &*obstacle {
        Some(error)
            if may_tell && draft.answered.is_impossible() && error.violation().is_some() =>
        {
            what_if::no_start().to_owned()
        }
        Some(error) if may_tell => told(error.wording()),
        _ if !variants.broken().is_empty() => {
            changes::in_table(series(variants.broken().iter().map(RuleChange::name))).text()
        }
        _ => what_if::hint().to_owned(),
    };
    let broken = variants.broken().iter().map(|change| {
        check(
            "variant-change",
            &label(change.into()),
            true,
            toggle(Setting::Keep(change)),
        )
    });
    let others: Vec<RuleChange> = RuleChange::ALL
        .iter()
        .copied()
        .filter(|it| !variants.breaks(*it))
        .collect();
    let named = others
        .iter()
        .map(|it| (it.name().to_owned(), label((*it).into())));
    let options: Vec<_> = [(String::new(), changes::title().to_owned())]
        .into_iter()
        .chain(named)
        .collect();
    let on_select = {
        let store = store.clone();
        Callback::from(move |chosen: usize| {
            if let Some(change) = chosen.checked_sub(1).and_then(|place| others.get(place)) {
                store.send(SessionCommand::Table(TableCommand::Vary(Setting::Break(
                    *change,
                ))));
            }
        })
    };
    html! {
        <div class="table-actions">
            if may_tell {
                <button type="button" class="primary" data-testid="start-table" aria-describedby="table-note"
                    disabled={obstacle.is_some() || draft.error.is_some()} onclick={send(TableCommand::Start)}>{ what_if::start() }</button>
                <Dropdown test_id="table-variants" label={what_if::variants()}>
                    { check("variant-no-op", what_if::no_op(), variants.no_op(), toggle(Setting::NoOp(!variants.no_op()))) }
                    { check("variant-fast-back-up", what_if::fast_back_up(), variants.fast_back_up(), toggle(Setting::FastBackUp(!variants.fast_back_up()))) }
                    { check("variant-one-entry", what_if::one_entry(), is_single, toggle(Setting::MaxEntries((!is_single).then_some(1)))) }
                    { check("variant-manual", what_if::manual(), is_manual, toggle_manual) }
                    <>{ for broken }</>
                </Dropdown>
                <Select test_id="variant-changes" label={changes::title()} {options} selected={Some(0)} {on_select} />
            }
            <button type="button" data-testid="add-row" disabled={draft.table().rows().len() == MAX_ROWS}
                onclick={send(TableCommand::Edit(draft.table().with_node_added()))}>{ what_if::add_node() }</button>
            <button type="button" data-testid="undo-table" disabled={!draft.can_undo()} onclick={send(TableCommand::Undo)}>{ what_if::undo() }</button>
            <p id="table-note" data-testid="table-note">{ note }</p>
        </div>
    }
}
