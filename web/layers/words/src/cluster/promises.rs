//! The promises of the systems, and the rules that protect them.

use glassraft_base::BrokenRule;
use glassraft_world::promises::Promise;

use crate::texts::{promise_names, promise_statements, rules};

pub fn name(promise: Promise) -> &'static str {
    match promise {
        Promise::ElectionSafety => promise_names::election_safety(),
        Promise::LeaderAppendOnly => promise_names::leader_append_only(),
        Promise::LogMatching => promise_names::log_matching(),
        Promise::LeaderCompleteness => promise_names::leader_completeness(),
        Promise::StateMachineSafety => promise_names::state_machine_safety(),
        Promise::PersistentVote => promise_names::persistent_vote(),
        Promise::SameRevisions => promise_names::same_revisions(),
        Promise::Durability => promise_names::durability(),
        Promise::ReliableWatch => promise_names::reliable_watch(),
        Promise::LeaseLifetime => promise_names::lease_lifetime(),
        Promise::Linearizability => promise_names::linearizability(),
        Promise::OnePrimary => promise_names::one_primary(),
        Promise::SameHistory => promise_names::same_history(),
        Promise::TotalOrder => promise_names::total_order(),
        Promise::PrefixProperty => promise_names::prefix_property(),
        Promise::EphemeralLifetime => promise_names::ephemeral_lifetime(),
        Promise::LockDelay => promise_names::lock_delay(),
        Promise::UniqueIdentifiers => promise_names::unique_identifiers(),
        Promise::SameEcho => promise_names::same_echo(),
        Promise::CompleteBroadcast => promise_names::complete_broadcast(),
        Promise::ExactCounter => promise_names::exact_counter(),
        Promise::CompleteSet => promise_names::complete_set(),
        Promise::OrderedLogs => promise_names::ordered_logs(),
        Promise::Isolation => promise_names::isolation(),
        Promise::Availability => promise_names::availability(),
    }
}

/// The promise in one sentence.
pub fn statement(promise: Promise) -> &'static str {
    match promise {
        Promise::ElectionSafety => promise_statements::election_safety(),
        Promise::LeaderAppendOnly => promise_statements::leader_append_only(),
        Promise::LogMatching => promise_statements::log_matching(),
        Promise::LeaderCompleteness => promise_statements::leader_completeness(),
        Promise::StateMachineSafety => promise_statements::state_machine_safety(),
        Promise::PersistentVote => promise_statements::persistent_vote(),
        Promise::SameRevisions => promise_statements::same_revisions(),
        Promise::Durability => promise_statements::durability(),
        Promise::ReliableWatch => promise_statements::reliable_watch(),
        Promise::LeaseLifetime => promise_statements::lease_lifetime(),
        Promise::Linearizability => promise_statements::linearizability(),
        Promise::OnePrimary => promise_statements::one_primary(),
        Promise::SameHistory => promise_statements::same_history(),
        Promise::TotalOrder => promise_statements::total_order(),
        Promise::PrefixProperty => promise_statements::prefix_property(),
        Promise::EphemeralLifetime => promise_statements::ephemeral_lifetime(),
        Promise::LockDelay => promise_statements::lock_delay(),
        Promise::UniqueIdentifiers => promise_statements::unique_identifiers(),
        Promise::SameEcho => promise_statements::same_echo(),
        Promise::CompleteBroadcast => promise_statements::complete_broadcast(),
        Promise::ExactCounter => promise_statements::exact_counter(),
        Promise::CompleteSet => promise_statements::complete_set(),
        Promise::OrderedLogs => promise_statements::ordered_logs(),
        Promise::Isolation => promise_statements::isolation(),
        Promise::Availability => promise_statements::availability(),
    }
}

/// What a rule protects, and where it is described.
pub fn rule(rule: BrokenRule) -> &'static str {
    match rule {
        BrokenRule::ForgetVote => rules::forget_vote(),
        BrokenRule::AcknowledgeUnsynced => rules::acknowledge_unsynced(),
        BrokenRule::AnswerEarly => rules::answer_early(),
        BrokenRule::CommitByCounting => rules::commit_by_counting(),
        BrokenRule::ReadLocally => rules::read_locally(),
        BrokenRule::ReadByLease => rules::read_by_lease(),
        BrokenRule::ChangeAtOnce => rules::change_at_once(),
        BrokenRule::ApplyTwice => rules::apply_twice(),
        BrokenRule::DropWatchEvent => rules::drop_watch_event(),
        BrokenRule::ForgetLeases => rules::forget_leases(),
    }
}

#[cfg(test)]
mod tests {
    use glassraft_run::systems;
    use glassraft_world::SystemKind;

    use super::*;

    #[test]
    fn the_page_and_the_command_line_name_a_promise_alike() {
        let all = systems::all().chain([SystemKind::Maelstrom]);
        for promise in all.flat_map(Promise::of_system) {
            assert_eq!(name(*promise), promise.name());
        }
    }
}
