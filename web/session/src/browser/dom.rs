//! Elements of the page. "Named" elements are found by their name for tests.

use gloo::events::EventListener;
use gloo::timers::callback::Timeout;
use gloo::utils::{body, document, document_element, window};
use js_sys::{Function, JSON, Reflect};
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{
    Element, Event, FocusOptions, HtmlElement, HtmlInputElement, KeyboardEvent, KeyboardEventInit,
    MouseEvent, SvgElement,
};
use yew::{NodeRef, TargetCast, hook, use_effect_with};

/// The time that a section gets to draw its content after it has opened, in ms.
const OPENING_MS: u32 = 20;

fn named(test_id: &str) -> Option<Element> {
    let selector = format!("[data-testid=\"{test_id}\"]");
    document().query_selector(&selector).ok()?
}

/// The value of the input with this name.
pub fn value_of_named(test_id: &str) -> String {
    let input = named(test_id).and_then(|element| element.dyn_into().ok());
    input.map_or_else(String::new, |input: HtmlInputElement| input.value())
}

/// Focuses the element with this name.
pub fn focus_named(test_id: &str) {
    let Some(element) = named(test_id) else {
        return;
    };
    if let Some(element) = element.dyn_ref::<HtmlElement>() {
        let _never_fails = element.focus();
    } else if let Some(element) = element.dyn_ref::<SvgElement>() {
        let _never_fails = element.focus();
    }
}

/// Moves the focus to the next or the previous element that matches a selector. It goes round at both ends.
pub fn move_focus(selector: &str, onwards: bool) {
    let Ok(found) = document().query_selector_all(selector) else {
        return;
    };
    let all: Vec<HtmlElement> = (0..found.length())
        .filter_map(|index| found.get(index)?.dyn_into().ok())
        .collect();
    let focused = all
        .iter()
        .position(|element| element.matches(":focus") == Ok(true));
    let next = match focused {
        Some(place) if !onwards => all[..place].last().or(all.last()),
        Some(place) => all.get(place + 1).or(all.first()),
        None if !onwards => all.last(),
        None => all.first(),
    };
    if let Some(element) = next {
        let _never_fails = element.focus();
    }
}

/// Focuses an element without scrolling to it.
pub fn focus_in_place(element: &HtmlElement) {
    let options = FocusOptions::new();
    options.set_prevent_scroll(true);
    let _never_fails = element.focus_with_options(&options);
}

/// Focuses the element with this test id without scrolling to it.
pub fn focus_named_in_place(test_id: &str) {
    if let Some(element) = named(test_id).and_then(|found| found.dyn_into().ok()) {
        focus_in_place(&element);
    }
}

/// Like [`focus_named_in_place`], after the components have drawn what the current event has changed.
pub fn focus_named_once_drawn(test_id: &'static str) {
    Timeout::new(0, move || focus_named_in_place(test_id)).forget();
}

/// Scrolls to the element with this name, after the components have drawn what the current event has changed.
pub fn scroll_to_named_once_drawn(test_id: &'static str) {
    let scroll = move || drop(named(test_id).as_ref().and_then(bring_into_view));
    Timeout::new(0, scroll).forget();
}

/// Whether the middle of the element with this name is in the window, and not covered by anything else.
#[expect(
    clippy::cast_possible_truncation,
    reason = "a point of the window needs few digits"
)]
pub fn is_in_sight(test_id: &str) -> bool {
    named(test_id).is_some_and(|element| {
        let area = element.get_bounding_client_rect();
        let x = area.x() + area.width() / 2.0;
        let y = area.y() + area.height() / 2.0;
        let topmost = document().element_from_point(x as f32, y as f32);
        topmost.is_some_and(|found| element.contains(Some(&found)))
    })
}

/// Scrolls an element into view, and no further than necessary.
pub fn bring_into_view(element: &Element) -> Option<JsValue> {
    let scroll = Function::from(Reflect::get(element, &"scrollIntoView".into()).ok()?);
    let options = JSON::parse(r#"{"block": "nearest"}"#).ok()?;
    scroll.call1(element, &options).ok()
}

/// Scrolls a section or a menu into view when a click has opened it, until the listener is dropped.
pub fn show_what_opens() -> EventListener {
    fn show(clicked: &Element) -> Option<JsValue> {
        let opener = clicked
            .closest("[open] > summary, .dropdown > button")
            .ok()??;
        let opened = match opener.tag_name().as_str() {
            "SUMMARY" => opener.parent_element(),
            _ => opener.next_element_sibling(),
        }?;
        bring_into_view(&opened)
    }
    EventListener::new(&window(), "click", |event| {
        if let Some(clicked) = event.target_dyn_into::<Element>() {
            Timeout::new(OPENING_MS, move || drop(show(&clicked))).forget();
        }
    })
}

pub fn scroll_to_top() {
    gloo::utils::window().scroll_to_with_x_and_y(0.0, 0.0);
}

/// Removes the focus from the focused element.
pub fn blur() {
    let Some(focused) = document().active_element() else {
        return;
    };
    if let Some(element) = focused.dyn_ref::<HtmlElement>() {
        let _never_fails = element.blur();
    } else if let Some(element) = focused.dyn_ref::<SvgElement>() {
        let _never_fails = element.blur();
    }
}

/// Removes the focus after a click with the pointer, so that the space bar keeps its meaning.
pub fn release_focus(click: &MouseEvent) {
    if click.detail() > 0 {
        blur();
    }
}

/// Presses a key as if nothing had the focus.
pub fn press(key: &str, repeats: bool) {
    let options = KeyboardEventInit::new();
    options.set_key(key);
    options.set_repeat(repeats);
    options.set_bubbles(true);
    options.set_cancelable(true);
    if let Ok(event) = KeyboardEvent::new_with_keyboard_event_init_dict("keydown", &options) {
        let _never_fails = body().dispatch_event(&event);
    }
}

/// The key that a clicked button stands for. After a click with the pointer, the button gives up the focus, so that
/// the space bar keeps its meaning.
pub fn clicked_key(click: &Event) -> Option<String> {
    let target: Element = click.target()?.unchecked_into();
    let button = target.closest("button[data-key-of]").ok()??;
    if click.unchecked_ref::<MouseEvent>().detail() > 0 {
        let _never_fails = button.unchecked_ref::<HtmlElement>().blur();
    }
    button.get_attribute("data-key-of")
}

/// Whether no text is selected.
pub fn is_selection_empty() -> bool {
    let selection = window().get_selection().ok().flatten();
    selection.is_none_or(|selection| selection.is_collapsed())
}

pub(crate) fn set_root_attribute(name: &str, value: &str) {
    let _never_fails = document_element().set_attribute(name, value);
}

/// Gives the page's root this attribute for as long as the component is shown and `is_set` holds.
#[hook]
pub fn use_root_attribute(name: &'static str, is_set: bool) {
    use_effect_with(is_set, move |is_set| {
        let is_own = *is_set;
        if is_own {
            set_root_attribute(name, "");
        }
        move || {
            if is_own {
                let _never_fails = document_element().remove_attribute(name);
            }
        }
    });
}

/// Sets a style property of an element. The content security policy allows this, whereas it forbids a `style` attribute.
pub fn set_style(node: &NodeRef, property: &str, value: &str) {
    if let Some(element) = node.cast::<HtmlElement>() {
        let _never_fails = element.style().set_property(property, value);
    }
}
