//! The layout of a screen without the header, for a projector or a frame in another page.

use glassraft_component::component;
use icondata_lu::LuX;
use yew::prelude::*;

use super::button::{Button, Weight};
use crate::browser::use_root_attribute;
use crate::model::PageView;
use crate::session::{SessionCommand, use_store, use_view};
use crate::texts::header;

#[derive(PartialEq, Properties)]
pub(crate) struct AloneProps {
    pub(crate) class: &'static str,
    pub(crate) children: Html,
}

#[component]
pub(crate) fn Alone(props: &AloneProps) -> Html {
    let onclick = use_store().on_click(SessionCommand::ShowPage(PageView::Full));
    let is_presenting = use_view(|view| view.page == PageView::Presenting);
    use_root_attribute("data-projected", is_presenting);
    let stop = header::stop_presenting();
    html! {
        <main class={classes!(props.class, is_presenting.then_some("on-projector"))}>
            <h1 class="unseen">{ header::name() }</h1>
            { props.children.clone() }
            if is_presenting {
                <Button test_id="stop-presenting" class="leave" weight={Weight::Quiet} icon={LuX} is_icon_only=true
                    label={stop} {onclick} />
            }
        </main>
    }
}
