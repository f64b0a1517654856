//! The flags of `etcd`, which `ETCD_*` variables can set too (`etcdmain/config.go`).

use std::collections::BTreeMap;

use glassraft_base::NodeOptions;
use glassraft_base::etcd_api::parse_urls;
use glassraft_base::go::{Flag, read_flag};
use glassraft_base::stdio::displayed;
use glassraft_world::validate_options;

use crate::etcdctl::{named_members, parse_bool, parse_duration_us};
use crate::machines::NamedMember;
use crate::shell::variables::{Variables, name_len};

/// The flags that the simulation follows.
const SIMULATED: &str = "name data-dir initial-cluster initial-cluster-state initial-cluster-token \
    initial-advertise-peer-urls listen-peer-urls advertise-client-urls listen-client-urls force-new-cluster \
    quota-backend-bytes snapshot-count snapshot-catchup-entries heartbeat-interval election-timeout pre-vote \
    strict-reconfig-check watch-progress-notify-interval";

/// Flags about certificates, logs and the operating system, which change nothing that the console could show.
const HARMLESS: &str = "cert-file key-file client-cert-auth client-cert-file client-key-file client-crl-file \
    client-cert-allowed-hostname trusted-ca-file auto-tls peer-cert-file peer-key-file peer-client-cert-auth \
    peer-client-cert-file peer-client-key-file peer-trusted-ca-file peer-cert-allowed-cn peer-cert-allowed-hostname \
    peer-auto-tls peer-crl-file peer-skip-client-san-verification self-signed-cert-validity cipher-suites cors \
    host-whitelist tls-min-version tls-max-version logger log-outputs log-level log-format debug enable-log-rotation \
    log-rotation-config-json warning-unary-request-duration warning-apply-duration enable-pprof metrics \
    listen-metrics-urls listen-client-http-urls enable-grpc-gateway memory-mlock socket-reuse-port \
    socket-reuse-address max-snapshots max-wals backend-bbolt-freelist-type bcrypt-cost v2-deprecation \
    enable-distributed-tracing distributed-tracing-address distributed-tracing-service-name \
    distributed-tracing-instance-id distributed-tracing-sampling-rate";

/// Flags that would make a difference, so the console says that they have no effect.
const IGNORED: &str = "auto-compaction-retention auto-compaction-mode wal-dir initial-election-tick-advance \
    backend-batch-interval backend-batch-limit max-txn-ops max-request-bytes max-concurrent-streams max-learners \
    grpc-keepalive-min-time grpc-keepalive-interval grpc-keepalive-timeout raft-read-timeout raft-write-timeout \
    feature-gates auth-token auth-token-ttl corrupt-check-time compact-hash-check-time compaction-batch-limit \
    compaction-sleep-interval bootstrap-defrag-threshold-megabytes downgrade-check-time unsafe-no-fsync enable-v2 \
    initial-corrupt-check";

/// Flags without which it is unknown what to start.
const REFUSED: &str =
    "config-file discovery discovery-srv discovery-token discovery-endpoints proxy";

/// The flags from all of the lists above that take no value.
const SWITCHES: &str = "force-new-cluster pre-vote strict-reconfig-check client-cert-auth auto-tls peer-client-cert-auth \
    peer-auto-tls peer-skip-client-san-verification debug enable-log-rotation enable-pprof \
    enable-grpc-gateway memory-mlock socket-reuse-port socket-reuse-address enable-distributed-tracing \
    initial-election-tick-advance unsafe-no-fsync enable-v2 initial-corrupt-check";

/// The largest quota of a simulated member, in bytes.
pub(super) const MAX_QUOTA_BYTES: u64 = 1 << 30;

/// The longest election timeout that etcd accepts, in ms.
const MAX_ELECTION_MS: u32 = 50_000;

/// Whether a value still contains a variable. The shell leaves an unset variable as it is, and paths understand two of them.
fn has_unset_variable(value: &str) -> bool {
    let mut names = value
        .split('$')
        .skip(1)
        .map(|it| it.trim_start_matches('{'));
    names.any(|it| !["HOME", "PWD"].contains(&&it[..name_len(it)]))
}

fn listed(list: &'static str) -> impl Iterator<Item = Flag<'static>> {
    list.split_whitespace().map(|name| Flag {
        name,
        is_switch: SWITCHES.split_whitespace().any(|switch| switch == name),
    })
}

fn all() -> impl Iterator<Item = Flag<'static>> {
    [SIMULATED, HARMLESS, IGNORED, REFUSED]
        .into_iter()
        .flat_map(listed)
}

/// `etcd --help`.
pub(super) fn help() -> String {
    let flags: Vec<String> = listed(SIMULATED)
        .map(|Flag { name, .. }| format!("  --{name}"))
        .collect();
    format!(
        "Usage: etcd [flags]\n\nStarts a member on a simulated node. These flags, or their ETCD_* variables, take effect:\n{}",
        flags.join("\n")
    )
}

/// The flags of one start of `etcd`. A service has none, and starts as it did before.
#[derive(Debug, Default)]
pub(super) struct Flags {
    values: BTreeMap<&'static str, String>,
    /// The members in `--initial-cluster`.
    pub(super) cluster: Vec<NamedMember>,
}

impl Flags {
    pub(super) fn parse(words: &[String], variables: &Variables) -> Result<Self, String> {
        let mut flags = Self::default();
        let mut rest = words.iter();
        while let Some(word) = rest.next() {
            if !word.starts_with('-') {
                return Err(format!(
                    "'{}' is not a valid flag; `etcd --help' lists what is simulated",
                    displayed(word)
                ));
            }
            // Guides for older versions have this prefix.
            let find = |typed: &str| {
                all().find(|flag| flag.name == typed.trim_start_matches("experimental-"))
            };
            let (name, given) = read_flag(word, &mut rest, find, displayed)?;
            flags.values.insert(name, given.to_owned());
        }
        for Flag { name, .. } in all() {
            let variable = format!("ETCD_{}", name.to_uppercase().replace('-', "_"));
            if let Some(value) = variables.exported(&variable).filter(|it| !it.is_empty())
                && flags.values.insert(name, value.to_owned()).is_some()
            {
                return Err(format!(
                    "conflicting environment variable {variable} is shadowed by corresponding command-line flag (either unset environment variable or disable flag)"
                ));
            }
        }
        flags.check()?;
        flags.cluster = named_members(flags.get("initial-cluster").unwrap_or_default())?;
        Ok(flags)
    }

    fn check(&self) -> Result<(), String> {
        if let Some(Flag { name, .. }) =
            listed(REFUSED).find(|Flag { name, .. }| self.get(name).is_some())
        {
            return Err(format!(
                "--{name} is not simulated; use flags such as --name, --data-dir and --initial-cluster instead"
            ));
        }
        for Flag { name, is_switch } in listed(SIMULATED) {
            let Some(value) = self.get(name) else {
                continue;
            };
            if is_switch {
                self.parsed(name, |text| parse_bool(text).ok())?;
            } else if has_unset_variable(value) {
                return Err(format!(
                    "--{name} has a variable that is not set: {}",
                    displayed(value)
                ));
            } else if name.ends_with("-urls") {
                parse_urls(value.split(','))?;
            }
        }
        if self.get("listen-client-urls").is_some() && self.get("advertise-client-urls").is_none() {
            return Err(
                "--advertise-client-urls is required when --listen-client-urls is set explicitly"
                    .to_owned(),
            );
        }
        self.parsed("initial-cluster-state", |state| {
            ["new", "existing"].contains(&state).then_some(())
        })
        .map(drop)
    }

    pub(super) fn get(&self, name: &str) -> Option<&str> {
        self.values
            .get(name)
            .map(String::as_str)
            .filter(|value| !value.is_empty())
    }

    fn parsed<T>(
        &self,
        name: &str,
        parse: impl Fn(&str) -> Option<T>,
    ) -> Result<Option<T>, String> {
        let invalid = |value| format!("invalid value \"{}\" for flag -{name}", displayed(value));
        self.get(name)
            .map(|value| parse(value).ok_or_else(|| invalid(value)))
            .transpose()
    }

    /// The storage quota that the flags set. A negative number disables the quota.
    pub(super) fn quota_bytes(&self) -> Result<Option<u64>, String> {
        let given = self.number::<i64>("quota-backend-bytes")?;
        Ok(given.map(|bytes| u64::try_from(bytes).unwrap_or(u64::MAX)))
    }

    fn number<T: std::str::FromStr>(&self, name: &str) -> Result<Option<T>, String> {
        self.parsed(name, |text| text.parse().ok())
    }

    fn switch(&self, name: &str) -> Option<bool> {
        parse_bool(self.get(name)?).ok()
    }

    pub(super) fn is_forced(&self) -> bool {
        self.switch("force-new-cluster") == Some(true)
    }

    pub(super) fn is_existing(&self) -> bool {
        self.get("initial-cluster-state") == Some("existing")
    }

    /// The place of the starting member in `--initial-cluster`.
    pub(super) fn own_place(&self) -> Result<usize, String> {
        let name = self.get("name").unwrap_or("default");
        let place = self.cluster.iter().position(|member| member.name == name);
        place.ok_or_else(|| {
            format!("couldn't find local name \"{name}\" in the initial cluster configuration")
        })
    }

    /// The peer URLs of the starting member.
    pub(super) fn peer_urls(&self) -> Option<&str> {
        let listed = self
            .own_place()
            .ok()
            .map(|place| self.cluster[place].urls.as_str());
        self.get("initial-advertise-peer-urls").or(listed)
    }

    /// What to say about the flags that have no effect.
    pub(super) fn warnings(&self) -> impl Iterator<Item = String> {
        listed(IGNORED)
            .filter(|Flag { name, .. }| self.get(name).is_some())
            .map(|Flag { name, .. }| {
                let instead = if name.starts_with("auto-compaction") {
                    " Use `etcdctl compaction REVISION' instead."
                } else {
                    ""
                };
                format!("--{name} is not simulated, so it has no effect.{instead}")
            })
    }

    /// A node's options with the changes that the flags make.
    pub(super) fn options(&self, mut options: NodeOptions) -> Result<NodeOptions, String> {
        if let Some(bytes) = self.quota_bytes()? {
            options.quota_bytes = if bytes == 0 {
                NodeOptions::default().quota_bytes
            } else {
                bytes.min(MAX_QUOTA_BYTES)
            };
        }
        options.snapshot_entries = self
            .number("snapshot-count")?
            .unwrap_or(options.snapshot_entries);
        options.catch_up_entries = self
            .number("snapshot-catchup-entries")?
            .unwrap_or(options.catch_up_entries);
        options.pre_vote = self.switch("pre-vote").unwrap_or(options.pre_vote);
        options.strict_reconfig_check = self
            .switch("strict-reconfig-check")
            .unwrap_or(options.strict_reconfig_check);
        let interval_us = self.parsed("watch-progress-notify-interval", |text| {
            parse_duration_us(text).ok()
        })?;
        options.progress_notify_us = interval_us.unwrap_or(options.progress_notify_us);
        let timing = (
            self.number::<u32>("heartbeat-interval")?,
            self.number::<u32>("election-timeout")?,
        );
        if timing != (None, None) {
            let ms = |ticks: u32| {
                u32::try_from(u64::from(ticks) * options.tick_us / 1_000).unwrap_or(u32::MAX)
            };
            let heartbeat_ms = timing.0.unwrap_or(ms(options.heartbeat_ticks));
            let election_ms = timing.1.unwrap_or(ms(options.election_ticks));
            if election_ms == 0 {
                return Err("--election-timeout must be >0 (set to 0ms)".to_owned());
            }
            options.election_ticks = election_ms
                .checked_div(heartbeat_ms)
                .ok_or("--heartbeat-interval must be >0 (set to 0ms)")?;
            if options.election_ticks < 5 {
                return Err(format!(
                    "--election-timeout[{election_ms}ms] should be at least as 5 times as --heartbeat-interval[{heartbeat_ms}ms]"
                ));
            }
            if election_ms > MAX_ELECTION_MS {
                return Err(format!(
                    "--election-timeout[{election_ms}ms] is too long, and should be set less than {MAX_ELECTION_MS}ms"
                ));
            }
            options.tick_us = u64::from(heartbeat_ms) * 1_000;
            options.heartbeat_ticks = 1;
        }
        validate_options(&options).map_err(|error| error.to_string())?;
        Ok(options)
    }
}
