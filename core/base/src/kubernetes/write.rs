//! How kube-apiserver writes an object.

use std::fmt;

use bytes::Bytes;

use crate::etcd_api::{CompareTarget, RequestUnion, TargetUnion, TxnRequest};

use super::keys::is_own_key;
use super::object_metadata::Head;

/// An object of Kubernetes that is written if it has not changed since it was read.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ObjectWrite {
    pub key: Bytes,
    /// The new value.
    pub value: Bytes,
    /// What names the object.
    pub head: Head,
    /// The revision at which the object was read; 0 if it must not exist yet.
    pub revision: i64,
}

/// `create Deployment web`, or `update Deployment web, if it is still at revision 210`.
impl fmt::Display for ObjectWrite {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Head { kind, name, .. } = &self.head;
        write!(f, "{} {kind} {name}", self.verb())?;
        match self.revision {
            0 => Ok(()),
            revision => write!(f, ", if it is still at revision {revision}"),
        }
    }
}

/// The key that kube-apiserver deletes by a transaction, if the object has not changed since it was read.
#[must_use]
pub fn deleted_key(txn: &TxnRequest) -> Option<&Bytes> {
    let ([compare], [operation]) = (&txn.compare[..], &txn.success[..]) else {
        return None;
    };
    match operation.request.as_ref()? {
        RequestUnion::DeleteRange(delete)
            if delete.key == compare.key && is_own_key(&delete.key) =>
        {
            Some(&delete.key)
        }
        _ => None,
    }
}

impl ObjectWrite {
    /// What the write does to the object: `create`, `renew` or `update`.
    #[must_use]
    pub fn verb(&self) -> &'static str {
        match (self.revision, &*self.head.kind) {
            (0, _) => "create",
            // The holder of a lease renews it every few seconds.
            (_, "Lease") => "renew",
            _ => "update",
        }
    }

    /// Recognises the write of an object in a transaction; `None` for any other transaction.
    #[must_use]
    pub fn of(txn: &TxnRequest) -> Option<Self> {
        let [compare] = &txn.compare[..] else {
            return None;
        };
        let revision = match compare.target_union {
            Some(TargetUnion::ModRevision(revision)) => revision,
            None if compare.target == CompareTarget::Mod as i32 => 0,
            _ => return None,
        };
        match txn.success.first()?.request.as_ref()? {
            RequestUnion::Put(put) if put.key == compare.key => Some(Self {
                key: put.key.clone(),
                value: put.value.clone(),
                head: Head::read(&put.key, &put.value)?,
                revision,
            }),
            _ => None,
        }
    }
}
