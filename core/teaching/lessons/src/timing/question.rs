//! The numbers of a question, its line and its address, and the run that starts from it.

use std::collections::BTreeMap;
use std::fmt;

use glassraft_base::{Micros, NodeId, Wording, wording};
use glassraft_experiments::ms;
use glassraft_logs::{MAX_ROWS, Row, Table};
use glassraft_raft::load_order;
use glassraft_run::Run;
use glassraft_world::orders::{Order, Setting};
use glassraft_world::{
    Action, DiskChange, DurationRange, Latency, LatencyShape, LinkChange, Setup, SystemKind,
};

/// The heartbeat interval, unless the question gives one or has a timeout of less than twice this.
const HEARTBEAT_US: Micros = 50_000;

/// The precision of all times in a question, which leaves room to break a tie by a microsecond.
pub(super) const PRECISION_US: Micros = 100;

/// The maximum number of successive timeouts of one node.
pub(super) const MAX_TIMEOUTS: usize = 8;

/// The timeout of a leader for which the question gives none. The question is refused if that timer ever starts.
const UNUSED_TIMEOUT_US: Micros = 3_600_000_000;

pub(super) fn needs_timeout(node: NodeId) -> Wording {
    wording!(
        "{node} needs a timeout, as in “{node} 150”, and can have up to {most}.",
        node = node,
        most = MAX_TIMEOUTS
    )
}

/// A cluster whose timers all start at time 0.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Timing {
    pub(super) table: Table,
    /// For each node, the successive election timeouts, of which the last repeats. Only a node that leads or is down can have none.
    pub(super) timeouts: Vec<Vec<Micros>>,
    /// When nodes that are up at the start crash, after all else that happens at that time.
    pub(super) crashes: BTreeMap<NodeId, Micros>,
    /// The delay of all links that have none of their own.
    pub(super) delay_us: Micros,
    /// The links with a delay of their own, by sender and receiver; `None` if the link is cut.
    pub(super) links: BTreeMap<(NodeId, NodeId), Option<Micros>>,
    pub(super) heartbeat_us: Option<Micros>,
}

impl Timing {
    /// The state at time 0.
    #[must_use]
    pub fn table(&self) -> Table {
        self.table.clone()
    }

    /// The successive election timeouts of a node, of which the last repeats.
    #[must_use]
    pub fn timeouts(&self, node: NodeId) -> &[Micros] {
        self.timeouts.get(node.index()).map_or(&[], Vec::as_slice)
    }

    /// How long a message takes; `None` if the link is cut in this direction.
    #[must_use]
    pub fn delay(&self, from: NodeId, to: NodeId) -> Option<Micros> {
        *self.links.get(&(from, to)).unwrap_or(&Some(self.delay_us))
    }

    /// The time between two heartbeats of a leader.
    #[must_use]
    pub fn heartbeat_us(&self) -> Micros {
        let halves = self
            .timeouts
            .iter()
            .flatten()
            .map(|timeout| (timeout / 2_000).max(1) * 1_000);
        self.heartbeat_us
            .unwrap_or(halves.fold(HEARTBEAT_US, Micros::min))
    }

    /// The minimum election timeout of §6.
    pub(super) fn minimum_us(&self) -> Option<Micros> {
        self.running()
            .flat_map(|node| self.timeouts(node))
            .min()
            .copied()
    }

    /// Whether the cluster has an odd size and a majority that is up. Otherwise, a list with a timeout for each of its
    /// nodes may well have been meant for the running nodes of a larger one.
    pub(super) fn is_usual(&self) -> bool {
        let count = self.timeouts.len();
        count % 2 == 1 && 2 * self.running().count() > count
    }

    /// Whether a node is down from the start.
    #[must_use]
    pub fn is_down(&self, node: NodeId) -> bool {
        self.table.row(node).is_none_or(Row::is_down)
    }

    pub(super) fn running(&self) -> impl Iterator<Item = NodeId> {
        self.table.nodes().filter(|node| !self.is_down(*node))
    }

    /// Each sender with each receiver.
    pub(super) fn pairs(&self) -> Vec<(NodeId, NodeId)> {
        let with_all = |from| self.table.nodes().map(move |to| (from, to));
        self.table
            .nodes()
            .flat_map(with_all)
            .filter(|(from, to)| from != to)
            .collect()
    }

    /// The question with more or fewer nodes, as far as its table allows. A new node is the last to time out.
    #[must_use]
    pub fn resized(&self, count: usize) -> Self {
        let mut other = self.clone();
        while let Some(last) = other
            .table
            .nodes()
            .nth(count)
            .and(other.table.nodes().last())
            && let Ok(table) = other.table.without_node(last)
        {
            other.table = table;
            other.timeouts.pop();
            other.crashes.remove(&last);
            other
                .links
                .retain(|(from, to), _| ![*from, *to].contains(&last));
        }
        while other.timeouts.len() < count
            && let Ok(table) = other.table.with_node_added()
        {
            let longest = other.timeouts.iter().flatten().max().copied().unwrap_or(0);
            other.table = table;
            other.timeouts.push(vec![longest + HEARTBEAT_US]);
        }
        other
    }

    /// The fragment of the question's address.
    #[must_use]
    pub fn to_fragment(&self) -> String {
        let escape = |sign| match sign {
            ' ' => "+".to_owned(),
            '>' | '[' | ']' | '{' | '}' => format!("%{:X}", u32::from(sign)),
            _ => sign.to_string(),
        };
        format!("timing={self}").chars().map(escape).collect()
    }

    /// The crashes that have a time, in their order.
    pub(super) fn schedule(&self) -> Vec<(Micros, NodeId)> {
        let mut all = Vec::from_iter(self.crashes.iter().map(|(node, us)| (*us, *node)));
        all.sort();
        all
    }

    /// The run at the last crash, or at time 0 if there is none.
    ///
    /// # Errors
    /// Real nodes cannot start from the table.
    pub fn run_through_crashes(&self) -> Result<Run, Wording> {
        let mut run = self.run()?;
        for (at_us, node) in self.schedule() {
            run.advance(at_us);
            run.act(Action::Crash { node })
                .map_err(|error| error.to_string())?;
        }
        Ok(run)
    }

    /// The run at time 0, whose crashes are left to the caller.
    pub(super) fn run(&self) -> Result<Run, Wording> {
        let load = load_order(&self.table).map_err(|error| error.wording().clone())?;
        let setup = Setup {
            nodes: self.table.nodes().last().map_or(1, NodeId::number),
            ..Setup::of_system(SystemKind::Raft)
        };
        let mut run = Run::new(setup, 1).map_err(|error| error.to_string())?;
        let mut act = |action| run.act(action).map_err(|error| error.to_string());
        // The links come first, because a leader sends as soon as it is loaded.
        for (from, to) in self.pairs() {
            let change = self.delay(from, to).map_or(LinkChange::Cut(true), |us| {
                LinkChange::Latency(Latency {
                    min_us: us,
                    max_us: us,
                    shape: LatencyShape::Even,
                })
            });
            act(Action::Link { from, to, change })?;
        }
        for node in self.table.nodes() {
            let change = DiskChange::Sync(DurationRange {
                min_us: 0,
                max_us: 0,
            });
            act(Action::Disk { node, change })?;
        }
        act(Order::Set(Setting::Heartbeat(self.heartbeat_us().try_into().ok())).action())?;
        act(load.action())?;
        for node in self.running() {
            let spans = match self.timeouts(node) {
                [] => &[UNUSED_TIMEOUT_US],
                given => given,
            };
            act(Order::Timeouts(spans.to_vec()).at(node))?;
        }
        Ok(run)
    }
}

/// The line that reads as this question. It never ends with a sign, which an address would lose.
impl fmt::Display for Timing {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let empty = |node| Row::new(Some(Vec::new())).with_down(self.is_down(node));
        let plain = Table::of_rows(self.table.nodes().map(empty).collect(), 1);
        let has_logs = plain.as_ref() != Ok(&self.table);
        if has_logs {
            write!(f, "logs {}; ", self.table)?;
        }
        let needs_names = self.timeouts.iter().any(Vec::is_empty);
        // The size of the cluster if the list were only for its running nodes.
        let larger = 2 * self.timeouts.len() - self.running().count();
        if !has_logs && !needs_names && !self.is_usual() && larger % 2 == 1 && larger <= MAX_ROWS {
            write!(f, "{} nodes; ", self.timeouts.len())?;
        }
        f.write_str("timeouts")?;
        for node in self.table.nodes() {
            match self.timeouts(node).first() {
                Some(first) if needs_names => write!(f, " {node}={}", ms(*first))?,
                Some(first) => write!(f, " {}", ms(*first))?,
                None => {}
            }
        }
        for node in self.table.nodes() {
            if let [_, later @ ..] = self.timeouts(node)
                && !later.is_empty()
            {
                write!(
                    f,
                    "; {node} then {}",
                    Vec::from_iter(later.iter().copied().map(ms)).join(" ")
                )?;
            }
            if self.is_down(node) && !has_logs {
                write!(f, "; {node} down")?;
            }
        }
        for (node, at_us) in &self.crashes {
            write!(f, "; {node} crashes at {}", ms(*at_us))?;
        }
        write!(f, "; delay {}", ms(self.delay_us))?;
        for (&(from, to), &delay) in &self.links {
            let value = delay.map_or_else(|| "cut".to_owned(), ms);
            if self.delay(to, from) != delay {
                write!(f, "; {from}>{to} {value}")?;
            } else if from < to {
                write!(f, "; {from}-{to} {value}")?;
            }
        }
        self.heartbeat_us
            .map_or(Ok(()), |us| write!(f, "; heartbeat {}", ms(us)))
    }
}
