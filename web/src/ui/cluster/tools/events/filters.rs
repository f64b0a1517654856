//! The filters of the event list: by node, by class and by type of message.

use std::borrow::Cow;

use glassraft_base::NodeId;
use glassraft_run::{EventClass, EventFilter};
use glassraft_world::{MessageKind, SystemKind};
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
    let nodes = NodeId::first(context.nodes).map(|node| (node, node.to_string()));
    let others = filter.clone();
    let on_node = on_choose.reform(move |node| EventFilter {
        node,
        ..others.clone()
    });
    let kinds = CLASSES.map(|class| (class, sign_and_name(class).1.to_owned()));
    let before = filter.clone();
    let on_kind = on_choose.reform(move |class| EventFilter {
        class,
        message: if has_types(class) {
            before.message.clone()
        } else {
            None
        },
        ..before
    });
    let offered: Vec<Cow<'static, str>> = match context.system {
        SystemKind::Etcd => TYPES.map(|each| each.name().into()).to_vec(),
        _ => sent.to_vec(),
    };
    let types = offered.iter().map(|name| (name.clone(), name.to_string()));
    let rest = filter.clone();
    let on_message = on_choose.reform(move |message| EventFilter { message, ..rest });
    html! {
        <div class="filters">
            { choice("filter-node", texts::event_list::node_filter(), texts::event_list::all_nodes(),
                nodes, filter.node.as_ref(), on_node, true) }
            { choice("filter-kind", texts::event_list::kind_filter(), texts::event_list::all_kinds(),
                kinds, filter.class.as_ref(), on_kind, true) }
            { choice("filter-type", texts::event_list::type_filter(), texts::event_list::all_types(),
                types, filter.message.as_ref(), on_message, has_types(filter.class)) }
        </div>
    }
}

/// Whether the events of a class can be filtered by the type of message, which only messages and faults have.
fn has_types(class: Option<EventClass>) -> bool {
    matches!(class, None | Some(EventClass::Message | EventClass::Fault))
}

/// A menu with the option `all` and some named values.
fn choice<T: Clone + PartialEq + 'static>(
    test_id: &'static str,
    label: &'static str,
    all: &'static str,
    named: impl IntoIterator<Item = (T, String)>,
    current: Option<&T>,
    on_choose: Callback<Option<T>>,
    enabled: bool,
) -> Html {
    let (values, names): (Vec<T>, Vec<String>) = named.into_iter().unzip();
    let chosen = values.iter().position(|value| Some(value) == current);
    let onchange = Callback::from(move |event: Event| {
        let select = event.target_dyn_into::<HtmlSelectElement>();
        let index = select.and_then(|select| usize::try_from(select.selected_index()).ok());
        on_choose.emit(index.and_then(|index| values.get(index.checked_sub(1)?).cloned()));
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
