//! The clients: what they wait for, and what they have heard.

use glassraft_base::etcd_api::{Error, Response};
use glassraft_base::{NodeId, RequestId};
use glassraft_run::{Asked, Exchange, NodeFrame, Told};
use glassraft_world::{EventId, EventKind, ProgramEvent, SystemKind};
use scraper::ElementRef;

use super::element::{after_key, ensure, has_class, is_part_of, node_in, texts};
use super::rendered::Rendered;

pub(super) fn check(rendered: &Rendered<'_>) -> Result<(), String> {
    for client in rendered.read("[data-testid='client']") {
        let node = node_in(client, "data-node")
            .and_then(|node| rendered.frame.node(node))
            .ok_or("a client of no node")?;
        let result = if has_class(client, "badge") {
            check_mark(client, rendered, node)
        } else {
            check_box(client, rendered, node)
        };
        if let Some(from) = node_in(client, "data-from") {
            ensure(last_arrival_from(rendered, node) == Some(from), || {
                format!("no client has moved from {from} to {}", node.node)
            })?;
        }
        result.map_err(|error| format!("the client of {}: {error}", node.node))?;
    }
    for label in rendered.read(".client-label") {
        let said = texts(label, "text").concat();
        let mut exchanges = rendered.frame.exchanges().iter();
        let is_so = exchanges.any(|own| match own.told {
            _ if let Some(name) = said.strip_prefix("ask ") => {
                let asked = rendered.view.throttled.insight.subject.as_ref();
                asked.is_some_and(|stop| stop.is.leader == NodeId::parse(name))
            }
            Told::Ok => said == "OK",
            Told::Waiting if own.asked == Asked::Read => said.starts_with("get"),
            Told::Waiting => check_request(
                &said,
                "waiting …",
                rendered,
                &rendered.frame.nodes[own.node.index()],
            )
            .is_ok(),
            _ => false,
        });
        ensure(is_so, || format!("no client has sent or heard “{said}”"))?;
    }
    for idle in rendered.read(".idle-client") {
        let name = texts(idle, "text").concat();
        let mut exchanges = rendered.frame.exchanges().iter();
        let is_idle =
            exchanges.all(|own| own.told != Told::Waiting) && rendered.peek(".client").is_empty();
        ensure(
            is_idle && ["client", "reader"].contains(&name.as_str()),
            || format!("the {name} is drawn as if it had asked nothing"),
        )?;
    }
    Ok(())
}

/// The node that the last client to move here has left.
fn last_arrival_from(rendered: &Rendered<'_>, node: &NodeFrame) -> Option<NodeId> {
    let mut events = (0..rendered.frame.events)
        .rev()
        .filter_map(|id| rendered.run.trace().get(EventId(id)));
    events.find_map(|earlier| match &earlier.kind {
        EventKind::Program {
            node: at,
            event: ProgramEvent::Moved(moved),
            ..
        } if *at == node.node => Some(moved.from),
        _ => None,
    })
}

/// How many requests to a node are open: those of the user, or those of the simulated clients.
fn open(rendered: &Rendered<'_>, node: &NodeFrame, of_user: bool) -> usize {
    let is_simulated = |id: &RequestId| rendered.frame.clients.values().any(|own| own == id);
    let requests = rendered.frame.requests.iter();
    let open = requests.filter(|(id, open)| open.node == node.node && is_simulated(id) != of_user);
    open.count()
}

/// What the last client heard from a node: its response, and whether the outcome is unknown.
fn heard<'a>(
    rendered: &'a Rendered<'_>,
    node: &NodeFrame,
) -> Option<(&'a Result<Response, glassraft_base::etcd_api::Error>, bool)> {
    let mut events = (0..rendered.frame.events)
        .rev()
        .filter_map(|id| rendered.run.trace().get(EventId(id)));
    events.find_map(|event| match &event.kind {
        EventKind::Responded {
            node: at,
            result,
            unknown,
            ..
        } if *at == node.node => Some((&**result, *unknown)),
        _ => None,
    })
}

fn check_box(
    client: ElementRef<'_>,
    rendered: &Rendered<'_>,
    node: &NodeFrame,
) -> Result<(), String> {
    let name = texts(client, ".name").join(" ");
    let says = texts(client, ".detail").join(" ");
    let server = rendered.frame.server_of_client(node.node);
    let name = name.strip_suffix(&format!(" at {server}")).unwrap_or(&name);
    let name = if name == format!("→ {server}") {
        "client"
    } else {
        name
    };
    // A line can end after a space or within a word.
    let request = texts(client, ".asked");
    check_request(&request.join(" "), &says, rendered, node)
        .or_else(|_| check_request(&request.concat(), &says, rendered, node))?;
    let waits = open(rendered, node, true);
    let response = heard(rendered, node);
    let read = match response {
        Some((Ok(Response::Range(read)), _)) => Some(read),
        _ => None,
    };
    let verb = name.split_once(' ').map(|(_, verb)| verb);
    let is_so = match (verb, says.split(", not ").next().unwrap_or_default()) {
        // Programs of other systems than etcd have connections of their own.
        _ if rendered.view.setup.system != SystemKind::Etcd => true,
        (None, "waiting …") => waits == 1,
        (None, says) if says.ends_with(" pending") => says == format!("{waits} pending"),
        (None, "✓ OK") => waits == 0 && matches!(response, Some((Ok(_), _))),
        (None, "no answer") => {
            waits == 0
                && matches!(
                    response,
                    Some((Err(_), true) | (Err(Error::DeadlineExceeded), _))
                )
        }
        (None, "✕ error") => {
            waits == 0
                && matches!(response, Some((Err(error), false)) if *error != Error::DeadlineExceeded)
        }
        (None, "no such key") => read.is_some_and(|read| read.kvs.is_empty()),
        (None, "reconnecting …") => rendered
            .frame
            .streams
            .values()
            .any(|stream| stream.node == node.node && stream.is_broken),
        (None, value) => read.is_some_and(|read| {
            let mut values = read.kvs.iter().map(|kv| &kv.value);
            values.any(|part| is_part_of(value, part))
        }),
        (Some(_), _) => rendered
            .frame
            .streams
            .values()
            .any(|stream| stream.node == node.node),
    };
    ensure(is_so, || {
        format!("“{name}: {says}”, but it has heard {response:?}")
    })
}

/// A client that names its request has had the `answer` that it shows for that one.
fn check_request(
    said: &str,
    answer: &str,
    rendered: &Rendered<'_>,
    node: &NodeFrame,
) -> Result<(), String> {
    let is_named = |open: &Exchange| match &open.asked {
        Asked::Write(value) => {
            after_key(said, Some(&open.key)).is_some_and(|rest| is_part_of(rest, value))
        }
        Asked::Delete => said.starts_with("del"),
        Asked::Read => false,
    };
    let exchanges = rendered.frame.exchanges().iter();
    let is_told = |told: &Told| match told {
        Told::Waiting => answer.starts_with("wait"),
        Told::Ok => answer.starts_with('✓'),
        Told::Refused(_) => answer.starts_with('✕'),
        Told::NoAnswer => !answer.starts_with(['✓', '✕']) && !answer.starts_with("wait"),
        Told::Value { .. } => false,
    };
    let mut alike = exchanges.filter(|own| own.node == node.node && is_told(&own.told));
    ensure(said.is_empty() || alike.any(is_named), || {
        format!("“{answer}” is not the answer to “{said}”")
    })
}

fn check_mark(
    client: ElementRef<'_>,
    rendered: &Rendered<'_>,
    node: &NodeFrame,
) -> Result<(), String> {
    let count = texts(client, ".glyph").concat();
    // The mark is that of the user's client, or else that of the simulated ones.
    let waiting = [open(rendered, node, true), open(rendered, node, false)];
    let is_so = |requests: &usize| match count.as_str() {
        // Programs of other systems than etcd have connections of their own.
        _ if rendered.view.setup.system != SystemKind::Etcd => true,
        "" => true,
        "?" => *requests == 1,
        "99+" => *requests > 99,
        count => count == requests.to_string(),
    };
    ensure(waiting.iter().any(is_so), || {
        format!("“{count}” for {waiting:?} requests")
    })
}
