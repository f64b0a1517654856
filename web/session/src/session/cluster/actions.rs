//! Actions on the cluster, and commands of the console.

use glassraft_base::NodeId;
use glassraft_console::EntryId;
use glassraft_maelstrom::is_request;
use glassraft_world::{Action, SystemKind};

use crate::model::CommandError;
use crate::session::shared::work::Deferred;
use crate::session::state::Session;

use super::live::followed_cluster::RemoteRequest;

impl Session {
    /// Crashes a running node, restarts a crashed one.
    pub(crate) fn toggle_node(&mut self, node: NodeId) -> Result<(), CommandError> {
        self.finish_step();
        let frame = self.playback.frame().node(node);
        let is_up = frame.is_some_and(|frame| frame.role().is_some());
        let action = if is_up {
            Action::Crash { node }
        } else {
            Action::Restart { node }
        };
        self.act(vec![action])
    }

    /// Takes actions in order, up to the first that fails. In the past and in a lesson this starts a branch.
    pub(crate) fn act(&mut self, actions: Vec<Action>) -> Result<(), CommandError> {
        if actions.is_empty() {
            return Ok(());
        }
        self.finish_step();
        if self.act_remotely(&actions) {
            return Ok(());
        }
        self.check_programs()?;
        self.begin_undo_step(None)?;
        if !self.needs_branch() {
            return self.act_now(actions);
        }
        self.fork(Deferred::Act(actions))
    }

    /// Fails if the nodes are students' programs, because only the live cluster runs them. The error says whether the user may only watch.
    fn check_programs(&self) -> Result<(), CommandError> {
        if self.run().setup().system_kind() != SystemKind::Maelstrom {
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
            self.submit_now(node, &format!("restart {node}"));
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

    /// Runs a line at the prompt of a node. In the past and in a lesson this starts a branch.
    pub(crate) fn submit(&mut self, node: NodeId, line: String) -> Result<(), CommandError> {
        self.finish_step();
        if let Some(remote) = self.remote_to_act_on() {
            remote.outbox.push(RemoteRequest::Line(node, line.clone()));
            self.console.add_to_history(&line);
            return Ok(());
        }
        let run = self.run();
        // A line in the past would start a branch, and there is none without the programs.
        if !self.playback.is_live()
            || is_request(&line)
            || glassraft_console::parse_actions(run, &line).is_some()
        {
            let checked = self.check_programs();
            if checked.is_err() {
                self.console.add_to_history(&line);
                return checked;
            }
        }
        if self.is_valid_line(&line) && self.parse_actions(&line).is_none() {
            // A line such as `show` leaves the rest of a question's script on its branch.
            self.remember(None);
        } else {
            self.begin_undo_step(None)?;
        }
        if !self.needs_branch() {
            self.submit_now(node, &line);
            return Ok(());
        }
        self.fork(Deferred::Submit(node, line))
    }

    pub(crate) fn submit_now(&mut self, node: NodeId, text: &str) {
        self.playback.wait_mut().hold_commands(false);
        let earlier_actions = self.run().action_count();
        self.console
            .submit_text(self.branches.run_mut(), node, text);
        if self.run().action_count() > earlier_actions {
            self.playback.wait_mut().report_action();
        }
        self.catch_up();
        self.console.poll(self.branches.run_mut());
    }

    /// Sends a line to a command that reads input; `None` is the end of input. Commands run in
    /// the newest moment, so that is shown.
    pub(crate) fn type_input(&mut self, id: EntryId, line: Option<&str>) {
        self.remember(None);
        self.ensure_live();
        self.console.type_line(self.branches.run_mut(), id, line);
        self.catch_up();
    }

    /// Interrupts a command.
    pub(crate) fn stop_command(&mut self, id: EntryId) {
        // The process runs the command, also while the app shows the past.
        let follows = self.follows();
        let remote = self.remote.as_mut();
        if let Some(remote) = remote.filter(|remote| follows && remote.may_act) {
            remote.outbox.push(RemoteRequest::Stop(id));
            return;
        }
        self.remember(None);
        self.ensure_live();
        self.console.stop(self.branches.run_mut(), id);
        self.catch_up();
    }

    /// Adds a file that commands can read.
    pub(crate) fn add_file(&mut self, name: &str, bytes: Vec<u8>) -> Result<(), CommandError> {
        self.origin.note_file(&bytes);
        let written = self.console.files_mut().write(name, bytes.into());
        written.map_err(|reason| CommandError::Line(format!("{name}: {reason}")))
    }
}
