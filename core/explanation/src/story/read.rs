//! Follows one read from its request to its result.

use glassraft_base::{NodeId, RequestId, Role};
use glassraft_run::{Frame, Trace};
use glassraft_world::raft_log::LogEntry;
use glassraft_world::{Event, EventId, EventKind, NodeEvent, ProgramEvent, SystemKind};

use super::recorded::RecordedStory;
use super::story_event::{StoryEvent, Topic};
use crate::stop::{Acknowledgement, ReadResult, ReadStep, redirection};

#[derive(Debug)]
pub(super) struct Read {
    pub(super) recorded_story: RecordedStory,
    client: RequestId,
    node: NodeId,
    /// What its entry says, if it goes through the log.
    command: String,
    /// That entry, and the leader that has appended it last.
    entry: Option<(LogEntry, NodeId)>,
    pub(super) has_ended: bool,
}

impl Read {
    /// The read that a client begins in the last event of a frame.
    pub(super) fn new(system: SystemKind, event: &Event, frame: &Frame) -> Option<Self> {
        let key = ReadResult::key_in(system, event)?;
        let (EventKind::Requested {
            id: client, node, ..
        }
        | EventKind::Program {
            id: client, node, ..
        }) = event.kind
        else {
            return None;
        };
        let command = format!("get {}", String::from_utf8_lossy(&key));
        let mut recorded_story = RecordedStory::new(Topic::Read(key), frame);
        recorded_story.add(frame, node, StoryEvent::Asked);
        Some(Self {
            recorded_story,
            client,
            node,
            command,
            entry: None,
            has_ended: false,
        })
    }

    /// Records a step that a node takes for the reads which wait at `reader`. In the paper's Raft, all of them wait at the leader.
    pub(super) fn take(&mut self, step: &ReadStep, [node, reader]: [NodeId; 2], frame: &Frame) {
        if reader != self.node && !frame.nodes[0].has_paper_raft() {
            return;
        }
        let ReadStep::Confirmed {
            from, is_majority, ..
        } = step
        else {
            return self
                .recorded_story
                .add(frame, node, StoryEvent::Read(step.clone()));
        };
        let decides = *is_majority && !self.recorded_story.has(&StoryEvent::Convinced);
        self.recorded_story.add(
            frame,
            *from,
            if decides {
                StoryEvent::Convinced
            } else {
                StoryEvent::Confirmed
            },
        );
    }

    pub(super) fn count(&mut self, ack: &Acknowledgement, frame: &Frame) {
        if self.entry.as_ref().is_some_and(|(entry, leader)| {
            *leader == ack.leader && *leader != ack.from && ack.entries.contains(&entry.index())
        }) {
            self.recorded_story
                .add(frame, ack.from, StoryEvent::Acknowledged);
        }
    }

    /// Looks at the last event of a frame. `was` is the role of its node before it.
    pub(super) fn observe(
        &mut self,
        trace: &Trace,
        event: &Event,
        was: Option<Role>,
        frame: &Frame,
    ) {
        let (node, id) = (event.node(), EventId(frame.events - 1));
        let story_event = match &event.kind {
            EventKind::Responded {
                id: client, result, ..
            } if *client == self.client => {
                self.has_ended = true;
                Some(result.as_ref().as_ref().map_or_else(
                    |error| StoryEvent::Failed(error.to_string()),
                    |_| StoryEvent::Responded,
                ))
            }
            EventKind::Program {
                id: client,
                event: ProgramEvent::Printed(output),
                ..
            } if *client == self.client => {
                self.has_ended = output.outcome.is_some();
                redirection(event).map(StoryEvent::Redirected).or_else(|| {
                    output
                        .outcome
                        .map(|_| StoryEvent::Failed(output.text.clone()))
                })
            }
            EventKind::Program {
                id: client,
                event: ProgramEvent::Ended(_),
                ..
            } if *client == self.client => {
                self.has_ended = true;
                Some(StoryEvent::Failed(String::new()))
            }
            EventKind::Node { event: inner, .. } => self.at_node(node, inner, was, frame),
            _ => None,
        };
        let found = self
            .has_ended
            .then(|| ReadResult::of(trace, id, frame))
            .flatten();
        let mut since = trace
            .since(self.recorded_story.start)
            .take_while(|(each, _)| *each <= id)
            .skip(1);
        if found.is_some() && !since.any(|(_, later)| later.is_first_of_step()) {
            self.recorded_story
                .add(frame, node, StoryEvent::Read(ReadStep::Local));
        }
        if let Some(last) = found.map(StoryEvent::Found).or(story_event) {
            self.recorded_story.add(frame, node, last);
        }
    }

    fn at_node(
        &mut self,
        node: NodeId,
        event: &NodeEvent,
        was: Option<Role>,
        frame: &Frame,
    ) -> Option<StoryEvent> {
        let (is, led) = (frame.node(node)?, was == Some(Role::Leader));
        let held = self
            .entry
            .as_ref()
            .map(|(entry, _)| entry)
            .filter(|entry| is.entry(entry.index()) == Some(entry))
            .map(LogEntry::index);
        match event {
            NodeEvent::Appended { entries }
                if led
                    && self
                        .entry
                        .as_ref()
                        .is_none_or(|(_, leader)| *leader != node) =>
            {
                let entry = entries
                    .iter()
                    .find(|entry| entry.as_command() == Some(&self.command))?;
                self.entry = Some((entry.clone(), node));
                Some(StoryEvent::Appended(entry.index()))
            }
            NodeEvent::Synced { through } => (*through >= held?).then_some(StoryEvent::Stored),
            NodeEvent::Committed { index } => {
                (led && *index >= held? && !self.recorded_story.has(&StoryEvent::Committed))
                    .then_some(StoryEvent::Committed)
            }
            NodeEvent::Crashed(_) => Some(StoryEvent::Crashed),
            NodeEvent::Became {
                role: Role::Leader, ..
            } => (!led).then_some(StoryEvent::Won),
            NodeEvent::Became {
                role: Role::Candidate,
                ..
            } => Some(StoryEvent::Stood(None)),
            NodeEvent::Became { .. } => led.then_some(StoryEvent::SteppedDown),
            _ => None,
        }
    }
}
