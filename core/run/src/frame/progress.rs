//! What leaders believe about the logs of their peers, folded from the notes of events.

use std::rc::Rc;

use glassraft_base::{NodeId, Role};
use glassraft_world::{Event, EventKind, Note, PeerProgress};

use super::Frame;

impl Frame {
    /// A leader's nextIndex and matchIndex for a member of its configuration, which may be the leader itself.
    ///
    /// Each node of etcd or Consul that takes itself for the leader has them, even if it is paused or has been
    /// replaced. They change with the last event of its step.
    #[must_use]
    pub fn progress(&self, leader: NodeId, peer: NodeId) -> Option<PeerProgress> {
        let mut peers = self.progress_of(leader).iter();
        peers.find(|progress| progress.peer() == peer).copied()
    }

    /// The [progress](Self::progress) of all members by ascending number; empty unless the node leads.
    #[must_use]
    pub fn progress_of(&self, leader: NodeId) -> &[PeerProgress] {
        let leads = self.node(leader).and_then(|node| node.role()) == Some(Role::Leader);
        let peers = if leads {
            self.progress.get(&leader)
        } else {
            None
        };
        peers.map_or(&[], |peers| peers)
    }

    #[inline(never)]
    pub(super) fn apply_notes(&mut self, event: &Event) {
        for note in event.notes() {
            match (note, &event.kind) {
                (Note::Message(message), EventKind::Sent { slot, .. }) => {
                    self.in_flight.complete(*slot, message);
                }
                (Note::Progress { leader, peers, .. }, _) => {
                    Rc::make_mut(&mut self.progress).insert(*leader, Rc::clone(peers));
                }
                (Note::TimerRestarted(node), _) => {
                    let own = self.node_mut(*node);
                    if let Some(timer) = own.and_then(|own| own.election_timer.as_mut()) {
                        timer.reset_at = event.at;
                    }
                }
                (Note::Waiting(message), _) => self.hold_vote(message.packet),
                (Note::Asked { beside, server }, _) => self.note_server(*beside, *server),
                (Note::Deadline(node, wait), _) => self.noted.set_deadline(*node, *wait),
                (Note::AboutEntry(packet, index), _) => self.noted.add_index(*packet, *index),
                (Note::Kept(node, contents), _) => {
                    if let Some(own) = self.node_mut(*node) {
                        own.contents = Some(contents.clone());
                    }
                }
                _ => {}
            }
        }
    }
}
