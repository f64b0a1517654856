//! Panics, shown on the page and not only in the browser's console.

use std::panic::{self, PanicHookInfo};

use gloo::utils::document;
use wasm_bindgen::JsValue;

/// Shows every panic on the page. `message` returns the text for a place in the source.
pub fn show_panics(message: fn(&str) -> String) {
    panic::set_hook(Box::new(move |info| {
        web_sys::console::error_1(&JsValue::from_str(&info.to_string()));
        show(info, message);
    }));
}

/// Adds a message to the body. After a panic the state of the components is undefined, so this
/// does not use it, and ignores errors of the DOM.
fn show(info: &PanicHookInfo<'_>, text: fn(&str) -> String) {
    let document = document();
    let (Some(body), Ok(message)) = (document.body(), document.create_element("div")) else {
        return;
    };
    let place = info.location().map(ToString::to_string).unwrap_or_default();
    message.set_text_content(Some(&text(&place)));
    message.set_class_name("panic");
    let _refused = message
        .set_attribute("role", "alert")
        .and_then(|()| body.prepend_with_node_1(&message));
}
