//! The JSON of responses about leases. etcdctl prints structures of Go's client, in which the
//! fields of the header are not nested (`client/v3/lease.go`).

use base64::engine::Engine as _;
use base64::engine::general_purpose::STANDARD;
use serde_json::{Map, Value, json};

use glassraft_base::etcd_api::{Response, go_json};

/// The JSON object of a response about leases; `None` for any other response.
pub(crate) fn object(response: &Response) -> Option<Map<String, Value>> {
    let fields = match response {
        Response::LeaseGrant(lease) => {
            json!({"ID": lease.id, "TTL": lease.ttl, "Error": lease.error})
        }
        Response::LeaseKeepAlive(lease) => json!({"ID": lease.id, "TTL": lease.ttl}),
        Response::LeaseTimeToLive(lease) => {
            let keys: Vec<_> = lease.keys.iter().map(|key| STANDARD.encode(key)).collect();
            json!({
                "id": lease.id,
                "ttl": lease.ttl,
                "granted-ttl": lease.granted_ttl,
                "keys": if keys.is_empty() { Value::Null } else { keys.into() },
            })
        }
        Response::LeaseLeases(list) => {
            let leases = list.leases.iter().map(|lease| json!({"id": lease.id}));
            json!({"leases": leases.collect::<Value>()})
        }
        _ => return None,
    };
    let mut object = response.header().map_or_else(Map::new, go_json::header);
    if let Value::Object(fields) = fields {
        object.extend(fields);
    }
    Some(object)
}
