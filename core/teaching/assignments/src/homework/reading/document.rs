//! The input of the reader: opened files, and the teacher's corrections of its guesses.

use serde::Deserialize;

/// A file that has been unpacked and decoded.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
pub struct Document {
    /// The folders and archives that contain the file, and its name, separated by `/`. A folder's own path ends with `/`.
    pub path: String,
    pub content: Content,
    /// The encoding of the text, or of the names in an archive, if it had to be guessed.
    pub guessed_encoding: Option<String>,
}

/// The filled rows of a worksheet, each with its number.
type Rows = Vec<(usize, Vec<String>)>;

/// What a file contains.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
pub enum Content {
    /// Text in any format. A folder has an empty one.
    Text(String),
    /// The name of each worksheet, and its filled rows with their numbers.
    Sheets(Vec<(String, Rows)>),
    /// The reason why the file cannot be read.
    Unreadable(String),
}

impl Document {
    /// A file whose encoding is certain.
    #[must_use]
    pub fn new(path: String, content: Content) -> Self {
        Self {
            path,
            content,
            guessed_encoding: None,
        }
    }
}

/// How the teacher wants tables to be read. Whatever is left empty is guessed.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Overrides {
    /// The line that holds the headings, or 0 if there are none.
    pub heading_row: Option<usize>,
    /// The columns that make up a name: headings, letters or numbers, separated by commas.
    pub name_columns: String,
    /// The only columns in which links count: headings, letters or numbers, separated by commas.
    pub link_columns: String,
}
