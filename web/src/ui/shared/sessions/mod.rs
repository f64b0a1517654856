//! The dialog of saved sessions.

mod actions;
mod rows;

use std::cell::Cell;
use std::rc::Rc;

use glassraft_component::component;
use yew::prelude::*;

use crate::browser;
use crate::model::{
    MAX_BYTES, MAX_NAMED, MAX_SESSION_NAME_CHARS, MAX_UNNAMED, ManualPage, SessionList,
    SessionMessage, SessionSummary, Shareable,
};
use crate::session::{use_store, use_view};
use crate::texts::{self, phrase};
use crate::ui::shared::dates::when;
use crate::ui::shared::share::OpenButton;
use crate::ui::shared::widgets::{Button, Dialog, Weight, callback};
use crate::words;

use actions::{ListState, SessionActions};
use rows::{row, typed_name};

#[derive(PartialEq, Properties)]
pub(crate) struct SessionsProps {
    pub(crate) open: bool,
    pub(crate) on_close: Callback<()>,
}

#[component]
pub(crate) fn Sessions(props: &SessionsProps) -> Html {
    let list = use_state_eq(ListState::default);
    let message = use_state_eq(|| None::<SessionMessage>);
    let renaming = use_state_eq(|| None::<String>);
    let is_saving = use_memo((), |()| Cell::default());
    let can_save = use_view(|view| view.screen.shareable() != Shareable::Nothing);
    let actions = SessionActions {
        is_saving: Rc::clone(&is_saving),
        store: use_store(),
        list: list.setter(),
        message: message.setter(),
        renaming: renaming.setter(),
        close: props.on_close.clone(),
    };
    {
        let actions = actions.clone();
        use_effect_with(props.open, move |open| {
            if *open {
                actions.message.set(None);
                actions.renaming.set(None);
                actions.reload();
            }
        });
    }
    use_effect_with((*renaming).clone(), |renaming| {
        if renaming.is_some() {
            browser::focus_named("session-new-name");
        }
    });
    use_effect_with((*message).clone(), |message| {
        // The focused button was removed with the session.
        if matches!(message, Some(SessionMessage::Deleted(..))) {
            browser::focus_named("session-undo");
        }
    });
    html! {
        <Dialog open={props.open} on_close={props.on_close.clone()} title={texts::sessions::title()} test_id="sessions-dialog"
            manual={ManualPage::Sessions}>
            <div class="ask-row">
                if can_save { { save(&actions) } }
                <OpenButton />
            </div>
            { message_line(message.as_ref(), &actions) }
            { sessions(&list, &actions, renaming.as_ref()) }
            <p class="note">
                { phrase!(texts::sessions::Note, named = MAX_NAMED, mebibytes = MAX_BYTES / (1024 * 1024), unnamed = MAX_UNNAMED).text() }
            </p>
        </Dialog>
    }
}

/// The name and the button for saving the current session.
fn save(actions: &SessionActions) -> Html {
    const NAME: &str = "session-name";
    let onclick = callback(
        actions,
        |actions, _: MouseEvent| match browser::value_of_named(NAME).trim() {
            "" => browser::focus_named(NAME),
            name => actions.save_as(name.to_owned()),
        },
    );
    let onkeydown = callback(actions, |actions, event: KeyboardEvent| {
        if event.key() == "Enter"
            && let Some(name) = typed_name(&event)
        {
            actions.save_as(name);
        }
    });
    html! {
        <>
            <label class="labelled wide">
                <span>{ texts::sessions::name() }</span>
                <input type="text" data-testid={NAME} placeholder={texts::sessions::name_example()}
                    title={texts::sessions::name_hint()} autofocus=true
                    maxlength={MAX_SESSION_NAME_CHARS.to_string()} autocomplete="off" {onkeydown} />
            </label>
            <Button test_id="session-save" label={texts::sessions::save()} weight={Weight::Primary}
                title={texts::sessions::save_hint()} {onclick} />
        </>
    }
}

/// The message of the last action, with what the user can do about it.
fn message_line(message: Option<&SessionMessage>, actions: &SessionActions) -> Html {
    let button = match message.cloned() {
        Some(SessionMessage::Exists(summary)) => {
            let onclick = callback(actions, move |actions, _| actions.replace(summary.clone()));
            html! { <Button test_id="session-replace" label={texts::sessions::replace()} {onclick} /> }
        }
        Some(SessionMessage::Deleted(summary, text)) => {
            let onclick = callback(actions, move |actions, _| {
                actions.undelete(summary.clone(), Rc::clone(&text));
            });
            html! { <Button test_id="session-undo" label={texts::sessions::undo()} {onclick} /> }
        }
        _ => html! {},
    };
    let has_failed = matches!(message, Some(SessionMessage::Failed(_)));
    let text = message.map(|message| {
        html! {
            <p data-testid="session-told" class={classes!(has_failed.then_some("problem"))}>
                { words::sessions::message(message, when).text() }
            </p>
        }
    });
    html! { <div class="session-message" role="status">{ text }{ button }</div> }
}

/// The named sessions, and the unnamed ones in which the user did something.
fn sessions(list: &ListState, actions: &SessionActions, renaming: Option<&String>) -> Html {
    let SessionList { sessions, damaged } = match list {
        ListState::Loading => return html! {},
        ListState::Failed(error) => {
            return html! {
                <p class="session-message problem" role="alert" data-testid="sessions-problem">
                    { words::sessions::error(error).text() }
                </p>
            };
        }
        ListState::Loaded(list) => &**list,
    };
    let rows = |group: Vec<&SessionSummary>| {
        let rows = group
            .into_iter()
            .map(|summary| row(summary, actions, renaming));
        html! { <ul class="session-list">{ for rows }</ul> }
    };
    let (named, unnamed): (Vec<_>, Vec<_>) = sessions
        .iter()
        .filter(|summary| summary.name.is_some() || summary.has_changes())
        .partition(|summary| summary.name.is_some());
    html! {
        <>
            <section>
                <h3>{ texts::sessions::named() }</h3>
                if named.is_empty() {
                    <p class="empty">{ texts::sessions::empty() }</p>
                }
                { rows(named) }
            </section>
            if !unnamed.is_empty() {
                <section><h3>{ texts::sessions::unnamed() }</h3>{ rows(unnamed) }</section>
            }
            if *damaged > 0 {
                <p class="problem" data-testid="sessions-damaged">{ texts::sessions::damaged(*damaged).text() }</p>
            }
        </>
    }
}
