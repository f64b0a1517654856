//! The commands of the lab as data.

use glassraft_base::{Micros, NodeId};
use glassraft_run::StepKind;
use glassraft_world::Action;
use glassraft_world::orders::Order;

use super::arguments::LabError;
use super::condition::{Condition, Objective};

pub(crate) type LabResult = Result<LabCommand, LabError>;

/// A parsed command of the lab.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum LabCommand {
    /// Applies actions to the run. Prints `message` if all of them succeed.
    Act {
        actions: Vec<Action>,
        message: String,
    },
    /// Gives orders of one kind to a node of the paper's Raft, and reports what comes of them.
    Orders {
        node: NodeId,
        orders: Vec<Order>,
    },
    /// Orders nodes of the paper's Raft to take snapshots, and waits for their disks.
    Snapshots(Vec<Action>),
    Print(String),
    /// Prints the answer to a question, unless the console withholds those.
    Answer(String),
    /// Empties the console.
    Clear,
    /// Lets this much time pass, in µs.
    Run(Micros),
    /// Lets time pass until `count` events of a kind have happened.
    Step {
        count: u32,
        kind: StepKind,
        within_us: Micros,
    },
    /// Lets time pass until a condition holds.
    Until {
        condition: Objective,
        within_us: Micros,
    },
    /// Fails unless a condition holds now.
    Expect(Condition),
    /// Fails unless a client has printed this: that of a job, or the one that was started last.
    ExpectOutput {
        job: Option<u32>,
        text: String,
    },
    /// Fails unless the client that was started last has ended with this status.
    ExpectExit(i32),
    /// Creates a new cluster of stopped nodes from a snapshot file.
    Restore {
        file: String,
        nodes: Vec<NodeId>,
    },
    /// Sends a membership request.
    Members {
        command: MembershipCommand,
        /// The node that receives the request; `None` for that of the prompt.
        on: Option<NodeId>,
    },
}

impl LabCommand {
    /// Actions without a message.
    pub(crate) fn act(actions: impl IntoIterator<Item = Action>) -> Self {
        Self::Act {
            actions: actions.into_iter().collect(),
            message: String::new(),
        }
    }
}

/// A request about the members of the cluster, by the names of nodes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum MembershipCommand {
    Add { node: NodeId, is_learner: bool },
    Change(NodeId, MemberChange),
    List,
}

/// A change of an existing member.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum MemberChange {
    Remove,
    Promote,
    /// Changes the peer URLs in the member list. Messages still reach the node, because the
    /// simulated network finds it by its number.
    Update {
        peer_urls: Vec<String>,
    },
}

/// The kinds of steps as they are typed.
pub(crate) const STEP_KINDS: [(&str, StepKind); 6] = [
    ("event", StepKind::Event),
    ("message", StepKind::Message),
    ("role", StepKind::Role),
    ("commit", StepKind::Commit),
    ("request", StepKind::Request),
    ("change", StepKind::Change),
];
