//! With which of a table's entries nodes can become leader, if each goes by the configuration in its own log.
//!
//! The answer is enclosed from both sides. [`conceivable`] lets each node have, all at once, every log that some leader
//! could send it, so no other log ever wins. [`witnesses`] plays futures until it has seen enough of these win.
//!
//! Neither needs the new configuration that follows a joint one. A log with that entry continues the log of a leader
//! that was elected without it, so it keeps and loses the same entries of the table.

use std::collections::BTreeSet;

use rand::{RngCore, SeedableRng};
use rand_pcg::Pcg32;

use crate::example::Move;
use crate::future::{Electorate, Winner};
use crate::rank::{rank, shared};

/// The most futures that are played, and the leaders in each.
const MAX_FUTURES: usize = 400;
const MAX_LEADERS: usize = 6;

/// The entries that all of some logs begin with.
pub(crate) fn common<'a>(logs: impl Iterator<Item = &'a [u64]>) -> &'a [u64] {
    logs.reduce(|prefix, log| &prefix[..shared(prefix, log)])
        .unwrap_or_default()
}

/// A set of logs that includes the log of every future leader, without its entries from future terms.
pub(crate) fn conceivable(electorate: &Electorate, logs: &[Vec<u64>]) -> Vec<Vec<u64>> {
    let mut winning: BTreeSet<&[u64]> = BTreeSet::new();
    loop {
        let safe = common(winning.iter().copied());
        // A node never loses the part of its log that all possible leaders share, because none of them sends a conflicting entry.
        let options = Vec::from_iter(logs.iter().map(|own| {
            let kept = shared(own, safe);
            let sent = winning
                .iter()
                .flat_map(|&log| (kept + 1..=log.len()).map(move |end| &log[..end]));
            BTreeSet::from_iter(sent.chain([&own[..]]))
        }));
        let lowest = Vec::from_iter(
            options
                .iter()
                .filter_map(|own| own.iter().map(|log| rank(log)).min()),
        );
        let count = winning.len();
        for (row, own) in options.into_iter().enumerate() {
            winning.extend(
                own.into_iter()
                    .filter(|log| electorate.elects(row, log, &lowest)),
            );
        }
        if winning.len() == count {
            return winning.into_iter().map(<[u64]>::to_vec).collect();
        }
    }
}

/// Whether a leader with a log would lose an entry that all `winners` keep, or keep one that they all lose.
pub(crate) fn is_news(winners: &[Winner], log: &[u64]) -> bool {
    !log.starts_with(common(winners.iter().map(|winner| &winner.log[..])))
        || !winners.iter().any(|winner| winner.log.starts_with(log))
}

/// Plays futures, and adds the leaders that they reveal to `winners`, which begins with the nodes that can win now. The
/// futures are random, but the same on every call.
pub(crate) fn witnesses(
    electorate: &Electorate,
    logs: &[Vec<u64>],
    wanted: &[Vec<u64>],
    winners: &mut Vec<Winner>,
) {
    let mut dice = Pcg32::seed_from_u64(0);
    let mut below = |count: usize| dice.next_u32() as usize % count.max(1);
    for _ in 0..MAX_FUTURES {
        if !wanted.iter().any(|log| is_news(winners, log)) {
            return;
        }
        let mut moves = Vec::new();
        let mut current = logs.to_vec();
        for _ in 0..MAX_LEADERS {
            let rows = electorate.winners(&current);
            for &row in &rows {
                if wanted.contains(&current[row]) && is_news(winners, &current[row]) {
                    winners.push(Winner {
                        row,
                        log: current[row].clone(),
                        moves: moves.clone(),
                    });
                }
            }
            let Some(&leader) = rows.get(below(rows.len())) else {
                break;
            };
            let appends = usize::from(below(3) == 0);
            let last = current[leader].len() + appends;
            let copies = (0..logs.len()).filter_map(|row| {
                // A single conflicting entry sets a follower back furthest.
                let first =
                    (shared(&current[row], &current[leader]) + 1).max(electorate.commits[leader]);
                let end = first + below(2) * below(last.checked_sub(first)? + 1);
                (below(2) == 0).then_some((row, end))
            });
            moves.push(Move {
                leader,
                appends,
                copies: copies.collect(),
            });
            let Some((_, end)) = electorate.play(logs, &moves) else {
                break;
            };
            current = end;
        }
    }
}
