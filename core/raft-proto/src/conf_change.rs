//! Changes of the members of a cluster, and the configurations that they lead to.

use std::borrow::Cow;

use crate::eraftpb::{
    ConfChange, ConfChangeSingle, ConfChangeTransition, ConfChangeType, ConfChangeV2, ConfState,
};

/// The change of one node.
#[must_use]
pub fn new_conf_change_single(node_id: u64, change_type: ConfChangeType) -> ConfChangeSingle {
    ConfChangeSingle {
        change_type: change_type as i32,
        node_id,
    }
}

/// A change of members in either of its two formats.
pub trait ConfChangeI {
    /// The change in the format that can change several nodes.
    fn into_v2(self) -> ConfChangeV2;

    /// This change as a `ConfChangeV2`, without a copy if possible.
    fn as_v2(&self) -> Cow<'_, ConfChangeV2>;

    /// The change, if it is in the format for one node.
    fn as_v1(&self) -> Option<&ConfChange>;
}

impl ConfChangeI for ConfChange {
    fn into_v2(self) -> ConfChangeV2 {
        ConfChangeV2 {
            changes: vec![new_conf_change_single(self.node_id, self.change_type())],
            context: self.context,
            ..ConfChangeV2::default()
        }
    }

    fn as_v2(&self) -> Cow<'_, ConfChangeV2> {
        Cow::Owned(self.clone().into_v2())
    }

    fn as_v1(&self) -> Option<&ConfChange> {
        Some(self)
    }
}

impl ConfChangeI for ConfChangeV2 {
    fn into_v2(self) -> ConfChangeV2 {
        self
    }

    fn as_v2(&self) -> Cow<'_, ConfChangeV2> {
        Cow::Borrowed(self)
    }

    fn as_v1(&self) -> Option<&ConfChange> {
        None
    }
}

impl ConfChangeV2 {
    /// Whether the change goes through a joint configuration, in which old and new majorities both have to
    /// agree, and if so, whether the leader leaves it by itself. `None` for a change in one step: one node,
    /// and no wish for a joint configuration.
    #[must_use]
    pub fn enter_joint(&self) -> Option<bool> {
        match self.transition() {
            ConfChangeTransition::Auto => (self.changes.len() > 1).then_some(true),
            ConfChangeTransition::Implicit => Some(true),
            ConfChangeTransition::Explicit => Some(false),
        }
    }

    /// Whether the change ends a joint configuration: it names no node and no transition.
    #[must_use]
    pub fn leave_joint(&self) -> bool {
        self.transition() == ConfChangeTransition::Auto && self.changes.is_empty()
    }
}

/// Whether two configurations have the same members in the same roles, in any order.
#[must_use]
pub fn conf_state_eq(one: &ConfState, other: &ConfState) -> bool {
    has_same(&one.voters, &other.voters)
        && has_same(&one.learners, &other.learners)
        && has_same(&one.voters_outgoing, &other.voters_outgoing)
        && has_same(&one.learners_next, &other.learners_next)
        && one.auto_leave == other.auto_leave
}

fn has_same(one: &[u64], other: &[u64]) -> bool {
    one.iter().all(|node| other.contains(node)) && other.iter().all(|node| one.contains(node))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn change(nodes: u64, transition: ConfChangeTransition) -> ConfChangeV2 {
        let single = |node| new_conf_change_single(node, ConfChangeType::AddNode);
        ConfChangeV2 {
            transition: transition as i32,
            changes: (1..=nodes).map(single).collect(),
            ..ConfChangeV2::default()
        }
    }

    #[test]
    fn several_changes_need_a_joint_configuration() {
        use ConfChangeTransition::{Auto, Explicit, Implicit};
        assert_eq!(change(1, Auto).enter_joint(), None);
        assert_eq!(change(2, Auto).enter_joint(), Some(true));
        assert_eq!(change(1, Implicit).enter_joint(), Some(true));
        assert_eq!(change(2, Explicit).enter_joint(), Some(false));
        assert!(change(0, Auto).leave_joint());
        assert!(!change(1, Auto).leave_joint());
    }

    #[test]
    fn configurations_are_equal_in_any_order() {
        let of = |voters: &[u64], learners: &[u64]| {
            ConfState::from((voters.iter().copied(), learners.iter().copied()))
        };
        assert!(conf_state_eq(&of(&[1, 2, 3], &[4]), &of(&[3, 1, 2], &[4])));
        assert!(!conf_state_eq(&of(&[1, 2, 3], &[4]), &of(&[1, 2], &[4])));
        assert!(!conf_state_eq(&of(&[1, 2], &[3]), &of(&[1, 2, 3], &[])));
    }
}
