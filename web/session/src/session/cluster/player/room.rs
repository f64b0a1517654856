//! Keeping the run small enough to be saved.

use glassraft_run::{Allowance, MAX_BRANCHES, RecordedAction, ReplayTarget, RunLimit};
use glassraft_share::Room;

use crate::model::{CommandError, Notice};

use super::Player;

impl Player {
    /// Gives the active branch the room that the others leave. This is due whenever the branches have changed. A live cluster has
    /// limits of its own, and is not saved automatically.
    pub(crate) fn measure_room(&mut self) {
        let allowance: Option<Box<dyn Allowance>> = match self.followed {
            Some(_) => None,
            None => Some(Box::new(Room::of(&self.branches))),
        };
        self.branches.run_mut().set_allowance(allowance);
    }

    /// If a limit has held the run back, ends whatever would go on trying, and tells the user why.
    pub(crate) fn stop_at_limit(&mut self) {
        let run = self.branches.run_mut();
        let Some(limit) = run.take_met_limit() else {
            return;
        };
        self.console.interrupt(run);
        // Interrupting a command is an action, too.
        run.take_met_limit();
        self.playback.wait_mut().cancel();
        self.playback.wait_mut().request_pause();
        self.notice = Some(Notice::CommandFailed(CommandError::Limit(limit)));
    }

    /// Fails unless there is room for a branch that departs from the active one at `target`. The error names the branch that
    /// could make room.
    pub(super) fn check_room_to_fork(&self, target: ReplayTarget) -> Result<(), CommandError> {
        let run = self.run();
        let recorded = (0..run.action_count()).map_while(|index| run.action(index));
        let shared = recorded.take_while(|(action, receipt)| match target {
            ReplayTarget::Event(last) => receipt.events.start <= last.0,
            ReplayTarget::Time(at) => action.at <= at,
            ReplayTarget::End { .. } | ReplayTarget::LastAction => true,
        });
        let is_full = self.branches.list().count() >= MAX_BRANCHES;
        if !is_full && self.fits_in_file(shared.map(|(action, _)| action)) {
            return Ok(());
        }
        let spare = self
            .branches
            .list()
            .filter(|branch| branch.id != self.branch() && self.check_unused(branch.id).is_ok())
            // The run that all others have departed from is the last to go.
            .min_by_key(|branch| branch.parent.is_none());
        Err(match spare {
            Some(branch) => CommandError::NoRoomForBranch {
                spare: (branch.id, branch.name),
            },
            None => CommandError::Limit(RunLimit::Size),
        })
    }

    /// Whether the run's file has room for a further branch with these actions.
    pub(super) fn fits_in_file<'a>(
        &self,
        actions: impl IntoIterator<Item = &'a RecordedAction>,
    ) -> bool {
        self.followed.is_some() || Room::of(&self.branches).fits(actions)
    }
}
