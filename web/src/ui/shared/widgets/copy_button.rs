//! A button that copies a text.

use glassraft_component::component;
use gloo::timers::callback::Timeout;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use super::button::{Button, Weight};
use crate::browser;
use crate::texts;

/// How long the button says what has happened, in ms.
const SHOWN_MS: u32 = 2_000;

#[derive(PartialEq, Properties)]
pub(crate) struct CopyButtonProps {
    pub(crate) test_id: &'static str,
    pub(crate) label: &'static str,
    #[prop_or_default]
    pub(crate) title: Option<&'static str>,
    #[prop_or_default]
    pub(crate) weight: Weight,
    /// Returns the text to copy.
    pub(crate) text: Callback<(), String>,
}

#[component]
pub(crate) fn CopyButton(props: &CopyButtonProps) -> Html {
    let copied = use_state_eq(|| None::<bool>);
    let timer = use_mut_ref(|| None::<Timeout>);
    let onclick = {
        let text = props.text.clone();
        let copied = copied.setter();
        Callback::from(move |_: MouseEvent| {
            let text = text.emit(());
            let copied = copied.clone();
            let timer = timer.clone();
            spawn_local(async move {
                copied.set(Some(browser::copy(text).await));
                *timer.borrow_mut() = Some(Timeout::new(SHOWN_MS, move || copied.set(None)));
            });
        })
    };
    let label = match *copied {
        Some(true) => texts::share::copied(),
        Some(false) => texts::share::not_copied(),
        None => props.label,
    };
    html! { <Button test_id={props.test_id} title={props.title} weight={props.weight} {label} {onclick} /> }
}
