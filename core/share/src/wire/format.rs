//! Actions in a link.
//!
//! `postcard` writes a variant as its number from 0, then its fields in their order. So variants
//! and fields are never moved, changed or removed, and new variants go to the end. The structs
//! with `remote` fix the fields of live types in the same way.

use serde::{Deserialize, Serialize};

use glassraft_base::{Micros, NodeId};
use glassraft_world::{
    ConsistencyModel, DurationRange, Exercise, Latency, LatencyShape, MaelstromOptions,
    MessageFault, Topology, Workload,
};

use super::settings::Setting;
use super::texts::TextRef;

#[derive(Debug, Serialize, Deserialize)]
pub(super) enum WireAction {
    /// A put with the default timeout and no options: key, value.
    Put(NodeId, TextRef, TextRef),
    /// A linearizable read of one key with the default timeout and no options.
    Get(NodeId, TextRef),
    Crash(NodeId),
    Restart(NodeId),
    /// The event with which the message was sent, as its difference from a prediction.
    Message(#[serde(with = "WireMessageFault")] MessageFault, i64),
    Partition(Vec<Vec<NodeId>>),
    Heal,
    Pause(NodeId),
    Resume(NodeId),
    /// Any other put: key, value, timeout, options.
    PutWith(NodeId, TextRef, TextRef, Micros, Vec<RequestOption>),
    /// Any other read: key, end of the range, timeout, options.
    Range(NodeId, TextRef, TextRef, Micros, Vec<RequestOption>),
    /// A deletion: key, end of the range, timeout, options.
    DeleteRange(NodeId, TextRef, TextRef, Micros, Vec<RequestOption>),
    DiskSync(NodeId, #[serde(with = "WireRange")] DurationRange),
    DiskFull(NodeId, bool),
    DiskLies(NodeId, bool),
    Wipe(NodeId),
    ClockRate(NodeId, i32),
    ClockJump(NodeId, Micros),
    LinkCut(NodeId, NodeId, bool),
    LinkLatency(NodeId, NodeId, #[serde(with = "WireLatency")] Latency),
    LinkLoss(NodeId, NodeId, u32),
    LinkDuplicate(NodeId, NodeId, u32),
    LinkReorder(NodeId, NodeId, u32),
    LinkBandwidth(NodeId, NodeId, u32),
    Campaign(NodeId),
    ElectionTimeout(NodeId, u32),
    TransferLeader(NodeId, NodeId),
    /// The settings that differ from the frozen defaults.
    Options(NodeId, Vec<Setting>),
    Join(NodeId),
    /// A new configuration: voters, learners.
    Reconfigure(NodeId, Vec<NodeId>, Vec<NodeId>),
    Workload(#[serde(with = "WireWorkload")] Workload),
    Members(NodeId, Micros, MembersRequest),
    /// Any other request: timeout, number of the call, message in protobuf.
    Call(NodeId, Micros, u32, TextRef),
    /// Opens a stream: number of the stream's kind, message in protobuf.
    OpenStream(NodeId, u8, TextRef),
    /// Sends on a stream: number of the stream, number of its kind, message in protobuf.
    SendOnStream(u64, u8, TextRef),
    CloseStream(u64),
    /// The action that uses the token follows as the next one, so a link cannot nest actions.
    WithToken(TextRef),
    /// A restore from a snapshot: members, token, snapshot.
    Restore(NodeId, Vec<NodeId>, TextRef, TextRef),
    /// Whether the client requires a leader. The client's action follows as the next one, or
    /// `WithToken` before it.
    External(bool),
    /// Cancels the request with this number.
    CancelRequest(u64),
    StartProgram(NodeId, Vec<TextRef>),
    /// Input for the program with this number.
    Program(u64, WireInput),
    /// What the program on a node has printed, and whether to standard error.
    Output(NodeId, TextRef, bool),
    /// Clients of the workload `lin-kv`.
    LinKv(#[serde(with = "WireWorkload")] Workload),
    /// Clients of an exercise.
    Exercise(
        #[serde(with = "WireExercise")] Exercise,
        #[serde(with = "WireWorkload")] Workload,
    ),
    /// Clients with the options of a test.
    Test(
        #[serde(with = "WireMaelstromOptions")] MaelstromOptions,
        WireAsked,
        #[serde(with = "WireWorkload")] Workload,
    ),
}

/// What clients ask.
#[derive(Debug, Serialize, Deserialize)]
pub(super) enum WireAsked {
    Keys,
    LinKv,
    Exercise(#[serde(with = "WireExercise")] Exercise),
}

#[derive(Debug, Serialize, Deserialize)]
pub(super) enum WireInput {
    Line(Vec<TextRef>),
    Interrupt,
    Pause,
    Resume,
    Kill,
}

#[derive(Debug, Serialize, Deserialize)]
#[serde(remote = "MessageFault")]
enum WireMessageFault {
    Deliver,
    Drop,
    Duplicate,
    Delay(Micros),
    Hold,
    Release,
}

#[derive(Debug, Serialize, Deserialize)]
#[serde(remote = "DurationRange")]
struct WireRange {
    min_us: Micros,
    max_us: Micros,
}

#[derive(Debug, Serialize, Deserialize)]
#[serde(remote = "Latency")]
struct WireLatency {
    min_us: Micros,
    max_us: Micros,
    #[serde(with = "WireLatencyShape")]
    shape: LatencyShape,
}

#[derive(Debug, Serialize, Deserialize)]
#[serde(remote = "LatencyShape")]
enum WireLatencyShape {
    Even,
    Bell,
    LongTail,
}

#[derive(Debug, Serialize, Deserialize)]
#[serde(remote = "Workload")]
struct WireWorkload {
    clients: u32,
    keys: u32,
    read_percent: u32,
    serializable_percent: u32,
    #[serde(with = "WireRange")]
    think: DurationRange,
    timeout_us: Micros,
    #[serde(skip)]
    lin_kv: bool,
    #[serde(skip)]
    exercise: Option<Exercise>,
    #[serde(skip)]
    maelstrom: MaelstromOptions,
}

#[derive(Debug, Serialize, Deserialize)]
#[serde(remote = "Exercise")]
enum WireExercise {
    Echo,
    UniqueIds,
    Broadcast,
    GCounter,
    PnCounter,
    GSet,
    Kafka,
    TxnRwRegister,
    TxnListAppend,
}

#[derive(Debug, Serialize, Deserialize)]
#[serde(remote = "MaelstromOptions")]
struct WireMaelstromOptions {
    #[serde(with = "WireTopology")]
    topology: Topology,
    #[serde(with = "WireModel")]
    model: ConsistencyModel,
    availability_ppm: u32,
    is_strict: bool,
    is_final: bool,
}

#[derive(Debug, Serialize, Deserialize)]
#[serde(remote = "Topology")]
enum WireTopology {
    Total,
    Grid,
    Line,
    Tree2,
    Tree3,
    Tree4,
}

#[derive(Debug, Serialize, Deserialize)]
#[serde(remote = "ConsistencyModel")]
enum WireModel {
    ReadUncommitted,
    ReadCommitted,
    SnapshotIsolation,
    Serializable,
    StrictSerializable,
}

/// A field of etcd's message beside its key and its value or end of the range: its number in
/// protobuf, and its value, which is not 0.
pub(super) type RequestOption = (u8, i64);

/// A request about members.
#[derive(Debug, Serialize, Deserialize)]
pub(super) enum MembersRequest {
    /// Adds a member: its peer addresses, and whether it is a learner.
    Add(Vec<TextRef>, bool),
    Remove(u64),
    Update(u64, Vec<TextRef>),
    Promote(u64),
    List,
    /// A linearizable request for the member list.
    ListNewest,
}
