//! The simulated clients.
//!
//! A client behaves as etcd's Go client does around a request. It gives up at its deadline.
//! While its node is down, it tries to connect again after gRPC's growing pauses. When the
//! connection breaks during a request, or the node is unavailable, it repeats reads and the
//! requests about leases and alarms. It never repeats a write that may have been executed
//! (`client/v3/retry.go`). But any request is repeated if the node has not even found a leader to propose it to.
//!
//! A client with several endpoints makes each further attempt at the next one that is ready (`balancer.rs`). Requests and responses
//! take no time, and no partition separates a client from a node.
//!
//! The clients of a [`glassraft_world::Workload`] generate requests by themselves. Clients outside of the
//! simulation ([`glassraft_world::Action::External`]) have deadlines too, but repeat nothing.

mod balancer;
mod connection;
mod pending_requests;
mod pings;
mod proposals;
mod requests;
mod responses;
mod state;
mod streams;
mod workload;

pub(super) use pending_requests::Caller;
pub(crate) use pings::on_ping_timer;
pub(crate) use requests::{
    check_cancel_request, check_request, disconnect_requests, give_up_request, on_request_deadline,
    on_request_retry, start_request,
};
pub(crate) use responses::{respond, respond_on_stream};
pub(super) use state::{ClientMessage, ClientTimer, Clients};
pub use streams::{ClientLease, ClientLeases, ClientWatcher, ClientWatchers};
pub(crate) use streams::{
    check_close_stream, check_external, check_open_stream, check_send_on_stream, check_token,
    close_stream, disconnect_streams, on_stream_timer, open_stream, pause_stream, send_on_stream,
};
pub(crate) use workload::send_workload_request;
