//! The pieces of which a question consists, whatever its kind.

use std::fmt;

use glassraft_base::{NodeId, Wording, wording};

use crate::answer::{Answer, Input, Part, Value};

/// Everything that a question shows, before and after it is answered.
#[derive(Clone, Debug)]
pub(crate) struct Content {
    pub(crate) prompt: Wording,
    pub(crate) rows: Vec<ShownNode>,
    pub(crate) message: Option<Message>,
    pub(crate) parts: Vec<Part>,
    pub(crate) right: Answer,
    pub(crate) reasons: Vec<Reason>,
    pub(crate) poll: Poll,
}

impl Content {
    /// A question about a table that has one part. A class votes on `options`.
    pub(crate) fn of_table(
        prompt: Wording,
        rows: Vec<ShownNode>,
        part: Part,
        options: Vec<Value>,
        right: Value,
        reasons: Vec<Reason>,
    ) -> Self {
        let right = Answer::from(right);
        let offered = options.into_iter().map(|it| (it.wording(), it.into()));
        Self {
            poll: Poll::new(part.label().clone(), offered, &right),
            prompt,
            rows,
            message: None,
            parts: vec![part],
            right,
            reasons,
        }
    }

    /// A question about a table whose answer is yes or no.
    pub(crate) fn yes_or_no(
        prompt: Wording,
        rows: Vec<ShownNode>,
        label: Wording,
        right: bool,
        reasons: Vec<Reason>,
    ) -> Self {
        let part = Part::new(label, Input::yes_or_no());
        let options = vec![Value::Flag(true), Value::Flag(false)];
        Self::of_table(prompt, rows, part, options, Value::Flag(right), reasons)
    }
}

/// A node as a question shows it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ShownNode {
    pub(crate) node: NodeId,
    pub(crate) log: Vec<u64>,
    pub(crate) compacted: usize,
    pub(crate) commit: Option<u64>,
    pub(crate) is_leader: bool,
    pub(crate) facts: Vec<Field>,
}

impl ShownNode {
    /// A node of which only the log is shown.
    pub(crate) fn plain(node: NodeId, log: &[u64]) -> Self {
        Self {
            node,
            log: log.to_vec(),
            compacted: 0,
            commit: None,
            is_leader: false,
            facts: Vec::new(),
        }
    }

    /// The node.
    #[must_use]
    pub fn node(&self) -> NodeId {
        self.node
    }

    /// The terms of the node's entries, from index 1, including any that a snapshot has replaced.
    #[must_use]
    pub fn log(&self) -> &[u64] {
        &self.log
    }

    /// How many of the first entries of [`Self::log`] a snapshot has replaced.
    #[must_use]
    pub fn compacted(&self) -> usize {
        self.compacted
    }

    /// The node's commitIndex, if that is part of the question.
    #[must_use]
    pub fn commit(&self) -> Option<u64> {
        self.commit
    }

    /// Whether the node is the leader of its term.
    #[must_use]
    pub fn is_leader(&self) -> bool {
        self.is_leader
    }

    /// The variables that matter besides the log.
    #[must_use]
    pub fn facts(&self) -> &[Field] {
        &self.facts
    }
}

/// A variable of a node, or a field of a message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Field {
    name: &'static str,
    value: Wording,
}

impl Field {
    pub(crate) fn new(name: &'static str, value: impl Into<Wording>) -> Self {
        let value = value.into();
        Self { name, value }
    }

    /// The field's name in the paper, which is the same in every language.
    #[must_use]
    pub fn name(&self) -> &'static str {
        self.name
    }

    /// The field's value.
    #[must_use]
    pub fn value(&self) -> &Wording {
        &self.value
    }
}

/// Writes the name and the value, as in `term 4`.
impl fmt::Display for Field {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {}", self.name, self.value)
    }
}

/// Each field with its value, in a language.
pub(crate) fn said(fields: &[Field], say: &dyn Fn(&Wording) -> String) -> Vec<String> {
    let each = |field: &Field| format!("{} {}", field.name, say(&field.value));
    fields.iter().map(each).collect()
}

/// The request that the student has to answer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Message {
    pub(crate) name: &'static str,
    pub(crate) from: NodeId,
    pub(crate) fields: Vec<Field>,
}

impl Message {
    /// The message's name and its sender.
    #[must_use]
    pub fn title(&self) -> Wording {
        wording!("{name} from {node}", name = self.name, node = self.from)
    }

    /// The message's fields other than its sender.
    #[must_use]
    pub fn fields(&self) -> &[Field] {
        &self.fields
    }
}

/// A rule that decides the answer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Reason {
    pub(crate) rule: Wording,
    pub(crate) check: Option<String>,
}

impl Reason {
    pub(crate) fn new(rule: Wording, check: String) -> Self {
        let check = Some(check);
        Self { rule, check }
    }

    /// The rule, in whole sentences.
    #[must_use]
    pub fn rule(&self) -> &Wording {
        &self.rule
    }

    /// The rule applied to the values of the question, such as `term 4 > currentTerm 3`. It needs no translation.
    #[must_use]
    pub fn check(&self) -> Option<&str> {
        self.check.as_deref()
    }
}

/// A misconception, and the wrong answer to which it leads.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Mistake {
    pub(crate) answer: Answer,
    pub(crate) wording: Wording,
}

impl Mistake {
    pub(crate) fn new(answer: impl Into<Answer>, wording: Wording) -> Self {
        let answer = answer.into();
        Self { answer, wording }
    }

    /// The wrong answer.
    #[must_use]
    pub fn answer(&self) -> &Answer {
        &self.answer
    }

    /// Tells the student what they have done.
    #[must_use]
    pub fn wording(&self) -> &Wording {
        &self.wording
    }
}

/// A question in the form in which a class votes on it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Poll {
    question: Wording,
    options: Vec<Wording>,
    answers: Vec<Answer>,
    right: usize,
}

impl Poll {
    pub(crate) fn new(
        question: Wording,
        offered: impl IntoIterator<Item = (Wording, Answer)>,
        right: &Answer,
    ) -> Self {
        let (options, answers): (_, Vec<Answer>) = offered.into_iter().unzip();
        let found = answers.iter().position(|answer| answer == right);
        Self {
            right: found.expect("each kind offers the right answer"),
            question,
            options,
            answers,
        }
    }

    /// What is asked.
    #[must_use]
    pub fn question(&self) -> &Wording {
        &self.question
    }

    /// The two to four options.
    #[must_use]
    pub fn options(&self) -> &[Wording] {
        &self.options
    }

    /// The whole answer for which each option stands.
    #[must_use]
    pub fn answers(&self) -> &[Answer] {
        &self.answers
    }

    /// The position of the right option.
    #[must_use]
    pub fn right(&self) -> usize {
        self.right
    }
}

/// How real nodes show the answer.
#[derive(Debug)]
pub(crate) struct Demonstration {
    /// The table from which the nodes start.
    pub(crate) start: String,
    /// Whether the table in `start` has the logs of the question.
    pub(crate) has_logs: bool,
    /// The steps, of which there is at least one.
    pub(crate) acts: Vec<Act>,
}

/// One step of a [`Demonstration`].
#[derive(Debug)]
pub(crate) struct Act {
    pub(crate) text: Wording,
    /// Console lines, of which the last is an `expect` that still holds in a later step.
    pub(crate) lines: String,
}
