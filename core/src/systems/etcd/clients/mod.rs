//! The simulated clients.
//!
//! A client behaves as etcd's Go client does around a request. It gives up at its deadline.
//! While its node is down, it tries to connect again after gRPC's growing pauses. When the
//! connection breaks during a request, or the node is unavailable, it repeats reads and the
//! requests about leases and alarms. It never repeats a write that may have been executed
//! (`client/v3/retry.go`). But any request is repeated if the node has not even found a leader to propose it to.
//!
//! A client and its node are on the same machine, so requests and responses take no time.
//!
//! The clients of a [`crate::world::Workload`] generate requests by themselves. Clients outside of the
//! simulation ([`crate::world::Action::External`]) have deadlines too, but repeat nothing.

mod pending;
mod requests;
mod state;
mod streams;
mod workload;

pub(super) use pending::Caller;
pub(super) use state::{ClientMessage, ClientTimer, Clients};
pub use streams::{ClientLease, ClientLeases, ClientWatcher, ClientWatchers};
