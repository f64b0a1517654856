//! Which write an error is about.

use glassraft_base::NodeId;
use glassraft_run::Trace;
use glassraft_world::EventId;

use super::instant::earlier;
use crate::fact::Fact;
use crate::narration::{Sentence, Subject, describe};

/// A put that etcd has refused.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RefusedWrite {
    /// The node that the client has asked.
    pub node: NodeId,
    pub subject: Subject,
    pub error: String,
}

impl RefusedWrite {
    /// The write whose client receives an error in an event, if it is certain to have no effect.
    pub(crate) fn of(trace: &Trace, id: EventId) -> Option<Self> {
        let (response, system) = (trace.get(id)?, trace.system_kind());
        let (
            Fact::Answered { client, .. },
            Sentence::RequestFailed {
                node,
                error,
                unknown: false,
            },
        ) = (Fact::of_client(system, response), describe(response))
        else {
            return None;
        };
        let subject =
            earlier(trace, id).find_map(|(_, event)| match Fact::of_client(system, event) {
                Fact::Asked {
                    client: asking,
                    subject,
                    ..
                } if asking == client => Some(subject),
                _ => None,
            })?;
        matches!(subject, Subject::Put { .. }).then(|| Self {
            node,
            subject,
            error: error.message(),
        })
    }
}
