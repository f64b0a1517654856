//! The readings of an ambiguous text, each a button that puts its plain notation into the field.

use yew::prelude::*;

use crate::texts::exam;

/// Lists the ways to read an ambiguous input. `is_first_used` says that the app already goes by the first one.
pub(crate) fn readings(all: &[String], is_first_used: bool, on_choose: &Callback<String>) -> Html {
    let button = |(number, line): (usize, &String)| {
        let chosen = line.clone();
        html! {
            <button type="button" data-testid={format!("reading-{number}")} onclick={on_choose.reform(move |_| chosen.clone())}>
                <code>{ line }</code>
            </button>
        }
    };
    html! {
        if !all.is_empty() {
            <div class="readings" data-testid="readings">
                <p>{ if is_first_used { exam::first_reading() } else { exam::choose_reading() } }</p>
                { for (1..).zip(all).map(button) }
            </div>
        }
    }
}
