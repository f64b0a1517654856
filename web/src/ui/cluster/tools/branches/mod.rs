//! The dialog of branches.

mod compare;
mod hash;
mod lanes;

pub(crate) use hash::Hash;

use glassraft_component::component;
use glassraft_run::{Branch, BranchId, MAX_NAME_CHARS};
use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::session::{BranchFindings, SessionCommand, Store, use_branches, use_store};
use crate::texts::{self, phrase};
use crate::ui::shared::widgets::{Button, DialogContentProps, column_headers};

use compare::{Compare, name_of};

/// The list of branches, and the comparison. The run is paused while the dialog is open.
#[component]
pub(crate) fn BranchList(props: &DialogContentProps) -> Html {
    let store = use_store();
    {
        let store = store.clone();
        use_effect_with((), move |()| store.send(SessionCommand::HashBranches));
    }
    let (branches, active, findings) = use_branches();
    let rows = branches
        .iter()
        .map(|branch| row(&store, &branches, branch, active, &findings));
    let undo = findings.deleted.as_ref().map(|name| {
        let restore = store.on_click(SessionCommand::UndeleteBranch);
        html! {
            <p class="undo" role="status">{ texts::branches::was_deleted(name).text() }{ " " }
                <Button test_id="branch-undo" label={texts::branches::undo()} onclick={restore} />
            </p>
        }
    });
    html! {
        <>
            <div class="wide-table" tabindex="0" role="region" aria-label={texts::branches::title()}>
                <table class="wrapping branch-list">
                    <thead>
                        <tr>
                            { column_headers(&[
                                (texts::branches::name(), None),
                                (texts::branches::starts_from(), None),
                                (texts::branches::events(), None),
                                (texts::branches::trace_hash(), None),
                            ]) }
                            <th scope="col"><span class="unseen">{ texts::branches::actions() }</span></th>
                        </tr>
                    </thead>
                    <tbody>{ for rows }</tbody>
                </table>
            </div>
            { undo }
            <p class="note">{ texts::branches::note() }</p>
            <Compare on_leave={props.on_done.clone()} />
        </>
    }
}

fn row(
    store: &Store,
    branches: &[Branch],
    branch: &Branch,
    active: BranchId,
    findings: &BranchFindings,
) -> Html {
    let id = branch.id;
    let rename = {
        let store = store.clone();
        let name = branch.name.clone();
        Callback::from(move |event: Event| {
            let Some(input) = event.target_dyn_into::<HtmlInputElement>() else {
                return;
            };
            let new = input.value();
            store.send(SessionCommand::DismissNotice);
            store.send(SessionCommand::RenameBranch(id, new));
            // If the name was refused, the input shows the old one again.
            let view = store.view();
            let now = name_of(&view.throttled.branches, id);
            input.set_value(if now.is_empty() { &name } else { now });
        })
    };
    let parent = branch.parent.map(|parent| name_of(branches, parent));
    let last_shared = branch.fork_point.events.checked_sub(1);
    let from = match (parent, last_shared) {
        (None, _) => texts::branches::run_start().to_owned(),
        (Some(parent), None) => texts::branches::after_start(parent).text(),
        (Some(parent), Some(event)) => phrase!(texts::branches::AfterEvent, parent, event).text(),
    };
    let rename_hint = texts::branches::rename_hint(&branch.name).text();
    let hash = findings.hash(id, branch.head.events);
    let is_active = id == active;
    let buttons = if is_active {
        html! { <em>{ texts::branches::shown() }</em> }
    } else {
        html! {
            <Button test_id="branch-show" label={texts::branches::show()}
                onclick={store.on_click(SessionCommand::SwitchBranch(id))} />
        }
    };
    let delete_hint = if is_active {
        texts::branches::delete_shown_hint()
    } else {
        texts::branches::delete_hint()
    };
    html! {
        <tr key={id.0} data-testid="branch-row" data-branch={id.0.to_string()} aria-current={is_active.then_some("true")}>
            <td><input type="text" value={branch.name.clone()} maxlength={MAX_NAME_CHARS.to_string()} onchange={rename}
                aria-label={rename_hint.clone()} title={rename_hint} data-testid="branch-name" /></td>
            <td>{ from }</td>
            <td class="number">{ branch.head.events }</td>
            <td class="hash" data-testid="branch-hash">{ hash.unwrap_or(texts::branches::computing()) }</td>
            <td class="actions">
                { buttons }
                <Button test_id="branch-delete" label={texts::branches::delete()} is_disabled={is_active} title={delete_hint}
                    onclick={store.on_click(SessionCommand::DeleteBranch(id))} />
            </td>
        </tr>
    }
}
