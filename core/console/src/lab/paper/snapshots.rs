//! `snapshot`, and the crash between the two writes of a snapshot (§7).

use glassraft_base::stdio::{CommandOutput, OutputLine};
use glassraft_base::{Micros, NodeId};
use glassraft_run::{NodeState, Run};
use glassraft_world::orders::Order;
use glassraft_world::{Action, EventId, EventKind, NodeEvent};

use super::exchange::MAX_SILENCE_US;
use super::state::holdings;
use crate::context::{CommandContext, Process};
use crate::lab::arguments::Arguments;
use crate::lab::command::{LabCommand, LabResult};
use crate::lab::nodes::{is_unpaused, is_up};
use crate::notation;

/// The word after the nodes of `kill` that puts off their crash.
pub(crate) const BETWEEN_WRITES: &str = "between-writes";

/// `snapshot NODES [through INDEX] [crash]`.
pub(crate) fn snapshot(args: &mut Arguments<'_>) -> LabResult {
    let nodes = args.nodes(|node| is_unpaused(node) && node.applied > node.snapshot_index)?;
    let mut through = None;
    let mut crash = None;
    while !args.is_empty() {
        if args.take("through") {
            through = Some(args.number("an index")?);
        } else if args.take("crash") {
            crash = Some(Order::CrashInSnapshot);
        } else {
            return Err(args.expected("a node, `through' or `crash'"));
        }
    }
    let orders: Vec<Order> = crash
        .into_iter()
        .chain([Order::Snapshot(through)])
        .collect();
    let actions = nodes
        .iter()
        .flat_map(|node| orders.iter().map(|order| order.at(*node)));
    Ok(LabCommand::Snapshots(actions.collect()))
}

/// `kill NODES between-writes`.
pub(crate) fn kill_between_writes(args: &mut Arguments<'_>) -> LabResult {
    let nodes = args.nodes(is_up)?;
    args.take(BETWEEN_WRITES);
    args.end()?;
    Ok(LabCommand::Act {
        actions: nodes
            .iter()
            .map(|node| Order::CrashInSnapshot.at(*node))
            .collect(),
        message: format!(
            "{} will crash between saving the next snapshot and shortening the log",
            notation::nodes(&nodes)
        ),
    })
}

/// Waits for the disks of nodes that have taken a snapshot.
#[derive(Debug)]
pub(super) struct Saving {
    nodes: Vec<NodeId>,
    unsynced: Vec<NodeId>,
    next_event: EventId,
    deadline: Micros,
}

impl Saving {
    /// Begins to watch a run in which these actions are about to be applied.
    pub(super) fn new(run: &Run, actions: &[Action]) -> Self {
        let mut nodes: Vec<NodeId> = actions.iter().map(Action::node).collect();
        nodes.dedup();
        Self {
            unsynced: nodes.clone(),
            nodes,
            next_event: EventId(run.trace().len()),
            deadline: run.now() + MAX_SILENCE_US,
        }
    }
}

impl Process for Saving {
    fn poll(
        &mut self,
        context: &mut CommandContext<'_>,
        _: &mut Vec<OutputLine>,
    ) -> Option<CommandOutput> {
        let run = &*context.run;
        for (id, event) in run.trace().since(self.next_event) {
            self.next_event = EventId(id.0 + 1);
            if let EventKind::Node {
                node,
                event: NodeEvent::Synced { .. } | NodeEvent::Crashed(_),
            } = &event.kind
            {
                self.unsynced.retain(|other| other != node);
            }
        }
        if !self.unsynced.is_empty() && run.now() < self.deadline {
            return None;
        }
        let lines = self.nodes.iter().filter_map(|node| {
            let own = run.frame().node(*node)?;
            let fate = if own.state == NodeState::Down {
                " is down, and its disk"
            } else {
                ""
            };
            Some(format!("{node}{fate} has {}\n", holdings(own)))
        });
        Some(CommandOutput::success(&lines.collect::<String>()))
    }

    fn next_deadline(&self) -> Option<Micros> {
        Some(self.deadline)
    }

    fn advances_time(&self) -> bool {
        true
    }
}
