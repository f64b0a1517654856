//! What a sentinel tells clients about itself, the servers and the other sentinels.

use crate::address::{self, HOST, Process};
use crate::reply::Reply;
use crate::server::VERSION;
use glassraft_base::{Change, NodeId};

use super::instance::{Health, Peer, Reconfiguration, Step, Watched};
use super::state::{MASTER, Sentinel, id};
use super::watch::TILT_MS;

type Row = (&'static str, String);

impl Sentinel {
    /// The reply to `INFO` with the names of the wanted sections; without a name, it is all of them.
    pub(super) fn info(&self, wanted: &[&str]) -> String {
        let is_wanted = |section: &str| {
            let mut names = wanted.iter().map(|name| name.to_lowercase());
            wanted.is_empty()
                || names.any(|name| [section, "all", "default", "everything"].contains(&&*name))
        };
        let run_id = id(self.node);
        let port = Process::Sentinel.port(self.node);
        let server = format!(
            "# Server\nredis_version:{VERSION}\nredis_mode:sentinel\nrun_id:{run_id}\ntcp_port:{port}\n"
        );
        let status = if self.agreed_down_since_ms.is_some() {
            "odown"
        } else if self.is_primary_down() {
            "sdown"
        } else {
            "ok"
        };
        let (tilt, tilt_s) = match self.tilt_until_ms {
            Some(until_ms) => {
                let left_ms = until_ms.saturating_sub(self.last_tick_ms);
                (1, format!("{}", TILT_MS.saturating_sub(left_ms) / 1_000))
            }
            None => (0, "-1".to_owned()),
        };
        let sentinel = format!(
            "# Sentinel\nsentinel_masters:1\nsentinel_tilt:{tilt}\nsentinel_tilt_since_seconds:{tilt_s}\n\
             sentinel_running_scripts:0\nsentinel_scripts_queue_length:0\n\
             sentinel_simulate_failure_flags:0\n\
             master0:name={MASTER},status={status},address={},slaves={},sentinels={}\n",
            address::server(self.memory.primary),
            self.servers.len() - 1,
            self.peers.len() + 1
        );
        let sections = [("server", server), ("sentinel", sentinel)]
            .into_iter()
            .filter(|(name, _)| is_wanted(name));
        sections
            .map(|(_, text)| text)
            .collect::<Vec<_>>()
            .join("\n")
    }

    pub(super) fn describe_primary(&self, now_ms: u64) -> Reply {
        let primary = self.memory.primary;
        let mut rows = vec![("name", MASTER.to_owned())];
        if let Some(server) = self.servers.get(&primary) {
            rows.extend(self.describe_server(primary, server, now_ms));
        }
        if self.behaviour.has(Change::RedisFailoverStates) {
            self.describe_failover(&mut rows, now_ms);
        }
        let settings = &self.memory.settings;
        rows.extend([
            ("config-epoch", self.memory.primary_epoch.to_string()),
            ("num-slaves", (self.servers.len() - 1).to_string()),
            ("num-other-sentinels", self.peers.len().to_string()),
            ("quorum", settings.quorum.to_string()),
            ("failover-timeout", settings.failover_timeout_ms.to_string()),
            ("parallel-syncs", settings.parallel_syncs.to_string()),
        ]);
        table(rows)
    }

    /// Adds the rows that a primary has only while it is being replaced.
    fn describe_failover(&self, rows: &mut Vec<Row>, now_ms: u64) {
        let mut insert_before = |next: &str, row: Row| {
            let place = rows.iter().take_while(|(name, _)| *name != next).count();
            rows.insert(place, row);
        };
        if let Some(failover) = &self.failover {
            let state = match failover.step {
                Step::WaitForVotes => "wait_start",
                Step::SelectReplica => "select_slave",
                Step::Promote => "send_slaveof_noone",
                Step::WaitForPromotion => "wait_promotion",
                Step::Reconfigure => "reconf_slaves",
            };
            insert_before("last-ping-sent", ("failover-state", state.to_owned()));
        }
        if let Some(since_ms) = self.agreed_down_since_ms {
            let down_ms = now_ms.saturating_sub(since_ms).to_string();
            insert_before("down-after-milliseconds", ("o-down-time", down_ms));
        }
    }

    pub(super) fn describe_replicas(&self, now_ms: u64) -> Reply {
        let primary = self.memory.primary;
        let replicas = self
            .servers
            .iter()
            .filter(|(node, _)| **node != primary)
            .map(|(node, server)| table(self.describe_replica(*node, server, now_ms)));
        Reply::Array(replicas.collect())
    }

    fn describe_replica(&self, node: NodeId, server: &Watched, now_ms: u64) -> Vec<Row> {
        let mut rows = vec![("name", address::server(node))];
        rows.extend(self.describe_server(node, server, now_ms));
        if let Some(report) = &server.report {
            let primary = report.primary.unwrap_or(node);
            let status = if report.is_link_up { "ok" } else { "err" };
            rows.extend([
                ("master-link-down-time", report.link_down_ms.to_string()),
                ("master-link-status", status.to_owned()),
                ("master-host", HOST.to_owned()),
                ("master-port", Process::Server.port(primary).to_string()),
                ("slave-priority", report.priority.to_string()),
                ("slave-repl-offset", report.offset.to_string()),
                ("replica-announced", "1".to_owned()),
            ]);
        }
        rows
    }

    pub(super) fn describe_sentinels(&self, now_ms: u64) -> Reply {
        let peers = self
            .peers
            .iter()
            .map(|(node, peer)| table(self.describe_sentinel(*node, peer, now_ms)));
        Reply::Array(peers.collect())
    }

    fn describe_sentinel(&self, node: NodeId, peer: &Peer, now_ms: u64) -> Vec<Row> {
        let id_text = id(node).to_string();
        let says_down = peer.says_down.then_some("master_down");
        let flags = flags(&peer.health, None, "sentinel", says_down);
        let mut rows = vec![("name", id_text.clone())];
        let port = Process::Sentinel.port(node);
        rows.extend(self.describe(port, id_text, flags, &peer.health, now_ms));
        let greeted_ms = now_ms.saturating_sub(peer.greeted_ms);
        let vote = peer.vote.map(|leader| id(leader).to_string());
        rows.extend([
            ("last-hello-message", greeted_ms.to_string()),
            ("voted-leader", vote.unwrap_or_else(|| "?".to_owned())),
            ("voted-leader-epoch", peer.vote_epoch.to_string()),
        ]);
        rows
    }

    /// What is said of every server.
    fn describe_server(&self, node: NodeId, server: &Watched, now_ms: u64) -> Vec<Row> {
        let report = server.report.as_ref();
        // Until its first report, a server is assumed to have the role that the sentinel expects.
        let has_role = report.is_some() || self.behaviour.has(Change::RedisFailoverStates);
        let role = if has_role && server.is_primary {
            "master"
        } else {
            "slave"
        };
        let run_id = report.map_or(String::new(), |report| report.run_id.to_string());
        let port = Process::Server.port(node);
        let flags = self.server_flags(node, server);
        let mut rows = self.describe(port, run_id, flags, &server.health, now_ms);
        let since = |at_ms: u64| now_ms.saturating_sub(at_ms).to_string();
        rows.extend([
            ("info-refresh", since(server.reported_ms)),
            ("role-reported", role.to_owned()),
            ("role-reported-time", since(server.role_since_ms)),
        ]);
        rows
    }

    /// What is said of every program.
    fn describe(
        &self,
        port: u16,
        run_id: String,
        flags: String,
        health: &Health,
        now_ms: u64,
    ) -> Vec<Row> {
        let since = |at_ms: u64| now_ms.saturating_sub(at_ms).to_string();
        let mut rows = vec![
            ("ip", HOST.to_owned()),
            ("port", port.to_string()),
            ("runid", run_id),
            ("flags", flags),
            ("link-pending-commands", "0".to_owned()),
            ("link-refcount", "1".to_owned()),
            (
                "last-ping-sent",
                health.silent_since_ms.map_or("0".to_owned(), since),
            ),
            ("last-ok-ping-reply", since(health.replied_ms)),
            ("last-ping-reply", since(health.replied_ms)),
        ];
        let down_ms = health.down_since_ms.map(since);
        rows.extend(down_ms.map(|down_ms| ("s-down-time", down_ms)));
        rows.push((
            "down-after-milliseconds",
            self.memory.settings.down_after_ms.to_string(),
        ));
        rows
    }

    fn server_flags(&self, node: NodeId, server: &Watched) -> String {
        let is_primary = node == self.memory.primary;
        let has_agreed = is_primary && self.agreed_down_since_ms.is_some();
        let failover = self.failover.as_ref();
        let is_forced = failover.is_some_and(|own| own.is_ordered)
            && self.behaviour.has(Change::RedisFailoverStates);
        let state = match server.reconfiguration {
            _ if is_primary && is_forced => Some("failover_in_progress,force_failover"),
            _ if is_primary => failover.map(|_| "failover_in_progress"),
            _ if failover.is_some_and(|failover| failover.promoted == Some(node)) => {
                Some("promoted")
            }
            Reconfiguration::None => None,
            Reconfiguration::Sent => Some("reconf_sent"),
            Reconfiguration::InProgress => Some("reconf_inprog"),
            Reconfiguration::Done => Some("reconf_done"),
        };
        let role = if is_primary { "master" } else { "slave" };
        flags(&server.health, has_agreed.then_some("o_down"), role, state)
    }
}

/// The flags of a program, in the order in which sentinels show them.
fn flags(health: &Health, agreement: Option<&str>, role: &str, state: Option<&str>) -> String {
    let is_down = health.is_down().then_some("s_down");
    let is_disconnected = (!health.is_connected).then_some("disconnected");
    let flags = [is_down, agreement, Some(role), is_disconnected, state];
    flags.into_iter().flatten().collect::<Vec<_>>().join(",")
}

fn table(rows: Vec<Row>) -> Reply {
    Reply::table(
        rows.into_iter()
            .map(|(name, value)| (name.to_owned(), value)),
    )
}
