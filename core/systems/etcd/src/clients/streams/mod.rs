//! The clients' side of watch and lease keep-alive streams, as in etcd's Go client.
//!
//! A client remembers what it needs to restore a stream: its watchers with their next
//! revisions, and its leases. When the connection breaks, the client connects again after
//! gRPC's pauses, and creates each watcher again from the revision after the last one received
//! (`client/v3/watch.go`, `serveSubstream` and `nextResume`). So it receives every change once
//! and in order. Unlike etcd's client, which hides the watch IDs of the server, it asks for
//! the same IDs again.
//!
//! As with requests, client and node are on the same machine, and messages on a stream take
//! no time. A paused process keeps its connections. gRPC's keep-alive pings, by which
//! `etcdctl` notices a dead server after 8 s, are not simulated.
//!
//! The stream of a client outside of the simulation ends when its connection breaks.

mod actions;
mod lease_keepalive;
mod responses;
mod state;
mod watchers;

pub use lease_keepalive::{ClientLease, ClientLeases};
pub use watchers::{ClientWatcher, ClientWatchers};

pub(crate) use actions::{
    check_close_stream, check_external, check_open_stream, check_send_on_stream, check_token,
    close_stream, disconnect_streams, on_stream_timer, open_stream, pause_stream, send_on_stream,
};
pub(crate) use responses::{on_keepalive_response, on_stream_response};
pub(super) use state::ClientStreams;
