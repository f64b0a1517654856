//! The identifiers of clusters and members, as etcd derives them
//! (`etcdserver/api/membership/member.go` and `cluster.go`).

use sha1::{Digest, Sha1};

/// The default token of a new cluster (`embed/config.go`, `initial-cluster-token`).
pub const CLUSTER_TOKEN: &str = "etcd-cluster";

/// The identifier of the member on node `node`, in a cluster with the default token.
#[must_use]
pub fn member_id(node: u64) -> u64 {
    member_id_with_token(node, CLUSTER_TOKEN)
}

/// The identifier of the member on node `node`: the first eight bytes of the SHA-1 of its peer
/// URL and the cluster's token.
#[must_use]
pub fn member_id_with_token(node: u64, token: &str) -> u64 {
    let mut hash = Sha1::new();
    hash.update(peer_url(node));
    hash.update(token);
    first_eight(&hash.finalize())
}

/// The identifier of a member that is added to a running cluster: a hash of its peer URLs, in
/// ascending order, and the time. So a member that is removed and added again gets a new one
/// (`membership/member.go`, `NewMember`).
#[must_use]
pub fn added_member_id(peer_urls: &[String], seconds: u64) -> u64 {
    let mut urls: Vec<&String> = peer_urls.iter().collect();
    urls.sort_unstable();
    let mut hash = Sha1::new();
    for url in urls {
        hash.update(url);
    }
    hash.update(seconds.to_string());
    first_eight(&hash.finalize())
}

/// The address of node `node` for other members.
#[must_use]
pub fn peer_url(node: u64) -> String {
    format!("http://n{node}:2380")
}

/// The address of node `node` for clients.
#[must_use]
pub fn client_url(node: u64) -> String {
    format!("http://n{node}:2379")
}

/// The node that listens on a peer URL, if there is one.
#[must_use]
pub fn node_of_peer_url(url: &str) -> Option<u64> {
    let host = url.strip_prefix("http://n")?.strip_suffix(":2380")?;
    let node = host.parse().ok()?;
    // "n+3" and "n03" parse as node 3, but are other hosts.
    (peer_url(node) == url).then_some(node)
}

/// The identifier of a new cluster: the first eight bytes of the SHA-1 of its members'
/// identifiers, in ascending order.
#[must_use]
pub fn cluster_id(members: impl IntoIterator<Item = u64>) -> u64 {
    let mut members: Vec<u64> = members.into_iter().collect();
    members.sort_unstable();
    let mut hash = Sha1::new();
    for member in members {
        hash.update(member.to_be_bytes());
    }
    first_eight(&hash.finalize())
}

fn first_eight(digest: &[u8]) -> u64 {
    digest
        .iter()
        .take(8)
        .fold(0, |id, &byte| id << 8 | u64::from(byte))
}
