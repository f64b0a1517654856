//! The Cluster view as a whole. Its parts are listed from back to front, in the order in which SVG paints them. On the
//! page, those that move and those that cover them have a layer of their own.

use std::rc::Rc;

use glassraft_base::NodeId;
use glassraft_component::component;
use glassraft_run::KeyIndex;
use glassraft_world::EventId;
use yew::prelude::*;

use crate::model::MenuTarget;
use crate::session::{LessonView, use_store, use_view};
use crate::ui::cluster::entry_texts::EntryId;
use crate::ui::cluster::views::caption_focus::caption_focus;
use crate::ui::cluster::views::catalog_controls::Asking;
use crate::ui::cluster::views::data::Fingerprint;
use crate::ui::cluster::views::head::{Head, HeadPlace, TimerRing};
use crate::ui::cluster::views::hints::HintRoom;
use crate::ui::cluster::views::layer::layer;
use crate::ui::cluster::views::lesson_focus::use_named;
use crate::ui::cluster::views::shapes::hatch;
use crate::ui::cluster::why::{ReasonList, use_answer};
use crate::ui::shared::widgets::px;
use crate::{texts, words};

use super::broken_rules::BrokenRulesLabel;
use super::catalog_browsing::{Controls, Scroller, controls_em};
use super::catalog_footer::CatalogFooter;
use super::catalog_table::spoken_table;
use super::column::{Columns, selection_frame};
use super::content::{Browsing, Content, Interest};

use super::hints::Hints;
use super::layout::Layout;
use super::leases::Leases;
use super::majorities::{TwoMajorities, majorities_of};
use super::member_health::MemberHealth;
use super::meter::Meters;
use super::network::Band;

use super::partition::Partition;
use super::program_exits::ProgramExits;
use super::reason_fitting::{Detail, Fit};
use super::reasons::Reasons;
use super::row_labels::RowLabels;
use super::status::{compared_entries, is_first_to_time_out};
use super::stray_messages::StrayMessages;

#[derive(PartialEq, Properties)]
pub(in crate::ui::cluster::views) struct ClusterPictureProps {
    pub(in crate::ui::cluster::views) layout: Rc<Layout>,
    /// Whether nodes move to their new places slowly.
    pub(in crate::ui::cluster::views) glides: bool,
    /// Whether the picture takes clicks, unlike a picture in a file.
    #[prop_or_default]
    pub(in crate::ui::cluster::views) is_usable: bool,
    /// Whether messages are drawn that tell their receivers nothing new.
    pub(in crate::ui::cluster::views) shows_all: bool,
    /// Called with the log entry that the user clicks.
    pub(in crate::ui::cluster::views) on_entry: Callback<EntryId>,
    #[prop_or_default]
    pub(in crate::ui::cluster::views) asking: Asking,
    /// The message that the user points at, or whose menu is open.
    #[prop_or_default]
    pub(in crate::ui::cluster::views) selected: Option<EventId>,
    /// The node whose menu is open.
    #[prop_or_default]
    pub(in crate::ui::cluster::views) selected_node: Option<NodeId>,
    /// Called with the message under the pointer.
    pub(in crate::ui::cluster::views) on_point: Callback<Option<EventId>>,
    pub(in crate::ui::cluster::views) open_menu: Callback<MenuTarget>,
}

#[component]
pub(in crate::ui::cluster::views) fn ClusterPicture(props: &ClusterPictureProps) -> Html {
    let ClusterPictureProps {
        glides,
        shows_all,
        on_entry,
        asking,
        open_menu,
        ..
    } = props;
    let named = use_named();
    let has_roles = !named.hides_roles;
    let browsing = use_state_eq(Browsing::default);
    let content = use_content(&props.layout, &browsing);
    let layout = &content.layout;
    let compared = use_view(compared_entries);
    let is_asking = use_view(|view| {
        view.throttled
            .lesson
            .as_ref()
            .is_some_and(LessonView::waits_for_answer)
    });
    let fitted = use_answer().map(|answer| (Fit::of(&answer, layout), answer));
    let detail = fitted.as_ref().map(|(fit, _)| fit.detail);
    let survival = use_answer().filter(|answer| majorities_of(answer).is_some());
    let is_paused = use_view(|view| !view.playing);
    let real_cluster = use_view(|view| view.report().cloned());
    let width = layout.size.width;
    let height = layout.size.height;
    let ids = NodeId::first(u8::try_from(layout.columns.len()).unwrap_or(0));
    let heads =
        Vec::from_iter(ids.filter_map(|node| Some((node, layout.head_place(node.index())?))));
    let has_catalogs = layout.has_catalogs && real_cluster.is_none();
    // The first steps of the course have a single key, and as few controls as possible.
    let has_controls = props.is_usable && (!layout.needs.hides_logs || layout.is_enlarged());
    let class = classes!(
        glides.then_some("glides"),
        is_asking.then_some("open-question"),
        is_paused.then_some("paused"),
        (!has_roles).then_some("without-roles"),
        named.hides_terms.then_some("without-terms")
    );
    let moving = html! {
        <>
            if has_roles {
                <g>for &(node, place) in &heads { <ElectionTimer key={node.number()} {node} {place} /> }</g>
            }
            if let Some(answer) = survival {
                <TwoMajorities layout={Rc::clone(layout)} {answer} />
            } else {
                <Band layout={Rc::clone(layout)} shows_all={*shows_all} selected={props.selected}
                    on_point={props.on_point.clone()} open_menu={open_menu.clone()} />
            }
            <StrayMessages layout={Rc::clone(layout)} />
            if props.is_usable { <Hints layout={Rc::clone(layout)} room={HintRoom { size: layout.size, heads: heads.clone() }} /> }
            <BrokenRulesLabel layout={Rc::clone(layout)} />
        </>
    };
    let drawing = html! {
        <svg class={class.clone()} width={px(width)} height={px(height)}
            viewBox={format!("0 0 {} {}", px(width), px(height))} role="group"
            aria-label={texts::views::cluster_view()}>
            { hatch() }
            <Partition layout={Rc::clone(layout)} />
            if let Some(report) = real_cluster.clone() {
                <MemberHealth layout={Rc::clone(layout)} {report} />
            } else {
                <Columns layout={Rc::clone(layout)} content={Rc::clone(&content)} {compared}
                    on_entry={on_entry.clone()} asking={asking.clone()} />
                if has_catalogs {
                    <CatalogFooter content={Rc::clone(&content)} controls_em={if has_controls { controls_em(layout) } else { 0.0 }} />
                }
                <ProgramExits layout={Rc::clone(layout)} />
                <Leases layout={Rc::clone(layout)} content={Rc::clone(&content)} />
                if has_roles { <Meters layout={Rc::clone(layout)} /> }
            }
            <g>
                for &(node, place) in &heads {
                    <Head key={node.number()} {node} {place} side={cut_off_with(layout, node)} catalog={content.spoken(node)} {open_menu} />
                }
            </g>
            <g>{ props.selected_node.and_then(|node| selection_frame(layout, node)) }</g>
            <g>if let Some((fit, answer)) = fitted { <Reasons layout={Rc::clone(layout)} {answer} {fit} /> }</g>
            // Keys, wires and messages follow after the nodes in the order of the Tab key.
            if real_cluster.is_none() {
                <RowLabels layout={Rc::clone(layout)} content={Rc::clone(&content)} asking={has_controls.then(|| asking.clone())} />
            }
            if !props.is_usable { { moving.clone() } }
        </svg>
    };
    if !props.is_usable {
        return drawing;
    }
    html! {
        <>
            <Scroller content={Rc::clone(&content)} browsing={browsing.clone()}>{ drawing }</Scroller>
            { layer(layout.size, class, moving) }
            if has_catalogs && has_controls { <Controls content={Rc::clone(&content)} {browsing} /> }
            if has_catalogs { { spoken_table(&content) } }
            <div>
                if detail == Some(Detail::OnlySigns) { <ReasonList /> }
            </div>
        </>
    }
}

#[derive(PartialEq, Properties)]
struct ElectionTimerProps {
    node: NodeId,
    place: HeadPlace,
}

#[component]
fn ElectionTimer(props: &ElectionTimerProps) -> Html {
    let ElectionTimerProps { node, place } = *props;
    let is_first = use_view(move |view| is_first_to_time_out(view, node));
    html! { <TimerRing {node} {place} {is_first} has_label=true /> }
}

/// What the columns show. It is worked out again only when the logs, the catalogs or the interest in them change.
#[hook]
fn use_content(usual: &Rc<Layout>, chosen: &Browsing) -> Rc<Content> {
    let store = use_store();
    let all_keys = use_mut_ref(KeyIndex::default);
    let inputs = (
        use_view(Fingerprint::of),
        Rc::clone(usual),
        use_named(),
        use_view(caption_focus),
        chosen.clone(),
    );
    use_memo(inputs, |(_, layout, named, focus, browsing)| {
        let view = store.view();
        let frame = Fingerprint::frame(&view);
        let typed = Fingerprint::typed_key(&view);
        all_keys.borrow_mut().update(frame);
        Content::of(
            frame,
            &all_keys.borrow(),
            view.setup.system,
            layout,
            Interest {
                typed,
                named,
                focus,
                browsing,
            },
        )
    })
}

/// Says which nodes are on this node's side of a partition; `None` if it is on no side.
fn cut_off_with(layout: &Layout, node: NodeId) -> Option<String> {
    let side = |of: NodeId| layout.columns.get(of.index())?.side;
    let own = side(node)?;
    let all = NodeId::first(u8::try_from(layout.columns.len()).unwrap_or(0));
    let others: Vec<NodeId> = all
        .filter(|other| *other != node && side(*other) == Some(own))
        .collect();
    Some(words::views::cut_off_with(&others))
}
