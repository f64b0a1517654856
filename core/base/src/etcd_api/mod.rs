//! etcd's API, version 3.7: requests, responses and errors.
//!
//! [`Request`] and [`Response`] cover all calls, [`StreamRequest`] and [`StreamResponse`] the
//! streaming ones. Their messages have etcd's field numbers, so their encoded bytes, which
//! fill the Raft log and count against size limits, are the same as etcd's. [`gateway`]
//! converts them to and from JSON.

mod calls;
mod errors;
pub mod gateway;
mod identity;
mod key;
mod log;
mod messages;
mod queue_key;
mod restore;
mod schema;
mod streams;
mod urls;
mod validate;
mod version;

pub use calls::{Request, RequestResult, Response};
pub use errors::{Code, Error};
pub use gateway::go_json;
pub use identity::{
    CLUSTER_TOKEN, added_member_id, client_url, cluster_id, member_id, member_id_with_token,
    node_of_peer_url, peer_url,
};
pub use key::{Key, KeyRange, same_bytes};
pub use log::{InternalAuthenticateRequest, InternalRaftRequest, Operation, RequestHeader};
pub use messages::*;
pub use queue_key::{QueueKey, lock_name, watch_from};
pub use restore::{MAX_SNAPSHOT_BYTES, MAX_TOKEN_BYTES, RestoreConfig};
pub use streams::{ALL_WATCHERS, StreamRequest, StreamResponse, StreamUpdate};
pub use urls::parse_urls;
pub use validate::{MAX_TXN_DEPTH, MAX_TXN_OPS};
pub use version::{Changes, Revision, Version};

/// The version of etcd that members report.
pub const VERSION: &str = "3.7.4";

/// The version of the API, and of the database file.
pub const CLUSTER_VERSION: &str = "3.7.0";

/// The largest request that a member proposes, in bytes (`embed/config.go`,
/// `DefaultMaxRequestBytes`).
pub const MAX_REQUEST_BYTES: usize = 1_572_864;

/// The largest message that etcd's Go client sends, in bytes (`client/v3/options.go`,
/// `defaultMaxCallSendMsgSize`).
pub const MAX_CLIENT_SEND_BYTES: usize = 2 * 1024 * 1024;
