//! What a node can still do, and which messages can still matter to it.

use glassraft_base::{NodeId, Role};
use glassraft_world::orders::RuleChange;

use super::entries::{EntryId, Members, NodeSet};
use super::timeless_node::Stepper;
use super::values::{Envelope, Input, NodeState};
use crate::changes::{self};
use crate::rpc::Body;

/// The most timeouts in one [`Input::Stand`]. A higher term takes several of them.
const MAX_TIMEOUTS: u64 = 16;

/// How far a node may go by its own moves.
#[derive(Clone, Copy, Debug)]
pub struct Room {
    /// The highest term.
    pub terms: u64,
    /// The longest log.
    pub entries: u64,
    /// The most membership changes in the node's log.
    pub reconfigurations: u64,
    /// The highest index through which the node takes a snapshot.
    pub snapshots: u64,
}

impl Stepper {
    /// The inputs other than messages that a node has room for. Those that its rules forbid have no effect.
    #[must_use]
    pub fn moves(&self, state: &NodeState, room: Room) -> Vec<Input> {
        let mut moves = Vec::new();
        let Room { terms, entries, .. } = room;
        // The requests of a table's candidate may still be under way.
        if state.role == Some(Role::Candidate) && self.stands_at_start(state) {
            moves.push(Input::Stand(state.term));
        }
        match state.role {
            Some(Role::Leader) => {
                let last = state.last_index();
                moves.extend((last < entries).then_some(Input::Propose));
                let all = NodeId::first(self.nodes()).zip(&state.progress);
                for (to, (next, _)) in all.filter(|(to, _)| *to != state.node) {
                    let ends = (last.min(next.saturating_sub(1))..=last).rev();
                    moves.extend(ends.map(|through| Input::Replicate(to, through)));
                }
                if last < entries
                    && Members::changes(state.log.iter().filter_map(EntryId::members))
                        < room.reconfigurations
                {
                    let is_member = |node| {
                        state
                            .members
                            .is_some_and(|members| members.voters.contains(node))
                    };
                    moves.extend(NodeId::first(self.nodes()).map(|node| {
                        if is_member(node) {
                            Input::RemoveMember(node)
                        } else {
                            Input::AddMember(node)
                        }
                    }));
                    moves.extend(
                        (1..1 << self.nodes()).map(|bits| Input::Reconfigure(NodeSet(bits))),
                    );
                }
            }
            Some(role) if changes::may_time_out(self.settings, role) => {
                let stays = self.settings.breaks(RuleChange::StandInSameTerm) && self.nodes() > 1;
                let repeats = changes::may_time_out(self.settings, Role::Candidate);
                let timeouts = if repeats { MAX_TIMEOUTS } else { 1 };
                let highest = if stays {
                    state.term + 1
                } else {
                    terms.min(state.term + timeouts)
                };
                moves.extend((state.term + 1..=highest).map(Input::Stand));
            }
            _ => {}
        }
        moves.push(Input::Restart);
        if state.role.is_some() {
            let ends = state.snapshot_index() + 1..=room.snapshots.min(state.last_index());
            moves.extend(ends.flat_map(|through| {
                [Input::Snapshot(through), Input::SnapshotAndRestart(through)]
            }));
        }
        moves
    }

    /// The lowest term in which a node leads or may yet lead.
    #[must_use]
    pub fn lowest_term_to_lead(&self, state: &NodeState) -> u64 {
        match state.role {
            _ if changes::reuses_terms(self.settings) => 0,
            Some(Role::Leader | Role::Candidate) => state.term,
            _ => state.term + 1,
        }
    }

    /// A message without the fields that a receiver with this term and role will never look at; `None` if it can never
    /// have any effect.
    #[must_use]
    pub fn essence(&self, message: &Envelope, term: u64, role: Option<Role>) -> Option<Envelope> {
        if message.term > term
            || changes::reuses_terms(self.settings)
            || changes::passes_for_current(&message.body, Role::Follower, self.settings)
        {
            return Some(message.clone());
        }
        if message.term == term {
            let matters = match message.body {
                Body::RequestVote { .. }
                | Body::AppendEntries { .. }
                | Body::InstallSnapshot(_) => true,
                Body::Vote { is_granted } => {
                    (is_granted || self.settings.breaks(RuleChange::CountRefusals))
                        && role == Some(Role::Candidate)
                }
                Body::Accepted { .. } | Body::Rejected { .. } | Body::Installed { .. } => {
                    matches!(role, Some(Role::Leader | Role::Candidate))
                }
            };
            return matters.then(|| message.clone());
        }
        // A request of an earlier term is refused, which tells its sender the receiver's term.
        let body = match message.body {
            Body::RequestVote { .. } => Body::RequestVote {
                last_log_index: 0,
                last_log_term: 0,
            },
            Body::AppendEntries { prev_log_index, .. } => Body::AppendEntries {
                prev_log_index,
                prev_log_term: 0,
                entries: Vec::new(),
                leader_commit: 0,
            },
            Body::InstallSnapshot(_) => message.body.clone(),
            Body::Vote { .. }
            | Body::Accepted { .. }
            | Body::Rejected { .. }
            | Body::Installed { .. } => return None,
        };
        Some(Envelope {
            term: 0,
            body,
            ..*message
        })
    }
}
