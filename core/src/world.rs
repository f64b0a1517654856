//! The setup of a cluster, the actions that can be taken on it, and the events that follow.
//!
//! [`glassraft_world`] explains the design.

pub use glassraft_world::{
    Action, ActionError, ClockChange, ConsistencyModel, DiskChange, DiskSetup, DurableState,
    DurationRange, Event, EventId, EventKind, Exercise, Latency, LatencyShape, LeaseDeadline,
    LinkChange, LossReason, MAX_GROUPS_PER_PARTITION, MAX_NODES, MAX_WORDS, MaelstromOptions,
    Measurements, MessageFault, MessageKind, NetworkSetup, NodeEvent, Outcome, Output, Packet,
    PeerProgress, ProgramAction, ProgramEvent, ProgressState, RaftMessage, RestoredState, Service,
    ServiceMessage, Setup, SetupError, Slot, Staleness, StreamEvent, SystemId, SystemInfo,
    SystemKind, Topology, Workload, share_group,
};

/// Another name for [`ProgramAction`], which older programs use.
#[deprecated(note = "use `world::ProgramAction`")]
pub type ProgramInput = ProgramAction;
