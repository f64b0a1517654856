//! The messages that the caption mentions where a step has stopped. All others are drawn small, so that they do not seem to contradict it.

use glassraft_base::NodeId;
use glassraft_explanation::story::{Course, Stage};
use glassraft_run::{InFlightMessage, News};
use glassraft_world::{MessageKind, SystemKind};

use crate::session::{Clock, View};

/// What the caption is about at the end of a usual step.
pub(super) struct Still {
    stage: Stage,
    named: Vec<NodeId>,
    system: SystemKind,
}

impl Still {
    /// `None` while the picture moves, between two stills, and in steps that go message by message.
    pub(super) fn of(view: &View, clock: &Clock) -> Option<Self> {
        let steps_by_phase = !view.playing && view.step_kind.is_none();
        if !steps_by_phase || !view.setup.system.has_raft_log() || view.why.answer().is_some() {
            return None;
        }
        let (at, stage) = if let Some(outcome) = view.outcome() {
            (outcome.at, Stage::Rest)
        } else if let Some(phase) = view.phase() {
            (phase.at, phase.stage)
        } else {
            // An action that the user has just taken has the caption of its stop.
            let course = view.throttled.insight.course_of_story();
            (view.stop()?.at, course.and_then(Course::present)?)
        };
        (at == clock.now).then(|| Self {
            stage,
            named: view.named_nodes(),
            system: view.setup.system,
        })
    }

    pub(super) fn mentions(&self, clock: &Clock, flight: &InFlightMessage) -> bool {
        use MessageKind as M;
        let packet = &flight.packet;
        let is_copy = packet.kind == M::Append && packet.entries > 0;
        match self.stage {
            Stage::Request => !is_copy,
            Stage::Copies => is_copy,
            Stage::Majority => packet.kind == M::AppendResponse && !packet.reject,
            Stage::Catalogs => clock.frame.news(packet) == Some(News::Commit),
            Stage::Candidate => matches!(packet.kind, M::VoteRequest | M::PreVoteRequest),
            Stage::Votes => packet.kind.is_vote() && self.named.contains(&packet.to),
            Stage::Winner => false,
            // The leader's next commit index would crowd out the message that the follower has just checked.
            Stage::Repair
                if clock.frame.news(packet) == Some(News::Commit) && packet.entries == 0 =>
            {
                false
            }
            Stage::Incident if self.system.is_heartbeat(packet) => false,
            // A refusal from an earlier moment would seem to answer what has happened now.
            _ => !packet.reject || flight.sent_at == clock.now,
        }
    }
}
