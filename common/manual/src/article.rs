//! The text of one page as HTML.

use std::fs;
use std::path::Path;

use pulldown_cmark::{Event, Tag, TagEnd, html};

use crate::links::{APP, Links, is_app_address, resolve, to_top};
use crate::outline::{headings, parse, words_until};
use crate::redirects::moved_sections;

/// A Markdown file, and where it is shown.
pub(crate) struct Article<'a> {
    pub(crate) root: &'a Path,
    /// The file's path from the root of the repository.
    pub(crate) source: &'a str,
    /// The address of the web page within the manual.
    pub(crate) page: &'a str,
}

impl Article<'_> {
    pub(crate) fn render(&self, markdown: &str, links: &mut Links<'_>) -> String {
        // On the page with all chapters, anchors would repeat.
        let has_anchors = links.address(self.source) == self.page;
        let mut target = |written: &str| escape(&links.target(self.source, self.page, written));
        let mut anchors = headings(markdown).into_iter().map(|it| it.anchor);
        let mut events = parse(markdown);
        let mut adapted = Vec::new();
        let mut is_in_link = false;
        while let Some(event) = events.next() {
            let markup = match event {
                Event::Start(Tag::Heading { level, .. }) if has_anchors => {
                    let anchor = anchors.next().unwrap_or_default();
                    format!(r#"<{level} id="{anchor}">{}"#, self.old_anchors(&anchor))
                }
                Event::Start(Tag::Link { dest_url, .. }) => {
                    is_in_link = true;
                    format!(r#"<a href="{}">"#, target(&dest_url))
                }
                Event::Start(Tag::Image { dest_url, .. }) => {
                    let picture = format!(
                        r#"<img src="{}" alt="{}"{} />"#,
                        target(&dest_url),
                        escape(&words_until(TagEnd::Image, &mut events)),
                        self.size(&dest_url).unwrap_or_default()
                    );
                    let name = dest_url
                        .trim_start_matches("pictures/")
                        .trim_end_matches(".png");
                    match events.reference_definitions().get(name) {
                        Some(run) if !is_in_link => {
                            format!(r#"<a href="{}">{picture}</a>"#, target(&run.dest))
                        }
                        _ => picture,
                    }
                }
                Event::Code(code) if !is_in_link && is_app_address(&code) => {
                    let top = to_top(self.page);
                    let fragment = escape(&code);
                    format!(r#"<a href="{top}{APP}{fragment}"><code>{fragment}</code></a>"#)
                }
                other => {
                    is_in_link &= other != Event::End(TagEnd::Link);
                    adapted.push(other);
                    continue;
                }
            };
            adapted.push(Event::Html(markup.into()));
        }
        let mut text = String::new();
        html::push_html(&mut text, adapted.into_iter());
        without_comments(&text)
            .replace("<table>", r#"<div class="table"><table>"#)
            .replace("</table>", "</table></div>")
            .replace("<th></th>", "<td></td>")
            // The security policy of the pages forbids styles in attributes.
            .replace(r#"<th style="text-align: "#, r#"<th class=""#)
            .replace(r#"<td style="text-align: "#, r#"<td class=""#)
    }

    /// The elements that keep the old addresses of a heading working.
    fn old_anchors(&self, anchor: &str) -> String {
        let file = self.source.strip_prefix("docs/").unwrap_or_default();
        let mut elements = String::new();
        for moved in moved_sections(file) {
            if moved.new.file == file && moved.new.anchor == anchor {
                elements += &format!(r#"<a id="{}"></a>"#, moved.old.anchor);
            }
        }
        elements
    }

    /// The size of a PNG file as attributes, which keep the text from moving when the picture arrives.
    fn size(&self, link: &str) -> Option<String> {
        let bytes = fs::read(self.root.join(resolve(self.source, link))).ok()?;
        let header = bytes.get(12..)?.strip_prefix(b"IHDR")?;
        let number = |at| Some(u32::from_be_bytes(*header.get(at..)?.first_chunk()?));
        Some(format!(
            r#" width="{}" height="{}""#,
            number(0)?,
            number(4)?
        ))
    }
}

/// Removes the comments, which hold directions for the tests and the search.
fn without_comments(html: &str) -> String {
    let mut parts = html.split("<!--");
    let first = parts.next().unwrap_or_default().to_owned();
    parts.fold(first, |before, part| {
        before + part.split_once("-->").map_or("", |(_, after)| after)
    })
}

pub(crate) fn escape(text: &str) -> String {
    text.replace('&', "&amp;")
        .replace('<', "&lt;")
        .replace('>', "&gt;")
        .replace('"', "&quot;")
}
