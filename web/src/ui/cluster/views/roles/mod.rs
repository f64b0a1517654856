//! The Roles view: follower, candidate and leader as a state diagram, with the nodes as tokens.

mod layout;
mod token;

use glassraft_base::NodeId;
use glassraft_component::component;
use glassraft_explanation::roles::DiagramRole;
use glassraft_world::SystemKind;
use yew::prelude::*;

use crate::browser::Size;
use crate::model::MenuTarget;
use crate::session::{View, use_view};
use crate::texts::{phrase, roles};
use crate::ui::shared::widgets::px;
use crate::words::roles::station;

use super::display::{DisplayKind, least_font};
use super::hints::{ClickCue, HintRoom, InvitationLabel};
use super::wrapped_text::{line, paragraph};
use layout::{Arrow, Diagram, Place};
use token::Token;

#[derive(PartialEq, Properties)]
pub(super) struct RolesPictureProps {
    pub(super) size: Size,
    pub(super) kind: DisplayKind,
    /// Whether the picture takes clicks, unlike a picture in a file.
    #[prop_or_default]
    pub(super) is_usable: bool,
    #[prop_or_default]
    pub(super) open_menu: Callback<MenuTarget>,
}

/// The paper's three roles, and the other stations that apply at the moment.
fn stations(view: &View) -> Vec<DiagramRole> {
    let nodes = &view.throttled.frame.nodes;
    let lit = view.throttled.insight.transitions.first();
    let is_used = |wanted| {
        nodes.iter().any(|node| DiagramRole::of(node) == wanted)
            || lit.is_some_and(|it| it.from == wanted || it.to == wanted)
    };
    let has_pre_vote = view.setup.system == SystemKind::Etcd
        && nodes.iter().any(|node| {
            node.next_options
                .as_deref()
                .unwrap_or(&view.setup.options)
                .pre_vote
        });
    let mut all = vec![DiagramRole::Down];
    all.extend(is_used(DiagramRole::Learner).then_some(DiagramRole::Learner));
    all.push(DiagramRole::Follower);
    all.extend(
        (has_pre_vote || is_used(DiagramRole::PreCandidate)).then_some(DiagramRole::PreCandidate),
    );
    all.extend([DiagramRole::Candidate, DiagramRole::Leader]);
    all
}

#[component]
pub(super) fn RolesPicture(props: &RolesPictureProps) -> Html {
    let size = props.size;
    let least = least_font(props.kind, props.size);
    let (all, transitions) =
        use_view(|view| (stations(view), view.throttled.insight.transitions.clone()));
    let nodes: Vec<(NodeId, DiagramRole)> = use_view(|view| {
        view.throttled
            .frame
            .nodes
            .iter()
            .map(|node| (node.node, DiagramRole::of(node)))
            .collect()
    });
    let checks_quorum = use_view(|view| match view.setup.system {
        SystemKind::Raft => false,
        SystemKind::Etcd => view.setup.options.check_quorum,
        _ => true,
    });
    let diagram = Diagram::new(
        &all,
        checks_quorum,
        transitions.first().copied(),
        size,
        least,
    );
    // While a step is animated, a token stands where its last reported transition ends, so that it does not move ahead of its arrow.
    let last = |node: NodeId| transitions.iter().find(|it| it.node == node);
    let standing = Vec::from_iter(
        nodes
            .iter()
            .map(|(node, at)| (*node, last(*node).map_or(*at, |it| it.to))),
    );
    let heads = Vec::from_iter(standing.iter().map(|&(node, at)| {
        let beside = || standing.iter().filter(|(_, other)| *other == at);
        let place = diagram.head(
            at,
            beside().take_while(|(other, _)| *other != node).count(),
            beside().count(),
            least,
        );
        (node, place)
    }));
    let room = HintRoom {
        size,
        heads: heads.clone(),
    };
    let tokens = heads.into_iter().map(|(node, place)| {
        let taken = last(node).and_then(|it| {
            diagram
                .arrows
                .iter()
                .find(|drawn| drawn.ends == (it.from, it.to))
        });
        html! {
            <Token key={node.number()} {node} {place} event={last(node).map(|it| it.event)}
                way={taken.map(|drawn| drawn.points)} open_menu={props.open_menu.clone()} />
        }
    });
    html! {
        <svg class="roles" width={px(size.width)} height={px(size.height)} viewBox={format!("0 0 {} {}", px(size.width), px(size.height))}
            role="group" aria-label={roles::name()}>
            <g>{ for diagram.places.iter().map(|place| station_box(&diagram, *place)) }</g>
            // An unusual arrow comes last, and passes behind the labels of the others.
            <g>{ for diagram.arrows.iter().rev().map(|each| arrow(each, diagram.font)) }</g>
            <g>{ for tokens }</g>
            if props.is_usable { <InvitationLabel room={room.clone()} /><ClickCue {room} /> }
        </svg>
    }
}

fn station_box(diagram: &Diagram, place: Place) -> Html {
    let Diagram {
        font, top, height, ..
    } = *diagram;
    html! {
        <g class="station" data-station={format!("{:?}", place.station)}>
            <rect x={px(place.x)} y={px(top)} width={px(place.width)} height={px(height)} rx={px(0.9 * font)} />
            { line("title", station(place.station), (place.at(0.5), top + font), 1.15 * font, place.width - 6.0) }
        </g>
    }
}

fn arrow(drawn: &Arrow, font: f64) -> Html {
    let [start, first, second, tip] = drawn.points;
    let down = (first.y - start.y).signum();
    let across = second.x - first.x;
    let bend = (0.7 * font).min(across.abs() / 2.0);
    let head = 0.55 * font;
    let dx = bend * across.signum();
    let dy = bend * down;
    let x0 = start.x;
    let y0 = start.y;
    let y1 = first.y - dy;
    let x1 = second.x - dx;
    let neck = tip.y + down * head;
    let shaft = format!(
        "M{x0:.1} {y0:.1}V{y1:.1}q0 {dy:.1} {dx:.1} {dy:.1}H{x1:.1}q{dx:.1} 0 {dx:.1} {:.1}V{neck:.1}",
        -dy
    );
    let point = format!(
        "M{:.1} {:.1}L{:.1} {neck:.1}h{:.1}z",
        tip.x,
        tip.y,
        tip.x - 0.6 * head,
        1.2 * head
    );
    let (from, to) = drawn.ends;
    let (lines, corner) = &drawn.label;
    let said = phrase!(
        roles::Arrow,
        from = station(from),
        to = station(to),
        reason = drawn.text
    );
    html! {
        <g class="transition" role="img" aria-label={said.text()} aria-current={drawn.is_lit.then_some("true")}>
            <path class="shaft" d={shaft} /><path class="point" d={point} />
            if !lines.is_empty() {
                { paragraph(lines, (corner.x, corner.y), font) }
            }
        </g>
    }
}
