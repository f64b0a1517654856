//! The cluster as one node knows it. It has the layout, the cards and the band of the whole picture, but is drawn from a
//! [`Knowledge`] alone, so it cannot give anything else away.

use std::rc::Rc;

use glassraft_base::{NodeId, Role};
use glassraft_component::component;
use glassraft_explanation::knowledge::{Knowledge, Peer};
use glassraft_lessons::visible_data::CaptionFocus;
use glassraft_run::{Frame, KeyIndex};
use glassraft_world::SystemKind;
use yew::prelude::*;

use crate::browser::Size;
use crate::model::MenuTarget;
use crate::session::{SessionCommand, Store, use_clock, use_store, use_view};
use crate::texts::{self, Voice, knowledge};
use crate::ui::cluster::views::appearance::{NodeAppearance, role};
use crate::ui::cluster::views::catalog_controls::Asking;
use crate::ui::cluster::views::display::DisplayKind;
use crate::ui::cluster::views::geometry::Area;
use crate::ui::cluster::views::head::{CardHead, NodeLabel, ring};
use crate::ui::cluster::views::hints::{ClickCue, HintRoom};
use crate::ui::cluster::views::lesson_focus::Named;
use crate::ui::cluster::views::message::on_activation;
use crate::ui::cluster::views::node_controls::NodeControls;
use crate::ui::cluster::views::shapes::hatch;
use crate::ui::cluster::views::timer_arc::{arc, passed};
use crate::ui::cluster::views::wrapped_text::{LEADING, line, paragraph, widest, wrap};
use crate::ui::shared::widgets::px;
use crate::words;

use super::column::Columns;
use super::content::{Browsing, Content, Interest, NodeContent};

use super::layout::{Layout, Needs};
use super::network::arrivals;

use super::row_labels::RowLabels;
use super::status::Status;
use super::status_label;

/// How much higher the button that shows everything again is than the line below the catalogs, in whose place it stands.
const REVEAL_PX: f64 = 7.0;

#[derive(PartialEq, Properties)]
pub(in crate::ui::cluster::views) struct KnownPictureProps {
    pub(in crate::ui::cluster::views) size: Size,
    pub(in crate::ui::cluster::views) kind: DisplayKind,
    #[prop_or_default]
    pub(in crate::ui::cluster::views) open_menu: Callback<MenuTarget>,
}

#[component]
pub(in crate::ui::cluster::views) fn KnownPicture(props: &KnownPictureProps) -> Html {
    let store = use_store();
    let found = use_view(|view| view.throttled.knowledge.clone());
    let timer = use_clock(|view, clock| passed(view, clock, view.seen_by()?));
    let system = use_view(|view| view.setup.system);
    let columns = use_memo(
        (found.clone(), props.size, props.kind),
        |(known, size, kind)| {
            let alone = alone(known.as_ref()?);
            let content = content(known.as_ref()?, &alone, system, *size, *kind);
            Some((alone, Rc::new(content)))
        },
    );
    let (Some(known), Some((alone, content))) = (found, &*columns) else {
        return html! { <svg /> };
    };
    let layout = &content.layout;
    let Size { width, height } = props.size;
    let own = known.own.node;
    let heads = Vec::from_iter(layout.head_place(own.index()).map(|place| (own, place)));
    html! {
        <svg class="known" width={px(width)} height={px(height)} viewBox={format!("0 0 {} {}", px(width), px(height))}
            role="group" aria-label={knowledge::noticed(known.own.node).text()}>
            { hatch() }
            <Columns layout={Rc::clone(layout)} content={Rc::clone(content)} on_entry={Callback::noop()} asking={Asking::default()} />
            <RowLabels layout={Rc::clone(layout)} content={Rc::clone(content)} asking={None} />
            { own_node(&store, &known, alone, content, timer, &props.open_menu) }
            <g>{ for known.peers.iter().filter_map(|other| peer(&store, other, &known, content)) }</g>
            { arrivals(&known, alone, system, layout) }
            <ClickCue room={HintRoom { size: props.size, heads }} />
        </svg>
    }
}

/// A frame in which only the node itself has a state.
fn alone(known: &Knowledge) -> Frame {
    let peers = known.peers.iter().map(|peer| peer.node);
    let last = peers.fold(known.own.node, NodeId::max);
    let mut frame = Frame::new(last.number());
    frame.nodes[known.own.node.index()] = Rc::clone(&known.own);
    frame
}

/// The node's own log and catalog, and in the column of each peer the entries that it has acknowledged.
fn content(
    known: &Knowledge,
    alone: &Frame,
    system: SystemKind,
    size: Size,
    kind: DisplayKind,
) -> Content {
    let needs = Needs {
        nodes: alone.nodes.len(),
        ..Needs::default()
    };
    let size = Size {
        height: size.height - REVEAL_PX,
        ..size
    };
    let mut keys = KeyIndex::default();
    keys.update(alone);
    let interest = Interest {
        typed: None,
        named: &Named::default(),
        focus: &CaptionFocus::default(),
        browsing: &Browsing::default(),
    };
    let mut content = Content::of(
        alone,
        &keys,
        system,
        &Layout::new(&needs, size, kind),
        interest,
    );
    let own = Rc::clone(&content.nodes[known.own.node.index()]);
    let column = |peer: &Peer| {
        let rows = content.rows.iter().zip(&own.cells);
        let cells = rows.map(|(row, cell)| {
            let is_acknowledged = peer.acknowledged >= Some(*row.indexes.end());
            if is_acknowledged { cell.clone() } else { None }
        });
        Rc::new(NodeContent {
            is_known: false,
            cells: cells.collect(),
            ..(*content.nodes[peer.node.index()]).clone()
        })
    };
    let mut nodes = Vec::from_iter(known.peers.iter().map(column));
    nodes.push(own);
    nodes.sort_by_key(|node| node.node);
    content.nodes = nodes;
    content
}

/// The node whose view this is, with its timer and its vote.
fn own_node(
    store: &Store,
    known: &Knowledge,
    alone: &Frame,
    content: &Content,
    timer: Option<f64>,
    open_menu: &Callback<MenuTarget>,
) -> Option<Html> {
    let layout = &content.layout;
    let id = known.own.node;
    let center = layout.center(id.index())?;
    let look = NodeAppearance::of(alone, &known.own);
    let facts = [
        role(&look, Voice::Technical, SystemKind::Raft),
        words::views::term(Voice::Technical, SystemKind::Raft, look.term),
    ];
    let place = &layout.head_place(id.index())?;
    let label = NodeLabel::new(&look, Some(facts[0].clone()), Some(facts[1].clone()), place);
    let mut said = vec![label.texts().join(" ")];
    said.extend(
        facts
            .into_iter()
            .filter(|fact| !label.texts().contains(&fact.as_str())),
    );
    said.push(content.spoken(id));
    said.push(words::views::spoken_log(SystemKind::Raft, look.facts()));
    said.extend(words::views::click_hint(look.state).map(str::to_owned));
    said.retain(|part| !part.is_empty());
    let vote = known
        .own
        .vote
        .map(|candidate| Status::of_vote(id, candidate));
    let room = layout.meter_area(id.index())?;
    let (ring_radius, thickness) = ring(place.radius);
    let is_follower = known.own.role() == Some(Role::Follower);
    let timer = if is_follower { timer } else { None };
    let NodeControls {
        onclick,
        onkeydown,
        oncontextmenu,
        onmore,
    } = NodeControls::new(store, id, open_menu);
    let head = CardHead {
        look: &look,
        shape: look.state,
        label: &label,
        place,
        crash: None,
    };
    Some(html! {
        <g class="witness" data-testid="witness">
            <g class={head.classes()} transform={format!("translate({:.1} {:.1})", center.x, center.y)} data-head={id.number().to_string()}
                {onclick} {oncontextmenu}>
                { head.background() }
                <g class="ring" stroke-width={px(thickness)}>{ timer.map(|part| arc(ring_radius, part)) }</g>
                <g class={classes!("node", "own-node", look.state_name())} tabindex="0" role="button"
                    aria-label={texts::series(said).text()} {onkeydown}>
                    { head.node() }
                </g>
                { head.texts() }
                { head.menu_button(onmore) }
            </g>
            { vote.and_then(|status| status_label::draw(&status, None, id, &layout.measures, room, None)) }
        </g>
    })
}

/// Another node, of which only its last message is known. A click shows what that one knows.
fn peer(store: &Store, peer: &Peer, known: &Knowledge, content: &Content) -> Option<Html> {
    let layout = &content.layout;
    let measures = &layout.measures;
    let column = layout.columns.get(peer.node.index())?;
    let row = layout.row_of(peer.node.index())?;
    let center = layout.center(peer.node.index())?;
    let contact = words::knowledge::contact(peer, known.now);
    // The peer's catalog is unknown, so its place is free.
    let room = Area {
        x: column.x,
        y: row.catalog,
        width: column.width,
        height: row.end - row.catalog,
    };
    let remark = contact.iter().find_map(|text| {
        [measures.small, measures.least]
            .into_iter()
            .find_map(|font| {
                let lines = wrap(text, room.width / font - 0.4);
                let height = lines.len() as f64 * LEADING * font;
                let fits = widest(&lines) * font <= room.width && height <= room.height;
                fits.then(|| {
                    paragraph(
                        &lines,
                        (column.middle(), room.middle().y - height / 2.0),
                        font,
                    )
                })
            })
    });
    let mut said = vec![knowledge::see(peer.node).text(), contact[0].clone()];
    said.extend(
        peer.acknowledged
            .map(|index| knowledge::acknowledged(index).text()),
    );
    let command = SessionCommand::SeeAs(Some(peer.node));
    let onclick = store.on_click(command.clone());
    let store = store.clone();
    let onkeydown = on_activation(Callback::from(move |()| {
        store.send(command.clone());
        crate::browser::focus_named("reveal");
    }));
    let name_font = (0.7 * measures.radius).max(measures.least);
    Some(html! {
        <g key={peer.node.number()} class="peer" data-peer={peer.node.to_string()}>
            <g aria-hidden="true">
                <circle class="unknown-node" cx={px(center.x)} cy={px(center.y)} r={px(measures.radius)} />
                { line("name", &peer.node.to_string(), (center.x, center.y), name_font, column.width) }
                { remark }
            </g>
            <rect class="to-peer" tabindex="0" role="button" aria-label={texts::series(said).text()}
                data-testid={format!("peer-{}", peer.node.number())} {onclick} {onkeydown}
                x={px(column.x)} y={px(row.card)} width={px(column.width)} height={px(row.end - row.card)} rx="10" />
        </g>
    })
}
