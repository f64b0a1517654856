//! The shown moment of the run.

use std::collections::VecDeque;
use std::rc::Rc;

use glassraft_base::Micros;
use glassraft_explanation::narration::Narrator;
use glassraft_run::{Frame, RaftStep, RaftStepTracker, Trace};
use glassraft_world::{Event, EventId, EventKind, SystemKind};

use crate::session::cluster::captions::latest_sentence::TimedCaption;
use crate::session::cluster::captions::narration::quiet_caption;
use crate::session::cluster::replies::{ClientReply, MAX_REPLIES, REPLY_SHOWN_US};

/// The content of the view: the state of the cluster, the time, the caption and recent replies.
pub(crate) struct ViewKind {
    /// The state after all events that were applied.
    pub(crate) frame: Frame,
    /// The shown time, not before that of the frame.
    pub(crate) now: Micros,
    /// The narrator's latest sentence.
    pub(crate) caption: Option<Rc<TimedCaption>>,
    /// Replies to clients, oldest first.
    pub(crate) replies: Rc<VecDeque<ClientReply>>,
    pub(crate) steps: RaftStepTracker,
    narrator: Narrator,
}

impl ViewKind {
    /// The start of a run with `nodes` nodes.
    pub(crate) fn new(nodes: u8) -> Self {
        Self {
            frame: Frame::new(nodes),
            now: 0,
            caption: None,
            replies: Rc::default(),
            steps: RaftStepTracker::default(),
            narrator: Narrator::default(),
        }
    }

    /// Applies the next event. With `force_caption` its sentence is shown, even if the current
    /// caption has a higher priority.
    pub(crate) fn apply(&mut self, trace: &Trace, event: &Event, force_caption: bool) {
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
        if let Some(sentence) = self.narrator.narrate(event, &before, &self.frame)
            && sentence.is_caption(trace.system())
        {
            let next = TimedCaption {
                sentence,
                at: event.at,
                events: self.frame.events,
            };
            if force_caption
                || !self
                    .caption
                    .as_ref()
                    .is_some_and(|last| last.outranks(&next))
            {
                self.caption = Some(Rc::new(next));
            }
        }
    }

    /// After a jump, shows the replies that playing up to this moment would have left.
    pub(crate) fn recall_replies(&mut self, trace: &Trace) {
        // No replies are recalled during a workload, because only the frame at the time of a reply tells whether a simulated client got it.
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
    pub(crate) fn shows_table(&self) -> bool {
        let both = self.steps.latest().zip(self.frame.loaded_at());
        both.is_some_and(|(step, loaded)| step.events.end <= loaded.0)
    }

    /// The latest step of Raft, unless its node has since been given a table or another disk.
    pub(crate) fn latest_step(&self) -> Option<Rc<RaftStep>> {
        let step = self.steps.latest()?;
        if self.shows_table() {
            return None;
        }
        let was = &step.after;
        let is = self.frame.node(step.node)?;
        let has_same_disk = (was.term, was.last_index()) == (is.term, is.last_index());
        (was.role().is_some() || has_same_disk).then(|| Rc::clone(step))
    }

    /// Sets the shown time. Called after all events up to it were applied.
    pub(crate) fn set_time(&mut self, now: Micros) {
        debug_assert!(self.frame.at <= now);
        self.now = now;
        let since = now.saturating_sub(REPLY_SHOWN_US);
        while self.replies.front().is_some_and(|reply| reply.at < since) {
            Rc::make_mut(&mut self.replies).pop_front();
        }
    }

    /// Lets the narrator describe the whole cluster if it is at rest.
    pub(crate) fn notice_quiet(&mut self, system: SystemKind) {
        if let Some(quiet) = quiet_caption(&self.frame, self.now, system, self.caption.as_deref()) {
            self.caption = Some(Rc::new(quiet));
        }
    }

    /// Shows another moment.
    pub(crate) fn replace(&mut self, frame: Frame, now: Micros, caption: Option<TimedCaption>) {
        self.narrator = Narrator::at(&frame);
        self.frame = frame;
        debug_assert!(self.frame.at <= now);
        self.now = now;
        self.replies = Rc::default();
        self.caption = caption.map(Rc::new);
    }
}
