//! Tabs, which choose what is shown below them.

use yew::prelude::*;

pub(crate) struct TabChoice {
    pub(crate) test_id: AttrValue,
    pub(crate) label: &'static str,
    pub(crate) is_chosen: bool,
    pub(crate) onclick: Callback<MouseEvent>,
}

/// A row of tabs. `name` says to screen readers what they choose.
pub(crate) fn tabs(name: &'static str, choices: impl IntoIterator<Item = TabChoice>) -> Html {
    let tab = |TabChoice {
                   test_id,
                   label,
                   is_chosen,
                   onclick,
               }| {
        html! {
            <button key={label} type="button" data-testid={test_id} aria-pressed={is_chosen.to_string()} {onclick}>{ label }</button>
        }
    };
    html! { <div class="tabs" role="group" aria-label={name}>{ for choices.into_iter().map(tab) }</div> }
}
