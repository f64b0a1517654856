//! How the leader of a table repairs the logs of its followers, as observed on real nodes.

use glassraft_base::{Micros, NodeId, Wording, wording};
use glassraft_console::notation;
use glassraft_logs::{MAX_ENTRIES, Row, Table};
use glassraft_raft::{Settings, answers_snapshot};
use glassraft_run::Run;
use glassraft_share::TableStart;
use glassraft_world::orders::{Order, Setting};
use glassraft_world::raft_log::LogEntry;
use glassraft_world::{EventId, EventKind, MessageKind, Packet};

use super::story::expect_logs;

/// The longest round trip with the default timing is shorter than this.
const ROUND_TRIP_US: Micros = 500_000;

/// A follower can refuse each entry of a table, and then accepts the one before them, perhaps after a snapshot.
const MAX_ROUND_TRIPS: usize = MAX_ENTRIES + 2;

/// The AppendEntries requests with which a leader brings one follower's log into line with its own.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Repair {
    leader: NodeId,
    follower: NodeId,
    refused: Vec<(u64, u64)>,
    accepted: (u64, u64),
    /// Whether the request that the follower accepts is InstallSnapshot.
    is_snapshot: bool,
    /// The last index in the follower's snapshot afterwards, which `log` follows; 0 without one.
    snapshot: u64,
    snapshot_term: u64,
    log: Vec<u64>,
    lines: String,
}

impl Repair {
    /// The repair of each follower that is up and has a known log, unless it already agrees with the leader and
    /// refuses nothing. There are none unless the table names a leader of its highest term with a known log.
    #[must_use]
    pub fn all(table: &Table, has_fast_back_up: bool) -> Vec<Self> {
        Self::observe(table, has_fast_back_up).unwrap_or_default()
    }

    fn observe(table: &Table, has_fast_back_up: bool) -> Option<Vec<Self>> {
        table.rows().iter().find(|row| row.leads())?;
        let settings = Settings::default()
            .with(Setting::Timers(false))
            .with(Setting::Sending(false))
            .with(Setting::FastBackUp(has_fast_back_up));
        let start = TableStart::new(table.clone(), 1).with_settings(settings);
        let mut run = start.run().ok()?;
        let highest = run.frame().nodes.iter().map(|node| node.term).max()?;
        let leader = run.frame().leader().filter(|it| it.term == highest)?.node;
        let own = table.row(leader)?.log()?;
        let is_shown = |row: &Row| row.log().is_some() && !row.is_down();
        let mut followers: Vec<NodeId> = table
            .nodes()
            .filter(|node| *node != leader && table.row(*node).is_some_and(is_shown))
            .collect();
        let members = &run.frame().node(leader)?.configuration;
        followers.retain(|node| members.is_voter(*node));
        let packets = replicate(&mut run, leader, &followers);
        let repairs = followers.into_iter().filter_map(|follower| {
            let requests = packets.iter().filter(|it| it.to == follower);
            let mut refused: Vec<(u64, u64)> = requests
                .map(|it| (it.index.into(), it.log_term.into()))
                .collect();
            let installed = packets
                .iter()
                .filter(|packet| packet.to == follower)
                .position(|packet| packet.kind == MessageKind::Snapshot);
            refused.truncate(installed.map_or(usize::MAX, |place| place + 1));
            let accepted = refused.pop()?;
            let node = run.frame().node(follower)?;
            let first = table.first_index().max(node.first_index);
            let entries = (first..).map_while(|index| node.entry(index));
            let log: Vec<u64> = entries.map(LogEntry::term).collect();
            let logs = table.nodes().map(|each| {
                if each == follower {
                    notation::log(&log)
                } else {
                    "?".to_owned()
                }
            });
            let check = expect_logs(logs, first);
            let is_needed = !refused.is_empty() || table.row(follower)?.log() != Some(own);
            is_needed.then(|| Self {
                leader,
                follower,
                refused,
                accepted,
                is_snapshot: installed.is_some(),
                snapshot: node.snapshot_index,
                snapshot_term: node.term_at(node.snapshot_index).unwrap_or(0),
                log,
                lines: format!("replicate {leader} > {follower}\n{check}"),
            })
        });
        Some(repairs.collect())
    }

    /// The node that sends the requests.
    #[must_use]
    pub fn leader(&self) -> NodeId {
        self.leader
    }

    /// The node that receives the requests.
    #[must_use]
    pub fn follower(&self) -> NodeId {
        self.follower
    }

    /// The prevLogIndex and prevLogTerm of each request that the follower refuses.
    #[must_use]
    pub fn refused(&self) -> &[(u64, u64)] {
        &self.refused
    }

    /// The prevLogIndex and prevLogTerm of the request that the follower accepts.
    #[must_use]
    pub fn accepted(&self) -> (u64, u64) {
        self.accepted
    }

    /// The leader's nextIndex for the follower at each request, such as `5 → 4 → 2`.
    #[must_use]
    pub fn next_indexes(&self) -> String {
        let probes = self.refused.iter().chain([&self.accepted]);
        let indexes: Vec<String> = probes.map(|(index, _)| (index + 1).to_string()).collect();
        indexes.join(" → ")
    }

    /// The follower's log afterwards, as a table writes it. It keeps any further entries that conflict with none.
    #[must_use]
    pub fn log(&self) -> String {
        match (self.snapshot, &self.log[..]) {
            (0, _) => notation::log(&self.log),
            (index, []) => format!("snapshot({index},{})", self.snapshot_term),
            (index, rest) => format!(
                "snapshot({index},{}){}",
                self.snapshot_term,
                notation::log(rest)
            ),
        }
    }

    /// The whole repair in words, if the follower needs entries that the leader has compacted.
    #[must_use]
    pub fn snapshot_story(&self) -> Option<Wording> {
        self.is_snapshot.then(|| wording!("The nextIndex of {node} reaches entries that {leader} has compacted, so {leader} sends InstallSnapshot up to index {index}, and {node} ends with {log}.", node = self.follower, leader = self.leader, index = self.accepted.0, log = self.log()))
    }

    /// The console lines that play the repair in manual mode, which end with an `expect` line for the log.
    #[must_use]
    pub fn lines(&self) -> &str {
        &self.lines
    }
}

/// Lets a leader send until each follower has accepted a request, and returns the messages in the order of their arrival.
fn replicate(run: &mut Run, leader: NodeId, followers: &[NodeId]) -> Vec<Packet> {
    let mut next_event = EventId(run.trace().len());
    for &to in followers {
        let order = Order::Replicate {
            to,
            through: None,
            once: false,
        };
        run.act(order.at(leader))
            .expect("the node leads, and the followers exist");
    }
    let mut packets: Vec<Packet> = Vec::new();
    let is_success = |it: &&Packet| {
        it.kind == MessageKind::AppendResponse && !it.reject && !answers_snapshot(it)
    };
    for _ in 0..MAX_ROUND_TRIPS {
        if packets.iter().filter(is_success).count() == followers.len() {
            break;
        }
        run.advance(run.now() + ROUND_TRIP_US);
        for (id, event) in run.trace().since(next_event) {
            next_event = EventId(id.0 + 1);
            if let EventKind::Delivered { packet, .. } = &event.kind {
                packets.push(*packet);
            }
        }
    }
    packets
}
