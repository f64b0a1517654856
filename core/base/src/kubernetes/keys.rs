//! The keys that kube-apiserver uses.

use super::object_metadata::{Head, Writer};

/// The prefix of all objects' keys, unless kube-apiserver was started with another `--etcd-prefix`.
const PREFIX: &[u8] = b"/registry/";

/// The key through which several kube-apiservers agree on the next compaction (kubernetes/apiserver,
/// `pkg/storage/etcd3/compact.go`).
const COMPACTION: &[u8] = b"compact_rev_key";

/// The key of the namespace that every cluster has.
pub const DEFAULT_NAMESPACE: &[u8] = b"/registry/namespaces/default";

/// Whether only kube-apiserver uses a key.
#[must_use]
pub fn is_own_key(key: &[u8]) -> bool {
    key.starts_with(PREFIX) || key == COMPACTION
}

/// The name of an object by its key: `web`. A prefix of several keys has none.
#[must_use]
pub fn name_of(key: &[u8]) -> Option<&str> {
    let path = key.strip_prefix(PREFIX)?;
    let name = path.rsplit(|byte| *byte == b'/').next()?;
    str::from_utf8(name).ok().filter(|name| !name.is_empty())
}

/// Whether Kubernetes has written a value for itself.
#[must_use]
pub fn is_background(key: &[u8], value: &[u8]) -> bool {
    is_own_key(key) && Head::read(key, value).is_none_or(|head| head.writer == Writer::Kubernetes)
}
