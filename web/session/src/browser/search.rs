//! The files and the shortcut of the search. `web/static/start.js` loads an index when it is first needed.

use gloo::utils::window;
use wasm_bindgen::prelude::{JsValue, wasm_bindgen};
use web_sys::{Element, KeyboardEvent};
use yew::TargetCast as _;

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(catch, js_name = glassraftLoadIndex)]
    async fn load(tag: &str) -> Result<JsValue, JsValue>;
}

/// The file with what can be found in a language.
pub async fn index_file(tag: &str) -> Option<String> {
    load(tag).await.ok()?.as_string()
}

/// Whether shortcuts use Apple's command key.
pub fn has_command_key() -> bool {
    cfg!(target_family = "wasm")
        && window()
            .navigator()
            .user_agent()
            .is_ok_and(|name| name.contains("Mac OS"))
}

/// Whether the key is Ctrl-K or Cmd-K. On a Mac, a field keeps Ctrl-K, which deletes the rest of the line there.
pub fn is_search_key(event: &KeyboardEvent) -> bool {
    let is_k =
        event.key().eq_ignore_ascii_case("k") || !event.key().is_ascii() && event.code() == "KeyK";
    let edits = || {
        has_command_key()
            && event
                .target_dyn_into::<Element>()
                .is_some_and(|target| target.matches("input, textarea") == Ok(true))
    };
    is_k && !event.alt_key()
        && !event.shift_key()
        && !event.is_composing()
        && (event.meta_key() || event.ctrl_key() && !edits())
}
