//! The Cluster view as a whole.

use std::rc::Rc;

use glassraft_base::NodeId;
use glassraft_run::KeyIndex;
use glassraft_world::EventId;
use yew::prelude::*;

use crate::session::{LessonView, use_store, use_view};
use crate::texts;
use crate::ui::cluster::entry_texts::EntryId;
use crate::ui::cluster::menu::OpenMenu;
use crate::ui::cluster::views::catalog_controls::Asking;
use crate::ui::cluster::views::data::Fingerprint;
use crate::ui::cluster::views::lesson_focus::use_named;
use crate::ui::cluster::views::shapes::hatch;
use crate::ui::shared::widgets::px;

use super::catalog_browsing::{Controls, Scroller, controls_em};
use super::column::Columns;
use super::content::{Browsing, Content, Interest, lift};
use super::program_exits::Ends;
use super::first_click::FirstClick;
use super::caption_focus::caption_focus;
use super::meter::Fronts;
use super::catalog_heading::Heading;
use super::row_labels::Labels;
use super::layout::Layout;
use super::leases::Leases;
use super::links::Links;
use super::broken_rules::ModifiedLabel;
use super::node::Node;
use super::election_timer::Timer;
use super::partition::Partition;
use super::catalog_table::spoken_table;
use super::stray_messages::Strays;
use super::traffic::Traffic;
use super::member_health::Vitals;

#[derive(PartialEq, Properties)]
pub(in crate::ui::cluster::views) struct ClusterPictureProps {
    pub(in crate::ui::cluster::views) layout: Rc<Layout>,
    /// Whether nodes move to their new places slowly.
    pub(in crate::ui::cluster::views) glides: bool,
    /// Whether it takes clicks, unlike a picture in a file.
    #[prop_or_default]
    pub(in crate::ui::cluster::views) is_usable: bool,
    /// Whether nodes leave out their roles and terms.
    #[prop_or_default]
    pub(in crate::ui::cluster::views) names_only: bool,
    pub(in crate::ui::cluster::views) shows_all: bool,
    /// Called with the log entry that the user clicks.
    pub(in crate::ui::cluster::views) on_entry: Callback<EntryId>,
    #[prop_or_default]
    pub(in crate::ui::cluster::views) asking: Asking,
    /// Called with the message under the pointer.
    pub(in crate::ui::cluster::views) on_point: Callback<Option<EventId>>,
    pub(in crate::ui::cluster::views) open_menu: Callback<OpenMenu>,
}

#[hook]
fn use_content(usual: &Rc<Layout>, chosen: &Browsing) -> Rc<Content> {
    let (store, all_keys) = (use_store(), use_mut_ref(KeyIndex::default));
    let inputs = (
        use_view(Fingerprint::of),
        Rc::clone(usual),
        use_named(),
        use_view(caption_focus),
        chosen.clone(),
    );
    use_memo(inputs, |(_, layout, named, focus, browsing)| {
        let view = store.view();
        let (frame, typed) = (Fingerprint::frame(&view), Fingerprint::typed_key(&view));
        all_keys.borrow_mut().update(frame);
        Content::of(
            frame,
            &all_keys.borrow(),
            view.setup.system_kind(),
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
    let lifts: Rc<[f64]> = use_view(move |view| {
        view.frame
            .nodes
            .iter()
            .map(|node| if has_roles { lift(node) } else { 0.0 })
            .collect()
    });
    let is_asking = use_view(|view| {
        view.throttled
            .lesson
            .as_ref()
            .is_some_and(LessonView::waits_for_answer)
    });
    let real = use_view(|view| view.report().cloned());
    let (width, height) = (layout.size.width, layout.size.height);
    let ids: Vec<NodeId> = NodeId::first(u8::try_from(layout.columns.len()).unwrap_or(0)).collect();
    let each = |draw: &dyn Fn(NodeId, f64) -> Html| {
        let lift = |id: NodeId| lifts.get(id.index()).copied().unwrap_or(0.0);
        ids.iter().map(|id| draw(*id, lift(*id))).collect::<Html>()
    };
    let has_catalogs = layout.has_catalogs && real.is_none();
    // The first steps of the course have a single key, and as few controls as possible.
    let has_controls = props.is_usable && (!layout.needs.hides_logs || layout.is_enlarged());
    let class = classes!(
        glides.then_some("glides"),
        is_asking.then_some("open-question"),
        (!has_roles).then_some("without-roles"),
        named.hides_terms.then_some("without-terms")
    );
    let drawing = html! {
        <svg {class} width={px(width)} height={px(height)}
            viewBox={format!("0 0 {} {}", px(width), px(height))} role="group"
            aria-label={texts::views::cluster_view()}>
            { hatch() }
            <Partition layout={Rc::clone(layout)} />
            if has_roles { <Links layout={Rc::clone(layout)} lifts={Rc::clone(&lifts)} open_menu={open_menu.clone()} /> }
            if let Some(report) = real.clone() {
                <Vitals layout={Rc::clone(layout)} lifts={Rc::clone(&lifts)} {report} />
            } else {
                <Columns layout={Rc::clone(layout)} content={Rc::clone(&content)} lifts={Rc::clone(&lifts)}
                    on_entry={on_entry.clone()} asking={asking.clone()} />
                if has_catalogs {
                    <Heading content={Rc::clone(&content)} controls_em={if has_controls { controls_em(layout) } else { 0.0 }} />
                }
                <Ends layout={Rc::clone(layout)} />
                <Leases layout={Rc::clone(layout)} content={Rc::clone(&content)} />
                if has_roles { <Fronts layout={Rc::clone(layout)} lifts={Rc::clone(&lifts)} /> }
            }
            if has_roles { <g>{ each(&|node, lift| html! { <Timer key={node.number()} {node} layout={Rc::clone(layout)} {lift} /> }) }</g> }
            <g>{ each(&|node, lift| html! {
                <Node key={node.number()} {node} layout={Rc::clone(layout)} {lift} names_only={props.names_only}
                    catalog={content.spoken(node)} open_menu={open_menu.clone()} />
            }) }</g>
            // Keys and messages follow after the nodes in the order of the Tab key.
            if real.is_none() {
                <Labels layout={Rc::clone(layout)} content={Rc::clone(&content)} asking={has_controls.then(|| asking.clone())} />
            }
            <Traffic layout={Rc::clone(layout)} lifts={Rc::clone(&lifts)} shows_all={*shows_all}
                on_point={props.on_point.clone()} open_menu={open_menu.clone()} />
            <Strays layout={Rc::clone(layout)} lifts={Rc::clone(&lifts)} />
            if props.is_usable { <FirstClick layout={Rc::clone(layout)} /> }
            <ModifiedLabel layout={Rc::clone(layout)} />
        </svg>
    };
    if !props.is_usable {
        return drawing;
    }
    html! {
        <>
            <Scroller content={Rc::clone(&content)} browsing={browsing.clone()}>{ drawing }</Scroller>
            if has_catalogs && has_controls { <Controls content={Rc::clone(&content)} {browsing} /> }
            if has_catalogs { { spoken_table(&content) } }
        </>
    }
}
