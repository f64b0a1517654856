//! What comes and goes around the nodes. Whatever stays longest chooses its place first, and messages fly around it.

use std::rc::Rc;

use glassraft_world::EventId;
use yew::prelude::*;

use crate::session::use_view;
use crate::ui::cluster::menu::OpenMenu;
use crate::ui::cluster::views::client;

use super::free_space::Space;
use super::layout::Layout;
use super::message_placement::Messages;
use super::{client_box, message_queues};

#[derive(PartialEq, Properties)]
pub(super) struct TrafficProps {
    pub(super) layout: Rc<Layout>,
    /// How high each node stands, by [`glassraft_base::NodeId::index`].
    pub(super) lifts: Rc<[f64]>,
    /// Whether messages are drawn that tell their receivers nothing new.
    pub(super) shows_all: bool,
    /// Called with the message under the pointer.
    pub(super) on_point: Callback<Option<EventId>>,
    pub(super) open_menu: Callback<OpenMenu>,
}

#[component]
pub(super) fn Traffic(props: &TrafficProps) -> Html {
    let TrafficProps { layout, lifts, .. } = props;
    let (clients, waiting, voice) =
        use_view(|view| (client::all(view), message_queues::queues(view), view.voice));
    let mut space = Space::of(layout, lifts);
    let boxes: Html = clients
        .iter()
        .filter_map(|at| client_box::draw(at, voice, layout, lifts, &mut space))
        .collect();
    let stacks: Html = waiting
        .into_iter()
        .filter_map(|queue| message_queues::draw(queue, layout, lifts, &mut space))
        .collect();
    html! {
        <>
            <g class="clients">{ boxes }</g>
            <g class="messages">
                <g>{ stacks }</g>
                <Messages layout={Rc::clone(layout)} lifts={Rc::clone(lifts)} {space} shows_all={props.shows_all}
                    on_point={props.on_point.clone()} open_menu={props.open_menu.clone()} />
            </g>
        </>
    }
}
