//! A lesson in the app.
//!
//! The lesson was played as a whole, and the session moves along its recorded run: it plays to the
//! next [`Pause`], and waits there. An action of the user starts a branch, as it does anywhere in
//! the past, and the lesson's own branch stays as it is.
//!
//! A step can start a new run. The lesson then has several runs, and the session shows the one with the current pause.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use glassraft_lessons::scene::{CHECKED_SEEDS, Pause, Scene, ScenePlayer, SceneSource};
use glassraft_run::{BranchId, Branches, RunPosition};
use glassraft_share::{Position, RunStart, link};

use crate::model::{CommandError, Item, QuizQuestion, parsed, shuffle_answers};
use crate::session::cluster::time::pace::Pace;
use crate::session::shared::work::{Deferred, LessonOpening, LessonWork, Work};
use crate::session::state::{FIRST_BRANCH, Session};
use crate::words;

use super::lesson_progress::LessonProgress;
use super::lesson_view::LessonView;

impl Session {
    /// Opens a lesson. It is played first, which may take some animation frames.
    pub(crate) fn open_lesson(
        source: SceneSource,
        opening: LessonOpening,
    ) -> Result<Self, CommandError> {
        let scene = Scene::parse(source.text()).map_err(CommandError::Scene)?;
        Self::play_lesson(scene, source, opening)
    }

    /// Opens a question in another run than that of its lesson. `random` chooses the run and the order of the answers.
    pub(crate) fn open_question(question: QuizQuestion, random: u64) -> Result<Self, CommandError> {
        let scene = parsed(question.lesson);
        let seeds: Vec<u64> = CHECKED_SEEDS.filter(|seed| *seed != scene.seed()).collect();
        let index = usize::try_from(random % seeds.len() as u64).unwrap_or(0);
        Self::play_lesson(
            scene.with_seed(seeds[index]),
            SceneSource::BuiltIn(question.lesson),
            LessonOpening::Question {
                step: question.step,
                order: random,
            },
        )
    }

    fn play_lesson(
        scene: Scene,
        source: SceneSource,
        opening: LessonOpening,
    ) -> Result<Self, CommandError> {
        let pictures = scene.pictures();
        let charts = scene.charts().map(|it| it.cloned().map(Rc::new)).collect();
        let is_for_beginners = scene.is_for_beginners();
        let player = ScenePlayer::new(scene).map_err(CommandError::Scene)?;
        let recording = player.run().recording();
        let start = RunStart::new(&recording.setup, recording.seed);
        let mut session = Self::new(start, recording.setup.clone())?;
        session.start_work(Work::Scene(Box::new(LessonWork {
            source,
            player,
            pictures,
            charts,
            is_for_beginners,
            opening,
        })))?;
        Ok(session)
    }

    pub(crate) fn continue_lesson(
        &mut self,
        mut work: Box<LessonWork>,
        over_budget: impl FnMut() -> bool,
    ) -> Result<(), CommandError> {
        let progress = work.player.advance(over_budget);
        if progress == Ok(false) {
            self.work = Some(Work::Scene(work));
            return Ok(());
        }
        let source = work.source;
        let opening = work.opening;
        let focus = work.player.focus().map(Rc::from);
        let invitations = work.player.invitations().clone();
        let (mut runs, mut played) = work.player.into_runs();
        played.translate(&words::lessons::translation(Item::of_lesson(&source)));
        if let Err(error) = progress {
            // Show the author the moment at which the lesson fails.
            let failed = runs.swap_remove(runs.len() - 1);
            self.set_branches(Branches::new(failed, FIRST_BRANCH)?);
            self.show_newest();
            self.playback.wait_mut().request_pause();
            return Err(CommandError::Scene(error));
        }
        let mut branches: BTreeMap<usize, Branches> = (0..)
            .zip(runs)
            .map(|(number, run)| Ok((number, Branches::new(run, FIRST_BRANCH)?)))
            .collect::<Result<_, CommandError>>()?;
        if let Some(first) = branches.remove(&0) {
            self.set_branches(first);
        }
        let pauses: Rc<[Pause]> = played.pauses().into();
        let last = pauses.len() - 1;
        let (current, asked) = match opening {
            LessonOpening::Start | LessonOpening::SecondPause => (0, None),
            LessonOpening::Pause(pause, _) => (pause.min(last), None),
            LessonOpening::Question { step, order } => {
                if let Some(question) = &mut played.steps[step].question {
                    shuffle_answers(question, order);
                }
                let first = pauses.iter().position(|pause| pause.step == step);
                (first.unwrap_or(0), Some(step))
            }
        };
        self.coursework.open_lesson(LessonProgress {
            asked,
            counted: BTreeSet::new(),
            played: Rc::new(played),
            pauses,
            focus,
            invitations,
            is_for_beginners: work.is_for_beginners,
            pictures: work.pictures,
            charts: work.charts,
            run: 0,
            other_runs: branches,
            branch: self.branch(),
            current,
            arrived: false,
            furthest: None,
            // The link to a lesson would open it with its own seed.
            fragment: if asked.is_none() {
                source.to_fragment()
            } else {
                None
            },
            source,
            guesses: Rc::default(),
            pace: Rc::new(Pace::of(self.run().trace(), self.setup())),
        });
        match opening {
            LessonOpening::Pause(_, None) => self.show_pause(),
            LessonOpening::Pause(_, shown) => {
                self.show_pause()?;
                self.show_opened(shown)
            }
            LessonOpening::SecondPause => {
                self.show_pause()?;
                self.next_pause().map(drop)
            }
            LessonOpening::Question { .. } if current > 0 => {
                self.show_pause_at(current - 1)?;
                self.next_pause().map(drop)
            }
            LessonOpening::Start | LessonOpening::Question { .. } => self.show_run_start(),
        }
    }

    /// Shows the question of a quiz again, or its answer.
    pub(crate) fn return_to_question(&mut self) -> Result<(), CommandError> {
        match self
            .coursework
            .lesson()
            .and_then(LessonProgress::asked_pause)
        {
            Some(pause) => self.show_pause_at(pause),
            None => Ok(()),
        }
    }

    pub(crate) fn show_pause_at(&mut self, pause: usize) -> Result<(), CommandError> {
        self.coursework.aim_at(pause);
        self.show_pause()
    }

    /// Shows the run of the present pause in place of another one. Returns whether it was another.
    fn change_run(&mut self) -> bool {
        let is_other = self.coursework.exchange_run(&mut self.branches);
        if is_other {
            self.work = None;
            self.forget_former_run();
        }
        is_other
    }

    /// Shows the moment at which the run of the present pause begins, after its preparation.
    fn show_run_start(&mut self) -> Result<(), CommandError> {
        let start = self
            .coursework
            .lesson()
            .map(|scene| scene.played.start_of(scene.run))
            .map(|RunPosition { events, at, .. }| Position { events, at });
        self.show_opened(start.filter(|start| start.events > 0))
    }

    /// Plays on to the next pause. If the run has not come to the present one, or the user has
    /// left the script, shows that first. Returns whether the run plays.
    pub(crate) fn next_pause(&mut self) -> Result<bool, CommandError> {
        let has_left = self.has_left_script();
        let Some(scene) = self.coursework.lesson() else {
            return Ok(false);
        };
        if !scene.arrived || has_left || scene.current + 1 == scene.pauses.len() {
            self.show_pause()?;
            return Ok(false);
        }
        self.coursework.aim_at(scene.current + 1);
        if self.change_run() {
            self.show_run_start()?;
        }
        Ok(true)
    }

    /// Shows the pause before. If the user has left the script, returns to the present one.
    pub(crate) fn previous_pause(&mut self) -> Result<(), CommandError> {
        let has_left = self.has_left_script();
        let Some(scene) = self.coursework.lesson() else {
            return Ok(());
        };
        if scene.current == 0 && !scene.arrived {
            return self.show_run_start();
        }
        if !has_left {
            self.coursework.aim_at(scene.current.saturating_sub(1));
        }
        self.show_pause()
    }

    /// Shows the present pause of the lesson.
    pub(crate) fn show_pause(&mut self) -> Result<(), CommandError> {
        self.change_run();
        self.coursework.arrive();
        let Some(scene) = self.coursework.lesson() else {
            return Ok(());
        };
        let RunPosition { events, at, .. } = scene.pause().position;
        let branch = scene.branch;
        if branch != self.branch() {
            self.branches.switch(branch)?;
            return self.start_work(Work::ActivateBranch(Deferred::GoTo(events)));
        }
        match self.run().frame_after(events) {
            Ok(frame) => {
                self.show_frame(frame, Some(at));
                Ok(())
            }
            Err(_) => self.go_to(events),
        }
    }

    /// The lesson, if its own run is shown.
    pub(crate) fn scripted(&self) -> Option<&LessonProgress> {
        let scene = self.coursework.lesson()?;
        (scene.branch == self.branch()).then_some(scene)
    }

    /// Whether the user has acted, or moved away from the pause at which the lesson waits.
    fn has_left_script(&self) -> bool {
        let Some(scene) = self.coursework.lesson() else {
            return false;
        };
        let is_elsewhere = self.playback.frame().events != scene.pause().position.events;
        scene.branch != self.branch() || (scene.arrived && is_elsewhere)
    }

    /// Whether the lesson waits at a pause that is not its last.
    pub(crate) fn lesson_waits(&self) -> bool {
        self.scripted()
            .is_some_and(|scene| scene.arrived && scene.current + 1 < scene.pauses.len())
            && !self.has_left_script()
    }

    /// Whether the lesson waits at its last pause.
    pub(crate) fn lesson_has_ended(&self) -> bool {
        self.scripted()
            .is_some_and(|scene| scene.arrived && scene.current + 1 == scene.pauses.len())
            && !self.has_left_script()
    }

    /// Makes playing stop at the lesson's first pause after the shown moment.
    pub(crate) fn aim_at_next_pause(&mut self) {
        if self.scripted().is_some() {
            self.coursework.aim_after(self.playback.frame().events);
        }
    }

    /// Ends the lesson. Its run continues from the shown moment, without the rest of the script.
    pub(crate) fn leave_lesson(&mut self) -> Result<(), CommandError> {
        let is_scripted = self.scripted().is_some();
        self.coursework.leave_lesson();
        if is_scripted && !self.playback.is_live() {
            self.fork(Deferred::Nothing)
        } else {
            Ok(())
        }
    }

    /// Shows the newest moment, or the latest pause of a lesson.
    pub(crate) fn show_latest(&mut self) -> Result<(), CommandError> {
        let Some(scene) = self.scripted() else {
            self.show_newest();
            return Ok(());
        };
        let furthest = scene.furthest.unwrap_or(0);
        self.playback.wait_mut().request_pause();
        self.show_pause_at(furthest)
    }

    /// Shows the newest moment of another branch, or the present pause if that is the lesson's own.
    pub(crate) fn open_branch(&mut self, branch: BranchId) -> Result<(), CommandError> {
        if self.coursework.lesson_branch() != Some(branch) {
            return self.switch_branch(branch);
        }
        self.playback.wait_mut().request_pause();
        self.show_pause()
    }

    pub(crate) fn lesson_view(&self) -> Option<LessonView> {
        let scene = self.coursework.lesson()?;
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
            left: self.has_left_script(),
            guesses: Rc::clone(&scene.guesses),
        })
    }

    /// The fragment of a URL that opens the lesson at its present pause, or at the moment that the user has
    /// stepped to.
    pub(crate) fn lesson_fragment(&self) -> Option<String> {
        let scene = self.scripted()?;
        let fragment = scene.fragment.as_ref()?;
        let pause = SceneSource::with_pause(fragment, scene.current);
        let is_at_pause = self.playback.frame().events == scene.pause().position.events;
        Some(if scene.arrived && !is_at_pause {
            link::with_moment(&pause, self.playback.shown())
        } else {
            pause
        })
    }
}
