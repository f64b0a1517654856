//! The settings of a server.

use std::collections::BTreeMap;

/// The settings that `CONFIG` knows, with the defaults of Redis 7.0.
pub(super) const DEFAULTS: &[(&str, &str)] = &[
    ("appendfsync", "everysec"),
    ("appendonly", "no"),
    ("databases", "16"),
    ("hz", "10"),
    ("min-replicas-max-lag", "10"),
    ("min-replicas-to-write", "0"),
    ("notify-keyspace-events", ""),
    ("repl-backlog-size", "1048576"),
    ("repl-backlog-ttl", "3600"),
    ("repl-diskless-sync", "yes"),
    ("repl-diskless-sync-delay", "5"),
    ("repl-ping-replica-period", "10"),
    ("repl-timeout", "60"),
    ("replica-priority", "100"),
    ("replica-read-only", "yes"),
    ("replica-serve-stale-data", "yes"),
    ("save", "3600 1 300 100 60 10000"),
    ("timeout", "0"),
];

/// The settings that can be changed here. The others have no effect on the simulation.
pub(super) const CHANGEABLE: &[&str] = &[
    "appendonly",
    "min-replicas-max-lag",
    "min-replicas-to-write",
    "notify-keyspace-events",
    "repl-diskless-sync-delay",
    "repl-timeout",
    "replica-priority",
];

/// The names from before Redis 5, which still work, each with its current name.
pub(super) const ALIASES: &[(&str, &str)] = &[
    ("min-slaves-max-lag", "min-replicas-max-lag"),
    ("min-slaves-to-write", "min-replicas-to-write"),
    ("repl-ping-slave-period", "repl-ping-replica-period"),
    ("slave-priority", "replica-priority"),
    ("slave-read-only", "replica-read-only"),
    ("slave-serve-stale-data", "replica-serve-stale-data"),
];

/// The names that Redis knows besides those in [`DEFAULTS`].
const OTHER_NAMES: &str = "\
     acl-pubsub-default aclfile acllog-max-len active-defrag-cycle-max active-defrag-cycle-min \
     active-defrag-ignore-bytes active-defrag-max-scan-fields active-defrag-threshold-lower \
     active-defrag-threshold-upper active-expire-effort activedefrag activerehashing always-show-logo \
     aof-disable-auto-gc aof-load-truncated aof-rewrite-incremental-fsync aof-timestamp-enabled \
     aof-use-rdb-preamble aof_rewrite_cpulist appenddirname appendfilename auto-aof-rewrite-min-size \
     auto-aof-rewrite-percentage bgsave_cpulist bind bind-source-addr bio_cpulist busy-reply-threshold \
     client-output-buffer-limit client-query-buffer-limit cluster-allow-pubsubshard-when-down \
     cluster-allow-reads-when-down cluster-allow-replica-migration cluster-announce-bus-port \
     cluster-announce-hostname cluster-announce-ip cluster-announce-port cluster-announce-tls-port \
     cluster-config-file cluster-enabled cluster-link-sendbuf-limit cluster-migration-barrier cluster-node-timeout \
     cluster-port cluster-preferred-endpoint-type cluster-replica-no-failover cluster-replica-validity-factor \
     cluster-require-full-coverage cluster-slave-no-failover cluster-slave-validity-factor crash-log-enabled \
     crash-memcheck-enabled daemonize dbfilename dir disable-thp dynamic-hz enable-debug-command \
     enable-module-command enable-protected-configs hash-max-listpack-entries hash-max-listpack-value \
     hash-max-ziplist-entries hash-max-ziplist-value hll-sparse-max-bytes ignore-warnings io-threads \
     io-threads-do-reads jemalloc-bg-thread latency-monitor-threshold latency-tracking \
     latency-tracking-info-percentiles lazyfree-lazy-eviction lazyfree-lazy-expire lazyfree-lazy-server-del \
     lazyfree-lazy-user-del lazyfree-lazy-user-flush lfu-decay-time lfu-log-factor list-compress-depth \
     list-max-listpack-size list-max-ziplist-size logfile loglevel lua-time-limit masterauth masteruser maxclients \
     maxmemory maxmemory-clients maxmemory-eviction-tenacity maxmemory-policy maxmemory-samples min-slaves-max-lag \
     min-slaves-to-write no-appendfsync-on-rewrite oom-score-adj oom-score-adj-values pidfile proc-title-template \
     propagation-error-behavior protected-mode proto-max-bulk-len rdb-del-sync-files rdb-save-incremental-fsync \
     rdbchecksum rdbcompression repl-disable-tcp-nodelay repl-diskless-load repl-diskless-sync-max-replicas \
     repl-ping-slave-period replica-announce-ip replica-announce-port replica-announced \
     replica-ignore-disk-write-errors replica-ignore-maxmemory replica-lazy-flush replicaof requirepass \
     sanitize-dump-payload server_cpulist set-max-intset-entries set-proc-title shutdown-on-sigint \
     shutdown-on-sigterm shutdown-timeout slave-announce-ip slave-announce-port slave-ignore-maxmemory \
     slave-lazy-flush slave-priority slave-read-only slave-serve-stale-data slaveof slowlog-log-slower-than \
     slowlog-max-len socket-mark-id stop-writes-on-bgsave-error stream-node-max-bytes stream-node-max-entries \
     supervised syslog-enabled syslog-facility syslog-ident tcp-backlog tcp-keepalive tls-auth-clients \
     tls-ca-cert-dir tls-ca-cert-file tls-cert-file tls-ciphers tls-ciphersuites tls-client-cert-file \
     tls-client-key-file tls-client-key-file-pass tls-cluster tls-dh-params-file tls-key-file tls-key-file-pass \
     tls-port tls-prefer-server-ciphers tls-protocols tls-replication tls-session-cache-size \
     tls-session-cache-timeout tls-session-caching tracking-table-max-keys unixsocket unixsocketperm \
     zset-max-listpack-entries zset-max-listpack-value zset-max-ziplist-entries zset-max-ziplist-value";

/// Whether Redis knows this lower-case name, although it is not in [`DEFAULTS`].
pub(super) fn is_other_name(name: &str) -> bool {
    OTHER_NAMES.split(' ').any(|known| known == name)
}

/// The settings of a server, as far as they differ from the defaults.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Config(BTreeMap<&'static str, String>);

impl Config {
    /// The value of a setting.
    #[must_use]
    pub(crate) fn get(&self, name: &str) -> Option<&str> {
        let default = DEFAULTS.iter().find(|(known, _)| *known == name)?.1;
        Some(self.0.get(name).map_or(default, String::as_str))
    }

    /// A setting that is a number.
    pub(crate) fn number(&self, name: &str) -> u64 {
        let value = self.get(name).and_then(|value| value.parse().ok());
        value.unwrap_or_default()
    }

    /// The pairs of the setting `save`. Each says after how many seconds, and how many changes, the data is saved.
    pub(super) fn save_points(&self) -> Vec<(u64, u64)> {
        let text = self.get("save").unwrap_or_default();
        let numbers: Vec<u64> = text
            .split(' ')
            .filter_map(|word| word.parse().ok())
            .collect();
        let pairs = numbers.as_chunks().0.iter();
        pairs
            .map(|&[seconds, changes]| (seconds, changes))
            .collect()
    }

    /// Changes a setting to a value that has been checked.
    pub(super) fn set(&mut self, name: &'static str, value: String) {
        self.0.insert(name, value);
    }
}
