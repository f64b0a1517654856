//! The objects of Kubernetes, which kube-apiserver stores in etcd.
//!
//! [`glassraft_base::kubernetes`] explains the design.

pub use glassraft_base::kubernetes::{
    DEFAULT_NAMESPACE, Head, ObjectWrite, Writer, command, deleted_key, fact, is_background,
    is_by_controller, is_own_key, name_of, object, outline, printed,
};
