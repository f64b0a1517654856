//! The graph of dependencies between transactions, and its shortest cycles.

use std::collections::{BTreeMap, VecDeque};

use super::components::components;

/// The maximum number of edges from which a cycle is searched for. Each search can visit all transactions of a component.
/// The limit hides no violation, because in the most general kind of cycle that a model forbids, the first search succeeds.
const MAX_SEARCHES: usize = 500;

/// Why a transaction has to precede another.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Dependency {
    /// The second transaction writes after this value of the first (ww).
    WriteWrite { key: i64, first: i64, second: i64 },
    /// The second transaction reads a value of the first (wr).
    WriteRead { key: i64, value: i64 },
    /// The first transaction does not see a value of the second (rw).
    ReadWrite { key: i64, missed: i64 },
    /// The first transaction had ended when the second began.
    Time,
}

impl Dependency {
    pub(super) fn is_anti(self) -> bool {
        matches!(self, Self::ReadWrite { .. })
    }
}

/// A dependency between the transactions at two places of a list.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Link {
    pub from: usize,
    pub to: usize,
    pub why: Dependency,
}

/// The shortest cycle that has one link for which `begins` holds, and otherwise only links for which `continues` holds.
/// Links of time that follow each other become one.
pub(super) fn shortest(
    links: &[Link],
    begins: impl Fn(Dependency) -> bool,
    continues: impl Fn(Dependency) -> bool,
) -> Option<Vec<Link>> {
    let usable = links
        .iter()
        .filter(|link| begins(link.why) || continues(link.why));
    let pairs = usable.clone().map(|link| (link.from, link.to));
    let component = components(&Vec::from_iter(pairs));
    let inner = usable.filter(|link| component[link.from] == component[link.to]);
    let mut onward = BTreeMap::<usize, Vec<Link>>::new();
    for link in inner.clone().filter(|link| continues(link.why)) {
        onward.entry(link.from).or_default().push(*link);
    }
    let mut best: Option<Vec<Link>> = None;
    for first in inner.filter(|link| begins(link.why)).take(MAX_SEARCHES) {
        let cycle = close(*first, &onward);
        best = best.into_iter().chain(cycle).min_by_key(Vec::len);
        if best.as_ref().is_some_and(|found| found.len() == 2) {
            break;
        }
    }
    best
}

/// The shortest cycle in which no anti-dependency directly follows another.
pub(super) fn shortest_nonadjacent(links: &[Link]) -> Option<Vec<Link>> {
    // Each transaction gets a twin, at which anti-dependencies arrive and from which none leaves.
    let mut doubled = Vec::new();
    for link in links {
        let from = 2 * link.from;
        let to = 2 * link.to;
        let why = link.why;
        if why.is_anti() {
            doubled.push(Link {
                from,
                to: to + 1,
                why,
            });
        } else {
            doubled.extend([
                Link { from, to, why },
                Link {
                    from: from + 1,
                    to,
                    why,
                },
            ]);
        }
    }
    let mut cycle = shortest(&doubled, Dependency::is_anti, |_| true)?;
    for link in &mut cycle {
        link.from /= 2;
        link.to /= 2;
    }
    Some(cycle)
}

/// Searches breadth-first for the way back to the start of a link.
fn close(first: Link, onward: &BTreeMap<usize, Vec<Link>>) -> Option<Vec<Link>> {
    let mut reached = BTreeMap::from([(first.to, first)]);
    let mut queue = VecDeque::from([first]);
    while !reached.contains_key(&first.from) {
        let last = queue.pop_front()?;
        for next in onward.get(&last.to).into_iter().flatten() {
            if reached.contains_key(&next.to) {
                continue;
            }
            let is_more_time = (last.why, next.why) == (Dependency::Time, Dependency::Time);
            let from = if is_more_time { last.from } else { next.from };
            let link = Link { from, ..*next };
            reached.insert(next.to, link);
            if is_more_time {
                queue.push_front(link);
            } else {
                queue.push_back(link);
            }
        }
    }
    let mut cycle = vec![reached[&first.from]];
    while let Some(last) = cycle.last().filter(|last| **last != first) {
        cycle.push(reached[&last.from]);
    }
    cycle.reverse();
    Some(cycle)
}
