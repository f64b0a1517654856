//! Messages, entries, requests and responses as text.

use std::fmt::Write as _;

use crate::systems::message_name;
use glassraft_base::etcd_api::{KeyValue, Operation, Request, Response, Version, gateway};
use glassraft_base::{Configuration, NodeId};
use glassraft_world::raft_log::LogEntry;
use glassraft_world::{LeaseDeadline, Packet};

use super::escape::{call_text, escape_bytes};

/// Appends ` name=value` for each value that is not 0.
pub(super) fn push_nonzero<const N: usize>(text: &mut String, fields: [(&str, i64); N]) {
    for (name, value) in fields {
        if value != 0 {
            let _ = write!(text, " {name}={value}");
        }
    }
}

/// The names with commas in between.
pub(super) fn node_names(nodes: &[NodeId]) -> String {
    let names: Vec<String> = nodes.iter().map(NodeId::to_string).collect();
    names.join(",")
}

pub(super) fn node_or_dash(node: Option<NodeId>) -> String {
    node.map_or("-".to_owned(), |node| node.to_string())
}

/// A configuration, as `voters=… outgoing=… learners=…`.
#[must_use]
pub fn configuration_text(configuration: &Configuration) -> String {
    let mut text = format!("voters={}", node_names(&configuration.voters));
    for (name, nodes) in [
        ("outgoing", &configuration.outgoing),
        ("learners", &configuration.learners),
    ] {
        if !nodes.is_empty() {
            let _ = write!(text, " {name}={}", node_names(nodes));
        }
    }
    text
}

/// A message, as `kind from>to name=value …`.
#[must_use]
pub fn packet_text(packet: &Packet) -> String {
    let Packet {
        from,
        to,
        term,
        index,
        log_term,
        commit,
        entries,
        reject,
        ..
    } = *packet;
    let mut text = format!("{} {from}>{to}", message_name(packet));
    push_nonzero(
        &mut text,
        [
            ("term", term.into()),
            ("index", index.into()),
            ("log-term", log_term.into()),
            ("commit", commit.into()),
            ("entries", entries.into()),
            ("reject", reject.into()),
        ],
    );
    text
}

/// A deadline, as `lease=… ttl=… expires=…`, or `lease=… gone`.
pub(super) fn deadline_text(deadline: &LeaseDeadline) -> String {
    let LeaseDeadline {
        lease,
        ttl_s,
        expires_at,
    } = deadline;
    match expires_at {
        Some(at) => format!("lease={lease:x} ttl={ttl_s} expires={at}"),
        None => format!("lease={lease:x} gone"),
    }
}

/// An entry of the log, as `index/term:text`.
pub(super) fn entry_with_position(entry: &LogEntry) -> String {
    format!("{}/{}:{}", entry.index(), entry.term(), entry_text(entry))
}

/// The request in an entry of the log.
#[must_use]
pub fn entry_text(entry: &LogEntry) -> String {
    if let Some(command) = entry.as_command() {
        return escape_bytes(command.as_bytes());
    }
    if entry.is_conf_change() {
        return "members".to_owned();
    }
    let Some(request) = entry.request() else {
        return "empty".to_owned();
    };
    match &request.operation {
        Some(Operation::Put(put)) => format!("put:{}", escape_bytes(&put.key)),
        Some(Operation::DeleteRange(delete)) => format!("delete:{}", escape_bytes(&delete.key)),
        Some(Operation::Attributes(attributes)) => format!("attributes:{:x}", attributes.member_id),
        Some(operation) => {
            let (name, message) = gateway::operation_json(operation);
            call_text(name, &message)
        }
        None => "unknown".to_owned(),
    }
}

pub(super) fn version_text(version: &Version) -> String {
    change_text(&version.kv, version.deleted)
}

/// A change of a key, as `put:key=value …` or `delete:key …`.
pub(super) fn change_text(kv: &KeyValue, is_delete: bool) -> String {
    let key = escape_bytes(&kv.key);
    if is_delete {
        return format!("delete:{key} mod={}", kv.mod_revision);
    }
    format!(
        "put:{key}={} mod={} create={} version={}",
        escape_bytes(&kv.value),
        kv.mod_revision,
        kv.create_revision,
        kv.version
    )
}

/// A client's request, as `name:key …`, or `name:{…}` with the message as JSON.
pub(super) fn request_text(request: &Request) -> String {
    match request {
        Request::Range(range) => {
            let consistency = if range.serializable { "s" } else { "l" };
            let key = escape_bytes(&range.key);
            let mut text = format!("range:{key} consistency={consistency}");
            push_range_end(&mut text, &range.range_end);
            push_nonzero(
                &mut text,
                [
                    ("limit", range.limit),
                    ("revision", range.revision),
                    ("sort_order", range.sort_order.into()),
                    ("sort_target", range.sort_target.into()),
                    ("keys_only", range.keys_only.into()),
                    ("count_only", range.count_only.into()),
                    ("min_mod_revision", range.min_mod_revision),
                    ("max_mod_revision", range.max_mod_revision),
                    ("min_create_revision", range.min_create_revision),
                    ("max_create_revision", range.max_create_revision),
                ],
            );
            text
        }
        Request::Put(put) => {
            let key = escape_bytes(&put.key);
            let value = escape_bytes(&put.value);
            let mut text = format!("put:{key}={value}");
            push_nonzero(
                &mut text,
                [
                    ("lease", put.lease),
                    ("prev_kv", put.prev_kv.into()),
                    ("ignore_value", put.ignore_value.into()),
                    ("ignore_lease", put.ignore_lease.into()),
                ],
            );
            text
        }
        Request::DeleteRange(delete) => {
            let mut text = format!("delete:{}", escape_bytes(&delete.key));
            push_range_end(&mut text, &delete.range_end);
            push_nonzero(&mut text, [("prev_kv", delete.prev_kv.into())]);
            text
        }
        Request::MemberAdd(add) => {
            let urls = escape_bytes(add.peer_urls.join(",").as_bytes());
            let mut text = format!("member-add:{urls}");
            push_nonzero(&mut text, [("learner", add.is_learner.into())]);
            text
        }
        Request::MemberRemove(remove) => format!("member-remove:{:x}", remove.id),
        Request::MemberUpdate(update) => {
            let urls = escape_bytes(update.peer_urls.join(",").as_bytes());
            format!("member-update:{:x}={urls}", update.id)
        }
        Request::MemberPromote(promote) => format!("member-promote:{:x}", promote.id),
        Request::MemberList(_) => request.label().to_owned(),
        _ => call_text(request.label(), &gateway::request_json(request)),
    }
}

pub(super) fn push_range_end(text: &mut String, end: &[u8]) {
    if !end.is_empty() {
        let _ = write!(text, " end={}", escape_bytes(end));
    }
}

/// A response, as its revision and the number of keys, or `name:{…}` with the message as JSON.
pub(super) fn response_text(response: &Response) -> String {
    let revision = response.header().map_or(0, |header| header.revision);
    let keys = match response {
        Response::MemberAdd(added) => return format!("members={}", added.members.len()),
        Response::MemberRemove(list)
        | Response::MemberUpdate(list)
        | Response::MemberPromote(list)
        | Response::MemberList(list) => return format!("members={}", list.members.len()),
        Response::Range(range) => range.count,
        Response::Put(_) => 1,
        Response::DeleteRange(delete) => delete.deleted,
        _ => {
            let (name, json) = gateway::response_body_json(response);
            return format!("revision={revision} {}", call_text(name, &json));
        }
    };
    format!("revision={revision} keys={keys}")
}

#[cfg(test)]
mod tests {
    use super::{request_text, response_text};
    use glassraft_base::etcd_api::{
        AuthUserAddRequest, LeaseGrantResponse, Request, Response, ResponseHeader,
    };

    #[test]
    fn a_call_says_what_is_in_it() {
        let add = Request::UserAdd(AuthUserAddRequest {
            name: "Zoë B".to_owned(),
            ..AuthUserAddRequest::default()
        });
        assert_eq!(request_text(&add), r#"user-add:{"name":"Zo\u00eb\u0020B"}"#);
        let granted = Response::LeaseGrant(LeaseGrantResponse {
            header: Some(ResponseHeader {
                revision: 7,
                ..ResponseHeader::default()
            }),
            ttl: 60,
            ..LeaseGrantResponse::default()
        });
        assert_eq!(
            response_text(&granted),
            r#"revision=7 lease-grant:{"TTL":"60"}"#
        );
    }
}
