//! What each consistency model forbids.

use std::collections::BTreeSet;

use crate::operations::{Answer, Asked};
use glassraft_base::NodeId;
use glassraft_world::promises::{Evidence, Promise, Reporter};
use glassraft_world::{ConsistencyModel, EventId, Exercise, Outcome, Workload};

use super::analysis::Analysis;
use super::cycles::{self, Dependency, Link};
use super::history::{Access, Transaction};
use super::write_order::{self, Conclusion, MAX_UNORDERED};

/// How many transactions are remembered. After that, the verdict is undecided.
const MAX_TRANSACTIONS: usize = 65_536;

/// The search is repeated when the history has grown by more than 1/`GROWTH`, and at the end of a test.
const GROWTH: u64 = 16;

/// The search is repeated after each transaction that a user types, up to this many.
const MAX_TYPED: u64 = 256;

/// Transactions of which each has to precede the next, and the last the first.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Cycle {
    /// The anomaly, as Adya and Elle name it.
    pub name: String,
    /// The event at which the cycle was found.
    pub found: EventId,
    /// Each transaction: its node, its steps, its answer or else its request, and why it precedes the next one.
    pub members: Vec<(NodeId, String, EventId, Dependency)>,
}

/// The transactions of all clients.
#[derive(Clone, Debug, Default)]
pub struct Transactions {
    /// The first anomaly, if it is a cycle.
    pub cycle: Option<Cycle>,
    all: Vec<Transaction>,
    /// The consistency model of the last workload with transactions.
    model: Option<ConsistencyModel>,
    succeeded: u64,
    /// How many transactions had succeeded at the last search.
    analysed: u64,
    /// How many transactions a user has typed.
    typed: u64,
    /// The keys and values that were written under earlier models.
    inherited: BTreeSet<(i64, i64)>,
    has_anomaly: bool,
    /// Whether a transaction has ended since the last search.
    has_news: bool,
    /// Why later transactions are not followed.
    stopped: Option<String>,
    /// What the last search has had to leave out.
    left_out: Option<String>,
    /// What was left out under an earlier model.
    left_out_earlier: Option<String>,
}

impl Transactions {
    /// The number of answers that were judged.
    #[must_use]
    pub fn judged(&self) -> u64 {
        self.succeeded
    }

    /// Why the model that a workload has asked for could not be checked completely.
    pub(in super::super) fn undecided(&self) -> Option<&String> {
        self.model?;
        self.stopped
            .as_ref()
            .or(self.left_out.as_ref())
            .or(self.left_out_earlier.as_ref())
    }

    pub(in super::super) fn has_backlog(&self) -> bool {
        self.has_news && !self.has_anomaly
    }

    pub(in super::super) fn begin_test(&mut self, workload: &Workload) {
        if let Some(Exercise::TxnRwRegister | Exercise::TxnListAppend) = workload.exercise {
            let model = Some(workload.maelstrom.model);
            if self.model != model {
                self.left_out_earlier = self.undecided().cloned();
                self.model = model;
                self.left_out = None;
                // The earlier transactions were judged by another model, so only their writes are kept.
                let accesses = self.all.drain(..).flat_map(|earlier| earlier.accesses);
                self.inherited
                    .extend(accesses.filter_map(|access| Some((access.key(), access.written()?))));
            }
        }
    }

    pub(in super::super) fn ask(&mut self, asked: &Asked) {
        if asked.kind() != "txn" || self.has_anomaly || self.stopped.is_some() {
            return;
        }
        match Access::parse_all(&asked.body["txn"]) {
            Some(accesses) if self.all.len() < MAX_TRANSACTIONS => self.all.push(Transaction {
                node: asked.node,
                began: asked.event,
                ended: None,
                outcome: Outcome::Unknown,
                accesses,
            }),
            Some(_) => {
                self.stopped = Some(format!(
                    "there are more than {MAX_TRANSACTIONS} transactions"
                ));
            }
            None => {
                self.stopped =
                    Some("a transaction has keys or values that are not integers".to_owned());
            }
        }
    }

    pub(in super::super) fn hear(
        &mut self,
        asked: &Asked,
        answer: &Answer<'_>,
        reporter: &mut Reporter<'_>,
    ) {
        let found = self
            .all
            .binary_search_by_key(&asked.event, |known| known.began);
        let Some(transaction) = found
            .ok()
            .filter(|_| !self.has_anomaly && self.stopped.is_none())
            .map(|place| &mut self.all[place])
        else {
            return;
        };
        let fits = |steps: &Vec<Access>| {
            let mut pairs = steps.iter().zip(&transaction.accesses);
            steps.len() == transaction.accesses.len()
                && pairs.all(|(step, wanted)| step.answers(wanted))
        };
        let returned = answer.value().and_then(|steps| Access::parse_all(&steps));
        let mistake = if returned.is_some() {
            "that differ from the request"
        } else {
            "that are unknown, or whose keys or values are not integers"
        };
        match returned.filter(fits) {
            Some(accesses) => {
                transaction.accesses = accesses;
                transaction.ended = Some(answer.event);
                transaction.outcome = Outcome::Done;
                self.succeeded += 1;
            }
            None if answer.outcome == Outcome::Done => {
                self.succeeded += 1;
                self.has_anomaly = true;
                let node = asked.node;
                let evidence = Evidence::from(format!("{node} replied to a transaction"))
                    .citing(asked.event)
                    .then(format!(" with operations {mistake}"));
                return reporter.violation(Promise::Isolation, evidence);
            }
            None => transaction.outcome = answer.outcome,
        }
        self.has_news = true;
        self.typed += u64::from(!asked.is_of_workload);
        let is_awaited = !asked.is_of_workload && self.typed <= MAX_TYPED;
        if is_awaited || self.succeeded > self.analysed + self.analysed / GROWTH {
            self.analyse(reporter);
        }
    }

    /// Searches for the first anomaly. Transactions that only a user has typed are held to the weakest model.
    pub(in super::super) fn analyse(&mut self, reporter: &mut Reporter<'_>) {
        self.analysed = self.succeeded;
        if self.has_anomaly || !std::mem::take(&mut self.has_news) {
            return;
        }
        let model = self.model.unwrap_or(ConsistencyModel::ReadUncommitted);
        let analysis = Analysis::new(&self.all, &self.inherited, model);
        self.left_out = None;
        let mut keys = analysis.keys.iter();
        if let Some((number, _)) = keys.find(|(_, key)| key.is_unclear && !key.reads.is_empty()) {
            self.left_out = Some(format!(
                "key {number} was given the same value twice, or was used both as a register and as a list"
            ));
        }
        let evidence = analysis.bad_read().or_else(|| {
            let (name, links) = match anomaly(&analysis, &mut self.left_out)? {
                Anomaly::Cycle(name, links) => (name, links),
                Anomaly::NoOrder(involved) => return Some(no_order(&involved).into()),
            };
            let steps = links.iter().map(|link| step(&analysis, *link));
            let cycle = steps.reduce(|earlier, next| earlier.then("; ").then(next))?;
            let evidence = Evidence::from(format!("{name}, a cycle")).with_details(cycle);
            let members = links.iter().map(|link| {
                let first = &self.all[link.from];
                (
                    first.node,
                    first.text(),
                    first.ended.unwrap_or(first.began),
                    link.why,
                )
            });
            self.cycle = Some(Cycle {
                name,
                found: reporter.event,
                members: members.collect(),
            });
            Some(evidence)
        });
        if let Some(text) = evidence {
            self.has_anomaly = true;
            reporter.violation(Promise::Isolation, text);
        }
    }
}

/// What the graph reveals.
enum Anomaly {
    /// The shortest cycle of the worst kind, with the name of that kind.
    Cycle(String, Vec<Link>),
    /// Every order of the writes to these keys closes some cycle.
    NoOrder(BTreeSet<i64>),
}

/// Searches the graph. `left_out` is set if a limit is reached.
fn anomaly(analysis: &Analysis<'_>, left_out: &mut Option<String>) -> Option<Anomaly> {
    let model = analysis.model;
    let known = analysis.dependencies();
    if let Some(key) = known.crowded {
        *left_out = Some(format!(
            "key {key} has more than {MAX_UNORDERED} writes whose order is unknown"
        ));
    }
    let mut search = |mut links: Vec<Link>, suffix: &str| {
        links.extend(&known.links);
        if model >= ConsistencyModel::SnapshotIsolation {
            let has_snapshots = model == ConsistencyModel::SnapshotIsolation;
            match write_order::complete(
                &mut links,
                &known.unordered,
                analysis.all.len(),
                has_snapshots,
            ) {
                Conclusion::Cycle => {}
                Conclusion::Order => return None,
                Conclusion::NoOrder(keys) => return Some(Anomaly::NoOrder(keys)),
                Conclusion::Undecided => {
                    *left_out =
                        Some("the order of the writes takes too long to work out".to_owned());
                }
            }
        }
        let (name, cycle) = worst_cycle(&links, model)?;
        Some(Anomaly::Cycle(format!("{name}{suffix}"), cycle))
    };
    if model != ConsistencyModel::StrictSerializable {
        return search(Vec::new(), "");
    }
    let in_real_time = search(analysis.links_of_time(), "-realtime")?;
    search(Vec::new(), "")
        .filter(|found| matches!(found, Anomaly::Cycle(..)))
        .or(Some(in_real_time))
}

fn no_order(keys: &BTreeSet<i64>) -> String {
    let names: Vec<String> = keys.iter().map(|key| format!("key {key}")).collect();
    format!(
        "no-write-order: every order of the writes to {} creates a forbidden cycle",
        names.join(" and ")
    )
}

fn worst_cycle(all: &[Link], model: ConsistencyModel) -> Option<(&'static str, Vec<Link>)> {
    type Search = fn(&[Link]) -> Option<Vec<Link>>;
    let kinds: [(_, _, Search); 5] = [
        ("G0", ConsistencyModel::ReadUncommitted, |links| {
            let overwrites = |why| matches!(why, Dependency::WriteWrite { .. });
            cycles::shortest(links, overwrites, |why| {
                overwrites(why) || why == Dependency::Time
            })
        }),
        ("G1c", ConsistencyModel::ReadCommitted, |links| {
            let reads = |why| matches!(why, Dependency::WriteRead { .. });
            cycles::shortest(links, reads, |why| !why.is_anti())
        }),
        ("G-single", ConsistencyModel::SnapshotIsolation, |links| {
            cycles::shortest(links, Dependency::is_anti, |why| !why.is_anti())
        }),
        (
            "G-nonadjacent",
            ConsistencyModel::SnapshotIsolation,
            cycles::shortest_nonadjacent,
        ),
        ("G2-item", ConsistencyModel::Serializable, |links| {
            cycles::shortest(links, Dependency::is_anti, |_| true)
        }),
    ];
    let mut forbidden = kinds.into_iter().filter(|(_, from, _)| model >= *from);
    forbidden.find_map(|(name, _, search)| Some((name, search(all)?)))
}

/// A transaction of a cycle, and why it precedes the next one.
fn step(analysis: &Analysis<'_>, link: Link) -> Evidence {
    let why = match link.why {
        Dependency::WriteWrite { key, first, second } => {
            format!("writes {first} to key {key} before the next writes {second}")
        }
        Dependency::WriteRead { key, value } => {
            format!("writes {value} to key {key}, and the next reads it")
        }
        Dependency::ReadWrite { key, missed } => {
            format!("reads key {key} before the next writes {missed}")
        }
        Dependency::Time => "ends before the next begins".to_owned(),
    };
    analysis.name(link.from).then(format!(" {why}"))
}
