//! The view: the nodes in a row, each with its log and its catalog, and the messages between them.

mod appearance;
mod bare;
mod caption;
mod card;
mod causes;
mod client;
mod column;
mod content;
mod counter;
mod ends;
mod figure;
mod first_click;
mod flights;
mod front;
mod geometry;
mod inspector;
mod labels;
mod layout;
mod leases;
mod legend;
mod links;
mod logs;
mod losses;
mod measures;
mod mesh;
mod mesh_places;
mod messages;
mod modified;
mod named;
mod needs;
mod node;
mod node_label;
mod note;
mod partition;
mod paths;
mod posed;
mod queues;
mod readable;
mod sequence;
mod shapes;
mod sides;
mod space;
#[cfg(all(test, not(target_family = "wasm")))]
pub(crate) mod still;
mod strays;
mod switch;
mod text_width;
mod timer;
mod traffic;
mod vitals;
mod voted;

pub(crate) use bare::BarePicture;
pub(crate) use figure::{badge, entry_classes, fate_class, figure_svg, verdict_sign};
pub(crate) use legend::{marks_of_columns, marks_of_network};
pub(crate) use logs::marks_of_logs;
pub(crate) use measures::DisplayKind;
pub(crate) use mesh::is_mesh;
pub(crate) use messages::hidden_messages;
pub(crate) use posed::question_svg;
pub(crate) use sequence::marks_of_sequence;
pub(crate) use shapes::{flag_shape, hatch, message_shape, node_shape};
pub(crate) use text_width::text_em;

use std::rc::Rc;

use glassraft_core::base::NodeId;
use glassraft_core::etcd_api::Key;
use glassraft_core::scene::Picture;
use glassraft_core::world::{EventId, SystemKind};
use yew::prelude::*;

use crate::browser;
use crate::browser::{Size, use_size};
use crate::model::{MenuTarget, PageView};
use crate::session::{use_store, use_view};
use crate::texts;
use crate::ui::entries::{EntryId, EntryStatus};
use crate::ui::menu::{Menu, OpenMenu};
use crate::ui::tables::history;
use crate::ui::widgets::px;

use caption::CaptionBar;
use causes::Causes;
use column::{Columns, entry_below};
use content::{Content, Fingerprint, lift};
use ends::Ends;
use front::Fronts;
use inspector::Inspector;
use labels::Labels;
use layout::Layout;
use leases::Leases;
use links::Links;
use logs::LogsPicture;
use mesh::Mesh;
use modified::ModifiedLabel;
use named::use_named;
use needs::use_needs;
use node::Node;
use note::Note;
use partition::Partition;
use sequence::SequencePicture;
use strays::Strays;
use switch::PictureSwitch;
use timer::Timer;
use traffic::Traffic;
use vitals::Vitals;
use voted::Voted;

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
    let size = use_size(&picture);
    let switch = use_node_ref();
    let switch_width = use_size(&switch).width;
    let needs = use_needs();
    let nodes = needs.nodes;
    // The nodes of a real cluster take no clicks.
    let inert = use_view(|view| view.report().is_some());
    let pointed_at = use_state_eq(|| None::<EventId>);
    let on_point = {
        let set = pointed_at.setter();
        use_callback((), move |message, ()| set.set(message))
    };
    let menu = use_state_eq(|| None::<OpenMenu>);
    let open_menu = {
        let set = menu.setter();
        use_callback((), move |open: OpenMenu, ()| set.set(Some(open)))
    };
    let change_menu = {
        let (set, now) = (menu.setter(), *menu);
        Callback::from(move |target: Option<MenuTarget>| {
            set.set(
                now.zip(target)
                    .map(|(now, target)| OpenMenu { target, ..now }),
            );
            if target.is_none() {
                // The focus returns to the element that opened the menu.
                if let Some(OpenMenu { from, .. }) = now {
                    browser::focus_named(&from.test_id());
                }
            }
        })
    };
    let kind = props.kind;
    let shown = use_view(|view| view.picture);
    let is_network = use_view(is_mesh);
    // A window that becomes low changes the size of the picture, so this is asked again.
    let names_only = use_view(|view| view.page == PageView::Full) && browser::is_low_window();
    let layout = use_memo((needs, size), move |(needs, size)| {
        Layout::new(needs, *size, kind)
    });
    // Nodes glide to their places, but not when the size of the view changes.
    let last_size = use_mut_ref(Size::default);
    let glides = last_size.replace(size) == size;
    // The entry that the user asks about.
    let entry = use_state_eq(|| None::<EntryId>);
    let on_entry = {
        let set = entry.setter();
        use_callback(*entry, move |clicked, shown| {
            set.set(Some(clicked).filter(|clicked| Some(*clicked) != *shown));
        })
    };
    // On a projector, pointing is enough.
    let onpointermove = (kind == DisplayKind::Projected).then(|| {
        let set = entry.setter();
        Callback::from(move |event: PointerEvent| set.set(entry_below(&event)))
    });
    // The key of the history dialog, and whether the dialog is open.
    let opened = use_state_eq(|| (None::<Key>, false));
    let on_key = {
        let set = opened.setter();
        use_callback((), move |key: Key, ()| set.set((Some(key), true)))
    };
    let has_history = use_view(|view| view.setup.system_kind() == SystemKind::Etcd);
    let on_key = has_history.then_some(on_key);
    let on_close = {
        let set = opened.setter();
        use_callback(opened.0.clone(), move |(), key: &Option<Key>| {
            set.set((key.clone(), false));
        })
    };
    let (of, is_open) = (*opened).clone();
    let voted = use_view(Voted::of);
    let is_drawn = size.width > 0.0 && size.height > 0.0 && nodes > 0;
    html! {
        <section class="card views" aria-label={texts::views::cluster_view()}>
            <CaptionBar {switch_width} onclick={props.on_sentence.clone()} />
            if voted.is_none() { <Causes /> }
            if !inert && voted.is_none() { <PictureSwitch place={switch} /> }
            <div class="picture" data-testid="picture" data-picture={shown.name()} ref={picture} {inert} {onpointermove}>
                if let Some(figure) = voted.filter(|_| is_drawn) {
                    { figure.draw(size) }
                } else if is_drawn && shown == Picture::Logs {
                    <LogsPicture {size} {kind} shows_all={props.shows_all} on_point={on_point.clone()} {on_entry} {on_key} {open_menu} />
                } else if is_drawn && shown == Picture::Sequence {
                    <SequencePicture {size} {kind} shows_all={props.shows_all} is_usable=true />
                } else if is_drawn && is_network {
                    <Mesh {size} on_point={on_point.clone()} />
                } else if is_drawn {
                    <ClusterPicture {layout} {glides} {names_only} shows_all={props.shows_all} on_point={on_point.clone()} {on_entry} {on_key} {open_menu} />
                }
                if let Some(open) = *menu {
                    <Menu {open} room={(size.width, size.height)} on_change={change_menu} />
                }
            </div>
            <Inspector message={*pointed_at} {on_point} />
            if let (Some(entry), None) = (*entry, *pointed_at) {
                <div class="inspector-place"><div class="inspector"><EntryStatus {entry} /></div></div>
            }
            { history(of, is_open, &on_close) }
            { props.children.clone() }
        </section>
    }
}

#[derive(PartialEq, Properties)]
struct ClusterPictureProps {
    layout: Rc<Layout>,
    /// Whether nodes move to their new places slowly.
    glides: bool,
    /// Whether nodes leave out their roles and terms.
    #[prop_or_default]
    names_only: bool,
    shows_all: bool,
    /// Called with the log entry that the user clicks.
    on_entry: Callback<EntryId>,
    /// Called with the key whose value the user clicks.
    on_key: Option<Callback<Key>>,
    /// Called with the message under the pointer.
    on_point: Callback<Option<EventId>>,
    open_menu: Callback<OpenMenu>,
}

#[component]
fn ClusterPicture(props: &ClusterPictureProps) -> Html {
    let ClusterPictureProps {
        layout,
        glides,
        shows_all,
        on_entry,
        on_key,
        open_menu,
        ..
    } = props;
    let store = use_store();
    let fingerprint = use_view(Fingerprint::of);
    let named = use_named();
    let content = use_memo(
        (fingerprint, Rc::clone(layout), named),
        |(_, layout, named)| {
            let view = store.view();
            let (frame, typed) = (Fingerprint::frame(&view), Fingerprint::typed_key(&view));
            Content::of(frame, view.setup.system_kind(), layout, typed, named)
        },
    );
    let lifts: Rc<[f64]> =
        use_view(|view| view.frame.nodes.iter().map(|node| lift(node)).collect());
    let real = use_view(|view| view.report().cloned());
    let (width, height) = (layout.size.width, layout.size.height);
    let ids: Vec<NodeId> = NodeId::first(u8::try_from(layout.columns.len()).unwrap_or(0)).collect();
    let each = |draw: &dyn Fn(NodeId, f64) -> Html| {
        let lift = |id: NodeId| lifts.get(id.index()).copied().unwrap_or(0.0);
        ids.iter().map(|id| draw(*id, lift(*id))).collect::<Html>()
    };
    html! {
        <>
        <svg class={classes!(glides.then_some("glides"))} width={px(width)} height={px(height)}
            viewBox={format!("0 0 {} {}", px(width), px(height))} role="group"
            aria-label={texts::views::cluster_view()}>
            { hatch() }
            <Partition layout={Rc::clone(layout)} />
            if real.is_none() { <Labels layout={Rc::clone(layout)} content={Rc::clone(&content)} /> }
            <Links layout={Rc::clone(layout)} lifts={Rc::clone(&lifts)} open_menu={open_menu.clone()} />
            if let Some(report) = real.clone() {
                <Vitals layout={Rc::clone(layout)} lifts={Rc::clone(&lifts)} {report} />
            } else {
                <Columns layout={Rc::clone(layout)} content={Rc::clone(&content)} lifts={Rc::clone(&lifts)} on_entry={on_entry.clone()} on_key={on_key.clone()} />
                <Ends layout={Rc::clone(layout)} />
                <Leases layout={Rc::clone(layout)} content={Rc::clone(&content)} />
                <Fronts layout={Rc::clone(layout)} content={Rc::clone(&content)} lifts={Rc::clone(&lifts)} />
            }
            <g>{ each(&|node, lift| html! { <Timer key={node.number()} {node} layout={Rc::clone(layout)} {lift} /> }) }</g>
            <g>{ each(&|node, lift| html! {
                <Node key={node.number()} {node} layout={Rc::clone(layout)} {lift} names_only={props.names_only} catalog={content.spoken(node)} open_menu={open_menu.clone()} />
            }) }</g>
            // Messages follow after the nodes in the order of the Tab key.
            <Traffic layout={Rc::clone(layout)} lifts={Rc::clone(&lifts)} shows_all={*shows_all}
                on_point={props.on_point.clone()} open_menu={open_menu.clone()} />
            <Strays layout={Rc::clone(layout)} lifts={Rc::clone(&lifts)} />
            <ModifiedLabel layout={Rc::clone(layout)} />
        </svg>
        if real.is_none() { <Note layout={Rc::clone(layout)} content={Rc::clone(&content)} /> }
        </>
    }
}
