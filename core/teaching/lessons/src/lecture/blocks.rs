//! The blocks of a lecture's Markdown. Unlike a lesson, it can have lists, quotations and tables of logs.

use std::ops::Range;

use pulldown_cmark::{CodeBlockKind, Event, Tag};

use crate::lesson::{Answer, LessonError, Reader, Text};

use super::part::Line;

#[derive(Debug)]
pub(super) enum Block {
    /// The lines between the `---` at the start of the file.
    Settings(String),
    /// A heading as it was typed, without its marks. It can hold a link or a table, which Markdown would garble.
    Heading(String),
    Paragraph(Text),
    List(Vec<Line>),
    Answers(Vec<Answer>),
    /// The paragraphs of a quotation.
    Notes(Vec<Text>),
    /// The text of a code block or of a Markdown table.
    Table(String),
}

/// Reads the blocks, each with the line in which its text begins.
pub(super) fn blocks(source: &str) -> Result<Vec<(usize, Block)>, LessonError> {
    let prepared = without_dividers(source);
    let mut reader = Reader::new(&prepared, "lecture");
    let mut all = Vec::new();
    while let Some((event, range)) = reader.events.next() {
        let mut line = reader.line(&range);
        let typed = &prepared[range.clone()];
        let block = match event {
            Event::Start(Tag::MetadataBlock(_)) => Block::Settings(reader.plain()),
            Event::Start(Tag::Heading { .. }) => {
                skip(&mut reader, &range);
                let words = typed.lines().filter(|it| !it.starts_with('='));
                let whole = Vec::from_iter(words).join(" ");
                let opened = whole.trim().trim_start_matches('#');
                let closed = opened.trim_end_matches('#').strip_suffix(' ');
                Block::Heading(closed.unwrap_or(opened).trim().to_owned())
            }
            Event::Start(Tag::Paragraph) => Block::Paragraph(reader.text(&range)?.text),
            Event::Start(Tag::List(_)) if typed.lines().any(is_answer) => {
                Block::Answers(reader.answers(&range)?)
            }
            Event::Start(Tag::List(first)) => Block::List(items(&mut reader, first)?),
            Event::Start(Tag::BlockQuote(_)) => Block::Notes(notes(&mut reader)?),
            Event::Start(Tag::CodeBlock(kind)) => {
                if kind != CodeBlockKind::Indented {
                    reader.check_end(&range)?;
                    line += 1;
                }
                Block::Table(reader.plain())
            }
            Event::Start(Tag::Table(_)) => {
                skip(&mut reader, &range);
                Block::Table(typed.to_owned())
            }
            Event::Start(Tag::HtmlBlock) if is_comment(typed.trim()) => {
                skip(&mut reader, &range);
                continue;
            }
            Event::Rule => continue,
            other => return reader.refuse(&other, &range),
        };
        all.push((line, block));
    }
    Ok(all)
}

/// Blanks the `---` with which other tools divide slides, because Markdown would take what they enclose for settings.
fn without_dividers(source: &str) -> String {
    let has_settings = source.trim_start().starts_with("---");
    let mut fences = if has_settings { 2 } else { 0 };
    let kept = source.lines().map(|line| match (line.trim_end(), fences) {
        ("---", 0) => "",
        ("---", _) => {
            fences -= 1;
            "---"
        }
        _ => line,
    });
    kept.flat_map(|line| [line, "\n"]).collect()
}

fn is_comment(html: &str) -> bool {
    html.starts_with("<!--") && html.ends_with("-->")
}

fn is_answer(line: &str) -> bool {
    let item = line.trim_start_matches(|sign| " \t-*+.)0123456789".contains(sign));
    ["[ ]", "[x]", "[X]"].iter().any(|it| item.starts_with(it))
}

/// Skips the rest of the block that has this range.
fn skip(reader: &mut Reader<'_>, block: &Range<usize>) {
    let is_inside = |(_, range): &(Event<'_>, Range<usize>)| range.end <= block.end;
    while reader.events.next_if(is_inside).is_some() {}
}

/// The items of a list, which is numbered if it has a `first` number.
fn items(reader: &mut Reader<'_>, first: Option<u64>) -> Result<Vec<Line>, LessonError> {
    let mut lines = Vec::new();
    while let Some((Event::Start(Tag::Item), item)) = reader.events.next() {
        let is_paragraph = |(event, _): &(Event<'_>, _)| *event == Event::Start(Tag::Paragraph);
        let has_paragraph = reader.events.next_if(is_paragraph).is_some();
        let text = reader.text(&item)?.text;
        // The end of an item without a paragraph has been read along with its text.
        let is_rest = |(_, range): &(Event<'_>, Range<usize>)| {
            has_paragraph || item.start < range.start && range.start < item.end
        };
        if let Some((Event::Start(_), more)) = reader.events.next_if(is_rest) {
            let reason = "an item of a list must be a single paragraph";
            return Err(LessonError::new(reader.line(&more), reason));
        }
        let number = first.map(|number| format!("{}.", number + lines.len() as u64));
        let marker = number.or_else(|| Some("•".to_owned()));
        lines.push(Line { marker, text });
    }
    Ok(lines)
}

fn notes(reader: &mut Reader<'_>) -> Result<Vec<Text>, LessonError> {
    let mut paragraphs = Vec::new();
    while let Some((event, range)) = reader.events.next() {
        match event {
            Event::Start(Tag::Paragraph) => paragraphs.push(reader.text(&range)?.text),
            Event::Start(Tag::List(first)) => {
                paragraphs.extend(items(reader, first)?.into_iter().map(|line| line.text));
            }
            Event::End(_) => break,
            other => return reader.refuse(&other, &range),
        }
    }
    Ok(paragraphs)
}
