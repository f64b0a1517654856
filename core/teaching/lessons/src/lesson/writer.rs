//! Writes the Markdown of a generated lesson or task.
//!
//! The layout is released, because the library and `glassraft practice` return it and links contain it.
//!
//! Settings are plain text, whereas headings, paragraphs and answers are Markdown. What a user wrote must therefore pass
//! through [`escaped`], and its lesson must end with [`LessonWriter::finish_without_facts`].

use super::text::{SpanStyle, Text};

/// A lesson or task that grows block by block.
#[derive(Debug)]
pub struct LessonWriter {
    source: String,
}

/// One of the answers to a question, in Markdown.
#[derive(Debug)]
pub struct OfferedAnswer {
    /// What the class can choose.
    pub text: String,
    /// Whether the answer is marked as right.
    pub is_right: bool,
    /// Why the answer is wrong.
    pub reason: Option<String>,
}

impl LessonWriter {
    /// Begins a file with its title and with further settings, each a name and a value.
    #[must_use]
    pub fn new(title: &str, settings: &[(&str, &str)]) -> Self {
        let lines = setting_lines(&[("title", title)]) + &setting_lines(settings);
        Self {
            source: format!("---\n{lines}---\n"),
        }
    }

    /// Begins a step of a lesson, or a section of a task.
    pub fn heading(&mut self, heading: &str) {
        self.block(&format!("## {}", one_line(heading)));
    }

    /// Adds a paragraph, or several that are separated by empty lines.
    pub fn text(&mut self, markdown: &str) {
        self.block(markdown);
    }

    /// Adds console lines, which may end with a line break.
    pub fn console(&mut self, lines: &str) {
        self.block(&format!("```console\n{}\n```", lines.trim_end()));
    }

    /// Adds the usual step, which has a heading, a text and console lines.
    pub fn step(&mut self, heading: &str, text: &str, lines: &str) {
        self.heading(heading);
        self.text(text);
        self.console(lines);
    }

    /// Turns the last paragraph into a question. The rest of the step is shown once the class has answered.
    pub fn answers(&mut self, answers: impl IntoIterator<Item = OfferedAnswer>) {
        self.source.push('\n');
        for answer in answers {
            let mark = if answer.is_right { 'x' } else { ' ' };
            self.source += &format!("- [{mark}] {}\n", one_line(&answer.text));
            if let Some(reason) = answer.reason {
                self.source += &format!("  > {}\n", one_line(&reason));
            }
        }
    }

    /// The Markdown, in which a name such as `{leader}` stands for a fact of the run.
    #[must_use]
    pub fn finish(self) -> String {
        self.source
    }

    /// The Markdown with an invisible word joiner after each `{`, so that `{n1}` is not taken for the name of a fact.
    /// It suits only lessons whose console lines have no braces.
    #[must_use]
    pub fn finish_without_facts(self) -> String {
        self.source.replace('{', "{\u{2060}")
    }

    fn block(&mut self, block: &str) {
        self.source.extend(["\n", block, "\n"]);
    }
}

/// The settings with which nodes start from a table of logs and do only what the console lines say.
#[must_use]
pub fn manual_start(table: &str) -> [(&str, &str); 2] {
    [("logs", table), ("settings", "manual on")]
}

pub(super) fn setting_lines(settings: &[(&str, &str)]) -> String {
    let mut lines = String::new();
    for (name, value) in settings {
        lines += &format!("{name}: {}\n", one_line(value));
    }
    lines
}

/// The line of Markdown that is read as this text.
#[must_use]
pub fn escaped(text: &Text) -> String {
    let spans = text.spans.iter().map(|span| match span.style {
        SpanStyle::Code => code(&span.text),
        // Emphasis cannot begin or end with a blank, as it would where code interrupts it.
        SpanStyle::Strong if span.text.trim() == span.text => format!("*{}*", plain(&span.text)),
        SpanStyle::Strong | SpanStyle::Plain => plain(&span.text),
    });
    one_line(&spans.collect::<String>())
}

fn plain(text: &str) -> String {
    let with_escape = |sign: char| [sign.is_ascii_punctuation().then_some('\\'), Some(sign)];
    text.chars().flat_map(with_escape).flatten().collect()
}

/// A text as inline code. Code ends at the next run of as many backticks as began it, so the fence differs from every run inside.
fn code(text: &str) -> String {
    let mut fence = "``".to_owned();
    while text.split(|sign| sign != '`').any(|run| run == fence) {
        fence.push('`');
    }
    format!("{fence} {text} {fence}")
}

/// Replaces the line breaks in a text, because what follows one would be read as another setting or block.
fn one_line(text: &str) -> String {
    text.replace(['\n', '\r'], " ")
}
