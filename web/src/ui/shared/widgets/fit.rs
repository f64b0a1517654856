//! Fitting content into its room. Only the browser knows how much room a text takes.

use gloo::events::EventListener;
use web_sys::HtmlElement;
use yew::prelude::*;

/// Calls `fit` for the element with this reference after each render, and whenever the window changes its size.
#[hook]
pub(crate) fn use_fit(fit: fn(&HtmlElement)) -> NodeRef {
    let node = use_node_ref();
    let element = node.clone();
    let refit = move || element.cast::<HtmlElement>().iter().for_each(fit);
    use_effect(refit.clone());
    use_effect_with((), move |()| {
        let listener = EventListener::new(&gloo::utils::window(), "resize", move |_| refit());
        move || drop(listener)
    });
    node
}

/// Sets `--fit`, by which the style sheet multiplies the sizes of an element's letters.
pub(crate) fn set_fit(element: &HtmlElement, factor: &str) {
    let _never_fails = element.style().set_property("--fit", factor);
}

/// Tries the factors in their order, and returns whether the element `fits` with one of them. The last one tried stays set.
pub(crate) fn shrink_until(
    element: &HtmlElement,
    factors: &[&str],
    fits: fn(&HtmlElement) -> bool,
) -> bool {
    factors.iter().any(|factor| {
        set_fit(element, factor);
        fits(element)
    })
}

/// Whether an element shows its content without scrolling down.
pub(crate) fn fits_height(element: &HtmlElement) -> bool {
    element.scroll_height() <= element.client_height()
}
