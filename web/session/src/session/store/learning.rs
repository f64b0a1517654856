//! The commands of a student: the path, quizzes and tasks.
//!
//! A question of a quiz is its lesson with another seed, played up to that question.

use std::rc::Rc;

use glassraft_lessons::lesson::LessonSource;
use glassraft_lessons::task::TaskSource;

use crate::browser;
use crate::model::{Advance, CommandError, Item, Notice, Quiz, QuizKind, Screen};
use crate::session::cluster::player::{Deferred, Player};
use crate::session::command::LearnCommand;
use crate::session::exam::screen_behind;
use crate::session::learn::coursework::Coursework;
use crate::session::learn::lesson_preparation::LessonOpening;
use crate::session::view::{QuestionState, View};

use super::Store;
use super::progress::record;

impl Store {
    pub(super) fn learn(&self, command: LearnCommand, view: &mut View) -> Result<(), CommandError> {
        match command {
            LearnCommand::Open(item) => self.open_item(item, view)?,
            LearnCommand::FinishSideBySide => {
                if let Some(&LessonSource::BuiltIn(lesson)) = view.side_by_side().map(Rc::as_ref) {
                    record(&Advance::Finished(lesson), view);
                }
            }
            LearnCommand::StartQuiz(kind) => self.start_quiz(kind, view)?,
            LearnCommand::DismissQuiz => view.quiz = None,
            LearnCommand::OpenTask(task) => self.open_task(task, view)?,
            LearnCommand::WatchSolution => {
                if let Some(task) = view.throttled.task.clone() {
                    let attempt = view.run_key;
                    self.show_coursework(
                        Coursework::open_solution((*task.source).clone())?,
                        Screen::Task,
                        view,
                    );
                    if !(task.student_actions.is_empty() && task.attempts.is_empty()) {
                        self.shelf().former = Some(attempt);
                        view.notice = Some(Rc::new(Notice::RunReplaced));
                    }
                }
            }
            LearnCommand::RestartTask => {
                view.playing = true;
                view.notice = None;
                // Each attempt is a branch, so the present one is kept.
                self.0
                    .session
                    .borrow_mut()
                    .player
                    .fork_at(0, Deferred::Nothing)?;
            }
            LearnCommand::ShowHint => {
                if let Some(task) = &view.throttled.task {
                    record(&Advance::Hinted(task.prepared.title.original()), view);
                }
            }
            LearnCommand::LeaveTask => match view.work_of_task().cloned() {
                Some(work) => self.resume_work(&work, view)?,
                None => self.close_screen(view),
            },
        }
        Ok(())
    }

    fn open_item(&self, item: Item, view: &mut View) -> Result<(), CommandError> {
        match (item, view.progress.place(item)) {
            (Item::Task(task), _) => self.open_task(TaskSource::BuiltIn(task).into(), view),
            (Item::Lesson(lesson), None) => {
                self.open_lesson(LessonSource::BuiltIn(lesson), LessonOpening::Start, view)
            }
            (Item::Lesson(lesson), Some(place)) => {
                let opening = LessonOpening::Pause(place.pause, None);
                self.open_lesson(LessonSource::BuiltIn(lesson), opening, view)?;
                view.playing = false;
                Ok(())
            }
        }
    }

    fn start_quiz(&self, kind: QuizKind, view: &mut View) -> Result<(), CommandError> {
        let questions = match kind {
            QuizKind::Again => view.progress.due(browser::today()),
            QuizKind::Test => view.progress.seen_questions(),
        };
        match Quiz::new(kind, questions, browser::random()) {
            Some(quiz) => self.ask(quiz, view),
            None => Ok(()),
        }
    }

    /// Goes on in the quiz: back to its question, to the answer once there is a guess, or to the next question.
    pub(super) fn continue_quiz(&self, view: &mut View) -> Result<(), CommandError> {
        match view.question_state() {
            Some(QuestionState::Left) => {
                view.playing = false;
                self.in_lesson(Coursework::return_to_question)
            }
            Some(QuestionState::Guessed) => {
                view.playing = self.in_lesson(Coursework::next_pause)?;
                Ok(())
            }
            Some(QuestionState::Answered) => match view.quiz.as_deref() {
                Some(quiz) if quiz.answers.len() < quiz.questions.len() => {
                    let present = Some(quiz.answers.len());
                    self.ask(
                        Quiz {
                            present,
                            ..quiz.clone()
                        },
                        view,
                    )
                }
                _ => {
                    self.leave_lesson(view);
                    Ok(())
                }
            },
            Some(QuestionState::Playing | QuestionState::Open) | None => Ok(()),
        }
    }

    /// Leaves the lesson for the tool that has made it, for the result of its quiz, or else for where the user came from.
    pub(super) fn leave_lesson(&self, view: &mut View) {
        match screen_behind(&view.screen) {
            Some(tool) => self.show_screen(tool, view),
            None if view.question().is_some() => self.show_screen(Screen::Learn, view),
            None => self.close_screen(view),
        }
    }

    /// Executes a command of the open lesson.
    pub(super) fn in_lesson<T>(
        &self,
        command: impl FnOnce(&mut Coursework, &mut Player) -> T,
    ) -> T {
        let session = &mut *self.0.session.borrow_mut();
        command(&mut session.coursework, &mut session.player)
    }

    fn ask(&self, quiz: Quiz, view: &mut View) -> Result<(), CommandError> {
        if let Some(question) = quiz.question() {
            self.show_coursework(
                Coursework::open_question(question, quiz.question_seed())?,
                Screen::Lesson,
                view,
            );
            view.quiz = Some(Rc::new(quiz));
        }
        Ok(())
    }
}
