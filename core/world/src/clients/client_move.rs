//! How a trace says that a client of etcd has moved to another of its endpoints.

use std::rc::Rc;

use glassraft_base::NodeId;

use super::program_event::{Output, ProgramEvent};

/// A client continues a call at another endpoint.
///
/// The released kinds of events cannot grow, so this is reported as a line of the client's log, such as
/// `watch-moved-from-n1:unreachable`. The event has the number of the call and the new node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ClientMove {
    pub call: CallKind,
    /// The node that the client has left.
    pub from: NodeId,
    pub reason: MoveReason,
}

/// What a client of etcd uses its connection for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CallKind {
    /// One request with one response.
    Request,
    /// A stream of changes.
    Watch,
    /// A stream on which leases are renewed.
    KeepAlive,
}

/// Why a client has left a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MoveReason {
    /// The connection has broken, or could not be made.
    Unreachable,
    /// The node has refused the call, because it is a learner.
    Learner,
    /// The node has answered with another error, such as a timeout.
    Failed,
}

impl CallKind {
    const ALL: [Self; 3] = [Self::Request, Self::Watch, Self::KeepAlive];

    fn name(self) -> &'static str {
        match self {
            Self::Request => "request",
            Self::Watch => "watch",
            Self::KeepAlive => "keep-alive",
        }
    }
}

impl MoveReason {
    const ALL: [Self; 3] = [Self::Unreachable, Self::Learner, Self::Failed];

    fn name(self) -> &'static str {
        match self {
            Self::Unreachable => "unreachable",
            Self::Learner => "learner",
            Self::Failed => "failed",
        }
    }
}

impl ClientMove {
    /// The event that reports the move.
    #[must_use]
    pub fn event(self) -> ProgramEvent {
        let text = format!(
            "{}-moved-from-{}:{}",
            self.call.name(),
            self.from,
            self.reason.name()
        );
        ProgramEvent::Printed(Rc::new(Output {
            text,
            outcome: None,
        }))
    }

    /// The move that an event of an etcd cluster reports, if any. The programs of other systems can print any text.
    #[must_use]
    pub fn of(event: &ProgramEvent) -> Option<Self> {
        let ProgramEvent::Printed(output) = event else {
            return None;
        };
        let (call, rest) = output.text.split_once("-moved-from-")?;
        let (from, reason) = rest.split_once(':')?;
        Some(Self {
            call: CallKind::ALL.into_iter().find(|kind| kind.name() == call)?,
            from: NodeId::parse(from)?,
            reason: MoveReason::ALL
                .into_iter()
                .find(|kind| kind.name() == reason)?,
        })
    }
}
