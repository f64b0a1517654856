//! What checking, hashing and comparing have found out about the branches of a run.

use std::rc::Rc;

use glassraft_console::Console;
use glassraft_explanation::narration::{Narrator, describe};
use glassraft_run::{
    BranchError, BranchId, Branches, ComparisonProgress, DeletedBranch, DivergedRun, Divergence,
    Replay, Run, RunComparison, compare_nodes, text,
};

use crate::model::CommandError;

use super::branch_comparison::{
    BranchComparison, BranchDivergence, BranchFindings, BranchTimelines,
};

/// Hashing or comparing that is under way.
pub(crate) enum Examination {
    Hashes {
        /// The branches that have yet to be hashed, of which the last comes first.
        remaining: Vec<BranchId>,
        /// The replay of that last one, once it has begun.
        replay: Option<Box<Replay>>,
    },
    Pair {
        pair: [BranchId; 2],
        comparison: Box<RunComparison>,
        /// The first difference, once it is found. What remains then is to run both branches to their ends.
        difference: Option<Box<Divergence>>,
    },
}

impl Examination {
    /// The hashing of all branches, beginning with the active one.
    pub(crate) fn of_hashes(branches: &Branches) -> Self {
        let others = branches
            .list()
            .map(|branch| branch.id)
            .filter(|id| *id != branches.active());
        Self::Hashes {
            remaining: others.chain([branches.active()]).collect(),
            replay: None,
        }
    }

    pub(crate) fn of_pair(branches: &Branches, pair: [BranchId; 2]) -> Result<Self, BranchError> {
        Ok(Self::Pair {
            pair,
            comparison: Box::new(branches.compare(pair[0], pair[1])?),
            difference: None,
        })
    }
}

/// The findings about one run. Branches are deleted through them, so that no comparison outlives one of its branches.
#[derive(Default)]
pub(crate) struct Findings {
    /// What the app shows. It has the name of `deleted`, and at most one hash for each branch.
    of_branches: Rc<BranchFindings>,
    /// The branch that was deleted last, which can be restored.
    deleted: Option<DeletedBranch>,
    has_unchecked_events: bool,
}

impl Findings {
    pub(crate) fn of_branches(&self) -> &Rc<BranchFindings> {
        &self.of_branches
    }

    /// Lets the console's observer check the promises up to the newest event of a run.
    pub(crate) fn check(&mut self, console: &mut Console, run: &Run) {
        self.has_unchecked_events = console.observe(run).is_err();
    }

    /// Whether some events left the record before they were checked.
    pub(crate) fn has_unchecked_events(&self) -> bool {
        self.has_unchecked_events
    }

    /// Goes on with an examination until `over_budget` returns `true`. Returns whether it has ended and its result is recorded.
    pub(crate) fn examine(
        &mut self,
        examination: &mut Examination,
        branches: &Branches,
        mut over_budget: impl FnMut() -> bool,
    ) -> Result<bool, CommandError> {
        match examination {
            Examination::Hashes { remaining, replay } => {
                while let Some(&branch) = remaining.last() {
                    let events = branches.get(branch).map(|known| known.head.events);
                    if events.is_none_or(|count| self.of_branches.hash(branch, count).is_none()) {
                        let mut hashing = match replay.take() {
                            Some(begun) => begun,
                            None => Box::new(branches.replay(branch)?.with_hash()),
                        };
                        if !hashing
                            .advance(&mut over_budget)
                            .map_err(CommandError::Run)?
                            .done
                        {
                            *replay = Some(hashing);
                            return Ok(false);
                        }
                        if let Some(hash) = hashing.hash() {
                            self.record_hash(branch, hash.events(), hash.to_string());
                        }
                    }
                    remaining.pop();
                }
            }
            Examination::Pair {
                pair,
                comparison,
                difference,
            } => {
                if difference.is_none() {
                    match comparison
                        .advance(&mut over_budget)
                        .map_err(CommandError::Run)?
                    {
                        ComparisonProgress::Comparing { .. } => return Ok(false),
                        ComparisonProgress::Differs(found) => *difference = Some(found),
                        ComparisonProgress::Same { events } => {
                            self.record_comparison(*pair, events, None);
                        }
                    }
                }
                if let Some(found) = difference {
                    if !comparison.finish(over_budget).map_err(CommandError::Run)? {
                        return Ok(false);
                    }
                    self.record_comparison(
                        *pair,
                        found.event.0,
                        Some(divergence(found, comparison)),
                    );
                }
            }
        }
        Ok(true)
    }

    /// Records the trace hash of a branch with this many events, in place of an earlier one.
    fn record_hash(&mut self, branch: BranchId, events: u64, hash: String) {
        let hashes = &mut Rc::make_mut(&mut self.of_branches).hashes;
        hashes.retain(|(hashed, ..)| *hashed != branch);
        hashes.push((branch, events, hash));
    }

    fn record_comparison(
        &mut self,
        pair: [BranchId; 2],
        common_events: u64,
        difference: Option<BranchDivergence>,
    ) {
        let comparison = BranchComparison {
            pair,
            common_events,
            difference,
        };
        Rc::make_mut(&mut self.of_branches).comparison = Some(Rc::new(comparison));
    }

    /// Deletes a branch and its comparison, and keeps the branch in place of the one that was deleted before.
    pub(crate) fn delete_branch(
        &mut self,
        branches: &mut Branches,
        branch: BranchId,
    ) -> Result<(), BranchError> {
        let deleted = branches.delete(branch)?;
        let shown = Rc::make_mut(&mut self.of_branches);
        shown.deleted = Some(deleted.branch().name.clone());
        shown
            .comparison
            .take_if(|comparison| comparison.pair.contains(&branch));
        self.deleted = Some(deleted);
        Ok(())
    }

    /// The branch that was deleted last, while it can be restored.
    pub(crate) fn deleted(&self) -> Option<&DeletedBranch> {
        self.deleted.as_ref()
    }

    /// Restores the branch that was deleted last. If that fails, the branch is still kept.
    pub(crate) fn undelete_branch(&mut self, branches: &mut Branches) -> Result<(), BranchError> {
        if let Some(deleted) = self.deleted.clone() {
            branches.restore(deleted)?;
            self.deleted = None;
            Rc::make_mut(&mut self.of_branches).deleted = None;
        }
        Ok(())
    }
}

/// What the app shows of a difference, once the comparison has run both branches to their ends.
fn divergence(difference: &Divergence, comparison: &RunComparison) -> BranchDivergence {
    let [first, second] = comparison.runs();
    let [one, other] = &difference.sides;
    let before = &difference.before;
    let narrate = |side: &DivergedRun| {
        Narrator::at(before)
            .narrate(&side.event, before, &side.frame)
            .unwrap_or_else(|| describe(&side.event))
    };
    BranchDivergence {
        lines: [one, other].map(|side| text::line(difference.event, &side.event)),
        sentences: [one, other].map(narrate),
        at_end: compare_nodes(first.frame(), second.frame()),
        timelines: BranchTimelines::of(one.event.at, [first, second]),
    }
}
