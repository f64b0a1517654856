//! The marks of one student.

use crate::part::Points;

/// What became of a student's hand-in as a whole.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Status {
    /// The hand-in was marked, with however many points.
    Marked,
    /// The student has handed in no link.
    Missing,
    /// The table does not confirm that the name in the link is this student's, or a link in another row may be theirs.
    Unconfirmed,
    /// The link was made for another student in the table.
    Copy,
    /// The link or one of its runs cannot be judged.
    Error,
}

impl Status {
    /// All statuses.
    pub const ALL: [Self; 5] = [
        Self::Marked,
        Self::Missing,
        Self::Unconfirmed,
        Self::Copy,
        Self::Error,
    ];

    /// The word for the status in reports.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::Marked => "marked",
            Self::Missing => "missing",
            Self::Unconfirmed => "unconfirmed",
            Self::Copy => "copy",
            Self::Error => "error",
        }
    }
}

/// The mark for one part.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Mark {
    /// The points earned; `None` if the part was not attempted, or cannot be judged.
    pub points: Option<Points>,
    /// The student's explanation, as it was typed.
    pub explanation: String,
    /// The fragment of a URL that shows the run or the question.
    pub link: Option<String>,
}

/// A row in the table of marks.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StudentMarks {
    /// The line of the input.
    pub line: usize,
    /// The name in the input, or else the one in the link.
    pub name: String,
    pub status: Status,
    /// The mark for each part of the assignment.
    pub marks: Vec<Mark>,
    /// What is missing, and what the teacher should look at.
    pub notes: Vec<String>,
    /// The fragment that was marked; empty if there is none.
    pub link: String,
}

impl StudentMarks {
    /// The sum of the points; `None` if the teacher has to decide.
    #[must_use]
    pub fn grade(&self) -> Option<Points> {
        let points = self.marks.iter().filter_map(|mark| Some(mark.points?.0));
        matches!(self.status, Status::Marked | Status::Missing).then(|| Points(points.sum()))
    }

    /// Adds a note on the part with this index.
    pub(crate) fn note_on(&mut self, part: usize, note: &str) {
        self.notes.push(format!("part {}: {note}", part + 1));
    }
}
