//! What surrounds the text of a page: the header, the contents, and the links to its neighbours.

use crate::article::escape;
use crate::links::to_top;
use crate::outline::{Chapter, Heading, address};
use crate::redirects::moved_pages;

/// A web page of the manual.
pub(crate) struct Page<'a> {
    /// The address of the page within the manual.
    pub(crate) address: &'a str,
    pub(crate) title: &'a str,
    pub(crate) headings: &'a [Heading],
    /// The text of the page as HTML.
    pub(crate) body: &'a str,
}

impl Page<'_> {
    pub(crate) fn render(&self, chapters: &[Chapter]) -> String {
        let place = chapters.iter().position(|it| self.is(it));
        let neighbours = [(-1, "prev", "Previous"), (1, "next", "Next")].map(|(by, rel, word)| {
            let chapter = chapters.get(place?.checked_add_signed(by)?)?;
            let href = self.href(chapter);
            let title = escape(&chapter.title);
            Some(format!(
                r#"<a rel="{rel}" href="{href}"><small>{word}</small> {title}</a>"#
            ))
        });
        format!(
            include_str!("../page.html"),
            top = to_top(self.address),
            title = escape(self.title),
            part = escape(place.map_or("", |at| &chapters[at].part)),
            is_moved = moved_pages().any(|it| it.old.address() == self.address),
            contents = self.contents(chapters),
            body = self.body,
            neighbours = neighbours.map(Option::unwrap_or_default).concat(),
        )
    }

    fn is(&self, chapter: &Chapter) -> bool {
        address(&chapter.file) == self.address
    }

    fn href(&self, chapter: &Chapter) -> String {
        to_top(self.address) + &address(&chapter.file)
    }

    fn contents(&self, chapters: &[Chapter]) -> String {
        let list = |part: &[Chapter]| {
            let items: String = part.iter().map(|it| self.item(it)).collect();
            match part[0].part.as_str() {
                "" => format!("<ul>{items}</ul>\n"),
                name => format!("<h2>{}</h2><ul>{items}</ul>\n", escape(name)),
            }
        };
        let parts = chapters.chunk_by(|one, next| one.part == next.part);
        parts.map(list).collect()
    }

    /// A chapter in the contents, with its sections if it is this page.
    fn item(&self, chapter: &Chapter) -> String {
        let href = self.href(chapter);
        let title = escape(&chapter.title);
        if !self.is(chapter) {
            return format!(r#"<li><a href="{href}">{title}</a></li>"#);
        }
        let mut sections = String::new();
        for heading in self.headings.iter().filter(|it| it.level == 2) {
            let anchor = &heading.anchor;
            let words = escape(&heading.title);
            sections += &format!(r##"<li><a href="#{anchor}">{words}</a></li>"##);
        }
        format!(r#"<li><a href="{href}" aria-current="page">{title}</a><ul>{sections}</ul></li>"#)
    }
}
