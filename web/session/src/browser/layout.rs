//! The layout of the page, which `web/static/start.js` chooses by the size of the window.

use gloo::events::EventListener;
use gloo::utils::{document_element, window};
use yew::prelude::*;

use super::environment::IN_BROWSER;

/// Whether the window has room for a full panel beside the view. On a phone and in a low window, the page scrolls instead.
pub fn is_desk() -> bool {
    !IN_BROWSER || has_layout("desk")
}

/// Like [`is_desk`], and renders the component again when that changes.
#[hook]
pub fn use_desk() -> bool {
    use_on_resize(is_desk)
}

/// Whether the panel stands below the view. The component renders again when that changes.
#[hook]
pub fn use_phone() -> bool {
    use_on_resize(|| IN_BROWSER && has_layout("phone"))
}

fn has_layout(name: &str) -> bool {
    document_element().get_attribute("data-layout").as_deref() == Some(name)
}

#[hook]
fn use_on_resize(read: fn() -> bool) -> bool {
    let known = use_state_eq(read);
    let set = known.setter();
    use_effect_with((), move |()| {
        let listener = EventListener::new(&window(), "resize", move |_| set.set(read()));
        move || drop(listener)
    });
    *known
}
