//! The responses to reads, from one state.

use std::collections::BTreeMap;
use std::rc::Rc;

use serde::Serialize;

use crate::call::Query;
use crate::state::{Check, CheckStatus, NodeEntry, Service, State};

use super::json::{NodeHealth, Peers, pairs, to_json};
use super::response::Response;

/// A node with its services, by identifier (`/v1/catalog/node/NAME`).
#[derive(Serialize)]
#[serde(rename_all = "PascalCase")]
struct NodeServices<'a> {
    node: &'a NodeEntry,
    services: BTreeMap<&'a str, &'a Service>,
}

/// Answers a query from a state, with the index for the next blocking query.
pub(crate) fn read_response(
    query: &Query,
    state: &State,
    peers: impl FnOnce() -> Peers,
) -> Response {
    let keys = &state.keys;
    let (index, body) = match query {
        Query::Key { key, is_raw } => {
            let entry = keys.get(key);
            let body = entry.map(|entry| {
                if *is_raw {
                    (*entry.value).to_owned()
                } else {
                    to_json(&pairs(&[(key.as_str().into(), Rc::clone(entry))]))
                }
            });
            (keys.index_of(key), body)
        }
        Query::Tree(prefix) => {
            let found = keys.with_prefix(prefix);
            let body = (!found.is_empty()).then(|| to_json(&pairs(&found)));
            (keys.index_of_prefix(prefix), body)
        }
        Query::KeyNames { prefix, separator } => {
            let names = key_names(state, prefix, separator);
            let is_found = !names.is_empty() || prefix.is_empty();
            let body = is_found.then(|| to_json(&names));
            (keys.index_of_prefix(prefix), body)
        }
        Query::Session(id) => {
            let session = state.sessions.get(id.as_str());
            let sessions: Vec<_> = session.map(|session| &**session).into_iter().collect();
            (state.sessions_index.max(1), Some(to_json(&sessions)))
        }
        Query::Sessions(node) => {
            let all = state.sessions.values();
            let is_wanted = |of: &str| node.as_deref().is_none_or(|node| node == of);
            let sessions: Vec<_> = all
                .filter(|session| is_wanted(&session.node))
                .map(|session| &**session)
                .collect();
            (state.sessions_index.max(1), Some(to_json(&sessions)))
        }
        Query::Peers => (0, Some(to_json(&peers()))),
        query => (
            state.catalog.index.max(1),
            Some(catalog_response(query, state)),
        ),
    };
    let status = if body.is_some() { 200 } else { 404 };
    Response {
        index: Some(index),
        ..Response::new(status, body.unwrap_or_default())
    }
}

/// The names of the keys with a prefix. A name that has the separator after the prefix is cut off after that separator.
fn key_names(state: &State, prefix: &str, separator: &str) -> Vec<String> {
    let mut names: Vec<String> = Vec::new();
    for (key, _) in state.keys.with_prefix(prefix) {
        let after = &key[prefix.len()..];
        let end = match separator {
            "" => None,
            separator => after.find(separator),
        };
        let name = match end {
            Some(end) => &key[..prefix.len() + end + separator.len()],
            None => &key,
        };
        if names.last().is_none_or(|last| last != name) {
            names.push(name.to_owned());
        }
    }
    names
}

fn catalog_response(query: &Query, state: &State) -> String {
    let catalog = &state.catalog;
    let checks = |wanted: &dyn Fn(&Check) -> bool| {
        let checks = catalog.checks.values().map(|check| &**check);
        to_json(&checks.filter(|check| wanted(check)).collect::<Vec<_>>())
    };
    match query {
        Query::Nodes => {
            let nodes = catalog.nodes.values().map(|node| &**node);
            to_json(&nodes.collect::<Vec<_>>())
        }
        Query::Node(name) => {
            let services = catalog.services.iter();
            let own = services.filter(|((node, _), _)| **node == **name);
            let node = catalog.nodes.get(&**name).map(|node| NodeServices {
                node,
                services: own.map(|((_, id), service)| (&**id, &**service)).collect(),
            });
            to_json(&node)
        }
        Query::Services => {
            let mut services: BTreeMap<&str, Vec<&str>> = BTreeMap::new();
            for service in catalog.services.values() {
                let tags = services.entry(&service.service).or_default();
                tags.extend(service.tags.iter().map(String::as_str));
                tags.sort();
                tags.dedup();
            }
            to_json(&services)
        }
        Query::Health {
            service,
            is_passing,
            tag,
        } => {
            let mut instances = instances(state, service, *is_passing);
            instances.retain(|instance| {
                tag.as_ref()
                    .is_none_or(|tag| instance.service.tags.contains(tag))
            });
            to_json(&instances)
        }
        Query::ServiceChecks(service) => checks(&|check| check.service_name == *service),
        Query::NodeHealth(node) => checks(&|check| check.node == *node),
        Query::Checks(status) => {
            checks(&|check| status.is_none_or(|wanted| wanted == check.status))
        }
        _ => String::new(),
    }
}

/// The instances of a service with the checks of each and of its node.
fn instances(state: &State, name: &str, is_passing: bool) -> Vec<NodeHealth> {
    let catalog = &state.catalog;
    let health = |node: &str, service: &Service| {
        let checks = catalog
            .checks_of(node)
            .filter(|check| check.service_id.is_empty() || check.service_id == service.id)
            .map(|check| (**check).clone());
        NodeHealth {
            node: (*catalog.nodes.get(node).cloned().unwrap_or_default()).clone(),
            service: service.clone(),
            checks: checks.collect(),
        }
    };
    let services = catalog
        .services
        .iter()
        .filter(|(_, service)| service.service == name);
    let instances = services.map(|((node, _), service)| health(node, service));
    instances
        .filter(|instance| {
            let mut checks = instance.checks.iter();
            !is_passing || checks.all(|check| check.status == CheckStatus::Passing)
        })
        .collect()
}
