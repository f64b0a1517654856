//! What a node keeps beside its servers. Redis, ZooKeeper and Consul use it.
//!
//! Their servers have timers that go by the clock of the node. After each call, a node reports what frames show of it,
//! and asks to be woken when the next timer is due.

use std::rc::Rc;

use crate::{NodeEvent, Note, Parts};
use glassraft_base::{Clock, Configuration, Contents, LocalTime, Micros, NodeContents, NodeId};

use super::NodeHost;

/// The clock of a node, with the next call for which it has asked.
#[derive(Clone, Debug, Default)]
pub struct NodeClock {
    pub time: LocalTime,
    /// When the node will be woken, in ms of its clock.
    pub wake_ms: Option<u64>,
    /// The wait that frames show, in virtual time.
    deadline: Option<(Micros, Micros)>,
}

impl NodeClock {
    /// The time on the node's own clock, in milliseconds.
    pub fn now_ms<S: Parts>(&self, host: &NodeHost<'_, S>) -> u64 {
        self.time.at(host.now()) / 1_000
    }

    /// Takes over the rate of the machine's clock. The node has to ask for its next call again.
    pub fn set<S: Parts>(&mut self, clock: Clock, host: &NodeHost<'_, S>) {
        self.time.set_rate(host.now(), clock.rate_ppm());
        self.wake_ms = None;
    }

    /// Lets the clock jump ahead.
    pub fn jump(&mut self, span_us: Micros) {
        self.time.jump(span_us);
    }

    /// Tells frames from when until when the node waits for its leader, in ms of its own clock.
    pub fn show_deadline<S: Parts>(
        &mut self,
        node: NodeId,
        wait_ms: Option<(u64, u64)>,
        host: &mut NodeHost<'_, S>,
    ) {
        let deadline = wait_ms
            .map(|(since, until)| (self.time.when(since * 1_000), self.time.when(until * 1_000)));
        if std::mem::replace(&mut self.deadline, deadline) != deadline {
            host.note(Note::Deadline(node, deadline));
        }
    }

    /// Asks to be woken, unless an earlier call is planned.
    pub fn wake_at<S: Parts>(&mut self, at_ms: u64, host: &mut NodeHost<'_, S>) {
        if self.wake_ms.is_none_or(|planned_ms| at_ms < planned_ms) {
            self.wake_ms = Some(at_ms);
            host.wake_at(self.time.when(at_ms * 1_000));
        }
    }
}

/// What frames show of a node.
#[derive(Clone, Debug, Default)]
pub struct ShownContents(Option<Contents>);

impl ShownContents {
    /// Reports the contents of a node, unless frames show the same already.
    pub fn update<S: Parts, C: NodeContents>(
        &mut self,
        contents: C,
        is_same: fn(&C, &C) -> bool,
        host: &mut NodeHost<'_, S>,
    ) {
        let shown = self.0.as_ref().and_then(Contents::get);
        if shown.is_none_or(|shown| !is_same(shown, &contents)) {
            let contents = Contents::new(contents);
            self.0 = Some(contents.clone());
            host.emit(NodeEvent::Updated(contents));
        }
    }
}

/// Reports the start of a node, which belongs to the cluster of the first `nodes` ones.
pub fn report_start<S: Parts>(term: u64, nodes: u8, host: &mut NodeHost<'_, S>) {
    host.emit(NodeEvent::Started {
        term,
        vote: None,
        commit: 0,
    });
    host.emit(NodeEvent::Configured {
        configuration: Rc::new(Configuration::of_first(nodes)),
    });
}
