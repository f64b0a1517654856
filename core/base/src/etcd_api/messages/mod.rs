//! The protobuf messages of etcd's API, with etcd's field numbers.
//!
//! The structs are written as `prost-build` would generate them, but responses with the same
//! fields share a type.

mod auth;
mod cluster;
mod concurrency;
mod kv;
mod lease;
mod maintenance;
mod txn;
mod watch;

pub use auth::*;
pub use cluster::*;
pub use concurrency::*;
pub use kv::*;
pub use lease::*;
pub use maintenance::*;
pub use txn::*;
pub use watch::*;
