//! The interface of a system's checks.

use std::any::Any;
use std::fmt::Debug;

use crate::Event;
use glassraft_base::etcd_api::{Request, Response};
use glassraft_base::{Micros, NodeId};

use super::{Promise, Reporter};

/// Checks what one system promises.
pub trait Checker: Any + Debug {
    /// Checks the next event. No event is left out.
    fn observe(&mut self, event: &Event, report: &mut Reporter<'_>);

    /// Checks a response to a client.
    fn respond(&mut self, _: &GivenAnswer<'_>, _: &mut Reporter<'_>) {}

    /// Whether there was something to judge the promise by.
    fn judges(&self, _: Promise) -> bool {
        true
    }

    /// Whether the check of a promise has reached a limit, so that it may have missed a violation.
    fn is_undecided(&self, _: Promise) -> bool {
        false
    }

    /// How many answers to clients the checker has judged by itself. The order of operations is judged for all systems.
    fn judged_answers(&self) -> u64 {
        0
    }

    fn copy(&self) -> Box<dyn Checker>;
}

impl Clone for Box<dyn Checker> {
    fn clone(&self) -> Self {
        self.copy()
    }
}

/// What a node has told a client.
#[derive(Clone, Copy, Debug)]
pub struct GivenAnswer<'a> {
    pub node: NodeId,
    pub request: &'a Request,
    /// When the client sent the request.
    pub asked_at: Micros,
    pub response: &'a Response,
    pub at: Micros,
}
