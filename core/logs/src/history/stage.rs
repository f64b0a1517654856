//! A history while it is being played, and the steps from which all of them are made.

use super::cluster::Cluster;
use super::tree::Tree;
use crate::history_step::HistoryStep;
use crate::rank::shared;
use crate::state::State;
use crate::table::node;

#[derive(Clone)]
pub(super) struct Performance<'a> {
    pub state: &'a State<'a>,
    pub tree: &'a Tree<'a>,
    pub cluster: Cluster,
    pub history_steps: Vec<HistoryStep>,
    /// Whether followers get entries before they must, because a later leader may have compacted them.
    pub is_eager: bool,
}

impl Performance<'_> {
    pub(super) fn act(&mut self, history_step: HistoryStep) -> Option<()> {
        self.cluster.play(&history_step)?;
        self.history_steps.push(history_step);
        Some(())
    }

    pub(super) fn log(&self, row: usize) -> &[u64] {
        &self.cluster.nodes[row].log
    }

    pub(super) fn commit(&self, row: usize) -> usize {
        self.cluster.nodes[row].commit
    }

    /// Takes some steps, and rolls them back if they fail or `fits` rejects the result. Returns whether they were kept.
    pub(super) fn tries(
        &mut self,
        steps: impl FnOnce(&mut Self) -> Option<()>,
        fits: impl FnOnce(&Self) -> bool,
    ) -> bool {
        let cluster = self.cluster.clone();
        let count = self.history_steps.len();
        let is_kept = steps(self).is_some() && fits(self);
        if !is_kept {
            self.cluster = cluster;
            self.history_steps.truncate(count);
        }
        is_kept
    }

    pub(super) fn send(
        &mut self,
        leader: usize,
        row: usize,
        through: usize,
        is_answered: bool,
    ) -> Option<()> {
        if !is_answered
            && self.cluster.previous_index(leader, row) > shared(self.log(leader), self.log(row))
        {
            self.send(leader, row, 0, true)?;
        }
        self.act(HistoryStep::Replicate {
            leader: node(leader),
            to: node(row),
            through,
            is_answered,
        })
    }

    /// Takes the snapshot that the table shows, if the node is ready for it.
    pub(super) fn compact(&mut self, row: usize) -> Option<()> {
        let own = &self.cluster.nodes[row];
        let index = self.state.snapshot(row);
        if own.snapshot < index && index <= own.applied {
            self.act(HistoryStep::Snapshot(node(row), index))?;
        }
        Some(())
    }

    pub(super) fn restart(&mut self, row: usize) -> Option<()> {
        self.compact(row)?;
        self.act(HistoryStep::Restart(node(row)))
    }

    /// Lets a leader append entries and configurations until it has a log.
    pub(super) fn append(&mut self, leader: usize, log: &[u64]) -> Option<()> {
        let changes = self
            .state
            .membership
            .entries(log)
            .into_iter()
            .map(|(index, new)| (index - 1, Some(new)));
        for (length, change) in changes.chain([(log.len(), None)]) {
            let Some(count) = length.checked_sub(self.log(leader).len()) else {
                continue;
            };
            if count > 0 {
                self.act(HistoryStep::Append {
                    leader: node(leader),
                    count,
                })?;
            }
            if let Some(new) = change {
                self.act(self.cluster.configuring(leader, new))?;
            }
        }
        Some(())
    }
}
