//! The shown moment of the run.

use std::collections::VecDeque;
use std::rc::Rc;

use glassraft_base::Micros;
use glassraft_explanation::narration::{Narrator, describe};
use glassraft_explanation::stop::Tampered;
use glassraft_run::{Frame, RaftStep, RaftStepTracker, Trace};
use glassraft_world::{Event, EventId, EventKind, SystemKind};

use super::brevity::{Brevity, Weight};
use super::captions::{Caption, CaptionScheduler};
use super::narration::quiet_caption;
use super::replies::{ClientReply, MAX_REPLIES, REPLY_SHOWN_US};

/// The content of the view: the state of the cluster, the time, the caption and recent replies.
pub(super) struct Picture {
    /// The state after all events that were applied.
    pub(super) frame: Frame,
    /// The shown time, not before that of the frame.
    pub(super) now: Micros,
    pub(super) captions: CaptionScheduler,
    /// Replies to clients, oldest first.
    pub(super) replies: Rc<VecDeque<ClientReply>>,
    pub(super) steps: RaftStepTracker,
    narrator: Narrator,
    /// The real time for which the run has played, in ms.
    pub(super) clock_ms: f64,
    /// `None` unless the captions lead to an outcome.
    pub(super) brevity: Option<Brevity>,
}

impl Picture {
    /// The start of a run with `nodes` nodes.
    pub(super) fn new(nodes: u8) -> Self {
        Self {
            frame: Frame::new(nodes),
            now: 0,
            captions: CaptionScheduler::default(),
            replies: Rc::default(),
            steps: RaftStepTracker::default(),
            narrator: Narrator::default(),
            clock_ms: 0.0,
            brevity: None,
        }
    }

    /// Applies the next event. With `force_caption` its sentence is shown, even if the current
    /// caption has a higher priority.
    pub(super) fn apply(&mut self, trace: &Trace, event: &Event, force_caption: bool) {
        let before = self.frame.clone();
        self.frame.apply(event);
        self.steps.observe(event, &before, &self.frame);
        let workload = matches!(&event.kind, EventKind::Responded { id, .. } if before.clients.values().any(|request| request == id));
        if let Some(reply) = ClientReply::of(
            trace,
            (EventId(before.events), event),
            &self.frame,
            workload,
        ) {
            let replies = Rc::make_mut(&mut self.replies);
            if replies.len() == MAX_REPLIES {
                replies.pop_front();
            }
            replies.push_back(reply);
        }
        let tampered = || {
            self.brevity
                .as_ref()
                .and_then(|_| Tampered::of(trace, event, &before))
                .map(|_| describe(event))
        };
        let narrated = self.narrator.narrate(event, &before, &self.frame);
        if let Some(sentence) = tampered().or(narrated) {
            let weight = self.brevity.as_mut().map_or(Weight::Usual, |brevity| {
                brevity.weigh(&sentence, &before, &self.frame)
            });
            let caption = Caption {
                sentence,
                at: event.at,
                events: self.frame.events,
                is_essential: weight == Weight::Essential,
            };
            if weight == Weight::Minor && !force_caption {
                self.captions.push_minor(caption);
            } else {
                self.captions.push(caption, self.clock_ms, force_caption);
            }
        }
    }

    /// After a jump, shows the replies that playing up to this moment would have left.
    pub(super) fn recall_replies(&mut self, trace: &Trace) {
        // Only the frame of its own moment tells whether a reply belongs to a workload.
        if self.frame.workload.clients > 0 {
            return;
        }
        let first = trace.count_until(self.now.saturating_sub(REPLY_SHOWN_US));
        let recent = (first..self.frame.events)
            .rev()
            .map(EventId)
            .filter_map(|id| Some((id, trace.get(id)?)));
        let mut replies = Vec::from_iter(
            recent
                .filter_map(|event| ClientReply::of(trace, event, &self.frame, false))
                .take(MAX_REPLIES),
        );
        replies.reverse();
        self.replies = Rc::new(replies.into());
    }

    /// Whether a table has replaced the state of the nodes since the latest step of Raft.
    pub(super) fn shows_table(&self) -> bool {
        let both = self.steps.latest().zip(self.frame.loaded_at());
        both.is_some_and(|(step, loaded)| step.events.end <= loaded.0)
    }

    /// The latest step of Raft, unless its node has since been given a table or another disk.
    pub(super) fn latest_step(&self) -> Option<Rc<RaftStep>> {
        let step = self.steps.latest().filter(|_| !self.shows_table())?;
        let (was, is) = (&step.after, self.frame.node(step.node)?);
        let has_same_disk = (was.term, was.last_index()) == (is.term, is.last_index());
        (was.role().is_some() || has_same_disk).then(|| Rc::clone(step))
    }

    /// Sets the shown time. Called after all events up to it were applied.
    pub(super) fn set_time(&mut self, now: Micros) {
        debug_assert!(self.frame.at <= now);
        self.now = now;
        let since = now.saturating_sub(REPLY_SHOWN_US);
        while self.replies.front().is_some_and(|reply| reply.at < since) {
            Rc::make_mut(&mut self.replies).pop_front();
        }
    }

    /// Shows the newest caption once the current one was shown long enough. If nothing happens any more, that is a
    /// sentence about the whole cluster.
    pub(super) fn update_caption(&mut self, system: SystemKind) {
        let newest = self.captions.newest().cloned();
        if self.brevity.is_none()
            && let Some(quiet) = quiet_caption(&self.frame, self.now, system, newest.as_deref())
        {
            self.captions.push(quiet, self.clock_ms, false);
        }
        self.captions.update(self.clock_ms);
    }

    /// Shows another moment.
    pub(super) fn replace(&mut self, frame: Frame, now: Micros, caption: Option<Caption>) {
        self.narrator = Narrator::at(&frame);
        self.brevity = None;
        self.frame = frame;
        debug_assert!(self.frame.at <= now);
        self.now = now;
        self.replies = Rc::default();
        self.captions.replace(caption);
    }
}
