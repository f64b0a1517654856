//! Finds the examples in a page of the manual.

use pulldown_cmark::{CodeBlockKind, Event, Parser, Tag};

#[derive(Default)]
pub(super) struct Page {
    pub(super) blocks: Vec<Block>,
    /// The calls of `glassraft` within sentences, each with its line.
    pub(super) mentions: Vec<(usize, String)>,
}

/// A fenced block of code.
pub(super) struct Block {
    pub(super) line: usize,
    pub(super) language: String,
    pub(super) text: String,
    /// The comments above it, each split at its colon.
    directions: Vec<(String, String)>,
    follows_a_block: bool,
}

impl Page {
    pub(super) fn read(markdown: &str) -> Self {
        let mut page = Self::default();
        let mut events = Parser::new(markdown).into_offset_iter();
        while let Some((event, range)) = events.next() {
            let before = &markdown[..range.start];
            let line = || before.split('\n').count();
            match event {
                Event::Code(code) if code.starts_with("glassraft ") => {
                    page.mentions.push((line(), code.to_string()));
                }
                Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(language))) => {
                    let mut text = String::new();
                    while let Some((Event::Text(part), _)) = events.next() {
                        text += &part;
                    }
                    let mut directions =
                        Vec::from_iter(before.rsplit('\n').skip(1).map_while(direction));
                    directions.reverse();
                    page.blocks.push(Block {
                        line: line(),
                        language: language.to_string(),
                        text,
                        directions,
                        follows_a_block: before.trim_end().ends_with("```"),
                    });
                }
                _ => {}
            }
        }
        page
    }
}

fn direction(line: &str) -> Option<(String, String)> {
    let comment = line.trim().strip_prefix("<!--")?.strip_suffix("-->")?;
    let (name, value) = comment.split_once(':').unwrap_or((comment, ""));
    Some((name.trim().to_owned(), value.trim().to_owned()))
}

fn expected_status(name: &str) -> Option<i32> {
    name.strip_prefix("fails with ")?.parse().ok()
}

impl Block {
    pub(super) fn check_directions(&self) -> Result<(), String> {
        for (name, value) in &self.directions {
            let takes_value = ["cluster", "setup", "file", "not run"].contains(&name.as_str())
                || expected_status(name).is_some();
            if name != "output" && (!takes_value || value.is_empty()) {
                return Err(format!("the direction `{name}' is unknown or has no value"));
            }
        }
        Ok(())
    }

    pub(super) fn values(&self, wanted: &'static str) -> impl Iterator<Item = &str> {
        let found = self
            .directions
            .iter()
            .filter(move |(name, _)| name == wanted);
        found.map(|(_, value)| value.as_str())
    }

    pub(super) fn is_output(&self) -> bool {
        self.follows_a_block || self.values("output").next().is_some()
    }

    /// The exit status that a command should have.
    pub(super) fn status_of(&self, command: &str) -> i32 {
        let mut about = self
            .directions
            .iter()
            .filter(|(_, part)| command.contains(part));
        about
            .find_map(|(name, _)| expected_status(name))
            .unwrap_or(0)
    }
}
