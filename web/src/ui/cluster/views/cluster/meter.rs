//! The meter below a candidate or a leader, in which a majority is counted: of votes, of acknowledgements, or of followers.
//!
//! This file decides which count a node shows at the moment, and shares the room between the meter and the node's status label.

use std::rc::Rc;

use glassraft_base::{NodeId, Role};
use glassraft_component::component;
use glassraft_explanation::narration::{Caption, Subject};
use glassraft_explanation::stop::{Highlight, Meter};
use glassraft_explanation::story::{Content, Stage};
use glassraft_run::NodeFrame;
use glassraft_world::SystemKind;
use yew::prelude::*;

use crate::session::{Store, View, WhyCommand, use_store, use_view};
use crate::ui::cluster::views::appearance::is_outdated;
use crate::ui::cluster::views::geometry::Area;
use crate::ui::cluster::why::has_reason;

use super::layout::Layout;
use super::measures::Measures;
use super::meter_counts::{Count, confirmations, followers, replicas, votes};
use super::status::Status;
use super::{meter_drawing, status_label};

#[derive(PartialEq, Properties)]
pub(super) struct MetersProps {
    pub(super) layout: Rc<Layout>,
}

#[component]
pub(super) fn Meters(props: &MetersProps) -> Html {
    let store = use_store();
    let nodes = use_view(|view| {
        let answer = view.why.answer();
        view.frame
            .nodes
            .iter()
            .filter(|node| answer.is_none_or(|open| !has_reason(open, node.node)))
            .map(|node| {
                (
                    node.node,
                    count(view, node),
                    Status::of(view, node),
                    Status::of_machine(view, node),
                )
            })
            .collect::<Vec<_>>()
    });
    let drawn = nodes
        .into_iter()
        .filter_map(|(node, count, status, fault)| {
            let room = props.layout.meter_area(node.index())?;
            Some(draw(
                &store,
                node,
                count,
                status,
                fault,
                &props.layout.measures,
                room,
            ))
        });
    html! { <g class="fronts">{ for drawn }</g> }
}

/// Draws a node's meter, and its status label below that.
fn draw(
    store: &Store,
    node: NodeId,
    count: Option<Count>,
    status: Option<Status>,
    fault: Option<Status>,
    measures: &Measures,
    room: Area,
) -> Html {
    let meter_height = if count.is_some() {
        (room.height - measures.status).max(meter_drawing::ONE_ROW_EM * measures.least)
    } else {
        0.0
    };
    let below_meter = Area {
        y: room.y + meter_height,
        height: room.height - meter_height,
        ..room
    };
    let mut label = status.and_then(|own| {
        let ask = own
            .question(node)
            .map(|question| store.on_click(WhyCommand::Ask(question)));
        status_label::draw(&own, fault, node, measures, below_meter, ask)
    });
    let meter = count.and_then(|Count { class: [kind, colour], index, question, forms }| {
        let above_label = Area { height: meter_height, ..room };
        let with_label = label.as_ref().and_then(|_| meter_drawing::draw_with_names(measures, &forms, above_label));
        // The label gives way to the meter if they cannot both be read.
        label.take_if(|_| with_label.is_none());
        let drawing = with_label.or_else(|| meter_drawing::draw(measures, &forms, room))?;
        Some(html! {
            <g data-testid={format!("front-{}", node.number())} data-counted={index.map(|counted| counted.to_string())}
                class="asks" onclick={store.on_click(question)}>
                <g class={classes!(kind, colour)}>{ drawing }</g>
            </g>
        })
    });
    html! { <g key={node.number()}>{ meter }{ label }</g> }
}

/// Whether a meter or a status label takes up the room below a node.
pub(super) fn has_meter(view: &View, node: &NodeFrame) -> bool {
    count(view, node).is_some() || Status::of(view, node).is_some()
}

/// What a node's meter counts now. Ordinarily, a candidate and a new leader count votes, and an established leader replicas.
fn count(view: &View, node: &NodeFrame) -> Option<Count> {
    let frame = &view.frame;
    // The other systems have other rules for what is committed.
    let has_two_leaders = || {
        view.setup.system.has_raft_log()
            && frame.nodes.iter().any(|other| is_outdated(frame, other))
    };
    let own_stop = view.stop().filter(|stop| stop.node() == node.node);
    match node.role()? {
        Role::Follower => None,
        // Redis counts nothing, and the servers of ZooKeeper show their own votes.
        _ if view.setup.system == SystemKind::Redis => None,
        _ if view.setup.system == SystemKind::ZooKeeper => replicas(view, node),
        Role::Leader
            if let Some(Meter::Confirmations(by)) =
                own_stop.and_then(|stop| stop.meter.as_ref()) =>
        {
            Some(confirmations(node, by))
        }
        Role::Leader
            if own_stop.is_some_and(|stop| matches!(stop.highlights[0], Highlight::Counted(_))) =>
        {
            replicas(view, node)
        }
        Role::Leader
            if view
                .phase()
                .is_some_and(|phase| matches!(phase.content, Content::TwoLeaders { .. })) =>
        {
            Some(followers(view, node))
        }
        // A deposed leader can still commit what a majority had acknowledged before.
        Role::Leader if is_caption_about_commit(view, node) => replicas(view, node),
        Role::Leader if has_two_leaders() && is_outdated(frame, node) => {
            Some(followers(view, node))
        }
        Role::Leader if !is_newly_elected(view, node) => {
            replicas(view, node).or_else(|| has_two_leaders().then(|| followers(view, node)))
        }
        role => Some(votes(&view.frame, node, role)),
    }
}

/// Whether the caption of the present phase is about a commit at this node.
fn is_caption_about_commit(view: &View, node: &NodeFrame) -> bool {
    let captioned = view
        .throttled
        .insight
        .phase
        .as_ref()
        .filter(|it| matches!(it.phase.stage, Stage::Majority | Stage::Answer));
    captioned
        .and_then(|it| it.stop.as_ref())
        .is_some_and(|stop| stop.node() == node.node && stop.is.commit > stop.was.commit)
}

/// Whether a leader still shows its votes: until it appends a client's entry, or the first follower hears from it.
fn is_newly_elected(view: &View, leader: &NodeFrame) -> bool {
    if let Some(meter) = view.stop().and_then(|stop| stop.meter.as_ref()) {
        return *meter == Meter::Votes(leader.node) && leader.votes.len() > 1;
    }
    if view.outcome().is_some() {
        return false;
    }
    if let Some(phase) = view.phase() {
        return phase.stage == Stage::Winner && leader.votes.len() > 1;
    }
    let captioned = view
        .throttled
        .caption
        .as_ref()
        .map(|caption| &caption.sentence);
    let is_announced = matches!(captioned, Some(Caption::Elected { node, term }) if (*node, *term) == (leader.node, leader.term));
    let mut others = view
        .frame
        .nodes
        .iter()
        .filter(|other| other.node != leader.node);
    let is_known =
        others.any(|other| other.leader == Some(leader.node) && other.term == leader.term);
    let newest = leader
        .entry(leader.last_index())
        .filter(|entry| entry.term() == leader.term);
    let has_committed = newest.is_some_and(|entry| entry.index() <= leader.commit);
    leader.votes.len() > 1
        && !matches!(captioned, Some(Caption::Persisted { .. }))
        && (is_announced || !is_known && !has_committed && view.setup.system.has_raft_log())
        && newest.is_none_or(|entry| matches!(Subject::of_entry(entry), Subject::Empty(_)))
}
