//! Follows one read from its request to its result.

use bytes::Bytes;
use glassraft_base::{NodeId, RequestId};
use glassraft_run::{Frame, Trace};
use glassraft_world::EventId;
use glassraft_world::raft_log::LogEntry;

use super::recorded_story::RecordedStory;
use super::story_event::{StoryEvent, Topic};
use crate::fact::Fact;
use crate::stop::{Acknowledgement, ReadResult, ReadStep};

#[derive(Clone, Debug)]
pub(super) struct Read {
    pub(super) recorded_story: RecordedStory,
    client: RequestId,
    node: NodeId,
    key: Bytes,
    /// The read's entry if it goes through the log, and the leader that has appended it last.
    entry: Option<(LogEntry, NodeId)>,
    pub(super) has_ended: bool,
}

impl Read {
    /// The read that a client begins in the last event of a frame.
    pub(super) fn new(node: NodeId, fact: &Fact<'_>, frame: &Frame) -> Option<Self> {
        let Fact::Asked {
            client,
            reads: Some(key),
            ..
        } = fact.clone()
        else {
            return None;
        };
        let mut recorded_story = RecordedStory::new(Topic::Read(key.clone()), frame);
        recorded_story.add(frame, node, StoryEvent::Asked);
        Some(Self {
            recorded_story,
            client,
            node,
            key,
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

    /// Looks at the last event of a frame.
    pub(super) fn observe(&mut self, trace: &Trace, node: NodeId, fact: &Fact<'_>, frame: &Frame) {
        let id = EventId(frame.events - 1);
        let story_event = match fact {
            Fact::Redirected { client, to } if *client == self.client => {
                Some(StoryEvent::Redirected(*to))
            }
            Fact::Moved { client } if *client == self.client => {
                self.node = node;
                Some(StoryEvent::Moved(node))
            }
            Fact::Answered { client, reply } if *client == self.client => Some(reply.into()),
            Fact::Left { client, .. } if *client == self.client => {
                Some(StoryEvent::Unanswered(String::new()))
            }
            _ => self.at_node(node, fact, frame),
        };
        self.has_ended = matches!(
            story_event,
            Some(StoryEvent::Responded | StoryEvent::Failed(_) | StoryEvent::Unanswered(_))
        );
        let found = self
            .has_ended
            .then(|| ReadResult::of(trace, id, frame))
            .flatten();
        let mut since = trace
            .since(self.recorded_story.start)
            .take_while(|(each, _)| *each <= id)
            .skip(1);
        if found.is_some()
            && (!trace.system().has_raft_log() || !since.any(|(_, later)| later.is_first_of_step()))
        {
            self.recorded_story
                .add(frame, node, StoryEvent::Read(ReadStep::Local));
        }
        if let Some(last) = found.map(StoryEvent::Found).or(story_event) {
            self.recorded_story.add(frame, node, last);
        }
    }

    fn at_node(&mut self, node: NodeId, fact: &Fact<'_>, frame: &Frame) -> Option<StoryEvent> {
        let is = frame.node(node)?;
        let held = self
            .entry
            .as_ref()
            .map(|(entry, _)| entry)
            .filter(|entry| is.entry(entry.index()) == Some(entry))
            .map(LogEntry::index);
        match *fact {
            Fact::Appended {
                entries,
                leads: true,
                ..
            } if self
                .entry
                .as_ref()
                .is_none_or(|(_, leader)| *leader != node) =>
            {
                let entry = entries
                    .iter()
                    .find(|entry| entry.read_key() == Some(&self.key))?;
                self.entry = Some((entry.clone(), node));
                Some(StoryEvent::Appended(entry.index()))
            }
            Fact::Stored(through) => (through >= held?).then_some(StoryEvent::Stored),
            Fact::Committed { index, leads: true } => (index >= held?
                && !self.recorded_story.has(&StoryEvent::Committed))
            .then_some(StoryEvent::Committed),
            Fact::Crashed { .. } => Some(StoryEvent::Crashed),
            Fact::Won { .. } => Some(StoryEvent::Won),
            Fact::Stood { .. } => Some(StoryEvent::Stood(None)),
            Fact::Followed { led: true, .. } => Some(StoryEvent::SteppedDown),
            _ => None,
        }
    }
}
