//! Buttons with a label.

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
    pub(crate) label: &'static str,
    pub(crate) onclick: Callback<MouseEvent>,
}

#[component]
pub(crate) fn Button(props: &ButtonProps) -> Html {
    html! {
        <button type="button" class={props.primary.then_some("primary")} data-testid={props.test_id} title={props.title}
            onclick={props.onclick.clone()}>
            { props.label }
        </button>
    }
}
