//! The repairs that a forecast tries.

use glassraft_base::NodeId;
use glassraft_run::{Frame, Run};
use glassraft_world::Action;

use crate::obstacle::{Obstacle, all_obstacles};
use crate::question::Moment;

/// If more links than this have faults, they are only repaired together.
const MAX_SINGLE_LINKS: usize = 3;

/// The ordinary actions that remove some obstacles.
#[derive(Clone, Debug, PartialEq)]
pub struct Repair {
    pub kind: RepairKind,
    actions: Vec<Action>,
}

/// What a repair does.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RepairKind {
    /// All cut links are healed, because some of them make a partition.
    Heal,
    /// The link between two nodes gets its usual settings, in both directions.
    Link(NodeId, NodeId),
    /// All links get their usual settings.
    Links,
    /// All messages that the user holds are released.
    Release,
    /// The node's disk gets room and its usual speed.
    Disk(NodeId),
    /// The node gets its usual clock and election timeouts.
    Timing(NodeId),
    /// A node that is down starts again.
    Restart(NodeId),
    /// A paused node goes on.
    Resume(NodeId),
    /// A member that has been added starts for the first time.
    Start(NodeId),
    /// This leader appends an entry of its term.
    Append(NodeId),
    /// The paused client goes on.
    Client,
}

impl Repair {
    pub(crate) fn is_possible_in(&self, run: &Run) -> bool {
        self.actions.iter().all(|action| run.check(action).is_ok())
    }
}

/// The actions of some repairs. A node starts last, so that it finds its disk and its links in order.
pub(crate) fn actions(repairs: &[Repair]) -> Vec<Action> {
    let mut all = Vec::from_iter(repairs.iter().flat_map(|own| own.actions.clone()));
    all.sort_by_key(|action| matches!(action, Action::Restart { .. } | Action::Resume { .. }));
    all
}

/// A repair for each obstacle in the cluster, beginning with the lasting ones of those that an answer has `mentioned`.
pub(crate) fn possible(
    moment: Moment<'_>,
    mentioned: impl Iterator<Item = Obstacle>,
) -> Vec<Repair> {
    let mut obstacles = Vec::from_iter(mentioned);
    obstacles.sort_by_key(|obstacle| !obstacle.is_lasting());
    obstacles.extend(all_obstacles(moment));
    let kinds = obstacles
        .iter()
        .filter_map(|obstacle| Some((kind_of(moment.frame, *obstacle)?, *obstacle)));
    let repairs = gathered(moment, kinds.clone());
    let is_link = |kind| matches!(kind, RepairKind::Link(..));
    if repairs.iter().filter(|own| is_link(own.kind)).count() <= MAX_SINGLE_LINKS {
        return repairs;
    }
    let merge = |kind| {
        if is_link(kind) {
            RepairKind::Links
        } else {
            kind
        }
    };
    gathered(
        moment,
        kinds.map(|(kind, obstacle)| (merge(kind), obstacle)),
    )
}

/// One repair for all obstacles of a kind.
fn gathered(
    moment: Moment<'_>,
    obstacles: impl Iterator<Item = (RepairKind, Obstacle)>,
) -> Vec<Repair> {
    let mut repairs: Vec<Repair> = Vec::new();
    for (kind, obstacle) in obstacles {
        let needed = match kind {
            RepairKind::Heal => vec![Action::Heal],
            _ => obstacle.remedy(moment),
        };
        match repairs.iter_mut().find(|own| own.kind == kind) {
            Some(own) if needed.iter().all(|action| own.actions.contains(action)) => {}
            Some(own) => own.actions.extend(needed),
            None => repairs.push(Repair {
                kind,
                actions: needed,
            }),
        }
    }
    repairs
}

fn kind_of(frame: &Frame, obstacle: Obstacle) -> Option<RepairKind> {
    Some(match obstacle {
        Obstacle::Removed(_) => return None,
        Obstacle::Cut { from, to, .. } if are_partitioned(frame, from, to) => RepairKind::Heal,
        Obstacle::Cut { from, to, .. }
        | Obstacle::Lossy { from, to, .. }
        | Obstacle::SlowLink { from, to } => RepairKind::Link(from.min(to), from.max(to)),
        Obstacle::Held { .. } => RepairKind::Release,
        Obstacle::FullDisk(node) | Obstacle::SlowDisk(node) => RepairKind::Disk(node),
        Obstacle::FastClock(node) | Obstacle::SlowClock(node) | Obstacle::ChangedTimeout(node) => {
            RepairKind::Timing(node)
        }
        Obstacle::Down(node) => RepairKind::Restart(node),
        Obstacle::Paused(node) => RepairKind::Resume(node),
        Obstacle::NeverStarted(node) => RepairKind::Start(node),
        Obstacle::NoOwnEntry(node) => RepairKind::Append(node),
        Obstacle::PausedClient(_) => RepairKind::Client,
    })
}

/// Whether two nodes are cut off from each other in both directions, and no third node is connected to both.
fn are_partitioned(frame: &Frame, one: NodeId, other: NodeId) -> bool {
    let are_apart = |a, b| frame.links.get(a, b).cut && frame.links.get(b, a).cut;
    let mut nodes = frame.nodes.iter();
    nodes.all(|third| are_apart(one, third.node) || are_apart(third.node, other))
}
