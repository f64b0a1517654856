//! What explains the shown moment: its story, its message and its step of Raft.

use std::rc::Rc;

use glassraft_core::base::Micros;
use glassraft_core::trace::{NodeFrame, RaftStep, Run};
use glassraft_core::world::{EventId, RaftMessage};
use glassraft_explanation::story::{
    Acknowledgement, Highlight, Stories, Story, arrival, step_behind,
};
use glassraft_explanation::survival::NoReturn;

use super::playback::Playback;

#[derive(Debug)]
pub(crate) struct Insight {
    pub(crate) story: Option<Story>,
    pub(crate) highlight: Option<Highlight>,
    /// The step that explains the last event if that has only just happened, or else the latest one of the story.
    pub(crate) step: Option<Rc<RaftStep>>,
    /// The message that has only just arrived, with the time and the event of its arrival.
    pub(crate) arrival: Option<(RaftMessage, Micros, EventId)>,
    /// The state that the node has reached, if its step explains the last event. It may be in the middle of that step.
    pub(crate) reached: Option<Rc<NodeFrame>>,
    /// Whether the nodes were started from a table, and none has taken a step since.
    pub(crate) shows_table: bool,
    /// Whether the user has taken a step in this run.
    pub(crate) has_stepped: bool,
    /// The points of no return around the shown moment, the nearest first. A lesson has its own marks instead.
    pub(crate) no_return: Vec<NoReturn>,
    pub(super) acknowledgements: Vec<Acknowledgement>,
}

impl Insight {
    /// A lesson chooses its own moments and asks about them, so it has no highlights.
    pub(super) fn new(
        run: &Run,
        playback: &Playback,
        stories: &mut Stories,
        is_lesson: bool,
    ) -> Self {
        let (frame, trace) = (playback.frame(), run.trace());
        stories.read(run, frame.events);
        let last = playback.present_event().filter(|_| !is_lesson);
        let arrived = last.and_then(|id| Some((arrival(trace, id)?, frame.at, trace.trigger(id))));
        let behind = last.and_then(|id| step_behind(run, id)).map(Rc::new);
        let story = stories.at(frame.events);
        let start = story.as_ref().map_or(0, |told| told.start.0);
        let is_related =
            |step: &Rc<RaftStep>| is_lesson || last.is_none() && step.events.end > start;
        Self {
            story,
            highlight: last.and_then(|_| Highlight::at(run, frame)),
            reached: behind
                .as_ref()
                .and_then(|step| frame.node(step.node))
                .cloned(),
            step: behind.or_else(|| playback.picture().latest_step().filter(is_related)),
            arrival: arrived,
            shows_table: playback.picture().shows_table(),
            has_stepped: playback.has_stepped(),
            no_return: if is_lesson {
                Vec::new()
            } else {
                stories.survival().near(frame.events)
            },
            acknowledgements: stories.recent(frame.events),
        }
    }
}
