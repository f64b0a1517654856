//! The clients' side of watch and lease keep-alive streams, as in etcd's Go client.
//!
//! A client remembers what it needs to restore a stream: its watchers with their next
//! revisions, and its leases. When the connection breaks, the client connects again after
//! gRPC's pauses, and creates each watcher again from the revision after the last one received
//! (`client/v3/watch.go`, `serveSubstream` and `nextResume`). So it receives every change once
//! and in order. Unlike etcd's client, which hides the watch IDs of the server, it asks for
//! the same IDs again.
//!
//! A client with several endpoints restores its stream at the next one that is ready. Revisions are the same at all members, and
//! any member passes a renewal on to the leader, so neither watches nor leases depend on the node.
//!
//! The stream of a client outside of the simulation ends when its connection breaks.

mod actions;
mod connecting;
mod lease_keepalive;
mod responses;
mod state;
mod watchers;

pub use lease_keepalive::{ClientLease, ClientLeases};
pub use watchers::{ClientWatcher, ClientWatchers};

pub(crate) use actions::{
    abandon_stream_connection, check_close_stream, check_external, check_open_stream,
    check_send_on_stream, check_token, close_stream, disconnect_streams, on_stream_timer,
    open_stream, pause_stream, send_on_stream,
};
pub(crate) use responses::{on_keepalive_response, on_login, on_stream_response};
pub(super) use state::ClientStreams;
