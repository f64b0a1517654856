//! The sections of `INFO`.

use std::fmt::Write as _;

use crate::address::Process;

use super::commands::VERSION;
use super::state::Server;

/// The sections in the order in which they are shown.
const SECTIONS: [&str; 4] = ["server", "clients", "replication", "keyspace"];

/// The names that stand for all sections.
const ALL: [&str; 3] = ["all", "default", "everything"];

impl Server {
    /// The reply to `INFO` with the names of the wanted sections; without a name, it is all of them.
    pub(super) fn info(&self, wanted: &[String], now_ms: u64) -> String {
        let has_all = wanted.is_empty() || wanted.iter().any(|name| ALL.contains(&name.as_str()));
        let is_wanted = |section: &&str| has_all || wanted.iter().any(|name| name == section);
        let sections = SECTIONS.iter().filter(|section| is_wanted(section));
        let texts = sections.map(|section| match *section {
            "server" => self.server_info(),
            "clients" => self.clients_info(),
            "replication" => self.replication_info(now_ms),
            _ => self.keyspace_info(now_ms),
        });
        texts.collect::<Vec<_>>().join("\n")
    }

    fn server_info(&self) -> String {
        let run_id = self.run_id;
        let port = Process::Server.port(self.node);
        format!(
            "# Server\nredis_version:{VERSION}\nredis_mode:standalone\nrun_id:{run_id}\ntcp_port:{port}\n"
        )
    }

    fn clients_info(&self) -> String {
        let sessions = self.sessions.values();
        let blocked = sessions.filter(|session| session.is_blocked()).count();
        let connected = self.sessions.len();
        format!("# Clients\nconnected_clients:{connected}\nblocked_clients:{blocked}\n")
    }

    /// The section `Keyspace`: the number of keys, the number of those that expire, and their average time to live. Without
    /// any key, it has only its heading.
    fn keyspace_info(&self, now_ms: u64) -> String {
        let mut text = "# Keyspace\n".to_owned();
        let entries = self.data.all_stored(now_ms).map(|(_, entry)| entry);
        let expiries = entries.filter_map(|entry| entry.expires_at_ms);
        let left_ms: Vec<u64> = expiries.map(|at_ms| at_ms - now_ms).collect();
        let keys = self.data.len();
        let expires = left_ms.len();
        let sum_ms = left_ms
            .iter()
            .fold(0_u64, |sum, ms| sum.saturating_add(*ms));
        let average_ms = sum_ms.checked_div(expires as u64).unwrap_or(0);
        if keys > 0 {
            let _infallible = writeln!(
                text,
                "db0:keys={keys},expires={expires},avg_ttl={average_ms}"
            );
        }
        text
    }
}
