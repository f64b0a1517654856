//! The one fact about an object that people ask for, such as the replicas of a deployment.

use serde_json::Value;

use crate::cut;
use crate::{Wording, wording};

use super::json::object;

/// The longest value of a ConfigMap that is shown whole.
const MAX_CHARS: usize = 40;

/// The main fact about an object, such as `5 replicas` for a deployment; `None` for kinds without one.
#[must_use]
pub fn fact(value: &[u8]) -> Option<Wording> {
    let object = object(value)?;
    let text = |path: &str| object.pointer(path).and_then(Value::as_str);
    let number = |path: &str| object.pointer(path).and_then(Value::as_i64);
    match object["kind"].as_str()? {
        "Deployment" | "ReplicaSet" | "StatefulSet" | "ReplicationController" => {
            Some(match number("/spec/replicas")? {
                1 => wording!("1 replica"),
                count => wording!("{count} replicas", count = count),
            })
        }
        "ConfigMap" => {
            let (name, first) = object.get("data")?.as_object()?.iter().next()?;
            Some(format!("{name} = {}", beginning(first.as_str()?)).into())
        }
        "Pod" => {
            let phase = text("/status/phase")?;
            Some(match text("/spec/nodeName") {
                Some(node) => wording!("{name} on {node}", name = phase, node = node),
                None => phase.into(),
            })
        }
        "Lease" => {
            text("/spec/holderIdentity").map(|holder| wording!("held by {holder}", holder = holder))
        }
        "Namespace" => text("/status/phase").map(Wording::from),
        _ => None,
    }
}

/// The beginning of the first line. The value can be a whole file.
fn beginning(value: &str) -> String {
    let line = value.lines().next().unwrap_or_default();
    let start = cut(line, MAX_CHARS).unwrap_or(line);
    if start.len() < value.trim_end().len() {
        format!("{start}…")
    } else {
        start.to_owned()
    }
}
