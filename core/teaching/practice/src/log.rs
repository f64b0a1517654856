//! Logs as the terms of their entries, from index 1. These functions only choose states and explain answers.

use crate::dice::Dice;

/// The most entries in a log of a question.
pub const MAX_LOG: usize = 8;

/// The most terms in a sketch. One more leader may append entries after it.
pub(crate) const TERMS: u64 = 6;

/// Orders logs by how up-to-date they are.
pub(crate) fn rank(log: &[u64]) -> (u64, u64) {
    (log.last().copied().unwrap_or(0), log.len() as u64)
}

/// The number of entries with which both logs begin.
pub(crate) fn shared(one: &[u64], other: &[u64]) -> usize {
    one.iter().zip(other).take_while(|(a, b)| a == b).count()
}

/// Whether a log is at least as up-to-date as a majority of all logs.
pub(crate) fn is_electable(log: &[u64], all: &[Vec<u64>]) -> bool {
    let voters = all.iter().filter(|other| rank(other) <= rank(log));
    voters.count() > all.len() / 2
}

/// The number of entries up to an index.
pub(crate) fn length(index: u64) -> usize {
    usize::try_from(index).unwrap_or(usize::MAX)
}

/// The term of the entry at an index.
pub(crate) fn term_at(log: &[u64], index: u64) -> Option<u64> {
    log.get(length(index).checked_sub(1)?).copied()
}

/// The number of different terms in these logs.
pub(crate) fn term_count(logs: &[&[u64]]) -> usize {
    let occurs = |term: &u64| logs.iter().any(|log| log.contains(term));
    (1..=TERMS + 1).filter(occurs).count()
}

/// A log of this length, whose terms rise from 1 to at most [`TERMS`].
pub(crate) fn random_log(length: usize, dice: &mut Dice) -> Vec<u64> {
    let mut log = vec![1; length];
    for position in 1..length {
        log[position] = TERMS.min(log[position - 1] + dice.below(2));
    }
    log
}
