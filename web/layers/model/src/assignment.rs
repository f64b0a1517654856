//! An assignment while the app shows it.

use std::rc::Rc;

use glassraft_assignments::{Assignment, Work};

/// Whose work on an assignment is shown.
#[derive(Clone, Debug, PartialEq)]
pub enum Author {
    /// The student has yet to type a name.
    Unknown,
    /// The student with this name, whose work is a part of the progress.
    User(String),
    /// The work came as a link. It is shown as it is, and not stored.
    Linked(Rc<Work>),
}

#[derive(Clone, Debug, PartialEq)]
pub struct OpenAssignment {
    pub assignment: Rc<Assignment>,
    pub author: Author,
}

impl OpenAssignment {
    /// Reads the link for the class, or one that a student has handed in. `None` if the fragment is neither.
    pub fn from_fragment(fragment: &str) -> Option<Result<Self, String>> {
        let open = |assignment, author| Self {
            assignment: Rc::new(assignment),
            author,
        };
        if let Some(read) = Assignment::from_fragment(fragment) {
            return Some(read.map(|assignment| open(assignment, Author::Unknown)));
        }
        Some(Work::from_fragment(fragment)?.and_then(|work| {
            let assignment = work.assignment().map_err(|error| error.to_string())?;
            Ok(open(assignment, Author::Linked(Rc::new(work))))
        }))
    }

    pub fn to_fragment(&self) -> Option<String> {
        match &self.author {
            Author::Linked(work) => work.to_fragment(),
            Author::Unknown | Author::User(_) => Some(self.assignment.to_fragment()),
        }
    }
}
