//! A generated question while a student works on it, and its address.

use std::rc::Rc;

use glassraft_practice::{
    Answer, Feedback, Input, Kind, LessonForm, Part, PracticeError, Question, QuestionId, Value,
};

/// The parameter of an address that names the question.
const QUESTION: &str = "practice";

/// The parameter of an address whose practice stays with one kind of question.
const ONLY: &str = "only";

#[derive(Clone, Debug, PartialEq)]
pub struct Exercise {
    pub question: Rc<Question>,
    /// What the student has entered for each part of the question.
    pub given: Vec<Option<Value>>,
    /// The feedback on the answer; `None` until the answer has been checked. From then on, `given` does not change.
    pub feedback: Option<Feedback>,
    /// Whether the following questions are of the same kind.
    pub keeps_kind: bool,
    /// The lesson about the question that is shown in its place.
    pub lesson: Option<LessonForm>,
}

impl Exercise {
    pub fn new(id: QuestionId, keeps_kind: bool) -> Self {
        Self::of(Question::of(id), keeps_kind)
    }

    pub fn of(question: Question, keeps_kind: bool) -> Self {
        // Leaving a log as it is counts as an answer.
        let given = question.parts().iter().map(|part| match part.input() {
            Input::Log { start, .. } => Some(Value::Log(start.clone())),
            Input::Choice(_) | Input::Nodes(_) => None,
        });
        Self {
            given: given.collect(),
            question: Rc::new(question),
            feedback: None,
            keeps_kind,
            lesson: None,
        }
    }

    /// The kind of question that the student has chosen; `None` for all of them.
    pub fn chosen_kind(&self) -> Option<Kind> {
        self.keeps_kind.then(|| self.question.kind())
    }

    pub fn enter(&mut self, part: usize, value: Option<Value>) {
        if let (Some(given), None) = (self.given.get_mut(part), &self.feedback) {
            *given = value;
        }
    }

    /// Takes up what the student had entered earlier, unless it does not suit this question.
    pub fn resume(&mut self, given: &[Option<Value>]) {
        let parts = self.question.parts();
        let suits = |(part, value): (&Part, &Option<Value>)| match (part.input(), value) {
            (Input::Choice(choices), Some(chosen)) => choices.contains(chosen),
            (Input::Nodes(known), Some(Value::Nodes(chosen))) => {
                chosen.iter().all(|node| known.contains(node))
            }
            (Input::Log { .. }, Some(Value::Log(_))) | (_, None) => true,
            (Input::Log { .. } | Input::Nodes(_), Some(_)) => false,
        };
        if parts.len() == given.len() && parts.iter().zip(given).all(suits) {
            self.given = given.to_vec();
        }
    }

    /// The student's answer, or `None` until every part has been answered.
    pub fn answer(&self) -> Option<Answer> {
        let values: Option<Vec<Value>> = self.given.iter().cloned().collect();
        values.map(Answer::new)
    }

    pub fn to_fragment(&self) -> String {
        let question = format!("{QUESTION}={}", self.question.id());
        if self.keeps_kind {
            format!("{question}&{ONLY}")
        } else {
            question
        }
    }
}

/// What an address asks to practise.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PracticeLink {
    /// Whatever comes next for this student: `practice`, or `practice=vote` for one kind.
    Next(Option<Kind>),
    /// `practice=vote1-48213`, with `&only` if the kind is kept.
    Question { id: QuestionId, keeps_kind: bool },
}

impl PracticeLink {
    /// Reads the fragment of an address; `None` if it is not about practice.
    pub fn read(fragment: &str) -> Option<Result<Self, PracticeError>> {
        let named = fragment.split('&').find_map(|parameter| {
            let (name, value) = parameter.split_once('=').unwrap_or((parameter, ""));
            (name == QUESTION).then_some(value)
        })?;
        let kind = Kind::from_key(named);
        if named.is_empty() || kind.is_some() {
            return Some(Ok(Self::Next(kind)));
        }
        let keeps_kind = fragment.split('&').any(|parameter| parameter == ONLY);
        Some(named.parse().map(|id| Self::Question { id, keeps_kind }))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_address_gives_the_same_question_again() {
        for (kind, keeps_kind) in Kind::ALL.iter().zip([true, false].into_iter().cycle()) {
            let id = QuestionId::new(*kind, 7);
            let fragment = Exercise::new(id, keeps_kind).to_fragment();
            let expected = PracticeLink::Question { id, keeps_kind };
            assert_eq!(PracticeLink::read(&fragment), Some(Ok(expected)));
        }
    }

    #[test]
    fn only_entries_that_suit_the_question_are_taken_up() {
        for kind in Kind::ALL {
            let untouched = Exercise::new(QuestionId::new(*kind, 7), false);
            let mut exercise = untouched.clone();
            exercise.resume(&[]);
            exercise.resume(&vec![Some(Value::Number(u64::MAX)); untouched.given.len()]);
            assert_eq!(exercise, untouched);
            let right = untouched.question.right();
            exercise.resume(&Vec::from_iter(right.values().iter().cloned().map(Some)));
            assert_eq!(exercise.answer().as_ref(), Some(right));
        }
    }

    #[test]
    fn an_address_can_leave_the_question_open() {
        let next = |kind| Some(Ok(PracticeLink::Next(kind)));
        assert_eq!(PracticeLink::read("practice"), next(None));
        assert_eq!(
            PracticeLink::read("practice=win"),
            next(Some(Kind::Election))
        );
        assert_eq!(PracticeLink::read("scene=practice"), None);
        assert!(matches!(
            PracticeLink::read("practice=vote1-x"),
            Some(Err(_))
        ));
    }
}
