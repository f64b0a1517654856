//! Objects of Kubernetes, as kube-apiserver keeps them in etcd.
//!
//! A key is `/registry/deployments/default/web`, and its value the object: in protobuf, or in JSON if its type was
//! added to Kubernetes later. [`Head`] is what names it, which is cheap to read; [`object()`] has all fields.

mod command;
mod envelope;
mod fact;
mod json;
mod keys;
mod object_metadata;
mod outline;
mod schema;
mod wire;
mod write;

pub use command::{command, is_by_controller, printed};
pub use fact::fact;
pub use json::object;
pub use keys::{DEFAULT_NAMESPACE, is_background, is_own_key, name_of};
pub use object_metadata::{Head, Writer};
pub use outline::outline;
pub use write::{ObjectWrite, deleted_key};
