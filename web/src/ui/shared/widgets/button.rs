//! Buttons with a label.

use glassraft_component::component;
use icondata_core::Icon;
use yew::prelude::*;

use super::icon::icon;

/// How much a button stands out.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(crate) enum Weight {
    /// The dark button for what comes next.
    Primary,
    #[default]
    Usual,
    /// A button without an outline, for what is always at hand.
    Quiet,
}

impl Weight {
    pub(crate) fn primary_if(leads_on: bool) -> Self {
        if leads_on { Self::Primary } else { Self::Usual }
    }

    pub(crate) fn class(self) -> Option<&'static str> {
        match self {
            Self::Primary => Some("primary"),
            Self::Usual => None,
            Self::Quiet => Some("quiet"),
        }
    }
}

#[derive(PartialEq, Properties)]
pub(crate) struct ButtonProps {
    /// The name for tests.
    pub(crate) test_id: &'static str,
    /// An explanation in a tooltip.
    #[prop_or_default]
    pub(crate) title: Option<&'static str>,
    #[prop_or_default]
    pub(crate) weight: Weight,
    #[prop_or_default]
    pub(crate) icon: Option<Icon>,
    /// Whether it is meant to be pressed in quick succession, so that both halves of a double click count.
    #[prop_or_default]
    pub(crate) repeats: bool,
    /// Whether it would do nothing now. Unlike a disabled button, it keeps the focus.
    #[prop_or_default]
    pub(crate) is_idle: bool,
    /// Whether the part of the page that it opens is open.
    #[prop_or_default]
    pub(crate) is_expanded: Option<bool>,
    pub(crate) label: &'static str,
    pub(crate) onclick: Callback<MouseEvent>,
}

#[component]
pub(crate) fn Button(props: &ButtonProps) -> Html {
    html! {
        <button type="button" class={classes!(props.weight.class(), props.icon.map(|_| "with-icon"))} data-testid={props.test_id}
            title={props.title} data-repeats={props.repeats.then_some("true")} aria-disabled={props.is_idle.then_some("true")}
            aria-expanded={props.is_expanded.map(|is_open| is_open.to_string())} onclick={props.onclick.clone()}>
            if let Some(own) = props.icon { { icon_and_label(own, props.label) } } else { { props.label } }
        </button>
    }
}

/// The content of a button with the class `with-icon`. Where room is short, a style sheet leaves the label to screen readers.
pub(crate) fn icon_and_label(own: Icon, label: &'static str) -> Html {
    html! { <>{ icon(own) }<span class="button-label">{ label }</span></> }
}
