//! Configurations as entries of the log, and their majorities (§6).

use std::rc::Rc;

use glassraft_base::markers::MEMBERS;
use glassraft_base::{Configuration, NodeId};
use glassraft_world::raft_log::{Command, Effect, LogEntry};

/// The configuration with exactly these members.
pub(crate) fn of_members(mut voters: Vec<NodeId>) -> Configuration {
    voters.sort();
    voters.dedup();
    Configuration {
        voters,
        ..Configuration::default()
    }
}

/// The command of a configuration's entry: `members n1 n2`, or `members n1 n2 + n2 n3` with the old members first.
pub(crate) fn encode(configuration: &Configuration) -> Vec<u8> {
    words(configuration).join(" ").into_bytes()
}

/// A configuration as events show it.
pub(crate) fn shown(configuration: Configuration) -> Command {
    let words = words(&configuration);
    Command::new(Effect::Configuration(Rc::new(configuration)), &words)
}

fn words(configuration: &Configuration) -> Vec<String> {
    let old = configuration.outgoing.iter().map(NodeId::to_string);
    let plus = is_joint(configuration).then(|| "+".to_owned());
    let new = configuration.voters.iter().map(NodeId::to_string);
    [MEMBERS.to_owned()]
        .into_iter()
        .chain(old)
        .chain(plus)
        .chain(new)
        .collect()
}

/// The configuration in the data of an entry, if it holds one.
pub(crate) fn decode_configuration(command: &[u8]) -> Option<Configuration> {
    let names = str::from_utf8(command.strip_prefix(MEMBERS.as_bytes())?).ok()?;
    let mut configuration = Configuration::default();
    for word in names.strip_prefix(' ')?.split(' ') {
        match word {
            "+" => configuration.outgoing = std::mem::take(&mut configuration.voters),
            _ => configuration.voters.push(NodeId::parse(word)?),
        }
    }
    Some(configuration)
}

/// The configuration in an entry of the paper's Raft or of Consul, if it holds one.
#[must_use]
pub fn configuration_of(entry: &LogEntry) -> Option<Configuration> {
    match entry.command().map(Command::effect) {
        Some(Effect::Configuration(configuration)) => Some(Configuration::clone(configuration)),
        Some(_) => None,
        // A node's own log has the encoded entries, and not those that events show.
        None => decode_configuration(entry.data()),
    }
}

pub(crate) fn is_joint(configuration: &Configuration) -> bool {
    !configuration.outgoing.is_empty()
}

/// Whether a majority agrees. A joint configuration needs one among its old members and one among its new members.
pub fn has_majority(configuration: &Configuration, agrees: impl Fn(NodeId) -> bool) -> bool {
    let is_won = |voters: &[NodeId]| {
        2 * voters.iter().filter(|voter| agrees(**voter)).count() > voters.len()
    };
    voter_sets(configuration).all(is_won)
}

/// The one or two sets of which a decision needs a majority.
pub(crate) fn voter_sets(configuration: &Configuration) -> impl Iterator<Item = &[NodeId]> {
    [&configuration.voters[..], &configuration.outgoing[..]]
        .into_iter()
        .filter(|voters| !voters.is_empty())
}
