//! The four-letter words, to which a server answers without a session.

use std::fmt::Write as _;

use crate::address::{self, VERSION};

use super::state::{INIT_LIMIT, Phase, SYNC_LIMIT, Server, TICK_MS};

impl Server {
    /// The response to a word.
    pub(super) fn four_letter_word(&self, word: &str, now_ms: u64) -> String {
        match word {
            "ruok" => "imok".to_owned(),
            "conf" => self.conf(),
            "srvr" | "mntr" | "wchs" if !self.is_serving() => {
                "This ZooKeeper instance is not currently serving requests".to_owned()
            }
            "srvr" => self.srvr(),
            "mntr" => self.mntr(now_ms),
            "wchs" => {
                let (sessions, paths) = self.watches.summary();
                let watches = self.watches.on_data().count();
                format!("{sessions} connections watching {paths} paths\nTotal watches:{watches}")
            }
            _ => format!("{word} is not executed because it is not in the whitelist."),
        }
    }

    fn mode(&self) -> &'static str {
        match self.phase {
            Phase::Leading(_) => "leader",
            _ => "follower",
        }
    }

    /// The number of nodes. The real server stores the root under two names, and counts both.
    fn node_count(&self) -> usize {
        self.tree.len() + 1
    }

    fn srvr(&self) -> String {
        let statistics = &self.statistics;
        // A client and its server are on one machine, so the latency is 0, and this connection counts, too.
        let mut text = format!(
            "Zookeeper version: {VERSION}\nLatency min/avg/max: 0/0.0/0\nReceived: {}\nSent: {}\n\
             Connections: {}\nOutstanding: {}\nZxid: {}\nMode: {}\nNode count: {}",
            statistics.received,
            statistics.sent,
            self.connections.len() + 1,
            self.outstanding(),
            self.tree.zxid(),
            self.mode(),
            self.node_count()
        );
        if let (Phase::Leading(_), Some((last, least, most))) =
            (&self.phase, statistics.proposal_sizes)
        {
            text += &format!("\nProposal sizes last/min/max: {last}/{least}/{most}");
        }
        text
    }

    fn outstanding(&self) -> usize {
        let connections = self.connections.values();
        connections
            .filter(|connection| connection.waits_for.is_some())
            .count()
    }

    fn mntr(&self, now_ms: u64) -> String {
        let mut text = format!("zk_version\t{VERSION}");
        let mut line = |name: &str, value: &dyn std::fmt::Display| {
            let _never_fails = write!(text, "\nzk_{name}\t{value}");
        };
        line("server_state", &self.mode());
        line("peer_state", &self.state());
        line("ephemerals_count", &self.tree.ephemerals().count());
        line("outstanding_requests", &self.outstanding());
        line("znode_count", &self.node_count());
        line("global_sessions", &self.tree.sessions().count());
        if let Phase::Leading(leading) = &self.phase {
            let synced = self.synced_followers().len();
            line("synced_followers", &synced);
            line("watch_count", &self.watches.len());
            line("synced_observers", &0);
            let syncs = leading
                .outstanding
                .iter()
                .map(|proposal| proposal.syncs.len());
            line("pending_syncs", &syncs.sum::<usize>());
            line("leader_uptime", &(now_ms - leading.since_ms));
            line("uptime", &(now_ms - self.started_ms));
            line("learners", &leading.learners.len());
            line("quorum_size", &self.nodes);
            line("proposal_count", &self.statistics.proposals);
            line("diff_count", &self.statistics.diffs);
            line("snap_count", &self.statistics.snapshots);
        } else {
            line("watch_count", &self.watches.len());
            line("uptime", &(now_ms - self.started_ms));
        }
        line("commit_count", &self.statistics.commits);
        text
    }

    fn conf(&self) -> String {
        let tick_ms = TICK_MS;
        format!(
            "clientPort={}\nsecureClientPort=-1\ntickTime={tick_ms}\nmaxClientCnxns=60\n\
             minSessionTimeout={}\nmaxSessionTimeout={}\nclientPortListenBacklog=-1\nserverId={}\n\
             initLimit={INIT_LIMIT}\nsyncLimit={SYNC_LIMIT}\nelectionAlg=3\nelectionPort={}\n\
             quorumPort={}\npeerType=0\nmembership: \n{}",
            address::client_port(self.node),
            2 * tick_ms,
            20 * tick_ms,
            self.node.number(),
            address::election_port(self.node),
            address::quorum_port(self.node),
            address::configuration(self.nodes)
        )
    }
}
