//! Fills in the terms that a table leaves out because a snapshot covers them.
//!
//! Log Matching often decides them. Otherwise the snapshot is taken to continue the most up-to-date log that it can,
//! because that is the log with which its leader is most easily elected.

use crate::membership::Changes;
use crate::rank::{length, rank, shared};
use crate::row::Row;

/// The part of the snapshots whose terms are a guess. By default there is none.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Guess {
    /// The last index before the guessed part.
    pub after: usize,
    /// The term and the index of the first entry after the guessed part.
    pub until: (u64, usize),
}

/// Fills in the terms that the snapshots of some rows cover. `hidden` entries precede the logs of the rows.
pub(crate) fn fill(rows: &mut [Row], hidden: usize, changes: &Changes) -> Guess {
    let end = |row: &Row| {
        if !row.is_folded {
            return None;
        }
        let count = length(row.snapshot).checked_sub(hidden)?;
        Some((count, *row.log()?.get(count.checked_sub(1)?)?))
    };
    let mut points: Vec<(usize, u64)> = rows.iter().filter_map(end).collect();
    let Some(&(most, latest)) = points.iter().max() else {
        return Guess::default();
    };
    for &(term, index) in changes
        .keys()
        .filter(|key| key.0 <= latest && key.1 > hidden)
    {
        let count = index - hidden;
        let shows = |row: &Row| {
            end(row).is_none_or(|own| own.0 <= count)
                && row.log().and_then(|log| log.get(count - 1)) == Some(&term)
        };
        if count < most && !rows.iter().any(shows) {
            points.push((count, term));
        }
    }
    points.sort();
    let mut guess = Guess::default();
    let mut prefix = Vec::new();
    for point @ (count, term) in points {
        // Each log that is complete by now, with the number of its entries that are committed or acknowledged.
        let known: Vec<(&[u64], usize)> = rows
            .iter()
            .enumerate()
            .filter_map(|(at, row)| {
                let matched = rows
                    .iter()
                    .flat_map(|leader| &leader.match_indexes)
                    .filter(|(peer, _)| peer.index() == at);
                let firm = matched.fold(row.least_commit(), |last, (_, &index)| last.max(index));
                if end(row).is_some_and(|own| own >= point) {
                    return None;
                }
                Some((row.log()?, length(firm).saturating_sub(hidden)))
            })
            .collect();
        let firmness = |start: &[u64]| {
            known
                .iter()
                .map(|&(log, firm)| shared(log, start).min(firm))
                .max()
        };
        let starts = known
            .iter()
            .map(|&(log, _)| log)
            .chain([&prefix[..]])
            .map(|log| {
                let fitting = (1..=count)
                    .zip(log)
                    .take_while(|&(at, &own)| own == term || own < term && at < count);
                &log[..fitting.count()]
            });
        let best = starts
            .max_by_key(|start| {
                (
                    rank(start).0 == term,
                    start.starts_with(&prefix),
                    firmness(start),
                    rank(start),
                )
            })
            .unwrap_or_default();
        let certain = firmness(best).unwrap_or(0).max(prefix.len());
        if rank(best).0.max(1) < term && certain + 1 < count {
            if guess == Guess::default() {
                guess.after = hidden + certain;
            }
            guess.until = (term, hidden + count);
        }
        prefix = best.to_vec();
        prefix.resize(count, term);
        for log in rows
            .iter_mut()
            .filter(|row| end(row) == Some(point))
            .flat_map(|row| &mut row.log)
        {
            log[..count].copy_from_slice(&prefix);
        }
    }
    guess
}
