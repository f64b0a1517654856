//! Branches: starting, switching, comparing and hashing them.

use std::iter::once;

use glassraft_base::shorten;
use glassraft_console::parse_actions;
use glassraft_explanation::narration::{Narrator, describe};
use glassraft_run::{
    BranchId, ComparisonProgress, DivergedRun, MAX_BRANCHES, MAX_NAME_CHARS, compare_nodes, text,
};
use glassraft_world::Action;

use crate::model::{CommandError, Notice};
use crate::session::shared::work::{ComparisonWork, Deferred, HashWork, Work};
use crate::session::state::Session;
use crate::words;

use super::branch_comparison::{BranchDivergence, BranchTimelines};

use super::playback::replay_target;

impl Session {
    /// Starts a branch at the shown moment, and does `deferred` there.
    pub(crate) fn fork(&mut self, deferred: Deferred) -> Result<(), CommandError> {
        self.fork_at(self.playback.frame().events, deferred)
    }

    /// Starts a branch after this many events. In a task, it starts no earlier than the student takes over, and
    /// replaces the oldest attempt if there are too many.
    pub(crate) fn fork_at(&mut self, events: u64, deferred: Deferred) -> Result<(), CommandError> {
        let first = self.guidance().task_start;
        let ids: Vec<BranchId> = self.branches.list().map(|branch| branch.id).collect();
        if first.is_some()
            && ids.len() == MAX_BRANCHES
            && let Some(oldest) = ids.into_iter().find(|id| *id != self.branch())
        {
            self.branches.delete(oldest)?;
        }
        let target = replay_target(events.max(first.unwrap_or(0)));
        self.branches.fork(target, None)?;
        self.start_work(Work::ActivateBranch(deferred))
    }

    /// Whether an action at the shown moment needs a new branch: in the past, in a lesson, and beside a cluster that is followed.
    pub(crate) fn needs_branch(&self) -> bool {
        !self.playback.is_live() || self.guidance().is_scripted() || self.follows()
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
        if self.guidance().is_open() {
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
        if self.guidance().lesson_branch == Some(branch) {
            let reason = "a lesson is playing on this branch, so leave the lesson first";
            return Err(CommandError::Line(reason.to_owned()));
        }
        if self
            .remote
            .as_ref()
            .is_some_and(|remote| remote.branch == branch)
        {
            let reason = "this branch is following the live cluster";
            return Err(CommandError::Line(reason.to_owned()));
        }
        Ok(self.findings.delete_branch(&mut self.branches, branch)?)
    }

    /// Restores the branch that was deleted last.
    pub(crate) fn undelete_branch(&mut self) -> Result<(), CommandError> {
        Ok(self.findings.undelete_branch(&mut self.branches)?)
    }

    /// Computes the trace hash of every branch, that of the active one first.
    pub(crate) fn hash_branches(&mut self) -> Result<(), CommandError> {
        self.finish_step();
        let active = self.branch();
        let branches = self.branches.list().map(|branch| branch.id);
        let mut remaining: Vec<BranchId> = branches.filter(|id| *id != active).collect();
        remaining.push(active);
        self.hash_next(remaining)
    }

    /// Starts to hash the last of these branches whose hash is unknown.
    fn hash_next(&mut self, mut remaining: Vec<BranchId>) -> Result<(), CommandError> {
        while let Some(branch) = remaining.pop() {
            let events = self.branches.get(branch).map(|branch| branch.head.events);
            let known = self.findings.of_branches();
            if events.is_some_and(|events| known.hash(branch, events).is_some()) {
                continue;
            }
            let work = HashWork {
                branch,
                replay: self.branches.replay(branch)?.with_hash(),
                remaining,
            };
            return self.start_work(Work::Hash(Box::new(work)));
        }
        Ok(())
    }

    pub(crate) fn continue_hashing(
        &mut self,
        mut work: Box<HashWork>,
        over_budget: impl FnMut() -> bool,
    ) -> Result<(), CommandError> {
        let progress = work.replay.advance(over_budget);
        if !progress.map_err(CommandError::Run)?.done {
            self.work = Some(Work::Hash(work));
            return Ok(());
        }
        if let Some(hash) = work.replay.hash() {
            self.findings
                .record_hash(work.branch, hash.events(), hash.to_string());
        }
        self.hash_next(work.remaining)
    }

    /// Finds the first event that differs in two branches.
    pub(crate) fn compare_branches(&mut self, pair: [BranchId; 2]) -> Result<(), CommandError> {
        let work = ComparisonWork {
            pair,
            comparison: self.branches.compare(pair[0], pair[1])?,
            difference: None,
        };
        self.start_work(Work::Compare(Box::new(work)))
    }

    pub(crate) fn continue_comparing(
        &mut self,
        mut work: Box<ComparisonWork>,
        mut over_budget: impl FnMut() -> bool,
    ) -> Result<(), CommandError> {
        if work.difference.is_none() {
            let progress = work.comparison.advance(&mut over_budget);
            match progress.map_err(CommandError::Run)? {
                ComparisonProgress::Comparing { .. } => {}
                ComparisonProgress::Differs(difference) => work.difference = Some(difference),
                ComparisonProgress::Same { events } => {
                    self.findings.record_comparison(work.pair, events, None);
                    return Ok(());
                }
            }
        }
        if let Some(difference) = &work.difference {
            let finished = work.comparison.finish(over_budget);
            if finished.map_err(CommandError::Run)? {
                let [first, second] = work.comparison.runs();
                let [one, other] = &difference.sides;
                let before = &difference.before;
                let narrate = |side: &DivergedRun| {
                    Narrator::at(before)
                        .narrate(&side.event, before, &side.frame)
                        .unwrap_or_else(|| describe(&side.event))
                };
                let divergence = BranchDivergence {
                    lines: [one, other].map(|side| text::line(difference.event, &side.event)),
                    sentences: [one, other].map(narrate),
                    at_end: compare_nodes(first.frame(), second.frame()),
                    timelines: BranchTimelines::of(one.event.at, [first, second]),
                };
                self.findings
                    .record_comparison(work.pair, difference.event.0, Some(divergence));
                return Ok(());
            }
        }
        self.work = Some(Work::Compare(work));
        Ok(())
    }
}
