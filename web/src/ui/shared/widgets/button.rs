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
    /// A button that looks like a link, because it leads elsewhere.
    Link,
    /// A row in a list of choices.
    Row,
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
            Self::Link => Some("as-link"),
            Self::Row => Some("list-row"),
        }
    }
}

#[derive(PartialEq, Properties)]
pub(crate) struct ButtonProps {
    /// The name for tests.
    #[prop_or_default]
    pub(crate) test_id: Option<AttrValue>,
    /// An explanation in a tooltip.
    #[prop_or_default]
    pub(crate) title: Option<AttrValue>,
    #[prop_or_default]
    pub(crate) weight: Weight,
    /// The class by which the surrounding component places the button.
    #[prop_or_default]
    pub(crate) class: Classes,
    #[prop_or_default]
    pub(crate) icon: Option<Icon>,
    /// Whether only the icon is drawn. Screen readers and a tooltip then have the label.
    #[prop_or_default]
    pub(crate) is_icon_only: bool,
    /// Whether it is meant to be pressed in quick succession, so that both halves of a double click count.
    #[prop_or_default]
    pub(crate) repeats: bool,
    #[prop_or_default]
    pub(crate) is_disabled: bool,
    /// Whether it would do nothing now. Unlike a disabled button, it keeps the focus.
    #[prop_or_default]
    pub(crate) is_idle: bool,
    /// Whether the part of the page that it opens is open.
    #[prop_or_default]
    pub(crate) is_expanded: Option<bool>,
    /// Whether the choice that it stands for is in force.
    #[prop_or_default]
    pub(crate) is_pressed: Option<bool>,
    /// Whether it submits the surrounding form.
    #[prop_or_default]
    pub(crate) submits: bool,
    /// Whether it opens a dialog.
    #[prop_or_default]
    pub(crate) opens_dialog: bool,
    /// The name by which a listener of the surrounding form tells its buttons apart.
    #[prop_or_default]
    pub(crate) name: Option<&'static str>,
    /// The key that does the same, for screen readers.
    #[prop_or_default]
    pub(crate) shortcut: Option<&'static str>,
    /// The key that a click on it presses.
    #[prop_or_default]
    pub(crate) presses: Option<&'static str>,
    pub(crate) label: AttrValue,
    /// What follows the label, such as a key or a hint.
    #[prop_or_default]
    pub(crate) children: Html,
    /// `None` if a listener further up handles the click.
    #[prop_or_default]
    pub(crate) onclick: Option<Callback<MouseEvent>>,
}

#[component]
pub(crate) fn Button(props: &ButtonProps) -> Html {
    let hidden_label = props.is_icon_only.then(|| props.label.clone());
    let state = |known: Option<bool>| known.map(|holds| holds.to_string());
    let content = match props.icon {
        Some(own) if props.is_icon_only => icon(own),
        Some(own) => icon_and_label(own, &props.label),
        None => props.label.clone().into(),
    };
    html! {
        <button type={if props.submits { "submit" } else { "button" }}
            class={classes!("button", props.weight.class(), props.icon.map(|_| "with-icon"), props.class.clone())}
            data-testid={props.test_id.clone()} title={props.title.clone().or(hidden_label.clone())} aria-label={hidden_label}
            data-repeats={props.repeats.then_some("true")} disabled={props.is_disabled} aria-disabled={props.is_idle.then_some("true")}
            aria-expanded={state(props.is_expanded)} aria-pressed={state(props.is_pressed)} onclick={props.onclick.clone()}
            aria-haspopup={props.opens_dialog.then_some("dialog")} name={props.name} data-key-of={props.presses}
            aria-keyshortcuts={props.shortcut}>
            { content }{ props.children.clone() }
        </button>
    }
}

/// The content of a button with the class `with-icon`. Where room is short, a style sheet leaves the label to screen readers.
pub(crate) fn icon_and_label(own: Icon, label: &str) -> Html {
    html! { <>{ icon(own) }<span class="button-label">{ label }</span></> }
}
