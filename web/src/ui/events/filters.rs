//! The filters of the event list: by node, by class and by type of message.

use std::borrow::Cow;

use glassraft_core::base::NodeId;
use glassraft_core::trace::{EventClass, EventFilter};
use glassraft_core::world::{MessageKind, SystemKind};
use web_sys::HtmlSelectElement;
use yew::prelude::*;

use crate::texts;

use super::detail::EventContext;

/// The classes in the order of the menu.
const CLASSES: [EventClass; 7] = [
    EventClass::Message,
    EventClass::Role,
    EventClass::Commit,
    EventClass::Request,
    EventClass::Fault,
    EventClass::Timer,
    EventClass::Log,
];

/// The types of etcd in the order of the menu.
const TYPES: [MessageKind; 16] = [
    MessageKind::Append,
    MessageKind::AppendResponse,
    MessageKind::Heartbeat,
    MessageKind::HeartbeatResponse,
    MessageKind::VoteRequest,
    MessageKind::VoteResponse,
    MessageKind::PreVoteRequest,
    MessageKind::PreVoteResponse,
    MessageKind::Proposal,
    MessageKind::ReadIndex,
    MessageKind::ReadIndexResponse,
    MessageKind::LeaseRequest,
    MessageKind::LeaseResponse,
    MessageKind::Snapshot,
    MessageKind::TimeoutNow,
    MessageKind::TransferLeader,
];

pub(super) fn sign_and_name(class: EventClass) -> (&'static str, &'static str) {
    match class {
        EventClass::Message => ("✉", texts::event_list::messages()),
        EventClass::Role => ("♛", texts::event_list::roles()),
        EventClass::Commit => ("✓", texts::event_list::commits()),
        EventClass::Request => ("⇄", texts::event_list::requests()),
        EventClass::Fault => ("✕", texts::event_list::faults()),
        EventClass::Timer => ("◷", texts::event_list::timers()),
        EventClass::Log => ("▤", texts::event_list::logs()),
    }
}

/// The three filters. Other systems than etcd offer the types that they have `sent`.
pub(super) fn filters(
    context: &EventContext,
    sent: &[Cow<'static, str>],
    filter: &EventFilter,
    on_choose: &Callback<EventFilter>,
) -> Html {
    let nodes: Vec<NodeId> = NodeId::first(context.nodes).collect();
    let names = nodes.iter().map(NodeId::to_string).collect();
    let node = nodes.iter().position(|node| Some(*node) == filter.node);
    let others = filter.clone();
    let on_node = on_choose.reform(move |index: Option<usize>| EventFilter {
        node: index.and_then(|index| nodes.get(index).copied()),
        ..others.clone()
    });
    let kinds = CLASSES
        .map(|class| sign_and_name(class).1.to_owned())
        .to_vec();
    let kind = CLASSES
        .iter()
        .position(|class| Some(*class) == filter.class);
    let before = filter.clone();
    let on_kind = on_choose.reform(move |index: Option<usize>| {
        let class = index.map(|index| CLASSES[index]);
        // Only messages and faults have a type of message.
        let message = match class {
            None | Some(EventClass::Message | EventClass::Fault) => before.message.clone(),
            Some(_) => None,
        };
        EventFilter {
            class,
            message,
            ..before
        }
    });
    let offered = match context.system {
        SystemKind::Etcd => TYPES.map(|each| each.name().into()).to_vec(),
        _ => sent.to_vec(),
    };
    let types = offered.iter().map(Cow::to_string).collect();
    let message = offered
        .iter()
        .position(|each| Some(each) == filter.message.as_ref());
    let rest = filter.clone();
    let on_message = on_choose.reform(move |index: Option<usize>| EventFilter {
        message: index.and_then(|index| offered.get(index).cloned()),
        ..rest
    });
    let has_type = matches!(
        filter.class,
        None | Some(EventClass::Message | EventClass::Fault)
    );
    html! {
        <div class="filters">
            { choice("filter-node", texts::event_list::node_filter(), texts::event_list::all_nodes(), names, node, on_node, true) }
            { choice("filter-kind", texts::event_list::kind_filter(), texts::event_list::all_kinds(), kinds, kind, on_kind, true) }
            { choice("filter-type", texts::event_list::type_filter(), texts::event_list::all_types(), types, message, on_message, has_type) }
        </div>
    }
}

/// A menu with the option `all` and the names. `chosen` is the index of a name.
fn choice(
    test_id: &'static str,
    label: &'static str,
    all: &'static str,
    names: Vec<String>,
    chosen: Option<usize>,
    on_choose: Callback<Option<usize>>,
    enabled: bool,
) -> Html {
    let onchange = Callback::from(move |event: Event| {
        let select = event.target_dyn_into::<HtmlSelectElement>();
        let index = select.and_then(|select| usize::try_from(select.selected_index()).ok());
        on_choose.emit(index.and_then(|index| index.checked_sub(1)));
    });
    let options = names.into_iter().enumerate().map(|(index, name)| {
        html! { <option key={index} selected={Some(index) == chosen}>{ name }</option> }
    });
    html! {
        <select data-testid={test_id} aria-label={label} title={label} disabled={!enabled} {onchange}>
            <option selected={chosen.is_none()}>{ all }</option>
            { for options }
        </select>
    }
}
