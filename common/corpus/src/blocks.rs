//! Markdown as a list of plain texts.

use pulldown_cmark::{Event, HeadingLevel, Options, Parser, Tag, TagEnd};

pub(crate) enum Block {
    Settings(String),
    /// A heading of the second level.
    Step(String),
    Paragraph(String),
    /// An item of a list, or a row of a table.
    Item(String),
    /// The mark of the right answer to a lesson's question.
    RightAnswer,
    /// A question from `# answers: …` among commands, or from `<!-- answers: … -->`.
    Question(String),
}

pub(crate) fn blocks(markdown: &str) -> Vec<Block> {
    let options = Options::ENABLE_TABLES
        | Options::ENABLE_TASKLISTS
        | Options::ENABLE_YAML_STYLE_METADATA_BLOCKS;
    let mut found = Vec::new();
    let mut text = String::new();
    let mut lists = 0;
    for event in Parser::new_ext(markdown, options) {
        match event {
            Event::Text(words) | Event::Code(words) | Event::Html(words) => text.push_str(&words),
            Event::SoftBreak | Event::HardBreak => text.push(' '),
            Event::TaskListMarker(true) => found.push(Block::RightAnswer),
            Event::Start(Tag::TableCell) if !text.is_empty() && !text.ends_with(CELLS) => {
                text.push_str(CELLS);
            }
            Event::Start(Tag::List(_)) => {
                lists += 1;
                text.push(' ');
            }
            Event::End(TagEnd::List(_)) => lists -= 1,
            Event::End(TagEnd::Emphasis | TagEnd::Strong | TagEnd::Link | TagEnd::TableCell) => {}
            Event::End(end) => {
                found.extend(ended(end, text.trim_end_matches(CELLS).trim(), lists > 0));
                text.clear();
            }
            _ => {}
        }
    }
    found
}

/// What separates the cells of a row.
pub(crate) const CELLS: &str = " – ";

fn ended(end: TagEnd, text: &str, is_in_list: bool) -> Vec<Block> {
    let declared = |comment: &str| {
        let asked = comment.trim().strip_prefix("answers:").unwrap_or_default();
        questions(asked).into_iter().map(Block::Question)
    };
    let block = match end {
        _ if text.is_empty() => return Vec::new(),
        TagEnd::CodeBlock => {
            return text
                .lines()
                .filter_map(|line| line.strip_prefix('#'))
                .flat_map(declared)
                .collect();
        }
        TagEnd::HtmlBlock => {
            return declared(text.trim_start_matches("<!--").trim_end_matches("-->")).collect();
        }
        TagEnd::MetadataBlock(_) => Block::Settings,
        TagEnd::Heading(HeadingLevel::H2) => Block::Step,
        TagEnd::Paragraph if !is_in_list => Block::Paragraph,
        TagEnd::Paragraph | TagEnd::Item | TagEnd::TableRow => Block::Item,
        _ => return Vec::new(),
    };
    vec![block(text.to_owned())]
}

/// The questions in a text, each of which ends with a question mark.
pub(crate) fn questions(text: &str) -> Vec<String> {
    let all = text.trim().split_inclusive('?');
    all.map(|asked| Vec::from_iter(asked.split_whitespace()).join(" "))
        .collect()
}

/// A line without its markup.
pub(crate) fn plain(line: &str) -> String {
    line.replace(['*', '`'], "")
}
