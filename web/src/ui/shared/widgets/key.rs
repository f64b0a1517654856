//! Keys with what they do.

use yew::prelude::*;

/// The keys that only move through time or through the views, so that their buttons can be pressed in quick succession.
const REPEATED_KEYS: [&str; 6] = ["ArrowLeft", "ArrowRight", " ", ",", "+", "-"];

/// Keys by their names, and a few words.
pub(crate) fn key_hint(names: &[&str], what: &str) -> Html {
    let keys = names.iter().map(|name| html! { <kbd>{ *name }</kbd> });
    html! { <span class="key-hint">{ for keys }{ what }</span> }
}

/// The hint for one key, as a button that presses it. `key` is its name in events.
pub(crate) fn key_button(key: &'static str, name: &str, what: &str) -> Html {
    let repeats = REPEATED_KEYS.contains(&key).then_some("true");
    html! {
        <button type="button" class="key-hint" data-testid={format!("key-{key}")} data-key-of={key} data-repeats={repeats}>
            <kbd>{ name }</kbd>{ what }
        </button>
    }
}
