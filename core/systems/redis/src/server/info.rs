//! What a server says about itself.

use std::fmt::Write as _;

use crate::address::{self, Process};
use crate::long_id::LongId;
use crate::message::Report;
use crate::reply::Reply;
use glassraft_base::{Change, NodeId};

use super::replication::Link;
use super::state::Server;

impl Server {
    /// The reply to a sentinel.
    pub(super) fn report(&self, now_ms: u64) -> Report {
        let primary = self.replication.primary.as_ref();
        let link_down_ms = match primary.map(|primary| &primary.link) {
            Some(Link::Down { since_ms, .. } | Link::Connecting { since_ms }) => {
                let down_since_ms = match primary.and_then(|own| own.lost_at_ms) {
                    Some(at_ms) if self.reports_broken_links() => at_ms,
                    _ => *since_ms,
                };
                now_ms.saturating_sub(down_since_ms)
            }
            _ => 0,
        };
        Report {
            run_id: self.run_id,
            primary: primary.map(|primary| primary.node),
            is_link_up: primary.is_some_and(|primary| matches!(primary.link, Link::Up { .. })),
            link_down_ms,
            priority: u32::try_from(self.config.number("replica-priority")).unwrap_or(u32::MAX),
            offset: self.replication.offset,
        }
    }

    /// Whether replies describe a link that is not up as Redis does, which those of older runs did not.
    fn reports_broken_links(&self) -> bool {
        self.behaviour.has(Change::RedisFailoverStates)
    }

    /// The reply to `ROLE`.
    pub(super) fn role(&self) -> Reply {
        let offset = i64::try_from(self.replication.offset).unwrap_or(i64::MAX);
        let port = |node: NodeId| Process::Server.port(node);
        match &self.replication.primary {
            None => {
                let online = self.replication.replicas.iter().filter(|(_, replica)| {
                    replica.waits_since_ms.is_none() || !self.reports_broken_links()
                });
                let replicas = online.map(|(node, replica)| {
                    let fields = [address::HOST.to_owned(), port(*node).to_string()]
                        .into_iter()
                        .chain([replica.acked.to_string()]);
                    Reply::Array(fields.map(Reply::text).collect())
                });
                Reply::Array(vec![
                    Reply::text("master"),
                    Reply::Integer(offset),
                    Reply::Array(replicas.collect()),
                ])
            }
            Some(primary) => {
                let state = match primary.link {
                    Link::Up { .. } => "connected",
                    Link::Connecting { .. } => "connecting",
                    Link::Down { .. } => "connect",
                };
                let has_offset =
                    matches!(primary.link, Link::Up { .. }) || !self.reports_broken_links();
                Reply::Array(vec![
                    Reply::text("slave"),
                    Reply::text(address::HOST),
                    Reply::Integer(port(primary.node).into()),
                    Reply::text(state),
                    Reply::Integer(if has_offset { offset } else { -1 }),
                ])
            }
        }
    }

    /// The reply to `INFO replication`.
    pub(super) fn replication_info(&self, now_ms: u64) -> String {
        let mut text = "# Replication\n".to_owned();
        let mut line = |name: &str, value: &dyn std::fmt::Display| {
            let _infallible = writeln!(text, "{name}:{value}");
        };
        let replication = &self.replication;
        let offset = replication.offset;
        if let Some(primary) = &replication.primary {
            let report = self.report(now_ms);
            line("role", &"slave");
            line("master_host", &address::HOST);
            line("master_port", &Process::Server.port(primary.node));
            line(
                "master_link_status",
                &if report.is_link_up { "up" } else { "down" },
            );
            let heard_s = match primary.link {
                Link::Up { heard_at_ms, .. } => {
                    i64::try_from(now_ms.saturating_sub(heard_at_ms) / 1_000).unwrap_or(-1)
                }
                _ => -1,
            };
            line("master_last_io_seconds_ago", &heard_s);
            line("master_sync_in_progress", &0);
            line("slave_read_repl_offset", &offset);
            line("slave_repl_offset", &offset);
            if !report.is_link_up && primary.lost_at_ms.is_none() && self.reports_broken_links() {
                line("master_link_down_since_seconds", &-1);
            } else if !report.is_link_up {
                line(
                    "master_link_down_since_seconds",
                    &(report.link_down_ms / 1_000),
                );
            }
            line("slave_priority", &report.priority);
            line("slave_read_only", &1);
            line("replica_announced", &1);
        } else {
            line("role", &"master");
        }
        line("connected_slaves", &replication.replicas.len());
        if self.behaviour.has(Change::RedisSettingSpellings)
            && let Some(good) = self.good_replicas(now_ms)
        {
            line("min_slaves_good_slaves", &good);
        }
        for (place, (node, replica)) in replication.replicas.iter().enumerate() {
            let state = match replica.waits_since_ms {
                None => "online",
                Some(_) => "wait_bgsave",
            };
            let lag_s = now_ms.saturating_sub(replica.acked_at_ms) / 1_000;
            let value = format!(
                "ip={},port={},state={state},offset={},lag={lag_s}",
                address::HOST,
                Process::Server.port(*node),
                replica.acked
            );
            line(&format!("slave{place}"), &value);
        }
        let (former, valid) = match replication.former {
            Some((former, valid)) => (former, i64::try_from(valid + 1).unwrap_or(-1)),
            None => (LongId::NONE, -1),
        };
        line("master_failover_state", &"no-failover");
        line("master_replid", &replication.history);
        line("master_replid2", &former);
        line("master_repl_offset", &offset);
        line("second_repl_offset", &valid);
        line("repl_backlog_active", &1);
        line(
            "repl_backlog_size",
            &self.config.number("repl-backlog-size"),
        );
        line(
            "repl_backlog_first_byte_offset",
            &(replication.backlog_after + 1),
        );
        line(
            "repl_backlog_histlen",
            &(offset - replication.backlog_after),
        );
        text
    }
}
