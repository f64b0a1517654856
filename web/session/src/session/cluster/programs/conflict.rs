//! The operations that show why a run is not linearizable.

use glassraft_base::Micros;
use glassraft_run::MarkKind;
use glassraft_run::check::ClientOperation;
use glassraft_world::EventId;
use glassraft_world::promises::{Promise, Verdict};

use crate::session::cluster::time::timeline::ShownMark;

use super::Programs;

/// Operations that cannot be ordered, and the faults around them.
#[derive(Clone, Debug, PartialEq)]
pub struct Conflict {
    /// The operations, in the order in which they started.
    pub operations: Vec<ClientOperation>,
    /// Faults and elections in the same time.
    pub marks: Vec<ShownMark>,
    /// From the first start to the moment at which the promise was broken.
    pub span: (Micros, Micros),
}

impl Programs<'_> {
    /// The operations that break linearizability at this event, which is the first that does.
    pub fn conflict(&self, at: EventId) -> Option<Conflict> {
        let observer = self.0.console.observer();
        let Verdict::Violated { at: broken_at, .. } = observer.verdict(Promise::Linearizability)
        else {
            return None;
        };
        if *broken_at != at {
            return None;
        }
        let end = self.0.run().trace().get(at)?.at;
        let operations = observer
            .linearizability
            .find_conflict(&observer.history, at);
        let start = operations.first()?.start.at;
        let marks = self.0.run().timeline().marks.iter().filter(|mark| {
            let is_commit = matches!(mark.kind, MarkKind::Committed { .. });
            (start..=end).contains(&mark.at) && !is_commit
        });
        Some(Conflict {
            operations: operations.into_iter().cloned().collect(),
            marks: marks
                .map(|mark| ShownMark {
                    mark: *mark,
                    value: None,
                    key: None,
                })
                .collect(),
            span: (start, end),
        })
    }
}
