//! The Logs view: a row for each node and a column for each log index, as in Figures 7 and 8 of the Raft paper.
//!
//! A [`Layout`] says what is drawn where. It is made again only when a node changes, and reads a bounded number of entries
//! however long the logs are. Only the election timers, the clients and the messages in flight follow each animation frame.

mod badge;
mod card;
mod cells;
mod columns;
mod fields;
mod focus;
mod heights;
mod labels;
mod lane;
mod layout;
mod legend;
mod majorities;
mod network;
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
use super::lesson_focus::use_named;
use super::node_and_message_shapes::hatch;
use super::node_controls::NodeControls;

pub(super) use cells::{body as cell_body, rect as cell_rect};
pub(crate) use legend::marks_of_logs;

use badge::{Badge, BadgeTimer};
use layout::Layout;
use network::Flights;

#[derive(PartialEq, Properties)]
pub(super) struct LogsPictureProps {
    pub(super) size: Size,
    pub(super) kind: DisplayKind,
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
    let selected = use_state_eq(|| None::<NodeId>);
    let on_select = {
        let set = selected.setter();
        use_callback((), move |leader, ()| set.set(Some(leader)))
    };
    let inputs = (use_view(Shown::of), use_named(), *selected, size, kind);
    let layout = PtrEq(use_memo(inputs, |(shown, named, leader, ..)| {
        Layout::new(&store.view(), named, *leader, shown.is_asking, (size, kind))
    }));
    let asked_about = use_view(|view| Some(view.why.answer()?.entries.clone())).unwrap_or_default();
    let heights = &layout.heights;
    let nodes = || layout.frame.nodes.iter().map(|node| node.node);
    let centers: Vec<_> = nodes().map(|node| layout.badge(node)).collect();
    let radius = heights.radius();
    let controls = |node| NodeControls::new(&store, node, &props.open_menu);
    let badges = nodes().map(|node| {
        let center = layout.badge(node);
        html! {
            <g key={node.number()} transform={format!("translate({:.1} {:.1})", center.x, center.y)}>
                <BadgeTimer {node} {radius} />
                <Badge {node} {radius} least_font={heights.least} open_menu={props.open_menu.clone()} />
            </g>
        }
    });
    html! {
        <svg class="logs-view" data-testid="logs-view" width={px(size.width)} height={px(size.height)}
            viewBox={format!("0 0 {} {}", px(size.width), px(size.height))} role="group"
            aria-label={texts::logs_view::label()}>
            { hatch() }
            { table::draw(&layout, &asked_about, &props.on_entry, &props.asking, &on_select, controls) }
            { network::faults(&layout) }
            // The messages pass beneath the nodes, so that they take no tap that is meant for a node or its menu.
            <Flights lane={layout.lane()} shows_all={props.shows_all} on_point={props.on_point.clone()}
                open_menu={props.open_menu.clone()} />
            <g>{ for badges }</g>
            <ClientMarks {centers} {radius} font={heights.least} />
            <>{ majorities::draw(&layout) }</>
            { legend::draw(&layout) }
            { card::draw(&layout) }
        </svg>
    }
}
