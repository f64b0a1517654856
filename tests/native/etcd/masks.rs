//! The parts of the recordings that are not compared, each with the reason.

use serde_json::Value;

/// The treatment of a call that is not compared.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Exclusion {
    /// The call is made, because later calls depend on it.
    Ignored,
    /// The call is not made.
    Skipped,
}

/// Calls that are not compared, with the reasons.
const EXCLUDED: &[(&str, Exclusion, &str)] = &[
    (
        "bad-json",
        Exclusion::Ignored,
        "the message comes from Go's JSON parser",
    ),
    (
        "range-after-heal",
        Exclusion::Ignored,
        "it depends on the election whether the write that has timed out is applied later",
    ),
    ("lease-ttl-after-heal", Exclusion::Ignored, "the same"),
    (
        "bad-base64",
        Exclusion::Ignored,
        "the message comes from Go's JSON parser",
    ),
    (
        "watch-bad-json",
        Exclusion::Skipped,
        "the message comes from Go's JSON parser",
    ),
    (
        "watch-unknown-request",
        Exclusion::Skipped,
        "etcd sent no response before the recorder's timeout",
    ),
    (
        "get-method",
        Exclusion::Skipped,
        "HTTP methods are not simulated",
    ),
    (
        "unknown-path",
        Exclusion::Skipped,
        "HTTP error pages are not simulated",
    ),
    (
        "v3alpha",
        Exclusion::Skipped,
        "HTTP error pages are not simulated",
    ),
    ("version", Exclusion::Skipped, "not part of the gRPC API"),
    ("health", Exclusion::Skipped, "not part of the gRPC API"),
    (
        "health-nospace",
        Exclusion::Skipped,
        "not part of the gRPC API",
    ),
    (
        "health-no-leader",
        Exclusion::Skipped,
        "not part of the gRPC API",
    ),
    (
        "huge-request",
        Exclusion::Skipped,
        "the limit belongs to the gateway's own connection",
    ),
    (
        "put-require-leader-header",
        Exclusion::Skipped,
        "HTTP headers are not simulated",
    ),
    (
        "watch-require-leader-no-leader",
        Exclusion::Skipped,
        "HTTP headers are not simulated",
    ),
];

/// The treatment of a call, or `None` if the call is compared.
pub(crate) fn exclusion(name: &str) -> Option<Exclusion> {
    let mut excluded = EXCLUDED.iter();
    let of_name = excluded.find(|(known, ..)| *known == name);
    of_name.map(|(_, kind, _)| *kind)
}

/// Fields whose values differ between clusters, or depend on the number of Raft messages.
const MASKED: &[&str] = &[
    "cluster_id",
    "member_id",
    "raft_term",
    "raftIndex",
    "raftTerm",
    "raftAppliedIndex",
    "dbSize",
    "dbSizeInUse",
    "dbSizeQuota",
    // Some seconds after its start, etcd raises it from 3.5.0.
    "storageVersion",
    "hash",
    "token",
];

/// Removes the parts that are not compared.
pub(crate) fn mask(value: &mut Value) {
    match value {
        Value::Object(object) => {
            object.retain(|name, _| !MASKED.contains(&name.as_str()));
            // The remaining TTL depends on the time of the call.
            let is_lease = object.contains_key("grantedTTL");
            if is_lease && let Some(left) = object.get_mut("TTL") {
                *left = Value::Null;
            }
            // Etcd returns the keys in random order.
            if is_lease && let Some(Value::Array(keys)) = object.get_mut("keys") {
                keys.sort_by_key(Value::to_string);
            }
            // Members are ordered by ID, and the IDs differ.
            if let Some(Value::Array(members)) = object.get_mut("members") {
                members.sort_by_key(|member| member["ID"].to_string());
            }
            object.values_mut().for_each(mask);
        }
        Value::Array(list) => list.iter_mut().for_each(mask),
        _ => {}
    }
}
