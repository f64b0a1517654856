//! The button *Why?*, and the dialog in which it lists the questions of the shown moment.

use glassraft_component::component;
use glassraft_reasons::{Answer, Status};
use yew::prelude::*;

use crate::model::ManualPage;
use crate::session::{SessionCommand, View, WhyCommand, use_store, use_view};
use crate::ui::shared::widgets::{Button, Dialog, DialogSize, phrase_html};
use crate::{browser, texts, words};

/// The command for the key that lists the questions, or for the one that closes an answer.
pub(crate) fn why_key(key: &str, view: &View) -> Option<SessionCommand> {
    match key {
        "y" | "Y" if view.may_ask_why() => Some(WhyCommand::List.into()),
        "Escape" if view.why.answer().is_some() => Some(WhyCommand::Close.into()),
        _ => None,
    }
}

/// The command for a key while the questions are listed. Each question has its number as its key.
pub(crate) fn list_key(key: &str, listed: &[Answer]) -> Option<SessionCommand> {
    if matches!(key, "Escape" | "y" | "Y") {
        return Some(WhyCommand::CloseList.into());
    }
    let place = key.parse::<usize>().ok()?.checked_sub(1)?;
    Some(WhyCommand::Ask(listed.get(place)?.question.clone()).into())
}

/// The button that lists the questions. It keeps its place while the user may not ask.
#[component]
pub(crate) fn WhyButton() -> Html {
    let may_ask = use_view(View::may_ask_why);
    let onclick = use_store().on(|click: MouseEvent| {
        // The dialog would give the focus back to this button, and the space bar would then open it again.
        browser::release_focus(&click);
        WhyCommand::List
    });
    html! {
        <Button test_id="why" class="why-button" opens_dialog=true shortcut="Y" is_disabled={!may_ask} label={texts::why::title()}
            {onclick} />
    }
}

/// The listed questions with their keys. Each button presses its key, so it also works in the speaker view.
#[component]
pub(crate) fn WhyList() -> Html {
    let listed = use_view(|view| view.why.list().cloned()).unwrap_or_default();
    let buttons = listed.iter().zip(1_u8..).map(|(answer, number)| {
        let is_stuck = answer.status == Status::Obstructed;
        html! {
            <button type="button" class={classes!("list-row", is_stuck.then_some("stuck"))}
                data-testid={format!("why-{number}")}
                data-key-of={number.to_string()} autofocus={number == 1}>
                <kbd>{ number }</kbd><span>{ phrase_html(&words::why::title(answer)) }</span>
            </button>
        }
    });
    html! { <div class="offer-list why-list">{ for buttons }</div> }
}

#[component]
pub(crate) fn WhyDialog() -> Html {
    let open = use_view(|view| view.why.list().is_some());
    let on_close = use_store().on(|()| WhyCommand::CloseList);
    html! {
        <Dialog {open} {on_close} title={texts::why::title()} test_id="why-dialog"
            size={DialogSize::Small} manual={ManualPage::Why}>
            <WhyList />
            <p class="note">{ texts::why::hint() }</p>
        </Dialog>
    }
}
