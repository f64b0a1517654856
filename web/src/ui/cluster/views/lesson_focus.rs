//! What the open lesson or task names: values, keys, log indexes, terms and variables. Every view keeps them in sight.

pub(super) use glassraft_lessons::lesson::Named;

use std::rc::Rc;

use glassraft_lessons::lesson::{PlayedLesson, Text};
use glassraft_lessons::task::PreparedTask;
use glassraft_lessons::visible_data::in_texts;
use yew::prelude::*;

use crate::session::{View, use_view};
use crate::ui::shared::widgets::PtrEq;

/// The lesson or task whose text is shown.
#[derive(Clone, PartialEq)]
enum Source {
    /// The `focus` lines of all pauses, and the index of the current one.
    Declared(Rc<[Named]>, usize),
    Lesson {
        played: PtrEq<PlayedLesson>,
        step: usize,
        is_answered: bool,
    },
    Task(PtrEq<PreparedTask>),
}

impl Source {
    fn of(view: &View) -> Option<Self> {
        let Some(lesson) = &view.throttled.lesson else {
            let task = view.throttled.task.as_ref()?;
            return Some(Self::Task(PtrEq(Rc::clone(&task.prepared))));
        };
        if let Some(focus) = &lesson.focus {
            return Some(Self::Declared(Rc::clone(focus), lesson.current));
        }
        let pause = lesson.pauses.get(lesson.current)?;
        Some(Self::Lesson {
            played: PtrEq(Rc::clone(&lesson.played)),
            step: pause.step,
            is_answered: pause.answered,
        })
    }

    fn named(&self) -> Named {
        let (step, is_answered) = match self {
            Self::Declared(focus, pause) => return focus.get(*pause).cloned().unwrap_or_default(),
            Self::Task(task) => {
                let texts: Vec<_> = task.intro.iter().chain(&task.goals).collect();
                return in_texts(&texts);
            }
            Self::Lesson {
                played,
                step,
                is_answered,
            } => (&played.steps[*step], *is_answered),
        };
        let told = [&step.heading].into_iter().chain(&step.part.text);
        // The most important text comes first.
        let texts: Vec<&Text> = match &step.question {
            None => told.collect(),
            Some(question) => {
                let asked = [&question.text].into_iter().chain(&question.answers);
                if is_answered {
                    asked.chain(&question.reveal.text).collect()
                } else {
                    asked.chain(told).collect()
                }
            }
        };
        in_texts(&texts)
    }
}

/// What the current step of a lesson names, or the open task. It is worked out once for each pause.
#[hook]
pub(super) fn use_named() -> Rc<Named> {
    let shown = use_view(Source::of);
    use_memo(shown, |source| {
        source.as_ref().map(Source::named).unwrap_or_default()
    })
}
