//! The outcome of a question, and what would change if a tie were broken the other way.

use glassraft_base::{Micros, NodeId, Wording};

use super::ending::End;
use super::observation::Observation;
use super::question::{PRECISION_US, Timing};
use super::step::{Flight, Reign, Step, Tie};

/// The maximum number of elections that are observed.
const MAX_ELECTIONS: usize = 200;

/// The maximum number of ties that are broken the other way, each in a run of its own.
const MAX_TRIED_TIES: usize = 4;

/// The maximum number of elections in a run that breaks a tie, so that its added microseconds stay below the precision.
const MAX_TRIED_ELECTIONS: usize = 20;

/// What real nodes do with the numbers of a question.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Outcome {
    /// The leaders, in the order of their victories.
    pub reigns: Vec<Reign>,
    /// What follows the observed time.
    pub end: End,
    /// Where the run has chosen an order that the question leaves open.
    pub ties: Vec<Tie>,
    /// A node whose crash ties with something else, and the victory that follows if the crash comes first.
    pub crash_tie: Option<(NodeId, Option<Reign>)>,
    /// What the nodes do, in its order.
    pub steps: Vec<Step>,
    /// The messages for a diagram.
    pub flights: Vec<Flight>,
    /// The end of the observed time.
    pub until_us: Micros,
}

impl Outcome {
    /// Runs the nodes.
    ///
    /// # Errors
    /// Real nodes cannot start from the question's table.
    pub fn of(timing: &Timing) -> Result<Self, Wording> {
        let (mut observation, end) = Observation::run(timing, MAX_ELECTIONS)?;
        if matches!(end, End::NoMajority | End::TooSlow)
            && observation.reigns.is_empty()
            && timing.crashes.is_empty()
        {
            observation.ties.clear();
        }
        let victory = |reign: &Reign| (reign.node, reign.term, reign.from_us / PRECISION_US);
        for tie in observation.ties.iter_mut().take(MAX_TRIED_TIES) {
            let Ok((other, _)) = Observation::run(&reversed(timing, tie), MAX_TRIED_ELECTIONS)
            else {
                continue;
            };
            // If leaders keep changing, the other run may merely have been observed for longer.
            let is_known = |reign: &Reign| {
                matches!(end, End::Stable | End::Shielded)
                    || observation.reigns.is_empty()
                    || reign.from_us <= observation.now
            };
            let is_new = |reign: &Reign| {
                is_known(reign)
                    && observation
                        .reigns
                        .iter()
                        .all(|own| victory(own) != victory(reign))
            };
            tie.otherwise = other.reigns.into_iter().find(is_new).map(|reign| Reign {
                from_us: reign.from_us - reign.from_us % PRECISION_US,
                until_us: None,
                ..reign
            });
        }
        let crash_tie = timing.crashes.keys().find_map(|&node| {
            let (other, _) =
                Observation::run(&crashed_sooner(timing, node)?, MAX_ELECTIONS).ok()?;
            let [own, others] = [&observation, &other]
                .map(|run| Vec::from_iter(run.reigns.iter().filter(|reign| reign.from_us > 0)));
            let parting = (0..own.len().max(others.len())).find(|at| {
                own.get(*at).copied().map(victory) != others.get(*at).copied().map(victory)
            })?;
            Some((node, others.get(parting).map(|reign| **reign)))
        });
        Ok(Self {
            crash_tie,
            reigns: observation.reigns,
            end,
            ties: observation.ties,
            steps: observation.steps,
            flights: observation.flights,
            until_us: observation.now,
        })
    }
}

/// The question in which the timer or the sender that won a tie is slower by a microsecond.
fn reversed(timing: &Timing, tie: &Tie) -> Timing {
    let mut other = timing.clone();
    other.heartbeat_us = Some(timing.heartbeat_us());
    if let Some(from) = tie.first {
        for to in timing.running() {
            other
                .links
                .insert((from, to), timing.delay(from, to).map(|us| us + 1));
        }
    } else {
        for timeout in &mut other.timeouts[tie.node.index()] {
            *timeout += 1;
        }
    }
    other
}

/// The question in which a node crashes before all else that happens at that time.
fn crashed_sooner(timing: &Timing, node: NodeId) -> Option<Timing> {
    let mut other = timing.clone();
    if let Some(at_us) = other.crashes.remove(&node)?.checked_sub(1) {
        other.crashes.insert(node, at_us);
    } else {
        other.table = timing
            .table
            .with_row(node, timing.table.row(node)?.clone().with_down(true))
            .ok()?;
    }
    Some(other)
}
