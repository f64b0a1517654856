//! The panel beside the view, with its tables.

use glassraft_explanation::narration::Subject;
use glassraft_world::promises::Promise;

use crate::cluster::kubernetes;
use crate::model::Tab;
use crate::shared::key_labels::{command_label, key_label};
use crate::texts;

/// The maximum length of a key in a table.
const MAX_KEY_CHARS: usize = 32;

pub fn tab(tab: Tab) -> &'static str {
    match tab {
        Tab::Console => texts::panel::story(),
        Tab::Tables => texts::panel::details(),
        Tab::Events => texts::panel::events(),
        Tab::Lab => texts::panel::lab(),
    }
}

/// What a tab is for.
pub fn about_tab(tab: Tab) -> &'static str {
    match tab {
        Tab::Console => texts::panel::story_about(),
        Tab::Tables => texts::panel::details_about(),
        Tab::Events => texts::panel::events_about(),
        Tab::Lab => texts::panel::lab_about(),
    }
}

pub fn promise(promise: Promise) -> &'static str {
    match promise {
        Promise::ElectionSafety => texts::promises::election_safety(),
        Promise::LeaderAppendOnly => texts::promises::leader_append_only(),
        Promise::LogMatching => texts::promises::log_matching(),
        Promise::LeaderCompleteness => texts::promises::leader_completeness(),
        Promise::StateMachineSafety => texts::promises::state_machine_safety(),
        Promise::PersistentVote => texts::promises::persistent_vote(),
        Promise::SameRevisions => texts::promises::same_revisions(),
        Promise::Durability => texts::promises::durability(),
        Promise::ReliableWatch => texts::promises::reliable_watch(),
        Promise::LeaseLifetime => texts::promises::lease_lifetime(),
        Promise::Linearizability => texts::promises::linearizability(),
        Promise::OnePrimary => texts::promises::one_primary(),
        Promise::SameHistory => texts::promises::same_history(),
        Promise::TotalOrder => texts::promises::total_order(),
        Promise::PrefixProperty => texts::promises::prefix_property(),
        Promise::EphemeralLifetime => texts::promises::ephemeral_lifetime(),
        Promise::LockDelay => texts::promises::lock_delay(),
        Promise::UniqueIdentifiers => texts::promises::unique_identifiers(),
        Promise::SameEcho => texts::promises::same_echo(),
        Promise::CompleteBroadcast => texts::promises::complete_broadcast(),
        Promise::ExactCounter => texts::promises::exact_counter(),
        Promise::CompleteSet => texts::promises::complete_set(),
        Promise::OrderedLogs => texts::promises::ordered_logs(),
        Promise::Isolation => texts::promises::isolation(),
        Promise::Availability => texts::promises::availability(),
    }
}

/// What an entry does, as a command where there is one. Commands are the same in every language.
pub fn subject(subject: &Subject) -> String {
    match subject {
        Subject::Empty(_) => texts::panel::first_of_term().to_owned(),
        // Most entries are puts, and there is little space.
        Subject::Put { key, .. } => key_label(key, MAX_KEY_CHARS),
        Subject::Delete(key) => format!("del {}", key_label(key, MAX_KEY_CHARS)),
        Subject::Range(key) => format!("get {}", key_label(key, MAX_KEY_CHARS)),
        Subject::Txn(key) => {
            format!("txn {}", key_label(key, MAX_KEY_CHARS))
        }
        Subject::Object(object) => kubernetes::purpose(object),
        Subject::Compaction(revision) => format!("compact {revision}"),
        Subject::Grant(ttl) => texts::panel::lease_grant(*ttl).text(),
        Subject::Revoke(lease) => format!("revoke {lease:016x}"),
        Subject::Alarm(true) => "disarm".to_owned(),
        Subject::Alarm(false) => texts::panel::alarm().to_owned(),
        Subject::Other(name) => (*name).to_owned(),
        Subject::Members => texts::panel::members().to_owned(),
        Subject::Address => texts::panel::address().to_owned(),
        Subject::Command(command) => command_label(command, MAX_KEY_CHARS),
    }
}
