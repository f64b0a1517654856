//! The recorded course of a story, and how it reads at a given moment.

use std::mem::discriminant;

use glassraft_base::{Micros, NodeId};
use glassraft_run::{Frame, NodeFrame};
use glassraft_world::raft_log::Subject;
use glassraft_world::{EventId, SystemKind};

use super::remaining_steps::{Ahead, ahead};
use super::story_event::{Line, StoryEvent, Topic};

/// After this many events, a story records only its outcome, to which each node contributes at most a few.
const MAX_STORY_EVENTS: usize = 128;

/// How long after its decision a story still draws attention to itself, in µs. A node that catches up much later does
/// not bring it back.
const AFTERMATH_US: Micros = 1_000_000;

/// A story as far as it has come at some moment.
#[derive(Clone, Debug, PartialEq)]
pub struct Story {
    /// The event with which the story began.
    pub start: EventId,
    pub topic: Topic,
    pub lines: Vec<Line>,
    pub ahead: Vec<Ahead>,
}

/// Whether a node of the paper's Raft has a configuration without any other node.
fn is_only_member(own: &NodeFrame) -> bool {
    own.has_paper_raft()
        && own.configuration.voters == [own.node]
        && own.configuration.outgoing.is_empty()
}

#[derive(Clone, Debug)]
struct Record {
    event: EventId,
    node: NodeId,
    story_event: StoryEvent,
    /// Whether the event comes too late to draw attention to its story; see [`AFTERMATH_US`].
    is_late: bool,
}

/// What a node has just done in a story.
pub(super) struct News<'a> {
    /// The event with which the story began.
    pub(super) story: EventId,
    pub(super) topic: &'a Topic,
    pub(super) event: EventId,
    pub(super) node: NodeId,
    pub(super) story_event: &'a StoryEvent,
    /// Whether no node has done anything of this kind before.
    pub(super) is_first: bool,
    /// Whether the story's entry is committed, or its election won.
    pub(super) is_after_decision: bool,
}

/// All that has been recorded of a story. It only grows.
#[derive(Clone, Debug)]
pub(super) struct RecordedStory {
    pub(super) start: EventId,
    pub(super) topic: Topic,
    records: Vec<Record>,
    decided_at: Option<Micros>,
    has_followers: bool,
    /// Whether another story tells what is left of this one.
    pub(super) is_retired: bool,
}

impl RecordedStory {
    /// A story that begins with the last event of a frame.
    pub(super) fn new(topic: Topic, frame: &Frame) -> Self {
        Self {
            start: EventId(frame.events - 1),
            topic,
            records: Vec::new(),
            decided_at: None,
            is_retired: false,
            has_followers: frame.nodes.len() > 1
                && !frame.leader().is_some_and(|leader| is_only_member(leader)),
        }
    }

    /// Records what a node does in the last event of a frame, unless the node has done the same since the story's last turn.
    pub(super) fn add(&mut self, frame: &Frame, node: NodeId, story_event: StoryEvent) {
        let mut chapter = self
            .records
            .iter()
            .rev()
            .take_while(|record| !record.story_event.is_turn());
        let is_outcome = story_event.is_decision()
            || matches!(
                story_event,
                StoryEvent::Superseded
                    | StoryEvent::Overwritten
                    | StoryEvent::Applied
                    | StoryEvent::Learned
                    | StoryEvent::CaughtUp
                    | StoryEvent::Found(_)
                    | StoryEvent::Failed(_)
                    | StoryEvent::Unanswered(_)
            );
        let is_link = matches!(
            story_event,
            StoryEvent::CutOff(_) | StoryEvent::Reconnected(_)
        );
        if !is_link
            && chapter.any(|record| record.node == node && record.story_event == story_event)
            || self.records.len() >= MAX_STORY_EVENTS && !is_outcome
        {
            return;
        }
        // If the leader has crashed, the news of a commit may have to wait for its successor.
        if matches!(story_event, StoryEvent::Learned | StoryEvent::Crashed)
            && self.is_decided()
            && !self.has(&StoryEvent::Learned)
        {
            self.decided_at = Some(frame.at);
        }
        // The votes that arrive after an election must not interrupt the story of its leader's first write.
        let is_late = self.is_retired
            || self
                .decided_at
                .is_some_and(|at| self.topic == Topic::Election || frame.at > at + AFTERMATH_US);
        if story_event.is_decision() && !matches!(self.topic, Topic::Read(_)) {
            self.decided_at = Some(frame.at);
        }
        self.records.push(Record {
            event: EventId(frame.events - 1),
            node,
            story_event,
            is_late,
        });
    }

    pub(super) fn is_decided(&self) -> bool {
        self.decided_at.is_some()
    }

    pub(super) fn has(&self, story_event: &StoryEvent) -> bool {
        self.story_events().any(|own| own == story_event)
    }

    pub(super) fn story_events(&self) -> impl Iterator<Item = &StoryEvent> {
        self.records.iter().map(|record| &record.story_event)
    }

    /// The last of the first `events` events that has drawn attention to the story.
    pub(super) fn last_news(&self, events: u64) -> Option<EventId> {
        let last = self
            .records
            .iter()
            .rfind(|record| record.event.0 < events && !record.is_late);
        last.map(|record| record.event)
    }

    /// What has drawn attention to the story from an event on.
    pub(super) fn news(&self, since: EventId) -> impl Iterator<Item = News<'_>> {
        let (old, new) = self
            .records
            .split_at(self.records.partition_point(|record| record.event < since));
        new.iter()
            .filter(|record| !record.is_late)
            .map(move |record| News {
                story: self.start,
                topic: &self.topic,
                event: record.event,
                node: record.node,
                story_event: &record.story_event,
                is_after_decision: self.is_decided(),
                is_first: old.iter().all(|earlier| {
                    discriminant(&earlier.story_event) != discriminant(&record.story_event)
                }),
            })
    }

    /// The story after the first `events` events.
    pub(super) fn story(&self, system: SystemKind, events: u64) -> Story {
        let shown = self
            .records
            .iter()
            .take_while(|record| record.event.0 < events);
        let mut records = shown.peekable();
        let mut lines = Vec::<Line>::new();
        while let Some(first) = records.next() {
            let joined = records.peek().and_then(|next| self.joined(first, next));
            let Record { event, node, .. } =
                *records.next_if(|_| joined.is_some()).unwrap_or(first);
            let story_event = joined.unwrap_or_else(|| first.story_event.clone());
            let mut chapter = lines
                .iter_mut()
                .rev()
                .take_while(|line| !line.story_event.is_turn());
            if let Some(line) = chapter
                .find(|line| line.story_event == story_event)
                .filter(|line| !line.nodes.contains(&node))
            {
                line.nodes.push(node);
                line.event = event;
            } else {
                lines.push(Line {
                    story_event,
                    nodes: vec![node],
                    event,
                });
            }
        }
        Story {
            start: self.start,
            topic: self.topic.clone(),
            ahead: ahead(system, &self.topic, &lines, self.has_followers),
            lines,
        }
    }

    /// The event that tells two successive ones in a single line.
    fn joined(&self, first: &Record, next: &Record) -> Option<StoryEvent> {
        // The request of kube-apiserver has a condition to tell, and kubectl prints the response.
        let is_plain = !matches!(self.topic, Topic::Write(Subject::Object(_), _));
        match (&first.story_event, &next.story_event) {
            _ if first.node != next.node => None,
            (StoryEvent::Asked, StoryEvent::Appended(_)) if is_plain => {
                Some(next.story_event.clone())
            }
            (StoryEvent::Applied, StoryEvent::Responded) if is_plain => {
                Some(StoryEvent::AppliedAndResponded)
            }
            (StoryEvent::Acknowledged, StoryEvent::Decided)
            | (StoryEvent::Stored, StoryEvent::DecidedByDisk)
            | (StoryEvent::Counted(_), StoryEvent::Elected(_)) => Some(next.story_event.clone()),
            _ => None,
        }
    }
}
