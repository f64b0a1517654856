//! The editor for a table of logs, and the panel that says what can happen from there.
//!
//! The editor covers the run, which waits meanwhile. All parts read the same [`TableDraft`](crate::model::TableDraft)
//! from the view.

mod answers;
mod controls;
mod cursor;
mod editor;
mod field;
mod grid;
mod handout;
mod legend;
mod storyboard;
mod tile;
mod tools;

pub(crate) use answers::AnswersPanel;
pub(crate) use editor::{TableEditor, TableWithAnswers};
pub(crate) use handout::table_picture;
pub(crate) use storyboard::Storyboard;
pub(crate) use tile::TableTile;
