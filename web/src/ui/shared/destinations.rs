//! The ways to the four destinations: *Cluster*, *Learn*, *Exam practice* and *Teach*.

use glassraft_component::component;
use yew::prelude::*;

use crate::model::Destination;
use crate::session::{SessionCommand, Store, use_store, use_view};
use crate::texts::header;
use crate::ui::shared::widgets::{Button, Weight};

const ALL: [Destination; 4] = [
    Destination::Cluster,
    Destination::Learn,
    Destination::Exam,
    Destination::Teach,
];

/// The test id and the label of a destination's button.
fn names(destination: Destination) -> (&'static str, &'static str) {
    match destination {
        Destination::Cluster => ("to-cluster", header::cluster()),
        Destination::Learn => ("to-learn", header::learn()),
        Destination::Exam => ("to-exam", header::exam()),
        Destination::Teach => ("to-teach", header::teach()),
    }
}

fn tab(store: &Store, destination: Destination, current: Destination) -> Html {
    let (test_id, label) = names(destination);
    html! {
        <button type="button" data-testid={test_id} data-label={label} aria-current={(destination == current).then_some("page")}
            onclick={store.on_click(SessionCommand::Go(destination))}>{ label }</button>
    }
}

/// All destinations side by side: in the header, or in a bar at the bottom of a phone.
#[component]
pub(super) fn Destinations() -> Html {
    let store = use_store();
    let (current, _) = use_view(|view| (view.screen.destination(), view.language));
    html! { <nav class="destinations" aria-label={header::name()}>{ for ALL.map(|own| tab(&store, own, current)) }</nav> }
}

#[derive(PartialEq, Properties)]
pub(super) struct InMenuProps {
    /// Whether the header itself has the way to *Learn*.
    pub(super) omits_learn: bool,
}

#[component]
pub(super) fn DestinationsInMenu(props: &InMenuProps) -> Html {
    let store = use_store();
    let (current, _) = use_view(|view| (view.screen.destination(), view.language));
    let listed = ALL
        .into_iter()
        .filter(|own| !(props.omits_learn && *own == Destination::Learn));
    html! { <nav class="menu-destinations" aria-label={header::name()}>{ for listed.map(|own| tab(&store, own, current)) }</nav> }
}

/// The one destination that the header of a phone has room for.
#[component]
pub(super) fn ToLearn() -> Html {
    let (test_id, label) = use_view(|_| names(Destination::Learn));
    let onclick = use_store().on_click(SessionCommand::Go(Destination::Learn));
    html! { <Button {test_id} {label} weight={Weight::Quiet} {onclick} /> }
}
