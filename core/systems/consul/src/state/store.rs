//! The state as a whole, and how an entry of the log changes it.

use std::rc::Rc;

use imbl::OrdMap;

use glassraft_world::promises::{Replicated, maps_stay_equal};

use super::catalog::{Catalog, CheckStatus};
use super::command::{Command, Registration};
use super::keys::{KeyEntry, Keys, Pair, Refusal};
use super::operation::{KeyOperation, Verb};
use super::session::{Behavior, Session};

/// The longest lock delay, in ms.
const MAX_LOCK_DELAY_MS: u64 = 60_000;

/// The state after an entry of the Raft log. Copies share what does not change.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct State {
    /// The index of the last applied entry.
    pub index: u64,
    /// The key-value store.
    pub keys: Keys,
    /// The sessions by identifier.
    pub sessions: OrdMap<Rc<str>, Rc<Session>>,
    /// The index of the last change of a session.
    pub sessions_index: u64,
    /// Nodes, services and checks.
    pub catalog: Catalog,
}

impl Replicated for State {
    fn stay_equal(before: [&Self; 2], now: [&Self; 2]) -> bool {
        let [one, other] =
            now.map(|state| (state.index, state.sessions_index, state.catalog.index));
        one == other
            && Keys::stay_equal(
                before.map(|state| &state.keys),
                now.map(|state| &state.keys),
            )
            && maps_stay_equal(before, now, |state| &state.sessions)
            && maps_stay_equal(before, now, |state| &state.catalog.nodes)
            && maps_stay_equal(before, now, |state| &state.catalog.services)
            && maps_stay_equal(before, now, |state| &state.catalog.checks)
    }
}

/// What a command answers.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum CommandResult {
    /// Whether the command had an effect.
    Done(bool),
    /// The identifier of a new session.
    Session(String),
    /// The keys that the operations of a transaction have read or written.
    Transaction(Vec<Pair>),
    /// The operations that prevent a transaction, with the reasons.
    Prevented(Vec<(usize, String)>),
}

/// A key that was released because its session has ended.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct ReleasedKey {
    pub(crate) key: Rc<str>,
    pub(crate) lock_delay_ms: u64,
}

/// A key and its entry without the value, as the response to a write shows them.
fn without_value((key, entry): Pair) -> Pair {
    let entry = KeyEntry {
        value: Rc::default(),
        ..(*entry).clone()
    };
    (key, Rc::new(entry))
}

impl State {
    /// Applies an entry. Keys whose sessions have ended are added to `released`.
    pub(crate) fn apply(
        &mut self,
        index: u64,
        command: &Command,
        released: &mut Vec<ReleasedKey>,
    ) -> Result<CommandResult, String> {
        self.index = index;
        match command {
            Command::Key(operation) => match self.execute(index, operation) {
                Ok(_) => Ok(CommandResult::Done(true)),
                Err(Refusal::Condition(_)) => Ok(CommandResult::Done(false)),
                Err(Refusal::Invalid(problem)) => Err(problem),
            },
            Command::Transaction(operations) => Ok(self.transact(index, operations)),
            Command::CreateSession(session) => self.create_session(index, session),
            Command::DestroySession(id) => {
                self.end_session(index, id, released);
                Ok(CommandResult::Done(true))
            }
            Command::Register(registration) => {
                self.register(index, registration, released);
                Ok(CommandResult::Done(true))
            }
            Command::DeregisterNode(node) => {
                self.catalog.remove_node(index, node);
                for session in self.sessions.clone().values() {
                    if session.node == *node {
                        self.end_session(index, &session.id, released);
                    }
                }
                Ok(CommandResult::Done(true))
            }
            Command::Deregister { node, service } => {
                for check in self.catalog.remove_service(index, node, service) {
                    self.end_sessions_of(index, node, &check, released);
                }
                Ok(CommandResult::Done(true))
            }
        }
    }

    fn execute(&mut self, index: u64, operation: &KeyOperation) -> Result<Vec<Pair>, Refusal> {
        let has_session = self.sessions.contains_key(operation.session.as_str());
        self.keys.execute(index, operation, has_session)
    }

    /// Executes all operations, or none.
    fn transact(&mut self, index: u64, operations: &[KeyOperation]) -> CommandResult {
        let before = self.keys.clone();
        let mut results = Vec::new();
        let mut problems = Vec::new();
        for (place, operation) in operations.iter().enumerate() {
            match self.execute(index, operation) {
                Ok(pairs) if matches!(operation.verb, Verb::Get | Verb::GetTree) => {
                    results.extend(pairs);
                }
                Ok(pairs) => results.extend(pairs.into_iter().map(without_value)),
                Err(Refusal::Condition(problem) | Refusal::Invalid(problem)) => {
                    problems.push((place, problem));
                }
            }
        }
        if problems.is_empty() {
            return CommandResult::Transaction(results);
        }
        self.keys = before;
        CommandResult::Prevented(problems)
    }

    fn create_session(&mut self, index: u64, session: &Session) -> Result<CommandResult, String> {
        if !self.catalog.nodes.contains_key(session.node.as_str()) {
            return Err("Missing node registration".to_owned());
        }
        for id in &session.node_checks {
            match self.catalog.check(&session.node, id) {
                None => return Err(format!("Missing check '{id}' registration")),
                Some(check) if check.status == CheckStatus::Critical => {
                    return Err(format!("Check '{id}' is in critical state"));
                }
                Some(_) => {}
            }
        }
        let created = Session {
            create_index: index,
            modify_index: index,
            ..session.clone()
        };
        self.sessions_index = index;
        self.sessions
            .insert(created.id.as_str().into(), Rc::new(created));
        Ok(CommandResult::Session(session.id.clone()))
    }

    fn register(
        &mut self,
        index: u64,
        registration: &Registration,
        released: &mut Vec<ReleasedKey>,
    ) {
        let Registration {
            node,
            service,
            checks,
        } = registration;
        self.catalog.put_node(index, node.clone());
        if let Some(service) = service {
            self.catalog.put_service(index, &node.node, service.clone());
        }
        for check in checks {
            self.catalog.put_check(index, &node.node, check.clone());
            if check.status == CheckStatus::Critical {
                self.end_sessions_of(index, &node.node, &check.id, released);
            }
        }
    }

    /// Ends the sessions that a check has kept alive.
    fn end_sessions_of(
        &mut self,
        index: u64,
        node: &str,
        check: &str,
        released: &mut Vec<ReleasedKey>,
    ) {
        let sessions: Vec<Rc<Session>> = self
            .sessions
            .values()
            .filter(|session| {
                session.node == node && session.node_checks.iter().any(|id| id == check)
            })
            .cloned()
            .collect();
        for session in sessions {
            self.end_session(index, &session.id, released);
        }
    }

    fn end_session(&mut self, index: u64, id: &str, released: &mut Vec<ReleasedKey>) {
        let Some(session) = self.sessions.remove(id) else {
            return;
        };
        self.sessions_index = index;
        let is_deleting = session.behavior == Behavior::Delete;
        let keys = self.keys.end_session(index, id, is_deleting);
        let lock_delay_ms = session.lock_delay_ms().min(MAX_LOCK_DELAY_MS);
        released.extend(
            keys.into_iter()
                .map(|key| ReleasedKey { key, lock_delay_ms }),
        );
    }
}
