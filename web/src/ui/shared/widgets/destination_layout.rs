//! The layout of a destination: a headline above tiles.

use glassraft_component::component;
use yew::prelude::*;

use crate::browser::use_root_attribute;
use crate::model::ManualPage;

use super::lost_focus::use_lost_focus;
use super::manual_link::manual_link;

#[derive(PartialEq, Properties)]
pub(crate) struct HubProps {
    /// The name for tests and in the style sheet.
    pub(crate) name: &'static str,
    pub(crate) headline: &'static str,
    /// Links that stand beside the headline.
    #[prop_or_default]
    pub(crate) links: Html,
    pub(crate) children: Html,
}

#[component]
pub(crate) fn Hub(props: &HubProps) -> Html {
    use_root_attribute("data-document", true);
    let place = use_lost_focus();
    html! {
        <main class="hub" id={format!("hub-{}", props.name)} data-testid={props.name}>
            <section class="card" data-testid="panel" tabindex="-1" ref={place}>
                <div class="hub-headline"><h2>{ props.headline }</h2>{ props.links.clone() }</div>
                <div class="tiles">{ props.children.clone() }</div>
            </section>
        </main>
    }
}

#[derive(PartialEq, Properties)]
pub(crate) struct TileProps {
    pub(crate) title: &'static str,
    pub(crate) note: &'static str,
    #[prop_or_default]
    pub(crate) manual: Option<ManualPage>,
    pub(crate) children: Html,
}

#[component]
pub(crate) fn Tile(props: &TileProps) -> Html {
    html! {
        <section class="tile">
            <header><h3>{ props.title }</h3>{ props.manual.map(manual_link) }</header>
            <p>{ props.note }</p>
            { props.children.clone() }
        </section>
    }
}
