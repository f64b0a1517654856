//! The commands about services, nodes, members and servers.

use std::collections::BTreeMap;

use serde::Deserialize;

use crate::http::{NodeHealth, Peers, Request, to_json};
use crate::state::{NodeEntry, Service};
use glassraft_base::NodeId;

use super::command::{Command, Printed};
use super::flags::Flags;
use super::kv::read;
use super::table::{row, table};
use super::task::{CallResult, body};

#[derive(serde::Serialize)]
#[serde(rename_all = "PascalCase")]
struct Registration<'a> {
    #[serde(rename = "ID")]
    id: &'a str,
    name: &'a str,
    tags: Vec<&'a str>,
    address: &'a str,
    port: u64,
}

#[derive(Deserialize)]
#[serde(rename_all = "PascalCase")]
struct Member {
    name: String,
    addr: String,
    port: u16,
    status: u8,
}

impl Member {
    fn state(&self) -> &'static str {
        match self.status {
            1 => "alive",
            3 => "left",
            _ => "failed",
        }
    }
}

/// `consul services register` and `deregister`.
pub(super) fn services(words: &[String], beside: NodeId) -> Result<Command, String> {
    let (name, rest) = words.split_first().ok_or("")?;
    match name.as_str() {
        "register" => register(rest, beside),
        _ => deregister(rest, beside),
    }
}

/// The options that describe a service.
const SERVICE_OPTIONS: [&str; 5] = ["address", "id", "name", "port", "tag"];

/// Why the console refuses `consul services` with these arguments: they name a file that defines a service.
pub(super) fn refusal(arguments: &[String]) -> Option<String> {
    let ([group, command], rest) = arguments.split_first_chunk()?;
    let option = match (group.as_str(), command.as_str()) {
        ("services", "register") => "-name",
        ("services", "deregister") => "-id",
        _ => return None,
    };
    let flags = Flags::parse(rest, &[], &SERVICE_OPTIONS).ok()?;
    let file = flags.arguments.first()?;
    Some(format!(
        "Error: cannot read {file}, because the simulated consul has no files; use options such as {option} instead"
    ))
}

fn register(words: &[String], beside: NodeId) -> Result<Command, String> {
    let flags = Flags::parse(words, &[], &SERVICE_OPTIONS)?;
    let name = flags.get("name").to_owned();
    if name.is_empty() {
        let problem = "Service registration requires at least one argument or flags.";
        return Err(problem.to_owned());
    }
    let node = flags.node(beside)?;
    let body_json = to_json(&Registration {
        id: flags.get("id"),
        name: &name,
        tags: flags.all("tag"),
        address: flags.get("address"),
        port: flags.number("port")?,
    });
    let request = Request::put("/v1/agent/service/register", body_json);
    let print = move |sent: &Request, result: CallResult| -> Printed {
        match body(sent, node, result) {
            Ok(_) => Ok(format!("Registered service: {name}")),
            Err(error) => Err(format!("Error registering service {name:?}: {error}")),
        }
    };
    Ok(Command::new(node, request, print))
}

fn deregister(words: &[String], beside: NodeId) -> Result<Command, String> {
    let flags = Flags::parse(words, &[], &["id"])?;
    let id = flags.get("id").to_owned();
    if id.is_empty() {
        let problem = "Service deregistration requires at least one argument or -id.";
        return Err(problem.to_owned());
    }
    let node = flags.node(beside)?;
    let request = Request::put(format!("/v1/agent/service/deregister/{id}"), "");
    let print = move |sent: &Request, result: CallResult| -> Printed {
        match body(sent, node, result) {
            Ok(_) => Ok(format!("Deregistered service: {id}")),
            Err(error) => Err(format!("Error registering service \"\": {error}")),
        }
    };
    Ok(Command::new(node, request, print))
}

/// `consul catalog services` and `nodes`.
pub(super) fn catalog(words: &[String], beside: NodeId) -> Result<Command, String> {
    let (name, rest) = words.split_first().ok_or("")?;
    match name.as_str() {
        "services" => list_services(rest, beside),
        _ => list_nodes(rest, beside),
    }
}

/// What both lists say if they are empty.
const NO_MATCH: &str = "query - try expanding your search.";

/// Refuses words behind the options.
fn only_options(flags: &Flags) -> Result<(), String> {
    match flags.arguments.len() {
        0 => Ok(()),
        count => Err(format!("Too many arguments (expected 0, got {count})")),
    }
}

fn list_services(words: &[String], beside: NodeId) -> Result<Command, String> {
    let flags = Flags::parse(words, &["tags"], &["node"])?;
    only_options(&flags)?;
    let shows_tags = flags.has("tags");
    let wanted = flags.get("node").to_owned();
    let node = flags.node(beside)?;
    let listing = if wanted.is_empty() {
        Request::get("/v1/catalog/services")
    } else {
        Request::get(format!("/v1/catalog/node/{wanted}"))
    };
    let request = listing.flag("stale", flags.has("stale"));
    let print = move |sent: &Request, result: CallResult| -> Printed {
        let response = body(sent, node, result).map_err(|error| {
            if wanted.is_empty() {
                format!("Error listing services: {error}")
            } else {
                format!("Error listing services for node: {error}")
            }
        })?;
        let services = if wanted.is_empty() {
            read(&response.body)?
        } else {
            let services: Option<NodeServices> = read(&response.body)?;
            services.map(NodeServices::tags).unwrap_or_default()
        };
        Ok(services_text(services, shows_tags))
    };
    Ok(Command::new(node, request, print))
}

/// The tags of each service.
type Tags = BTreeMap<String, Vec<String>>;

/// The services of a node (`/v1/catalog/node/NAME`).
#[derive(Deserialize)]
#[serde(rename_all = "PascalCase")]
struct NodeServices {
    services: BTreeMap<String, Service>,
}

impl NodeServices {
    fn tags(self) -> Tags {
        let mut tags = Tags::new();
        for service in self.services.into_values() {
            tags.entry(service.service)
                .or_default()
                .extend(service.tags);
        }
        tags
    }
}

fn services_text(services: Tags, shows_tags: bool) -> String {
    if services.is_empty() {
        return format!("No services match the given {NO_MATCH}");
    }
    let width = services.keys().map(String::len).max().unwrap_or(0) + 6;
    let lines = services.into_iter().map(|(name, mut tags)| {
        tags.sort();
        if shows_tags {
            format!("{name:width$}{}", tags.join(","))
                .trim_end()
                .to_owned()
        } else {
            name
        }
    });
    lines.collect::<Vec<_>>().join("\n")
}

fn list_nodes(words: &[String], beside: NodeId) -> Result<Command, String> {
    let flags = Flags::parse(words, &["detailed"], &["service"])?;
    only_options(&flags)?;
    let is_detailed = flags.has("detailed");
    let service = flags.get("service").to_owned();
    let node = flags.node(beside)?;
    let listing = if service.is_empty() {
        Request::get("/v1/catalog/nodes")
    } else {
        Request::get(format!("/v1/health/service/{service}"))
    };
    let request = listing.flag("stale", flags.has("stale"));
    let print = move |sent: &Request, result: CallResult| -> Printed {
        let response = body(sent, node, result).map_err(|error| {
            if service.is_empty() {
                format!("Error listing nodes: {error}")
            } else {
                format!("Error listing nodes for service: {error}")
            }
        })?;
        let nodes: Vec<NodeEntry> = if service.is_empty() {
            read(&response.body)?
        } else {
            let instances: Vec<NodeHealth> = read(&response.body)?;
            instances
                .into_iter()
                .map(|instance| instance.node)
                .collect()
        };
        Ok(nodes_text(&nodes, is_detailed))
    };
    Ok(Command::new(node, request, print))
}

fn nodes_text(nodes: &[NodeEntry], is_detailed: bool) -> String {
    if nodes.is_empty() {
        return format!("No nodes match the given {NO_MATCH}");
    }
    let mut rows = vec![row(["Node", "ID", "Address", "DC"])];
    if is_detailed {
        rows[0].extend(["TaggedAddresses", "Meta"].map(str::to_owned));
    }
    rows.extend(nodes.iter().map(|node| {
        let short = node.id.split('-').next().unwrap_or_default();
        let id = if is_detailed { &node.id } else { short };
        let mut cells = row([&node.node, id, &node.address, &node.datacenter]);
        if is_detailed {
            let address = &node.address;
            let kinds = ["lan", "lan_ipv4", "wan", "wan_ipv4"];
            let tagged = kinds.map(|kind| format!("{kind}={address}")).join(", ");
            cells.extend([tagged, "consul-network-segment=".to_owned()]);
        }
        cells
    }));
    table(&rows)
}

/// `consul members`.
pub(super) fn members(words: &[String], beside: NodeId) -> Result<Command, String> {
    let flags = Flags::parse(words, &[], &["status"])?;
    let node = flags.node(beside)?;
    let wanted = flags.get("status").to_owned();
    let print = move |sent: &Request, result: CallResult| -> Printed {
        let response = body(sent, node, result)
            .map_err(|error| format!("Error retrieving members: {error}"))?;
        let mut members: Vec<Member> = read(&response.body)?;
        members.retain(|member| member.state().contains(&wanted));
        let mut rows = vec![row([
            "Node",
            "Address",
            "Status",
            "Type",
            "Build",
            "Protocol",
            "DC",
            "Partition",
            "Segment",
        ])];
        rows.extend(members.iter().map(|member| {
            let address = format!("{}:{}", member.addr, member.port);
            let name = &member.name;
            let status = member.state();
            row([
                name, &address, status, "server", "1.16.0", "2", "dc1", "default", "<all>",
            ])
        }));
        Ok(table(&rows))
    };
    Ok(Command::new(node, Request::get("/v1/agent/members"), print))
}

/// `consul operator raft list-peers`.
pub(super) fn operator(words: &[String], beside: NodeId) -> Result<Command, String> {
    // The words before are `raft list-peers`.
    let flags = Flags::parse(words.get(2..).unwrap_or_default(), &[], &[])?;
    let node = flags.node(beside)?;
    let request = Request::get("/v1/operator/raft/configuration").flag("stale", flags.has("stale"));
    let print = move |sent: &Request, result: CallResult| -> Printed {
        let response = body(sent, node, result).map_err(|error| {
            format!("Error getting peers: Failed to retrieve raft configuration: {error}")
        })?;
        let peers: Peers = read(&response.body)?;
        let mut rows = vec![row([
            "Node",
            "ID",
            "Address",
            "State",
            "Voter",
            "RaftProtocol",
        ])];
        rows.extend(peers.servers.iter().map(|peer| {
            let state = if peer.leader { "leader" } else { "follower" };
            let voter = peer.voter.to_string();
            let protocol = &peer.protocol_version;
            row([&peer.node, &peer.id, &peer.address, state, &voter, protocol])
        }));
        Ok(table(&rows))
    };
    Ok(Command::new(node, request, print))
}
