//! Which request has become which proposal.
//!
//! Only the node that has a request knows the identifier of its proposal, but the leader appends the entry. The simulation
//! carries this knowledge across, so that the entry can name its request although no message does.

use std::collections::BTreeMap;

use glassraft_base::RequestId;
use glassraft_world::raft_log::LogEntry;

/// How many proposals can be on their way to a leader, or lost, before the request of one of them is forgotten.
const MAX_PROPOSALS: usize = 1_024;

/// The requests whose proposals no leader has appended yet, by the identifiers of the proposals.
#[derive(Clone, Debug, Default)]
pub(crate) struct Proposals(BTreeMap<u64, RequestId>);

impl Proposals {
    /// Notes that a node proposes a request.
    pub(crate) fn add(&mut self, proposal: u64, request: RequestId) {
        if self.0.len() == MAX_PROPOSALS {
            self.0.pop_first();
        }
        self.0.insert(proposal, request);
    }

    /// Lets the entries that a leader has just appended name their requests.
    pub(crate) fn attribute(&mut self, entries: &[LogEntry]) {
        for entry in entries {
            let header = entry.request().and_then(|request| request.header.as_ref());
            entry.note_client(header.and_then(|it| self.0.remove(&it.id)));
        }
    }
}
