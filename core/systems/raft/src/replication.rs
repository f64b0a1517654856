//! When a leader sends AppendEntries, and with how many entries. Figure 2 leaves most of this open.
//!
//! A leader has one request with entries under way to each follower, so a repair is a plain sequence of round trips.
//! Followers from which it awaits nothing get heartbeats. If a reply does not come, heartbeats resume, and the entries
//! are sent again once the follower answers one. A follower that is down therefore costs no more than heartbeats.

use std::collections::BTreeMap;

use glassraft_base::NodeId;

use crate::adjusted::Adjusted;
use crate::rpc::Rpc;
use crate::settings::Settings;

/// Why a leader might send to a follower.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Occasion {
    /// The leader has just been elected.
    Elected,
    /// The leader's heartbeat timer has expired.
    Idle,
    /// A heartbeat is due even if a reply is awaited: for a read-only query, or at an interval that the user has given.
    Urgent,
    /// The leader has appended entries.
    Appended,
    /// The follower has replied. `is_news` says whether that has changed its nextIndex or matchIndex.
    Replied { is_rejection: bool, is_news: bool },
    /// The user asks for the entries up to an index, in one message or in as many as it takes.
    Ordered { through: u64, once: bool },
}

/// What a leader remembers about its requests, for the length of its term.
#[derive(Clone, Debug)]
pub(crate) struct Replication {
    /// For how many ticks a reply is awaited.
    patience: u32,
    /// The followers from which a reply is awaited, with the ticks that are left.
    awaited: BTreeMap<NodeId, u32>,
    /// The last index that the user has asked to send to each follower.
    ordered: BTreeMap<NodeId, u64>,
    /// The nodes outside the configuration that the user has asked to catch up (§6).
    pub(crate) non_voters: Vec<NodeId>,
}

impl Replication {
    pub(crate) fn new(election_ticks: u32) -> Self {
        Self {
            // A follower whose request was lost must get a heartbeat before its election timer expires.
            patience: election_ticks / 2,
            awaited: BTreeMap::new(),
            ordered: BTreeMap::new(),
            non_voters: Vec::new(),
        }
    }

    /// Adapts to another election timeout in the middle of a term.
    pub(crate) fn set_timeout(&mut self, election_ticks: u32) {
        self.patience = Self::new(election_ticks).patience;
    }

    pub(crate) fn tick(&mut self) {
        self.awaited.retain(|_, ticks| {
            *ticks = ticks.saturating_sub(1);
            *ticks > 0
        });
    }

    /// Whether the leader keeps a node up to date.
    pub(crate) fn serves(&self, raft: &Adjusted, node: NodeId) -> bool {
        raft.configuration().is_voter(node) || self.non_voters.contains(&node)
    }

    /// The request for a follower, if one is due on this occasion.
    pub(crate) fn request(
        &mut self,
        raft: &mut Adjusted,
        follower: NodeId,
        occasion: Occasion,
        settings: Settings,
    ) -> Option<Rpc> {
        let progress = raft.progress(follower)?;
        if !self.serves(raft, follower) {
            if !matches!(occasion, Occasion::Ordered { .. }) {
                return None;
            }
            self.non_voters.push(follower);
        }
        let next_index = progress.next_index();
        let last_index = raft.last_index();
        let through = self.last_to_send(follower, occasion, settings)?;
        let missing = (through.min(last_index) + 1).saturating_sub(next_index);
        let is_due_without_entries = !matches!(
            occasion,
            Occasion::Replied {
                is_rejection: false,
                ..
            }
        );
        if missing == 0 && !is_due_without_entries {
            return None;
        }
        let is_probe = next_index != progress.match_index() + 1;
        if missing > 0 || is_probe || raft.needs_snapshot(follower) {
            self.awaited.insert(follower, self.patience);
        }
        let limit = settings.max_entries().map_or(u64::MAX, u64::from);
        raft.append_entries(follower, missing.min(limit))
    }

    /// The highest index that a request may have now; `None` if there is to be no request.
    fn last_to_send(
        &mut self,
        follower: NodeId,
        occasion: Occasion,
        settings: Settings,
    ) -> Option<u64> {
        match occasion {
            Occasion::Ordered { through, once } => {
                self.ordered.remove(&follower);
                if !once && !settings.sending() {
                    self.ordered.insert(follower, through);
                }
                Some(through)
            }
            Occasion::Replied { is_news: true, .. } => {
                self.awaited.remove(&follower);
                let ordered = self.ordered.get(&follower).copied();
                settings.sending().then_some(u64::MAX).or(ordered)
            }
            // The leader has already dealt with this rejection.
            Occasion::Replied {
                is_rejection: true, ..
            } => None,
            Occasion::Urgent => settings.sending().then_some(0),
            _ if !settings.sending() || self.awaited.contains_key(&follower) => None,
            Occasion::Idle => Some(0),
            Occasion::Elected | Occasion::Appended | Occasion::Replied { .. } => Some(u64::MAX),
        }
    }
}
