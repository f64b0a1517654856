//! Tables from a seed, which are the same on every target.

use rand::{RngCore, SeedableRng};
use rand_pcg::Pcg32;

use crate::example::{Move, Round};
use crate::rank::shared;
use crate::row::Row;
use crate::table::{MAX_ENTRIES, MAX_ROWS, Table};

/// The highest term in a generated table, so that each entry takes one digit.
const TERMS: u64 = 9;

/// From how many histories the most interesting one is chosen.
const ATTEMPTS: usize = 6;

struct Dice(Pcg32);

impl Dice {
    fn below(&mut self, bound: usize) -> usize {
        self.0.next_u32() as usize % bound
    }
}

fn table(logs: Vec<Vec<u64>>) -> Table {
    Table::unchecked(logs.into_iter().map(Some).map(Row::new).collect(), 1)
}

impl Table {
    /// A table that Raft can reach, with logs of at most `entries` that disagree if they can.
    ///
    /// Sizes beyond the limits count as the nearest ones within them.
    #[must_use]
    pub fn random(seed: u64, nodes: usize, entries: usize) -> Self {
        let mut dice = Dice(Pcg32::seed_from_u64(seed));
        let size = nodes.clamp(1, MAX_ROWS);
        let most = entries.clamp(1, MAX_ENTRIES);
        let interest = |logs: &Vec<Vec<u64>>| {
            let disagree =
                |one: &[u64], other: &[u64]| shared(one, other) < one.len().min(other.len());
            let forks = logs
                .iter()
                .filter(|one| logs.iter().any(|other| disagree(one, other)));
            (forks.count().min(3), logs.iter().map(Vec::len).max())
        };
        let histories = (0..ATTEMPTS).map(|_| reached(&mut dice, size, most));
        table(histories.max_by_key(interest).unwrap_or_default())
    }

    /// A table whose logs branch off each other anywhere, so that Raft often cannot reach it.
    #[must_use]
    pub fn arbitrary(seed: u64, nodes: usize, entries: usize) -> Self {
        let mut dice = Dice(Pcg32::seed_from_u64(seed));
        let size = nodes.clamp(1, MAX_ROWS);
        let most = entries.clamp(1, MAX_ENTRIES);
        let mut branches = vec![Vec::new()];
        for term in 1..=TERMS {
            let parent = &branches[dice.below(branches.len()).max(dice.below(branches.len()))];
            let mut log =
                parent[..parent.len() - dice.below(parent.len().min(most / 3) + 1)].to_vec();
            log.extend(std::iter::repeat_n(term, 1 + dice.below(most.div_ceil(3))));
            log.truncate(most);
            if dice.below(4) > 0 {
                branches.push(log);
            }
        }
        let mut logs = Vec::new();
        for _ in 0..size {
            let branch = &branches[dice.below(branches.len())];
            let mut log = branch[..branch.len() - dice.below(branch.len() / 2 + 1)].to_vec();
            if !log.is_empty() && dice.below(10 * size) == 0 {
                let at = dice.below(log.len());
                log[at] = log[at] % TERMS + 1;
            }
            logs.push(log);
        }
        table(logs)
    }
}

/// The logs after a few terms, whose leaders reach only some followers.
fn reached(dice: &mut Dice, size: usize, most: usize) -> Vec<Vec<u64>> {
    let mut logs = vec![Vec::new(); size];
    let terms = (3 + dice.below(2 + most / 3) as u64).min(TERMS);
    for term in 1..=terms {
        let first = dice.below(size);
        let round = (0..size).find_map(|offset| {
            let leader = (first + offset) % size;
            let held = logs[leader].len();
            let appends = (1 + dice.below(most.div_ceil(3))).min(most - held);
            let reach = if term == 1 { 4 } else { dice.below(4) };
            let mut copies = Vec::new();
            for row in 0..size {
                if dice.below(4) < reach {
                    copies.push((row, held + appends - dice.below(appends.max(1))));
                }
            }
            Round::play(
                &table(vec![Vec::new(); logs.len()]).membership(),
                &logs,
                term,
                &Move {
                    leader,
                    appends,
                    copies,
                },
                |_| true,
            )
        });
        logs = round.map_or(logs, |it| it.logs_after().to_vec());
    }
    logs
}
