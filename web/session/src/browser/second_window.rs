//! A second window that this page draws into. It loads no program, so it needs no server and has no state.
//!
//! Its events and elements belong to another realm of JavaScript, where the checked casts fail.

use gloo::events::{EventListener, EventListenerOptions};
use gloo::utils::{document, window};
use js_sys::Reflect;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Document, Element, HtmlDocument, HtmlLinkElement, KeyboardEvent, Window};
use yew::Callback;

use super::dom::clicked_key;
use super::repeated_input::ignore_repeated_input;
use super::start_button::is_start_button;
use super::undo_key::undo_key;

/// A window, which closes when this is dropped or the page ends.
pub struct SecondWindow {
    window: Window,
    /// The element into which the window's content is drawn.
    pub root: Element,
    _repetitions: [EventListener; 3],
    _listeners: [EventListener; 4],
}

impl SecondWindow {
    /// Opens an empty window with the styles of the page; `None` if the browser refuses. `on_key` gets the keys that are
    /// pressed outside of inputs, each with whether it repeats, and those that buttons stand for.
    pub fn open(
        title: &str,
        on_key: Callback<(String, bool)>,
        on_close: Callback<()>,
    ) -> Option<Self> {
        let features = "popup,width=1280,height=800";
        let opened = window().open_with_url_and_target_and_features("", "_blank", features);
        let second = opened.ok()??;
        let content = second.document()?;
        begin(&content).ok()?;
        content.set_title(title);
        let on_click = on_key.clone();
        let options = EventListenerOptions::enable_prevent_default();
        let closing = second.clone();
        let repetitions = ignore_repeated_input(&second);
        let listeners = [
            EventListener::new_with_options(&second, "keydown", options, move |event| {
                let key: &KeyboardEvent = event.unchecked_ref();
                if let Some(name) = undo_key(key) {
                    event.prevent_default();
                    on_key.emit((name.to_owned(), key.repeat()));
                } else if is_start_button(key) {
                    event.prevent_default();
                } else if is_for_page(key) {
                    event.prevent_default();
                    on_key.emit((key.key(), key.repeat()));
                }
            }),
            EventListener::new(&second, "click", move |event| {
                if let Some(key) = clicked_key(event) {
                    on_click.emit((key, false));
                }
            }),
            EventListener::new(&second, "pagehide", move |_| on_close.emit(())),
            // The window closes with this page, because the next page could not draw into it.
            EventListener::new(&window(), "pagehide", move |_| drop(closing.close())),
        ];
        Some(Self {
            root: content.body()?.into(),
            window: second,
            _repetitions: repetitions,
            _listeners: listeners,
        })
    }
}

impl Drop for SecondWindow {
    fn drop(&mut self) {
        let _already_closed = self.window.close();
    }
}

/// Whether a key is neither for the browser, nor for the element that has the focus.
fn is_for_page(event: &KeyboardEvent) -> bool {
    let key = event.key();
    let target = event.target().map(JsCast::unchecked_into::<Element>);
    let is_used = target.is_some_and(|target| match &*target.tag_name() {
        "INPUT" => true,
        "BUTTON" | "SUMMARY" => key == " " || key == "Enter",
        _ => false,
    });
    let is_function_key = key.len() > 1 && key.starts_with('F');
    let has_modifier = event.ctrl_key() || event.alt_key() || event.meta_key();
    !(is_used
        || is_function_key
        || has_modifier
        || ["Tab", "ArrowUp", "ArrowDown"].contains(&&*key))
}

/// Gives an empty document the styles and the language of the page.
pub(super) fn begin(empty: &Document) -> Result<(), JsValue> {
    let writable: &HtmlDocument = empty.unchecked_ref();
    // A document can leave quirks mode only if a doctype is written into it.
    writable.write_1("<!doctype html><html><head></head><body></body></html>")?;
    writable.close()?;
    let head = empty.query_selector("head")?.ok_or(JsValue::NULL)?;
    let sheets = document().query_selector_all("link[rel=stylesheet]")?;
    for sheet in (0..sheets.length()).filter_map(|index| sheets.get(index)) {
        let link = empty.create_element("link")?;
        link.set_attribute("rel", "stylesheet")?;
        link.set_attribute("href", &sheet.unchecked_ref::<HtmlLinkElement>().href())?;
        head.append_child(&link)?;
    }
    follow_root(empty);
    Ok(())
}

/// Gives a document the present theme and language of the page.
pub(super) fn follow_root(other: &Document) {
    let (Some(own), Some(root)) = (document().document_element(), other.document_element()) else {
        return;
    };
    for name in ["data-theme", "lang"] {
        let _never_fails = root.set_attribute(name, &own.get_attribute(name).unwrap_or_default());
    }
}

/// Whether the browser reports a single screen. Mirrored screens count as one.
pub fn has_one_screen() -> bool {
    let screen = Reflect::get(&window(), &"screen".into()).unwrap_or_default();
    let is_extended = Reflect::get(&screen, &"isExtended".into());
    is_extended.is_ok_and(|is_extended| is_extended == JsValue::FALSE)
}
