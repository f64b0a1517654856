//! Runs the nodes of a question, and notes what they do until the future is certain.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use glassraft_base::{Micros, NodeId, Role, TimerKind, Wording};
use glassraft_run::{Frame, NodeFrame, Run};
use glassraft_world::{
    Action, Event, EventId, EventKind, MessageKind, NodeEvent, Note, Packet, Ruling,
};

use super::ending::{End, is_shielded, is_stable, obstacle};
use super::question::{Timing, needs_timeout};
use super::step::{Flight, Reign, Step, StepKind, Tie};

/// The maximum number of events in a run. It takes very frequent heartbeats to reach it.
const MAX_EVENTS: u64 = 40_000;

/// A message that a node handles, or without one the expiry of its election timer.
struct Input {
    before: Rc<NodeFrame>,
    packet: Option<Packet>,
}

/// What has been observed in the run of a question on timing: who led when, and the steps and messages that decided it.
#[derive(Default)]
pub(super) struct Observation {
    pub(super) reigns: Vec<Reign>,
    pub(super) steps: Vec<Step>,
    pub(super) flights: Vec<Flight>,
    pub(super) ties: Vec<Tie>,
    pub(super) now: Micros,
    /// The messages under way, by the event that has sent them, each with the time of that event.
    under_way: BTreeMap<u64, (Micros, Packet)>,
    /// The kind, sender, receiver and term of each flight.
    drawn: BTreeSet<(MessageKind, NodeId, NodeId, u32)>,
    /// The inputs at the current time.
    inputs: Vec<Input>,
    /// How often each node has timed out.
    elections: BTreeMap<NodeId, usize>,
    /// When the cluster was last unstable, or a log or a commit index changed.
    unsettled_us: Micros,
    /// The states in which elections have begun since a log last changed, with their times.
    states: BTreeMap<Vec<u64>, Micros>,
}

impl Observation {
    /// Observes at most about `max_elections` elections.
    pub(super) fn run(timing: &Timing, max_elections: usize) -> Result<(Self, End), Wording> {
        let mut run = timing.run()?;
        let mut observation = Self::default();
        let leaders = run
            .frame()
            .nodes
            .iter()
            .filter(|own| own.role() == Some(Role::Leader));
        observation.reigns.extend(leaders.map(|own| reign(own, 0)));
        let slowest = timing
            .links
            .values()
            .flatten()
            .fold(timing.delay_us, |most, us| most.max(*us));
        // Within this time, a leader hears the replies to its next heartbeats.
        let settling_us = 2 * slowest + timing.heartbeat_us();
        for (id, event) in run.trace().since(EventId(0)) {
            observation.note_traffic(id.0, event, false);
        }
        for (at_us, node) in timing.schedule() {
            while run.next_at().is_some_and(|next| next <= at_us) {
                if !observation.has_room(&run, max_elections) {
                    return Ok((observation, End::Open));
                }
                observation.instant(&mut run, at_us);
                check_timers(timing, run.frame())?;
            }
            run.advance(at_us);
            observation.crash(&mut run, node)?;
        }
        let last_crash_us = observation.now;
        let mut calm = None;
        let is_quiet_start = timing.crashes.is_empty() && observation.reigns.is_empty();
        let mut hopeless = if is_quiet_start {
            obstacle(timing, run.frame())
        } else {
            None
        };
        while observation.has_room(&run, max_elections)
            && observation.instant(&mut run, Micros::MAX)
        {
            let frame = run.frame();
            check_timers(timing, frame)?;
            let holds = is_stable(timing, frame)
                .then_some(End::Stable)
                .or_else(|| is_shielded(timing, frame).then_some(End::Shielded));
            if std::mem::replace(&mut calm, holds) != holds || holds.is_none() {
                observation.unsettled_us = observation.now;
            }
            // By then, all that a crashed node or a former leader has sent has arrived.
            let vacant_us = observation
                .reigns
                .iter()
                .try_fold(last_crash_us, |latest, led| Some(latest.max(led.until_us?)));
            let attempt =
                vacant_us.and_then(|us| observation.steps.iter().find(|step| step.at_us > us));
            let has_tried =
                attempt.is_some_and(|first| observation.now >= first.at_us + 2 * slowest);
            if has_tried {
                hopeless = obstacle(timing, frame);
            }
            let end = if holds.is_some() && observation.now > observation.unsettled_us + settling_us
            {
                holds
            } else if hopeless.is_some() && has_tried {
                hopeless
            } else {
                observation.repetition(timing, frame)
            };
            if let Some(end) = end {
                return Ok((observation, hopeless.unwrap_or(end)));
            }
        }
        Ok((observation, hopeless.unwrap_or(End::Open)))
    }

    fn has_room(&self, run: &Run, max_elections: usize) -> bool {
        run.trace().len() < MAX_EVENTS && self.elections.values().sum::<usize>() < max_elections
    }

    fn crash(&mut self, run: &mut Run, node: NodeId) -> Result<(), Wording> {
        let event = run.trace().len();
        let at_us = run.now();
        let term = run.frame().nodes[node.index()].term;
        run.act(Action::Crash { node })
            .map_err(|error| error.to_string())?;
        for (id, effect) in run.trace().since(EventId(event)) {
            self.note_traffic(id.0, effect, false);
        }
        self.now = at_us;
        self.unsettled_us = at_us;
        self.steps.push(Step {
            event,
            at_us,
            node,
            term,
            kind: StepKind::Crashes,
        });
        if let Some(ended) = self
            .reigns
            .iter_mut()
            .find(|own| own.node == node && own.until_us.is_none())
        {
            ended.until_us = Some(at_us);
            ended.has_crashed = true;
        }
        Ok(())
    }

    /// Runs through the next time at which anything happens, and returns whether there is one up to `limit_us`.
    fn instant(&mut self, run: &mut Run, limit_us: Micros) -> bool {
        self.inputs.clear();
        let mut nodes = run.frame().nodes.clone();
        let mut next = run.step_until(limit_us);
        let has_events = next.is_some();
        self.now = run.now();
        while let Some(first) = next {
            let is_heeded = !run
                .trace()
                .since(first)
                .flat_map(|(_, event)| event.notes())
                .any(|note| matches!(note, Note::Ruled(_, Ruling::VoteDisregarded)));

            for (id, event) in run.trace().since(first) {
                let at = event.node().index();
                let earlier = self.steps.len();
                if id == first && is_heeded {
                    self.note_input(id.0, event, &nodes[at], &run.frame().nodes[at]);
                } else if id == first
                    && let EventKind::Delivered { packet, .. } = event.kind
                {
                    self.note_disregard(id.0, packet, &nodes[at]);
                }
                self.note_traffic(id.0, event, self.steps.len() > earlier);
            }
            nodes.clone_from(&run.frame().nodes);
            next = run.step_until(self.now);
        }
        has_events
    }

    fn note_traffic(&mut self, id: u64, event: &Event, has_effect: bool) {
        match event.kind {
            EventKind::Sent { packet, .. } => drop(self.under_way.insert(id, (event.at, packet))),
            EventKind::Delivered { sent, packet, .. } | EventKind::Lost { sent, packet, .. } => {
                let sent_us = self.under_way.remove(&sent.0).map_or(0, |(at, _)| at);
                let arrival =
                    matches!(event.kind, EventKind::Delivered { .. }).then_some((id, event.at));
                let matters =
                    has_effect || arrival.is_none() || packet.kind != MessageKind::AppendResponse;
                if matters
                    && self
                        .drawn
                        .insert((packet.kind, packet.from, packet.to, packet.term))
                {
                    self.flights.push(Flight {
                        packet,
                        sent: (sent.0, sent_us),
                        arrival,
                    });
                }
                if packet.reject && packet.kind == MessageKind::AppendResponse && arrival.is_some()
                {
                    self.unsettled_us = event.at;
                }
            }
            EventKind::Node {
                event: NodeEvent::Appended { .. } | NodeEvent::Committed { .. },
                ..
            } => {
                self.unsettled_us = event.at;
                self.states.clear();
            }
            _ => {}
        }
    }

    fn note_input(&mut self, id: u64, event: &Event, before: &Rc<NodeFrame>, after: &NodeFrame) {
        let node = after.node;
        let mut kinds = Vec::new();
        let mut peer = after.node;
        let had_led = before.role() == Some(Role::Leader);
        if after.role() == Some(Role::Follower) && before.role() != after.role() {
            kinds.push(StepKind::StepsDown);
            if had_led && let Some(ended) = self.reigns.iter_mut().rfind(|own| own.node == node) {
                ended.until_us = Some(self.now);
            }
        }
        match event.kind {
            EventKind::Node {
                event: NodeEvent::TimedOut(TimerKind::Election),
                ..
            } => {
                *self.elections.entry(node).or_default() += 1;
                kinds.extend((after.term > before.term).then_some(StepKind::Stands));
                self.note_tie(before, None);
            }
            EventKind::Delivered { packet, sent, .. } => {
                peer = packet.from;
                kinds.extend(reaction(&packet, before, after));
                // Without delays, a reply has the time of its request, but it cannot come first.
                let is_instant = self
                    .under_way
                    .get(&sent.0)
                    .is_some_and(|(at, _)| *at == self.now);
                if !(is_instant && packet.kind.is_response()) {
                    self.note_tie(before, Some(packet));
                }
                let is_due = |own: &NodeFrame| {
                    own.election_timer
                        .is_some_and(|timer| timer.expires_at == self.now)
                };
                if is_due(before) && !is_due(after) {
                    self.note_tie(before, None);
                }
            }
            _ => {}
        }
        if after.role() == Some(Role::Leader) && !had_led {
            kinds.push(StepKind::Wins(peer));
            self.reigns.push(reign(after, self.now));
        }
        let at_us = self.now;
        let term = after.term;
        self.steps.extend(kinds.into_iter().map(|kind| Step {
            event: id,
            at_us,
            node,
            term,
            kind,
        }));
    }

    fn note_disregard(&mut self, event: u64, packet: Packet, own: &Rc<NodeFrame>) {
        self.steps.push(Step {
            event,
            at_us: self.now,
            node: own.node,
            term: own.term,
            kind: StepKind::Ignores(packet.from),
        });
        // The node has learned of its leader only at this very time.
        if self
            .inputs
            .iter()
            .any(|input| input.before.node == own.node && input.before.leader != own.leader)
        {
            self.note_tie(own, Some(packet));
        }
    }

    fn note_tie(&mut self, before: &Rc<NodeFrame>, packet: Option<Packet>) {
        let node = before.node;
        let rival = self
            .inputs
            .iter()
            .find(|input| input.before.node == node && input.competes_with(packet));
        self.ties.extend(rival.map(|input| Tie {
            at_us: self.now,
            node,
            first: input.packet.map(|message| message.from),
            second: packet.map(|message| message.from),
            otherwise: None,
        }));
        self.inputs.push(Input {
            before: Rc::clone(before),
            packet,
        });
    }

    /// Compares the state with the earlier ones in which an election began. Terms and times count from the present.
    fn repetition(&mut self, timing: &Timing, frame: &Frame) -> Option<End> {
        self.inputs.iter().find(|input| input.packet.is_none())?;
        let highest = frame.nodes.iter().map(|own| own.term).max()?;
        // A node outside all configurations hears nothing, so its term falls ever further behind.
        let takes_part = |node: &NodeId| {
            !timing.crashes.contains_key(node)
                && frame.nodes.iter().any(|own| {
                    own.configuration.is_voter(*node)
                        || own.node == *node
                            && (own.election_timer.is_some() || own.role() == Some(Role::Leader))
                })
        };
        let number = |node: Option<NodeId>| node.map_or(0, NodeId::raft_id);
        let mut state = Vec::new();
        for node in timing.running().filter(takes_part) {
            let own = frame.node(node)?;
            let used = self.elections.get(&node).copied().unwrap_or(0);
            let leading = self
                .reigns
                .iter()
                .find(|led| led.node == node && led.until_us.is_none());
            state.extend([
                highest - own.term,
                own.role()? as u64,
                number(own.vote),
                number(own.leader),
                own.votes.iter().map(|voter| 1 << voter.number()).sum(),
                own.election_timer
                    .map_or(0, |timer| timer.expires_at.saturating_sub(self.now)),
                timing.timeouts(node).len().saturating_sub(used + 1) as u64,
                leading.map_or(0, |led| self.now - led.from_us),
            ]);
        }
        for (sent_us, packet) in self.under_way.values() {
            state.extend([
                self.now - sent_us,
                highest - u64::from(packet.term),
                packet.kind as u64,
                packet.from.raft_id(),
                packet.to.raft_id(),
                packet.reject.into(),
                packet.index.into(),
                packet.entries.into(),
            ]);
        }
        let period_us = self.now - self.states.insert(state, self.now)?;
        Some(End::Repeats { period_us })
    }
}

impl Input {
    /// Whether the node might act differently if the other input came first.
    fn competes_with(&self, other: Option<Packet>) -> bool {
        let own = &self.before;
        let has_effect = |packet: &Packet| {
            let counts_in_term = match packet.kind {
                MessageKind::VoteRequest => own.vote.is_none(),
                MessageKind::VoteResponse => !packet.reject && own.role() == Some(Role::Candidate),
                kind => kind.is_from_leader(),
            };
            u64::from(packet.term) + u64::from(counts_in_term) > own.term
        };
        let are_rivals = self.packet.zip(other).is_none_or(|(first, second)| {
            let both_ask = [first.kind, second.kind] == [MessageKind::VoteRequest; 2];
            first.from != second.from && (first.term != second.term || both_ask)
        });
        are_rivals && self.packet.iter().chain(&other).all(has_effect)
    }
}

/// Checks that no timer lacks its timeout. A leader needs none, unless it steps down and may stand again.
fn check_timers(timing: &Timing, frame: &Frame) -> Result<(), Wording> {
    let lacks_one = |own: &&Rc<NodeFrame>| {
        own.role() == Some(Role::Follower)
            && own.election_timer.is_some()
            && timing.timeouts(own.node).is_empty()
    };
    frame
        .nodes
        .iter()
        .find(lacks_one)
        .map_or(Ok(()), |own| Err(needs_timeout(own.node)))
}

fn reign(leader: &NodeFrame, from_us: Micros) -> Reign {
    Reign {
        node: leader.node,
        term: leader.term,
        from_us,
        until_us: None,
        has_crashed: false,
    }
}

/// What a node has made of a message, apart from changing its role.
fn reaction(packet: &Packet, before: &NodeFrame, after: &NodeFrame) -> Option<StepKind> {
    let is_stale = u64::from(packet.term) < after.term;
    let is_news = (before.term, before.leader) != (after.term, after.leader);
    let kind = match packet.kind {
        MessageKind::VoteRequest if is_stale => StepKind::RefusesTerm,
        MessageKind::VoteRequest if after.vote == Some(packet.from) => StepKind::Grants,
        MessageKind::VoteRequest if after.vote.is_some() => StepKind::RefusesVoted,
        MessageKind::VoteRequest => StepKind::RefusesLog,
        MessageKind::VoteResponse if packet.reject => return None,
        MessageKind::VoteResponse if is_stale => StepKind::Discards,
        MessageKind::VoteResponse if after.role() == Some(Role::Candidate) => StepKind::Counts,
        _ if is_news && after.leader == Some(packet.from) => StepKind::Follows,
        _ => return None,
    };
    Some(kind(packet.from))
}
