//! What a leader does: writes, sessions, locks, and the catalog's entries of nodes.

use std::rc::Rc;

use crate::effects::Effects;
use crate::http::{Response, to_json, write_response};
use crate::message::Liveness;
use crate::state::{
    CONSUL_SERVICE, Check, CheckStatus, Command, NodeEntry, Registration, SERF_HEALTH, Service,
    Session, Verb,
};
use crate::{address, duration, uuid};
use glassraft_base::Behaviour;
use glassraft_base::NodeId;
use glassraft_world::promises::changed_keys;

use super::state::{Caller, Server};

/// The limits of a session's TTL, in ms.
const MIN_TTL_MS: u64 = 10_000;
const MAX_TTL_MS: u64 = 86_400_000;

/// A session ends when its TTL has passed this often (`SessionTTLMultiplier`).
const TTL_MULTIPLIER: u64 = 2;

/// The error of a write whose leader has stepped down. The write may still take effect.
const LEADERSHIP_LOST: &str = "leadership lost while committing log";

impl Server {
    /// Appends a write to the log, unless its lock delay or its session forbids it.
    pub(super) fn propose(
        &mut self,
        caller: Caller,
        mut command: Command,
        effects: &mut Effects<'_>,
    ) {
        match &mut command {
            Command::Key(operation)
                if operation.verb == Verb::Lock && self.has_lock_delay(&operation.key, effects) =>
            {
                self.respond(caller, Response::ok("false"), effects);
                return;
            }
            Command::Transaction(operations) => {
                let mut locks = operations.iter();
                let delayed = locks.position(|operation| {
                    operation.verb == Verb::Lock && self.has_lock_delay(&operation.key, effects)
                });
                if let Some(place) = delayed {
                    let key = &operations[place].key;
                    let problem = format!("failed to lock key {key:?} due to lock delay");
                    let reply = crate::state::CommandResult::Prevented(vec![(place, problem)]);
                    self.respond(caller, write_response(Ok(reply)), effects);
                    return;
                }
            }
            Command::CreateSession(session) => {
                if let Err(problem) = check_ttl(session, self.behaviour) {
                    self.respond(caller, Response::error(problem), effects);
                    return;
                }
                session.id = effects.new_uuid();
            }
            _ => {}
        }
        if !self.raft.propose(command.encode()) {
            let problem = Response::error("node is not the leader");
            self.respond(caller, problem, effects);
            return;
        }
        let index = self.raft.last_index();
        if let Some(leadership) = &mut self.leadership {
            leadership.writes.insert(index, caller);
        }
    }

    /// Whether a key is in its lock delay, because the session of its last holder was invalidated.
    fn has_lock_delay(&self, key: &str, effects: &mut Effects<'_>) -> bool {
        let until = self.lock_delays.get(key);
        let is_delayed = until.is_some_and(|until| *until > effects.now_ms);
        if is_delayed {
            effects.log(format!(
                "agent.server.kvs: Rejecting lock of key due to lock-delay: key={key}"
            ));
        }
        is_delayed
    }

    /// Applies a committed entry, and responds to its caller.
    pub(super) fn apply(&mut self, index: u64, effects: &mut Effects<'_>) {
        let entry = self.raft.log().entry(index);
        let is_no_op = entry.is_none_or(|entry| entry.data().is_empty());
        let (term, command) = match entry {
            Some(entry) => (entry.term(), Command::decode(entry.data())),
            None => (0, None),
        };
        let Some(command) = command else {
            self.state.index = index;
            if is_no_op && term == self.raft.term() {
                self.begin_leadership(effects);
            }
            return;
        };
        let sessions_before = self.state.sessions.clone();
        let mut released = Vec::new();
        let reply = self.state.apply(index, &command, &mut released);
        self.lock_delays.retain(|_, until| *until > effects.now_ms);
        for lock in released {
            if lock.lock_delay_ms > 0 {
                let until_ms = effects.now_ms + lock.lock_delay_ms;
                self.lock_delays.insert(lock.key, until_ms);
            }
        }
        let Some(leadership) = &mut self.leadership else {
            return;
        };
        if let Command::CreateSession(session) = &command
            && reply.is_ok()
        {
            let id = session.id.as_str().into();
            if let Some(ttl_ms) = ttl_ms(session) {
                let ends_at_ms = effects.now_ms + TTL_MULTIPLIER * ttl_ms;
                leadership.sessions.insert(id, ends_at_ms);
            }
        }
        let sessions = &self.state.sessions;
        for id in changed_keys(&sessions_before, sessions) {
            if !sessions.contains_key(id) {
                leadership.sessions.remove(id);
            }
        }
        if let Some(caller) = leadership.writes.remove(&index) {
            self.respond(caller, write_response(reply), effects);
        }
    }

    /// Begins to act as the leader, which has now applied the first entry of its term, and so all entries before it.
    fn begin_leadership(&mut self, effects: &mut Effects<'_>) {
        let Some(leadership) = &mut self.leadership else {
            return;
        };
        leadership.is_ready = true;
        let sessions = self.state.sessions.iter();
        leadership.sessions = sessions
            .filter_map(|(id, session)| {
                let ends_at_ms = effects.now_ms + TTL_MULTIPLIER * ttl_ms(session)?;
                Some((Rc::clone(id), ends_at_ms))
            })
            .collect();
        effects.log("agent.server: cluster leadership acquired");
        self.retry_held(effects);
    }

    /// Ends the calls that wait for this server as the leader.
    pub(super) fn lose_leadership(&mut self, effects: &mut Effects<'_>) {
        let Some(leadership) = self.leadership.take() else {
            return;
        };
        effects.log("agent.server: cluster leadership lost");
        let reads = leadership.unchecked.into_values();
        let callers = leadership.writes.into_values();
        for caller in callers.chain(reads.map(|read| read.caller)) {
            self.respond(caller, Response::error(LEADERSHIP_LOST), effects);
        }
    }

    /// Restarts the timer of a session.
    pub(super) fn renew(&mut self, caller: Caller, id: &Rc<str>, effects: &mut Effects<'_>) {
        let Some(session) = self.state.sessions.get(id) else {
            let problem = format!("Session id '{id}' not found");
            self.respond(caller, Response::new(404, problem), effects);
            return;
        };
        let body = to_json(&[&**session]);
        if let (Some(leadership), Some(ttl_ms)) = (&mut self.leadership, ttl_ms(session)) {
            let ends_at_ms = effects.now_ms + TTL_MULTIPLIER * ttl_ms;
            leadership.sessions.insert(Rc::clone(id), ends_at_ms);
        }
        self.respond(caller, Response::ok(body), effects);
    }

    /// Ends the sessions that were not renewed in time.
    pub(super) fn end_sessions(&mut self, effects: &mut Effects<'_>) {
        let Some(leadership) = &mut self.leadership else {
            return;
        };
        let due = leadership.sessions.due(effects.now_ms);
        for id in &due {
            leadership.sessions.remove(id);
        }
        for id in due {
            effects.log(format!("agent.server: Session TTL expired: session={id}"));
            let command = Command::DestroySession(id.to_string());
            self.propose(Caller::SessionTimer, command, effects);
        }
    }

    /// Brings the catalog's entries of the nodes in line with the gossip and the configuration.
    pub(super) fn reconcile(&mut self, effects: &mut Effects<'_>) {
        let Some(leadership) = self
            .leadership
            .as_ref()
            .filter(|leadership| leadership.is_ready)
        else {
            return;
        };
        let is_pending = |node| {
            let mut callers = leadership.writes.values();
            callers.any(|caller| *caller == Caller::Reconciler(node))
        };
        let is_committed = self.configurations.is_committed(self.raft.commit_index());
        let differs = |node: &NodeId| {
            let known = self.state.catalog.check(&node.to_string(), SERF_HEALTH);
            if !self.configurations.includes(*node) {
                return known.is_some() && is_committed && self.has_left(*node);
            }
            known.map(|check| check.status) != Some(self.serf_status(*node))
        };
        let nodes = NodeId::first(self.nodes);
        let changed: Vec<NodeId> = nodes
            .filter(|node| differs(node) && !is_pending(*node))
            .collect();
        for node in changed {
            let command = if self.has_left(node) {
                effects.log(format!(
                    "agent.server: deregistering member: member={node} reason=left"
                ));
                Command::DeregisterNode(node.to_string())
            } else {
                self.registration_of(node, effects)
            };
            self.propose(Caller::Reconciler(node), command, effects);
        }
    }

    fn serf_status(&self, node: NodeId) -> CheckStatus {
        match self.membership.liveness(node) {
            Liveness::Alive | Liveness::Suspect => CheckStatus::Passing,
            Liveness::Failed => CheckStatus::Critical,
        }
    }

    pub(super) fn node_entry(&self, node: NodeId) -> NodeEntry {
        NodeEntry {
            id: uuid::of_node(self.seed, node),
            node: node.to_string(),
            address: address::ip(node),
            datacenter: "dc1".to_owned(),
            ..NodeEntry::default()
        }
    }

    /// The entry of a node with its server and its health check.
    fn registration_of(&self, node: NodeId, effects: &mut Effects<'_>) -> Command {
        let status = self.serf_status(node);
        let (change, output) = match status {
            CheckStatus::Critical => (
                "member failed, marking health critical",
                "Agent not live or unreachable",
            ),
            _ => (
                "member joined, marking health alive",
                "Agent alive and reachable",
            ),
        };
        effects.log(format!("agent.server: {change}: member={node}"));
        Command::Register(Box::new(Registration {
            node: self.node_entry(node),
            service: Some(Service {
                id: CONSUL_SERVICE.to_owned(),
                service: CONSUL_SERVICE.to_owned(),
                port: 8300,
                ..Service::default()
            }),
            checks: vec![Check {
                id: SERF_HEALTH.to_owned(),
                name: "Serf Health Status".to_owned(),
                status,
                output: output.to_owned(),
                ..Check::default()
            }],
        }))
    }
}

fn ttl_ms(session: &Session) -> Option<u64> {
    let ttl_ms = duration::accepted_ms(&session.ttl);
    ttl_ms.filter(|ttl_ms| *ttl_ms > 0)
}

fn check_ttl(session: &Session, behaviour: Behaviour) -> Result<(), String> {
    let ttl = &session.ttl;
    if ttl.is_empty() {
        return Ok(());
    }
    let ttl_ms = duration::parse_ms(ttl, behaviour)
        .map_err(|problem| format!("Session TTL '{ttl}' invalid: {problem}"))?;
    match ttl_ms {
        0 | MIN_TTL_MS..=MAX_TTL_MS => Ok(()),
        _ => Err(format!(
            "Invalid Session TTL '{}', must be between [10s=24h0m0s]",
            ttl_ms * 1_000_000
        )),
    }
}
