//! Menus that open below or above a button.

use glassraft_component::component;
use gloo::timers::callback::Timeout;
use icondata_core::Icon;
use icondata_lu::LuChevronDown;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement, Node};
use yew::prelude::*;

use crate::browser;

use super::button::Weight;
use super::escape::use_escape;
use super::icon::icon;

/// What the arrow keys go through. Fields and sliders need these keys themselves.
const BUTTONS: &str = "button:enabled, a[href]";

#[derive(PartialEq, Properties)]
pub(crate) struct DropdownProps {
    /// The name of the button for tests.
    pub(crate) test_id: &'static str,
    pub(crate) label: AttrValue,
    /// An icon that stands for the label, at least where room is short.
    #[prop_or_default]
    pub(crate) icon: Option<Icon>,
    #[prop_or_default]
    pub(crate) weight: Weight,
    pub(crate) children: Html,
}

/// A button with a panel. The panel closes when the focus leaves it, after a click on one of its
/// buttons, and by Escape. The up and down arrows open it, and go through its buttons.
#[component]
pub(crate) fn Dropdown(props: &DropdownProps) -> Html {
    let open = use_state_eq(|| false);
    let place = use_node_ref();
    let toggle = {
        let open = open.clone();
        Callback::from(move |_: MouseEvent| open.set(!*open))
    };
    let close = {
        let set = open.setter();
        let button = props.test_id;
        move || {
            set.set(false);
            // A dialog that opens now returns the focus to this button.
            browser::focus_named(button);
        }
    };
    let closing = close.clone();
    use_escape(&place, *open, Callback::from(move |()| closing()));
    let onclick = {
        let set = open.setter();
        Callback::from(move |event: MouseEvent| {
            let target = event.target_dyn_into::<Element>();
            let button = target.and_then(|target| target.closest("button").ok().flatten());
            match button {
                None => {}
                // After a click with the pointer, the next key is for the app, and not for this menu.
                Some(_) if event.detail() > 0 => set.set(false),
                Some(_) => close(),
            }
        })
    };
    let onkeydown = {
        let open = open.clone();
        let place = place.clone();
        Callback::from(move |event: KeyboardEvent| {
            let is_on_button = event
                .target_dyn_into::<Element>()
                .is_some_and(|target| target.matches(BUTTONS) == Ok(true));
            if is_on_button && matches!(event.key().as_str(), "ArrowDown" | "ArrowUp") {
                event.prevent_default();
                event.stop_propagation();
                open.set(true);
                let place = place.clone();
                let is_down = event.key() == "ArrowDown";
                // The panel has to be drawn before it can take the focus.
                Timeout::new(0, move || _ = focus_neighbour(&place, is_down)).forget();
            }
        })
    };
    let onfocusout = {
        let set = open.setter();
        let place = place.clone();
        Callback::from(move |event: FocusEvent| {
            let next = event
                .related_target()
                .and_then(|next| next.dyn_into::<Node>().ok());
            let is_inside = place
                .cast::<Node>()
                .is_some_and(|place| place.contains(next.as_ref()));
            if !is_inside {
                set.set(false);
            }
        })
    };
    html! {
        <div class="dropdown" ref={place} {onkeydown} {onfocusout}>
            <button type="button" class={classes!("with-icon", props.weight.class())} data-testid={props.test_id}
                aria-expanded={open.to_string()} title={props.icon.map(|_| props.label.clone())} onclick={toggle}>
                { props.icon.map(icon) }
                <span class="button-label">{ props.label.clone() }</span>
                if props.icon.is_none() { { icon(LuChevronDown) } }
            </button>
            <div class="dropdown-panel" tabindex="-1" hidden={!*open} {onclick}>{ props.children.clone() }</div>
        </div>
    }
}

/// Moves the focus to the next or the previous button of a menu, and from its last one back to the first.
fn focus_neighbour(place: &NodeRef, is_next: bool) -> Option<()> {
    let found = place.cast::<Element>()?.query_selector_all(BUTTONS).ok()?;
    let mut buttons: Vec<HtmlElement> = (0..found.length())
        .filter_map(|index| found.get(index)?.dyn_into().ok())
        .filter(|button: &HtmlElement| button.offset_height() > 0)
        .collect();
    if !is_next {
        buttons.reverse();
    }
    let focused = buttons
        .iter()
        .position(|button| button.matches(":focus") == Ok(true))?;
    buttons[(focused + 1) % buttons.len()].focus().ok()
}
