//! Objects of Kubernetes, as kube-apiserver 1.37 has written them.

use base64::Engine as _;
use base64::prelude::BASE64_STANDARD;
use glassraft_base::etcd_api::{
    Compare, CompareTarget, DeleteRangeRequest, PutRequest, Request, RequestOp, RequestUnion,
    TargetUnion, TxnRequest,
};
use serde_json::Value;

/// An object in a line: its key, its value in Base64, and what `kubectl get -o json` printed. The revision is left out,
/// because it is no part of the value.
const OBJECTS: &str = include_str!("../../native/etcd/recordings/kubernetes-objects.jsonl");

/// A key, its value, and the object as `kubectl` prints it.
pub type Recorded = (String, Vec<u8>, Value);

/// All recorded objects.
pub fn all() -> impl Iterator<Item = Recorded> {
    OBJECTS.lines().map(|line| {
        let mut object: Value = serde_json::from_str(line).expect("the line is JSON");
        let text = |name: &str| object[name].as_str().expect("a text").to_owned();
        let value = BASE64_STANDARD.decode(text("value")).expect("Base64");
        (text("key"), value, object["json"].take())
    })
}

/// The value of a key.
#[must_use]
pub fn value(key: &str) -> Vec<u8> {
    let found = all().find(|(found, ..)| found == key);
    found.expect("the key is recorded").1
}

/// The key of the recorded deployment.
pub const DEPLOYMENT: &str = "/registry/deployments/default/web";

/// The recorded deployment with another number of replicas, up to 127.
#[must_use]
pub fn deployment(replicas: u8) -> Vec<u8> {
    let mut value = value(DEPLOYMENT);
    // The first field of its `DeploymentSpec' is 5.
    let places = value.windows(2).rposition(|bytes| bytes == [0x08, 5]);
    value[places.expect("it has five replicas") + 1] = replicas;
    value
}

/// The request by which kube-apiserver creates an object.
#[must_use]
pub fn create(key: &str) -> Request {
    write(key, value(key), None)
}

/// The request by which kube-apiserver writes an object that it has read at a revision; `None` if there was none.
#[must_use]
pub fn write(key: &str, value: Vec<u8>, revision: Option<i64>) -> Request {
    let put = PutRequest {
        key: key.to_owned().into(),
        value: value.into(),
        ..PutRequest::default()
    };
    if_unchanged(key, revision, RequestUnion::Put(put))
}

/// The request by which kube-apiserver deletes an object that it has read at a revision.
#[must_use]
pub fn delete(key: &str, revision: i64) -> Request {
    let delete = DeleteRangeRequest {
        key: key.to_owned().into(),
        ..DeleteRangeRequest::default()
    };
    if_unchanged(key, Some(revision), RequestUnion::DeleteRange(delete))
}

fn if_unchanged(key: &str, revision: Option<i64>, request: RequestUnion) -> Request {
    let is_unchanged = Compare {
        target: CompareTarget::Mod as i32,
        target_union: revision.map(TargetUnion::ModRevision),
        key: key.to_owned().into(),
        ..Compare::default()
    };
    Request::Txn(TxnRequest {
        compare: vec![is_unchanged],
        success: vec![RequestOp {
            request: Some(request),
        }],
        ..TxnRequest::default()
    })
}
