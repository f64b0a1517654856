//! Moving through a lesson.
//!
//! The lesson was played as a whole, and the player moves along its recorded run: it plays to the
//! next [`Pause`], and waits there. An action of the user starts a branch, as it does anywhere in
//! the past, and the lesson's own branch stays as it is.
//!
//! A step can start a new run. The lesson then has several runs, and the player shows the one with the current pause.

use std::rc::Rc;

use glassraft_run::{BranchId, RunPosition};
use glassraft_share::{Position, link};

use crate::model::CommandError;
use crate::session::cluster::player::Player;

use super::coursework::Coursework;
use super::lesson_progress::LessonProgress;
use super::lesson_view::LessonView;

impl Coursework {
    /// Shows the question of a quiz again, or its answer.
    pub(crate) fn return_to_question(&mut self, player: &mut Player) -> Result<(), CommandError> {
        match self.lesson().and_then(LessonProgress::asked_pause) {
            Some(pause) => self.show_pause_at(pause, player),
            None => Ok(()),
        }
    }

    pub(crate) fn show_pause_at(
        &mut self,
        pause: usize,
        player: &mut Player,
    ) -> Result<(), CommandError> {
        self.aim_at(pause, player);
        self.show_pause(player)
    }

    /// Shows the moment at which the run of the present pause begins, after its preparation.
    pub(super) fn show_run_start(&mut self, player: &mut Player) -> Result<(), CommandError> {
        let start = self
            .lesson()
            .map(|scene| scene.played.start_of(scene.run))
            .map(|RunPosition { events, at, .. }| Position { events, at });
        player.show_opened(start.filter(|start| start.events > 0))
    }

    /// Plays on to the next pause. If the run has not come to the present one, or the user has
    /// left the script, shows that first. Returns whether the run plays.
    pub(crate) fn next_pause(&mut self, player: &mut Player) -> Result<bool, CommandError> {
        let has_left = self.has_left_script(player);
        let Some(scene) = self.lesson() else {
            return Ok(false);
        };
        if !scene.arrived || has_left || scene.current + 1 == scene.pauses.len() {
            self.show_pause(player)?;
            return Ok(false);
        }
        self.aim_at(scene.current + 1, player);
        if self.exchange_run(player) {
            self.show_run_start(player)?;
        }
        Ok(true)
    }

    /// Shows the pause before. If the user has left the script, returns to the present one.
    pub(crate) fn previous_pause(&mut self, player: &mut Player) -> Result<(), CommandError> {
        let has_left = self.has_left_script(player);
        let Some(scene) = self.lesson() else {
            return Ok(());
        };
        if scene.current == 0 && !scene.arrived {
            return self.show_run_start(player);
        }
        if !has_left {
            self.aim_at(scene.current.saturating_sub(1), player);
        }
        self.show_pause(player)
    }

    /// Shows the present pause of the lesson.
    pub(crate) fn show_pause(&mut self, player: &mut Player) -> Result<(), CommandError> {
        self.exchange_run(player);
        self.arrive(player);
        let Some(scene) = self.lesson() else {
            return Ok(());
        };
        let RunPosition { events, at, .. } = scene.pause().position;
        let branch = scene.branch;
        if branch != player.branch() {
            return player.show_branch_at(branch, events);
        }
        match player.run().frame_after(events) {
            Ok(frame) => {
                player.show_frame(frame, Some(at));
                Ok(())
            }
            Err(_) => player.go_to(events),
        }
    }

    /// The lesson, if its own run is shown.
    pub(crate) fn scripted(&self, player: &Player) -> Option<&LessonProgress> {
        let scene = self.lesson()?;
        (scene.branch == player.branch()).then_some(scene)
    }

    /// Whether the user has acted, or moved away from the pause at which the lesson waits.
    fn has_left_script(&self, player: &Player) -> bool {
        let Some(scene) = self.lesson() else {
            return false;
        };
        let is_elsewhere = player.playback.frame().events != scene.pause().position.events;
        scene.branch != player.branch() || (scene.arrived && is_elsewhere)
    }

    /// Whether the lesson waits at a pause that is not its last.
    pub(crate) fn waits(&self, player: &Player) -> bool {
        self.scripted(player)
            .is_some_and(|scene| scene.arrived && scene.current + 1 < scene.pauses.len())
            && !self.has_left_script(player)
    }

    /// Whether the lesson waits at its last pause.
    pub(crate) fn has_ended(&self, player: &Player) -> bool {
        self.scripted(player)
            .is_some_and(|scene| scene.arrived && scene.current + 1 == scene.pauses.len())
            && !self.has_left_script(player)
    }

    /// Shows the newest moment, or the latest pause of a lesson.
    pub(crate) fn show_latest(&mut self, player: &mut Player) -> Result<(), CommandError> {
        let Some(scene) = self.scripted(player) else {
            player.show_newest();
            return Ok(());
        };
        let furthest = scene.furthest.unwrap_or(0);
        player.playback.wait_mut().request_pause();
        self.show_pause_at(furthest, player)
    }

    /// Shows the newest moment of another branch, or the present pause if that is the lesson's own.
    pub(crate) fn open_branch(
        &mut self,
        branch: BranchId,
        player: &mut Player,
    ) -> Result<(), CommandError> {
        if player.guidance.script_on(branch).is_none() {
            return player.switch_branch(branch);
        }
        player.playback.wait_mut().request_pause();
        self.show_pause(player)
    }

    pub(crate) fn lesson_view(&self, player: &Player) -> Option<LessonView> {
        let scene = self.lesson()?;
        Some(LessonView {
            lesson: scene.lesson(),
            played: Rc::clone(&scene.played),
            pauses: Rc::clone(&scene.pauses),
            focus: scene.focus.clone(),
            charts: Rc::clone(&scene.charts),
            invitation: scene.invitations.get(&scene.current).copied(),
            declares_beginners: scene.is_for_beginners,
            current: scene.current,
            arrived: scene.arrived,
            left: self.has_left_script(player),
            guesses: Rc::clone(&scene.guesses),
        })
    }

    /// The fragment of a URL that opens the lesson at its present pause, or at the moment that the user has
    /// stepped to.
    pub(crate) fn scripted_fragment(&self, player: &Player) -> Option<String> {
        let scene = self.scripted(player)?;
        let pause = self.fragment()?;
        let is_at_pause = player.playback.frame().events == scene.pause().position.events;
        Some(if scene.arrived && !is_at_pause {
            link::with_moment(&pause, player.playback.shown())
        } else {
            pause
        })
    }
}
