//! The run as one node sees it. Even its steps and its pace depend only on what that node notices.

use std::rc::Rc;

use glassraft_base::{Micros, NodeId, Role};
use glassraft_explanation::knowledge::{Belief, NodeObserver, Source};
use glassraft_run::{NodeState, Run, SEARCH_LIMIT_US, StepKind, TimelineSpan};
use glassraft_world::EventId;

use crate::model::CommandError;
use crate::session::state::Session;
use crate::session::view::{ThrottledView, View};
use crate::words::knowledge::{caption, latest};

use super::time::step_animation::GlideTarget;
use super::time::timeline::TimelineWindow;
use super::time::wait::WaitStatus;

impl View {
    /// The node whose knowledge is all that is shown.
    pub fn seen_by(&self) -> Option<NodeId> {
        Some(self.throttled.knowledge.as_ref()?.own.node)
    }
}

impl Session {
    pub(crate) fn observer(&self) -> Option<Rc<NodeObserver>> {
        let node = self.playback.frame().node(self.seen_by?)?.node;
        Some(self.caches.observer(self.branch(), self.run(), node))
    }

    /// Takes from a view what would give the rest of the cluster away.
    pub(crate) fn narrowed(&self, whole: ThrottledView) -> ThrottledView {
        let Some(observer) = self.observer() else {
            return whole;
        };
        let knowledge = observer.knowledge(self.run(), &whole.frame, whole.now);
        let step =
            knowledge
                .as_ref()
                .and_then(latest)
                .and_then(|observation| match observation.source {
                    Source::Step(events) => self.run().raft_step_at(events),
                    Source::Event(_) => None,
                });
        let lanes = whole.frame.nodes.iter().map(|lane| {
            observer
                .beliefs()
                .iter()
                .map(|belief| believed(belief, lane.node, self.seen_by))
                .collect()
        });
        let is_command = matches!(whole.wait_status, WaitStatus::Command { .. });
        ThrottledView {
            perception: knowledge
                .as_ref()
                .map(|known| caption(self.run(), known, whole.lesson.is_some())),
            knowledge: knowledge.map(Rc::new),
            step: step.map(Rc::new),
            timeline: Rc::new(TimelineWindow {
                lanes: lanes.collect(),
                ..TimelineWindow::default()
            }),
            wait_status: if is_command {
                WaitStatus::Idle
            } else {
                whole.wait_status
            },
            caption: None,

            insight: Rc::default(),
            answered_question: None,
            running_question: None,
            futures: Vec::new(),
            forecast: None,
            ..whole
        }
    }

    /// The time at which the node last noticed something, if only what one node knows is shown.
    pub(crate) fn noticed_at(&self) -> Option<Micros> {
        let now = self.playback.now();
        let observer = self.observer()?;
        let last = observer.observations().iter().rfind(|it| it.at <= now);
        Some(last.map_or(0, |it| it.at))
    }

    /// Steps to the next thing that a node notices. Time passes even if there is none, since silence is what it sees then.
    pub(crate) fn step_as(&mut self, node: NodeId) -> Result<(), CommandError> {
        self.stepping.begin(&mut self.playback);
        let shown = self.playback.shown();
        let branch = self.branch();
        let may_run = !self.follows() && !self.guidance().is_scripted();
        let timer = self.playback.frame().nodes[node.index()].election_timer;
        let limit = timer.map_or(0, |it| it.expires_at).max(shown.at) + SEARCH_LIMIT_US;
        let next = |run: &Run| {
            let observer = self.caches.observer(branch, run, node);
            let all = observer.observations();
            all.get(all.partition_point(|it| it.events <= shown.events))
                .map(|it| EventId(it.events - 1))
        };
        let mut found = next(self.branches.run());
        if found.is_none() && may_run {
            self.playback.drop_copy();
            found = self
                .console
                .advance_until_found(self.branches.run_mut(), limit, next);
        }
        let Some(id) = found else {
            return self.seek(limit);
        };
        self.take_step(|stepping, parts| {
            Ok(stepping.start_glide(parts, GlideTarget::Forward(StepKind::Change.into(), id)))
        })
    }

    /// The number of events at the previous thing that the shown node has noticed.
    pub(crate) fn previous_observation(&self) -> Option<u64> {
        let observer = self.observer()?;
        let shown = self.playback.shown();
        let last = observer
            .observations()
            .iter()
            .rfind(|it| (it.events, it.at) < (shown.events, shown.at));
        Some(last.map_or(0, |it| it.events))
    }
}

/// What the observer takes a node to be doing.
fn believed(belief: &Belief, node: NodeId, observer: Option<NodeId>) -> TimelineSpan {
    let state = match belief.state {
        own if observer == Some(node) => own,
        NodeState::Up(_) if belief.leader == Some(node) => NodeState::Up(Role::Leader),
        _ => NodeState::Down,
    };
    TimelineSpan {
        since: belief.since,
        state,
        term: belief.term,
    }
}
