//! What the build puts into the program. The library is compiled before that is ready, so it receives it at the start.

use std::sync::OnceLock;

static EMBEDDED: OnceLock<Embedded> = OnceLock::new();

/// The results of the program's build script.
pub struct Embedded {
    /// The files of the app.
    pub files: Files,
    /// The pages of the manual, each with its file, its title and its Markdown.
    pub manual: &'static [(&'static str, &'static str, &'static str)],
    /// What the search can find: the tag of each language, and its texts as JSON.
    pub corpora: &'static [(&'static str, &'static str)],
    /// The words for the phones of a class by language, as JSON.
    pub phone_words: &'static str,
}

/// Where the files of the app are.
pub enum Files {
    /// Inside this program, as pairs of a name and the content in gzip.
    Inside(&'static [(&'static str, &'static [u8])]),
    /// In a folder of the clone.
    Folder(&'static str),
}

impl Embedded {
    pub(crate) fn install(self) {
        EMBEDDED.get_or_init(|| self);
    }

    pub(crate) fn get() -> &'static Self {
        EMBEDDED.get().expect("the program installs it first")
    }
}
