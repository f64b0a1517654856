//! The state of a lecture, and how its commands change it.
//!
//! Moving on takes two steps, because opening a lesson can fail, and because the store needs the old place to set the
//! old run aside. A command only chooses a [`Stop`], and the lecture arrives there once the store has shown it.

use std::rc::Rc;

use glassraft_lessons::lecture::{Content, LecturePlace, LectureSource};
use glassraft_lessons::lesson::{BuiltInLesson, LessonError, LessonSource};

use crate::model::{Plan, Screen, Talk};
use crate::session::learn::lesson_preparation::LessonOpening;
use crate::session::learn::lesson_view::LessonView;
use crate::words::lecture_parts::{Staging, part};

use super::command::{LectureCommand, PlanCommand, Turn};

/// Opens a lesson at its end. A pause beyond the last stands for the takeaway, or for the last pause if there is no takeaway.
const AT_END: LessonOpening = LessonOpening::Pause(usize::MAX, None);

/// What the store has to do for the lecture.
pub(crate) enum LectureEffect {
    /// Present the stop, and then call [`LectureState::arrive`].
    Show(Box<Stop>),
    /// Leave the lecture, and remove its plan.
    End,
}

/// A part of the plan or a lesson of the course that the lecture moves to.
pub(crate) struct Stop {
    pub(crate) stage: Stage,
    /// The index of the part in the plan; `None` for a lesson of the course.
    part: Option<usize>,
    /// The lessons of the course to which *Back* leads from this stop.
    earlier: Vec<&'static BuiltInLesson>,
}

/// What the projector shows at a stop.
pub(crate) enum Stage {
    Lesson(Staging, LessonOpening),
    /// A slide or a table of systems, neither of which has a run of its own.
    Cover(Screen),
}

/// What the app shows, as far as it tells where the lecture is.
pub(crate) struct Projected<'a> {
    /// The number of the run.
    pub(crate) run: u64,
    pub(crate) lesson: Option<&'a LessonView>,
    /// The lesson that plays on several systems side by side.
    pub(crate) systems: Option<&'a LessonSource>,
    pub(crate) is_presented: bool,
    pub(crate) is_covered: bool,
}

type Outcome = Result<Option<LectureEffect>, LessonError>;

#[derive(Clone, Default)]
pub struct LectureState {
    talk: Talk,
    shows_verdicts: bool,
    has_speaker: bool,
    blank: bool,
}

impl LectureState {
    /// The lecture that is being given, and the slides around a lesson.
    pub fn talk(&self) -> &Talk {
        &self.talk
    }

    pub fn plan(&self) -> Option<&Plan> {
        self.talk.plan.as_ref()
    }

    /// Whether the verdicts on systems side by side are shown. The class guesses first.
    pub fn shows_verdicts(&self) -> bool {
        self.shows_verdicts
    }

    /// Whether the speaker's window is open.
    pub fn has_speaker(&self) -> bool {
        self.has_speaker
    }

    /// Whether the screen is blank, so that a class looks elsewhere.
    pub fn is_blank(&self) -> bool {
        self.blank
    }

    /// Executes a command. `lesson` is the lesson that is open, and `now_ms` counts from the Unix epoch.
    pub(crate) fn execute(
        &mut self,
        command: LectureCommand,
        lesson: Option<&LessonView>,
        now_ms: u64,
    ) -> Outcome {
        match command {
            LectureCommand::Plan(plan) => return self.execute_plan(plan, now_ms),
            LectureCommand::TurnOnwards(turn) => return self.go_onwards(turn, lesson),
            LectureCommand::TurnBackwards(turn) => return self.go_backwards(turn),

            LectureCommand::ToggleBlank => self.blank = !self.blank,
            LectureCommand::VerdictsShown(are_shown) => self.shows_verdicts = are_shown,
            LectureCommand::ShowSpeaker(is_open) => self.has_speaker = is_open,
        }
        Ok(None)
    }

    fn execute_plan(&mut self, command: PlanCommand, now_ms: u64) -> Outcome {
        match command {
            PlanCommand::Open(source) => self.open_plan(&source, LecturePlace::default()),
            PlanCommand::OpenAt(source, place) => self.open_plan(&source, place),
            PlanCommand::GoTo(index) => self.show_part(index, LessonOpening::Start),
            PlanCommand::Return => self.return_to_plan(),
            PlanCommand::ResetClock => {
                if let Some(plan) = &mut self.talk.plan {
                    plan.reset_clock(now_ms);
                }
                Ok(None)
            }
            PlanCommand::End => Ok(Some(LectureEffect::End)),
        }
    }

    fn open_plan(&mut self, source: &LectureSource, place: LecturePlace) -> Outcome {
        let mut plan = Plan::new(source, place)?;
        let parts = plan.lecture.parts().iter();
        for table in parts.filter(|it| matches!(it.content, Content::Table(_))) {
            Staging::of(table)?;
        }
        let continues = |before: &Plan| before.fragment == plan.fragment && place.part > 0;
        plan.started_ms = self
            .talk
            .plan
            .take()
            .filter(continues)
            .and_then(|it| it.started_ms);
        self.talk.plan = Some(plan);
        self.return_to_plan()
    }

    fn return_to_plan(&self) -> Outcome {
        match self.plan().map(|plan| plan.place) {
            Some(place) => self.show_part(place.part, LessonOpening::Pause(place.pause, None)),
            None => Ok(None),
        }
    }

    fn go_onwards(&mut self, turn: Turn, lesson: Option<&LessonView>) -> Outcome {
        match turn {
            Turn::Takeaway => {
                self.talk.shows_takeaway = true;
                Ok(None)
            }
            Turn::Part(index) => self.show_part(index, LessonOpening::Start),
            Turn::Lesson(next) => {
                let mut earlier = self.talk.earlier.clone();
                earlier.extend(lesson.and_then(|it| it.lesson));
                Ok(Some(show_lesson(next, LessonOpening::Start, earlier)))
            }
            Turn::Plan => self.return_to_plan(),
            Turn::Nowhere => Ok(None),
        }
    }

    fn go_backwards(&mut self, turn: Turn) -> Outcome {
        match turn {
            Turn::Takeaway => {
                self.talk.shows_takeaway = false;
                Ok(None)
            }
            Turn::Part(index) => self.show_part(index, AT_END),
            Turn::Lesson(previous) => {
                let mut earlier = self.talk.earlier.clone();
                earlier.pop();
                Ok(Some(show_lesson(previous, AT_END, earlier)))
            }
            Turn::Plan | Turn::Nowhere => Ok(None),
        }
    }

    fn show_part(&self, index: usize, opening: LessonOpening) -> Outcome {
        let Some(plan) = self.plan() else {
            return Ok(None);
        };
        let stage = match Staging::of(&part(plan, index))? {
            Some(staging) if !staging.lesson.is_for_several() => Stage::Lesson(staging, opening),
            Some(staging) => Stage::Cover(Screen::SideBySide(Rc::new(staging.lesson))),
            None => Stage::Cover(Screen::Slide),
        };
        Ok(Some(LectureEffect::Show(Box::new(Stop {
            stage,
            part: Some(index),
            earlier: Vec::new(),
        }))))
    }

    /// Notes that a stop is now shown, with this lesson in the run of this number.
    pub(crate) fn arrive(
        &mut self,
        stop: Stop,
        lesson: Option<&LessonView>,
        run: u64,
        now_ms: u64,
    ) {
        match stop.stage {
            Stage::Lesson(_, LessonOpening::Pause(pause, _)) => {
                self.talk.shows_takeaway = lesson
                    .is_some_and(|it| it.played.remember.is_some() && pause >= it.pauses.len());
            }
            Stage::Lesson(..) => {}
            Stage::Cover(_) => self.shows_verdicts = false,
        }
        self.talk.earlier = stop.earlier;
        if let (Some(plan), Some(index)) = (&mut self.talk.plan, stop.part) {
            plan.place.part = index;
            plan.run = Some(run);
            if plan.started_ms.is_none() || index == 0 {
                plan.reset_clock(now_ms);
            }
        }
    }

    /// Notes the pause that the lecture has reached, or that the lecturer has turned to something else.
    pub(crate) fn follow(&mut self, projected: &Projected) {
        let Projected {
            run,
            lesson,
            systems,
            is_presented,
            is_covered,
        } = *projected;
        self.talk.shows_takeaway &= is_presented
            && !is_covered
            && systems.is_none()
            && lesson.is_some_and(LessonView::has_ended);
        if let Some(plan) = &mut self.talk.plan {
            let pause = match (&plan.part().content, systems) {
                (Content::Lesson(own), Some(shown)) if own == shown => Some(0),
                (_, Some(_)) => None,
                (Content::Slide(_), None) => is_presented.then_some(0),
                (_, None) => lesson.map(|it| it.current + usize::from(self.talk.shows_takeaway)),
            };
            match pause {
                Some(reached) if plan.run == Some(run) && !is_covered => plan.place.pause = reached,
                _ => plan.run = None,
            }
        }
    }

    /// Takes up a plan after a reload, or removes it, without showing anything.
    pub(crate) fn set_plan(&mut self, plan: Option<Plan>) {
        self.talk.plan = plan;
    }

    /// Drops all that was about the run that has just been replaced.
    pub(crate) fn change_run(&mut self) {
        self.talk.shows_takeaway = false;
        self.talk.earlier = Vec::new();
    }

    pub(crate) fn end_blank(&mut self) {
        self.blank = false;
    }
}

fn show_lesson(
    lesson: &'static BuiltInLesson,
    opening: LessonOpening,
    earlier: Vec<&'static BuiltInLesson>,
) -> LectureEffect {
    let staging = Staging {
        lesson: LessonSource::BuiltIn(lesson),
        table: None,
        screen: Screen::Lesson,
    };
    LectureEffect::Show(Box::new(Stop {
        stage: Stage::Lesson(staging, opening),
        part: None,
        earlier,
    }))
}
