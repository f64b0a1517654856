//! The blocks of a Markdown file, as far as lessons use them.
//!
//! Text can come from a link or a file of an unknown author. So HTML and images are errors,
//! and of a link only the text remains.

use std::iter::Peekable;
use std::ops::Range;

use pulldown_cmark::{
    CodeBlockKind, Event, HeadingLevel, OffsetIter, Options, Parser, Tag, TagEnd,
};

use super::LessonError;
use super::text::{Span, SpanStyle, Text};

/// A text of the file, with its line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct LocatedText {
    pub(crate) line: usize,
    pub(crate) text: Text,
}

/// A block of a lesson, with its first line.
#[derive(Debug)]
pub(crate) struct Block {
    pub(crate) line: usize,
    pub(crate) kind: BlockKind,
}

#[derive(Debug)]
pub(crate) enum BlockKind {
    /// The lines between the `---` at the start of the file.
    Settings(String),
    Heading(HeadingLevel, LocatedText),
    Paragraph(LocatedText),
    /// The lines of a code block. The first is the line after the block's own.
    Console(String),
    /// A task list.
    Answers(Vec<Answer>),
}

/// An answer to a question.
#[derive(Debug)]
pub(crate) struct Answer {
    pub(crate) text: LocatedText,
    /// Whether the answer is marked as right.
    pub(super) is_right: bool,
    /// The quote below the answer, which explains why it is wrong.
    pub(crate) reason: Option<LocatedText>,
}

/// Reads a file block by block.
pub(crate) fn blocks(source: &str) -> Result<Vec<Block>, LessonError> {
    let mut reader = Reader::new(source, LESSON);
    let mut blocks = Vec::new();
    while let Some((event, range)) = reader.events.next() {
        let line = reader.line(&range);
        let kind = reader.block(event, &range)?;
        blocks.push(Block { line, kind });
    }
    Ok(blocks)
}

/// One line of Markdown. It is read as a heading, so that nothing in it can begin a list or a quote.
pub(crate) fn line_of_text(line: &str) -> Option<Text> {
    let all = blocks(&format!("## {}", line.replace('\n', " "))).ok()?;
    match all.into_iter().next()?.kind {
        BlockKind::Heading(_, heading) => Some(heading.text),
        _ => None,
    }
}

/// Reads a text that consists of paragraphs.
///
/// # Errors
/// The line of anything else.
pub fn paragraphs(source: &str) -> Result<Vec<Text>, usize> {
    let all = blocks(source).map_err(|error| error.line)?;
    let texts = all.into_iter().map(|block| match block.kind {
        BlockKind::Paragraph(located) => Ok(located.text),
        _ => Err(block.line),
    });
    texts.collect()
}

const LESSON: &str = "lesson";

/// Reads the texts and answers within the blocks of a file.
pub(crate) struct Reader<'a> {
    pub(crate) events: Peekable<OffsetIter<'a>>,
    source: &'a str,
    /// What error messages call the file.
    noun: &'static str,
}

impl<'a> Reader<'a> {
    pub(crate) fn new(source: &'a str, noun: &'static str) -> Self {
        let options = Options::ENABLE_TASKLISTS
            | Options::ENABLE_YAML_STYLE_METADATA_BLOCKS
            | Options::ENABLE_TABLES;
        let events = Parser::new_ext(source, options)
            .into_offset_iter()
            .peekable();
        Self {
            events,
            source,
            noun,
        }
    }

    pub(crate) fn line(&self, range: &Range<usize>) -> usize {
        let before = &self.source.as_bytes()[..range.start];
        1 + before.iter().filter(|byte| **byte == b'\n').count()
    }

    pub(crate) fn refuse<T>(
        &self,
        event: &Event<'_>,
        range: &Range<usize>,
    ) -> Result<T, LessonError> {
        let what = match event {
            Event::Html(_) | Event::InlineHtml(_) | Event::Start(Tag::HtmlBlock) => "HTML",
            Event::Start(Tag::Image { .. }) => "images",
            Event::Start(Tag::Item) if self.noun != LESSON => "answers without [ ] or [x]",
            Event::Start(_) if self.noun != LESSON => "nested lists or blocks",
            Event::Start(Tag::CodeBlock(_)) => "code blocks other than ```console",
            Event::Start(Tag::List(_) | Tag::Item) => {
                "lists, except for answers marked with [ ] or [x]"
            }
            Event::Start(Tag::BlockQuote(_)) => "block quotes, except below an answer",
            Event::Start(Tag::Table(_)) => "tables",
            Event::Rule => "horizontal rules",
            _ => "this kind of Markdown",
        };
        Err(LessonError::new(
            self.line(range),
            format!("a {} cannot contain {what}", self.noun),
        ))
    }

    fn block(&mut self, event: Event<'a>, range: &Range<usize>) -> Result<BlockKind, LessonError> {
        Ok(match event {
            Event::Start(Tag::MetadataBlock(_)) => BlockKind::Settings(self.plain()),
            Event::Start(Tag::Heading { level, .. }) => {
                BlockKind::Heading(level, self.text(range)?)
            }
            Event::Start(Tag::Paragraph) => BlockKind::Paragraph(self.text(range)?),
            Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(language)))
                if &*language == "console" =>
            {
                self.check_end(range)?;
                BlockKind::Console(self.plain())
            }
            Event::Start(Tag::List(None)) => BlockKind::Answers(self.answers(range)?),
            other => return self.refuse(&other, range),
        })
    }

    /// Fails if a code block has no end. Markdown lets it go on to the end of the next one, or of
    /// the file, and the steps between them would be missing.
    pub(crate) fn check_end(&self, range: &Range<usize>) -> Result<(), LessonError> {
        let mut lines = self.source[range.clone()].lines().map(str::trim);
        let opening = lines.next().unwrap_or_default();
        let fence = opening.trim_end_matches(|sign| !matches!(sign, '`' | '~'));
        let is_end = |line: &str| {
            let rest = line.strip_prefix(fence);
            rest.is_some_and(|rest| rest.trim_matches(['`', '~']).is_empty())
        };
        let is_open = !lines.next_back().is_some_and(is_end) || lines.any(|line| line == opening);
        if is_open {
            Err(LessonError::new(
                self.line(range),
                format!("the code block is not closed; end it with a line containing {fence}"),
            ))
        } else {
            Ok(())
        }
    }

    /// The characters up to the end of a block without styles.
    pub(crate) fn plain(&mut self) -> String {
        let mut plain = String::new();
        for (event, _) in self.events.by_ref() {
            match event {
                Event::Text(text) => plain.push_str(&text),
                _ => break,
            }
        }
        plain
    }

    /// The text up to the end of the block that was started, or up to a quote in it.
    pub(crate) fn text(&mut self, range: &Range<usize>) -> Result<LocatedText, LessonError> {
        let line = self.line(range);
        let mut text = Text::default();
        let mut strong = 0_u32;
        let is_text = |(event, _): &(Event<'_>, _)| !is_quote(event);
        while let Some((event, at)) = self.events.next_if(is_text) {
            let style = match strong {
                0 => SpanStyle::Plain,
                _ => SpanStyle::Strong,
            };
            match event {
                Event::Text(part) => push(&mut text, &part, style),
                Event::Code(code) => push(&mut text, &code, SpanStyle::Code),
                Event::SoftBreak | Event::HardBreak => push(&mut text, " ", style),
                Event::Start(Tag::Emphasis | Tag::Strong) => strong += 1,
                Event::End(TagEnd::Emphasis | TagEnd::Strong) => strong -= 1,
                Event::Start(Tag::Link { .. }) | Event::End(TagEnd::Link) => {}
                Event::End(_) => break,
                other => return self.refuse(&other, &at),
            }
        }
        Ok(LocatedText { line, text })
    }

    pub(crate) fn answers(&mut self, list: &Range<usize>) -> Result<Vec<Answer>, LessonError> {
        let mut answers = Vec::new();
        while let Some((event, range)) = self.events.next() {
            let item = match event {
                Event::Start(Tag::Item) => range,
                Event::End(TagEnd::List(_)) => return Ok(answers),
                other => return self.refuse(&other, &range),
            };
            // In a list with empty lines, each item has a paragraph.
            let mut next = self.events.next();
            if matches!(next, Some((Event::Start(Tag::Paragraph), _))) {
                next = self.events.next();
            }
            let Some((Event::TaskListMarker(is_right), _)) = next else {
                return self.refuse(&Event::Start(Tag::Item), &item);
            };
            answers.push(Answer {
                text: self.text(&item)?,
                is_right,
                reason: self.reason()?,
            });
            // The text of an item without a paragraph has ended with it.
            self.events
                .next_if(|(end, _)| matches!(end, Event::End(TagEnd::Item)));
        }
        self.refuse(&Event::Start(Tag::Item), list)
    }

    /// The quote that follows an answer, if there is one.
    fn reason(&mut self) -> Result<Option<LocatedText>, LessonError> {
        let Some((_, quote)) = self.events.next_if(|(event, _)| is_quote(event)) else {
            return Ok(None);
        };
        let reason = match self.events.next() {
            Some((Event::Start(Tag::Paragraph), range)) => self.text(&range)?,
            _ => return Err(LessonError::new(self.line(&quote), ONE_REASON)),
        };
        match self.events.next() {
            Some((Event::End(TagEnd::BlockQuote(_)), _)) => Ok(Some(reason)),
            _ => Err(LessonError::new(self.line(&quote), ONE_REASON)),
        }
    }
}

const ONE_REASON: &str = "the explanation below an answer must be a single paragraph";

fn is_quote(event: &Event<'_>) -> bool {
    matches!(event, Event::Start(Tag::BlockQuote(_)))
}

/// Appends characters, to the last part if it has the same style.
fn push(text: &mut Text, part: &str, style: SpanStyle) {
    match text.spans.last_mut() {
        Some(last) if last.style == style => last.text.push_str(part),
        _ => text.spans.push(Span {
            text: part.to_owned(),
            style,
        }),
    }
}
