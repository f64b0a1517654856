//! Starting, switching and deleting branches, and asking for their comparison or their hashes.

use std::iter::once;

use glassraft_base::shorten;
use glassraft_console::parse_actions;
use glassraft_run::{BranchId, MAX_BRANCHES, MAX_NAME_CHARS, ReplayTarget, RunLimit};
use glassraft_world::Action;

use crate::model::{CommandError, Notice};
use crate::session::cluster::time::branch_findings::Examination;
use crate::session::cluster::time::playback::replay_target;
use crate::words;

use super::work::Work;
use super::{Deferred, Player};

impl Player {
    /// Starts a branch at the shown moment, and does `deferred` there.
    pub(crate) fn fork(&mut self, deferred: Deferred) -> Result<(), CommandError> {
        self.fork_at(self.playback.frame().events, deferred)
    }

    /// Starts a branch after this many events. In a task, it starts no earlier than the student takes over, and
    /// replaces the oldest attempt if there are too many.
    pub(crate) fn fork_at(&mut self, events: u64, deferred: Deferred) -> Result<(), CommandError> {
        let first = self.guidance.task_start.map(|start| start.events);
        let ids: Vec<BranchId> = self.branches.list().map(|branch| branch.id).collect();
        if first.is_some()
            && ids.len() == MAX_BRANCHES
            && let Some(oldest) = ids.into_iter().find(|id| *id != self.branch())
        {
            self.branches.delete(oldest)?;
        }
        let target = replay_target(events.max(first.unwrap_or(0)));
        self.check_room_to_fork(target)?;
        self.branches.fork(target, None)?;
        self.start_work(Work::ActivateBranch(deferred))
    }

    /// Starts a branch with this name, and waits until it is active. It leaves no notice, for a caller with its own way back.
    pub(crate) fn fork_silently(
        &mut self,
        target: ReplayTarget,
        name: &str,
    ) -> Result<(), CommandError> {
        self.check_room_to_fork(target)?;
        self.branches.fork(target, None)?;
        self.start_work(Work::ActivateBranch(Deferred::Nothing))?;
        self.finish_opening()?;
        self.announce_branch(&[], name);
        self.notice = None;
        Ok(())
    }

    /// Whether an action at the shown moment needs a new branch: in the past, in a lesson, and beside a cluster that is followed.
    pub(crate) fn needs_branch(&self) -> bool {
        !self.playback.is_live() || self.script().is_some() || self.follows()
    }

    /// Names the new branch after the action or the line that has started it, and tells the user.
    pub(crate) fn announce_branch(&mut self, actions: &[Action], line: &str) {
        let typed = parse_actions(self.run(), line).unwrap_or_default();
        let first = actions.first().or(typed.first());
        let action_name =
            first.map_or_else(|| line.replace('\n', "; "), words::playback::action_name);
        let name = shorten(&action_name, MAX_NAME_CHARS - " (99)".len() - 1);
        let numbered = (2..=MAX_BRANCHES).map(|number| format!("{name} ({number})"));
        for candidate in once(name.clone()).chain(numbered) {
            if self.branches.rename(self.branch(), &candidate).is_ok() {
                break;
            }
        }
        // The panels of lessons and tasks have their own way back.
        if self.guidance.is_open() {
            return;
        }
        let branch = self.branches.get(self.branch());
        let parent = branch
            .as_ref()
            .and_then(|branch| self.branches.get(branch.parent?));
        if let (Some(branch), Some(parent)) = (branch, parent) {
            self.notice = Some(Notice::BranchStarted {
                name: branch.name,
                only_watches: self.only_watches(parent.id),
                parent: (parent.id, parent.name),
            });
        }
    }

    /// Shows the newest moment of another branch.
    pub(crate) fn switch_branch(&mut self, branch: BranchId) -> Result<(), CommandError> {
        self.branches.switch(branch)?;
        self.start_work(Work::ActivateBranch(Deferred::Nothing))
    }

    /// Shows a branch after this many events.
    pub(crate) fn show_branch_at(
        &mut self,
        branch: BranchId,
        events: u64,
    ) -> Result<(), CommandError> {
        if branch == self.branch() {
            return self.go_to(events);
        }
        self.branches.switch(branch)?;
        self.start_work(Work::ActivateBranch(Deferred::GoTo(events)))
    }

    /// Deletes a branch. The last deleted one can be restored.
    pub(crate) fn delete_branch(&mut self, branch: BranchId) -> Result<(), CommandError> {
        self.check_unused(branch)?;
        self.findings.delete_branch(&mut self.branches, branch)?;
        self.measure_room();
        Ok(())
    }

    /// Fails if a lesson or a live cluster needs a branch.
    pub(super) fn check_unused(&self, branch: BranchId) -> Result<(), CommandError> {
        if self.guidance.script_on(branch).is_some() {
            let reason = "a lesson is playing on this branch, so leave the lesson first";
            return Err(CommandError::Line(reason.to_owned()));
        }
        if self
            .followed
            .is_some_and(|followed| followed.branch == branch)
        {
            let reason = "this branch is following the live cluster";
            return Err(CommandError::Line(reason.to_owned()));
        }
        Ok(())
    }

    /// Restores the branch that was deleted last.
    pub(crate) fn undelete_branch(&mut self) -> Result<(), CommandError> {
        if let Some(deleted) = self.findings.deleted() {
            // Making room would replace the very branch that is to be restored, so that is not offered.
            if !self.fits_in_file(deleted.actions()) {
                return Err(CommandError::Limit(RunLimit::Size));
            }
        }
        self.findings.undelete_branch(&mut self.branches)?;
        self.measure_room();
        Ok(())
    }

    /// Computes the trace hash of every branch.
    pub(crate) fn hash_branches(&mut self) -> Result<(), CommandError> {
        self.finish_step();
        self.start_work(Work::Examine(Examination::of_hashes(&self.branches)))
    }

    /// Finds the first event that differs in two branches.
    pub(crate) fn compare_branches(&mut self, pair: [BranchId; 2]) -> Result<(), CommandError> {
        self.start_work(Work::Examine(Examination::of_pair(&self.branches, pair)?))
    }
}
