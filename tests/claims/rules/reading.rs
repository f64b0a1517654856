//! How a claim about a step finds its message, and how that names nodes, entries and Raft's messages.

use glassraft_base::NodeId;
use glassraft_run::NodeFrame;
use glassraft_world::MessageKind as Kind;

use crate::claims::claim::{Args, Signature};
use crate::claims::message::{Message, messages};
use crate::claims::named::is_entry;

use super::facts::Facts;

/// What must have happened in a step, given the arguments of a message.
pub(super) type Condition = fn(&Facts<'_>, &Args<'_>) -> bool;

/// Messages, written as for the [claim of a caption](crate::claims::claim::Claim::says), and their condition.
pub(super) type Claim = (&'static [&'static str], Condition);

/// The message of a marked text, unless it has several or none.
pub(super) fn only_message(marked: &str) -> Option<Message> {
    let [only] = <[Message; 1]>::try_from(messages(marked)).ok()?;
    Some(only)
}

/// The arguments of a message that has one of these signatures.
pub(super) fn arguments<'t>(says: &[&'static str], message: &'t Message) -> Option<Args<'t>> {
    says.iter()
        .filter(|said| said.starts_with(&message.id))
        .map(|said| Signature::parse(said))
        .filter(|signature| signature.id == message.id)
        .find_map(|signature| signature.arguments_of(message))
}

/// Whether one of the claims is about this message, and holds.
pub(super) fn holds_one_of(claims: &[Claim], message: &Message, facts: &Facts<'_>) -> bool {
    names_both_sides(message, facts)
        && claims
            .iter()
            .any(|(says, holds)| arguments(says, message).is_some_and(|args| holds(facts, &args)))
}

/// Whether the argument `node` is the node that takes the step, and `from` the sender, also in the messages within this one.
pub(super) fn names_both_sides(message: &Message, facts: &Facts<'_>) -> bool {
    message
        .argument("node")
        .is_none_or(|name| is_named(name, Some(facts.node)))
        && message
            .argument("from")
            .is_none_or(|name| is_named(name, facts.from()))
        && message
            .all_nested()
            .all(|inner| names_both_sides(inner, facts))
}

pub(super) fn node(name: &str) -> Option<NodeId> {
    NodeId::new(name.strip_prefix('n')?.parse().ok()?)
}

pub(super) fn is_named(name: &str, real: Option<NodeId>) -> bool {
    real.is_some() && node(name) == real
}

pub(super) fn items(list: &str) -> impl Iterator<Item = &str> {
    list.split(", ").flat_map(|part| part.split(" and "))
}

/// Whether a text such as “entries 6 and 7 (emma and ubik)” names exactly these entries of a log.
pub(super) fn names(text: &str, (first, last): (u64, u64), log: &NodeFrame) -> bool {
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

/// Whether the received message is of this kind, or has this name if the kind is `other`.
pub(super) fn names_message(f: &Facts<'_>, kind: &str, name: &str) -> bool {
    f.kind().is_some_and(|real| match (kind, name) {
        ("other", "AppendEntries") => real == Kind::Append,
        ("other", "RequestVote") => real == Kind::VoteRequest,
        ("other", "PreVote") => real == Kind::PreVoteRequest,
        ("other", "InstallSnapshot") => real == Kind::Snapshot,
        ("other", "TimeoutNow") => real == Kind::TimeoutNow,
        ("other", "TransferLeader") => real == Kind::TransferLeader,
        ("other", "ReadIndex") => real == Kind::ReadIndex,
        ("heartbeat", _) => real == Kind::Heartbeat,
        ("proposal", _) => real == Kind::Proposal,
        ("reply", _) => real.is_response(),
        _ => false,
    })
}
