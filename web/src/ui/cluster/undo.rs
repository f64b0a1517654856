//! The buttons *Undo* and *Redo*.

use glassraft_component::component;
use icondata_lu::{LuRedo2, LuUndo2};
use yew::prelude::*;

use crate::model::Undoable;
use crate::session::{SessionCommand, use_store, use_view};
use crate::texts::{self, Argument};
use crate::ui::shared::widgets::{Button, Weight};

/// The buttons *Undo* and *Redo*. *Undo* stays while there is something to redo, so that neither button moves under the pointer.
#[component]
pub(crate) fn UndoButtons() -> Html {
    let store = use_store();
    let (undoable, redoable) = use_view(|view| {
        // While only one node's knowledge is shown, the buttons' labels would reveal actions that the node cannot know of.
        if view.seen_by().is_some() {
            (None, None)
        } else {
            (view.throttled.undoable, view.throttled.redoable)
        }
    });
    let name = |kind: Undoable| texts::undo::what(Argument::Choice(kind.name()));
    let undo = undoable.map_or_else(
        || texts::undo::nothing().to_owned(),
        |kind| texts::undo::undo(name(kind)).text(),
    );
    let redo = redoable.map(|kind| texts::undo::redo(name(kind)).text());
    html! {
        <div class="undo-redo">
            if undoable.or(redoable).is_some() {
                <Button test_id="undo" label={undo.clone()} title={undo} icon={LuUndo2} weight={Weight::Quiet} repeats=true
                    is_disabled={undoable.is_none()} onclick={store.on_click(SessionCommand::Undo)} />
            }
            if let Some(redo) = redo {
                <Button test_id="redo" label={redo} icon={LuRedo2} is_icon_only=true weight={Weight::Quiet} repeats=true
                    onclick={store.on_click(SessionCommand::Redo)} />
            }
        </div>
    }
}

/// A button beside an outcome, which tells the outcome of the action that the lecturer tried first. A click swaps the two runs.
#[component]
pub(crate) fn OtherEnding() -> Html {
    let onclick = use_store().on_click(SessionCommand::SwapEndings);
    let ending = use_view(|view| {
        if view.stop().is_none() {
            view.other_ending()
        } else {
            None
        }
    });
    html! {
        if let Some(told) = ending {
            <button type="button" class="other-ending" data-testid="other-ending" title={told.text()} {onclick}>
                <kbd>{ "Z" }</kbd><b>{ texts::undo::other_ending() }</b>{ " " }{ told.text() }
            </button>
        }
    }
}
