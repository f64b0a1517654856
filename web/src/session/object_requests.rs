//! The requests of kube-apiserver to write objects for its users, and their outcomes.

use std::collections::VecDeque;
use std::rc::Rc;

use glassraft_core::base::{NodeId, RequestId};
use glassraft_core::etcd_api::Response;
use glassraft_core::kubernetes::ObjectWrite;
use glassraft_core::narration::Subject;
use glassraft_core::trace::{BranchId, Frame, Trace};
use glassraft_core::world::{Event, EventId, EventKind};

/// The maximum number of requests that are remembered. The oldest are dropped.
const MAX_REQUESTS: usize = 64;

/// How many events before the shown moment are searched after a step back.
const MAX_SEARCHED: u64 = 20_000;

/// A request to write an object.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct ObjectRequest {
    id: RequestId,
    /// The node that was asked.
    pub(crate) node: NodeId,
    pub(crate) object: Rc<ObjectWrite>,
    pub(crate) answer: Option<ObjectAnswer>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum ObjectAnswer {
    Written,
    /// The object was no longer as it had been read.
    Conflict,
    /// The text of the error.
    Failed(String),
}

/// The requests up to the shown moment, without those that Kubernetes sends for itself.
#[derive(Default)]
pub(super) struct ObjectRequests {
    branch: Option<BranchId>,
    /// The number of events that were searched.
    seen: u64,
    newest: Rc<VecDeque<ObjectRequest>>,
}

impl ObjectRequests {
    /// The newest ones up to the shown moment, oldest first.
    pub(super) fn update(
        &mut self,
        branch: BranchId,
        frame: &Frame,
        trace: &Trace,
    ) -> Rc<VecDeque<ObjectRequest>> {
        let shown = frame.events;
        if self.branch != Some(branch) || shown < self.seen {
            *self = Self {
                branch: Some(branch),
                seen: shown.saturating_sub(MAX_SEARCHED),
                newest: Rc::default(),
            };
        }
        if frame.has_kubernetes() {
            let new = trace.since(EventId(self.seen));
            for (_, event) in new.take_while(|(id, _)| id.0 < shown) {
                self.observe(event, frame);
            }
        }
        self.seen = shown;
        Rc::clone(&self.newest)
    }

    fn observe(&mut self, event: &Event, frame: &Frame) {
        match &event.kind {
            EventKind::Requested {
                id,
                node,
                request,
                is_external: true,
                ..
            } => {
                let subject = Subject::of_request(request);
                let is_own = frame.is_background(&subject) || frame.is_about_owned_object(&subject);
                if let Subject::Object(object) = subject
                    && !is_own
                {
                    let newest = Rc::make_mut(&mut self.newest);
                    if newest.len() == MAX_REQUESTS {
                        newest.pop_front();
                    }
                    newest.push_back(ObjectRequest {
                        id: *id,
                        node: *node,
                        object: Rc::new(*object),
                        answer: None,
                    });
                }
            }
            EventKind::Responded { id, result, .. } => {
                let is_known = self.newest.iter().any(|request| request.id == *id);
                if !is_known {
                    return;
                }
                let mut newest = Rc::make_mut(&mut self.newest).iter_mut();
                if let Some(request) = newest.find(|request| request.id == *id) {
                    request.answer = Some(match &**result {
                        Ok(Response::Txn(txn)) if !txn.succeeded => ObjectAnswer::Conflict,
                        Ok(_) => ObjectAnswer::Written,
                        Err(error) => ObjectAnswer::Failed(error.to_string()),
                    });
                }
            }
            _ => {}
        }
    }
}
