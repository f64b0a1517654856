//! The format `fields` (`printer_fields.go`).

use std::fmt::{Display, Write as _};

use crate::etcdctl::go::strconv::quote;
use glassraft_base::etcd_api::{
    AlarmType, DeleteRangeResponse, Event, EventType, KeyValue, MemberInfo, PermissionType,
    PutResponse, RangeResponse, Response, ResponseHeader, ResponseUnion, WatchResponse,
};

/// Appends a line such as `"Name" : value`.
pub(crate) fn field(text: &mut String, name: &str, value: impl Display) {
    let _ = writeln!(text, "\"{name}\" : {value}");
}

/// Appends a header. The revision is left out where etcd does not fill it in.
pub(crate) fn header(text: &mut String, header: Option<&ResponseHeader>, hex: bool) {
    let header = header.cloned().unwrap_or_default();
    id_field(text, "ClusterID", header.cluster_id, hex);
    id_field(text, "MemberID", header.member_id, hex);
    if header.revision > 0 {
        field(text, "Revision", header.revision);
    }
    field(text, "RaftTerm", header.raft_term);
}

/// Appends the ID of a member or a cluster.
fn id_field(text: &mut String, name: &str, id: u64, hex: bool) {
    if hex {
        field(text, name, format_args!("{id:x}"));
    } else {
        field(text, name, id);
    }
}

/// Appends the ID of a lease.
fn lease_field(text: &mut String, name: &str, id: i64, hex: bool) {
    if hex {
        field(text, name, format_args!("{id:016x}"));
    } else {
        field(text, name, id);
    }
}

/// A response in the format `fields`; `None` if etcdctl does not support the format for this response.
pub(crate) fn response(response: &Response, hex: bool) -> Option<String> {
    let mut text = String::new();
    match response {
        Response::Range(range) => fields_range(&mut text, range, hex),
        Response::Put(put) => fields_put(&mut text, put, hex),
        Response::DeleteRange(delete) => fields_delete(&mut text, delete, hex),
        Response::MemberAdd(_)
        | Response::MemberRemove(_)
        | Response::MemberUpdate(_)
        | Response::MemberPromote(_)
        | Response::MoveLeader(_)
        | Response::UserGet(_)
        | Response::UserList(_)
        | Response::AuthStatus(_) => return None,
        _ => {
            header(&mut text, response.header(), hex);
            fields_more(&mut text, response, hex);
        }
    }
    Some(text)
}

/// The events of a watch.
pub(crate) fn watch(response: &WatchResponse, hex: bool) -> String {
    let mut text = String::new();
    header(&mut text, response.header.as_ref(), hex);
    for event in &response.events {
        field(&mut text, "Type", event_type(event));
        if let Some(kv) = &event.prev_kv {
            pair(&mut text, "Prev", kv, hex);
        }
        pair(&mut text, "", &event.kv.clone().unwrap_or_default(), hex);
    }
    text
}

/// Appends the fields after the header.
fn fields_more(text: &mut String, response: &Response, hex: bool) {
    match response {
        Response::Txn(txn) => {
            field(text, "Succeeded", txn.succeeded);
            for operation in &txn.responses {
                match &operation.response {
                    Some(ResponseUnion::Range(range)) => fields_range(text, range, hex),
                    Some(ResponseUnion::Put(put)) => fields_put(text, put, hex),
                    Some(ResponseUnion::DeleteRange(delete)) => fields_delete(text, delete, hex),
                    Some(ResponseUnion::Txn(_)) | None => {}
                }
            }
        }
        Response::LeaseGrant(lease) => id_and_ttl(text, lease.id, lease.ttl, hex),
        Response::LeaseKeepAlive(lease) => id_and_ttl(text, lease.id, lease.ttl, hex),
        Response::LeaseTimeToLive(lease) => {
            id_and_ttl(text, lease.id, lease.ttl, hex);
            field(text, "GrantedTTL", lease.granted_ttl);
            for key in &lease.keys {
                field(text, "Key", quote(key));
            }
        }
        Response::LeaseLeases(list) => {
            for lease in &list.leases {
                lease_field(text, "ID", lease.id, hex);
            }
        }
        Response::MemberList(list) => fields_members(text, &list.members, hex),
        Response::Alarm(alarms) => {
            for alarm in &alarms.alarms {
                id_field(text, "MemberID", alarm.member_id, hex);
                field(text, "AlarmType", alarm_name(alarm.alarm));
                text.push('\n');
            }
        }
        Response::RoleGet(role) => {
            for permission in &role.perm {
                let kinds = [
                    PermissionType::Write as i32,
                    PermissionType::ReadWrite as i32,
                ];
                let place = kinds.iter().position(|kind| *kind == permission.perm_type);
                let kind = ["READ", "WRITE", "READWRITE"][place.map_or(0, |place| place + 1)];
                field(text, "PermType", format_args!(" {kind}"));
                field(text, "Key", quote(&permission.key));
                field(text, "RangeEnd", quote(&permission.range_end));
            }
        }
        Response::RoleList(list) => {
            let roles = list
                .roles
                .iter()
                .map(|role| format!(" {}", quote(role.as_bytes())));
            let _ = writeln!(text, "\"Roles\" :{}", roles.collect::<String>());
        }
        _ => {}
    }
}

fn id_and_ttl(text: &mut String, id: i64, ttl: i64, hex: bool) {
    lease_field(text, "ID", id, hex);
    field(text, "TTL", ttl);
}

fn fields_range(text: &mut String, range: &RangeResponse, hex: bool) {
    header(text, range.header.as_ref(), hex);
    for kv in &range.kvs {
        pair(text, "", kv, hex);
    }
    field(text, "More", range.more);
    field(text, "Count", range.count);
}

fn fields_put(text: &mut String, put: &PutResponse, hex: bool) {
    header(text, put.header.as_ref(), hex);
    if let Some(kv) = &put.prev_kv {
        pair(text, "Prev", kv, hex);
    }
}

fn fields_delete(text: &mut String, delete: &DeleteRangeResponse, hex: bool) {
    header(text, delete.header.as_ref(), hex);
    field(text, "Deleted", delete.deleted);
    for kv in &delete.prev_kvs {
        pair(text, "Prev", kv, hex);
    }
}

/// Appends a key-value pair.
fn pair(text: &mut String, prefix: &str, kv: &KeyValue, hex: bool) {
    field(text, &format!("{prefix}Key"), quote(&kv.key));
    for (name, value) in [
        ("CreateRevision", kv.create_revision),
        ("ModRevision", kv.mod_revision),
        ("Version", kv.version),
    ] {
        field(text, &format!("{prefix}{name}"), value);
    }
    field(text, &format!("{prefix}Value"), quote(&kv.value));
    lease_field(text, &format!("{prefix}Lease"), kv.lease, hex);
}

fn fields_members(text: &mut String, members: &[MemberInfo], hex: bool) {
    for member in members {
        id_field(text, "ID", member.id, hex);
        field(text, "Name", quote(member.name.as_bytes()));
        for (name, urls) in [
            ("PeerURL", &member.peer_urls),
            ("ClientURL", &member.client_urls),
        ] {
            for url in urls {
                field(text, name, quote(url.as_bytes()));
            }
        }
        field(text, "IsLearner", member.is_learner);
        text.push('\n');
    }
}

/// `PUT` or `DELETE`.
pub(crate) fn event_type(event: &Event) -> &'static str {
    if event.r#type == EventType::Delete as i32 {
        "DELETE"
    } else {
        "PUT"
    }
}

pub(crate) fn alarm_name(alarm: i32) -> &'static str {
    let known = [
        (AlarmType::NoSpace, "NOSPACE"),
        (AlarmType::Corrupt, "CORRUPT"),
    ];
    let found = known.iter().find(|(kind, _)| *kind as i32 == alarm);
    found.map_or("NONE", |(_, name)| name)
}
