//! The bounds of a search as a list, from which options, fields and addresses are made.

use glassraft_base::{Wording, wording};
use glassraft_explore::Bounds;

/// One of the numbers in [`Bounds`].
#[derive(Debug)]
pub struct Bound {
    /// The bound's name as an option, in JSON and in an address.
    pub name: &'static str,
    /// The label of the bound's field.
    pub label: fn() -> Wording,
    /// The help for the bound's option.
    pub help: &'static str,
    /// Reads the bound.
    pub get: fn(&Bounds) -> u64,
    /// Changes the bound. The search refuses a value that is out of range.
    pub set: fn(&mut Bounds, u64),
}

/// All bounds, in the order in which they are shown.
pub const BOUNDS: &[Bound] = &[
    Bound {
        name: "nodes",
        label: || wording!("Nodes"),
        help: "Search a cluster of this many nodes.",
        get: |bounds| bounds.nodes.into(),
        set: |bounds, value| bounds.nodes = value.try_into().unwrap_or(u8::MAX),
    },
    Bound {
        name: "terms",
        label: || wording!("Highest term"),
        help: "Start no election beyond this term.",
        get: |bounds| bounds.terms,
        set: |bounds, value| bounds.terms = value,
    },
    Bound {
        name: "entries",
        label: || wording!("Longest log"),
        help: "Let no log grow beyond this many entries.",
        get: |bounds| bounds.entries,
        set: |bounds, value| bounds.entries = value,
    },
    Bound {
        name: "messages",
        label: || wording!("Delayed messages"),
        help: "Delay at most this many messages at a time. Each can arrive at any later time, and more than once.",
        get: |bounds| bounds.messages.into(),
        set: |bounds, value| bounds.messages = value.try_into().unwrap_or(u8::MAX),
    },
    Bound {
        name: "reconfigurations",
        label: || wording!("Membership changes"),
        help: "Allow this many membership changes in a log, by joint consensus or of a single server.",
        get: |bounds| bounds.reconfigurations,
        set: |bounds, value| bounds.reconfigurations = value,
    },
    Bound {
        name: "snapshots",
        label: || wording!("Longest snapshot"),
        help: "Let the nodes take snapshots of up to this many entries.",
        get: |bounds| bounds.snapshots,
        set: |bounds, value| bounds.snapshots = value,
    },
];
