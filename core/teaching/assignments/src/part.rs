//! A task or a question of an assignment.

use std::fmt;

use glassraft_lessons::task::{Task, TaskSource};
use glassraft_practice::{Kind, Question, QuestionId};

use crate::review::Dialect;

/// A number of points, in hundredths.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Points(pub u32);

impl fmt::Display for Points {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(&Dialect::Plain.decimal(self.0))
    }
}

/// What a part asks.
#[derive(Clone, Debug)]
pub(crate) enum Subject {
    Task(TaskSource, Box<Task>),
    /// A kind, and the number of earlier questions of that kind.
    Question(Kind, usize),
}

impl Subject {
    /// A key that tells this part from the others, and survives corrections of its prose.
    pub(crate) fn key(&self) -> String {
        match self {
            Self::Task(TaskSource::BuiltIn(task), _) => format!("task {}", task.name),
            Self::Task(TaskSource::Text(_), task) => format!("task {}", task.rules_digest()),
            Self::Question(kind, earlier) => format!("question {} {earlier}", kind.key()),
        }
    }
}

/// A task or a generated question, which has a column in the table of marks.
#[derive(Clone, Debug)]
pub struct Part {
    pub(crate) subject: Subject,
    /// What the part is worth.
    pub points: Points,
    /// What the student is asked to explain.
    pub explain: Option<String>,
    /// The most hints that the student may see; `None` for all.
    pub hints: Option<usize>,
    /// The number of lines in the assignment's file before the text of a teacher's own task.
    pub lines_before: usize,
}

impl Part {
    /// The title of the task, or the name of the kind of question.
    #[must_use]
    pub fn title(&self) -> String {
        match &self.subject {
            Subject::Task(_, task) => task.title().to_owned(),
            Subject::Question(kind, _) => kind.name().to_string(),
        }
    }

    /// The task as it is written, if this is one. [`Task::variant`] makes a student's own from it.
    #[must_use]
    pub fn task(&self) -> Option<(&TaskSource, &Task)> {
        match &self.subject {
            Subject::Task(source, task) => Some((source, task)),
            Subject::Question(..) => None,
        }
    }

    /// The kind of question, if this is one.
    #[must_use]
    pub fn kind(&self) -> Option<Kind> {
        match self.subject {
            Subject::Task(..) => None,
            Subject::Question(kind, _) => Some(kind),
        }
    }

    /// The question of a variant, if this is a question.
    #[must_use]
    pub fn question(&self, variant: u64) -> Option<Question> {
        let seed = u32::try_from(variant % (1 << 32)).ok()?;
        Some(Question::of(QuestionId::new(self.kind()?, seed)))
    }

    /// The fragment of a URL that shows a run of a variant of the task.
    #[must_use]
    pub fn run_fragment(&self, variant: u64, run: &str) -> Option<String> {
        let task = TaskSource::with_variant(&self.task()?.0.to_fragment()?, variant);
        Some(TaskSource::with_run(&task, run))
    }
}
