//! The stories of one run.

use std::collections::VecDeque;
use std::rc::Rc;

use glassraft_base::{NodeId, RequestId, Role};
use glassraft_run::{Frame, Run, Trace};
use glassraft_world::raft_log::{LogEntry, Subject};
use glassraft_world::{Event, EventId, EventKind, NodeEvent, ProgramEvent, SystemKind};

use super::acknowledgements::{Acknowledgement, beginning_with};
use super::course::{Course, Deed, Story, Topic, is_called_off};
use super::election;
use super::write::Write;
use crate::survival::Survival;

/// How many writes are followed at once, and how many commands of client programs wait for their entries.
const MAX_OPEN: usize = 16;

/// How many stories that have ended are kept. The oldest are dropped.
const MAX_ENDED: usize = 1_024;

/// The same for acknowledgements.
const MAX_ACKNOWLEDGEMENTS: usize = 4_096;

/// How many of them count as recent.
const MAX_RECENT: usize = 64;

/// Reads each event of a run once, and can then tell the story of any moment up to there.
#[derive(Debug)]
pub struct Stories {
    system: SystemKind,
    /// The state after the events that have been read.
    frame: Frame,
    writes: Vec<Write>,
    election: Option<Course>,
    ended: VecDeque<Course>,
    /// The commands of client programs that have neither an entry nor a response.
    commands: VecDeque<(RequestId, Rc<[String]>)>,
    acknowledgements: VecDeque<Acknowledgement>,
    survival: Survival,
}

impl Stories {
    /// Begins at the oldest event that a run still has.
    #[must_use]
    pub fn new(run: &Run) -> Self {
        let oldest = run.frame_after(run.trace().dropped());
        Self {
            system: run.setup().system_kind(),
            frame: oldest.unwrap_or_else(|_| run.frame().clone()),
            writes: Vec::new(),
            election: None,
            ended: VecDeque::new(),
            commands: VecDeque::new(),
            acknowledgements: VecDeque::new(),
            survival: Survival::new(run),
        }
    }

    /// Reads on until it has seen the first `events` events. It has to be the same run each time.
    pub fn read(&mut self, run: &Run, events: u64) {
        let trace = run.trace();
        if !(trace.dropped()..=trace.len()).contains(&self.frame.events) {
            *self = Self::new(run);
        }
        let unread = trace.since(EventId(self.frame.events));
        for (_, event) in unread.take_while(|(id, _)| id.0 < events) {
            self.observe(trace, event);
        }
    }

    /// The story in which something has happened last among the first `events` events.
    #[must_use]
    pub fn at(&self, events: u64) -> Option<Story> {
        let all = self.courses();
        let begun = all.filter_map(|course| Some((course.last_news(events)?, course)));
        let (_, latest) = begun.max_by_key(|(news, course)| (*news, course.start))?;
        Some(latest.story(self.system, events))
    }

    /// Brings an earlier story up to date with the first `events` events.
    #[must_use]
    pub fn continued(&self, story: &Story, events: u64) -> Option<Story> {
        let begun = self.courses().filter(|course| course.start == story.start);
        let mut told = begun.map(|course| course.story(self.system, events));
        told.find(|later| later.topic == story.topic)
    }

    /// The points of no return among the events that have been read.
    #[must_use]
    pub fn survival(&self) -> &Survival {
        &self.survival
    }

    fn courses(&self) -> impl Iterator<Item = &Course> {
        let writes = self.writes.iter().map(|write| &write.course);
        writes.chain(&self.election).chain(&self.ended)
    }

    /// The latest acknowledgements among the first `events` events, for [`acknowledged`](super::acknowledged).
    #[must_use]
    pub fn recent(&self, events: u64) -> Vec<Acknowledgement> {
        let all = &self.acknowledgements;
        let end = all.partition_point(|ack| ack.events.start < events);
        all.range(end.saturating_sub(MAX_RECENT)..end)
            .cloned()
            .collect()
    }

    fn observe(&mut self, trace: &Trace, event: &Event) {
        let acks = beginning_with(trace, event, &self.frame);
        let was = self.frame.node(event.node()).and_then(|node| node.role());
        self.frame.apply(event);
        self.survival.observe(trace, event, &self.frame);
        if event.cause().is_some() && event.cause() == self.frame.loaded_at() {
            // These events only report a table.
            return;
        }
        if let Some((node, deed)) = election::deed(trace, event, was, &self.frame) {
            self.add_to_election(node, deed);
        }
        for write in &mut self.writes {
            for ack in &acks {
                write.count(ack, &self.frame);
            }
            write.observe(event, was, &self.frame);
        }
        for write in self
            .writes
            .extract_if(.., |write| write.has_ended(&self.frame))
        {
            push(&mut self.ended, write.course, MAX_ENDED);
        }
        for ack in acks {
            push(&mut self.acknowledgements, ack, MAX_ACKNOWLEDGEMENTS);
        }
        self.find_writes(event, was);
    }

    fn add_to_election(&mut self, node: NodeId, deed: Deed) {
        let is_in_write = self.writes.iter().any(Write::awaits_election);
        if election::begins(&deed, self.election.as_ref()) {
            if let Some(earlier) = self.election.take() {
                push(&mut self.ended, earlier, MAX_ENDED);
            }
            self.election = (!is_in_write).then(|| Course::new(Topic::Election, &self.frame));
        }
        if let Some(course) = &mut self.election {
            course.add(&self.frame, node, deed);
        }
        let is_over = |course: &mut Course| {
            !course.is_decided() && is_called_off(&course.story(self.system, u64::MAX).lines)
        };
        if let Some(course) = self.election.take_if(is_over) {
            push(&mut self.ended, course, MAX_ENDED);
        }
    }

    fn find_writes(&mut self, event: &Event, was: Option<Role>) {
        match &event.kind {
            EventKind::Requested {
                id, node, request, ..
            } => {
                if let Some(mut write) = Write::new(
                    self.system,
                    Subject::of_request(request),
                    *node,
                    &self.frame,
                ) {
                    write.client = Some(*id);
                    write.course.add(&self.frame, *node, Deed::Asked);
                    self.follow(write);
                }
            }
            EventKind::Program {
                id, event: inner, ..
            } => match inner {
                ProgramEvent::Started(words) | ProgramEvent::Typed(words) => {
                    push(&mut self.commands, (*id, Rc::clone(words)), MAX_OPEN);
                }
                ProgramEvent::Printed(output) if output.outcome.is_some() => {
                    self.commands.retain(|(of, _)| of != id);
                }
                _ => {}
            },
            EventKind::Node {
                node,
                event: NodeEvent::Appended { entries },
            } if was == Some(Role::Leader) => {
                for entry in entries {
                    self.append(entry, *node);
                }
            }
            _ => {}
        }
    }

    fn append(&mut self, entry: &LogEntry, leader: NodeId) {
        let subject = Subject::of_entry(entry);
        let asking = self
            .writes
            .iter_mut()
            .filter(|write| write.asks_for(&subject));
        if let Some(write) = asking.min_by_key(|write| write.client.is_none()) {
            return write.append(entry, leader, &self.frame);
        }
        let command = self.commands.iter().position(|(_, words)| {
            let mut parts = subject.written_key().into_iter().chain(subject.value());
            parts.all(|part| words.iter().any(|word| word.as_bytes() == part))
        });
        let mut client = command
            .and_then(|place| self.commands.remove(place))
            .map(|(id, _)| id);
        if client.is_none()
            && let Some(first) = self
                .writes
                .iter_mut()
                .find(|write| write.may_retry(&subject))
        {
            if first.is_held_by(leader) {
                return first
                    .course
                    .add(&self.frame, leader, Deed::Retried(entry.index()));
            }
            client = first.client.take();
        }
        if let Some(mut write) = Write::new(self.system, subject, leader, &self.frame) {
            write.client = client;
            write.append(entry, leader, &self.frame);
            self.follow(write);
        }
    }

    /// If there are too many writes, it gives up the oldest one, preferably among those that have been committed.
    fn follow(&mut self, write: Write) {
        if self.writes.len() == MAX_OPEN {
            let decided = self.writes.iter().position(|old| old.course.is_decided());
            let dropped = self.writes.remove(decided.unwrap_or(0));
            push(&mut self.ended, dropped.course, MAX_ENDED);
        }
        self.writes.push(write);
    }
}

fn push<T>(queue: &mut VecDeque<T>, item: T, limit: usize) {
    if queue.len() == limit {
        queue.pop_front();
    }
    queue.push_back(item);
}
