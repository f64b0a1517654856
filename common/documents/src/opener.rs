//! Recognises each file by its content, and turns it into documents.

use encoding_rs::Encoding;
use serde::Serialize;

use crate::archive::{self, Budget, Entry, MAX_FILES};
use crate::workbook::{self, Sheet, Workbook};
use crate::{encoding, word};

/// The number of archives that can lie within each other.
const MAX_NESTING: usize = 4;

/// The largest text file: 8 MiB.
const MAX_TEXT_BYTES: usize = 8 << 20;

/// The most text in all files together: 128 MiB.
const MAX_TOTAL_TEXT_BYTES: usize = 128 << 20;

/// The first bytes of formats that people hand in but that cannot be read, and what to say about them.
const UNSUPPORTED: [(&[&[u8]], &str); 3] = [
    (&[b"%PDF"], "it is a PDF file, which cannot be read"),
    (
        &[b"\x89PNG", b"\xff\xd8\xff", b"GIF8"],
        "it is a picture, which cannot be read",
    ),
    (
        &[b"Rar!", b"7z\xbc\xaf", b"\x1f\x8b"],
        "it is an archive in a format other than ZIP, so unpack it first",
    ),
];

/// An opened file. Its JSON is that of the core's `task::homework::Document`, which this crate cannot name without
/// compiling the core a second time for the app.
#[derive(Debug, Serialize)]
pub struct Document {
    /// The folders and archives that contain the file, and its name, separated by `/`.
    pub path: String,
    pub content: Content,
    pub guessed_encoding: Option<&'static str>,
}

/// What a file contains.
#[derive(Debug, Serialize)]
pub enum Content {
    /// Text in any format. A folder has an empty one.
    Text(String),
    /// The name of each worksheet, and its filled rows with their numbers.
    Sheets(Vec<Sheet>),
    /// The reason why the file cannot be read.
    Unreadable(String),
}

/// Collects the documents in a series of files.
#[derive(Debug, Default)]
pub struct Opener {
    encoding: Option<&'static Encoding>,
    budget: Budget,
    text_bytes: usize,
    documents: Vec<Document>,
}

impl Opener {
    /// The encoding applies to text that is not Unicode, and is guessed if it is missing.
    ///
    /// # Errors
    /// The encoding is unknown.
    pub fn new(encoding: Option<&str>) -> Result<Self, String> {
        Ok(Self {
            encoding: encoding.map(encoding::named).transpose()?,
            ..Self::default()
        })
    }

    /// Adds a file with its bytes, or with the reason why it has none. An unreadable file still becomes a document, so
    /// that its student is not lost. A folder has no bytes, and a path that ends with `/`.
    ///
    /// # Errors
    /// All files together exceed a limit.
    pub fn add(&mut self, path: &str, bytes: Result<&[u8], &str>) -> Result<(), String> {
        if !path.split('/').skip(1).any(archive::is_clutter) {
            self.add_nested(path, bytes, 0);
        }
        self.check_limits()
    }

    /// The documents, in the order in which they were added.
    #[must_use]
    pub fn finish(self) -> Vec<Document> {
        self.documents
    }

    fn check_limits(&self) -> Result<(), String> {
        if self.documents.len() > MAX_FILES {
            return Err(format!("there are more than {MAX_FILES} files"));
        }
        if self.text_bytes > MAX_TOTAL_TEXT_BYTES {
            return Err(format!(
                "the files contain more than {} MiB of text",
                MAX_TOTAL_TEXT_BYTES >> 20
            ));
        }
        Ok(())
    }

    fn add_nested(&mut self, path: &str, bytes: Result<&[u8], &str>, depth: usize) {
        if let Err(reason) = bytes
            .map_err(str::to_owned)
            .and_then(|read| self.open(path, read, depth))
        {
            self.push(path, Content::Unreadable(reason), None);
        }
    }

    fn push(&mut self, path: &str, content: Content, guessed_encoding: Option<&'static str>) {
        self.documents.push(Document {
            path: path.to_owned(),
            content,
            guessed_encoding,
        });
    }

    fn open(&mut self, path: &str, bytes: &[u8], depth: usize) -> Result<(), String> {
        self.check_limits()?;
        if let Some((_, reason)) = UNSUPPORTED
            .iter()
            .find(|(starts, _)| starts.iter().any(|it| bytes.starts_with(it)))
        {
            return Err((*reason).to_owned());
        }
        match bytes {
            [b'P', b'K', 3, 4, ..] | [b'P', b'K', 5, 6, ..] => self.open_zip(path, bytes, depth),
            [0xd0, 0xcf, 0x11, 0xe0, ..] => self.open_workbook(path, Workbook::Xls(bytes)),
            _ => self.open_text(path, bytes),
        }
    }

    fn open_text(&mut self, path: &str, bytes: &[u8]) -> Result<(), String> {
        if bytes.len() > MAX_TEXT_BYTES {
            return Err(format!("it is larger than {} MiB", MAX_TEXT_BYTES >> 20));
        }
        let (text, guessed) = encoding::decode(bytes, self.encoding)
            .ok_or("it is not a text, a workbook or a ZIP archive")?;
        self.text_bytes += text.len();
        self.push(path, Content::Text(text), guessed);
        Ok(())
    }

    fn open_workbook(&mut self, path: &str, file: Workbook<'_>) -> Result<(), String> {
        let (sheets, size) = workbook::read(file)?;
        self.text_bytes += size;
        self.push(path, Content::Sheets(sheets), None);
        Ok(())
    }

    /// Opens a ZIP archive. Office files are such archives too, and unpacking them first holds them to the same limits.
    fn open_zip(&mut self, path: &str, bytes: &[u8], depth: usize) -> Result<(), String> {
        if depth == MAX_NESTING {
            return Err(format!("it lies within {MAX_NESTING} other archives"));
        }
        let entries = archive::unpack(bytes, self.encoding, &mut self.budget)?;
        let has = |start: &str| entries.iter().any(|entry| entry.path.starts_with(start));
        let has_type = |end: &[u8]| {
            entries.iter().any(|entry| {
                entry.path == "mimetype" && entry.content.as_ref().is_ok_and(|it| it.ends_with(end))
            })
        };
        if has_type(b".spreadsheet")
            && let Some(cells) = entries.iter().find(|entry| entry.path == "content.xml")
        {
            return self.open_workbook(path, Workbook::Ods(cells.content.as_ref()?));
        }
        if has("xl/workbook.") {
            let format = if has("xl/workbook.bin") {
                Workbook::Xlsb
            } else {
                Workbook::Xlsx
            };
            entries
                .into_iter()
                .try_for_each(|entry| entry.content.map(drop))?;
            return self.open_workbook(path, format(bytes));
        }
        if has("word/document.xml") || has_type(b".text") {
            return self.open_text(path, word::html(&entries).as_bytes());
        }
        if has("Index/Document.iwa") {
            return Err("it is a file of Numbers or Pages; export it as .xlsx or .docx".to_owned());
        }
        self.push(&format!("{path}/"), Content::Text(String::new()), None);
        for Entry {
            path: inner,
            content,
        } in entries
        {
            if !inner.split('/').any(archive::is_clutter) {
                self.add_nested(
                    &format!("{path}/{inner}"),
                    content.as_deref().map_err(String::as_str),
                    depth + 1,
                );
            }
        }
        Ok(())
    }
}
