//! Why something that the user has asked for has failed.

use glassraft_component::component;
use web_sys::Element;
use yew::prelude::*;

use crate::browser;

#[derive(PartialEq, Properties)]
pub(crate) struct ProblemProps {
    pub(crate) test_id: &'static str,
    pub(crate) reason: AttrValue,
}

/// It scrolls into view, because in a low window the button that has caused it would otherwise seem to do nothing.
#[component]
pub(crate) fn Problem(props: &ProblemProps) -> Html {
    let place = use_node_ref();
    use_effect_with((place.clone(), props.reason.clone()), |(place, _)| {
        place
            .cast::<Element>()
            .as_ref()
            .and_then(browser::bring_into_view);
    });
    html! { <p class="problem" role="alert" ref={place} data-testid={props.test_id}>{ &props.reason }</p> }
}
