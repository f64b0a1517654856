//! Moving through a menu with the arrow keys.

use wasm_bindgen::JsCast;
use web_sys::{HtmlElement, KeyboardEvent};
use yew::NodeRef;

use crate::browser;

const ROWS: &str = ".menu-items button, .form-row input, .form-row select";

pub(super) fn on_key(event: &KeyboardEvent, menu: &NodeRef) {
    let all = rows(menu);
    let present = || all.iter().position(|row| row.matches(":focus") == Ok(true));
    let last = all.len().saturating_sub(1);
    let next = match event.key().as_str() {
        "ArrowDown" => present()
            .filter(|place| *place < last)
            .map_or(0, |place| place + 1),
        "ArrowUp" => present()
            .and_then(|place| place.checked_sub(1))
            .unwrap_or(last),
        "Home" => 0,
        "End" => last,
        _ => return,
    };
    event.prevent_default();
    event.stop_propagation();
    if let Some(row) = all.get(next) {
        // A row in a folded section cannot take the focus.
        if let Ok(Some(section)) = row.closest("details") {
            let _never_fails = section.set_attribute("open", "");
        }
        let _never_fails = row.focus();
    }
}

pub(super) fn focus_first(menu: &NodeRef) {
    if let Some(first) = rows(menu).first() {
        browser::focus_in_place(first);
    }
}

fn rows(menu: &NodeRef) -> Vec<HtmlElement> {
    let element = menu.cast::<HtmlElement>();
    let Some(found) = element.and_then(|own| own.query_selector_all(ROWS).ok()) else {
        return Vec::new();
    };
    (0..found.length())
        .filter_map(|place| found.get(place)?.dyn_into().ok())
        .collect()
}
