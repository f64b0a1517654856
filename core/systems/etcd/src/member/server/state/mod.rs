//! What a server remembers about each of its subjects. Nothing here knows the server itself.

pub(super) mod cluster;
pub(super) mod lease_calls;
pub(super) mod lessor;
pub(super) mod open_requests;
pub(super) mod snapshots;
pub(super) mod tokens;
pub(super) mod watch_streams;
