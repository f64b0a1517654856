//! The words of each claim, as a question and as the beginning of its answer.

use glassraft_base::{Wording, wording};

use super::arguments::shown;
use crate::answer::Claim;

pub(super) fn question(claim: &Claim) -> Wording {
    match claim {
        Claim::Leads(node) => wording!("Why does {node} lead?", node = *node),
        Claim::NoLeader => wording!("Why is there no leader?"),
        Claim::NoWorkingLeader => wording!("Why is there no working leader?"),
        Claim::IsPrimary(node) => wording!("Why is {node} the primary?", node = *node),
        Claim::NoPrimary => wording!("Why is there no working primary?"),
        Claim::Voted { voter, candidate } if voter == candidate => {
            wording!("Why did {voter} vote for itself?", voter = *voter)
        }
        Claim::Voted { voter, candidate } => {
            wording!(
                "Why did {voter} vote for {candidate}?",
                voter = *voter,
                candidate = *candidate
            )
        }
        Claim::Refused { voter, candidate } => {
            wording!(
                "Why did {voter} refuse {candidate}?",
                voter = *voter,
                candidate = *candidate
            )
        }
        Claim::NotVoted(voter) => wording!("Why has {voter} not voted?", voter = *voter),
        Claim::NotElected(node) => wording!("Why has {node} not won?", node = *node),
        Claim::TimerRuns(node) => wording!(
            "Why is the election timer of {node} running out?",
            node = *node
        ),
        Claim::Survived(key, value) => {
            wording!("Why has {write} survived?", write = write(key, value))
        }
        Claim::Committed(index) => wording!("Why is entry {index} committed?", index = *index),
        Claim::NotCommitted(index) => {
            wording!("Why is entry {index} not committed?", index = *index)
        }
        Claim::Lost(index) => wording!(
            "Why is the old entry {index} not committed?",
            index = *index
        ),
        Claim::Deleted(_, Some((key, value))) | Claim::Erased(_, key, value) => {
            wording!("Why is {write} gone?", write = write(key, value))
        }
        Claim::Deleted(index, None) => {
            wording!("Why was the old entry {index} deleted?", index = *index)
        }
        Claim::HasValue {
            key,
            value: Some(value),
        } => wording!(
            "Why is {key} {value}?",
            key = shown(key),
            value = shown(value)
        ),
        Claim::HasValue { key, value: None } => {
            wording!("Why does {key} have no value?", key = shown(key))
        }
        Claim::Unchanged(key) => wording!("Why has {key} not changed?", key = shown(key)),
        Claim::Behind(node) => wording!("Why is {node} behind?", node = *node),
        Claim::Differs(node) => wording!("Why does {node} have another value?", node = *node),
        Claim::Waits => wording!("Why is the client waiting?"),
        Claim::GotOk => wording!("Why did the client get OK?"),
        Claim::GotValue(Some(value)) => {
            wording!("Why did the client read {value}?", value = shown(value))
        }
        Claim::GotValue(None) => wording!("Why did the client find no value?"),
        Claim::GotResponse => wording!("Why did the client get this response?"),
        Claim::GotError => wording!("Why did the client get an error?"),
        Claim::GotNoAnswer => wording!("Why did the client get no answer?"),
    }
}

pub(super) fn claim(claim: &Claim) -> Wording {
    match claim {
        Claim::Leads(node) => wording!("{node} leads", node = *node),
        Claim::NoLeader => wording!("There is no leader"),
        Claim::NoWorkingLeader => wording!("There is no working leader"),
        Claim::IsPrimary(node) => wording!("{node} is the primary", node = *node),
        Claim::NoPrimary => wording!("There is no working primary"),
        Claim::Voted { voter, candidate } if voter == candidate => {
            wording!("{voter} voted for itself", voter = *voter)
        }
        Claim::Voted { voter, candidate } => {
            wording!(
                "{voter} voted for {candidate}",
                voter = *voter,
                candidate = *candidate
            )
        }
        Claim::Refused { voter, candidate } => {
            wording!(
                "{voter} refused {candidate}",
                voter = *voter,
                candidate = *candidate
            )
        }
        Claim::NotVoted(voter) => wording!("{voter} has not voted", voter = *voter),
        Claim::NotElected(node) => wording!("{node} has not won", node = *node),
        Claim::TimerRuns(node) => {
            wording!("The election timer of {node} is running out", node = *node)
        }
        Claim::Survived(key, value) => wording!("{write} has survived", write = write(key, value)),
        Claim::Committed(index) => wording!("Entry {index} is committed", index = *index),
        Claim::NotCommitted(index) => wording!("Entry {index} is not committed", index = *index),
        Claim::Lost(index) => wording!(
            "The old entry {index} can never be committed",
            index = *index
        ),
        Claim::Deleted(_, Some((key, value))) => {
            wording!("{write} is gone from the logs", write = write(key, value))
        }
        Claim::Deleted(index, None) => wording!("The old entry {index} is gone", index = *index),
        Claim::HasValue {
            key,
            value: Some(value),
        } => wording!("{key} is {value}", key = shown(key), value = shown(value)),
        Claim::HasValue { key, value: None } => wording!("{key} has no value", key = shown(key)),
        Claim::Unchanged(key) => wording!("{key} has not changed", key = shown(key)),
        Claim::Behind(node) => wording!("The catalog of {node} is behind", node = *node),
        Claim::Differs(node) => wording!("The value at {node} differs", node = *node),
        Claim::Erased(node, key, value) => wording!(
            "{node} has lost {write}",
            node = *node,
            write = write(key, value)
        ),
        Claim::Waits => wording!("The client is waiting"),
        Claim::GotOk => wording!("The client got OK"),
        Claim::GotValue(Some(value)) => wording!("The client read {value}", value = shown(value)),
        Claim::GotValue(None) => wording!("The client found no value"),
        Claim::GotResponse => wording!("The client got its response"),
        Claim::GotError => wording!("The client got an error"),
        Claim::GotNoAnswer => wording!("The client got no answer"),
    }
}

fn write(key: &[u8], value: &[u8]) -> Wording {
    super::value_with_key(&shown(key).to_string(), &shown(value).to_string())
}
