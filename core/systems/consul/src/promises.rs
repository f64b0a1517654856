//! The promises of Consul.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use glassraft_base::{Micros, NodeId, Role, text};
use glassraft_world::promises::{
    Checker, EqualStates, Evidence, FirstSeen, Promise, Reporter, changed_keys,
};
use glassraft_world::raft_log::{Effect, LogEntry};
use glassraft_world::{Event, EventKind, LazyContents, NodeEvent};

use super::{ConsulContents, State};

/// How many terms are remembered.
const MAX_REMEMBERED: usize = 1_000;

/// Checks the promises of Consul at every event.
#[derive(Clone, Debug, Default)]
pub struct ConsulChecker {
    /// The leader of each term.
    leaders: FirstSeen<u64, NodeId, MAX_REMEMBERED>,
    /// The state after an entry of the log.
    states: EqualStates<u64, State>,
    /// Each node's last state.
    latest: BTreeMap<NodeId, State>,
    /// The state after the newest entry.
    newest: State,
    /// The keys whose holders were invalidated, and when their lock delay ends.
    delayed: BTreeMap<Rc<str>, Micros>,
    /// The live sessions whose clients have asked to release a lock, each with its key.
    releasing: BTreeSet<(String, String)>,
}

impl Checker for ConsulChecker {
    fn observe(&mut self, event: &Event, report: &mut Reporter<'_>) {
        let EventKind::Node { node, event: inner } = &event.kind else {
            return;
        };
        match inner {
            NodeEvent::Became {
                role: Role::Leader,
                term,
                ..
            } => {
                if self.leaders.has_forgotten(term) {
                    report.undecided(Promise::ElectionSafety);
                }
                if let Some(first) = self.leaders.other(term, node, *node, report.event) {
                    report.two_leaders(*term, first, *node);
                }
            }
            NodeEvent::Appended { entries } => {
                for command in entries.iter().filter_map(LogEntry::command) {
                    if let (Effect::Unlock, Some(key)) = (command.effect(), command.key()) {
                        self.releasing
                            .insert((command.value().to_owned(), key.to_owned()));
                    }
                }
            }
            NodeEvent::Updated(contents) => {
                if let Some(contents) = LazyContents::<ConsulContents>::unlisted(contents) {
                    self.compare(*node, &contents.state, report);
                    self.check_locks(&contents.state, event.at, report);
                }
            }
            _ => {}
        }
    }

    fn copy(&self) -> Box<dyn Checker> {
        Box::new(self.clone())
    }
}

impl ConsulChecker {
    /// Servers that have applied the same entries have the same state.
    fn compare(&mut self, node: NodeId, state: &State, report: &mut Reporter<'_>) {
        if self
            .latest
            .get(&node)
            .is_some_and(|last| last.index == state.index)
        {
            return;
        }
        // Changes are found much faster between two states of the same node, because these share their memory.
        if let Some(last) = self.latest.insert(node, state.clone())
            && last.index == self.newest.index
        {
            self.newest = last;
        }
        let index = state.index;
        if let Some((first, at)) = self.states.other(index, state, node, report.event) {
            let evidence = Evidence::from(format!(
                "{node}'s state at index {index} differs from {first}'s"
            ))
            .citing(at);
            report.violation(Promise::StateMachineSafety, evidence);
        }
    }

    /// A lock belongs to a live session. Once that is invalidated, nobody gets the lock during the lock delay.
    fn check_locks(&mut self, state: &State, now: Micros, report: &mut Reporter<'_>) {
        if state.index <= self.newest.index {
            return;
        }
        for (key, entry) in state.keys.changed_since(&self.newest.keys) {
            let Some(session) = &entry.session else {
                continue;
            };
            if !state.sessions.contains_key(session) {
                let evidence =
                    format!("{key} is locked by session {session}, which does not exist");
                report.violation(Promise::LockDelay, evidence);
            }
            let free_at = self.delayed.remove(key);
            if let Some(free_at) = free_at.filter(|free_at| *free_at > now) {
                let evidence = format!(
                    "{key} was locked again before the end of its lock delay at {}",
                    text::tenths(free_at)
                );
                report.violation(Promise::LockDelay, evidence);
            }
        }
        let ended = changed_keys(&self.newest.sessions, &state.sessions)
            .filter(|id| !state.sessions.contains_key(*id))
            .filter_map(|id| self.newest.sessions.get(id));
        for session in ended {
            let free_at = now + session.lock_delay_ms() * 1_000;
            let held = self.newest.keys.held_by(&session.id).into_iter();
            // Entries that are applied together can release a lock before they end its session, which causes no delay.
            let is_batch = state.index > self.newest.index + 1;
            let lost = held.filter(|(key, _)| {
                !is_batch
                    || !self
                        .releasing
                        .contains(&(session.id.to_string(), key.to_string()))
            });
            self.delayed.extend(lost.map(|(key, _)| (key, free_at)));
        }
        self.releasing
            .retain(|(session, _)| state.sessions.contains_key(session.as_str()));
        self.delayed.retain(|_, free_at| *free_at > now);
        self.newest = state.clone();
    }
}
