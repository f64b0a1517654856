//! How a sentence names nodes, entries and messages.

use glassraft_base::NodeId;
use glassraft_run::NodeFrame;
use glassraft_world::MessageKind as Kind;

use crate::claims::claim::Args;
use crate::claims::named::is_entry;
use crate::claims::rules::facts::Facts;
use crate::words::rules::Rule;

/// The words, the deciding rules, and the condition. The judge first replaces the name of the node that takes the step
/// by `X`, and that of the sender by `Y`, so the words also say who is who.
pub(super) type Claim = (
    &'static str,
    &'static [Rule],
    fn(&Facts<'_>, &Args<'_>) -> bool,
);

pub(super) fn node(f: &Facts<'_>, name: &str) -> Option<NodeId> {
    match name {
        "X" | "itself" => Some(f.node),
        "Y" => f.from(),
        _ => NodeId::new(name.strip_prefix('n')?.parse().ok()?),
    }
}

pub(super) fn is_named(f: &Facts<'_>, name: &str, real: Option<NodeId>) -> bool {
    real.is_some() && node(f, name) == real
}

pub(super) fn items(list: &str) -> impl Iterator<Item = &str> {
    list.split(", ").flat_map(|part| part.split(" and "))
}

/// Whether a text such as “entries 6 and 7 (emma and ubik)” names exactly these entries of a log.
pub(in crate::claims::rules) fn names(
    text: &str,
    (first, last): (u64, u64),
    log: &NodeFrame,
) -> bool {
    let indexes = match last.checked_sub(first) {
        None => return false,
        Some(0) => format!("entry {first}"),
        Some(1) => format!("entries {first} and {last}"),
        Some(_) => format!("entries {first} to {last}"),
    };
    let Some((named, values)) = text.split_once(" (") else {
        return text == indexes;
    };
    let values: Vec<&str> = match values.strip_suffix(')').unwrap_or_default() {
        only if first == last => vec![only],
        several => items(several).collect(),
    };
    let is_value =
        |(index, value): (u64, &&str)| log.entry(index).is_some_and(|entry| is_entry(value, entry));
    named == indexes
        && values.len() as u64 == last + 1 - first
        && (first..).zip(&values).all(is_value)
}

pub(in crate::claims::rules) fn names_message(f: &Facts<'_>, name: &str) -> bool {
    f.kind().is_some_and(|kind| match name {
        "AppendEntries" => kind == Kind::Append,
        "RequestVote" => kind == Kind::VoteRequest,
        "PreVote" => kind == Kind::PreVoteRequest,
        "InstallSnapshot" => kind == Kind::Snapshot,
        "TimeoutNow" => kind == Kind::TimeoutNow,
        "TransferLeader" => kind == Kind::TransferLeader,
        "ReadIndex" => kind == Kind::ReadIndex,
        "heartbeat" => kind == Kind::Heartbeat,
        "proposal" => kind == Kind::Proposal,
        "reply" => kind.is_response(),
        _ => false,
    })
}

/// A text with `X` for the node, and `Y` for the sender.
pub(in crate::claims::rules) fn with_parts(text: &str, facts: &Facts<'_>) -> String {
    let words = text
        .split_inclusive(|letter: char| !letter.is_alphanumeric())
        .map(|piece| {
            let word = piece.trim_end_matches(|letter: char| !letter.is_alphanumeric());
            let part = match node(facts, word).filter(|_| word.starts_with('n')) {
                Some(named) if named == facts.node => "X",
                Some(named) if Some(named) == facts.from() => "Y",
                _ => word,
            };
            [part, &piece[word.len()..]]
        });
    words.flatten().collect()
}
