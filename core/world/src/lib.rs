//! The simulated world around the nodes: time, network, disks, clocks and faults.
//!
//! A `World` is generic over the `System` that lives in it, such as an etcd cluster: the program
//! on each node, its messages, and its clients. All systems share one vocabulary of [`Action`]s and
//! [`Event`]s, so everything that reads a run works with each of them.
//!
//! This is a discrete-event simulation. All future events wait in one queue, ordered by time.
//! `Simulation::step_until` removes the first one and handles it: a clock ticks, a message arrives,
//! a sync ends, a request reaches its deadline. Everything that follows at the same time, such
//! as a new role or new messages, belongs to the same step.
//!
//! Each step emits [`Event`]s. An event names its cause, so that a chain of causes leads from
//! any event back to a timer or to an action of the user.
//!
//! A run is a function of its [`Setup`], its seed and the [`Action`]s, each taken after a known
//! step. Random numbers decide latencies, faults of links, the duration of syncs, the phases of
//! clocks and the workload. Each of these draws from random streams of its own.
//!
//! Where to find things:
//!
//! - `system.rs`: the types that a system brings;
//! - `simulation.rs`: the world with its steps, and the dispatch of scheduled events and actions;
//! - `run.rs`: a world of any system, as a run uses it;
//! - `environment.rs`: everything around the programs, which is the state of the simulation;
//! - `raft_message.rs`: the messages of the raft crate, for the systems that use it;
//! - `note.rs`: what is recorded beside the events, such as a leader's nextIndex;
//! - `queue.rs`: the scheduled events;
//! - `nodes/`: starts and crashes of nodes, their clocks and disks, and how programs and world call
//!   each other;
//! - `network/`: links, messages in flight and their delivery;
//! - `clients/`: the programs of users, and the workload;
//! - `faults/`: the user's actions on nodes and the network;
//! - [`orders`]: what a user can tell the paper's Raft;
//! - [`raft_log`]: the log that etcd and Consul share, on a disk that syncs late;
//! - [`promises`]: what systems promise, and the verdict on each promise.
//!
//! In all of them, a method `on_…` handles something that was scheduled or received, and a
//! method `check_…` decides whether an action is possible.
//!
//! A step costs O(log n) for n scheduled events, and O(1) for those due soon, plus the work of
//! the program.

mod action;
mod action_error;
mod annotation;
mod clients;
mod dial;
mod environment;
mod event;
mod faults;
mod ids;
mod key_stores;
mod log_line;
mod measurements;
mod milestone;
mod network;
mod new_cluster;
mod node_event;
mod nodes;
mod note;
pub mod orders;
mod packet;
pub mod promises;
mod queue;
pub mod raft_log;
mod raft_message;
mod random;
mod run;
mod service;
mod setup;
mod simulation;
mod system;
mod system_kind;
mod timeout_range;

pub use action::{
    Action, ClockChange, DiskChange, LinkChange, MAX_GROUPS_PER_PARTITION, MAX_WORDS, MessageFault,
    founded_cluster, share_group,
};
pub use action_error::{ActionError, ensure, ensure_valid};
pub use clients::{
    CallKind, ClientMove, ConsistencyModel, Exercise, MaelstromOptions, Meaning, MoveReason,
    Operation, Outcome, Output, ProgramAction, ProgramEvent, Topology, Workload,
};
pub use dial::Dial;
pub use event::{Event, EventKind, LossReason, StreamEvent};
pub use faults::model::{ActionClass, Fault, OutsideFault};
pub use ids::{EventId, Slot};
pub use key_stores::{EntryIndexes, keys_changed};
pub use log_line::{LogLine, Remark};
pub use measurements::Measurements;
pub use milestone::Milestone;
pub use new_cluster::NewCluster;
pub use node_event::{DurableState, LeaseDeadline, NodeEvent, RestoredState};
pub use nodes::{
    Deadlines, LazyContents, ListsDeadlines, Node, NodeClock, NodeHost, ShownContents, report_start,
};
pub use note::{Note, PeerProgress, ProgressState, Ruling};
pub use packet::{MessageKind, Packet, RaftMessage};
pub use raft_message::{LEASE_REQUEST, LEASE_RESPONSE, notes_of_outgoing};
pub use run::Simulation;
pub use service::{Service, ServiceMessage, Staleness};
pub use setup::{
    DiskSetup, DurationRange, Latency, LatencyShape, MAX_NODES, NetworkSetup, Setup, SetupError,
    validate_options,
};
pub use simulation::{ProgramHandler, System, World};
pub use system::{KeyAccess, Message, Parts, SystemInfo};
pub use system_kind::SystemKind;
pub use timeout_range::TimeoutRange;

pub use environment::Environment;
pub(crate) use ids::Connection;
pub use queue::ScheduledEvent;
pub use random::{RandomPurpose, RandomStream};
