//! The state of all clients.

use std::collections::{BTreeMap, VecDeque};

use crate::call::CallId;
use crate::http::Request;
use glassraft_base::RequestId;
use glassraft_world::EventId;

use super::task::{CallResult, Purpose, Task};

/// A running program.
#[derive(Clone, Debug)]
pub(crate) struct Process {
    /// The number of the workload's client that runs the program.
    pub(super) client: Option<u32>,
    /// The requests without a response, by number.
    pub(super) calls: BTreeMap<u32, Purpose>,
    pub(super) calls_made: u32,
    /// The responses that the program has not read, with the events that brought them.
    pub(super) responses: VecDeque<(Purpose, CallResult, Option<EventId>)>,
    pub(super) task: Box<dyn Task>,
}

/// What a client does at a later time.
#[derive(Clone, Copy, Debug)]
pub(crate) enum ClientTimer {
    /// A program reads its responses, and does what is due.
    Continue(RequestId),
    /// A client of the workload gives up its command.
    Deadline(RequestId),
}

/// A request of a client to its agent.
#[derive(Clone, Debug)]
pub(crate) struct AgentRequest {
    /// Identifies the response.
    pub call: CallId,
    pub request: Request,
}
