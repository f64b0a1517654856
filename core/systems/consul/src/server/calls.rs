//! Where a call goes: it is answered here, forwarded to the leader, or held until there is one.

use crate::call::{Call, Mode};
use crate::effects::Effects;
use crate::http::Response;
use crate::message::Body;
use glassraft_base::{Change, NodeId};

use super::state::{Caller, ForwardedCall, HeldCall, Server};

/// How long a call waits for a leader (`rpc_hold_timeout`).
const HOLD_MS: u64 = 7_000;

/// How long a server waits for the response of another (`rpc_client_timeout`). Blocking queries have their
/// own time on top.
const CALL_MS: u64 = 60_000;

/// How long a server waits for the refusal of a call that has met a closed connection.
const REFUSAL_MS: u64 = 1_000;

/// The maximum number of open calls at a server.
const MAX_CALLS: usize = 10_000;

/// The longest delay before the Raft loop of a resumed process continues. The other threads of the process may run first.
const WAKE_UP_MS: u64 = 5;

/// A server that has had no input for this long concludes that its process was paused.
const PAUSE_MS: u64 = 2_000;

impl Server {
    /// Takes note of the time before anything else is handled. While a process runs, it has something to
    /// do every second, so a longer silence was a pause.
    pub(crate) fn wake_up(&mut self, effects: &mut Effects<'_>) {
        let last_ms = std::mem::replace(&mut self.last_input_ms, effects.now_ms);
        if effects.now_ms >= last_ms + PAUSE_MS {
            self.raft_resumes_at_ms = Some(effects.now_ms + effects.draw_ms(1, WAKE_UP_MS));
        }
    }

    /// The next time at which something is due.
    pub(crate) fn next_deadline_ms(&self) -> u64 {
        if let Some(at_ms) = self.raft_resumes_at_ms {
            return at_ms;
        }
        let leadership = self.leadership.as_ref();
        let sessions = leadership
            .into_iter()
            .filter_map(|leadership| leadership.sessions.next_ms());
        let held = self.calls.held.iter().map(|call| call.until_ms);
        let forwarded = self.calls.forwarded.values().map(|call| call.until_ms);
        let blocked = self.calls.blocked.iter().map(|read| read.until_ms);
        let calls = sessions.chain(held).chain(forwarded).chain(blocked);
        let others = [
            self.next_raft_deadline_ms(),
            self.membership.next_deadline_ms(),
            self.agent.next_deadline_ms(),
        ];
        calls
            .chain(others)
            .chain(self.next_autopilot_deadline_ms())
            .min()
            .unwrap_or(u64::MAX)
    }

    /// Does everything that is due.
    pub(crate) fn tick(&mut self, effects: &mut Effects<'_>) {
        if self
            .raft_resumes_at_ms
            .is_some_and(|at| at > effects.now_ms)
        {
            return;
        }
        if self.raft_resumes_at_ms.take().is_some() {
            for (from, body) in std::mem::take(&mut self.inbox) {
                self.deliver(from, body, effects);
            }
            self.retry_held(effects);
        }
        self.tick_raft(effects);
        self.settle(effects);
        self.tick_autopilot(effects.now_ms);
        self.membership.tick(effects);
        self.end_sessions(effects);
        self.end_calls(effects);
        self.end_blocked(effects);
        self.sync_agent(effects);
        self.settle(effects);
    }

    /// Handles a message of another node.
    pub(crate) fn deliver(&mut self, from: NodeId, body: Body, effects: &mut Effects<'_>) {
        if self.raft_resumes_at_ms.is_some() {
            self.inbox.push((from, body));
            return;
        }
        if !matches!(body, Body::Closed | Body::Refused { .. }) && self.unreachable == Some(from) {
            self.unreachable = None;
            self.retry_held(effects);
        }
        match body {
            Body::Raft(message, snapshot) => self.step(from, *message, snapshot, effects),
            Body::Call { id, program, call } => {
                if self.calls.received.insert((id, from)) {
                    self.call(Caller::Server(from, id, program), *call, effects);
                }
                if self.calls.received.len() > MAX_CALLS {
                    self.calls.received.pop_first();
                }
            }
            Body::Response { id, response } => {
                if let Some(forwarded) = self.calls.forwarded.remove(&id) {
                    self.respond(forwarded.caller, *response, effects);
                }
            }
            Body::Refused { id } => {
                self.unreachable = Some(from);
                if let Some(forwarded) = self.calls.forwarded.remove(&id) {
                    self.hold(forwarded, effects);
                }
            }
            Body::Closed => self.on_closed(from, effects),
            Body::Gossip(gossip) => self.membership.deliver(from, gossip, effects),
        }
        self.settle(effects);
    }

    /// Handles the stop of another server. Reads can be asked again elsewhere; a write may have been executed.
    fn on_closed(&mut self, from: NodeId, effects: &mut Effects<'_>) {
        self.unreachable = Some(from);
        self.on_peer_closed(from);
        let is_read = |call: &ForwardedCall| matches!(call.call, Call::Read(_));
        let there = |call: &ForwardedCall| call.to == from;
        let reads: Vec<ForwardedCall> = self
            .calls
            .forwarded
            .extract_if(.., |_, call| there(call) && is_read(call))
            .map(|(_, call)| call)
            .collect();
        for forwarded in reads {
            self.hold(forwarded, effects);
        }
        for call in self.calls.forwarded.values_mut().filter(|call| there(call)) {
            call.is_closed = true;
            call.until_ms = effects.now_ms + REFUSAL_MS;
        }
    }

    fn hold(&mut self, forwarded: ForwardedCall, effects: &mut Effects<'_>) {
        let ForwardedCall {
            caller,
            call,
            hold_until_ms,
            ..
        } = forwarded;
        self.dispatch(caller, call, hold_until_ms, effects);
    }

    /// Handles a new call.
    pub(crate) fn call(&mut self, caller: Caller, call: Call, effects: &mut Effects<'_>) {
        if self.open_calls() >= MAX_CALLS {
            let problem =
                "Your IP is issuing too many concurrent connections, please rate limit your calls";
            self.respond(caller, Response::new(429, problem), effects);
            return;
        }
        let hold_until_ms = effects.now_ms + HOLD_MS;
        self.dispatch(caller, call, hold_until_ms, effects);
    }

    /// Answers a call, passes it on to the leader, or holds it until there is one.
    fn dispatch(
        &mut self,
        caller: Caller,
        mut call: Call,
        hold_until_ms: u64,
        effects: &mut Effects<'_>,
    ) {
        // In recorded runs, a server answers reads even if it has not applied what its log has.
        let answers_at_once = !self.behaviour.has(Change::ConsulFirstReads);
        if let Call::Read(read) = &mut call
            && read.mode == Mode::Stale
            && self.last_contact_ms.is_none()
            && !answers_at_once
        {
            // Before its first contact, a server leaves stale reads to the leader (`rpc.go`, `canServeReadRequest`).
            read.mode = Mode::Default;
        }
        let mode = match &call {
            Call::Read(read) => Some(read.mode),
            _ => None,
        };
        let leader = self.reported.leader;
        let is_asleep = self.raft_resumes_at_ms.is_some();
        let is_ready = self
            .leadership
            .as_ref()
            .map(|leadership| leadership.is_ready);
        // A leader that has just started lacks what it had before until it has applied its log. The real one answers
        // all the same, but there the time is much shorter: its messages take less than a millisecond.
        let has_news = self.reported.commit > self.first_commit;
        let is_handled_here = match (mode, is_ready) {
            (Some(Mode::Stale), _) => true,
            (Some(Mode::Default), Some(is_ready)) => is_ready || has_news || answers_at_once,
            (Some(Mode::Consistent), Some(is_ready)) => is_ready && !is_asleep,
            (_, Some(_)) => !is_asleep,
            (_, None) => false,
        };
        if is_handled_here {
            self.execute(caller, call, effects);
        } else if let Some(to) = leader.filter(|leader| {
            !is_asleep && *leader != self.node && self.unreachable != Some(*leader)
        }) {
            self.forward(to, caller, call, hold_until_ms, effects);
        } else {
            self.calls.held.push(HeldCall {
                caller,
                call,
                until_ms: hold_until_ms,
            });
        }
    }

    fn execute(&mut self, caller: Caller, call: Call, effects: &mut Effects<'_>) {
        match call {
            Call::Write(command) => self.propose(caller, command, effects),
            Call::Renew(session) => self.renew(caller, &session, effects),
            Call::Read(read) => self.read(caller, read, effects),
        }
    }

    fn forward(
        &mut self,
        to: NodeId,
        caller: Caller,
        call: Call,
        hold_until_ms: u64,
        effects: &mut Effects<'_>,
    ) {
        self.calls.sent += 1;
        let id = self.calls.sent;
        let body = Body::Call {
            id,
            program: caller.program(),
            call: Box::new(call.clone()),
        };
        effects.send(to, body);
        let wait_ms = match &call {
            Call::Read(read) if read.after > 0 => read.wait_ms * 17 / 16,
            _ => 0,
        };
        let forwarded = ForwardedCall {
            to,
            caller,
            call,
            hold_until_ms,
            until_ms: effects.now_ms + CALL_MS + wait_ms,
            is_closed: false,
        };
        self.calls.forwarded.insert(id, forwarded);
    }

    /// Dispatches the calls again that wait for a leader.
    pub(super) fn retry_held(&mut self, effects: &mut Effects<'_>) {
        for held in std::mem::take(&mut self.calls.held) {
            self.dispatch(held.caller, held.call, held.until_ms, effects);
        }
    }

    /// Gives up the calls that have waited long enough.
    fn end_calls(&mut self, effects: &mut Effects<'_>) {
        let now_ms = effects.now_ms;
        let held: Vec<HeldCall> = self
            .calls
            .held
            .extract_if(.., |call| call.until_ms <= now_ms)
            .collect();
        let refusal = if self.is_leader() {
            "Not ready to serve consistent reads"
        } else {
            "No cluster leader"
        };
        for call in held {
            self.respond(call.caller, Response::error(refusal), effects);
        }
        let lost: Vec<ForwardedCall> = self
            .calls
            .forwarded
            .extract_if(.., |_, call| call.until_ms <= now_ms)
            .map(|(_, call)| call)
            .collect();
        for call in lost {
            let problem = if call.is_closed {
                "rpc error making call: EOF"
            } else {
                "rpc error making call: i/o deadline reached"
            };
            self.respond(call.caller, Response::error(problem), effects);
        }
    }

    /// Sends a response to its caller.
    pub(super) fn respond(
        &mut self,
        caller: Caller,
        mut response: Response,
        effects: &mut Effects<'_>,
    ) {
        match caller {
            Caller::Client(call) => effects.respond(call, response),
            Caller::Server(node, id, _) => {
                if response.status == 500 {
                    response.body.insert_str(0, "rpc error making call: ");
                }
                let response = Box::new(response);
                effects.send(node, Body::Response { id, response });
            }
            Caller::Agent {
                service,
                command,
                client,
            } => {
                if response.is_ok() {
                    let node = self.node_entry(self.node);
                    self.agent.on_synced(&service, &command, node);
                }
                if let Some(client) = client {
                    effects.respond(client, Response::ok(""));
                }
            }
            Caller::Reconciler(_) | Caller::SessionTimer => {}
        }
    }
}
