//! The simulated network.
//!
//! A message is sent over the link from its sender to its receiver. The link draws a latency
//! and the faults of the message, and the queue gets the time of its arrival. Until then the
//! message occupies a slot of the [`Network`], where a fault can still reschedule or drop it.
//!
//! Nearly all messages go over links without faults, so that path is kept short: it neither
//! measures the message nor draws anything but the latency.
//!
//! Systems whose nodes talk over TCP lose no messages (`resend.rs`), unless a link is full (`capacity.rs`), which
//! breaks the connection (`overflow.rs`).

mod broken_connections;
mod capacity;
mod delivery;
mod in_flight;
mod links;
mod overflow;
mod resend;

pub(super) use in_flight::InFlight;
pub(crate) use in_flight::Network;
pub(crate) use links::Links;
pub(super) use links::{Transmission, TransmissionOutcome};
