//! The members of the cluster. Each button waits until etcd accepts its change.

use std::rc::Rc;

use glassraft_base::NodeId;
use glassraft_component::component;
use glassraft_lessons::questions::{Arrangement, MembershipChange, newcomer};
use glassraft_run::Frame;
use yew::prelude::*;

use crate::model::FormSubject;
use crate::session::{SessionCommand, use_store, use_view};
use crate::texts;
use crate::ui::shared::form::Form;
use crate::ui::shared::widgets::{Button, Section, Select};

#[component]
pub(super) fn Members() -> Html {
    let store = use_store();
    let (steps, at) = use_view(|view| (steps(&view.frame), node_to_ask(&view.frame)));
    let button = |step: MembershipChange| {
        let onclick = store.on_click(SessionCommand::Arrange(Arrangement::Members(step)));
        let label = match step {
            MembershipChange::Add(node, false) => texts::faults::add_member(node),
            MembershipChange::Add(node, true) => texts::faults::add_learner(node),
            MembershipChange::Promote(node) => texts::faults::promote_learner(node),
            MembershipChange::Remove(node) => texts::faults::remove_member(node),
        };
        html! {
            <Button label={label.text()} key={format!("{step:?}")} {onclick} is_disabled={at.is_none()} />
        }
    };
    html! {
        <Section title={texts::faults::members()} note={texts::faults::members_note()}>
            <div class="button-row">{ for steps.into_iter().map(button) }</div>
        </Section>
    }
}

/// The forms that change several members at once, or a member's address.
#[component]
pub(super) fn MemberForms() -> Html {
    let (run, steps, at) =
        use_view(|view| (view.runs, steps(&view.frame), node_to_ask(&view.frame)));
    let chosen = use_state_eq(|| None::<NodeId>);
    // Every member can be removed, so these are all members.
    let members: Rc<[NodeId]> = steps
        .iter()
        .filter_map(|step| match step {
            MembershipChange::Remove(node) => Some(*node),
            MembershipChange::Add(..) | MembershipChange::Promote(_) => None,
        })
        .collect();
    let index = members
        .iter()
        .position(|node| Some(*node) == *chosen)
        .unwrap_or(0);
    let choose = {
        let chosen = chosen.setter();
        let members = Rc::clone(&members);
        Callback::from(move |place: usize| chosen.set(members.get(place).copied()))
    };
    let names: Vec<_> = members
        .iter()
        .map(|node| (node.number().to_string(), node.to_string()))
        .collect();
    let asked = at.zip(members.get(index).copied());
    let address = asked.map(|(from, node)| {
        html! {
            <>
                <label class="button-row">
                    <span class="muted">{ texts::faults::peer_urls_of() }</span>
                    <Select test_id="address-of" options={names} selected={Some(index)} on_select={choose} />
                </label>
                <Form key={format!("{run} {node}")} subject={FormSubject::PeerUrls(node, from)} />
            </>
        }
    });
    html! {
        <Section title={texts::faults::more_on_members()}>
            <Form subject={FormSubject::Membership} />
            { address }
        </Section>
    }
}

fn node_to_ask(frame: &Frame) -> Option<NodeId> {
    let running = frame.nodes.iter().find(|node| node.role().is_some());
    frame.leader().or(running).map(|node| node.node)
}

fn steps(frame: &Frame) -> Vec<MembershipChange> {
    let mut steps = Vec::new();
    let running = frame.nodes.iter().find(|node| node.role().is_some());
    let known = frame.leader().or(running).or(frame.nodes.first());
    let Some(configuration) = known.map(|node| &node.configuration) else {
        return steps;
    };
    if let Some(next) = newcomer(frame) {
        steps.push(MembershipChange::Add(next, false));
        steps.push(MembershipChange::Add(next, true));
    }
    steps.extend(
        configuration
            .learners
            .iter()
            .map(|node| MembershipChange::Promote(*node)),
    );
    let members = configuration.voters.iter().chain(&configuration.learners);
    steps.extend(members.map(|node| MembershipChange::Remove(*node)));
    steps
}
