//! The options of a node.

use serde::{Deserialize, Serialize};

use super::clock::Micros;
use super::json::name_or_object;
use super::rules::{BrokenRule, BrokenRules};

/// How a leader makes sure that a linearizable read sees the newest state.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ReadMode {
    /// The leader confirms its leadership with a majority (thesis §6.4).
    #[default]
    ReadIndex,
    /// The leader answers by itself until CheckQuorum deposes it. Unlike the lease of the thesis (§6.4.1), this one has no deadline, so
    /// reads can be stale even with exact clocks. Needs `check_quorum`.
    Lease,
}

const DEFAULT_PROGRESS_NOTIFY_US: Micros = 600_000_000;

/// The configuration of a node. The defaults are those of etcd (`embed/config.go`,
/// `etcdserver/raft.go`), without pre-votes, and with fewer snapshots.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct NodeOptions {
    /// The time between two ticks of a node's clock, in µs; also the heartbeat interval.
    pub tick_us: Micros,
    /// The shortest election timeout in ticks. The timeout of each term is drawn from
    /// `election_ticks .. 2 * election_ticks`.
    pub election_ticks: u32,
    /// Ticks between two heartbeats of a leader.
    pub heartbeat_ticks: u32,
    /// Whether a node asks for pre-votes before it starts an election (thesis §9.6).
    pub pre_vote: bool,
    /// Whether a leader steps down when it has not heard from a majority for an election timeout.
    pub check_quorum: bool,
    /// The maximum size of the entries in one append message, in bytes.
    pub max_size_per_message_bytes: u64,
    /// The maximum number of append messages in flight to one follower.
    pub max_inflight_messages: u32,
    /// The size of the catalog from which puts are refused, in bytes as etcd counts them.
    pub quota_bytes: u64,
    /// How linearizable reads are confirmed.
    #[serde(deserialize_with = "name_or_object")]
    pub read_mode: ReadMode,
    /// How many entries are applied between two snapshots (`--snapshot-count`).
    pub snapshot_entries: u32,
    /// How many entries before a snapshot stay in the log for slow followers
    /// (`etcdserver/server.go`, `SnapshotCatchUpEntries`).
    pub catch_up_entries: u32,
    /// Whether changes of the members are refused that could cost the cluster its majority
    /// (`--strict-reconfig-check`).
    #[serde(skip_serializing_if = "is_strict")]
    pub strict_reconfig_check: bool,
    /// The time between two progress notifications of a watch, in µs
    /// (`--watch-progress-notify-interval`).
    #[serde(skip_serializing_if = "is_default_progress_notify")]
    pub progress_notify_us: Micros,
    /// The rules that the node breaks.
    #[serde(skip_serializing_if = "BrokenRules::is_empty")]
    pub broken_rules: BrokenRules,
}

// Defaults are left out, so that earlier versions can read the file.

fn is_strict(strict_reconfig_check: &bool) -> bool {
    *strict_reconfig_check
}

fn is_default_progress_notify(us: &Micros) -> bool {
    *us == DEFAULT_PROGRESS_NOTIFY_US
}

impl Default for NodeOptions {
    fn default() -> Self {
        Self {
            tick_us: 100_000,
            election_ticks: 10,
            heartbeat_ticks: 1,
            pre_vote: false,
            check_quorum: true,
            max_size_per_message_bytes: 1024 * 1024,
            max_inflight_messages: 512,
            quota_bytes: 64 * 1024 * 1024,
            read_mode: ReadMode::ReadIndex,
            snapshot_entries: 100_000,
            catch_up_entries: 5_000,
            strict_reconfig_check: true,
            progress_notify_us: DEFAULT_PROGRESS_NOTIFY_US,
            broken_rules: BrokenRules::default(),
        }
    }
}

impl NodeOptions {
    /// Whether the node breaks a rule.
    #[must_use]
    #[inline]
    pub fn breaks(&self, rule: BrokenRule) -> bool {
        let reads_by_lease = rule == BrokenRule::ReadByLease && self.read_mode == ReadMode::Lease;
        self.broken_rules.contains(rule) || reads_by_lease
    }

    /// The rules that the node breaks, with that of [`Self::read_mode`].
    #[must_use]
    pub fn all_broken_rules(&self) -> BrokenRules {
        let rules = BrokenRule::ALL.into_iter();
        rules.filter(|rule| self.breaks(*rule)).collect()
    }

    /// Lets the node break or keep a rule.
    pub fn set_broken(&mut self, rule: BrokenRule, is_broken: bool) {
        self.broken_rules.set(rule, is_broken);
        if rule == BrokenRule::ReadByLease && !is_broken {
            self.read_mode = ReadMode::ReadIndex;
        }
    }

    /// The shortest election timeout in µs.
    #[must_use]
    pub fn election_timeout_us(&self) -> Micros {
        Micros::from(self.election_ticks) * self.tick_us
    }

    /// The time limit of a request at a member, in µs: 5 s, and twice the election timeout for a
    /// change of leader (`etcdserver/config.go`, `ReqTimeout`).
    #[must_use]
    pub fn request_timeout_us(&self) -> Micros {
        5_000_000 + 2 * self.election_timeout_us()
    }
}
