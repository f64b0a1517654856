//! Sizes of elements.

use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::{Element, HtmlElement, ResizeObserver};
use yew::prelude::*;

/// The inner size of an element in CSS pixels.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Size {
    pub width: f64,
    pub height: f64,
}

/// The current size of an element; zero until it is drawn.
#[hook]
pub fn use_size(node: &NodeRef) -> Size {
    let size = use_state_eq(Size::default);
    let set = size.setter();
    use_effect_with(node.clone(), move |node| {
        let observer = node
            .cast::<Element>()
            .and_then(|element| observe(&element, set));
        move || drop(observer)
    });
    *size
}

/// Observes an element until it is dropped.
struct SizeObserver {
    observer: ResizeObserver,
    _callback: Closure<dyn Fn()>,
}

impl Drop for SizeObserver {
    fn drop(&mut self) {
        self.observer.disconnect();
    }
}

fn observe(element: &Element, set: UseStateSetter<Size>) -> Option<SizeObserver> {
    let measured = element.clone();
    let measure = move || {
        set.set(Size {
            width: f64::from(measured.client_width()),
            height: f64::from(measured.client_height()),
        });
    };
    measure();
    let callback = Closure::<dyn Fn()>::new(measure);
    let observer = ResizeObserver::new(callback.as_ref().unchecked_ref()).ok()?;
    observer.observe(element);
    Some(SizeObserver {
        observer,
        _callback: callback,
    })
}

/// The zoom factors that are tried on a text, in order. The empty string stands for its normal size.
const ZOOMS: [&str; 5] = ["", "0.93", "0.86", "0.79", "0.72"];

/// Makes a text smaller until it ends within the element around it. Only the browser knows how wide its letters are.
pub fn shrink_to_fit(text: &NodeRef) {
    shrink(text, &ZOOMS);
}

/// Like [`shrink_to_fit`], but never makes the letters larger than they are.
pub fn shrink_further(text: &NodeRef) {
    let present = text
        .cast::<HtmlElement>()
        .and_then(|inner| inner.style().get_property_value("zoom").ok());
    let first = ZOOMS
        .iter()
        .position(|zoom| Some(*zoom) == present.as_deref());
    shrink(text, &ZOOMS[first.unwrap_or(0)..]);
}

fn shrink(text: &NodeRef, zooms: &[&str]) {
    let Some(inner) = text.cast::<HtmlElement>() else {
        return;
    };
    let bottom = |element: &Element| element.get_bounding_client_rect().bottom();
    for zoom in zooms {
        let _never_fails = inner.style().set_property("zoom", zoom);
        let around = inner.parent_element();
        if around.is_none_or(|outer| bottom(&inner) <= bottom(&outer) + 0.5) {
            return;
        }
    }
}
