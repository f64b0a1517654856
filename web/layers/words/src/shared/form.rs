//! Forms.

use glassraft_run::ElectionTimer;

use crate::model::{FormField, FormSubject, InputError};
use crate::texts::numbers::seconds;
use crate::texts::{self, Phrase, phrase};

pub fn wrong(field: FormField, error: InputError) -> Phrase {
    match error {
        InputError::Invalid => texts::form::invalid(label_and_hint(field).1),
        InputError::OutOfBounds(bounds) => texts::form::out_of_bounds(bounds),
    }
}

pub fn timer(timer: ElectionTimer) -> Phrase {
    let [duration, end, start] =
        [timer.duration(), timer.expires_at, timer.reset_at].map(|time| seconds(time, 3));
    phrase!(texts::form::Timer, duration, start, end)
}

pub fn title(subject: FormSubject) -> String {
    let title = match subject {
        FormSubject::Direction(from, to) => phrase!(texts::form::LinkDirection, from, to),
        FormSubject::Link(a, b) => phrase!(texts::form::Link, a, b),
        FormSubject::AllLinks => texts::form::all_links().into(),
        FormSubject::Timing => texts::timing::title().into(),
        FormSubject::Disk(node) => texts::form::disk(node),
        FormSubject::AllDisks => texts::form::all_disks().into(),
        FormSubject::Clock(node) => texts::form::clock(node),
        FormSubject::ElectionTimeout(node) => texts::form::election_timeout(node),
        FormSubject::Options(node) => texts::form::node_settings(node),
        FormSubject::AllOptions => texts::form::all_node_settings().into(),
        FormSubject::Variants => texts::paper::settings().into(),
        FormSubject::MessageDelay(_) => texts::form::message_delay().into(),
        FormSubject::Clients => texts::form::clients().into(),
        FormSubject::Partition => texts::form::groups().into(),
        FormSubject::Membership => texts::form::members().into(),
        FormSubject::PeerUrls(node, _) => texts::form::peer_urls(node),
    };
    title.text()
}

/// The name of a field, and what it expects.
pub fn label_and_hint(field: FormField) -> (&'static str, &'static str) {
    use texts::{fields, paper, timing};
    match field {
        FormField::Latency => (fields::latency(), fields::latency_hint()),
        FormField::Shape => (fields::distribution(), fields::distribution_hint()),
        FormField::Loss => (fields::loss(), fields::loss_hint()),
        FormField::Duplicate => (fields::duplicates(), fields::duplicates_hint()),
        FormField::Reorder => (fields::reordering(), fields::reordering_hint()),
        FormField::Bandwidth => (fields::bandwidth(), fields::bandwidth_hint()),
        FormField::Sync => (fields::sync_time(), fields::sync_time_hint()),
        FormField::Full => (fields::free_space(), fields::free_space_hint()),
        FormField::Lies => (fields::sync_reports(), fields::sync_reports_hint()),
        FormField::Rate => (fields::clock_rate(), fields::clock_rate_hint()),
        FormField::Jump => (fields::clock_jump(), fields::clock_jump_hint()),
        FormField::TimeoutMs => (timing::timeout(), timing::timeout_hint()),
        FormField::SpreadPercent => (timing::spread(), timing::spread_hint()),
        FormField::DelayMs => (timing::delay(), timing::delay_hint()),
        FormField::LossPercent => (timing::loss(), timing::loss_hint()),
        FormField::Delay => (fields::delay(), fields::delay_hint()),
        FormField::PreVote => (fields::pre_vote(), fields::pre_vote_hint()),
        FormField::CheckQuorum => (fields::check_quorum(), fields::check_quorum_hint()),
        FormField::ReadMode => (fields::read_mode(), fields::read_mode_hint()),
        FormField::Queries => (fields::read_mode(), texts::whole_paper::read_mode_hint()),
        FormField::SnapshotEntries | FormField::Snapshots => {
            (fields::snapshot_entries(), fields::snapshot_entries_hint())
        }
        FormField::CatchUpEntries => (fields::catch_up_entries(), fields::catch_up_entries_hint()),
        FormField::MaxInflight => (fields::max_inflight(), fields::max_inflight_hint()),
        FormField::MaxMessageSize => (fields::max_message_size(), fields::max_message_size_hint()),
        FormField::Quota => (fields::quota(), fields::quota_hint()),
        FormField::Tick => (fields::tick(), fields::tick_hint()),
        FormField::NoOp => (paper::no_op(), paper::no_op_hint()),
        FormField::FastBackUp => (paper::fast_back_up(), paper::fast_back_up_hint()),
        FormField::MaxEntries => (paper::max_entries(), paper::max_entries_hint()),
        FormField::Manual => (paper::manual(), paper::manual_hint()),
        FormField::Clients => (fields::clients(), fields::clients_hint()),
        FormField::Keys => (fields::client_keys(), fields::client_keys_hint()),
        FormField::Reads => (fields::reads(), fields::reads_hint()),
        FormField::Serializable => (
            fields::serializable_reads(),
            fields::serializable_reads_hint(),
        ),
        FormField::Think => (fields::pause(), fields::pause_hint()),
        FormField::Timeout => (fields::timeout(), fields::timeout_hint()),
        FormField::Groups => (fields::groups(), fields::groups_hint()),
        FormField::Voters => (fields::voters(), fields::voters_hint()),
        FormField::Learners => (fields::learners(), fields::learners_hint()),
        FormField::Address => (fields::peer_urls(), fields::peer_urls_hint()),
    }
}
