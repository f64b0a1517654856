//! How the events of a run become a chart.

use std::collections::{BTreeMap, VecDeque};
use std::ops::Range;
use std::rc::Rc;

use glassraft_base::{Micros, NodeId, Role};
use glassraft_maelstrom::line::MessageLine;
use glassraft_run::{BranchId, Frame, Gist, NodeFrame, NodeState, Run, Trace};
use glassraft_world::{
    Action, Event, EventId, EventKind, MessageKind, NodeEvent, Packet, ServiceMessage, SystemKind,
};

use crate::fact::Fact;
use crate::narration::Tally;

use super::axis::{Extent, SLANT_EM, Scale, Step};
use super::chart::Chart;
use super::clients::{Clients, Exchange};
use super::entries;
use super::items::{Arrow, Content, Fault, Note, Party, Remark, Span};
use super::routine::{Routine, confirms_query};

/// The number of events between two of the chart's records of which messages are under way.
const UNDER_WAY_EVERY: u64 = 512;

/// The distance that two chips or bars on the same lane need, in em.
const CHIP_EM: f64 = 2.0;

/// The room that the label of a client's arrow needs beside it, in em.
const WORD_EM: f64 = 0.7;

/// The most events that are read in order to measure a part of a chart. So many take more than any screen.
const MAX_MEASURED: usize = 4_000;

/// The room before and after a crash or the like, which often is a phase of its own and then has a title, in em.
const INCIDENT_ROOM: (f64, f64) = (1.8, 0.8);

const NO_ROOM: (f64, f64) = (0.0, 0.0);

/// A message between two nodes, as long as more can happen to it.
struct Message {
    sent: u64,
    step: Step,
    packet: Packet,
    due: Micros,
    gist: Gist,
    is_shown: bool,
    /// The step and the event of the message's arrival.
    arrival: Option<(Step, u64)>,
    /// The hidden request that the message answers, which is shown if this message is.
    request: Option<Box<Message>>,
}

/// Keeps the chart of a branch up to date.
pub struct Recorder {
    branch: BranchId,
    shows_all: bool,
    chart: Rc<Chart>,
    /// The state after the events that were recorded.
    frame: Frame,
    /// The number of events that the chart has forgotten.
    forgotten: u64,
    /// The step of the newest event, and the event that set it off.
    step: Option<(Step, EventId)>,
    in_flight: BTreeMap<u64, Message>,
    /// The hidden message that has set off this step.
    hidden_trigger: Option<Message>,
    /// For each link, whether the last request that has arrived on it was hidden.
    was_hidden: BTreeMap<(NodeId, NodeId), bool>,
    /// The messages to and from services, by ascending arrival, which no event reports.
    calls: VecDeque<(Micros, u64)>,
    /// For each node, the term in which it ran last.
    terms: BTreeMap<NodeId, u64>,
    /// For each node, the event of its last chip or bar.
    signs: BTreeMap<NodeId, u64>,
    /// For each candidate, the event of its last count of votes.
    counts: BTreeMap<NodeId, u64>,
    routine: Routine,
    clients: Clients,
}

impl Recorder {
    /// Begins with the oldest event that a run remembers. With `shows_all`, routine messages get arrows too.
    pub fn new(branch: BranchId, run: &Run, shows_all: bool) -> Self {
        let oldest = run.frame_after(run.trace().dropped());
        let frame = oldest.unwrap_or_else(|_| run.frame().clone());
        Self::after(frame, branch, run, shows_all)
    }

    /// The width of the steps within a period that has begun in a run. `trace` has the run's events, and may go on into its future.
    pub fn measure(
        branch: BranchId,
        run: &Run,
        trace: &Trace,
        period: Range<Micros>,
        shows_all: bool,
    ) -> Option<Extent> {
        let earlier = period
            .start
            .checked_sub(1)
            .map_or(0, |before| trace.count_until(before));
        let mut recorder = Self::after(run.frame_after(earlier).ok()?, branch, run, shows_all);
        let events = trace.since(EventId(earlier)).take(MAX_MEASURED);
        for (id, event) in events.take_while(|(_, event)| event.at < period.end) {
            recorder.record(trace, id, event);
        }
        let axis = &recorder.chart.axis;
        Some(
            axis.last_of(u64::MAX)?
                .end()
                .since(axis.next_after(earlier)?.start()),
        )
    }

    fn after(frame: Frame, branch: BranchId, run: &Run, shows_all: bool) -> Self {
        let mut recorder = Self {
            branch,
            shows_all,
            chart: Rc::new(Chart::new(run.setup())),
            forgotten: frame.events,
            frame,
            step: None,
            in_flight: BTreeMap::new(),
            hidden_trigger: None,
            was_hidden: BTreeMap::new(),
            calls: VecDeque::new(),
            terms: BTreeMap::new(),
            signs: BTreeMap::new(),
            counts: BTreeMap::new(),
            routine: Routine::default(),
            clients: Clients::default(),
        };
        // If the beginning of the run is forgotten, the lanes begin with the oldest state that is known.
        if let Some(first) = recorder.frame.events.checked_sub(1) {
            let at = recorder.frame.at;
            for node in recorder.nodes() {
                recorder.follow_lane(Step { first, at, node }, first, node);
            }
        }
        recorder
    }

    /// Whether the recorder can go on with this branch, without a gap.
    pub fn follows(&self, branch: BranchId, trace: &Trace) -> bool {
        self.branch == branch && (trace.dropped()..=trace.len()).contains(&self.frame.events)
    }

    /// Records the events that are new.
    pub fn update(&mut self, trace: &Trace) -> Rc<Chart> {
        for (id, event) in trace.since(EventId(self.frame.events)) {
            self.record(trace, id, event);
        }
        if self.forgotten < trace.dropped() {
            self.forgotten = trace.dropped();
            self.chart().forget_before(trace.dropped());
        }
        Rc::clone(&self.chart)
    }

    fn chart(&mut self) -> &mut Chart {
        Rc::make_mut(&mut self.chart)
    }

    fn nodes(&self) -> Vec<NodeId> {
        self.frame.nodes.iter().map(|node| node.node).collect()
    }

    fn record(&mut self, trace: &Trace, id: EventId, event: &Event) {
        if id.0.is_multiple_of(UNDER_WAY_EVERY) {
            let calls = self.calls.iter().map(|(_, sent)| *sent);
            let under_way = self.in_flight.keys().copied().chain(calls).collect();
            self.chart().under_way.insert(id.0, under_way);
        }
        let votes_before = self.votes_of(event.node());
        let fact = Fact::of(trace.system(), event, &self.frame);
        let is_repeated = matches!(fact, Fact::Configured(new) if self.frame.nodes[event.node().index()].configuration == *new);
        let about_entry = entries::remark(trace.system(), &fact, event.node(), &self.frame);
        let is_moot = matches!(&event.kind, EventKind::Delivered { packet, .. } if is_moot(trace.system(), packet, &self.frame));
        self.frame.apply(event);
        let exchange = self.clients.exchange(trace.system(), event, &self.frame);
        let asks = |of: &Exchange| !matches!(of.remark, Remark::Hears(_));
        let step = self.step_of(trace, id, event, exchange.as_ref().is_some_and(asks));
        self.end_calls(step, id.0);
        match &event.kind {
            EventKind::Sent {
                packet, arrives_at, ..
            } => self.send(trace, step, id, *packet, *arrives_at),
            EventKind::Delivered { sent, packet, .. } => {
                self.deliver(step, id.0, sent.0, is_moot);
                if packet.kind == MessageKind::VoteResponse && packet.label == 0 {
                    self.count_votes(step, id.0, votes_before);
                }
            }
            EventKind::Lost { sent, .. } => self.lose(step, id.0, sent.0),
            EventKind::Node {
                event: NodeEvent::Service(message),
                ..
            } => self.call(step, id.0, message),
            EventKind::Node {
                event: NodeEvent::ServesClients(_),
                ..
            } => self.show_trigger(trace),
            EventKind::Node { .. } if !is_repeated => {
                self.node_event(trace, step, id.0, &fact, about_entry);
            }
            EventKind::Acted { action, .. } => self.act(trace, step, id.0, action),
            _ => {}
        }
        self.complete_gists(trace.trigger(id));
        if confirms_query(event) {
            self.show_trigger(trace);
        }
        if let Some(exchange) = exchange {
            self.show_trigger(trace);
            self.exchange(step, id.0, exchange);
        }
    }

    /// The step that an event belongs to. A request begins one, so that it stands right of the response before it.
    fn step_of(&mut self, trace: &Trace, id: EventId, event: &Event, is_request: bool) -> Step {
        // All nodes start together.
        let trigger = match event.at {
            0 if matches!(event.kind, EventKind::Node { .. }) => EventId(0),
            _ => trace.trigger(id),
        };
        let node = event.node();
        match self.step {
            Some((step, known)) if known == trigger && !is_request => Step { node, ..step },
            _ => {
                let first = id.0;
                let at = event.at;
                self.step = Some((Step { first, at, node }, trigger));
                self.hidden_trigger = None;
                Step { first, at, node }
            }
        }
    }

    fn place(&mut self, step: Step, event: u64, room: (f64, f64), due: Micros) {
        let chart = self.chart();
        chart.axis.place(step, event, room, due);
        chart.revision += 1;
    }

    fn note(&mut self, step: Step, event: u64, party: Party, remark: Remark) {
        let is_incident = matches!(
            remark,
            Remark::Crashes
                | Remark::Restarts
                | Remark::Pauses
                | Remark::Resumes
                | Remark::Network(_)
        );
        self.place(
            step,
            event,
            if is_incident { INCIDENT_ROOM } else { NO_ROOM },
            0,
        );
        let note = Note {
            party,
            remark,
            until: None,
        };
        self.chart().notes.insert(event, note);
    }

    fn send(&mut self, trace: &Trace, step: Step, id: EventId, packet: Packet, due: Micros) {
        let answers_hidden = self.was_hidden.get(&(packet.to, packet.from)) == Some(&true);
        let is_routine = !self.shows_all
            && (self.routine).includes((trace, &self.frame), id, &packet, answers_hidden);
        let mut message = Message {
            sent: id.0,
            step,
            packet,
            due,
            gist: self.frame.gist(&packet),
            is_shown: false,
            arrival: None,
            request: None,
        };
        if !is_routine {
            self.show_trigger(trace);
            self.show(trace, &mut message);
        } else if packet.kind.is_response() {
            let is_request = |asked: &mut Message| {
                asked.packet.from == packet.to && !asked.packet.kind.is_response()
            };
            message.request = self.hidden_trigger.take_if(is_request).map(Box::new);
        }
        self.in_flight.insert(id.0, message);
    }

    /// Shows the hidden message that has set off this step, since it has had an effect.
    fn show_trigger(&mut self, trace: &Trace) {
        if let Some(mut message) = self.hidden_trigger.take() {
            self.show(trace, &mut message);
        }
    }

    fn show(&mut self, trace: &Trace, message: &mut Message) {
        if let Some(mut request) = message.request.take() {
            self.show(trace, &mut request);
        }
        message.is_shown = true;
        let Message {
            sent, step, packet, ..
        } = *message;
        if sent < trace.dropped() {
            return;
        }
        self.place(step, sent, NO_ROOM, message.due);
        if let Some((arrival, event)) = message.arrival {
            self.place(arrival, event, NO_ROOM, 0);
        }
        let arrow = Arrow {
            from: Party::Node(packet.from),
            to: Party::Node(packet.to),
            content: Content::Packet(packet),
            name: None,
            gist: message.gist.clone(),
            is_moot: false,
            end: message.arrival.map(|(_, event)| event),
            is_lost: false,
        };
        self.chart().arrows.insert(sent, arrow);
    }

    fn end_arrow(&mut self, step: Step, event: u64, sent: u64, room: (f64, f64), is_lost: bool) {
        if let Some(arrow) = self.chart().arrows.get_mut(&sent) {
            arrow.end = Some(event);
            arrow.is_lost = is_lost;
            self.place(step, event, room, 0);
        }
    }

    fn deliver(&mut self, step: Step, event: u64, sent: u64, is_moot: bool) {
        let Some(mut message) = self.in_flight.remove(&sent) else {
            return;
        };
        let Packet { from, to, kind, .. } = message.packet;
        if !kind.is_response() {
            self.was_hidden.insert((from, to), !message.is_shown);
        }
        if !message.is_shown {
            message.arrival = Some((step, event));
            self.hidden_trigger = Some(message);
            return;
        }
        self.end_arrow(step, event, sent, NO_ROOM, false);
        if let Some(arrow) = self.chart().arrows.get_mut(&sent) {
            arrow.is_moot = is_moot;
        }
    }

    fn lose(&mut self, step: Step, event: u64, sent: u64) {
        self.in_flight.remove(&sent);
        // A message that is lost as it leaves still needs the room for an arrow.
        let after = if sent >= step.first { SLANT_EM } else { 0.0 };
        self.end_arrow(step, event, sent, (0.0, after), true);
    }

    fn votes_of(&self, node: NodeId) -> usize {
        self.frame.node(node).map_or(0, |known| known.votes.len())
    }

    fn count_votes(&mut self, step: Step, event: u64, before: usize) {
        let Some(node) = self.frame.node(step.node) else {
            return;
        };
        let Tally { count, of } = Tally::of(&node.configuration.voters, |voter| {
            node.votes.contains(&voter)
        });
        // In a joint configuration, one number does not tell how far a candidate has come.
        if node.votes.len() > before && node.configuration.outgoing.is_empty() {
            self.end_count(step.node, event);
            let votes = Remark::Votes { count, of };
            self.note(step, event, Party::Node(step.node), votes);
            self.counts.insert(step.node, event);
        }
    }

    /// Replaces the last count of a candidate's votes by the note of this event.
    fn end_count(&mut self, node: NodeId, event: u64) {
        let earlier = self.counts.remove(&node);
        if let Some(note) = earlier.and_then(|id| self.chart().notes.get_mut(&id)) {
            note.until = Some(event);
        }
    }

    fn node_event(
        &mut self,
        trace: &Trace,
        step: Step,
        id: u64,
        fact: &Fact<'_>,
        about_entry: Option<Remark>,
    ) {
        if fact.changes_node() {
            self.show_trigger(trace);
        }

        let node = step.node;
        let lane = self.chart.lanes.get(node.index());
        let before = lane.and_then(|spans| spans.last()).copied();
        let has_changed = self.follow_lane(step, id, node);
        let remark = match *fact {
            Fact::TimedOut => Some(Remark::TimesOut),
            Fact::LostQuorum => Some(Remark::LosesQuorum),
            Fact::Won { term } | Fact::KeptOffice { term } if has_changed => {
                self.end_count(node, id);
                Some(Remark::Leads(term))
            }
            Fact::Polled | Fact::Stood { .. } | Fact::Followed { .. } if has_changed => {
                self.counts.remove(&node);
                None
            }
            Fact::Crashed { .. } if has_changed => {
                let ran = before.is_some_and(|span| is_running(span.state));
                ran.then_some(Remark::Crashes)
            }
            Fact::Halted(_) => Some(Remark::Stops),
            Fact::Compacted { snapshot, .. } if trace.system() == SystemKind::Raft => {
                Some(Remark::Snapshot(snapshot))
            }
            Fact::Configured(configuration) => {
                let leads = |own: &&Rc<NodeFrame>| {
                    own.configures_on_append() && own.role() == Some(Role::Leader)
                };
                self.frame
                    .node(node)
                    .filter(leads)
                    .map(|_| Remark::Configures(Rc::clone(configuration)))
            }
            Fact::Started => before.filter(|span| span.stops).map(|_| Remark::Restarts),
            _ => about_entry.and_then(|remark| self.once_in_step(step, remark)),
        };
        // The votes and commits in the table of logs from which the run starts happened before the run, so they are not drawn.
        let cause = trace.get(EventId(id)).and_then(Event::cause);
        let is_loaded = cause.is_some() && cause == self.frame.loaded_at();
        if let Some(remark) = remark.filter(|it| !is_loaded || matches!(it, Remark::Leads(_))) {
            self.note(step, id, Party::Node(node), remark);
        }
    }

    /// A node may send a message before it reports the entry that the message is about.
    fn complete_gists(&mut self, trigger: EventId) {
        let is_incomplete = |arrow: &Arrow| {
            matches!(arrow.content, Content::Packet(packet)
                if arrow.gist.last_index.is_none() || packet.entries > 0 && arrow.gist.last_entry.is_none())
        };
        let of_step = self.chart.arrows.range(trigger.0..);
        let incomplete = Vec::from_iter(
            of_step
                .filter(|(_, arrow)| is_incomplete(arrow))
                .map(|(sent, _)| *sent),
        );
        for sent in incomplete {
            if let Some(arrow) = Rc::make_mut(&mut self.chart).arrows.get_mut(&sent)
                && let Content::Packet(packet) = arrow.content
            {
                arrow.gist = self.frame.gist(&packet);
            }
        }
    }

    /// Lets a remark about an applied entry replace that of the same step. A leader needs none beside its commit of that entry.
    fn once_in_step(&mut self, step: Step, remark: Remark) -> Option<Remark> {
        let Remark::Applies(applied) = &remark else {
            return Some(remark);
        };
        let notes = &mut self.chart().notes;
        let is_own = |note: &Note| note.party == Party::Node(step.node);
        notes
            .extract_if(step.first.., |_, note| {
                is_own(note) && matches!(note.remark, Remark::Applies(_))
            })
            .for_each(drop);
        let mut of_step = notes.range(step.first..).map(|(_, note)| note);
        let is_committed = of_step.any(|note| {
            is_own(note) && matches!(&note.remark, Remark::Commits(entry, _) if entry == applied)
        });
        (!is_committed).then_some(remark)
    }

    fn act(&mut self, trace: &Trace, step: Step, id: u64, action: &Action) {
        let remark = match action {
            Action::Pause { .. } => Some(Remark::Pauses),
            Action::Resume { .. } => Some(Remark::Resumes),
            Action::Wipe { .. }
            | Action::Restore { .. }
            | Action::NewCluster { .. }
            | Action::Join { .. } => None,
            // Whoever picks out a message wants to see what becomes of it.
            Action::Message { sent, .. } => {
                if let Some(mut message) = self.in_flight.remove(&sent.0) {
                    if !message.is_shown {
                        self.show(trace, &mut message);
                    }
                    self.in_flight.insert(sent.0, message);
                }
                return;
            }
            _ => return self.change_network(step, id, action),
        };
        if self.follow_lane(step, id, step.node)
            && let Some(remark) = remark
        {
            self.note(step, id, Party::Node(step.node), remark);
        }
    }

    fn change_network(&mut self, step: Step, id: u64, action: &Action) {
        let Some(fault) = Fault::of(action, &self.frame) else {
            return;
        };
        // One command cuts several links, each with an action of its own.
        let remark = Remark::Network(fault);
        let last = self.chart.notes.last_key_value();
        let is_repeated = last.is_some_and(|(event, note)| {
            let point = self.chart.axis.last_of(id);
            note.remark == remark && point.is_some_and(|of| (of.last, of.at) == (*event, step.at))
        });
        if !is_repeated {
            self.note(step, id, Party::Node(step.node), remark);
        }
    }

    /// Begins a span if the state or the term of a node has changed, and returns whether it did.
    fn follow_lane(&mut self, step: Step, event: u64, node: NodeId) -> bool {
        let Some((state, term)) = self.frame.node(node).map(|now| (now.state, now.term)) else {
            return false;
        };
        let lane = self.chart.lanes.get(node.index());
        let last = lane.and_then(|spans| spans.last()).copied();
        if last.is_some_and(|span| (span.state, span.term) == (state, term)) {
            return false;
        }
        let is_new_term = is_running(state) && self.terms.insert(node, term) != Some(term);
        let span = Span {
            since: event,
            state,
            term,
            enters_term: is_new_term && term > 0,
            stops: !is_running(state) && last.is_some_and(|span| is_running(span.state)),
        };
        self.place(step, event, NO_ROOM, 0);
        if (span.enters_term || span.stops)
            && let Some(earlier) = self.signs.insert(node, event)
        {
            self.keep_apart(step, event, earlier);
        }
        let lanes = &mut self.chart().lanes;
        lanes.resize(lanes.len().max(node.index() + 1), Vec::new());
        lanes[node.index()].push(span);
        true
    }

    /// Moves the chip or bar of an event away from that of an earlier one, so that neither covers the other at any scale.
    fn keep_apart(&mut self, mut step: Step, event: u64, earlier: u64) {
        if earlier >= step.first {
            step.first = event;
            self.step = self.step.map(|(_, trigger)| (step, trigger));
            self.place(step, event, NO_ROOM, 0);
        }
        let axis = &self.chart.axis;
        let missing = CHIP_EM - Scale::TIGHTEST.of(axis.x(event).since(axis.x(earlier)));
        if missing > 0.0 {
            self.place(step, event, (missing / Scale::TIGHTEST.fixed, 0.0), 0);
        }
    }

    fn exchange(&mut self, step: Step, event: u64, exchange: Exchange) {
        let client = exchange.client;
        let is_response = matches!(exchange.remark, Remark::Hears(_));
        self.chart().guests.entry(client).or_insert(event);
        self.note(step, event, client, exchange.remark);
        let Some(node) = exchange.node.map(Party::Node) else {
            return;
        };
        let (from, to, room) = if is_response {
            (node, client, (0.0, SLANT_EM + WORD_EM))
        } else {
            (client, node, (SLANT_EM + WORD_EM, 0.0))
        };
        self.place(step, event, room, 0);
        let arrow = Arrow {
            from,
            to,
            content: Content::Client,
            name: None,
            gist: Gist::default(),
            is_moot: false,
            end: Some(event),
            is_lost: false,
        };
        self.chart().arrows.insert(event, arrow);
    }

    fn call(&mut self, step: Step, event: u64, message: &ServiceMessage) {
        let node = Party::Node(step.node);
        let service = Party::Service(message.service);
        let (from, to) = if message.is_reply {
            (service, node)
        } else {
            (node, service)
        };
        let name = MessageLine::parse(&message.line).map(|line| Rc::from(line.body.kind));
        let sent_at = step.at;
        let arrives_at = message.arrives_at;
        self.place(step, event, NO_ROOM, arrives_at);
        let arrow = Arrow {
            from,
            to,
            content: Content::Call {
                sent_at,
                arrives_at,
            },
            name,
            gist: Gist::default(),
            is_moot: false,
            end: None,
            is_lost: false,
        };
        let chart = self.chart();
        chart.guests.entry(service).or_insert(event);
        chart.arrows.insert(event, arrow);
        let place = self.calls.partition_point(|(at, _)| *at <= arrives_at);
        self.calls.insert(place, (arrives_at, event));
    }

    /// Ends the arrows to and from services with the first event that does not precede their arrival.
    fn end_calls(&mut self, step: Step, event: u64) {
        while let Some(&(_, sent)) = self.calls.front().filter(|(at, _)| *at <= step.at) {
            self.calls.pop_front();
            self.end_arrow(step, event, sent, NO_ROOM, false);
        }
    }
}

/// Whether a message that arrives after a frame tells a class nothing, such as a vote for a node that has already won, or the read
/// with which a member of etcd begins.
fn is_moot(system: SystemKind, packet: &Packet, frame: &Frame) -> bool {
    let is_read = matches!(
        packet.kind,
        MessageKind::ReadIndex | MessageKind::ReadIndexResponse
    );
    if is_read && system == SystemKind::Etcd {
        return frame.requests.is_empty();
    }
    packet.kind.is_response() && !system.is_heartbeat(packet) && frame.news(packet).is_none()
}

fn is_running(state: NodeState) -> bool {
    matches!(state, NodeState::Up(_) | NodeState::Paused(_))
}
