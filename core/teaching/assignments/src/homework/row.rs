//! The result for one student.

/// How a hand-in was judged.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Verdict {
    /// The run reaches all goals.
    Solved,
    /// The run does not reach all goals, or nothing was handed in.
    Open,
    /// Another student has handed in the same run.
    Copy,
    /// The link cannot be judged.
    Error,
}

impl Verdict {
    /// All verdicts.
    pub const ALL: [Self; 4] = [Self::Solved, Self::Open, Self::Copy, Self::Error];

    /// The word for the verdict in reports.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::Solved => "solved",
            Self::Open => "open",
            Self::Copy => "copy",
            Self::Error => "error",
        }
    }
}

/// A hand-in with its verdict.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Row {
    /// The line of the file, from 1.
    pub line: usize,
    /// The student's name; empty if the file has none.
    pub name: String,
    /// The part of the address after `#`; empty if nothing was handed in.
    pub link: String,
    pub verdict: Verdict,
    /// The number of actions, up to the solution if there is one. `None` if the run was not judged.
    pub actions: Option<usize>,
    /// What was done, what is missing, or what is wrong.
    pub note: String,
}

/// The headings of [`Row::cells`]. Scripts rely on them and on their order.
pub(super) const HEADINGS: [&str; 6] = ["line", "name", "verdict", "actions", "note", "link"];

impl Row {
    pub(super) fn cells(&self) -> Vec<String> {
        vec![
            self.line.to_string(),
            self.name.clone(),
            self.verdict.name().to_owned(),
            self.actions
                .map(|count| count.to_string())
                .unwrap_or_default(),
            self.note.clone(),
            self.link.clone(),
        ]
    }
}
