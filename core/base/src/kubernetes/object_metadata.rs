//! What names an object, and who has written it.

use serde::Deserialize;

use super::envelope::Stored;
use super::wire::{Raw, field, fields};

/// Fields of `ObjectMeta`, which every object has as its field 1, and of the entries in `managedFields`.
const METADATA: u32 = 1;
const NAME: u32 = 1;
const NAMESPACE: u32 = 3;
const OWNER_REFERENCES: u32 = 13;
const MANAGED_FIELDS: u32 = 17;
const MANAGER: u32 = 1;

/// What names an object.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Head {
    /// The kind of the object, such as `Deployment`.
    pub kind: String,
    /// The namespace; empty for an object of the whole cluster.
    pub namespace: String,
    pub name: String,
    pub writer: Writer,
    /// Whether the object belongs to another one, as a pod belongs to a deployment.
    pub is_owned: bool,
}

/// For whom an object was written.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Writer {
    /// Kubernetes has written the object for itself.
    Kubernetes,
    /// A user has written the object, or the one that it belongs to.
    User,
}

impl Head {
    /// Reads the value of a key. `None` if it is no object of Kubernetes.
    #[must_use]
    pub fn read(key: &[u8], value: &[u8]) -> Option<Self> {
        let mut head = Self::of(value)?;
        // Some objects of Kubernetes itself are named only by their key.
        if head.name.is_empty() {
            let end = key.rsplit(|byte| *byte == b'/').next()?;
            head.name = String::from_utf8_lossy(end).into_owned();
        }
        Some(head)
    }

    fn of(value: &[u8]) -> Option<Self> {
        let (kind, message) = match Stored::read(value)? {
            Stored::Protobuf { kind, message, .. } => (kind, message),
            Stored::Json(json) => return read_json(json),
        };
        let metadata = field(message, METADATA)?.bytes()?;
        let text = |bytes, number| field(bytes, number).and_then(Raw::text);
        let parts = fields(metadata).filter(|(number, _)| *number == MANAGED_FIELDS);
        let managers = parts.filter_map(|(_, entry)| text(entry.bytes()?, MANAGER));
        let namespace = text(metadata, NAMESPACE).unwrap_or_default();
        let is_owned = field(metadata, OWNER_REFERENCES).is_some();
        Some(Self {
            kind: kind.to_owned(),
            namespace: namespace.to_owned(),
            name: text(metadata, NAME).unwrap_or_default().to_owned(),
            writer: writer(namespace, is_owned, managers),
            is_owned,
        })
    }
}

/// Decides for whom an object was written. Outside the `kube-` namespaces, an owned object counts as a user's, because controllers
/// write it on a user's behalf, like the pods of a deployment. Kubernetes' events about such objects do not count, because they would
/// drown out the objects themselves.
fn writer<'a>(namespace: &str, is_owned: bool, managers: impl Iterator<Item = &'a str>) -> Writer {
    let mut managers = managers.filter(|manager| !is_component(manager));
    if !namespace.starts_with("kube-") && (is_owned || managers.next().is_some()) {
        Writer::User
    } else {
        Writer::Kubernetes
    }
}

/// Whether a manager of fields is a part of Kubernetes.
pub(super) fn is_component(manager: &str) -> bool {
    COMPONENTS.iter().any(|name| manager.starts_with(name))
}

/// How the names of Kubernetes' own programs begin, also in distributions that have them in one program.
const COMPONENTS: [&str; 10] = [
    "kube-",
    "clusterrole-aggregation-controller",
    "service-cidr-controller",
    "kubeadm",
    "cloud-controller-manager",
    "kubelet",
    "kubernetes-",
    "api-priority-and-fairness",
    "k3s",
    "k0s",
];

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct JsonObject {
    kind: String,
    #[serde(rename = "apiVersion")]
    _api_version: String,
    metadata: Metadata,
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct Metadata {
    name: String,
    #[serde(default)]
    namespace: String,
    #[serde(default)]
    owner_references: Vec<serde::de::IgnoredAny>,
    #[serde(default)]
    managed_fields: Vec<ManagedFields>,
}

#[derive(Deserialize)]
struct ManagedFields {
    #[serde(default)]
    manager: String,
}

fn read_json(json: &[u8]) -> Option<Head> {
    let JsonObject { kind, metadata, .. } = serde_json::from_slice(json).ok()?;
    let managers = metadata.managed_fields.iter().map(|entry| &*entry.manager);
    let is_owned = !metadata.owner_references.is_empty();
    Some(Head {
        kind,
        writer: writer(&metadata.namespace, is_owned, managers),
        is_owned,
        namespace: metadata.namespace,
        name: metadata.name,
    })
}
