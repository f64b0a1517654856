//! The shown moment of the run.

use std::collections::VecDeque;
use std::rc::Rc;

use glassraft_core::base::{Micros, NodeId};
use glassraft_core::etcd_api::{Error, Response};
use glassraft_core::narration::Narrator;
use glassraft_core::trace::{Frame, RaftStep, RaftStepTracker};
use glassraft_core::world::{Event, EventKind, SystemKind};

use crate::browser;

use super::captions::{Caption, CaptionScheduler};
use super::narration::quiet_caption;

/// How long a reply is shown at its node, in virtual µs.
pub(super) const REPLY_SHOWN_US: Micros = 900_000;

/// The maximum number of replies that are shown at once.
const MAX_REPLIES: usize = 64;

/// A reply to a client.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct ClientReply {
    /// The node that replied.
    pub(crate) node: NodeId,
    pub(crate) at: Micros,
    /// Whether the request succeeded.
    pub(crate) ok: bool,
    /// Whether the request failed, but may have been executed or may still be.
    pub(crate) unknown: bool,
    /// Whether the client belongs to the workload, and not to the user.
    pub(crate) workload: bool,
    /// What it has read, if that was one key.
    pub(crate) read: Option<ReadReply>,
}

/// What a client has read of a key.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct ReadReply {
    /// `None` if there is no such key.
    pub(crate) value: Option<Rc<[u8]>>,
    /// Whether another node has a newer value.
    pub(crate) is_old: bool,
}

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
        }
    }

    /// Applies the next event. With `force_caption` its sentence is shown, even if the current
    /// caption has a higher priority.
    pub(super) fn apply(&mut self, event: &Event, force_caption: bool) {
        let before = self.frame.clone();
        self.frame.apply(event);
        self.steps.observe(event, &before, &self.frame);
        if let EventKind::Responded {
            id,
            node,
            result,
            unknown,
        } = &event.kind
        {
            let replies = Rc::make_mut(&mut self.replies);
            if replies.len() == MAX_REPLIES {
                replies.pop_front();
            }
            replies.push_back(ClientReply {
                node: *node,
                at: event.at,
                ok: result.is_ok(),
                unknown: *unknown,
                workload: before.clients.values().any(|request| request == id),
                read: read_reply(&self.frame, result),
            });
        }
        if let Some(sentence) = self.narrator.narrate(event, &before, &self.frame) {
            let caption = Caption {
                sentence,
                at: event.at,
                events: self.frame.events,
            };
            self.captions
                .push(caption, browser::now_ms(), force_caption);
        }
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
        if let Some(quiet) = quiet_caption(&self.frame, self.now, system, newest.as_deref()) {
            self.captions.push(quiet, browser::now_ms(), false);
        }
        self.captions.update(browser::now_ms());
    }

    /// Shows another moment.
    pub(super) fn replace(&mut self, frame: Frame, now: Micros, caption: Option<Caption>) {
        self.narrator = Narrator::at(&frame);
        self.frame = frame;
        debug_assert!(self.frame.at <= now);
        self.now = now;
        self.replies = Rc::default();
        self.captions.replace(caption);
    }
}

/// What a client has read, and whether a node knows better.
fn read_reply(frame: &Frame, result: &Result<Response, Error>) -> Option<ReadReply> {
    let Ok(Response::Range(range)) = result else {
        return None;
    };
    let found = match &range.kvs[..] {
        [] if range.count == 0 => None,
        [only] if !only.value.is_empty() => Some(only),
        _ => return None,
    };
    let newest = frame.nodes.iter().max_by_key(|node| node.applied_index());
    let is_old = found.zip(newest).is_some_and(|(found, newest)| {
        let known = newest.held(&found.key);
        known.is_some_and(|known| *known != found.value[..])
    });
    Some(ReadReply {
        value: found.map(|kv| Rc::from(&kv.value[..])),
        is_old,
    })
}
