//! Finds out who has handed in what (`docs/homework.md`).
//!
//! `folders.rs` decides whether a file is one student's work or lists a class. For the latter, `wrapping.rs` first repairs
//! the links that a mail program has broken. `delimited.rs`, `html.rs` and `json.rs` then turn their formats into tables,
//! which `table.rs` reads with the help of `headings.rs` and `columns.rs`. Any other text is read by `list.rs`.
//!
//! A row counts as a student unless there is evidence against it, and a note names each row that is skipped. In the end,
//! `joining.rs` merges the rows that `matching.rs` finds to be one student's. `export/` matches a gradebook's rows in the same way.

mod columns;
mod date;
mod delimited;
mod document;
mod export;
mod file;
mod folders;
mod garbled;
mod grid;
mod headings;
mod html;
mod identity;
mod joining;
mod json;
mod links;
mod list;
mod matching;
mod platforms;
mod roster;
mod table;
mod tree;
mod vocabulary;
mod wrapping;

pub use document::{Content, Document, Overrides};
pub use export::{Earned, Export, Filled, Policy, Results, ScaleError};
pub use folders::guessed_names;
pub use platforms::{attachment, date_of, is_named_by_platform};
pub(crate) use roster::Naming;
pub use roster::{Roster, Student};
pub use tree::{ASSIGNMENT_FILE_STEM, TASK_FILE_STEM};

impl Roster {
    /// Reads a list or a table.
    ///
    /// # Errors
    /// The text contains no links, or exceeds a limit.
    pub fn from_text(text: &str) -> Result<Self, String> {
        let document = Document::new(String::new(), Content::Text(text.to_owned()));
        Self::from_documents(&[document], &Overrides::default())
    }

    /// Reads files, each of which either lists a class or belongs to one student.
    ///
    /// # Errors
    /// The files contain no links or exceed a limit, or a table lacks a row or a column that the teacher has chosen.
    pub fn from_documents(documents: &[Document], overrides: &Overrides) -> Result<Self, String> {
        let mut roster = folders::read(documents, overrides)?;
        garbled::confirm_by_links(&mut roster);
        joining::join(&mut roster);
        garbled::spare_students_without_link(&mut roster);
        roster.check_size()?;
        if roster.students.iter().any(|it| !it.links.is_empty()) {
            return Ok(roster);
        }
        let none = if overrides.link_columns.is_empty() {
            "it contains no links; students get theirs from `Hand in'"
        } else {
            "it contains no links in the chosen columns"
        };
        let problem = roster.students.into_iter().find_map(|it| it.problem);
        Err(problem.map_or_else(|| none.to_owned(), |first| format!("{none} ({first})")))
    }
}
