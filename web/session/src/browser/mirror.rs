//! A small copy of the page in a frame of the second window. The frame has the size of the page's window, so all
//! in it has the same place.

use std::cell::Cell;
use std::rc::Rc;

use gloo::timers::callback::Interval;
use gloo::utils::{document, document_element, window};
use wasm_bindgen::closure::Closure;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Element, HtmlElement, HtmlIFrameElement, MutationObserver, MutationObserverInit};

use super::second_window::{begin, follow_root};

/// How often the copy is renewed at most, in ms.
const INTERVAL_MS: u32 = 125;

/// Renews the copy until it is dropped.
pub struct Mirror {
    observer: MutationObserver,
    _on_change: Closure<dyn Fn()>,
    _timer: Interval,
}

impl Mirror {
    /// Shows the page in a frame, which fills the width of its parent.
    pub fn new(frame: HtmlIFrameElement) -> Result<Self, JsValue> {
        let page = document().get_element_by_id("app").ok_or(JsValue::NULL)?;
        begin(&frame.content_document().ok_or(JsValue::NULL)?)?;
        let has_changed = Rc::new(Cell::new(true));
        let changes = Rc::clone(&has_changed);
        let on_change = Closure::<dyn Fn()>::new(move || changes.set(true));
        let observer = MutationObserver::new(on_change.as_ref().unchecked_ref())?;
        let options = MutationObserverInit::new();
        options.set_subtree(true);
        options.set_child_list(true);
        options.set_attributes(true);
        options.set_character_data(true);
        observer.observe_with_options(&page, &options)?;
        let timer = Interval::new(INTERVAL_MS, move || {
            if fit(&frame).is_some() && has_changed.take() {
                let _window_is_closed = copy(&page, &frame);
            }
        });
        Ok(Self {
            observer,
            _on_change: on_change,
            _timer: timer,
        })
    }
}

impl Drop for Mirror {
    fn drop(&mut self) {
        self.observer.disconnect();
    }
}

fn fit(frame: &HtmlIFrameElement) -> Option<()> {
    let width = window().inner_width().ok()?.as_f64()?;
    let height = window().inner_height().ok()?.as_f64()?;
    let place: HtmlElement = frame.parent_element()?.unchecked_into();
    let scale = f64::from(place.client_width()) / width;
    for (name, value) in [("--width", width), ("--height", height), ("--scale", scale)] {
        place.style().set_property(name, &value.to_string()).ok()?;
    }
    Some(())
}

fn copy(page: &Element, frame: &HtmlIFrameElement) -> Option<()> {
    let content = frame.content_document()?;
    follow_root(&content);
    // The page's root says how large its letters are.
    let root = content.document_element()?;
    for name in ["data-presenting", "data-joining", "data-projected"] {
        root.toggle_attribute_with_force(name, document_element().has_attribute(name))
            .ok()?;
    }
    follow_root(&frame.owner_document()?);
    let body = content.body()?;
    body.set_class_name("mirrored");
    body.replace_children_with_node_1(&page.clone_node_with_deep(true).ok()?);
    Some(())
}
