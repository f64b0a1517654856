//! The format `simple` (`printer_simple.go`).

use std::fmt::Write as _;

use crate::etcdctl::go::raw::hex;
use glassraft_base::etcd_api::{
    AlarmMember, AuthRoleGetResponse, Event, KeyValue, LeaseTimeToLiveResponse, Permission,
    PermissionType, Response, ResponseUnion, TxnResponse, prefix_range_end,
};

use super::fields::{alarm_name, event_type};
use super::{Printer, ResponseText, table};

impl Printer {
    pub(crate) fn simple(self, response: &Response, text: &ResponseText) -> String {
        match text {
            ResponseText::Text(text) | ResponseText::Always(text) => return text.clone(),
            ResponseText::Member(id, what) => {
                let cluster = response.header().map_or(0, |header| header.cluster_id);
                return format!("Member {id:16x} {what} cluster {cluster:16x}");
            }
            _ => {}
        }
        match (response, text) {
            (Response::Put(put), _) => self.pairs("OK\n".to_owned(), put.prev_kv.as_slice()),
            (Response::Range(range), _) => self.pairs(String::new(), &range.kvs),
            (Response::DeleteRange(delete), _) => {
                self.pairs(format!("{}\n", delete.deleted), &delete.prev_kvs)
            }
            (Response::Txn(txn), _) => self.txn(txn),
            (Response::LeaseGrant(lease), _) => {
                format!("lease {:016x} granted with TTL({}s)", lease.id, lease.ttl)
            }
            (Response::LeaseKeepAlive(lease), _) => {
                format!("lease {:016x} keepalived with TTL({})", lease.id, lease.ttl)
            }
            (Response::LeaseTimeToLive(lease), text) => {
                time_to_live(lease, matches!(text, ResponseText::LeaseWithKeys))
            }
            (Response::LeaseLeases(list), _) => {
                let ids = list
                    .leases
                    .iter()
                    .map(|lease| format!("{:016x}\n", lease.id));
                format!(
                    "found {} leases\n{}",
                    list.leases.len(),
                    ids.collect::<String>()
                )
            }
            (Response::MemberList(list), _) => {
                table::comma_separated(&table::member_rows(&list.members))
            }
            (Response::Alarm(alarms), _) => alarms.alarms.iter().map(alarm_line).collect(),
            (Response::AuthStatus(status), _) => format!(
                "Authentication Status: {}\nAuthRevision: {}",
                status.enabled, status.auth_revision
            ),
            (Response::RoleGet(role), ResponseText::Role(name)) => role_text(name, role),
            (Response::UserGet(user), ResponseText::User(name)) => {
                let roles = user.roles.iter().map(|role| format!(" {role}"));
                format!("User: {name}\nRoles:{}", roles.collect::<String>())
            }
            (Response::RoleList(list), _) => list.roles.join("\n"),
            (Response::UserList(list), _) => list.users.join("\n"),
            _ => String::new(),
        }
    }

    /// The events of a watch.
    pub(crate) fn events(self, events: &[Event]) -> String {
        let mut text = String::new();
        for event in events {
            let _ = writeln!(text, "{}", event_type(event));
            text = self.pairs(text, event.prev_kv.as_slice());
            text = self.pairs(text, event.kv.as_slice());
        }
        text
    }

    /// Appends keys and values, one a line.
    fn pairs(self, mut text: String, kvs: &[KeyValue]) -> String {
        for kv in kvs {
            let both = [(&kv.key, !self.value_only), (&kv.value, true)];
            for (bytes, _) in both.into_iter().filter(|(_, shown)| *shown) {
                if self.hex {
                    text.push_str(&hex(bytes));
                } else {
                    text.push_str(&String::from_utf8_lossy(bytes));
                }
                text.push('\n');
            }
        }
        text
    }

    fn txn(self, txn: &TxnResponse) -> String {
        let mut text = if txn.succeeded {
            "SUCCESS\n"
        } else {
            "FAILURE\n"
        }
        .to_owned();
        for response in &txn.responses {
            text.push('\n');
            text = match &response.response {
                Some(ResponseUnion::Range(range)) => self.pairs(text, &range.kvs),
                Some(ResponseUnion::Put(put)) => self.pairs(text + "OK\n", put.prev_kv.as_slice()),
                Some(ResponseUnion::DeleteRange(delete)) => {
                    self.pairs(format!("{text}{}\n", delete.deleted), &delete.prev_kvs)
                }
                // etcdctl cannot nest transactions.
                Some(ResponseUnion::Txn(_)) | None => text,
            };
        }
        text
    }
}

/// An alarm in the text format of protobuf: `memberID:1 alarm:NOSPACE `.
fn alarm_line(alarm: &AlarmMember) -> String {
    let member = match alarm.member_id {
        0 => String::new(),
        id => format!("memberID:{id} "),
    };
    match alarm_name(alarm.alarm) {
        "NONE" => format!("{member}\n"),
        name => format!("{member}alarm:{name} \n"),
    }
}

fn time_to_live(lease: &LeaseTimeToLiveResponse, with_keys: bool) -> String {
    let LeaseTimeToLiveResponse {
        id,
        ttl,
        granted_ttl,
        ..
    } = *lease;
    if granted_ttl == 0 && ttl == -1 {
        return format!("lease {id:016x} already expired");
    }
    let mut text = format!("lease {id:016x} granted with TTL({granted_ttl}s), remaining({ttl}s)");
    if with_keys {
        let keys: Vec<_> = lease
            .keys
            .iter()
            .map(|key| String::from_utf8_lossy(key))
            .collect();
        let _ = write!(text, ", attached keys([{}])", keys.join(" "));
    }
    text
}

/// A role with its read and write permissions.
fn role_text(name: &str, role: &AuthRoleGetResponse) -> String {
    let mut text = format!("Role {name}\n");
    for (heading, other) in [
        ("KV Read:\n", PermissionType::Write),
        ("KV Write:\n", PermissionType::Read),
    ] {
        text.push_str(heading);
        let allowed = role
            .perm
            .iter()
            .filter(|allowed| allowed.perm_type != other as i32);
        for permission in allowed {
            let _ = writeln!(text, "\t{}", range_text(permission));
        }
    }
    text
}

fn range_text(permission: &Permission) -> String {
    let key = String::from_utf8_lossy(&permission.key);
    if permission.range_end.is_empty() {
        return key.into_owned();
    }
    let mut text = match &permission.range_end[..] {
        b"\0" => format!("[{key}, <open ended>"),
        end => format!("[{key}, {})", String::from_utf8_lossy(end)),
    };
    if !key.is_empty() && prefix_range_end(&permission.key) == permission.range_end {
        let _ = write!(text, " (prefix {key})");
    }
    text
}

/// The text of `role revoke-permission`.
pub(crate) fn revoked_text(role: &str, key: &str, end: &str) -> String {
    match end {
        "" => format!("Permission of key {key} is revoked from role {role}"),
        "\0" => format!("Permission of range [{key}, <open ended> is revoked from role {role}"),
        end => format!("Permission of range [{key}, {end}) is revoked from role {role}"),
    }
}
