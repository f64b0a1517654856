//! Which nodes can become leader with the logs that they have now, at once or after other leaders, and how.
//!
//! Those who can win now need not be all. Suppose that their logs fork after a common prefix. Leaders from two
//! branches can overwrite each other's followers, and so cut all of them back to the first entry of the oldest branch.
//! Every node that is at least as up-to-date as this *floor* can then win, too, and may bring an earlier fork with it.
//! Once no node is added, no leader can cut a log below the floor, so no other node ever gets a majority.
//!
//! This holds only if all nodes are members. For other tables, see [`possible_leaders`](crate::possible_leaders).

use crate::example::{Move, Round};
use crate::membership::{Membership, is_quorum};
use crate::rank::{length, rank, shared};
use crate::table::Table;

/// The length of the prefix that some nodes share.
fn common_length(logs: &[Vec<u64>], rows: &[usize]) -> usize {
    let lengths = rows.iter().map(|&row| shared(&logs[row], &logs[rows[0]]));
    lengths.min().unwrap_or(0)
}

/// The rank of the lowest log to which these leaders can cut each other; `None` if one of them has it already.
fn floor(logs: &[Vec<u64>], leaders: &[usize]) -> Option<(u64, usize)> {
    let fork = common_length(logs, leaders);
    let oldest = leaders.iter().map(|&row| logs[row].get(fork)).min()??;
    Some((*oldest, fork + 1))
}

/// The moves with one thing left out: a move, its entries, or one of its copies.
fn shorter(moves: &[Move]) -> Vec<Vec<Move>> {
    let mut variants = Vec::new();
    let mut vary = |change: &dyn Fn(&mut Vec<Move>)| {
        let mut variant = moves.to_vec();
        change(&mut variant);
        variants.push(variant);
    };
    for at in 0..moves.len() {
        vary(&|all| drop(all.remove(at)));
    }
    for (at, planned) in moves.iter().enumerate() {
        if planned.appends > 0 {
            vary(&|all| all[at].appends = 0);
        }
        for copy in 0..planned.copies.len() {
            vary(&|all| _ = all[at].copies.remove(copy));
        }
    }
    variants
}

/// What decides the elections after all nodes of a table have restarted, besides their logs.
pub(crate) struct Electorate {
    pub membership: Membership,
    /// The commit index of each node, which is that of its snapshot.
    pub commits: Vec<usize>,
    pub highest: u64,
    has_membership: bool,
}

impl Electorate {
    pub(crate) fn of(table: &Table) -> Self {
        Self {
            membership: table.membership(),
            commits: table.rows.iter().map(|row| length(row.snapshot)).collect(),
            highest: table.highest_term(),
            has_membership: table.has_membership(),
        }
    }

    /// Whether a node with a log wins among nodes whose logs have these ranks.
    pub(crate) fn elects(&self, row: usize, log: &[u64], ranks: &[(u64, usize)]) -> bool {
        self.membership.may_stand(row, log, self.commits[row])
            && is_quorum(self.membership.of(log), &|voter| ranks[voter] <= rank(log))
    }

    /// The nodes that can win the next election.
    pub(crate) fn winners(&self, logs: &[Vec<u64>]) -> Vec<usize> {
        let ranks = Vec::from_iter(logs.iter().map(|log| rank(log)));
        (0..logs.len())
            .filter(|&row| self.elects(row, &logs[row], &ranks))
            .collect()
    }

    /// The nodes that can become leader while they have their current logs, beginning with those that can win at once. If
    /// the table has configurations, only the nodes that can win at once are listed.
    pub(crate) fn possible_leaders(&self, logs: &[Vec<u64>]) -> Vec<usize> {
        let mut leaders = self.winners(logs);
        while !self.has_membership
            && let Some(lowest) = floor(logs, &leaders)
        {
            let is_new = |row: &usize| !leaders.contains(row) && rank(&logs[*row]) >= lowest;
            let added: Vec<usize> = (0..logs.len()).filter(is_new).collect();
            if added.is_empty() {
                break;
            }
            leaders.extend(added);
        }
        leaders
    }

    /// Plays moves in the terms after the highest, and returns the rounds with the logs at their end.
    pub(crate) fn play(
        &self,
        logs: &[Vec<u64>],
        moves: &[Move],
    ) -> Option<(Vec<Round>, Vec<Vec<u64>>)> {
        let mut rounds = Vec::new();
        let mut current = logs.to_vec();
        for (term, planned) in (self.highest + 1..).zip(moves) {
            if !self.membership.may_stand(
                planned.leader,
                &current[planned.leader],
                self.commits[planned.leader],
            ) {
                return None;
            }
            let round = Round::play(&self.membership, &current, term, planned, |_| true)?;
            current = round.logs_after().to_vec();
            rounds.push(round);
        }
        Some((rounds, current))
    }

    /// Moves that cut all who can win now, except one, back to their floor.
    fn cut_to_floor(&self, logs: &[Vec<u64>]) -> Option<[Move; 4]> {
        let leaders = self.winners(logs);
        let (oldest, length) = floor(logs, &leaders)?;
        let (old, new): (Vec<usize>, Vec<usize>) = leaders
            .iter()
            .partition(|&&row| logs[row][length - 1] == oldest);
        let best = |rows: &[usize]| {
            rows.iter()
                .rev()
                .copied()
                .max_by_key(|&row| rank(&logs[row]))
        };
        let keeper = best(&old)?;
        let rival = best(&new)?;
        // Both leaders first append an entry of a new term, so that each can still be elected however the other logs are cut.
        let mut pair = [keeper, rival];
        pair.sort_by_key(|&row| rank(&logs[row]));
        let [first, second] = pair.map(|leader| Move {
            leader,
            appends: 1,
            copies: Vec::new(),
        });
        let cut = |leader, rows: &[usize]| Move {
            leader,
            appends: 0,
            copies: rows
                .iter()
                .filter(|&&row| row != keeper)
                .map(|&row| (row, length))
                .collect(),
        };
        Some([first, second, cut(rival, &old), cut(keeper, &leaders)])
    }

    /// Rounds at whose end a node has been elected with its log, and has replicated it with a new entry to all.
    pub(crate) fn takeover(&self, logs: &[Vec<u64>], winner: &Winner) -> Option<Vec<Round>> {
        let leader = winner.row;
        let mut moves = winner.moves.clone();
        // Each pass lets at least one more node win.
        for _ in logs {
            let current = self.play(logs, &moves)?.1;
            if self.winners(&current).contains(&leader) {
                break;
            }
            moves.extend(self.cut_to_floor(&current)?);
        }
        let suffices = |variant: &Vec<Move>| {
            self.play(logs, variant).is_some_and(|(_, end)| {
                end[leader] == winner.log && self.winners(&end).contains(&leader)
            })
        };
        while let Some(variant) = shorter(&moves).into_iter().find(suffices) {
            moves = variant;
        }
        moves.push(Move {
            leader,
            appends: 1,
            copies: (0..logs.len())
                .map(|row| (row, winner.log.len() + 1))
                .collect(),
        });
        Some(self.play(logs, &moves)?.0)
    }
}

/// A node that can become leader with a log.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Winner {
    pub row: usize,
    pub log: Vec<u64>,
    /// What must happen first, other than cuts to the floor.
    pub moves: Vec<Move>,
}
