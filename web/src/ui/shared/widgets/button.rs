//! Buttons with a label.

use glassraft_component::component;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub(crate) struct ButtonProps {
    /// The name for tests.
    pub(crate) test_id: &'static str,
    /// An explanation in a tooltip.
    #[prop_or_default]
    pub(crate) title: Option<&'static str>,
    /// Whether it is the dark button that leads on.
    #[prop_or_default]
    pub(crate) primary: bool,
    /// Whether it is meant to be pressed in quick succession, so that both halves of a double click count.
    #[prop_or_default]
    pub(crate) repeats: bool,
    pub(crate) label: &'static str,
    pub(crate) onclick: Callback<MouseEvent>,
}

#[component]
pub(crate) fn Button(props: &ButtonProps) -> Html {
    html! {
        <button type="button" class={props.primary.then_some("primary")} data-testid={props.test_id} title={props.title}
            data-repeats={props.repeats.then_some("true")} onclick={props.onclick.clone()}>
            { props.label }
        </button>
    }
}
