//! The Cluster, Logs, Sequence and Roles views, each in its folder. The other files are their frame and what they share.

mod appearance;
mod bare_picture;
mod caption;
mod caption_delay;
mod caption_focus;
mod catalog_controls;
mod class_vote;
mod client;
mod cluster;
mod data;
mod display;
mod entry;
mod geometry;
mod head;
mod hints;
mod lab_trace;
mod layer;
mod legend_samples;
mod lesson_focus;
mod log_table;
mod logs;
mod message;
mod messages_in_flight;
mod movement;
mod node_controls;
mod practice_question;
mod roles;
mod sequence;
mod shapes;
mod slots;
#[cfg(all(test, not(target_family = "wasm")))]
pub(crate) mod static_html;
mod still;
mod switch;
mod text_width;
mod timer_arc;
mod undelivered;
mod value;
mod wrapped_text;

pub(crate) use bare_picture::picture_or_chart;
#[cfg(all(test, not(target_family = "wasm")))]
pub(crate) use cluster::meter_of;
pub(crate) use cluster::{is_mesh, marks_of_cluster};
pub(crate) use display::DisplayKind;
pub(crate) use geometry::Area;
pub(crate) use head::small_head;
pub(crate) use lab_trace::{trace_indexes, trace_logs};
pub(crate) use legend_samples::marks_of_nodes;
pub(crate) use log_table::{entry_classes, fate_class, figure_svg, verdict_sign};
pub(crate) use logs::marks_of_logs;
pub(crate) use message::marks_of_messages;
pub(crate) use messages_in_flight::brief_movements;
pub(crate) use practice_question::question_svg;
pub(crate) use sequence::{OverviewLayout, marks_of_sequence, trace_columns, trace_diagram};
pub(crate) use shapes::hatch;
pub(crate) use text_width::text_em;

use glassraft_base::etcd_api::Key;
use glassraft_component::component;
use glassraft_lessons::lesson::ViewKind;
use glassraft_world::EventId;
use icondata_lu::{LuCircleHelp, LuX};
use yew::prelude::*;

use crate::browser::{Size, use_size};
use crate::model::{MenuTarget, PageView};
use crate::session::{SessionCommand, View, WhyCommand, use_store, use_view};
use crate::texts;
use crate::ui::cluster::entry_texts::EntryId;
use crate::ui::cluster::menu::{Menu, sent_message, use_selection};
use crate::ui::cluster::tools::details::history;
use crate::ui::cluster::why::ReasonList;
use crate::ui::learn::experiment::ExperimentChart;
use crate::ui::shared::widgets::{Button, Weight, icon};

use caption::CaptionBar;
use class_vote::Voted;
use cluster::{ClusterPicture, Drag, KnownPicture, Layout, Mesh, use_ordered_needs};
use logs::LogsPicture;
use roles::RolesPicture;
use sequence::SequencePicture;
use switch::ViewSwitch;

/// The buttons, the hints and what else only takes clicks, as a CSS selector. They are no part of an exported picture.
pub(crate) const CONTROLS: &str = ".head-dots, .node-hint, .first-click, .click-cue, .invitation, .selector, \
    .variables-button, .way-back, .plot, .arrow-reach, .told-event";

#[derive(PartialEq, Properties)]
pub(crate) struct ViewsProps {
    #[prop_or_default]
    pub(crate) kind: DisplayKind,
    /// Whether messages are drawn that tell their receivers nothing new.
    #[prop_or_default]
    pub(crate) shows_all: bool,
    /// Called when the user clicks the sentence.
    #[prop_or_default]
    pub(crate) on_sentence: Option<Callback<MouseEvent>>,
    /// What stands below the picture, or in place of the sentence.
    #[prop_or_default]
    pub(crate) children: Html,
}

#[component]
pub(crate) fn Views(props: &ViewsProps) -> Html {
    let picture = use_node_ref();
    let room = use_size(&picture);
    let size = display::drawn_size(room);
    let switch = use_node_ref();
    let switch_width = use_size(&switch).width;
    let (needs, on_order) = use_ordered_needs();
    let nodes = needs.nodes;
    // The nodes of a real cluster take no clicks.
    let inert = use_view(|view| view.report().is_some());
    let pointed_at = use_state_eq(|| None::<EventId>);
    let on_point = {
        let set = pointed_at.setter();
        use_callback((), move |message, ()| set.set(message))
    };
    let (selection, open_menu, change_menu) = use_selection();
    let kind = props.kind;
    let shown = use_view(|view| view.picture);
    let is_network = use_view(is_mesh);
    let layout = use_memo((needs, size), move |(needs, size)| {
        Layout::new(needs, *size, kind)
    });
    // Nodes glide to their places, but not when the size of the view changes.
    let last_size = use_mut_ref(Size::default);
    let glides = last_size.replace(size) == size;
    // While clients keep writing, each movement would be overtaken by the next.
    let is_hurried = use_view(|view| view.playing && view.frame.workload.clients > 0);
    let store = use_store();
    let on_entry = use_callback(store.clone(), |entry: EntryId, own| {
        own.send(WhyCommand::Ask(entry.question()).into());
    });
    let may_ask = use_view(View::may_ask_why);
    let has_answer = use_view(|view| view.why.answer().is_some());
    let (on_history, key_history) = use_history();
    let asking = catalog_controls::use_asking(on_history);
    let voted = use_view(Voted::of);
    let chart = use_view(View::lesson_chart);
    let named = lesson_focus::use_named();
    // The other views show terms, so they wait until a lesson has explained those.
    let is_plain = (named.hides_logs || named.hides_terms) && shown == ViewKind::Cluster;
    let seen_by = use_view(View::seen_by);
    let has_switch = seen_by.is_none() && !inert && voted.is_none() && !is_plain;
    // The course's first steps name all that they show, and have as few controls as possible.
    let has_tour = use_view(|view| view.page == PageView::Full)
        && !named.hides_roles
        && !inert
        && chart.is_none()
        && voted.is_none();
    let message = if selection.is_none() && seen_by.is_none() {
        pointed_at.and_then(|sent| sent_message(&store, sent))
    } else {
        None
    };
    let selected = match selection.map(|own| own.menu) {
        Some(MenuTarget::Message(sent)) => Some(sent),
        _ => *pointed_at,
    };
    let selected_node = match selection.map(|own| own.subject) {
        Some(MenuTarget::Node(node)) => Some(node),
        _ => None,
    };
    let has_mesh = is_network && shown == ViewKind::Cluster && seen_by.is_none();
    let is_drawn = room.width > 0.0 && room.height > 0.0 && nodes > 0;
    html! {
        <section class={classes!("card", "views", may_ask.then_some("may-ask"), has_answer.then_some("answers"),
            has_mesh.then_some("with-mesh"), voted.is_some().then_some("with-figure"))}
            aria-label={texts::views::cluster_view()}>
            <CaptionBar {switch_width} onclick={props.on_sentence.clone()} />
            <ViewSwitch place={switch} is_offered={has_switch} />
            if has_tour {
                <Button test_id="explain-marks" class="explain-marks" weight={Weight::Quiet} icon={LuCircleHelp} is_icon_only=true
                    label={texts::help::explain()} />
            }
            <div class={classes!("picture", (size != room).then_some("scaled-down"), is_hurried.then_some("hurried"))}
                data-testid="picture" data-picture={shown.name()} ref={picture.clone()} {inert} onpointerleave={on_point.reform(|_| None)}>
                if is_drawn && let Some(experiment) = chart {
                    <ExperimentChart {experiment} {size} />
                } else if is_drawn && let Some(figure) = voted {
                    { figure.draw(size) }
                } else if is_drawn && let Some(node) = seen_by {
                    <KnownPicture {size} {kind} open_menu={open_menu.clone()} />
                    <Button test_id="reveal" class="reveal" label={texts::knowledge::reveal(node).text()}
                        onclick={store.on_click(SessionCommand::SeeAs(None))}>{ " " }{ icon(LuX) }</Button>
                } else if is_drawn && shown == ViewKind::Roles {
                    <RolesPicture {size} {kind} is_usable=true {open_menu} />
                } else if is_drawn && shown == ViewKind::Logs {
                    <LogsPicture {size} {kind} is_usable=true shows_all={props.shows_all} on_point={on_point.clone()}
                        {on_entry} {asking} {open_menu} />
                } else if is_drawn && shown == ViewKind::Sequence {
                    <SequencePicture {size} {kind} shows_all={props.shows_all} is_usable=true {open_menu} />
                } else if is_drawn && is_network {
                    <Mesh {size} on_point={on_point.clone()} {open_menu} />
                } else if is_drawn {
                    <ClusterPicture layout={layout.clone()} {glides} is_usable=true shows_all={props.shows_all}
                        {selected} {selected_node} on_point={on_point.clone()} {on_entry} {asking} {open_menu} />
                    <Drag {layout} {picture} {on_order} />
                }
            </div>
            if let Some(selection) = selection { <Menu {selection} on_change={change_menu} /> }
            if let Some(contents) = message {
                <div class="inspector-place"><div class="inspector" role="tooltip">{ contents }</div></div>
            }
            <div>if has_answer && shown != ViewKind::Cluster { <ReasonList /> }</div>
            { key_history }
            { props.children.clone() }
        </section>
    }
}

/// What opens the history of a key, and its dialog.
#[hook]
fn use_history() -> (Callback<Key>, Html) {
    // The key of the history dialog, and whether the dialog is open.
    let opened = use_state_eq(|| (None::<Key>, false));
    let on_key = {
        let set = opened.setter();
        use_callback((), move |key: Key, ()| set.set((Some(key), true)))
    };
    let on_close = {
        let set = opened.setter();
        use_callback(opened.0.clone(), move |(), key: &Option<Key>| {
            set.set((key.clone(), false));
        })
    };
    let (of, is_open) = (*opened).clone();
    (on_key, history(of, is_open, &on_close))
}
