//! The setup of a cluster, the actions that can be taken on it, and the events that follow.

pub use glassraft_world::raft_log::{Command, Effect, Entries, LogEntry, Subject};
pub use glassraft_world::{
    Action, ActionError, CallKind, ClientMove, ClockChange, ConsistencyModel, Dial, DiskChange,
    DiskSetup, DurableState, DurationRange, Event, EventId, EventKind, Exercise, Latency,
    LatencyShape, LeaseDeadline, LinkChange, LogLine, LossReason, MaelstromOptions, Meaning,
    Measurements, MessageFault, MessageKind, Milestone, MoveReason, NetworkSetup, NewCluster,
    NodeEvent, Note, Outcome, Output, OutsideFault, Packet, PeerProgress, ProgramAction,
    ProgramEvent, ProgressState, RaftMessage, Remark, RestoredState, Ruling, Service,
    ServiceMessage, Setup, SetupError, Simulation, Slot, Staleness, StreamEvent, SystemKind,
    TimeoutRange, Topology, Workload,
};
