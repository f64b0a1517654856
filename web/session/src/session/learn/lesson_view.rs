//! The part of the view that shows the open lesson.

use std::collections::BTreeMap;
use std::rc::Rc;

use glassraft_experiments::Experiment;
use glassraft_lessons::lesson::{BuiltInLesson, Invitation, Named, Pause, PlayedLesson};

use crate::model::PageView;

/// The lesson as the app shows it.
#[derive(Clone, Debug)]
pub struct LessonView {
    /// The built-in lesson that plays; `None` for a user's own lesson.
    pub lesson: Option<&'static BuiltInLesson>,
    pub played: Rc<PlayedLesson>,
    pub pauses: Rc<[Pause]>,
    /// What the views keep in sight at each pause, if the lesson declares it.
    pub focus: Option<Rc<[Named]>>,
    /// For each pause, the experiment whose chart takes the place of the view.
    pub charts: Rc<[Option<Rc<Experiment>>]>,
    /// What the learner may do at the current pause instead of pressing *Next*.
    pub(crate) invitation: Option<Invitation>,
    /// Whether the lesson has the setting `audience: beginners`.
    pub(crate) declares_beginners: bool,
    /// The pause that is shown, or that the run plays to.
    pub current: usize,
    /// Whether the run has come to the current pause.
    pub arrived: bool,
    /// Whether the user has left the script: by an action, or by moving to another moment.
    pub left: bool,
    /// The chosen answers, by the index of their step.
    pub guesses: Rc<BTreeMap<usize, usize>>,
}

impl LessonView {
    /// Whether the lesson lets the user ask why. A beginner who reads it alone has yet to learn the terms that the answers use.
    pub(crate) fn allows_asking(&self, page: PageView) -> bool {
        if self.is_plain() {
            return false;
        }
        let is_too_early = self.is_for_beginners() && page != PageView::Presenting;
        self.left || self.arrived && !self.waits_for_answer() && !is_too_early
    }

    /// Whether the lesson has yet to explain roles, so that the app shows as little as it can.
    pub fn is_plain(&self) -> bool {
        self.focus
            .as_ref()
            .is_some_and(|focus| focus[self.current].hides_roles)
    }

    /// Whether the reader knows only the terms that the course has introduced so far. Such a lesson shows no commands, no rules and
    /// no captions between its pauses, because these would use other terms.
    pub fn is_for_beginners(&self) -> bool {
        self.declares_beginners || self.is_plain()
    }

    /// The first event whose reply to a client is drawn. Students do not see the preparation, and a beginner would take the reply of an
    /// earlier step for that of the present one.
    pub fn first_shown_reply(&self) -> u64 {
        let Pause { run, step, .. } = self.pauses[self.current];
        let earlier = self
            .pauses
            .iter()
            .rfind(|pause| pause.run == run && pause.step < step);
        let step_start = if self.is_for_beginners() && !self.left {
            earlier.map(|pause| pause.position)
        } else {
            None
        };
        step_start
            .unwrap_or_else(|| self.played.start_of(run))
            .events
    }

    /// Whether the lesson has asked a question, and not yet answered it.
    pub fn waits_for_answer(&self) -> bool {
        let pause = self.pauses[self.current];
        let has_question = self.played.steps[pause.step].question.is_some();
        self.arrived && !self.left && !pause.answered && has_question
    }

    /// Whether the lesson has asked a question to which the learner has yet to choose an answer.
    pub fn needs_guess(&self) -> bool {
        self.waits_for_answer() && !self.guesses.contains_key(&self.pauses[self.current].step)
    }

    /// Whether the lesson waits at its last pause.
    pub(crate) fn has_ended(&self) -> bool {
        self.arrived && !self.left && self.current + 1 == self.pauses.len()
    }

    /// The name of the present step's question, unique in the lesson.
    pub fn question_name(&self) -> Option<String> {
        let step = self.pauses[self.current].step;
        let has_question = self.played.steps[step].question.is_some();
        has_question.then(|| format!("{}", step + 1))
    }
}

impl PartialEq for LessonView {
    fn eq(&self, other: &Self) -> bool {
        let state = |view: &Self| (view.current, view.arrived, view.left);
        Rc::ptr_eq(&self.played, &other.played)
            && Rc::ptr_eq(&self.guesses, &other.guesses)
            && state(self) == state(other)
    }
}
