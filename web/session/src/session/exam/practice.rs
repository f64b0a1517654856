//! Practice with generated questions.

use std::rc::Rc;

use glassraft_practice::{Kind, LessonForm, QuestionId};

use crate::model::{Advance, Exercise, Notice, PageView, PracticeLink, Screen};
use crate::session::learn::lesson_preparation::LessonOpening;
use crate::texts::told;

use super::command::PracticeCommand;
use super::effect::{ExamContext, ExamEffect, screen_behind};

pub(super) fn execute(command: PracticeCommand, context: &ExamContext) -> Vec<ExamEffect> {
    match (command, shown_exercise(context).cloned()) {
        (PracticeCommand::Next(kind), _) => ask_next(kind, context),
        (_, None) => Vec::new(),
        (PracticeCommand::AnotherLikeThis, Some(asked)) => {
            let done = &context.progress.practice;
            let id = done.another_like(asked.question.id(), context.random);
            open_exercise(id, asked.keeps_kind)
        }
        (PracticeCommand::Enter(part, value), Some(mut exercise)) => {
            exercise.enter(part, value);
            vec![ExamEffect::Update(Screen::Practice(Rc::new(exercise)))]
        }
        (PracticeCommand::Check, Some(exercise)) => check(exercise, context.page),
        (PracticeCommand::Play(form), Some(exercise)) => play_exercise(exercise, form),
    }
}

/// Opens the practice that the fragment of an address asks for; `None` if it asks for something else.
pub(super) fn open_address(fragment: &str, context: &ExamContext) -> Option<Vec<ExamEffect>> {
    let played = shown_exercise(context).filter(|open| open.lesson.is_some());
    Some(match PracticeLink::read(fragment)? {
        Ok(PracticeLink::Next(kind)) => ask_next(kind, context),
        // *Back* from its lesson shows the question as the student left it.
        Ok(PracticeLink::Question { id, .. })
            if played.is_some_and(|open| open.question.id() == id) =>
        {
            vec![ExamEffect::Show(screen_behind(context.screen)?)]
        }
        Ok(PracticeLink::Question { id, keeps_kind }) => open_exercise(id, keeps_kind),
        Err(error) => {
            let mut effects = ask_next(None, context);
            effects.push(ExamEffect::SetNotice(Some(Notice::UnknownQuestion(error))));
            effects
        }
    })
}

fn shown_exercise<'a>(context: &ExamContext<'a>) -> Option<&'a Exercise> {
    match context.screen {
        Screen::Practice(exercise) => Some(exercise),
        _ => None,
    }
}

fn ask_next(kind: Option<Kind>, context: &ExamContext) -> Vec<ExamEffect> {
    let done = &context.progress.practice;
    open_exercise(done.next(context.random, kind.as_slice()), kind.is_some())
}

fn open_exercise(id: QuestionId, keeps_kind: bool) -> Vec<ExamEffect> {
    let screen = Screen::Practice(Rc::new(Exercise::new(id, keeps_kind)));
    vec![ExamEffect::Show(screen), ExamEffect::SetNotice(None)]
}

fn play_exercise(mut exercise: Exercise, form: LessonForm) -> Vec<ExamEffect> {
    let lesson = exercise.question.lesson(form, told);
    exercise.lesson = Some(form);
    let screen = Screen::Practice(Rc::new(exercise));
    match form {
        LessonForm::AskFirst => vec![ExamEffect::play(lesson, screen), ExamEffect::OpenClass],
        // The first step repeats the question, which the student has just answered.
        LessonForm::Watch => vec![ExamEffect::OpenLesson(
            lesson,
            screen,
            LessonOpening::SecondPause,
        )],
    }
}

fn check(mut exercise: Exercise, page: PageView) -> Vec<ExamEffect> {
    if exercise.feedback.is_some() {
        return Vec::new();
    }
    let Some(answer) = exercise.answer() else {
        return Vec::new();
    };
    let feedback = exercise.question.judge(&answer);
    exercise.feedback = Some(feedback.clone());
    let advance = Advance::Practised(Rc::clone(&exercise.question), feedback);
    let mut effects = vec![ExamEffect::Update(Screen::Practice(Rc::new(exercise)))];
    // On a projector the whole class has answered, so the answer does not count towards the user's own progress.
    if page != PageView::Presenting {
        effects.push(ExamEffect::Record(advance));
    }
    effects
}
