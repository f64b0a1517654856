//! What a request asks for that [`parse()`] would pass over: it works, or it is refused.

use glassraft_base::{Behaviour, Change, NodeId};
use serde_json::{Value, json};

use crate::duration;

use super::parse::{AgentCall, Target, parse};
use super::request::{Method, Request};
use super::response::Response;

/// The only data centre.
pub(crate) const DATACENTER: &str = "dc1";

/// The paths whose body is JSON.
const REGISTER: &str = "/v1/agent/service/register";
const CREATE_SESSION: &str = "/v1/session/create";
const TRANSACTION: &str = "/v1/txn";

/// The known field names of JSON request bodies. Go matches them regardless of case.
const FIELDS: &str = "ID Name Tags Address Port Check Checks CheckID TTL Status DeregisterCriticalServiceAfter Node \
                      LockDelay Behavior NodeChecks ServiceChecks KV Verb Key Value Flags Index Session";

/// What follows `/v1/` in the paths of the real Consul.
const AREAS: &str = "acl agent catalog config connect coordinate discovery-chain event exported-services health internal \
    namespace namespaces operator partition partitions peering peerings query session snapshot status txn";

/// Finds out what a request to the agent of `node` means in a run with this behaviour.
pub(crate) fn target(
    request: &Request,
    node: NodeId,
    behaviour: Behaviour,
) -> Result<Target, Response> {
    if !behaviour.has(Change::NothingIgnored) {
        return parse(request, node);
    }
    let found = parse(&strict(request, behaviour)?, node);
    let is_unknown = found.as_ref().is_err_and(|response| response.status == 404);
    if !is_unknown || !behaviour.has(Change::ConsulPathsAndDurations) {
        return found;
    }
    let is_real = match Vec::from_iter(request.path.split('/'))[..] {
        ["", "v1", "status", "peers"] if request.method == Method::Get => {
            return Ok(Target::Agent(AgentCall::Peers));
        }
        ["", "v1", area, ..] => AREAS.split_whitespace().any(|known| known == area),
        ["", "" | "ui", ..] => true,
        _ => false,
    };
    if is_real {
        let method = format!("{:?}", request.method).to_uppercase();
        return Err(Response::about_simulation(
            501,
            format!("glassraft: {method} {} is not simulated", request.path),
        ));
    }
    found
}

/// Rewrites a duration in the whole units that [`parse()`] reads.
fn to_whole_units(text: &mut String, behaviour: Behaviour) -> Result<(), String> {
    if behaviour.has(Change::ConsulPathsAndDurations) && !text.is_empty() {
        *text = format!("{}ms", duration::parse_ms(text, behaviour)?);
    }
    Ok(())
}

/// Rewrites a request in the words that the simulation reads, or refuses it.
fn strict(typed: &Request, behaviour: Behaviour) -> Result<Request, Response> {
    if typed
        .parameter("dc")
        .is_some_and(|name| !["", DATACENTER].contains(&name))
    {
        return Err(Response::error("No path to datacenter"));
    }
    if let Some(name) = ["filter", "node-meta"]
        .into_iter()
        .find(|name| typed.parameter(name).is_some_and(|value| !value.is_empty()))
    {
        return Err(lacks(&format!("?{name}")));
    }
    if typed
        .parameters
        .iter()
        .filter(|(name, _)| name == "tag")
        .count()
        > 1
    {
        return Err(lacks("second ?tag"));
    }
    let mut request = typed.clone();
    request
        .parameters
        .retain(|(name, value)| name != "passing" || !["false", "0"].contains(&value.as_str()));
    for (_, wait) in request
        .parameters
        .iter_mut()
        .filter(|(name, _)| name == "wait")
    {
        to_whole_units(wait, behaviour).map_err(|_| Response::new(400, "Invalid wait time"))?;
    }
    let has_json = [REGISTER, CREATE_SESSION, TRANSACTION].contains(&request.path.as_str());
    let Some(mut body) = serde_json::from_str(&request.body)
        .ok()
        .filter(|_| has_json)
        .map(with_known_names)
    else {
        return Ok(request);
    };
    for field in ["/LockDelay", "/Check/TTL"] {
        if let Some(Value::String(text)) = body.pointer_mut(field) {
            to_whole_units(text, behaviour)
                .map_err(|error| Response::new(400, format!("Request decode failed: {error}")))?;
        }
    }
    let is_given = |field: &Value| ![Value::Null, json!([]), json!({}), json!("")].contains(field);
    let check = &body["Check"];
    let has_ttl = check["TTL"]
        .as_str()
        .is_some_and(|ttl| duration::parse_whole_ms(ttl).is_ok());
    let unknown = [
        (
            request.path == REGISTER && is_given(&body["Checks"]),
            "Checks of a service, only one Check",
        ),
        (is_given(check) && !has_ttl, "check without a TTL"),
        (
            is_given(&check["CheckID"]),
            "CheckID: a check is called service:ID",
        ),
        (
            is_given(&check["DeregisterCriticalServiceAfter"]),
            "DeregisterCriticalServiceAfter",
        ),
        (
            is_given(&body["ServiceChecks"]),
            "ServiceChecks: name them in Checks",
        ),
    ];
    if let Some((_, what)) = unknown.into_iter().find(|(is_asked, _)| *is_asked) {
        return Err(lacks(what));
    }
    // An empty list differs from a missing one.
    if body["NodeChecks"].is_array() && body["Checks"].is_null() {
        body["Checks"] = body["NodeChecks"].clone();
    }
    request.body = body.to_string();
    Ok(request)
}

fn lacks(what: &str) -> Response {
    Response::about_simulation(400, format!("the simulation has no {what}"))
}

/// A value with its fields spelled as in [`FIELDS`]. The depth of the recursion is limited, because the value was read as JSON.
fn with_known_names(value: Value) -> Value {
    match value {
        Value::Array(list) => list.into_iter().map(with_known_names).collect(),
        Value::Object(fields) => {
            let named = fields.into_iter().map(|(name, field)| {
                let known = FIELDS
                    .split_whitespace()
                    .find(|known| known.eq_ignore_ascii_case(&name));
                (known.map_or(name, str::to_owned), with_known_names(field))
            });
            Value::Object(named.collect())
        }
        other => other,
    }
}
