//! etcd's lock and election services (`etcdserver/api/v3lock`, `v3election`). They are clients of
//! their own member, and consist of these transactions (`client/v3/concurrency/mutex.go`,
//! `election.go`). No recorded call has to wait for a lock.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use serde_json::{Value, json};

/// Whether a path belongs to one of these services.
pub(crate) fn is_served(path: &str) -> bool {
    path.starts_with("/v3/lock/") || path.starts_with("/v3/election/")
}

/// Executes a service call. `call_member` sends a request to the member: a path and a body.
pub(crate) fn serve(
    path: &str,
    body: &str,
    call_member: &mut dyn FnMut(&str, &Value) -> Value,
) -> String {
    let body: Value = serde_json::from_str(body).expect("a recorded body is JSON");
    let result = match path {
        "/v3/lock/lock" => lock(&body, call_member),
        "/v3/lock/unlock" => header_or_error(&call_member(
            "/v3/kv/deleterange",
            &json!({"key": body["key"]}),
        )),
        "/v3/election/campaign" => campaign(&body, call_member),
        "/v3/election/leader" => leader(&body, call_member),
        "/v3/election/proclaim" => match body.get("leader") {
            Some(leader) => {
                let put = json!({"request_put": {
                    "key": leader["key"],
                    "value": body["value"],
                    "lease": leader["lease"],
                }});
                as_leader(leader, &put, call_member)
            }
            None => Err("\"leader\" field must be provided".to_owned()),
        },
        "/v3/election/resign" => {
            let leader = &body["leader"];
            let delete = json!({"request_delete_range": {"key": leader["key"]}});
            match as_leader(leader, &delete, call_member) {
                // Resigning without being the leader is no error.
                Err(error) if error == "election: not leader" => Ok(json!({})),
                response => response,
            }
        }
        _ => Err(format!("there is no {path}")),
    };
    let response = result.unwrap_or_else(|error| {
        // The service returns the message of its client's error, without the code.
        json!({"code": 2, "message": error})
    });
    response.to_string()
}

type ServiceResult = Result<Value, String>;

/// The header of a response, or its error.
fn header_or_error(response: &Value) -> ServiceResult {
    match response["message"].as_str() {
        Some(error) => Err(error.to_owned()),
        None => Ok(json!({"header": response["header"]})),
    }
}

/// The key for a lease under a name, and the range of all keys under that name.
fn keys(body: &Value) -> (Value, Value, Value) {
    let name = body["name"].as_str().expect("a name is given");
    let name = STANDARD.decode(name).expect("a name is base64");
    let lease = match &body["lease"] {
        Value::String(text) => text.parse().expect("a lease is a number"),
        number => number.as_u64().unwrap_or_default(),
    };
    let encode = |end: &str| json!(STANDARD.encode([&name, end.as_bytes()].concat()));
    let hex = format!("/{lease:x}");
    (encode(&hex), encode("/"), encode("0"))
}

/// Creates the key if it is missing, and reads the oldest key of the range.
fn create_key(
    body: &Value,
    value: &Value,
    call_member: &mut dyn FnMut(&str, &Value) -> Value,
) -> (Value, Value) {
    let (key, first, end) = keys(body);
    let owner = json!({"request_range": {
        "key": first,
        "range_end": end,
        "sort_target": "CREATE",
        "sort_order": "ASCEND",
        "limit": 1,
    }});
    let put = json!({"request_put": {"key": key, "value": value, "lease": body["lease"]}});
    let get = json!({"request_range": {"key": key}});
    let txn = json!({
        "compare": [{"key": key, "target": "CREATE", "create_revision": 0}],
        "success": [put, owner],
        "failure": [get, owner],
    });
    (key, call_member("/v3/kv/txn", &txn))
}

fn lock(body: &Value, call_member: &mut dyn FnMut(&str, &Value) -> Value) -> ServiceResult {
    let (key, response) = create_key(body, &json!(""), call_member);
    let mut result = header_or_error(&response)?;
    let first = &response["responses"][1]["response_range"]["kvs"][0];
    assert_eq!(first["key"], key, "the lock is free");
    result["key"] = key;
    Ok(result)
}

fn campaign(body: &Value, call_member: &mut dyn FnMut(&str, &Value) -> Value) -> ServiceResult {
    let (key, response) = create_key(body, &body["value"], call_member);
    let mut result = header_or_error(&response)?;
    let first = &response["responses"][1]["response_range"]["kvs"][0];
    assert_eq!(first["key"], key, "there is no other candidate");
    result["leader"] = json!({
        "name": body["name"],
        "key": key,
        "rev": first["create_revision"],
        "lease": body["lease"].to_string(),
    });
    Ok(result)
}

fn leader(body: &Value, call_member: &mut dyn FnMut(&str, &Value) -> Value) -> ServiceResult {
    let (_, first, end) = keys(body);
    let range = json!({
        "key": first,
        "range_end": end,
        "sort_target": "CREATE",
        "sort_order": "ASCEND",
        "limit": 1,
    });
    let response = call_member("/v3/kv/range", &range);
    let mut result = header_or_error(&response)?;
    match response["kvs"].get(0) {
        Some(kv) => result["kv"] = kv.clone(),
        None => return Err("election: no leader".to_owned()),
    }
    Ok(result)
}

/// Executes an operation if the key still belongs to the leader.
fn as_leader(
    leader: &Value,
    operation: &Value,
    call_member: &mut dyn FnMut(&str, &Value) -> Value,
) -> ServiceResult {
    let txn = json!({
        "compare": [{"key": leader["key"], "target": "CREATE", "create_revision": leader["rev"]}],
        "success": [operation],
    });
    let response = call_member("/v3/kv/txn", &txn);
    if response["succeeded"] == true {
        header_or_error(&response)
    } else {
        Err("election: not leader".to_owned())
    }
}
