//! The network, as a band above the nodes. A *wire* joins two nodes that talk, and runs along one of the band's *lanes*. A message
//! is an arrow on its wire, which points at the receiver and says what it carries.
//!
//! | step | module |
//! |---|---|
//! | which wires matter, and their faults | [`wires`] |
//! | where each wire runs | [`routing`], [`wiring`] |
//! | what a message says | its [label](crate::ui::cluster::views::message), which all views share |
//! | where the messages of a wire stand, and when they merge | [`arrows`], [`queueing`] |
//! | drawing | [`wire_drawing`], [`message_drawing`], [`heartbeats`], [`clients`], [`client_label`] |
//!
//! [`band`] takes these steps for the whole cluster, and [`arrivals()`] for one node's view.

mod arrivals;
mod arrows;
mod band;
mod client_label;
mod clients;
mod heartbeats;
mod message_drawing;
mod queueing;
mod routing;
mod wire_drawing;
mod wires;
mod wiring;

pub(super) use arrivals::arrivals;
pub(super) use band::Band;
