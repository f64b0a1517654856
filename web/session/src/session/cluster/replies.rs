//! What clients have heard lately.

use glassraft_base::etcd_api::Error;
use glassraft_base::{Micros, NodeId};
use glassraft_explanation::stop::ReadResult;
use glassraft_run::{Frame, Trace};
use glassraft_world::{Event, EventId, EventKind, Outcome, ProgramEvent, SystemKind};

/// How long a reply is shown at its node, in virtual µs.
pub(crate) const REPLY_SHOWN_US: Micros = 900_000;

/// The maximum number of replies that are shown at once.
pub(crate) const MAX_REPLIES: usize = 64;

/// A reply to a client.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClientReply {
    /// The node that replied.
    pub node: NodeId,
    pub at: Micros,
    pub event: EventId,
    /// Whether the request succeeded.
    pub ok: bool,
    /// Whether the client got no answer, rather than a refusal.
    pub is_unanswered: bool,
    /// Whether the client belongs to the workload, and not to the user.
    pub workload: bool,
    /// What the request has read, if it asked for one key.
    pub read: Option<ReadResult>,
}

impl ClientReply {
    /// The reply in an event that a frame includes. `workload` is whether a client of etcd's workload receives it.
    pub(crate) fn of(
        trace: &Trace,
        (id, event): (EventId, &Event),
        frame: &Frame,
        workload: bool,
    ) -> Option<Self> {
        let (ok, is_unanswered) = match &event.kind {
            EventKind::Responded {
                result, unknown, ..
            } => (
                result.is_ok(),
                *unknown || matches!(**result, Err(Error::DeadlineExceeded)),
            ),
            EventKind::Program {
                event: ProgramEvent::Printed(output),
                ..
            } if trace.system() != SystemKind::Maelstrom && frame.workload.clients == 0 => (
                output.outcome? == Outcome::Done,
                output.outcome? == Outcome::Unknown,
            ),
            _ => return None,
        };
        let read = (!workload && !frame.has_kubernetes())
            .then(|| ReadResult::of(trace, id, frame))
            .flatten();
        Some(Self {
            node: event.node(),
            at: event.at,
            event: id,
            ok,
            is_unanswered,
            workload,
            read,
        })
    }
}
