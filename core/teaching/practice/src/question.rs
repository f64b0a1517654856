//! A question, and the feedback on an answer.

use std::rc::Rc;

use glassraft_base::Wording;

use crate::answer::{Answer, Part};
use crate::content::{Content, Demonstration, Message, Mistake, Poll, Reason, ShownNode};
use crate::error::PracticeError;
use crate::id::QuestionId;
use crate::kinds::{Kind, Subject};
use crate::topic::Topic;

/// A generated question with its answer.
#[derive(Clone, Debug)]
pub struct Question {
    id: QuestionId,
    subject: Rc<dyn Subject>,
    content: Rc<Content>,
}

/// The id decides everything else.
impl PartialEq for Question {
    fn eq(&self, other: &Self) -> bool {
        self.id == other.id
    }
}

impl Eq for Question {}

impl Question {
    /// Generates a question.
    #[must_use]
    pub fn of(id: QuestionId) -> Self {
        let mut dice = id.dice();
        let case = dice.position(id.kind().topics().len());
        let subject = id.kind().generate(case, &mut dice);
        Self {
            id,
            content: Rc::new(subject.content(&mut dice)),
            subject,
        }
    }

    /// The id from which the question can be generated again.
    #[must_use]
    pub fn id(&self) -> QuestionId {
        self.id
    }

    /// The kind of the question.
    #[must_use]
    pub fn kind(&self) -> Kind {
        self.id.kind()
    }

    /// The rule that the question tests.
    #[must_use]
    pub fn topic(&self) -> Topic {
        self.id.topic()
    }

    /// The sentences with which the question begins.
    #[must_use]
    pub fn prompt(&self) -> &Wording {
        &self.content.prompt
    }

    /// The one to five nodes that the question shows.
    #[must_use]
    pub fn rows(&self) -> &[ShownNode] {
        &self.content.rows
    }

    /// The request that arrives, if the student plays a node.
    #[must_use]
    pub fn message(&self) -> Option<&Message> {
        self.content.message.as_ref()
    }

    /// The one to four things that the question asks.
    #[must_use]
    pub fn parts(&self) -> &[Part] {
        &self.content.parts
    }

    /// The right answer.
    #[must_use]
    pub fn right(&self) -> &Answer {
        &self.content.right
    }

    /// The reasons for the right answer.
    #[must_use]
    pub fn reasons(&self) -> &[Reason] {
        &self.content.reasons
    }

    /// The question as multiple choice.
    #[must_use]
    pub fn poll(&self) -> &Poll {
        &self.content.poll
    }

    /// The misconceptions that lead to a wrong answer here, beginning with the one for which the state was chosen. Nodes
    /// with changed rules work these answers out, which takes about as long as generating the question.
    #[must_use]
    pub fn mistakes(&self) -> Vec<Mistake> {
        let mut all = self.subject.mistakes(self.right());
        all.retain(|mistake| mistake.answer != *self.right());
        all
    }

    /// Compares an answer with the right one, and looks for the misconception behind a wrong one.
    #[must_use]
    pub fn judge(&self, answer: &Answer) -> Feedback {
        let is_right = answer == self.right();
        let right = self.right().values().iter().enumerate();
        let parts = right.map(|(part, value)| answer.values().get(part) == Some(value));
        let mistakes = if is_right {
            Vec::new()
        } else {
            self.mistakes()
        };
        Feedback {
            is_right,
            parts: parts.collect(),
            mistake: self.diagnosis(&mistakes, answer).cloned(),
        }
    }

    /// The mistake that gives this very answer, or else one that goes wrong in the same way where it first does.
    pub(crate) fn diagnosis<'a>(
        &self,
        mistakes: &'a [Mistake],
        answer: &Answer,
    ) -> Option<&'a Wording> {
        let begins_alike = |mistake: &&Mistake| {
            let pairs = mistake.answer.values().iter().zip(self.right().values());
            let mut parts = pairs.zip(answer.values());
            let first = parts.find(|((wrong, right), _)| wrong != right);
            first.is_some_and(|((wrong, _), given)| wrong == given)
        };
        let exact = mistakes.iter().find(|mistake| mistake.answer == *answer);
        let found = exact.or_else(|| mistakes.iter().find(begins_alike));
        found.map(Mistake::wording)
    }

    /// Reads the textual form of an answer, such as `no yes`, `yes no 1124 2` or `n1,n3,n4`.
    ///
    /// # Errors
    /// The text does not have a value of the right type for each part.
    pub fn read_answer(&self, text: &str) -> Result<Answer, PracticeError> {
        Answer::read(text, self.parts())
    }

    pub(crate) fn demonstration(&self) -> Demonstration {
        self.subject.demonstration(self.right())
    }
}

/// The verdict on an answer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Feedback {
    is_right: bool,
    parts: Vec<bool>,
    mistake: Option<Wording>,
}

impl Feedback {
    /// Whether the whole answer is right.
    #[must_use]
    pub fn is_right(&self) -> bool {
        self.is_right
    }

    /// Whether each part is right.
    #[must_use]
    pub fn parts(&self) -> &[bool] {
        &self.parts
    }

    /// The student's mistake, if a known misconception explains the answer.
    #[must_use]
    pub fn mistake(&self) -> Option<&Wording> {
        self.mistake.as_ref()
    }
}
