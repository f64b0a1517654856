//! Infers the `kubectl` command that has written an object.

use serde_json::Value;

use super::json::object;
use super::object_metadata::is_component;

/// The command of kubectl that has written an object: `kubectl scale deployment web --replicas=5`. `previous` is the
/// value that it has replaced. `None` if another program has written it.
#[must_use]
pub fn command(value: &[u8], previous: Option<&[u8]>) -> Option<String> {
    let previous = previous.and_then(object);
    let object = object(value)?;
    let verb = verb(&object, previous.as_ref())?;
    let kind = object["kind"].as_str()?.to_lowercase();
    let name = object.pointer("/metadata/name")?.as_str()?;
    // An ellipsis stands for what the object does not tell.
    Some(match (verb, &*kind) {
        ("scale", _) => {
            let replicas = object.pointer("/spec/replicas")?;
            format!("kubectl scale {kind} {name} --replicas={replicas}")
        }
        ("edit", _) | ("create", "namespace" | "serviceaccount") => {
            format!("kubectl {verb} {kind} {name}")
        }
        ("create", kind) if CREATED.contains(&kind) => format!("kubectl create {kind} {name} …"),
        ("label" | "annotate" | "patch" | "taint", _) => format!("kubectl {verb} {kind} {name} …"),
        ("run", _) => format!("kubectl run {name} …"),
        _ => format!("kubectl {verb} …"),
    })
}

/// What kubectl prints when a command has succeeded, such as `scaled`; `None` for an unknown command.
#[must_use]
pub fn printed(command: &str) -> Option<&'static str> {
    Some(match command.split(' ').nth(1)? {
        "annotate" => "annotated",
        "create" | "run" => "created",
        "edit" => "edited",
        "label" => "labeled",
        "patch" => "patched",
        "replace" => "replaced",
        "scale" => "scaled",
        "taint" => "tainted",
        _ => return None,
    })
}

/// Whether a value was written by a controller, not by a user. `previous` is the value that it has replaced.
#[must_use]
pub fn is_by_controller(value: &[u8], previous: Option<&[u8]>) -> bool {
    let previous = previous.and_then(object);
    let Some(object) = object(value).filter(|object| managers(object).is_some()) else {
        return false;
    };
    let last = last_manager(&object, previous.as_ref());
    last.is_none_or(|last| last["manager"].as_str().is_some_and(is_component))
}

/// The kinds that `kubectl create` makes by their names. Others come from a file.
const CREATED: [&str; 9] = [
    "clusterrole",
    "clusterrolebinding",
    "configmap",
    "cronjob",
    "deployment",
    "ingress",
    "job",
    "role",
    "rolebinding",
];

/// The verb of the kubectl command that last wrote an object. It comes from `managedFields`, which names either the command or the
/// subresource that was written.
fn verb<'a>(object: &'a Value, previous: Option<&Value>) -> Option<&'a str> {
    let last = last_manager(object, previous)?;
    let command = last["manager"]
        .as_str()?
        .strip_prefix("kubectl")?
        .trim_start_matches('-');
    Some(match (command, last["subresource"].as_str()) {
        ("", Some(part)) => part,
        // `kubectl apply`, with `--server-side` or without.
        ("" | "client-side-apply", _) => "apply",
        (verb, _) => verb,
    })
}

fn managers(object: &Value) -> Option<&Vec<Value>> {
    object.pointer("/metadata/managedFields")?.as_array()
}

/// The entry of `managedFields` for the latest write: one that `previous` lacks, or else one whose manager has written again.
fn last_manager<'a>(object: &'a Value, previous: Option<&Value>) -> Option<&'a Value> {
    let now = managers(object)?;
    let Some(before) = previous.and_then(managers) else {
        return now.last();
    };
    let is_same =
        |a: &Value, b: &Value, fields: &[&str]| fields.iter().all(|field| a[field] == b[field]);
    let differs = |fields: &'static [&'static str]| {
        now.iter()
            .find(|entry| !before.iter().any(|known| is_same(entry, known, fields)))
    };
    let replicas = |version: &Value| version.pointer("/spec/replicas").cloned();
    let is_scaled = replicas(object) != previous.and_then(replicas);
    let again = || {
        let mut scaled = now.iter().filter(|entry| entry["subresource"] == "scale");
        if is_scaled { scaled.next() } else { None }
    };
    differs(&["manager", "subresource"])
        .or_else(|| differs(&["manager", "subresource", "time"]))
        // Kubernetes records no time for writes to `scale`, so only a changed number of replicas reveals another one.
        .or_else(again)
}
