//! The links that lead from an old address to another page. `manual.js` follows them.

use std::fs;
use std::path::Path;

use crate::article::escape;
use crate::layout::Page;
use crate::links::Links;
use crate::outline::{Chapter, address, headings};
use crate::redirects::{Place, Redirect, moved_sections};

/// What stands at the address of a page that has moved.
pub(crate) fn page(
    root: &Path,
    moved: Redirect,
    chapters: &[Chapter],
    links: &mut Links<'_>,
) -> String {
    let title = &title_of(root, moved.new);
    let heading = escape(title);
    let target = link(root, moved, links);
    let list = sections(root, moved.old.file, links);
    let shown = Page {
        address: &moved.old.address(),
        title,
        headings: &[],
        body: &format!("<h1>{heading}</h1>\n<p>This page has moved to {target}.</p>\n{list}"),
    };
    shown.render(chapters)
}

/// A list of the sections that have left a page, each under its old anchor. `file` is the page's path within `docs/`.
pub(crate) fn sections(root: &Path, file: &str, links: &mut Links<'_>) -> String {
    let mut items = String::new();
    for moved in moved_sections(file).filter(|it| it.new.file != file) {
        let target = link(root, moved, links);
        items += &format!(
            r#"<li id="{}">This section has moved to {target}.</li>"#,
            moved.old.anchor
        );
    }
    if items.is_empty() {
        return items;
    }
    format!(r#"<ul class="moved">{items}</ul>"#)
}

fn link(root: &Path, Redirect { old, new }: Redirect, links: &mut Links<'_>) -> String {
    let written = format!("{}#{}", new.file, new.anchor);
    let target = links.target(
        "docs/README.md",
        &address(old.file),
        written.trim_end_matches('#'),
    );
    format!(
        r#"<a href="{}">{}</a>"#,
        escape(&target),
        escape(&title_of(root, new))
    )
}

/// The heading of a page or a section. It is empty if there is no such place, which `broken_links` reports.
fn title_of(root: &Path, place: Place) -> String {
    let text = fs::read_to_string(root.join("docs").join(place.file)).unwrap_or_default();
    let mut all = headings(&text).into_iter();
    let found = all.find(|it| place.anchor.is_empty() || it.anchor == place.anchor);
    found.map(|it| it.title).unwrap_or_default()
}
