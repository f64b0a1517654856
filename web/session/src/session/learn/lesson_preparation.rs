//! A lesson while it is played for the first time, and the place at which it is going to open.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use glassraft_experiments::Experiment;
use glassraft_lessons::lesson::{LessonPlayer, LessonSource, Pause, ViewKind};
use glassraft_run::Branches;
use glassraft_share::Position;

use crate::model::{CommandError, Item, shuffle_answers};
use crate::session::cluster::player::{FIRST_BRANCH, Player};
use crate::session::cluster::time::pace::Pace;
use crate::words;

use super::lesson_progress::LessonProgress;

/// Where a lesson opens.
#[derive(Clone, Copy)]
pub(crate) enum LessonOpening {
    /// The lesson plays to its first pause.
    Start,
    /// The lesson opens at its first pause, and plays on to the second.
    SecondPause,
    /// The lesson waits at the pause with this index, or at a moment in its place.
    Pause(usize, Option<Position>),
    /// The lesson plays the step with this index, for a quiz that asks its question. `order` is the seed that shuffles the answers.
    Question { step: usize, order: u64 },
}

pub(super) struct LessonPreparation {
    pub(super) source: LessonSource,
    pub(super) player: LessonPlayer,
    pub(super) pictures: Vec<Option<ViewKind>>,
    pub(super) charts: Rc<[Option<Rc<Experiment>>]>,
    pub(super) is_for_beginners: bool,
    pub(super) opening: LessonOpening,
    /// What the user had tried out at the pause at which the lesson opens.
    pub(super) experiment: Option<glassraft_share::Session>,
}

impl LessonPreparation {
    /// Hands the first run of the lesson, which has been played to its end, to the player.
    pub(super) fn finish(self, player: &mut Player) -> Result<LessonProgress, CommandError> {
        let focus = self.player.focus().map(Rc::from);
        let invitations = self.player.invitations().clone();
        let (runs, mut played) = self.player.into_runs();
        played.translate(&words::lessons::translation(Item::of_lesson(&self.source)));
        let mut other_runs: BTreeMap<usize, Branches> = (0..)
            .zip(runs)
            .map(|(number, run)| Ok((number, Branches::new(run, FIRST_BRANCH)?)))
            .collect::<Result<_, CommandError>>()?;
        if let Some(first) = other_runs.remove(&0) {
            player.replace_branches(first);
        }
        let pauses: Rc<[Pause]> = played.pauses().into();
        let (current, asked) = match self.opening {
            LessonOpening::Start | LessonOpening::SecondPause => (0, None),
            LessonOpening::Pause(pause, _) => (pause.min(pauses.len() - 1), None),
            LessonOpening::Question { step, order } => {
                if let Some(question) = &mut played.steps[step].question {
                    shuffle_answers(question, order);
                }
                let first = pauses.iter().position(|pause| pause.step == step);
                (first.unwrap_or(0), Some(step))
            }
        };
        Ok(LessonProgress {
            asked,
            counted: BTreeSet::new(),
            played: Rc::new(played),
            pauses,
            focus,
            invitations,
            is_for_beginners: self.is_for_beginners,
            pictures: self.pictures,
            charts: self.charts,
            run: 0,
            other_runs,
            branch: player.branch(),
            current,
            arrived: false,
            furthest: None,
            // The link to a lesson would open it with its own seed.
            fragment: if asked.is_none() {
                self.source.to_fragment()
            } else {
                None
            },
            source: self.source,
            guesses: Rc::default(),
            pace: Rc::new(Pace::of(player.run().trace(), player.setup())),
        })
    }
}
