//! Follows the entries of a run until they are certain to survive.

use std::collections::{BTreeSet, VecDeque};
use std::mem::take;

use glassraft_base::{Configuration, Micros, NodeId, Role};
use glassraft_raft::{RaftContents, configuration_of};
use glassraft_run::{Frame, NodeFrame, Run, Trace};
use glassraft_world::orders::{LoadedNode, Order};
use glassraft_world::raft_log::Subject;
use glassraft_world::{
    Action, DiskChange, Event, EventId, EventKind, MessageKind, NodeEvent, Note, Packet, SystemKind,
};

use super::lineage::{Lineage, Tip};
use super::risk::{Persistent, Risk};

/// How many entries are followed at once, and how many points are kept. The oldest are dropped.
const MAX_OPEN: usize = 256;
const MAX_POINTS: usize = 1_024;

/// How many points [`Survival::near`] returns from either side of a moment.
const MAX_NEAR: usize = 4;

/// The step from which a write, or an entry of the table at the start, is certain to survive.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct NoReturn {
    /// The index of the entry.
    pub index: u64,
    /// The entry's term.
    pub term: u64,
    /// The number of events up to the end of the step.
    pub events: u64,
    /// The time of the step.
    pub at: Micros,
    /// Whether the same step commits the entry.
    pub is_committed: bool,
}

/// The points of no return in one run.
///
/// There are none in other systems, in a run whose beginning has been dropped, or once Raft's assumptions have been
/// broken by a changed rule, a hand-made message, or a disk that lies or is wiped.
#[derive(Clone, Debug)]
pub struct Survival(Option<Watch>);

impl Survival {
    pub(crate) fn new(run: &Run) -> Self {
        let setup = run.setup();
        Self(
            (setup.system == SystemKind::Raft && run.trace().dropped() == 0).then(|| {
                let mut watch = Watch::default();
                watch.disks.resize_with(setup.nodes.into(), Disk::default);
                watch.start_with(NodeId::first(setup.nodes).collect());
                watch
            }),
        )
    }

    /// Reads the last event of a frame.
    pub(crate) fn observe(&mut self, trace: &Trace, event: &Event, frame: &Frame) {
        self.0
            .take_if(|watch| watch.observe(trace, event, frame).is_none());
    }

    /// The points around the moment after this many events, the nearest first.
    #[must_use]
    pub fn near(&self, events: u64) -> Vec<NoReturn> {
        let Some(Watch { points, .. }) = &self.0 else {
            return Vec::new();
        };
        let middle = points.partition_point(|point| point.events <= events);
        let around =
            points.range(middle.saturating_sub(MAX_NEAR)..points.len().min(middle + MAX_NEAR));
        let mut near: Vec<NoReturn> = around.rev().copied().collect();
        near.sort_by_key(|point| point.events.abs_diff(events));
        near
    }
}

/// The states to which a crash can take a node back. A frame has only the newest.
#[derive(Clone, Debug, Default)]
struct Disk {
    durable: Persistent,
    /// The node's pending writes, each with its cause.
    pending: Vec<(Persistent, Option<EventId>)>,
    /// How many of the pending writes were waiting when the last sync ended.
    batch: usize,
    /// The votes that wait for the pending writes.
    waiting: Vec<Packet>,
}

impl Disk {
    fn newest(&self) -> Persistent {
        self.pending
            .last()
            .map_or(self.durable, |(state, _)| *state)
    }

    /// Makes the writes of a finished sync durable: those that were waiting when it began, or else the one that caused it.
    fn sync(&mut self, cause: Option<EventId>) {
        let is_first = self.pending.first().is_some_and(|(_, of)| *of <= cause);
        if let Some((state, _)) = self
            .pending
            .drain(..self.batch.max(is_first.into()))
            .next_back()
        {
            self.durable = state;
        }
        self.batch = self.pending.len();
    }
}

#[derive(Clone, Debug, Default)]
struct Watch {
    lineage: Lineage,
    disks: Vec<Disk>,
    /// The entries that can still be both lost and committed.
    open: BTreeSet<Tip>,
    /// The last entry that has been committed since the start.
    committed: Tip,
    /// Whether the disks alone put all open entries at risk, so that messages make no difference.
    awaits_disk: bool,
    /// Whether the persistent state of a node may have changed in this step.
    has_written: bool,
    /// Whether the present events only report the table of logs from which the run starts.
    is_loading: bool,
    points: VecDeque<NoReturn>,
}

impl Watch {
    /// Reads the last event of a frame. `None` if nothing is certain any more.
    fn observe(&mut self, trace: &Trace, event: &Event, frame: &Frame) -> Option<()> {
        let node = frame.node(event.node());
        match &event.kind {
            EventKind::Acted { action, .. } => self
                .act(action)
                .filter(|()| frame.changed_rules().is_empty())?,
            EventKind::Node { event: inner, .. } => self.at_node(node?, inner, event.cause())?,
            EventKind::Sent { packet, .. } => {
                let waiting = &mut self.disks.get_mut(packet.from.index())?.waiting;
                if waiting.first() == Some(packet) {
                    waiting.remove(0);
                }
            }
            _ => {}
        }
        for note in event.notes() {
            if let Note::Waiting(message) = note
                && message.packet.kind == MessageKind::VoteResponse
            {
                self.disks
                    .get_mut(message.packet.from.index())?
                    .waiting
                    .push(message.packet);
            }
        }
        let is_last = ends_step(trace, event, EventId(frame.events));
        if (is_last || event.ends_raft_step()) && take(&mut self.has_written) {
            self.note_writes(frame, event.cause());
        }
        if is_last {
            if !self.awaits_disk {
                self.judge(frame);
            }
            self.is_loading = false;
        }
        Some(())
    }

    fn act(&mut self, action: &Action) -> Option<()> {
        match action {
            Action::Wipe { .. }
            | Action::Disk {
                change: DiskChange::Lies(true),
                ..
            }
            | Action::Order {
                order: Order::Hand { .. },
                ..
            }
            | Action::NewCluster { .. } => return None,
            Action::Order {
                order: Order::Members(members),
                ..
            } => self.start_with(members.clone()),
            Action::Order {
                order: Order::Load(rows),
                ..
            } => rows.iter().cloned().try_for_each(|row| self.load(row))?,
            _ => {}
        }
        Some(())
    }

    fn start_with(&mut self, voters: Vec<NodeId>) {
        let initial = Configuration {
            voters,
            ..Configuration::default()
        };
        self.lineage.configurations.insert(Tip::default(), initial);
    }

    fn load(&mut self, row: LoadedNode) -> Option<()> {
        let mut log = Tip::default();
        for (index, term) in (1..).zip(row.log) {
            self.lineage.branch(log, term)?;
            log = self.lineage.tip(term, index);
            self.follow(log);
        }
        for (index, configuration) in row.configurations {
            self.lineage
                .configurations
                .insert(self.lineage.prefix(log, index), configuration);
        }
        if let Some(members) = row.members {
            self.start_with(members);
        }
        if row.next_index.is_some() {
            self.lineage.branch(log, row.term)?;
        }
        self.is_loading = true;
        Some(())
    }

    fn follow(&mut self, entry: Tip) {
        self.open.insert(entry);
        if self.open.len() > MAX_OPEN {
            self.open.pop_first();
        }
        self.awaits_disk = false;
    }

    fn at_node(
        &mut self,
        node: &NodeFrame,
        event: &NodeEvent,
        cause: Option<EventId>,
    ) -> Option<()> {
        self.has_written |= !matches!(
            event,
            NodeEvent::TimerReset { .. } | NodeEvent::TimedOut(_) | NodeEvent::Synced { .. }
        );
        match event {
            _ if self.is_loading => {}
            NodeEvent::Synced { .. } => {
                self.disks.get_mut(node.node.index())?.sync(cause);
                self.awaits_disk = false;
            }
            NodeEvent::Crashed(_) => self.awaits_disk = false,
            _ if node.role() != Some(Role::Leader) => {}
            NodeEvent::Became { term, .. } => self.lineage.branch(self.log_of(node), *term)?,
            NodeEvent::Committed { index } => {
                self.committed = self
                    .committed
                    .max(self.lineage.prefix(self.log_of(node), *index));
                self.awaits_disk = false;
            }
            NodeEvent::Appended { entries } => {
                for entry in entries {
                    let tip = self.lineage.tip(entry.term(), entry.index());
                    if let Some(configuration) = configuration_of(entry) {
                        self.lineage.configurations.insert(tip, configuration);
                    } else if Subject::of_entry(entry).written_key().is_some() {
                        self.follow(tip);
                    }
                }
            }
            _ => {}
        }
        Some(())
    }

    /// The log of a node, or its snapshot if the log does not continue that.
    fn log_of(&self, node: &NodeFrame) -> Tip {
        let saved = node.raft_contents().and_then(RaftContents::snapshot);
        let snapshot =
            saved.map_or_else(Tip::default, |last| self.lineage.tip(last.term, last.index));
        let log = node
            .entry(node.last_index())
            .map(|last| self.lineage.tip(last.term(), last.index()));
        log.filter(|whole| saved.is_none() || self.lineage.contains(*whole, snapshot))
            .unwrap_or(snapshot)
    }

    fn note_writes(&mut self, frame: &Frame, cause: Option<EventId>) {
        for (at, node) in frame.nodes.iter().enumerate() {
            let state = Persistent {
                term: node.term,
                vote: node.vote,
                log: self.log_of(node),
            };
            let disk = &mut self.disks[at];
            if self.is_loading || node.role().is_none() {
                *disk = Disk {
                    durable: state,
                    ..Disk::default()
                };
            } else if state != disk.newest() {
                disk.pending.push((state, cause));
            }
        }
    }

    fn judge(&mut self, frame: &Frame) {
        let lineage = &self.lineage;
        let disks = &self.disks;
        let committed = self.committed;
        let mut at_risk: Vec<Tip> = Vec::new();
        self.awaits_disk = true;
        self.open.retain(|&entry| {
            let is_committed = lineage.contains(committed, entry);
            if !is_committed {
                if !lineage.contains(entry, committed) {
                    return false;
                }
                if at_risk
                    .iter()
                    .any(|earlier| lineage.contains(entry, *earlier))
                {
                    return true;
                }
                let mut risk = Risk {
                    lineage,
                    entry,
                    states: states(disks),
                };
                let is_evident = risk.is_evident();
                if is_evident
                    || risk.exists(
                        frame,
                        &Vec::from_iter(disks.iter().map(|disk| disk.newest().log)),
                        &messages(frame, disks),
                    )
                {
                    self.awaits_disk &= is_evident;
                    at_risk.push(entry);
                    return true;
                }
            }
            if !self.is_loading {
                self.points.push_back(NoReturn {
                    index: entry.index,
                    term: entry.term,
                    events: frame.events,
                    at: frame.at,
                    is_committed,
                });
            }
            false
        });
        self.points
            .drain(..self.points.len().saturating_sub(MAX_POINTS));
    }
}

/// Whether no node is in the middle of handling an input after an event.
fn ends_step(trace: &Trace, event: &Event, next: EventId) -> bool {
    trace.get(next).is_none_or(|later| {
        later.at != event.at || trace.trigger(next) != trace.trigger(EventId(next.0 - 1))
    })
}

fn states(disks: &[Disk]) -> Vec<(NodeId, Persistent)> {
    let mut all = Vec::new();
    for (node, disk) in NodeId::first(u8::MAX).zip(disks) {
        all.push((node, disk.durable));
        all.extend(disk.pending.iter().map(|(state, _)| (node, *state)));
    }
    all
}

fn messages(frame: &Frame, disks: &[Disk]) -> Vec<Packet> {
    let waiting = disks.iter().flat_map(|disk| disk.waiting.iter().copied());
    frame
        .in_flight
        .iter()
        .map(|message| message.packet)
        .chain(waiting)
        .collect()
}
