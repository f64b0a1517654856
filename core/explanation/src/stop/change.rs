//! The events of a stop, with the states around them.

use glassraft_base::Role;
use glassraft_run::{Frame, NodeFrame, RaftStep, Trace};
use glassraft_world::{Event, EventId, EventKind, Packet};

use super::highlight::Highlight;
use crate::fact::Fact;
use crate::narration::{Caption, describe};

/// What the highlights of a stop are derived from.
#[derive(Clone)]
pub(super) struct Change<'a> {
    pub(super) trace: &'a Trace,
    /// The events of the stop; never empty.
    pub(super) events: Vec<(EventId, &'a Event)>,
    pub(super) before: &'a Frame,
    pub(super) after: &'a Frame,
    /// The node of the stop, before and after the events.
    pub(super) was: &'a NodeFrame,
    pub(super) is: &'a NodeFrame,
    /// The step of Raft among the events, if there is exactly one.
    pub(super) step: Option<&'a RaftStep>,
    /// What each of the events means.
    pub(super) facts: Vec<Fact<'a>>,
    pub(super) sentences: Vec<(EventId, Caption)>,
}

impl Change<'_> {
    pub(super) fn leads(&self) -> bool {
        self.is.role() == Some(Role::Leader)
    }

    /// The message that has arrived, if there is exactly one.
    pub(super) fn arrival(&self) -> Option<(EventId, Packet)> {
        let mut arrivals = self
            .events
            .iter()
            .filter_map(|(id, event)| match event.kind {
                EventKind::Delivered { packet, .. } => Some((*id, packet)),
                _ => None,
            });
        arrivals.next().filter(|_| arrivals.next().is_none())
    }

    pub(super) fn sent(&self) -> impl Iterator<Item = Packet> {
        self.events
            .iter()
            .filter_map(|(_, event)| match event.kind {
                EventKind::Sent { packet, .. } => Some(packet),
                _ => None,
            })
    }

    /// What the node has done.
    pub(super) fn reports(&self) -> impl DoubleEndedIterator<Item = (EventId, &Fact<'_>)> {
        let all = self.events.iter().zip(&self.facts);
        all.filter_map(|((id, event), fact)| (event.node() == self.is.node).then_some((*id, fact)))
    }

    /// The narrator's last sentence of a kind.
    pub(super) fn narrated(&self, is_wanted: impl Fn(&Caption) -> bool) -> Option<Highlight> {
        let (id, sentence) = self
            .sentences
            .iter()
            .rfind(|(_, sentence)| is_wanted(sentence))?;
        Some(Highlight::Narrated(sentence.clone(), *id))
    }

    /// The sentence for the node's last report of a kind, even if the narrator passes over it.
    pub(super) fn described(&self, is_wanted: impl Fn(&Fact<'_>) -> bool) -> Option<Highlight> {
        let (id, _) = self.reports().rfind(|(_, event)| is_wanted(event))?;
        Some(Highlight::Narrated(describe(self.trace.get(id)?), id))
    }

    pub(super) fn decision(&self) -> Option<Highlight> {
        self.step.map(|_| Highlight::Decision)
    }
}

/// [`Change::narrated`] for the sentences that match a pattern.
macro_rules! narrated {
    ($change:expr, $pattern:pat) => {
        $change.narrated(|sentence| matches!(sentence, $pattern))
    };
}
pub(super) use narrated;
