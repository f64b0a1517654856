//! The chapters and headings of the manual, and their addresses.

use std::ops::Range;

use pulldown_cmark::{Event, Options, Parser, Tag, TagEnd};

/// A page that `docs/SUMMARY.md` lists.
#[derive(Clone, Debug, PartialEq)]
pub struct Chapter {
    /// The heading under which the chapter is listed, which is empty for the introduction.
    pub part: String,
    /// The title of the chapter in the table of contents.
    pub title: String,
    /// The path of the chapter's file within `docs/`.
    pub file: String,
}

/// A heading within a page.
#[derive(Clone, Debug, PartialEq)]
pub struct Heading {
    /// The level of the heading, which is 1 for the title of the page.
    pub level: usize,
    /// The words of the heading without markup.
    pub title: String,
    /// What follows `#` in a link to the heading.
    pub anchor: String,
    /// The range of the heading's bytes in the Markdown.
    pub range: Range<usize>,
}

pub(crate) fn parse(markdown: &str) -> Parser<'_> {
    let options = Options::ENABLE_TABLES
        | Options::ENABLE_STRIKETHROUGH
        | Options::ENABLE_TASKLISTS
        | Options::ENABLE_YAML_STYLE_METADATA_BLOCKS;
    Parser::new_ext(markdown, options)
}

/// The chapters in the text of `docs/SUMMARY.md`, in their order.
pub fn chapters(summary: &str) -> Vec<Chapter> {
    let mut found = Vec::new();
    let mut part = String::new();
    let mut events = parse(summary);
    while let Some(event) = events.next() {
        match event {
            // The first heading is the title of the summary itself.
            Event::Start(tag @ Tag::Heading { .. }) if !found.is_empty() => {
                part = words_until(tag.to_end(), &mut events);
            }
            Event::Start(Tag::Link { dest_url, .. }) => found.push(Chapter {
                part: part.clone(),
                title: words_until(TagEnd::Link, &mut events),
                file: dest_url.into_string(),
            }),
            _ => {}
        }
    }
    found
}

/// The address within `manual/` of a Markdown file within `docs/`.
pub fn address(file: &str) -> String {
    match file.strip_suffix("README.md") {
        Some(folder) => format!("{folder}index.html"),
        None => format!("{}.html", file.trim_end_matches(".md")),
    }
}

/// The anchor of a heading. GitHub derives the same one, so a link works in both places.
pub fn anchor(title: &str) -> String {
    let mut anchor = title
        .trim()
        .to_lowercase()
        .replace(char::is_whitespace, "-");
    anchor.retain(|letter| letter.is_alphanumeric() || "-_".contains(letter));
    anchor
}

/// The headings of a page. One that repeats another gets a number after its anchor.
pub fn headings(markdown: &str) -> Vec<Heading> {
    let mut found: Vec<Heading> = Vec::new();
    let mut events = parse(markdown).into_offset_iter();
    while let Some((event, range)) = events.next() {
        if let Event::Start(Tag::Heading { level, .. }) = event {
            let inner = events.by_ref().map(|(inner, _)| inner);
            let title = words_until(TagEnd::Heading(level), inner);
            let mut unique = anchor(&title);
            let mut repeats = 0;
            while found.iter().any(|earlier| earlier.anchor == unique) {
                repeats += 1;
                unique = format!("{}-{repeats}", anchor(&title));
            }
            found.push(Heading {
                level: level as usize,
                title,
                anchor: unique,
                range,
            });
        }
    }
    found
}

/// The text without markup up to the end of an element.
pub(crate) fn words_until<'a>(end: TagEnd, events: impl Iterator<Item = Event<'a>>) -> String {
    let mut words = String::new();
    for event in events.take_while(|event| *event != Event::End(end)) {
        match event {
            Event::Text(text) | Event::Code(text) => words.push_str(&text),
            Event::SoftBreak => words.push(' '),
            _ => {}
        }
    }
    words.trim().to_owned()
}
