//! What a follower forwards to its leader. The trace records no contents of messages, but it records their causes.

use glassraft_base::etcd_api::Request;
use glassraft_run::{Asked, asked_by_command};
use glassraft_world::{EventId, EventKind, ProgramEvent};

use crate::session::state::Session;

impl Session {
    /// The key and the operation of the client's request that has directly caused a message. `None` if the node has kept the request
    /// for a while, because it may then have sent several at once.
    pub fn forwarded_request(&self, sent: EventId) -> Option<(Vec<u8>, Asked)> {
        let trace = self.run().trace();
        let mut cause = trace.get(trace.get(sent)?.cause()?)?;
        // A program that has its command among its arguments reports that command right before it sends it.
        if let EventKind::Program {
            event: ProgramEvent::Started(_),
            ..
        } = cause.kind
        {
            cause = trace.get(EventId(sent.0 - 1))?;
        }
        match &cause.kind {
            EventKind::Requested { request, .. } => match &**request {
                Request::Put(put) if !put.ignore_value => {
                    Some((put.key.to_vec(), Asked::Write(put.value.clone())))
                }
                Request::DeleteRange(delete) if delete.range_end.is_empty() => {
                    Some((delete.key.to_vec(), Asked::Delete))
                }
                _ => None,
            },
            EventKind::Program {
                event: ProgramEvent::Typed(words),
                ..
            } => {
                let (key, asked) = asked_by_command(self.run().setup().system_kind(), words)?;
                Some((key.to_vec(), asked))
            }
            _ => None,
        }
    }
}
