//! Membership changes in the paper's Raft (§6) and in Consul, where a configuration counts as soon as it is in the log.

use glassraft_base::Role;
use glassraft_raft::configuration_of;
use glassraft_world::Ruling;

use super::reasoning::Walk;
use super::remark::{Remark, remark};
use super::rule::Rule;
use super::state::configurations;

/// What the step has done to the configuration; `None` if nothing, or if the rest of the step matters more.
pub(super) fn change(walk: &mut Walk<'_>) -> Option<Remark> {
    let node = walk.node;
    let used = &walk.after.configuration;
    let values = configurations(walk.after);
    if walk.has_ruled(Ruling::Resigned) {
        walk.decide(Rule::Removed, values);
        return Some(remark!(PaperResigns, node));
    }
    if !walk.after.configures_on_append() || walk.before.configuration == *used {
        return None;
    }
    let is_written = walk
        .step
        .written
        .iter()
        .any(|entry| configuration_of(entry).is_some());
    // In Consul, a milestone tells the change, which may come on top of a commit.
    if !is_written
        || !walk.is_paper()
        || matches!(walk.deciding, Some(Rule::Conflict | Rule::CountVotes))
    {
        walk.pass(Rule::Latest, values);
        return None;
    }
    let members = used.clone();
    if walk.has_ruled(Ruling::JointCommitted) {
        walk.decide(Rule::LeaveJoint, values);
        return Some(remark!(PaperCompletes, node, members));
    }
    if walk.after.role() == Some(Role::Leader) {
        walk.pass(Rule::OneChange, []);
    }
    let rule = match walk.after.role() {
        Some(Role::Leader) if used.outgoing.is_empty() => Rule::SingleChange,
        Some(Role::Leader) => Rule::EnterJoint,
        _ => Rule::Latest,
    };
    walk.decide(rule, values);
    Some(remark!(PaperSwitches, node, members))
}
