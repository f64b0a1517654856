//! Which write an error is about.

use glassraft_base::NodeId;
use glassraft_run::Trace;
use glassraft_world::EventId;

use super::instant::earlier;
use crate::fact::{Fact, Reply};
use crate::narration::{Caption, Subject, describe};

/// A plain write that has been refused.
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
        let response = trace.get(id)?;
        let system = trace.system();
        let Fact::Answered { client, reply } = Fact::of_client(system, response) else {
            return None;
        };
        let error = match (describe(response), reply) {
            (
                Caption::RequestFailed {
                    error,
                    unknown: false,
                    ..
                },
                _,
            ) => error.message(),
            (_, Reply::Refused(text)) if system.is_alternative() => {
                text.trim_end_matches('.').to_owned()
            }
            _ => return None,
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
        let is_put = subject.value().is_some() && !matches!(subject, Subject::Object(_));
        is_put.then(|| Self {
            node: response.node(),
            subject,
            error,
        })
    }
}
