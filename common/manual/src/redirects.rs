//! The table `redirects.txt`, which leads from the manual's old addresses to today's.

use crate::outline::address;

/// A page or a section of the manual.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Place {
    /// The page's path from `docs/`, which begins with `../` for a document beside the code.
    pub file: &'static str,
    /// The section's anchor, which is empty for the whole page.
    pub anchor: &'static str,
}

/// A line of the table.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Redirect {
    /// The address that must keep working.
    pub old: Place,
    /// The place to which the old address now leads.
    pub new: Place,
}

impl Place {
    fn parse(text: &'static str) -> Self {
        let (file, anchor) = text.split_once('#').unwrap_or((text, ""));
        Self { file, anchor }
    }

    /// The path from the root of the repository, if the place is in a document beside the code.
    pub fn beside_the_code(self) -> Option<&'static str> {
        self.file.strip_prefix("../")
    }

    /// The address of the page or section within `manual/`.
    pub(crate) fn address(self) -> String {
        match self.anchor {
            "" => address(self.file),
            anchor => format!("{}#{anchor}", address(self.file)),
        }
    }
}

/// All lines of the table. One without an arrow leads nowhere, which `Manual::broken_links` reports.
pub(crate) fn redirects() -> impl Iterator<Item = Redirect> {
    include_str!("../redirects.txt")
        .lines()
        .filter(|line| !line.is_empty() && !line.starts_with('#'))
        .map(|line| {
            let (old, new) = line.split_once(" -> ").unwrap_or((line, ""));
            Redirect {
                old: Place::parse(old),
                new: Place::parse(new),
            }
        })
}

/// The redirects of whole pages, whose Markdown files are gone.
pub fn moved_pages() -> impl Iterator<Item = Redirect> {
    redirects().filter(|it| it.old.anchor.is_empty())
}

/// The place to which an old address leads. `file` is the page's path within `docs/`, and `anchor` is empty for the whole page.
pub fn new_place(file: &str, anchor: &str) -> Option<Place> {
    let found = redirects().find(|it| it.old.file == file && it.old.anchor == anchor);
    found.map(|it| it.new)
}

/// The redirects of a page's sections. `file` is the page's path within `docs/`.
pub(crate) fn moved_sections(file: &str) -> impl Iterator<Item = Redirect> {
    redirects().filter(move |it| it.old.file == file && !it.old.anchor.is_empty())
}
