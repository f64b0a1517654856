//! The run as one node sees it.

use std::rc::Rc;

use glassraft_base::{NodeId, Role};
use glassraft_explanation::knowledge::{Belief, Source};
use glassraft_run::{NodeState, TimelineSpan};

use crate::session::view::{ThrottledView, View};
use crate::words::knowledge::{caption, latest};

use super::player::Player;
use super::time::timeline::TimelineWindow;
use super::time::wait::WaitStatus;

impl View {
    /// The node whose knowledge is all that is shown.
    pub fn seen_by(&self) -> Option<NodeId> {
        Some(self.throttled.knowledge.as_ref()?.own.node)
    }
}

/// Takes from a view what would give the rest of the cluster away.
pub(crate) fn narrowed(player: &Player, whole: ThrottledView) -> ThrottledView {
    let Some(observer) = player.observer() else {
        return whole;
    };
    let knowledge = observer.knowledge(player.run(), &whole.frame, whole.now);
    let step =
        knowledge
            .as_ref()
            .and_then(latest)
            .and_then(|observation| match observation.source {
                Source::Step(events) => player.run().raft_step_at(events),
                Source::Event(_) => None,
            });
    let lanes = whole.frame.nodes.iter().map(|lane| {
        observer
            .beliefs()
            .iter()
            .map(|belief| believed(belief, lane.node, player.seen_by))
            .collect()
    });
    let is_command = matches!(whole.wait_status, WaitStatus::Command { .. });
    ThrottledView {
        perception: knowledge
            .as_ref()
            .map(|known| caption(player.run(), known, whole.lesson.is_some())),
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
