//! Actions on the cluster, and lines at its console.

use glassraft_base::NodeId;
use glassraft_console::{ConsoleLine, EntryId};
use glassraft_world::{Action, SystemKind};

use crate::model::CommandError;

use super::{Deferred, Player};

impl Player {
    /// Takes actions at the shown moment, up to the first that fails. In the past and in a lesson this starts a branch.
    pub(crate) fn act(&mut self, actions: Vec<Action>) -> Result<(), CommandError> {
        if self.needs_branch() {
            self.fork(Deferred::Act(actions))
        } else {
            self.act_now(actions)
        }
    }

    /// Runs a line at the prompt of a node. In the past and in a lesson this starts a branch.
    pub(crate) fn submit(&mut self, node: NodeId, line: ConsoleLine) -> Result<(), CommandError> {
        if self.needs_branch() {
            return self.fork(Deferred::Submit(node, line));
        }
        self.submit_now(node, &line);
        Ok(())
    }

    /// Starts a branch with this name if an action at the shown moment needs one, and waits until it is active.
    pub(crate) fn prepare_to_act(&mut self, name: &str) -> Result<(), CommandError> {
        if self.needs_branch() {
            self.fork(Deferred::Nothing)?;
            self.finish_opening()?;
            self.announce_branch(&[], name);
        }
        Ok(())
    }

    /// Sends a line to a command that reads input; `None` is the end of input. Commands run in the newest moment, so that is shown.
    pub(crate) fn type_input(&mut self, id: EntryId, line: Option<&str>) {
        self.ensure_live();
        self.console.type_line(self.branches.run_mut(), id, line);
        self.catch_up();
    }

    /// Interrupts a command.
    pub(crate) fn stop_command(&mut self, id: EntryId) {
        self.ensure_live();
        self.console.stop(self.branches.run_mut(), id);
        self.catch_up();
    }

    /// Fails if the nodes are students' programs, because only the live cluster runs them. The error says whether the user may only watch.
    pub(crate) fn check_programs(&self) -> Result<(), CommandError> {
        if self.run().setup().system != SystemKind::Maelstrom {
            return Ok(());
        }
        Err(
            if self.playback.is_live() && self.only_watches(self.branch()) {
                CommandError::OnlyWatches
            } else {
                CommandError::NoPrograms
            },
        )
    }

    pub(crate) fn act_now(&mut self, actions: Vec<Action>) -> Result<(), CommandError> {
        let run = self.branches.run_mut();
        if let [Action::Restart { node }] = actions[..]
            && self.console.prepare_restart(run, node).is_err()
        {
            // The console fails in the same way, and says why.
            self.submit_now(node, &format!("restart {node}").into());
            return Ok(());
        }
        let result = actions
            .into_iter()
            .try_for_each(|action| run.act(action).map(drop));
        self.catch_up();
        if result.is_ok() {
            self.playback.wait_mut().report_action();
        }
        result.map_err(CommandError::Action)
    }

    pub(crate) fn submit_now(&mut self, node: NodeId, line: &ConsoleLine) {
        self.playback.wait_mut().hold_commands(false);
        let earlier_actions = self.run().action_count();
        self.console
            .submit_line(self.branches.run_mut(), node, line);
        if self.run().action_count() > earlier_actions {
            self.playback.wait_mut().report_action();
        }
        self.catch_up();
        self.console.poll(self.branches.run_mut());
    }

    /// Adds a file that commands can read.
    pub(crate) fn add_file(&mut self, name: &str, bytes: Vec<u8>) -> Result<(), CommandError> {
        self.origin.note_file(&bytes);
        let written = self.console.files_mut().write(name, bytes.into());
        written.map_err(|reason| CommandError::Line(format!("{name}: {reason}")))
    }
}
