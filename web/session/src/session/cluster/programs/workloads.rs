//! What the checks know of a test of a student's program.

use std::rc::Rc;

use glassraft_base::{Micros, NodeId};
use glassraft_lessons::lesson::clients_line;
use glassraft_maelstrom::ProgramChecker;
use glassraft_maelstrom::figures::Broadcast;
use glassraft_run::EventClass;
use glassraft_run::check::spread::Spread;

use glassraft_world::promises::{Promise, Verdict};
use glassraft_world::{EventId, EventKind, NodeEvent, ServiceMessage, Topology};

use crate::session::cluster::captions::latest_sentence::TimedCaption;

use super::Programs;

/// How many events are searched for messages to and from services that are under way.
const MAX_SEARCHED: u64 = 2_000;

/// A message between a node and a service.
#[derive(Clone, Debug, PartialEq)]
pub struct ServiceFlight {
    pub sent: EventId,
    pub sent_at: Micros,
    pub node: NodeId,
    pub message: Rc<ServiceMessage>,
}

impl<'a> Programs<'a> {
    /// The checks of a student's program. They have read the whole run, including what follows the shown moment.
    pub fn checks(&self) -> Option<&'a ProgramChecker> {
        self.0.console.observer().programs()
    }

    /// Why a promise is broken, if it is at the shown moment.
    pub fn shown_evidence(&self, promise: Promise) -> Option<String> {
        match self.0.console.observer().verdict(promise) {
            Verdict::Violated { at, evidence, .. } if at.0 < self.0.playback.frame().events => {
                Some(evidence.without_events().to_owned())
            }
            _ => None,
        }
    }

    /// The slowest broadcast of a test that has ended, unless the caption tells of a later fault or request.
    pub fn slowest_broadcast(&self, caption: Option<&TimedCaption>) -> Option<&'a Broadcast> {
        let figures = &self.checks()?.figures;
        let later = caption.filter(|shown| shown.at > figures.until);
        let event = later.and_then(|shown| {
            self.0
                .run()
                .trace()
                .get(EventId(shown.events.checked_sub(1)?))
        });
        let is_outdated = event.is_some_and(|told| EventClass::of(told) != EventClass::Message);
        if is_outdated {
            return None;
        }
        figures.slowest()
    }

    pub fn spread(&self, request: EventId) -> Option<Spread> {
        Spread::of(self.0.run().trace(), request)
    }

    /// The messages to and from services that had not arrived at the last shown event.
    pub fn service_flights(&self) -> Vec<ServiceFlight> {
        let frame = self.0.playback.frame();
        let recent = self
            .0
            .run()
            .trace()
            .since(EventId(frame.events.saturating_sub(MAX_SEARCHED)));
        let shown = recent.take_while(|(id, _)| id.0 < frame.events);
        let flights = shown.filter_map(|(sent, event)| match &event.kind {
            EventKind::Node {
                node,
                event: NodeEvent::Service(message),
            } if message.arrives_at > frame.at => Some(ServiceFlight {
                sent,
                sent_at: event.at,
                node: *node,
                message: Rc::clone(message),
            }),
            _ => None,
        });
        flights.collect()
    }

    /// The console lines that repeat the last test with another topology. They restart all programs, which are told it only after a start.
    pub fn test_with(&self, topology: Topology) -> Option<String> {
        let mut workload = self.0.run().frame().last_test.as_deref()?.clone();
        workload.maelstrom.topology = topology;
        let clients = clients_line(&workload);
        Some(format!(
            "clients off\nkill all\nsleep 1\nrestart all\nsleep 3\n{clients}\nsleep 20\nclients finish"
        ))
    }
}
