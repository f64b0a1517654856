//! What the app shows of branches that were compared or hashed.

use std::rc::Rc;

use glassraft_base::{Micros, NodeId, Role};
use glassraft_explanation::narration::Caption;
use glassraft_run::{BranchId, NodeComparison, NodeState, Run, TimelineSpan};

/// The results of comparing and hashing branches.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct BranchFindings {
    /// Trace hashes, each with its number of events.
    pub(crate) hashes: Vec<(BranchId, u64, String)>,
    pub comparison: Option<Rc<BranchComparison>>,
    /// The name of the deleted branch that can be restored.
    pub deleted: Option<String>,
}

impl BranchFindings {
    /// The trace hash of a branch with this many events.
    pub fn hash(&self, branch: BranchId, events: u64) -> Option<&str> {
        let mut hashes = self.hashes.iter();
        let found = hashes.find(|(of, count, _)| (*of, *count) == (branch, events));
        found.map(|(_, _, hash)| hash.as_str())
    }
}

/// Two branches side by side.
#[derive(Clone, Debug, PartialEq)]
pub struct BranchComparison {
    pub pair: [BranchId; 2],
    /// The number of events at the start that are the same.
    pub common_events: u64,
    /// The first difference; `None` if one branch is a part of the other.
    pub difference: Option<BranchDivergence>,
}

/// The first difference of two branches.
#[derive(Clone, Debug, PartialEq)]
pub struct BranchDivergence {
    /// The first different event, as lines of the trace.
    pub lines: [String; 2],
    pub sentences: [Caption; 2],
    /// The nodes at the ends of the branches.
    pub at_end: Vec<NodeComparison>,
    pub timelines: BranchTimelines,
}

/// The timelines of two branches from shortly before their first difference on.
#[derive(Clone, Debug, PartialEq)]
pub struct BranchTimelines {
    pub from: Micros,
    pub to: Micros,
    pub lanes: Vec<DifferentLane>,
    /// How long each branch was without a leader, in µs.
    pub leaderless: [Micros; 2],
}

/// A node whose states differ in two branches.
#[derive(Clone, Debug, PartialEq)]
pub struct DifferentLane {
    pub node: NodeId,
    pub spans: [Vec<TimelineSpan>; 2],
}

impl BranchTimelines {
    /// Compares the timelines of two runs that first differ at the time `at`.
    pub(crate) fn of(at: Micros, runs: [&Run; 2]) -> Self {
        let to = runs[0].now().max(runs[1].now());
        let from = at.saturating_sub((to - at) / 8);
        let spans = |run: &Run, lane: usize| -> Vec<TimelineSpan> {
            let Some(all) = run.timeline().spans.get(lane) else {
                return Vec::new();
            };
            let first = all.partition_point(|span| span.since <= from);
            all.range(first.saturating_sub(1)..).copied().collect()
        };
        let count = runs.map(|run| run.timeline().spans.len());
        let nodes = (0_u8..).zip(0..count[0].max(count[1]));
        let lanes = nodes.filter_map(|(number, lane)| {
            let spans = runs.map(|run| spans(run, lane));
            let node = NodeId::new(number + 1)?;
            (spans[0] != spans[1]).then_some(DifferentLane { node, spans })
        });
        Self {
            from,
            to,
            lanes: lanes.collect(),
            leaderless: runs.map(|run| leaderless(run, at)),
        }
    }
}

/// How long a run was without a leader after a time.
fn leaderless(run: &Run, after: Micros) -> Micros {
    let lanes = &run.timeline().spans;
    let starts = lanes.iter().flatten().map(|span| span.since);
    let mut changes: Vec<Micros> = starts.filter(|since| *since > after).collect();
    changes.extend([after, run.now()]);
    changes.sort();
    let leads_at = |time: Micros| {
        lanes.iter().any(|lane| {
            let count = lane.partition_point(|span| span.since <= time);
            let span = count.checked_sub(1).and_then(|index| lane.get(index));
            span.is_some_and(|span| span.state == NodeState::Up(Role::Leader))
        })
    };
    let periods = changes.windows(2);
    let empty = periods.filter(|period| !leads_at(period[0]));
    empty.map(|period| period[1] - period[0]).sum()
}
