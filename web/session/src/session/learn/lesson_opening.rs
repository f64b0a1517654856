//! Opening a lesson. It is played as a whole first, which may take some animation frames.

use std::rc::Rc;

use glassraft_lessons::lesson::{CHECKED_SEEDS, Lesson, LessonPlayer, LessonSource};
use glassraft_run::Branches;

use crate::browser;
use crate::model::{CommandError, Notice, QuizQuestion, parsed};
use crate::session::cluster::player::{FIRST_BRANCH, Player};

use super::coursework::Coursework;
use super::lesson_preparation::{LessonOpening, LessonPreparation};

impl Coursework {
    pub(crate) fn open_lesson(
        source: LessonSource,
        opening: LessonOpening,
    ) -> Result<(Self, Player), CommandError> {
        let lesson = Lesson::parse(source.text()).map_err(CommandError::Lesson)?;
        Self::prepare(lesson, source, opening, None)
    }

    /// Opens a lesson at a pause, and shows what the user has tried out there.
    pub(crate) fn resume_lesson(
        source: LessonSource,
        pause: usize,
        experiment: glassraft_share::Session,
    ) -> Result<(Self, Player), CommandError> {
        let lesson = Lesson::parse(source.text()).map_err(CommandError::Lesson)?;
        Self::prepare(
            lesson,
            source,
            LessonOpening::Pause(pause, None),
            Some(experiment),
        )
    }

    /// Opens a question in another run than that of its lesson. `random` chooses the run and the order of the answers.
    pub(crate) fn open_question(
        question: QuizQuestion,
        random: u64,
    ) -> Result<(Self, Player), CommandError> {
        let lesson = parsed(question.lesson);
        let seeds: Vec<u64> = CHECKED_SEEDS
            .filter(|seed| *seed != lesson.seed())
            .collect();
        let index = usize::try_from(random % seeds.len() as u64).unwrap_or(0);
        let opening = LessonOpening::Question {
            step: question.step,
            order: random,
        };
        Self::prepare(
            lesson.with_seed(seeds[index]),
            LessonSource::BuiltIn(question.lesson),
            opening,
            None,
        )
    }

    fn prepare(
        lesson: Lesson,
        source: LessonSource,
        opening: LessonOpening,
        experiment: Option<glassraft_share::Session>,
    ) -> Result<(Self, Player), CommandError> {
        let preparation = LessonPreparation {
            source,
            pictures: lesson.pictures(),
            charts: lesson.charts().map(|it| it.cloned().map(Rc::new)).collect(),
            is_for_beginners: lesson.is_for_beginners(),
            player: LessonPlayer::new(lesson).map_err(CommandError::Lesson)?,
            opening,
            experiment,
        };
        let recording = preparation.player.run().recording();
        let mut player = Player::new(recording.setup.clone(), recording.seed)?;
        let mut coursework = Self::new();
        coursework.preparation = Some(Box::new(preparation));
        coursework.continue_preparing(&mut player, browser::first_budget())?;
        Ok((coursework, player))
    }

    /// Plays the lesson on until `over_budget` returns `true`, and opens it once it has ended.
    pub(crate) fn continue_preparing(
        &mut self,
        player: &mut Player,
        over_budget: impl FnMut() -> bool,
    ) -> Result<(), CommandError> {
        let Some(mut preparation) = self.preparation.take() else {
            return Ok(());
        };
        match preparation.player.advance(over_budget) {
            Ok(false) => self.preparation = Some(preparation),
            Ok(true) => {
                let opening = preparation.opening;
                let experiment = preparation.experiment.take();
                let lesson = preparation.finish(player)?;
                self.set_lesson(Some(lesson), player);
                self.show_opening(opening, player)?;
                if let Some(saved) = experiment
                    && !player.resume(&saved)?
                {
                    // The lesson has changed since, but the user's run is still worth having.
                    *player = Player::restore(&saved)?;
                    player.notice = Some(Notice::LessonChanged);
                    *self = Self::new();
                }
            }
            Err(error) => {
                // Show the author the moment at which the lesson fails.
                if let Some(failed) = preparation.player.into_runs().0.pop() {
                    player.replace_branches(Branches::new(failed, FIRST_BRANCH)?);
                    player.show_newest();
                    player.playback.wait_mut().request_pause();
                }
                return Err(CommandError::Lesson(error));
            }
        }
        Ok(())
    }

    fn show_opening(
        &mut self,
        opening: LessonOpening,
        player: &mut Player,
    ) -> Result<(), CommandError> {
        let current = self.lesson().map_or(0, |lesson| lesson.current);
        match opening {
            LessonOpening::Pause(_, None) => self.show_pause(player),
            LessonOpening::Pause(_, shown) => {
                self.show_pause(player)?;
                player.show_opened(shown)
            }
            LessonOpening::SecondPause => {
                self.show_pause(player)?;
                self.next_pause(player).map(drop)
            }
            LessonOpening::Question { .. } if current > 0 => {
                self.show_pause_at(current - 1, player)?;
                self.next_pause(player).map(drop)
            }
            LessonOpening::Start | LessonOpening::Question { .. } => self.show_run_start(player),
        }
    }
}
