//! The search for an order of operations that explains what the clients saw.
//!
//! Every operation that took effect did so in one moment between its start and its end. The search
//! goes from end to end: when an operation ends, it must have its place in the order. It takes that
//! place as late as possible, just before its end, after any of the other open operations ("just-in-
//! time linearization": Lowe, "Testing for linearizability", 2017). So the search has to remember
//! only the contents of the keys and which of the open operations have their place.

use std::collections::{BTreeMap, BTreeSet};

use super::effect::{Effect, Open, OpenOperation, Outcome};
use super::keys::{Content, Contents, KeySpan, Pair};
use super::unanswered_puts::UnansweredPuts;

/// The maximum number of effects that are tried to place one operation. If there is no result then, the verdict
/// is open.
const MAX_TRIES: u32 = 10_000;

/// The maximum number of ends for which an order is searched again at each new end, while an earlier operation is
/// still in flight. If there are more, they are judged once that operation has ended.
const MAX_EARLY: usize = 8;

/// An operation may stay in flight for ever, so the ends that wait for it are also judged when there are this many, and
/// each time their number has doubled.
const FIRST_OVERDUE: usize = 64;

/// The maximum number of operations that have not ended, or of which no client knows the outcome. [`UnansweredPuts`] do
/// not count.
const MAX_UNCERTAIN: usize = 1_000;

/// The maximum number of orders that two searches can have together when they are joined.
const MAX_JOINED: usize = 1_000;

/// The maximum number of orders with the same result that an optimistic search keeps.
const MAX_ALIKE: usize = 2;

/// Whether the operations have an order.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Found {
    Order,
    NoOrder,
    /// The search was too long.
    Undecided,
}

/// All that matters of an order of operations.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Order {
    /// The uncertain operations that this order assumes to have taken effect. Fewer are better, because an operation that is not
    /// listed can still take effect later.
    assumed: Vec<u64>,
    /// The certain operations that have their place and are not settled.
    linearized: Vec<u64>,
    contents: Contents,
}

impl Order {
    fn has(&self, start: u64) -> bool {
        self.linearized.binary_search(&start).is_ok() || self.assumed.binary_search(&start).is_ok()
    }

    fn with(&self, start: u64, is_certain: bool, contents: Contents) -> Self {
        let mut order = Self {
            contents,
            ..self.clone()
        };
        let list = if is_certain {
            &mut order.linearized
        } else {
            &mut order.assumed
        };
        list.insert(list.partition_point(|other| *other < start), start);
        order
    }
}

/// A set of orders that rejects a new one if another reaches the same result with a subset of its uncertain operations.
#[derive(Debug, Default)]
struct BestOrders(BTreeMap<(Vec<u64>, Contents), Vec<Vec<u64>>>);

impl BestOrders {
    /// Adds an order. Orders that use fewer operations must be added first. Returns false if there
    /// is a better one.
    fn insert(&mut self, order: &Order) -> bool {
        let key = (order.linearized.clone(), order.contents.clone());
        let known = self.0.entry(key).or_default();
        let is_better =
            |assumed: &Vec<u64>| assumed.iter().all(|start| order.assumed.contains(start));
        if known.iter().any(is_better) {
            return false;
        }
        known.push(order.assumed.clone());
        true
    }
}

/// The search over the operations on some keys. Operations are known by their start.
#[derive(Clone, Debug)]
pub(super) struct Search {
    /// The possible orders up to the last settled end.
    orders: BTreeSet<Order>,
    operations: BTreeMap<u64, OpenOperation>,
    /// The puts without a response, which are not among the `operations`.
    unanswered: UnansweredPuts,
    /// The number of waiting ends at which they are judged next.
    overdue_at: usize,
    /// The operations that took effect and are not settled: end and start.
    ends: BTreeMap<u64, u64>,
    /// The operations whose outcome will be known later.
    in_flight: BTreeSet<u64>,
    /// Whether the search keeps only [`MAX_ALIKE`] orders, and judges no end before it is settled.
    is_optimistic: bool,
    /// Whether possible orders were dropped, so that finding none proves nothing.
    has_dropped: bool,
}

impl Search {
    pub(super) fn new(contents: Contents, is_optimistic: bool) -> Self {
        let order = Order {
            contents,
            linearized: Vec::new(),
            assumed: Vec::new(),
        };
        Self {
            orders: BTreeSet::from([order]),
            operations: BTreeMap::new(),
            unanswered: UnansweredPuts::default(),
            overdue_at: FIRST_OVERDUE,
            ends: BTreeMap::new(),
            in_flight: BTreeSet::new(),
            is_optimistic,
            has_dropped: false,
        }
    }

    /// Joins two searches over different keys. Returns false if they have too many orders.
    pub(super) fn join(&mut self, other: Self) -> bool {
        if self.orders.len() * other.orders.len() > MAX_JOINED {
            return false;
        }
        let mut orders = BTreeSet::new();
        for a in &self.orders {
            for b in &other.orders {
                orders.insert(Order {
                    contents: a.contents.with(&b.contents),
                    linearized: merged(&a.linearized, &b.linearized),
                    assumed: merged(&a.assumed, &b.assumed),
                });
            }
        }
        self.orders = orders;
        self.operations.extend(other.operations);
        self.unanswered.join(other.unanswered);
        self.has_dropped |= other.has_dropped;
        self.ends.extend(other.ends);
        self.in_flight.extend(other.in_flight);
        true
    }

    /// An operation started, and can have one of the effects.
    pub(super) fn start(&mut self, start: u64, spans: Vec<KeySpan>, effects: Vec<Effect>) {
        self.in_flight.insert(start);
        let operation = OpenOperation {
            spans,
            effects,
            is_certain: false,
        };
        self.operations.insert(start, operation);
    }

    pub(super) fn end(&mut self, start: u64, end: u64, outcome: Outcome) {
        self.in_flight.remove(&start);
        let Some(operation) = self.operations.get_mut(&start) else {
            return;
        };
        match outcome {
            Outcome::Ok(effect) => {
                operation.effects = vec![effect];
                operation.is_certain = true;
                self.ends.insert(end, start);
            }
            Outcome::Unknown if !operation.effects.is_empty() => {
                if self.unanswered.insert(start, operation) {
                    self.operations.remove(&start);
                }
            }
            Outcome::Unknown | Outcome::Failed => {
                self.operations.remove(&start);
            }
        }
    }

    /// Whether there is an order for some outcome of the operations in flight. While one is in flight,
    /// ends after its start are considered only if they are few, or overdue.
    pub(super) fn find(&mut self) -> Found {
        let settled = self.settle();
        if settled == Found::NoOrder && self.has_dropped {
            return Found::Undecided;
        }
        if settled != Found::Order || self.is_optimistic {
            return settled;
        }
        if self.ends.len() <= MAX_EARLY {
            self.overdue_at = FIRST_OVERDUE;
            return self.find_early();
        }
        if self.ends.len() >= self.overdue_at {
            self.overdue_at = 2 * self.ends.len();
            // A search that is too long now may succeed once the outcomes are known.
            if self.find_early() == Found::NoOrder {
                return Found::NoOrder;
            }
        }
        Found::Order
    }

    /// Whether the ends that are not settled have an order, for some outcome of the operations in flight.
    pub(super) fn find_early(&self) -> Found {
        if self.ends.len() > MAX_EARLY {
            // Settling forgets each operation that it has placed, which is faster for many of them.
            let mut search = self.clone();
            search.in_flight.clear();
            return search.settle();
        }
        let mut orders = self.orders.clone();
        for (&end, &start) in &self.ends {
            match self.linearize(&orders, start, end) {
                Some(next) if next.is_empty() => return Found::NoOrder,
                Some(next) => orders = next,
                None => return Found::Undecided,
            }
        }
        Found::Order
    }

    /// Places the operations that ended before the start of the first operation in flight.
    fn settle(&mut self) -> Found {
        while let Some((&end, &start)) = self.ends.first_key_value()
            && self.in_flight.first().is_none_or(|first| end < *first)
        {
            self.ends.pop_first();
            let Some(orders) = self.linearize(&self.orders, start, end) else {
                return Found::Undecided;
            };
            if orders.is_empty() {
                return Found::NoOrder;
            }
            self.orders = orders;
            self.forget(start);
            if self.is_optimistic && self.orders.len() > MAX_ALIKE {
                self.drop_alike();
            }
            self.forget_assumed();
        }
        Found::Order
    }

    /// Of the orders with the same result, keeps those that use the fewest uncertain operations.
    fn drop_alike(&mut self) {
        let mut orders: Vec<Order> = std::mem::take(&mut self.orders).into_iter().collect();
        orders.sort_by_key(|order| order.assumed.len());
        let mut counts: BTreeMap<_, usize> = BTreeMap::new();
        for order in orders {
            let count = counts
                .entry((order.linearized.clone(), order.contents.clone()))
                .or_default();
            *count += 1;
            if *count > MAX_ALIKE {
                self.has_dropped = true;
            } else {
                self.orders.insert(order);
            }
        }
    }

    /// Removes an operation that has its place in every order.
    fn forget(&mut self, start: u64) {
        self.operations.remove(&start);
        self.unanswered.remove(start);
        let orders = std::mem::take(&mut self.orders)
            .into_iter()
            .map(|mut order| {
                order.linearized.retain(|linearized| *linearized != start);
                order.assumed.retain(|assumed| *assumed != start);
                order
            });
        self.orders = orders.collect();
    }

    /// Removes the uncertain operations that took effect in every order.
    fn forget_assumed(&mut self) {
        let first = self.orders.first().map(|order| order.assumed.clone());
        for start in first.unwrap_or_default() {
            if self
                .orders
                .iter()
                .all(|order| order.assumed.contains(&start))
            {
                self.forget(start);
            }
        }
    }

    /// Whether no operation is open that can still take effect.
    pub(super) fn is_idle(&self) -> bool {
        self.operations.is_empty() && self.unanswered.is_empty()
    }

    /// The orders in which an operation has its place when it ends. `None` if the search is too
    /// long.
    fn linearize(&self, orders: &BTreeSet<Order>, start: u64, end: u64) -> Option<BTreeSet<Order>> {
        if self.operations.len() - self.ends.len() > MAX_UNCERTAIN {
            return None;
        }
        let open = self.connected(start, end);
        let mut found = BTreeSet::new();
        let mut best_found = BestOrders::default();
        let mut best = BestOrders::default();
        let mut tries = 0;
        // The order that uses the fewest uncertain operations is next.
        let mut queue: BTreeSet<(usize, Order)> = orders
            .iter()
            .map(|order| (order.assumed.len(), order.clone()))
            .collect();
        while let Some((_, order)) = queue.pop_first() {
            let order = linearize_reads(order, &open);
            if order.has(start) {
                if best_found.insert(&order) {
                    found.insert(order);
                }
                continue;
            }
            if !best.insert(&order) {
                continue;
            }
            let puts = self
                .unanswered
                .needed_by(&open, end, |other| order.has(other));
            let relevant = [&open[..], &puts].concat();
            for (next, operation) in candidates(&order, &open).into_iter().chain(puts) {
                for effect in &operation.effects {
                    tries += 1;
                    if tries > MAX_TRIES {
                        return None;
                    }
                    let Some(contents) = effect.apply(&order.contents) else {
                        continue;
                    };
                    let order = order.with(next, operation.is_certain, contents);
                    if (operation.is_certain || is_needed(operation, &order, &relevant, &mut tries))
                        && self.can_still_be_read(effect, &order)
                    {
                        queue.insert((order.assumed.len(), order));
                    }
                }
            }
        }
        Some(found)
    }

    /// Whether the known reads of a key are still possible after a text was appended: each continues
    /// the present value, or one that is still to be written.
    fn can_still_be_read(&self, appended: &Effect, order: &Order) -> bool {
        let Some(key) = appended.appended_key() else {
            return true;
        };
        let Content::Stored(Pair {
            value: Some(value), ..
        }) = order.contents.get(key)
        else {
            return true;
        };
        let missing = || {
            let operations = self
                .operations
                .iter()
                .filter(|(start, _)| !order.has(**start));
            operations.map(|(_, operation)| operation)
        };
        let can_write_start_of = |read: &[u8]| {
            let mut effects = missing().flat_map(|operation| &operation.effects);
            effects.any(|effect| effect.can_write_start_of(key, read))
                || self.unanswered.can_write_start_of(key, read)
        };
        let certain = missing().filter(|operation| operation.is_certain);
        let mut reads = certain.filter_map(|operation| operation.effects[0].read_value(key));
        reads.all(|read| read.starts_with(value) || can_write_start_of(read))
    }

    /// The operations that were open before `end` and that can matter for the place of one of them:
    /// they share keys with it, or with another that does. The rest can have their places later.
    fn connected(&self, start: u64, end: u64) -> Open<'_> {
        let (mut connected, mut others): (Open<'_>, Open<'_>) = self
            .operations
            .range(..end)
            .map(|(at, operation)| (*at, operation))
            .partition(|(at, _)| *at == start);
        let mut checked = 0;
        while let Some((_, operation)) = connected.get(checked) {
            let shares_keys = |(_, other): &mut (u64, &OpenOperation)| {
                let mut own = operation.spans.iter();
                own.any(|own| other.spans.iter().any(|span| span.overlaps(own)))
            };
            let found: Open<'_> = others.extract_if(.., shares_keys).collect();
            connected.extend(found);
            checked += 1;
        }
        connected.sort_by_key(|(at, _)| *at);
        connected
    }
}

/// The operations of both lists, by start.
fn merged(a: &[u64], b: &[u64]) -> Vec<u64> {
    let mut all = [a, b].concat();
    all.sort();
    all
}

/// The operations that can have the next place. Of uncertain ones with the same effects, only the
/// first, and of puts with known revisions, only the one with the lowest.
fn candidates<'a>(order: &Order, open: &Open<'a>) -> Open<'a> {
    let revision = |operation: &OpenOperation| match &operation.effects[..] {
        [effect] if operation.is_certain => effect.revision(),
        _ => None,
    };
    let missing = || open.iter().filter(|(start, _)| !order.has(*start));
    let lowest = missing()
        .filter_map(|(_, operation)| revision(operation))
        .min();
    let mut candidates: Open<'a> = Vec::new();
    for &(start, operation) in missing() {
        let is_repeated = |(_, other): &(u64, &OpenOperation)| {
            !other.is_certain && other.effects == operation.effects
        };
        let is_next = if operation.is_certain {
            revision(operation).is_none_or(|revision| Some(revision) == lowest)
        } else {
            !candidates.iter().any(is_repeated)
        };
        if is_next {
            candidates.push((start, operation));
        }
    }
    candidates
}

/// Places the reads that fit and tell nothing new. A later place would not be better.
fn linearize_reads(mut order: Order, open: &Open<'_>) -> Order {
    for (start, operation) in open {
        if operation.is_certain
            && !order.has(*start)
            && let [effect] = &operation.effects[..]
            && effect.written().next().is_none()
            && let Some(contents) = effect.apply(&order.contents)
            && contents.is_unchanged_since(&order.contents)
        {
            order = order.with(*start, true, contents);
        }
    }
    order
}

/// Whether an uncertain operation can explain anything, now that it is linearized. If it is about a
/// single key, another open operation must depend on what this key has now, and have happened or be
/// needed itself. Otherwise the operation need not take effect, or can do so later. Counts the effects
/// that it tries, and stops after [`MAX_TRIES`].
fn is_needed(operation: &OpenOperation, order: &Order, open: &Open<'_>, tries: &mut u32) -> bool {
    if *tries > MAX_TRIES {
        return true;
    }
    let Some(key) = operation.single_key() else {
        return true;
    };
    let span = KeySpan::key(key);
    let content = order.contents.get(key);
    open.iter().any(|(start, other)| {
        let mut is_needed_next = |effect: &Effect| {
            *tries += 1;
            let next = effect.apply(&order.contents);
            next.is_some_and(|next| is_needed(other, &order.with(*start, false, next), open, tries))
        };
        let mut explains = |effect: &Effect| {
            effect.depends_on(&span)
                && effect.allows(key, content)
                && (other.is_certain || other.single_key().is_none() || is_needed_next(effect))
        };
        !order.has(*start) && other.effects.iter().any(&mut explains)
    })
}
