//! The Logs view: a row for each node and a column for each log index, as in Figures 7 and 8 of the Raft paper.
//!
//! A [`Layout`] says what is drawn where. It is made again only when a node changes, and reads a bounded number of entries
//! however long the logs are. Only the election timers, the clients and the messages in flight follow each animation frame.

mod card;
mod cells;
mod columns;
mod exchange;
mod field_choice;
mod fields;
mod focus;
mod heights;
mod labels;
mod lane;
mod layout;
mod legend;
mod majorities;
mod network;
mod piece;
mod spoken_row;
mod table;

use std::rc::Rc;

use glassraft_base::{Configuration, NodeId};
use glassraft_component::component;
use glassraft_run::NodeFrame;
use glassraft_world::{EventId, PeerProgress};
use yew::prelude::*;

use crate::browser::Size;
use crate::model::MenuTarget;
use crate::session::{LessonView, View, use_store, use_view};
use crate::texts::{self, Voice};
use crate::ui::cluster::entry_texts::EntryId;
use crate::ui::cluster::views::catalog_controls::Asking;
use crate::ui::shared::widgets::{PtrEq, px};

use super::client::ClientMarks;
use super::data::Fingerprint;
use super::display::DisplayKind;
use super::head::{Head, TimerRing};
use super::hints::{ClickCue, HintRoom, InvitationLabel};
use super::lesson_focus::use_named;
use super::shapes::hatch;

pub(crate) use legend::marks_of_logs;

use exchange::Exchange;
use layout::{Choices, Layout};
use network::Flights;
use piece::Piece;

#[derive(PartialEq, Properties)]
pub(super) struct LogsPictureProps {
    pub(super) size: Size,
    pub(super) kind: DisplayKind,
    /// Whether the picture takes clicks, unlike a picture in a file.
    #[prop_or_default]
    pub(super) is_usable: bool,
    /// Whether messages are drawn that tell their receivers nothing new.
    #[prop_or_default]
    pub(super) shows_all: bool,
    /// Called with the log entry that the user clicks.
    #[prop_or_default]
    pub(super) on_entry: Callback<EntryId>,
    #[prop_or_default]
    pub(super) asking: Asking,
    /// Called with the message under the pointer.
    #[prop_or_default]
    pub(super) on_point: Callback<Option<EventId>>,
    #[prop_or_default]
    pub(super) open_menu: Callback<MenuTarget>,
}

/// What the layout depends on. Comparing it in every animation frame reads no log.
#[derive(Clone, PartialEq)]
struct Shown {
    content: Fingerprint,
    nodes: Vec<(Option<NodeId>, Rc<Configuration>, Vec<PeerProgress>)>,
    /// The votes that candidates have, and the ends of the snapshots.
    counts: Vec<(usize, u64)>,
    /// The number of events after the current step.
    step: Option<u64>,
    /// The number of events after the current stop.
    stop: Option<u64>,
    is_step_present: bool,
    exchange: Option<Exchange>,
    is_lesson: bool,
    is_asking: bool,
    modifications: Vec<&'static str>,
    words: (&'static str, Voice),
}

impl Shown {
    fn of(view: &View) -> Self {
        let frame = Fingerprint::frame(view);
        let node = |node: &Rc<NodeFrame>| {
            let progress = frame.progress_of(node.node).to_vec();
            (node.vote, Rc::clone(&node.configuration), progress)
        };
        let throttled = &view.throttled;
        Self {
            content: Fingerprint::of(view),
            nodes: frame.nodes.iter().map(node).collect(),
            counts: frame
                .nodes
                .iter()
                .map(|own| (own.votes.len(), own.snapshot_index))
                .collect(),
            step: throttled.step.as_ref().map(|step| step.events.end),
            stop: view.stop().map(|stop| stop.events.end),
            is_step_present: view.present_step().is_some(),
            exchange: Exchange::of(view),
            is_lesson: throttled.lesson.is_some(),
            is_asking: throttled
                .lesson
                .as_ref()
                .is_some_and(LessonView::waits_for_answer),
            modifications: view.modifications(),
            words: (view.language, view.voice),
        }
    }
}

#[component]
pub(super) fn LogsPicture(props: &LogsPictureProps) -> Html {
    let LogsPictureProps { size, kind, .. } = *props;
    let store = use_store();
    let choices = use_state_eq(Choices::default);

    let set = choices.setter();
    let chosen = *choices;
    let choose = Callback::from(move |new| set.set(new));
    let on_select = choose.reform(move |leader| Choices {
        leader: Some(leader),
        ..chosen
    });
    let on_variables = choose.reform(move |()| Choices {
        shows_variables: !chosen.shows_variables,
        ..chosen
    });
    let inputs = (use_view(Shown::of), use_named(), chosen, size, kind);
    let layout = PtrEq(use_memo(inputs, |(shown, named, ..)| {
        Layout::new(&store.view(), named, chosen, shown.exchange, (size, kind))
    }));
    let marked = use_view(table::Marked::of);
    let heights = &layout.heights;
    let heads = Vec::from_iter(
        layout
            .frame
            .nodes
            .iter()
            .map(|node| (node.node, layout.head(node.node))),
    );
    let room = HintRoom {
        size,
        heads: heads.clone(),
    };
    let centers = Vec::from_iter(heads.iter().map(|(_, place)| place.center));
    let radius = heads.first().map_or(0.0, |(_, place)| place.radius);
    html! {
        <svg class={classes!("logs-view", props.is_usable.then_some("glides"))} data-testid="logs-view"
            width={px(size.width)} height={px(size.height)}
            viewBox={format!("0 0 {} {}", px(size.width), px(size.height))} role="group"
            aria-label={texts::logs_view::label()}>
            { hatch() }
            { table::draw(&layout, &marked, &props.on_entry, &props.asking, &on_select) }
            { network::faults(&layout) }
            // The messages pass beneath the nodes, so that they take no tap that is meant for a node or its menu.
            <Flights lane={layout.lane()} piece={layout.exchange.map(|shown| shown.packet)}
                shows_all={props.shows_all} on_point={props.on_point.clone()}
                open_menu={props.open_menu.clone()} />
            <g>
                for (node, place) in heads {
                    <g key={node.number()}><Head {node} {place} open_menu={&props.open_menu} /><TimerRing {node} {place} /></g>
                }
            </g>
            <g>if let Some(exchange) = layout.exchange { <Piece layout={layout.clone()} {exchange} /> }</g>
            if props.is_usable { { table::variables_button(&layout, choices.shows_variables, on_variables) } }
            <ClientMarks {centers} {radius} font={heights.least} />
            <>{ majorities::draw(&layout) }</>
            { legend::draw(&layout) }
            { card::draw(&layout) }
            if props.is_usable { <InvitationLabel room={room.clone()} /><ClickCue {room} /> }
        </svg>
    }
}
