//! Keys with what they do.

use yew::prelude::*;

/// Keys by their names, and a few words.
pub(crate) fn key_hint(names: &[&str], what: &str) -> Html {
    let keys = names.iter().map(|name| html! { <kbd>{ *name }</kbd> });
    html! { <span class="key-hint">{ for keys }{ what }</span> }
}

/// The hint for one key, as a button that presses it. `key` is its name in events.
pub(crate) fn key_button(key: &'static str, name: &str, what: &str) -> Html {
    html! {
        <button type="button" class="key-hint" data-testid={format!("key-{key}")} data-key-of={key}><kbd>{ name }</kbd>{ what }</button>
    }
}
