//! The links between the nodes: those that a leader or a candidate uses, and those that are cut.

use std::rc::Rc;

use glassraft_base::{NodeId, Role};
use glassraft_run::{Frame, LinkOverride};
use yew::prelude::*;

use crate::model::MenuTarget;
use crate::session::use_view;
use crate::ui::cluster::menu::OpenMenu;
use crate::ui::cluster::views::node_and_message_shapes::cut_mark;
use crate::ui::shared::widgets::px;
use crate::words;

use super::layout::Layout;

#[derive(PartialEq, Properties)]
pub(super) struct LinksProps {
    pub(super) layout: Rc<Layout>,
    /// How high each node stands, by [`NodeId::index`].
    pub(super) lifts: Rc<[f64]>,
    pub(super) open_menu: Callback<OpenMenu>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
struct LinkAppearance {
    /// Whether each direction is cut; first that from the node with the smaller id.
    cut: [bool; 2],
    /// Whether one of the nodes leads or asks for votes.
    is_used: bool,
    /// Whether one of the nodes is down.
    broken: bool,
    /// Whether the link's settings differ from the usual ones.
    changed: bool,
}

/// A drawn link with settings of its own is dashed, and one that is cut has a break. A click opens its menu. No link is
/// drawn between the sides of a partition.
#[component]
pub(super) fn Links(props: &LinksProps) -> Html {
    let looks = use_view(|view| {
        let mut all = looks(&view.frame);
        // Members of different real clusters have no link.
        if let Some(report) = view.report().filter(|report| report.is_mixed()) {
            let cluster = |node: &NodeId| report.members.get(node.index())?.cluster();
            all.retain(|((a, b), _)| cluster(a) == cluster(b));
        }
        all
    });
    let lines = looks
        .into_iter()
        .map(|(ends, look)| line(props, ends, look));
    html! { <g>{ for lines }</g> }
}

fn looks(frame: &Frame) -> Vec<((NodeId, NodeId), LinkAppearance)> {
    let pairs = frame.nodes.iter().enumerate().flat_map(|(index, b)| {
        let others = frame.nodes.iter().take(index);
        others.map(move |a| (a, b))
    });
    let settings = |link: LinkOverride| LinkOverride { cut: false, ..link };
    // If every link was changed, the fastest counts as usual, so that the others still stand out.
    let usual = pairs
        .clone()
        .map(|(a, b)| settings(frame.links.get(a.node, b.node)))
        .min_by_key(|link| {
            (
                *link != LinkOverride::default(),
                link.latency.map(|latency| latency.max_us),
            )
        })
        .map(|link| LinkOverride {
            latency: link.latency,
            ..LinkOverride::default()
        });
    pairs
        .map(|(a, b)| {
            let there = frame.links.get(a.node, b.node);
            let back = frame.links.get(b.node, a.node);
            let is_changed = |link| Some(settings(link)) != usual;
            let is_active = |role: Option<Role>| role.is_some_and(|role| role != Role::Follower);
            let look = LinkAppearance {
                cut: [there.cut, back.cut],
                is_used: is_active(a.role()) || is_active(b.role()),
                broken: a.role().is_none() || b.role().is_none(),
                changed: is_changed(there) || is_changed(back),
            };
            ((a.node, b.node), look)
        })
        .collect()
}

fn line(props: &LinksProps, (a, b): (NodeId, NodeId), look: LinkAppearance) -> Html {
    let layout = &props.layout;
    let key = format!("{a}-{b}");
    let name = format!("link-{}-{}", a.number(), b.number());
    let cut = format!("{}{}", u8::from(look.cut[0]), u8::from(look.cut[1]));
    let is_across = layout.cut_between(a.index(), b.index()).is_some();
    let is_cut = look.cut != [false; 2];
    let is_drawn = look.is_used && !look.broken || is_cut;
    let way = layout.way(a.index(), b.index(), &props.lifts);
    let Some(way) = way.filter(|_| is_drawn && !(is_across && look.cut == [true; 2])) else {
        return html! { <g {key} data-testid={name} data-cut={cut} /> };
    };
    let middle = way.at(0.5);
    let open = OpenMenu::new(MenuTarget::Link(a, b), (middle.x, middle.y));
    let open = props.open_menu.reform(move |()| open);
    let onclick = open.reform(|_: MouseEvent| ());
    let oncontextmenu = open.reform(|event: MouseEvent| event.prevent_default());
    let class = classes!(
        "link",
        look.is_used.then_some("used"),
        look.changed.then_some("changed"),
        (look.cut == [true; 2]).then_some("cut")
    );
    // If only one direction is cut, the mark is near its receiver.
    let mark_at = match look.cut {
        [true, true] => Some(0.5),
        [true, false] => Some(0.7),
        [false, true] => Some(0.3),
        [false, false] => None,
    };
    let mark = mark_at.map(|part| {
        let point = way.at(part);
        html! {
            <g transform={format!("translate({} {})", px(point.x), px(point.y))}>
                { cut_mark() }
            </g>
        }
    });
    // An arrow points along the direction that still works.
    let arrow = mark_at.filter(|_| look.cut != [true; 2]).map(|part| {
        let (tip, tail) = (way.at(0.5), way.at(part));
        let (angle, scale) = (
            (tip.y - tail.y).atan2(tip.x - tail.x).to_degrees(),
            layout.measures.scale(),
        );
        let transform = format!(
            "translate({:.1} {:.1}) rotate({angle:.0}) scale({scale:.1})",
            tip.x, tip.y
        );
        html! { <path class="one-way" d="M6 0-5-5V5z" {transform} /> }
    });
    let d = way.path();
    html! {
        <g {key} class="link-place" data-testid={name} data-cut={cut} {onclick} {oncontextmenu}>
            <title>{ words::menu::link_hint(a, b, look.cut) }</title>
            <path class="link-reach" d={d.clone()} />
            <path {class} {d} />
            <g>{ mark }{ arrow }</g>
        </g>
    }
}
