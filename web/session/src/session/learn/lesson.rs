//! Moving through a lesson.
//!
//! The lesson was played as a whole, and the player moves along its recorded run: it plays to the
//! next pause, and waits there. An action of the user starts a branch, as it does anywhere in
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
            .map(|lesson| lesson.played.start_of(lesson.run))
            .map(|RunPosition { events, at, .. }| Position { events, at });
        player.show_opened(start.filter(|start| start.events > 0))
    }

    /// Plays on to the next pause. If the run has not come to the present one, or the user has
    /// left the script, shows that first. Returns whether the run plays.
    pub(crate) fn next_pause(&mut self, player: &mut Player) -> Result<bool, CommandError> {
        let has_left = self.has_left_script(player);
        let Some(lesson) = self.lesson() else {
            return Ok(false);
        };
        if !lesson.arrived || has_left || lesson.current + 1 == lesson.pauses.len() {
            self.show_pause(player)?;
            return Ok(false);
        }
        self.aim_at(lesson.current + 1, player);
        if self.exchange_run(player) {
            self.show_run_start(player)?;
        }
        Ok(true)
    }

    /// Shows the pause before. If the user has left the script, returns to the present one.
    pub(crate) fn previous_pause(&mut self, player: &mut Player) -> Result<(), CommandError> {
        let has_left = self.has_left_script(player);
        let Some(lesson) = self.lesson() else {
            return Ok(());
        };
        if lesson.current == 0 && !lesson.arrived {
            return self.show_run_start(player);
        }
        if !has_left {
            self.aim_at(lesson.current.saturating_sub(1), player);
        }
        self.show_pause(player)
    }

    /// Shows the present pause of the lesson.
    pub(crate) fn show_pause(&mut self, player: &mut Player) -> Result<(), CommandError> {
        self.exchange_run(player);
        self.arrive(player);
        let Some(lesson) = self.lesson() else {
            return Ok(());
        };
        let RunPosition { events, at, .. } = lesson.pause().position;
        let branch = lesson.branch;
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
        let lesson = self.lesson()?;
        (lesson.branch == player.branch()).then_some(lesson)
    }

    /// Whether the user has acted, or moved away from the pause at which the lesson waits.
    fn has_left_script(&self, player: &Player) -> bool {
        let Some(lesson) = self.lesson() else {
            return false;
        };
        let is_elsewhere = player.playback.frame().events != lesson.pause().position.events;
        lesson.branch != player.branch() || (lesson.arrived && is_elsewhere)
    }

    /// Whether the lesson waits at a pause that is not its last.
    pub(crate) fn waits(&self, player: &Player) -> bool {
        self.scripted(player)
            .is_some_and(|lesson| lesson.arrived && lesson.current + 1 < lesson.pauses.len())
            && !self.has_left_script(player)
    }

    /// Whether the lesson waits at its last pause.
    pub(crate) fn has_ended(&self, player: &Player) -> bool {
        self.scripted(player)
            .is_some_and(|lesson| lesson.arrived && lesson.current + 1 == lesson.pauses.len())
            && !self.has_left_script(player)
    }

    /// Shows the newest moment, or the latest pause of a lesson.
    pub(crate) fn show_latest(&mut self, player: &mut Player) -> Result<(), CommandError> {
        let Some(lesson) = self.scripted(player) else {
            player.show_newest();
            return Ok(());
        };
        let furthest = lesson.furthest.unwrap_or(0);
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
        let lesson = self.lesson()?;
        Some(LessonView {
            lesson: lesson.lesson(),
            played: Rc::clone(&lesson.played),
            pauses: Rc::clone(&lesson.pauses),
            focus: lesson.focus.clone(),
            charts: Rc::clone(&lesson.charts),
            invitation: lesson.invitations.get(&lesson.current).copied(),
            declares_beginners: lesson.is_for_beginners,
            current: lesson.current,
            arrived: lesson.arrived,
            left: self.has_left_script(player),
            guesses: Rc::clone(&lesson.guesses),
        })
    }

    /// The fragment of a URL that opens the lesson at its present pause, or at the moment that the user has
    /// stepped to.
    pub(crate) fn scripted_fragment(&self, player: &Player) -> Option<String> {
        let lesson = self.scripted(player)?;
        let pause = self.fragment()?;
        let is_at_pause = player.playback.frame().events == lesson.pause().position.events;
        Some(if lesson.arrived && !is_at_pause {
            link::with_moment(&pause, player.playback.shown())
        } else {
            pause
        })
    }
}
