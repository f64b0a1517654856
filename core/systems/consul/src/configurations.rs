//! The configurations in a server's log.
//!
//! As in the paper, `hashicorp/raft` uses a configuration as soon as it is in the log, whereas the raft crate waits until it is
//! applied. So the crate gets ordinary entries such as `members n1 n2 non-voters n3`, and is told which configuration is the latest.

use std::rc::Rc;

use glassraft_base::markers::MEMBERS;
use glassraft_base::{Configuration, NodeId};
use glassraft_world::raft_log::{Command, Effect, LogEntry};

/// The configuration of the snapshot or of the first start, and those of the entries after it.
#[derive(Clone, Debug)]
pub(crate) struct Configurations {
    base: Rc<Configuration>,
    /// The configurations of the entries, by ascending index.
    logged: Vec<(u64, Rc<Configuration>)>,
}

impl Configurations {
    pub(crate) fn new(base: Rc<Configuration>) -> Self {
        Self {
            base,
            logged: Vec::new(),
        }
    }

    /// The configuration that the server uses.
    pub(crate) fn latest(&self) -> &Rc<Configuration> {
        self.logged.last().map_or(&self.base, |(_, latest)| latest)
    }

    pub(crate) fn is_committed(&self, commit: u64) -> bool {
        self.logged.last().is_none_or(|(index, _)| *index <= commit)
    }

    /// Whether a node is in the latest configuration, with or without a vote.
    pub(crate) fn includes(&self, node: NodeId) -> bool {
        self.servers().any(|server| server == node)
    }

    /// The voters of the latest configuration, and then its non-voters.
    pub(crate) fn servers(&self) -> impl Iterator<Item = NodeId> {
        let latest = self.latest();
        latest.voters.iter().chain(&latest.learners).copied()
    }

    /// Takes note of consecutive entries, which replace all from their first index on.
    pub(crate) fn append(&mut self, entries: &[LogEntry]) {
        if let Some(first) = entries.first() {
            self.logged.retain(|(index, _)| *index < first.index());
        }
        for entry in entries {
            if let Some(configuration) = decode(entry.data()) {
                self.logged.push((entry.index(), Rc::new(configuration)));
            }
        }
    }

    /// Forgets the entries that a snapshot covers, and returns the configuration for that snapshot.
    pub(crate) fn compact(&mut self, through: u64) -> Rc<Configuration> {
        for (_, covered) in self.logged.extract_if(.., |(index, _)| *index <= through) {
            self.base = covered;
        }
        Rc::clone(&self.base)
    }
}

/// The word between the voters and the other servers in the entry of a configuration.
const NON_VOTERS: &str = "non-voters";

/// The command of a configuration's entry.
pub(crate) fn encode(configuration: &Configuration) -> String {
    words(configuration).join(" ")
}

/// A configuration as frames show it.
pub(crate) fn shown(configuration: Configuration) -> Command {
    let words = words(&configuration);
    Command::new(Effect::Configuration(Rc::new(configuration)), &words)
}

fn words(configuration: &Configuration) -> Vec<String> {
    let mut words = vec![MEMBERS.to_owned()];
    words.extend(configuration.voters.iter().map(NodeId::to_string));
    if !configuration.learners.is_empty() {
        words.push(NON_VOTERS.to_owned());
        words.extend(configuration.learners.iter().map(NodeId::to_string));
    }
    words
}

/// The configuration in the data of an entry, if it holds one.
pub(crate) fn decode(data: &[u8]) -> Option<Configuration> {
    let servers = str::from_utf8(data.strip_prefix(MEMBERS.as_bytes())?).ok()?;
    let (voters, others) = servers.split_once(NON_VOTERS).unwrap_or((servers, ""));
    let nodes = |names: &str| names.split_whitespace().filter_map(NodeId::parse).collect();
    Some(Configuration {
        voters: nodes(voters),
        outgoing: Vec::new(),
        learners: nodes(others),
    })
}
