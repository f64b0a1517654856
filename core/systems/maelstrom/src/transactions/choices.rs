//! Chooses one of two sets of edges for each open pair of writes, so that the graph stays free of cycles.
//!
//! The problem is NP-complete, but the first guess is nearly always right, and a wrong one affects few others. When both
//! orders of a pair close a cycle, the search therefore reverses the latest guess on which these cycles depend, and
//! keeps every choice that does not follow from that guess (*dynamic backtracking*).

use std::collections::{BTreeMap, BTreeSet, VecDeque};

/// How many steps the search may take: a fixed number, and more for each point of the graph.
const MAX_STEPS: usize = 5_000_000;
const MAX_STEPS_PER_POINT: usize = 2_000;

/// Two writes to a key, with the edges that each of their orders adds.
pub(super) struct OpenPair {
    pub(super) key: i64,
    pub(super) orders: [Vec<(usize, usize)>; 2],
}

/// Why no choice was found.
pub(super) enum Failure {
    /// Every order of the writes to these keys closes a cycle.
    Impossible(BTreeSet<i64>),
    OutOfSteps,
}

/// What a choice or a cycle follows from.
#[derive(Clone, Default)]
struct Grounds {
    /// The steps at which the guesses were made.
    guesses: BTreeSet<usize>,
    keys: BTreeSet<i64>,
}

impl Grounds {
    fn add(&mut self, other: &Self) {
        self.guesses.extend(&other.guesses);
        self.keys.extend(&other.keys);
    }
}

pub(super) struct Search<'a> {
    pairs: &'a [OpenPair],
    /// The edges from each point, with the pair that has added them, if any.
    onward: Vec<Vec<(usize, Option<usize>)>>,
    /// The points in a topological order, and the place of each point in it.
    points: Vec<usize>,
    ranks: Vec<usize>,
    /// The pairs that have an order, with that order, by the step at which it was chosen.
    chosen: BTreeMap<usize, (usize, usize)>,
    /// The grounds of each pair's current order.
    grounds: Vec<Grounds>,
    /// The pairs that have no order yet, the next one last.
    pending: Vec<usize>,
    steps: usize,
}

impl<'a> Search<'a> {
    pub(super) fn new(
        pairs: &'a [OpenPair],
        onward: &[Vec<usize>],
        points: Vec<usize>,
        ranks: Vec<usize>,
    ) -> Self {
        Self {
            pairs,
            onward: onward
                .iter()
                .map(|edges| edges.iter().map(|to| (*to, None)).collect())
                .collect(),
            points,
            ranks,
            chosen: BTreeMap::new(),
            grounds: vec![Grounds::default(); pairs.len()],
            pending: (0..pairs.len()).rev().collect(),
            steps: 0,
        }
    }

    pub(super) fn run(mut self) -> Result<(), Failure> {
        while let Some(pair) = self.pending.pop() {
            self.step()?;
            let order = self.likelier_order(pair);
            let guess = Grounds {
                guesses: BTreeSet::from([self.steps]),
                keys: BTreeSet::new(),
            };
            if let Err(cycle) = self.choose(pair, order, guess) {
                self.reverse(pair, order, cycle)?;
            }
        }
        Ok(())
    }

    fn step(&mut self) -> Result<(), Failure> {
        self.steps += 1;
        if self.steps > MAX_STEPS + MAX_STEPS_PER_POINT * self.points.len() {
            return Err(Failure::OutOfSteps);
        }
        Ok(())
    }

    /// The order whose edges lead less far backwards.
    fn likelier_order(&self, pair: usize) -> usize {
        let [first, second] = self.pairs[pair].orders.each_ref().map(|edges| {
            edges
                .iter()
                .map(|(from, to)| self.ranks[*from].saturating_sub(self.ranks[*to]))
                .max()
        });
        usize::from(second < first)
    }

    /// Chooses the opposite of an order that the grounds rule out. If that fails too, an earlier guess was wrong.
    fn reverse(
        &mut self,
        mut pair: usize,
        mut wrong: usize,
        mut grounds: Grounds,
    ) -> Result<(), Failure> {
        loop {
            self.step()?;
            grounds.keys.insert(self.pairs[pair].key);
            let Err(cycle) = self.choose(pair, 1 - wrong, grounds.clone()) else {
                return Ok(());
            };
            grounds.add(&cycle);
            let Some(guess) = grounds.guesses.pop_last() else {
                return Err(Failure::Impossible(grounds.keys));
            };
            let failed = pair;
            (pair, wrong) = self.chosen[&guess];
            self.withdraw(guess);
            self.pending.push(failed);
        }
    }

    /// Takes back a guess. The choices that follow from it become pending again.
    fn withdraw(&mut self, guess: usize) {
        let later: Vec<_> = self
            .chosen
            .range(guess..)
            .map(|(at, choice)| (*at, *choice))
            .collect();
        self.steps += later.len();
        for (at, (pair, order)) in later.into_iter().rev() {
            if self.grounds[pair].guesses.contains(&guess) {
                self.chosen.remove(&at);
                self.remove_edges(pair, order);
                self.pending.extend((at != guess).then_some(pair));
            }
        }
    }

    /// Gives a pair an order, or returns the grounds of the cycle that this would close.
    fn choose(&mut self, pair: usize, order: usize, grounds: Grounds) -> Result<(), Grounds> {
        let at = self.steps;
        self.grounds[pair] = Grounds::default();
        for &(from, to) in &self.pairs[pair].orders[order] {
            if let Err(cycle) = self.put_before(from, to) {
                self.remove_edges(pair, order);
                return Err(cycle);
            }
            self.onward[from].push((to, Some(pair)));
        }
        self.grounds[pair] = grounds;
        self.chosen.insert(at, (pair, order));
        Ok(())
    }

    fn remove_edges(&mut self, pair: usize, order: usize) {
        for (from, _) in &self.pairs[pair].orders[order] {
            self.onward[*from].retain(|(_, owner)| *owner != Some(pair));
        }
    }

    /// Moves `second`, and all that it leads to, behind `first`. If it leads to `first`, returns the grounds of that path.
    fn put_before(&mut self, first: usize, second: usize) -> Result<(), Grounds> {
        let low = self.ranks[second];
        let high = self.ranks[first];
        if high < low {
            return Ok(());
        }
        let reached = self.explore(second, first);
        if reached.contains_key(&first) {
            let mut grounds = Grounds::default();
            let mut point = first;
            while point != second {
                let (previous, owner) = reached[&point];
                if let Some(pair) = owner {
                    grounds.add(&self.grounds[pair]);
                }
                point = previous;
            }
            return Err(grounds);
        }
        self.steps += high - low;
        self.points[low..=high].sort_by_cached_key(|point| reached.contains_key(point));
        for (rank, point) in (low..).zip(&self.points[low..=high]) {
            self.ranks[*point] = rank;
        }
        Ok(())
    }

    /// The points up to `goal` that `start` leads to, each with the last edge of a path that uses the fewest choices.
    fn explore(&mut self, start: usize, goal: usize) -> BTreeMap<usize, (usize, Option<usize>)> {
        let mut reached = BTreeMap::new();
        let mut queue = VecDeque::from([(start, (start, None))]);
        while let Some((point, edge)) = queue.pop_front() {
            if reached.contains_key(&point) {
                continue;
            }
            reached.insert(point, edge);
            if point == goal {
                break;
            }
            self.steps += self.onward[point].len();
            for &(next, owner) in &self.onward[point] {
                match owner {
                    _ if self.ranks[next] > self.ranks[goal] => {}
                    None => queue.push_front((next, (point, owner))),
                    Some(_) => queue.push_back((next, (point, owner))),
                }
            }
        }
        reached
    }
}
