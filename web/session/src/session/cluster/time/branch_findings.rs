//! What checking, hashing and comparing have found out about the branches of a run.

use std::rc::Rc;

use glassraft_console::Console;
use glassraft_run::{BranchError, BranchId, Branches, DeletedBranch, Run};

use super::branch_comparison::{BranchComparison, BranchDivergence, BranchFindings};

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

    /// Records the trace hash of a branch with this many events, in place of an earlier one.
    pub(crate) fn record_hash(&mut self, branch: BranchId, events: u64, hash: String) {
        let hashes = &mut Rc::make_mut(&mut self.of_branches).hashes;
        hashes.retain(|(hashed, ..)| *hashed != branch);
        hashes.push((branch, events, hash));
    }

    pub(crate) fn record_comparison(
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
