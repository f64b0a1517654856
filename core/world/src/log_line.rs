//! The lines in the log of a node's program.

use std::fmt;
use std::ops::Deref;
use std::rc::Rc;

/// A line that a program has logged, or that Glassraft has added to the log of a student's program.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LogLine {
    /// The text, without its line end.
    pub text: Rc<str>,
    /// What Glassraft says with the line; `None` if it is the program's own. Neither traces nor hashes contain this.
    pub remark: Option<Rc<Remark>>,
}

/// What Glassraft has to say about a student's program.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Remark {
    /// The program has made a usual mistake, which the line explains.
    Mistake,
    /// The program has sent a message to a receiver that does not exist.
    NoReceiver {
        /// The receiver's name, in the words of the program.
        receiver: String,
        /// The message's type, in the words of the program.
        kind: String,
    },
    /// The program sends more messages than are passed on.
    MessagesLeftOut,
    /// The program makes more reports than are passed on.
    ReportsLeftOut,
    /// The program has ended by itself, with this status.
    Ended(String),
}

impl LogLine {
    /// A line that Glassraft adds.
    #[must_use]
    pub fn of_remark(text: impl Into<Rc<str>>, remark: Remark) -> Self {
        Self {
            text: text.into(),
            remark: Some(Rc::new(remark)),
        }
    }

    /// What Glassraft says with the line.
    #[must_use]
    pub fn remark(&self) -> Option<&Remark> {
        self.remark.as_deref()
    }

    /// Whether the line says what is wrong with the program.
    #[must_use]
    pub fn is_about_mistake(&self) -> bool {
        matches!(
            self.remark(),
            Some(Remark::Mistake | Remark::NoReceiver { .. })
        )
    }
}

impl<T: Into<Rc<str>>> From<T> for LogLine {
    fn from(text: T) -> Self {
        Self {
            text: text.into(),
            remark: None,
        }
    }
}

impl Deref for LogLine {
    type Target = str;

    fn deref(&self) -> &str {
        &self.text
    }
}

impl fmt::Display for LogLine {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.text.fmt(f)
    }
}
