//! The languages of the app. `web/static/start.js` finds the wanted one and loads it, because it can do so while the
//! program is still loading.

use gloo::utils::document;
use wasm_bindgen::JsCast as _;
use wasm_bindgen::prelude::{JsValue, wasm_bindgen};
use web_sys::Element;

use super::dom::set_root_attribute;

#[wasm_bindgen(js_namespace = glassraftLanguages)]
extern "C" {
    /// The tag of the language in the address, else of the one that the user has chosen, else of the browser's.
    #[wasm_bindgen(js_name = wanted)]
    pub(crate) fn wanted_language() -> String;

    /// Remembers the user's choice, and removes any language from the address.
    #[wasm_bindgen(js_name = choose)]
    pub fn choose_language(tag: &str);

    #[wasm_bindgen(catch)]
    async fn load(tag: &str) -> Result<JsValue, JsValue>;
}

/// The file with the texts of a language.
pub(crate) async fn language_file(tag: &str) -> Option<String> {
    load(tag).await.ok()?.as_string()
}

/// The tag and the own name of each language, as the bundler has written them into the page.
pub fn languages() -> Vec<(String, String)> {
    let found = document().query_selector_all("meta[name=\"glassraft-language\"]");
    let marks = found
        .iter()
        .flat_map(|all| (0..all.length()).filter_map(|index| all.get(index)));
    let read = |mark: Element| Some((mark.get_attribute("lang")?, mark.get_attribute("content")?));
    marks
        .filter_map(|mark| read(mark.unchecked_into()))
        .collect()
}

/// Tells the browser the language of the page, by which it chooses fonts and breaks lines.
pub fn set_language(tag: &str, title: &str) {
    set_root_attribute("lang", tag);
    document().set_title(title);
}
