//! A lesson on several systems, each in a run of its own.

use std::collections::VecDeque;
use std::rc::Rc;

use glassraft_base::{Micros, NodeId};
use glassraft_console::{ConsoleEntry, is_client_line};
use glassraft_lessons::lesson::{
    Lesson, LessonError, LessonPlayer, LessonSource, PlayedLesson, PlayedPart, Text,
};
use glassraft_run::{NodeFrame, Recording, Run};
use glassraft_share::Position;
use glassraft_world::SystemKind;

use crate::model::{DisplayState, Item};
use crate::words;

/// The signs with which a verdict begins.
const VERDICTS: [char; 2] = ['✓', '✕'];

/// The lesson on one system.
#[derive(Debug, PartialEq)]
pub struct Lane {
    pub system: SystemKind,
    pub recording: Rc<Recording>,
    /// The question, and what follows it.
    pub intro: Vec<Text>,
    pub steps: Vec<LaneStep>,
}

/// What a step shows of one system, at its pause.
#[derive(Debug, PartialEq)]
pub struct LaneStep {
    pub heading: Text,
    pub texts: Vec<Text>,
    pub nodes: Vec<LaneNode>,
    /// Whether the lesson follows the value of a key. If not, the commands tell more than the nodes.
    pub has_key: bool,
    /// What clients did.
    pub entries: Vec<Rc<ConsoleEntry>>,
    /// The moments of the step's first action and of its pause.
    pub begun: Position,
    pub shown: Position,
    /// The number of actions up to the step's pause.
    actions: usize,
    /// How long the step took.
    pub duration: Micros,
}

/// A node at the pause of a step.
#[derive(Debug, PartialEq)]
pub struct LaneNode {
    pub node: NodeId,
    pub state: DisplayState,
    pub value: Option<String>,
    /// Whether the node has the value only in its log.
    pub is_logged: bool,
    /// Whether the previous node in the row can reach this one.
    pub is_linked: bool,
}

impl LaneStep {
    /// The text that judges the system.
    pub fn verdict(&self) -> Option<&Text> {
        self.texts
            .iter()
            .find(|text| text.to_string().starts_with(VERDICTS))
    }

    /// Whether the verdict is a good one.
    pub fn is_good(&self) -> bool {
        self.verdict()
            .is_some_and(|text| text.to_string().starts_with(VERDICTS[0]))
    }

    /// The outcome of the first command, if it has ended.
    pub fn answer(&self) -> Option<&Rc<ConsoleEntry>> {
        self.entries
            .iter()
            .find(|entry| entry.exit.is_some() && entry.job.is_none())
    }
}

impl Lane {
    /// The run without the actions of later steps.
    pub fn recording_through(&self, step: usize) -> Recording {
        let mut recording = (*self.recording).clone();
        recording.actions.truncate(self.steps[step].actions);
        recording
    }

    fn new(system: SystemKind, run: &Run, lesson: &PlayedLesson) -> Self {
        let mut before = 0;
        let mut events_before = lesson.start.events;
        // The first leader stays at the same place.
        let first = lesson
            .steps
            .first()
            .and_then(|step| Some(run.frame_after(step.part.end.events).ok()?.leader()?.node));
        let steps = lesson.steps.iter().map(|step| {
            let PlayedPart { end, key, .. } = &step.part;
            let entries = step.part.entries.iter();
            let duration = end.at - before;
            let actions = (0..run.action_count()).filter_map(|index| run.action(index));
            let taken = actions
                .clone()
                .take_while(|(_, receipt)| receipt.events.end <= end.events)
                .count();
            let begun = actions
                .map(|(action, receipt)| Position {
                    events: receipt.events.end,
                    at: action.at,
                })
                .find(|acted| acted.events > events_before);
            before = end.at;
            events_before = end.events;
            let shown = Position {
                events: end.events,
                at: end.at,
            };
            LaneStep {
                heading: step.heading.clone(),
                texts: step.part.text.clone(),
                nodes: nodes(run, end.events, key.as_deref(), first),
                has_key: key.is_some(),
                entries: entries
                    .filter(|entry| is_client_line(system, &entry.line))
                    .cloned()
                    .collect(),
                begun: begun
                    .filter(|acted| acted.events <= end.events)
                    .unwrap_or(shown),
                shown,
                actions: taken,
                duration,
            }
        });
        Self {
            system,
            steps: steps.collect(),
            intro: lesson.intro.clone(),
            recording: Rc::new(run.recording().clone()),
        }
    }
}

/// The nodes after this many events, with `first` before the others.
fn nodes(run: &Run, events: u64, key: Option<&str>, first: Option<NodeId>) -> Vec<LaneNode> {
    let Ok(frame) = run.frame_after(events) else {
        return Vec::new();
    };
    let value = |node: &NodeFrame| {
        let value = node.value(key?)?;
        Some(String::from_utf8_lossy(&value).into_owned())
    };
    let leader = frame.leader();
    let mut nodes: Vec<_> = frame
        .nodes
        .iter()
        .map(|node| {
            // A majority stores a write before any node applies it, so a node that has stored all committed entries
            // shows the leader's value.
            let newest = if node.role().is_some() {
                leader.filter(|leader| node.commit < leader.commit && node.synced >= leader.commit)
            } else {
                None
            };
            LaneNode {
                node: node.node,
                state: DisplayState::of(node),
                value: value(newest.unwrap_or(node)),
                is_logged: newest.is_some(),
                is_linked: false,
            }
        })
        .collect();
    nodes.sort_by_key(|node| (Some(node.node) != first, node.node));
    for right in 1..nodes.len() {
        let before = &nodes[right - 1];
        let node = &nodes[right];
        let are_up = !before.state.is_down() && !node.state.is_down();
        nodes[right].is_linked = are_up && !frame.links.get(before.node, node.node).cut;
    }
    nodes
}

/// Plays a lesson on one system after the other.
pub struct LanePlayer {
    source: Rc<LessonSource>,
    waiting: VecDeque<SystemKind>,
    playing: Option<(SystemKind, LessonPlayer)>,
}

impl LanePlayer {
    pub fn new(source: Rc<LessonSource>) -> Result<Self, LessonError> {
        let lesson = Lesson::parse(source.text())?;
        Ok(Self {
            source,
            waiting: lesson.systems().iter().copied().collect(),
            playing: None,
        })
    }

    /// Whether all systems have been played.
    pub fn is_done(&self) -> bool {
        self.playing.is_none() && self.waiting.is_empty()
    }

    /// Plays on until `over_budget` returns true. Returns a system's lane once it is complete.
    pub fn advance(
        &mut self,
        over_budget: impl FnMut() -> bool,
    ) -> Result<Option<Lane>, LessonError> {
        if self.playing.is_none()
            && let Some(system) = self.waiting.pop_front()
        {
            let lesson = Lesson::parse_on(self.source.text(), Some(system))?;
            self.playing = Some((system, LessonPlayer::new(lesson)?));
        }
        let Some((system, mut player)) = self.playing.take() else {
            return Ok(None);
        };
        if !player.advance(over_budget)? {
            self.playing = Some((system, player));
            return Ok(None);
        }
        let (run, mut lesson) = player.into_played();
        lesson.translate(&words::lessons::translation(Item::of_lesson(&self.source)));
        Ok(Some(Lane::new(system, &run, &lesson)))
    }
}
