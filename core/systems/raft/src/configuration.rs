//! Configurations as entries of the log, and their majorities (§6).

use glassraft_base::markers::{MEMBERS, NON_VOTERS};
use glassraft_base::{Configuration, NodeId};
use glassraft_world::raft_log::LogEntry;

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
    let old = configuration.outgoing.iter().map(NodeId::to_string);
    let plus = is_joint(configuration).then(|| "+".to_owned());
    let new = configuration.voters.iter().map(NodeId::to_string);
    let words: Vec<String> = old.chain(plus).chain(new).collect();
    format!("{MEMBERS} {}", words.join(" ")).into_bytes()
}

/// The configuration in the command of an entry, such as `members n1 n2`, if it holds one. Consul's non-voters are left out.
#[must_use]
pub fn decode_configuration(command: &[u8]) -> Option<Configuration> {
    let names = str::from_utf8(command.strip_prefix(MEMBERS.as_bytes())?).ok()?;
    let mut configuration = Configuration::default();
    for word in names
        .strip_prefix(' ')?
        .split(' ')
        .take_while(|word| *word != NON_VOTERS)
    {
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
    decode_configuration(entry.data())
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
