//! Sections of the tab *Faults* and of the dialog for sharing.

use glassraft_component::component;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub(crate) struct SectionProps {
    pub(crate) title: &'static str,
    /// An explanation below the content.
    #[prop_or_default]
    pub(crate) note: Option<&'static str>,
    pub(crate) children: Html,
}

#[component]
pub(crate) fn Section(props: &SectionProps) -> Html {
    html! {
        <section class="lab-section">
            <h2>{ props.title }</h2>
            { props.children.clone() }
            if let Some(note) = props.note { <p class="note">{ note }</p> }
        </section>
    }
}
