//! The questions of a class and changes of etcd's members, which take several actions with waits between them.
//!
//! All of those actions are recorded at once as a *script*, and the user then moves through what is recorded.

use glassraft_base::NodeId;
use glassraft_lessons::questions::{Arrangement, WhatIf, is_awaited, offered};
use glassraft_run::{Branches, RunPosition};
use glassraft_world::{Action, SystemKind};

use crate::model::{CommandError, Notice, Undoable};
use crate::{texts, words};

use super::player::Player;
use super::time::playback::{repeat, replay_target};
use super::undo::Undo;
use super::undo_in_recording::shortened;
use super::undo_stack::Script;

#[derive(Default)]
pub(crate) struct Questions {
    /// A node that the user has added to etcd, and that no script is going to start.
    newcomer: Option<NodeId>,
}

impl Questions {
    /// Remembers the state before a command that acts on the shown moment. The command replaces the rest of a question's script, which
    /// needs no branch because the user has not been there.
    pub(crate) fn begin_undo_step(
        &mut self,
        player: &mut Player,
        undo: &mut Undo,
        kind: Option<Undoable>,
    ) -> Result<(), CommandError> {
        undo.remember(player, kind);
        if running_script(player, undo).is_none() {
            return Ok(());
        }
        let mut replay = repeat(player.run(), replay_target(player.playback.frame().events))?;
        replay.advance(|| false).map_err(CommandError::Run)?;
        let Some(run) = replay.into_run() else {
            return Ok(());
        };
        let kept = run.recording().actions.len();
        let mut is_noticeable = false;
        for dropped in &player.recording().actions[kept..] {
            if let Action::Join { node } = dropped.action {
                self.newcomer = Some(node);
            } else if kind != Some(Undoable::Question) {
                is_noticeable = true;
            }
        }
        let saved = shortened(player, kept, RunPosition::of(&run));
        player.replace_branches(Branches::from_saved(&saved, run)?);
        undo.script = None;
        if is_noticeable {
            player.notice = Some(Notice::QuestionReplaced);
        }
        player.playback.keep_outcome(player.branches.run_mut());
        player.show_newest();
        Ok(())
    }

    /// Records all actions from the shown moment on, and shows the first interesting one. If that fails, nothing changes.
    pub(crate) fn arrange(
        &mut self,
        player: &mut Player,
        undo: &mut Undo,
        wanted: Arrangement,
    ) -> Result<(), CommandError> {
        let (kind, name) = match wanted {
            // The header's *Add a node* asks this question in all systems but etcd.
            Arrangement::Members(_) | Arrangement::Question(WhatIf::AddNode) => {
                (Undoable::Members, texts::faults::members())
            }
            Arrangement::Question(asked) => (
                Undoable::Question,
                words::what_happens_if::label(asked, player.setup().system),
            ),
        };
        // A change of members that is under way ends first, because the next script relies on the new member.
        let mut actions = player.recording().actions.iter().map(|it| &it.action);
        let last = actions.rfind(|it| !matches!(it, Action::Link { .. }));
        if running_script(player, undo).is_some() && matches!(last, Some(Action::Join { .. })) {
            player.show_newest();
        }
        self.begin_undo_step(player, undo, Some(kind))?;
        player.drop_work();
        player.prepare_to_act(name)?;
        player.playback.drop_copy();
        let arranged = match wanted.play(player.branches.run_mut()) {
            Ok(arranged) => arranged,
            Err(obstacle) => {
                player.notice = None;
                undo.abandon_step(player)?;
                return Err(CommandError::Arrangement(obstacle));
            }
        };
        player.run_checks();
        undo.script = Some(Script {
            branch: player.branch(),
            events: arranged.shown.events..player.event_count(),
            arrangement: wanted,
        });
        if let Some(done) = arranged.preparation {
            player.notice = Some(Notice::Prepared(done));
        }
        player.playback.begin_stepping();
        player.go_to(arranged.shown.events)
    }

    /// Notes that a node has to be started once etcd has accepted it.
    pub(crate) fn await_newcomer(&mut self, node: NodeId) {
        self.newcomer = Some(node);
    }

    /// The actions that start the node that the user has added, as soon as etcd has accepted it.
    pub(crate) fn take_newcomer(&mut self, player: &Player) -> Option<Vec<Action>> {
        let playback = &player.playback;
        let is_newest = playback.frame().events == player.event_count() && playback.is_live();
        let may_act =
            is_newest && !player.is_busy() && !playback.is_gliding() && player.script().is_none();
        let frame = player.run().frame();
        let node = self
            .newcomer
            .take_if(|added| may_act && is_awaited(frame, *added))?;
        Some(glassraft_console::joining(frame, node))
    }
}

/// The questions that fit the shown moment. In a task, they would do the student's work.
pub(crate) fn offered_questions(player: &Player) -> Vec<WhatIf> {
    let is_remote = player.playback.is_live() && player.may_act_remotely();
    let lacks_programs = player.setup().system == SystemKind::Maelstrom && !is_remote;
    if lacks_programs || player.guidance.has_task() {
        return Vec::new();
    }
    let mut questions = offered(player.playback.frame(), player.setup());
    questions.retain(|question| !is_remote || question.is_portable());
    questions
}

/// The script, if all that follows the shown moment is its rest.
fn running_script<'a>(player: &Player, undo: &'a Undo) -> Option<&'a Script> {
    undo.script.as_ref().filter(|script| {
        (script.branch, script.events.end) == (player.branch(), player.event_count())
            && script.events.contains(&player.playback.frame().events)
    })
}

/// The question whose later acts lie ahead.
pub(crate) fn running_question(player: &Player, undo: &Undo) -> Option<WhatIf> {
    running_script(player, undo)?.question()
}

/// The question whose acts all lie behind, unless the user has acted since.
pub(crate) fn answered_question(player: &Player, undo: &Undo) -> Option<WhatIf> {
    let script = undo.script.as_ref()?;
    let shown = script.events.start..=script.events.end.min(player.playback.frame().events);
    let is_last = script.branch == player.branch() && shown.contains(&end_of_last_action(player)?);
    script.question().filter(|_| is_last)
}

/// Shows the next outcome. That of a question comes after all of its actions.
pub(crate) fn skip_to_outcome(player: &mut Player, undo: &Undo) {
    let acted = running_script(player, undo).and_then(|_| end_of_last_action(player));
    player.skip_to_outcome(acted.unwrap_or(0));
}

/// The number of events up to the end of the run's last action.
fn end_of_last_action(player: &Player) -> Option<u64> {
    let run = player.run();
    Some(run.action(run.action_count().checked_sub(1)?)?.1.events.end)
}
