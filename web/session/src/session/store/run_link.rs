//! The link to the open run, which the store keeps because it is costly to make.

use glassraft_run::BranchId;

/// The link to a run, with what tells whether it is still up to date.
pub(super) struct RunLink {
    pub(super) branch: BranchId,
    pub(super) actions: usize,
    pub(super) rewrites: u64,
    /// The fragment of the link; `None` if the run has too many actions for one.
    pub(super) fragment: Option<String>,
}
