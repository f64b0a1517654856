//! The promises of Redis.

use glassraft_base::{NodeId, Role};
use glassraft_world::promises::{Checker, EqualStates, Evidence, FirstSeen, Promise, Reporter};
use glassraft_world::{Event, EventKind, NodeEvent};

use super::{Keyspace, LongId, RedisContents};

/// How many epochs are remembered.
const MAX_REMEMBERED: usize = 1_000;

/// Checks the promises of Redis at every event.
#[derive(Clone, Debug, Default)]
pub struct RedisChecker {
    /// The primary of each epoch.
    primaries: FirstSeen<u64, NodeId, MAX_REMEMBERED>,
    /// The keys at a position in a history.
    positions: EqualStates<(u64, LongId), Keyspace>,
}

impl Checker for RedisChecker {
    fn observe(&mut self, event: &Event, report: &mut Reporter<'_>) {
        let EventKind::Node { node, event } = &event.kind else {
            return;
        };
        match event {
            // Epoch 0 is the configuration of the first start, which a restarted server returns to.
            NodeEvent::Became {
                role: Role::Leader,
                term,
                ..
            } if *term > 0 => {
                if self.primaries.has_forgotten(term) {
                    report.undecided(Promise::OnePrimary);
                }
                if let Some((first, at)) = self.primaries.other(term, node, *node, report.event) {
                    let evidence = Evidence::from(format!("{node} became the primary of epoch {term}, which already had {first} as its primary")).citing(at);
                    report.violation(Promise::OnePrimary, evidence);
                }
            }
            NodeEvent::Updated(contents) => {
                if let Some(contents) = contents.get::<RedisContents>() {
                    self.compare(*node, contents, report);
                }
            }
            _ => {}
        }
    }

    fn copy(&self) -> Box<dyn Checker> {
        Box::new(self.clone())
    }
}

impl RedisChecker {
    fn compare(&mut self, node: NodeId, contents: &RedisContents, report: &mut Reporter<'_>) {
        let Some(server) = &contents.server else {
            return;
        };
        let position = (server.offset, server.history);
        let data = &server.data;
        if let Some((first, at)) = self.positions.other(position, data, node, report.event) {
            let evidence = Evidence::from(format!(
                "{node}'s keys at offset {} differ from {first}'s",
                server.offset
            ))
            .citing(at);
            report.violation(Promise::SameHistory, evidence);
        }
    }
}
