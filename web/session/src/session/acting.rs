//! The user's actions, each of which goes to a live cluster or to the player, where it becomes a step of *Undo*.

use glassraft_base::NodeId;
use glassraft_console::{ConsoleLine, EntryId, is_valid_line, parse_actions};
use glassraft_lessons::questions::{Arrangement, MembershipChange};
use glassraft_maelstrom::is_request;
use glassraft_world::{Action, SystemKind};

use crate::model::{ClientWrite, CommandError, Notice};

use crate::words::ask::line_for;

use super::cluster::live::followed_cluster::{Remote, RemoteRequest};
use super::state::Session;

impl Session {
    /// Crashes a running node, restarts a crashed one.
    pub(super) fn toggle_node(&mut self, node: NodeId) -> Result<(), CommandError> {
        self.player.finish_step();
        let is_up = self
            .player
            .playback
            .frame()
            .node(node)
            .is_some_and(|frame| frame.role().is_some());
        self.act(vec![if is_up {
            Action::Crash { node }
        } else {
            Action::Restart { node }
        }])
    }

    /// Takes actions in order, up to the first that fails.
    pub(super) fn act(&mut self, actions: Vec<Action>) -> Result<(), CommandError> {
        if actions.is_empty() {
            return Ok(());
        }
        self.player.finish_step();
        if let Some(remote) = self.remote_to_act_on() {
            remote.act(&actions);
            return Ok(());
        }
        self.player.check_programs()?;
        self.questions
            .begin_undo_step(&mut self.player, &mut self.undo, None)?;
        self.player.act(actions)
    }

    /// Runs a line at the prompt of a node.
    pub(super) fn submit(&mut self, node: NodeId, line: String) -> Result<(), CommandError> {
        self.submit_line(node, line.into())
    }

    fn submit_line(&mut self, node: NodeId, line: ConsoleLine) -> Result<(), CommandError> {
        self.player.finish_step();
        let text = &line.text;
        if let Some(remote) = self.remote_to_act_on() {
            remote.outbox.push(RemoteRequest::Line(node, text.clone()));
            self.player.console.add_to_history(text);
            return Ok(());
        }
        let is_action = parse_actions(self.run(), text).is_some();
        // A line in the past would start a branch, and there is none without the programs.
        if (!self.player.playback.is_live() || is_request(text) || is_action)
            && let Err(error) = self.player.check_programs()
        {
            self.player.console.add_to_history(text);
            return Err(error);
        }
        if is_valid_line(self.run(), text) && !is_action {
            // A line such as `show` leaves the rest of a question's script on its branch.
            self.undo.remember(&self.player, None);
        } else {
            self.questions
                .begin_undo_step(&mut self.player, &mut self.undo, None)?;
        }
        self.player.submit(node, line)
    }

    /// Sends a write at the shown moment.
    pub(super) fn write(&mut self, write: &ClientWrite) -> Result<(), CommandError> {
        let (node, line) = self.line_for(write)?;
        self.submit_line(node, line)
    }

    /// Sends a write, and shows what its recipient does with it.
    pub(super) fn step_through(&mut self, write: &ClientWrite) -> Result<(), CommandError> {
        let (node, line) = self.line_for(write)?;
        self.questions
            .begin_undo_step(&mut self.player, &mut self.undo, None)?;
        self.player.playback.begin_stepping();
        if self.setup().system == SystemKind::Maelstrom || self.remote_to_act_on().is_some() {
            // Another process runs this cluster, and its events are yet to come.
            return self.submit_line(node, line);
        }
        self.player.prepare_to_act(&line.text)?;
        if let Some(observer) = self.player.seen_by {
            self.submit_line(node, line)?;
            return self.player.step_as(observer);
        }
        self.player.step_into_write(write)
    }

    /// The recipient of a write at the shown moment, and its line in the console.
    fn line_for(&mut self, write: &ClientWrite) -> Result<(NodeId, ConsoleLine), CommandError> {
        self.player.finish_step();
        line_for(self.setup(), self.player.playback.frame(), write).map_err(CommandError::Write)
    }

    /// Asks a question of the class, or changes the members.
    pub(super) fn arrange(&mut self, wanted: Arrangement) -> Result<(), CommandError> {
        self.player.finish_step();
        if self.remote_to_act_on().is_none() {
            return self
                .questions
                .arrange(&mut self.player, &mut self.undo, wanted);
        }
        let (node, lines) = wanted
            .lines(self.run())
            .map_err(CommandError::Arrangement)?;
        if let Arrangement::Members(MembershipChange::Add(added, _)) = wanted {
            self.questions.await_newcomer(added);
        }
        self.submit(node, lines)
    }

    /// Starts the node that the user has added, as soon as etcd has accepted it.
    pub(super) fn start_newcomer(&mut self) {
        let Some(join) = self.questions.take_newcomer(&self.player) else {
            return;
        };
        if let Some(remote) = self.remote_to_act_on() {
            remote.act(&join);
        } else if !self.player.follows()
            && let Err(error) = self.player.act_now(join)
        {
            self.player.notice = Some(Notice::CommandFailed(error));
        }
    }

    /// Sends a line to a command that reads input; `None` is the end of input.
    pub(super) fn type_input(&mut self, id: EntryId, line: Option<&str>) {
        self.undo.remember(&self.player, None);
        self.player.type_input(id, line);
    }

    /// Interrupts a command.
    pub(super) fn stop_command(&mut self, id: EntryId) {
        // The process runs the command, also while the app shows the past.
        if let Some(remote) = self
            .remote
            .as_mut()
            .filter(|_| self.player.may_act_remotely())
        {
            remote.outbox.push(RemoteRequest::Stop(id));
        } else {
            self.undo.remember(&self.player, None);
            self.player.stop_command(id);
        }
    }

    /// The live cluster, if the user acts on it now and not on its past.
    pub(super) fn remote_to_act_on(&mut self) -> Option<&mut Remote> {
        self.remote
            .as_mut()
            .filter(|_| self.player.playback.is_live() && self.player.may_act_remotely())
    }
}
