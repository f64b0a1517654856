//! The messages between nodes and services. Each takes as long as one from its node to the next node. As in Maelstrom,
//! no fault of the network reaches them.

use std::rc::Rc;

use serde_json::Value;

use glassraft_base::{Change, NodeId};
use glassraft_world::{
    Environment, EventId, EventKind, NodeEvent, ScheduledEvent, Service, ServiceMessage, Staleness,
    World,
};

use super::Maelstrom;
use super::exact_json::{Fields, canonical};
use super::state::ClientTimer;

/// The maximum number of messages to and from services that are under way. Further ones are lost.
const MAX_UNDER_WAY: usize = 65_536;

/// Sends a request to a service.
pub(super) fn ask_service(
    environment: &mut Environment<Maelstrom>,
    node: NodeId,
    service: Service,
    line: &str,
) {
    send_service_message(environment, node, (service, line.into()), None);
}

/// Sends a message between a node and a service. `reply` is `None` for a request.
fn send_service_message(
    environment: &mut Environment<Maelstrom>,
    node: NodeId,
    (service, line): (Service, Rc<str>),
    reply: Option<Served>,
) {
    if environment.clients.under_way.len() == MAX_UNDER_WAY {
        return;
    }
    let next = NodeId::new(node.number() % environment.clients.nodes + 1).unwrap_or(node);
    let latency = environment.network.links.latency(node, next);
    let delay_us = environment.clients.random.draw_latency(latency);
    let message = Rc::new(ServiceMessage {
        service,
        line,
        is_reply: reply.is_some(),
        arrives_at: environment.now + delay_us,
        stale: reply.and_then(|served| served.0),
    });
    let event = NodeEvent::Service(Rc::clone(&message));
    let sent = environment.emit(EventKind::Node { node, event });
    environment.clients.under_way.insert(sent, (node, message));
    environment.schedule_after(delay_us, ScheduledEvent::Client(ClientTimer::Service(sent)));
}

/// The fact that a service has executed a request, perhaps on an old state.
struct Served(Option<Staleness>);

/// Delivers a message to or from a service. `sent` is the event that sent it.
pub(super) fn on_service_arrival(world: &mut World<Maelstrom>, sent: EventId) {
    let environment = &mut world.environment;
    let Some((node, message)) = environment.clients.under_way.remove(&sent) else {
        return;
    };
    environment.begin_step(Some(sent));
    if message.is_reply {
        let is_up = world.members[node.index()].is_up();
        let _was_taken = is_up && world.send_input(node, Rc::clone(&message.line));
        return;
    }
    let service = message.service;
    let state = &mut environment.clients;
    let is_exact = environment.behaviour.has(Change::ExactValues);
    let rounded = (!is_exact).then(|| {
        serde_json::from_str::<Value>(&message.line)
            .unwrap_or_default()
            .to_string()
    });
    let request = Fields::of_body(rounded.as_deref().unwrap_or(&message.line));
    let key = if is_exact {
        canonical(request.json("key"))
    } else {
        request.json("key").to_owned()
    };
    let (reply, stale) = state
        .stores
        .serve((service, node), key, &request, &mut state.random);
    let name = service.name();
    let body = reply.body(&request);
    let line = format!(r#"{{"src":"{name}","dest":"{node}","body":{body}}}"#).into();
    send_service_message(environment, node, (service, line), Some(Served(stale)));
}
