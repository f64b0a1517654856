//! Menus that open below or above a button.

use wasm_bindgen::JsCast;
use web_sys::{Element, Node};
use yew::prelude::*;

use crate::browser;

#[derive(PartialEq, Properties)]
pub(crate) struct DropdownProps {
    /// The name of the button for tests.
    pub(crate) test_id: &'static str,
    pub(crate) label: AttrValue,
    /// The name for screen readers, if the label is only a sign.
    #[prop_or_default]
    pub(crate) title: Option<&'static str>,
    pub(crate) children: Html,
}

/// A button with a panel. The panel closes when the focus leaves it, after a click on one of its
/// buttons, and by Escape.
#[component]
pub(crate) fn Dropdown(props: &DropdownProps) -> Html {
    let open = use_state_eq(|| false);
    let place = use_node_ref();
    let toggle = {
        let open = open.clone();
        Callback::from(move |_: MouseEvent| open.set(!*open))
    };
    let close = {
        let (set, button) = (open.setter(), props.test_id);
        move || {
            set.set(false);
            // A dialog that opens now returns the focus to this button.
            browser::focus_named(button);
        }
    };
    let onclick = {
        let (close, set) = (close.clone(), open.setter());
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
        let is_open = *open;
        Callback::from(move |event: KeyboardEvent| {
            if is_open && event.key() == "Escape" {
                event.stop_propagation();
                close();
            }
        })
    };
    let onfocusout = {
        let (set, place) = (open.setter(), place.clone());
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
            <button type="button" data-testid={props.test_id} aria-expanded={open.to_string()} title={props.title}
                aria-label={props.title} onclick={toggle}>{ props.label.clone() }</button>
            <div class="dropdown-panel" tabindex="-1" hidden={!*open} {onclick}>{ props.children.clone() }</div>
        </div>
    }
}
