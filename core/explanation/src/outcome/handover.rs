//! A transfer of the leadership as the reason why a write has failed. A leader of etcd drops every proposal until its successor has
//! taken over, or an election timeout has passed.

use glassraft_base::{Micros, NodeId, NodeOptions};
use glassraft_world::{Action, Event};

use super::finding::{Fate, Finding};
use crate::fact::Fact;

#[derive(Clone, Debug)]
pub(super) struct Handover {
    leader: NodeId,
    successor: NodeId,
    /// The time at which the leader gives up.
    until: Micros,
    /// Whether a client has sent a write meanwhile.
    has_met_write: bool,
}

impl Handover {
    /// Keeps the `latest` transfer up to date with an event.
    pub(super) fn follow(
        latest: &mut Option<Self>,
        event: &Event,
        fact: &Fact<'_>,
        options: &NodeOptions,
    ) {
        match (fact, latest.as_mut()) {
            (Fact::Acted(Action::TransferLeader { node, to }), _) => {
                let until = event.at + options.election_timeout_us();
                *latest = Some(Self {
                    leader: *node,
                    successor: *to,
                    until,
                    has_met_write: false,
                });
            }
            (Fact::Asked { reads: None, .. }, Some(handover)) => {
                handover.has_met_write |= event.at < handover.until;
            }
            (Fact::Won { .. } | Fact::Crashed { led: true }, Some(handover)) => {
                handover.until = event.at.min(handover.until);
            }
            _ => {}
        }
    }

    /// The reason for the `findings` of an outcome, if they tell of a write that the transfer has met and that has no entry.
    pub(super) fn take_finding(&mut self, findings: &[Finding]) -> Option<Finding> {
        let is_dropped = findings.iter().any(|found| {
            matches!(
                found,
                Finding::Refused(..)
                    | Finding::Writes {
                        fate: Fate::Vanished,
                        ..
                    }
            )
        });
        (std::mem::take(&mut self.has_met_write) && is_dropped)
            .then_some(Finding::Handover(self.leader, self.successor))
    }
}
