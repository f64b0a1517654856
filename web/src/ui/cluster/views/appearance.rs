//! The parts of a node that the views draw.

use glassraft_base::{NodeId, Role};
use glassraft_run::{Frame, NodeFrame, NodeState};
use glassraft_world::SystemKind;

use crate::model::DisplayState;
use crate::session::View;
use crate::texts::Voice;
use crate::words::{self, NodeFacts};

/// A node without its timer, its log and its catalog.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct NodeAppearance {
    pub(super) node: NodeId,
    pub(super) state: DisplayState,
    pub(super) term: u64,
    /// Whether the node leads an older term than another leader.
    pub(super) outdated: bool,
    /// Whether the node reports its role, which a student's program need not do.
    pub(super) reports_role: bool,
    pub(super) commit: u64,
    /// How much of the log is known to be committed, also by others if the node is down.
    shown_commit: u64,
    /// The index before the first entry of the log.
    compacted: u64,
    pub(super) applied: u64,
    pub(super) last: u64,
}

impl NodeAppearance {
    pub(super) fn of(frame: &Frame, node: &NodeFrame) -> Self {
        Self {
            node: node.node,
            state: display_state(frame, node),
            term: node.term,
            outdated: is_outdated(frame, node),
            reports_role: node.reports_role(),
            commit: node.commit,
            shown_commit: frame.shown_commit(node),
            compacted: node.first_index - 1,
            applied: node.applied,
            last: node.last_index(),
        }
    }

    /// The facts for the node's screen-reader label.
    pub(super) fn facts(&self) -> NodeFacts {
        NodeFacts {
            entries: self.last - self.compacted,
            committed: self.shown_commit.saturating_sub(self.compacted),
        }
    }

    /// The name of the state for tests and styles.
    pub(super) fn state_name(&self) -> &'static str {
        self.state.name()
    }
}

/// The state in which every view draws a node.
pub(super) fn display_state(frame: &Frame, node: &NodeFrame) -> DisplayState {
    match DisplayState::among(frame, node) {
        DisplayState::Learner if is_promoted(frame, node) => DisplayState::Up(Role::Follower),
        state => state,
    }
}

/// Whether a node that takes itself for a learner is a voter in the newest configuration. The leader counts it from
/// then on, although the node has yet to hear of the change.
fn is_promoted(frame: &Frame, node: &NodeFrame) -> bool {
    let newest = frame.nodes.iter().max_by_key(|other| other.applied);
    newest.is_some_and(|other| {
        other.applied > node.applied && other.configuration.voters.contains(&node.node)
    })
}

/// Whether a node still leads, although another one leads a newer term.
pub(super) fn is_outdated(frame: &Frame, node: &NodeFrame) -> bool {
    node.role() == Some(Role::Leader)
        && frame.leader().is_some_and(|leader| leader.term > node.term)
}

/// The word for a node's role. Leading an old term takes precedence over being paused, which has a sign of its own.
pub(super) fn role(look: &NodeAppearance, voice: Voice, system: SystemKind) -> String {
    if look.outdated {
        return words::views::outdated(voice, system);
    }
    words::views::role(voice, system, look.state).to_owned()
}

/// The class that gives an element the colours of a term. They repeat after eight terms.
pub(super) fn term_class(term: u64) -> String {
    format!("term-{}", term % 8)
}

/// The name of a node's state for styles.
pub(super) fn state_class(state: NodeState) -> &'static str {
    match state {
        NodeState::Up(Role::Leader) | NodeState::Paused(Role::Leader) => "leader",
        NodeState::Up(Role::Candidate | Role::PreCandidate) => "candidate",
        NodeState::Up(Role::Follower) | NodeState::Paused(_) => "follower",
        NodeState::Down | NodeState::Removed => "down",
    }
}

/// Whether a picture names the changed rules. In a built-in lesson on the paper's Raft, a name could give an answer away.
pub(super) fn names_changes(view: &View) -> bool {
    let lesson = view.throttled.lesson.as_ref();
    view.setup.system != SystemKind::Raft || lesson.is_none_or(|open| open.lesson.is_none())
}
