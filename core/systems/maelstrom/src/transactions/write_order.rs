//! Works out the order of writes that no read reveals directly, as is usual for registers.
//!
//! Of two writes to a key, one comes first, and its readers then precede the other. If one order would close a cycle,
//! the other has to hold, and its links can decide further pairs. The pairs for which both orders remain possible
//! are left to a search.
//!
//! The graph has two points for each transaction: its start and its commit. A link leads from a commit to a start,
//! except that under snapshot isolation a reader only has to start before the write that it misses commits.

use std::cmp::Reverse;
use std::collections::{BTreeSet, BinaryHeap};

use super::choices::{Failure, OpenPair, Search};
use super::cycles::{Dependency, Link};

/// The most writes to one key whose order is worked out. Each has a bit in a `u64`.
pub(super) const MAX_UNORDERED: usize = 64;

/// How often conclusions are drawn from earlier conclusions.
const MAX_ROUNDS: usize = 64;

/// The last write of a committed transaction to a key.
pub(super) struct Write {
    pub(super) value: i64,
    pub(super) writer: usize,
    pub(super) readers: Vec<usize>,
}

/// Writes to one key, in an unknown order.
pub(super) struct Unordered {
    pub(super) key: i64,
    pub(super) writes: Vec<Write>,
}

/// Whether the writes have an order.
pub(super) enum Conclusion {
    Order,
    /// The links have a cycle.
    Cycle,
    /// The links have no cycle, but every order of the writes to these keys adds one.
    NoOrder(BTreeSet<i64>),
    Undecided,
}

/// Adds the links that follow from the others, among `count` transactions, and searches for an order of the rest.
pub(super) fn complete(
    links: &mut Vec<Link>,
    keys: &[Unordered],
    count: usize,
    has_snapshots: bool,
) -> Conclusion {
    let mut decided = vec![BTreeSet::new(); keys.len()];
    for _ in 0..MAX_ROUNDS {
        let Some(graph) = Graph::sorted(links, count, has_snapshots) else {
            return Conclusion::Cycle;
        };
        let known = links.len();
        for (key, pairs) in keys.iter().zip(&mut decided) {
            for (first, second) in graph.forced_pairs(&key.writes) {
                if pairs.insert((first, second)) {
                    links.extend(key.links(first, second));
                }
            }
        }
        if links.len() == known {
            return graph.search(keys, has_snapshots);
        }
    }
    Conclusion::Undecided
}

impl Unordered {
    /// What follows if one write precedes another.
    fn links(&self, first: usize, second: usize) -> impl Iterator<Item = Link> {
        let key = self.key;
        let earlier = &self.writes[first];
        let later = &self.writes[second];
        let overwrites = Dependency::WriteWrite {
            key,
            first: earlier.value,
            second: later.value,
        };
        let misses = Dependency::ReadWrite {
            key,
            missed: later.value,
        };
        let readers = earlier.readers.iter().map(move |reader| (*reader, misses));
        readers
            .chain([(earlier.writer, overwrites)])
            .map(|(from, why)| Link {
                from,
                to: later.writer,
                why,
            })
            .filter(|link| link.from != link.to)
    }
}

fn start(transaction: usize) -> usize {
    2 * transaction
}

fn commit(transaction: usize) -> usize {
    2 * transaction + 1
}

fn edge(link: Link, has_snapshots: bool) -> (usize, usize) {
    if has_snapshots && link.why.is_anti() {
        (start(link.from), commit(link.to))
    } else {
        (commit(link.from), start(link.to))
    }
}

/// A graph without cycles.
struct Graph {
    onward: Vec<Vec<usize>>,
    /// The points in a topological order. It stays close to that of time, so that the uses of a key lie close together.
    order: Vec<usize>,
    /// The place of each point in the topological order.
    ranks: Vec<usize>,
}

/// The writers whose start, and whose commit, leads to a point.
#[derive(Clone, Copy, Default)]
struct Past {
    started: u64,
    committed: u64,
}

impl Graph {
    /// Sorts the graph of some links topologically; `None` if they have a cycle.
    fn sorted(links: &[Link], count: usize, has_snapshots: bool) -> Option<Self> {
        let between = links.iter().map(|link| edge(*link, has_snapshots));
        let points = 2 * count;
        let mut onward = vec![Vec::new(); points];
        let mut awaited = vec![0_usize; points];
        for (from, to) in between.chain((0..count).map(|place| (start(place), commit(place)))) {
            onward[from].push(to);
            awaited[to] += 1;
        }
        let mut ready: BinaryHeap<_> = (0..points)
            .filter(|point| awaited[*point] == 0)
            .map(Reverse)
            .collect();
        let mut order = Vec::new();
        let mut ranks = vec![0; points];
        while let Some(Reverse(point)) = ready.pop() {
            ranks[point] = order.len();
            order.push(point);
            for next in &onward[point] {
                awaited[*next] -= 1;
                if awaited[*next] == 0 {
                    ready.push(Reverse(*next));
                }
            }
        }
        (order.len() == points).then_some(Self {
            onward,
            order,
            ranks,
        })
    }

    /// Searches for an order of the pairs that are still open once nothing more is forced.
    fn search(self, keys: &[Unordered], has_snapshots: bool) -> Conclusion {
        let mut pairs = Vec::new();
        for key in keys {
            let writes = &key.writes;
            let past = self.pasts(&key.writes);
            let precedes = |first: usize, second: usize| {
                past(start(writes[second].writer)).committed >> first & 1 == 1
            };
            // Without snapshots, two writes that are never read fit into any serial order.
            let matters = |write: usize| has_snapshots || !writes[write].readers.is_empty();
            let edges = |first, second| {
                key.links(first, second)
                    .map(|link| edge(link, has_snapshots))
                    .collect()
            };
            for (a, b) in (0..writes.len()).flat_map(|b| (0..b).map(move |a| (a, b))) {
                if !precedes(a, b) && !precedes(b, a) && (matters(a) || matters(b)) {
                    pairs.push(OpenPair {
                        key: key.key,
                        orders: [edges(a, b), edges(b, a)],
                    });
                }
            }
        }
        pairs.sort_by_cached_key(|pair| {
            pair.orders
                .iter()
                .flatten()
                .map(|(_, to)| self.ranks[*to])
                .max()
        });
        match Search::new(&pairs, &self.onward, self.order, self.ranks).run() {
            Ok(()) => Conclusion::Order,
            Err(Failure::Impossible(involved)) => Conclusion::NoOrder(involved),
            Err(Failure::OutOfSteps) => Conclusion::Undecided,
        }
    }

    /// Returns a function that tells, for a start or a commit of these writers and their readers, which of the writers must have
    /// started and which must have committed by then.
    fn pasts(&self, writes: &[Write]) -> impl Fn(usize) -> Past {
        let users = writes
            .iter()
            .flat_map(|write| write.readers.iter().chain([&write.writer]));
        let first = users
            .clone()
            .map(|user| self.ranks[start(*user)])
            .min()
            .unwrap_or(0);
        let last = users
            .map(|user| self.ranks[commit(*user)])
            .max()
            .unwrap_or(0);
        let mut pasts = vec![Past::default(); last + 1 - first];
        for (bit, write) in writes.iter().enumerate() {
            pasts[self.ranks[start(write.writer)] - first].started = 1 << bit;
            pasts[self.ranks[commit(write.writer)] - first].committed = 1 << bit;
        }
        for (place, point) in self.order[first..=last].iter().enumerate() {
            let past = pasts[place];
            for next in &self.onward[*point] {
                if let Some(later) = pasts.get_mut(self.ranks[*next] - first) {
                    later.started |= past.started;
                    later.committed |= past.committed;
                }
            }
        }
        move |point| pasts[self.ranks[point] - first]
    }

    /// The pairs of writes of which the first has to precede the second, unless a third is known to lie between them.
    fn forced_pairs(&self, writes: &[Write]) -> Vec<(usize, usize)> {
        let past = self.pasts(writes);
        let has = |bits: u64, write: usize| bits >> write & 1 == 1;
        // For each write, those that precede it for one of three reasons, of which the most direct comes first.
        let reasons: Vec<[u64; 3]> = writes
            .iter()
            .map(|write| {
                let read = write
                    .readers
                    .iter()
                    .fold(0, |bits, reader| bits | past(start(*reader)).committed);
                [
                    past(start(write.writer)).committed,
                    past(commit(write.writer)).started,
                    read,
                ]
            })
            .collect();
        let reason =
            |first: usize, second: usize| reasons[second].iter().position(|bits| has(*bits, first));
        let mut pairs = Vec::new();
        for (second, [before, ..]) in reasons.iter().enumerate() {
            let between = (0..writes.len()).filter(|third| has(*before, *third));
            let implied = between.fold(0, |bits, third| bits | reasons[third][0]);
            for first in (0..writes.len()).filter(|first| *first != second && !has(implied, *first))
            {
                // If both orders are forced, either closes a cycle, and the more direct one is easier to follow.
                if let Some(own) = reason(first, second)
                    && reason(second, first).is_none_or(|other| (own, first) < (other, second))
                {
                    pairs.push((first, second));
                }
            }
        }
        pairs
    }
}
