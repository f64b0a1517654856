//! What can be found, and what is shown of it.

use serde::{Deserialize, Serialize};

/// What a result leads to.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Kind {
    #[default]
    Lesson,
    Task,
    Experiment,
    /// A question of "What happens if …".
    WhatIf,
    /// A change to a rule of Raft.
    Change,
    /// A term of the glossary, or a checked property.
    Term,
    /// A section of the manual.
    Manual,
    /// Something that the app does.
    Action,
    /// A mark, word or control on the screen, which the app points at and explains.
    Mark,
}

impl Kind {
    /// The name in JSON and in texts.
    pub fn name(self) -> &'static str {
        match self {
            Self::Lesson => "lesson",
            Self::Task => "task",
            Self::Experiment => "experiment",
            Self::WhatIf => "what-if",
            Self::Change => "change",
            Self::Term => "term",
            Self::Manual => "manual",
            Self::Action => "action",
            Self::Mark => "mark",
        }
    }
}

/// A result, in plain text.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Hit {
    pub kind: Kind,
    pub title: String,
    /// The step of the lesson or the page of the manual, or else empty.
    pub place: String,
    /// The line that says what the result answers.
    pub line: String,
    /// The address of the result, relative to the app: `#task=two-leaders` or `manual/raft.html#elections`.
    pub address: String,
    /// Whether the result lacks a word of the query and fits the others only loosely, so that it may not be an answer.
    pub is_partial: bool,
    /// The tag of the language of the result's texts.
    pub language: String,
}

/// Everything that can be found in one language.
#[derive(Debug, Default, Serialize, Deserialize)]
pub struct Corpus {
    /// The tag of the language.
    pub language: String,
    /// The entries. A translated one has the address of its English original.
    pub entries: Vec<Entry>,
    /// The language's technical terms, each with the English one. They lead to texts that exist only in English.
    pub terms: Vec<(String, String)>,
}

/// One thing that can be found. The first five fields are those of its [`Hit`].
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Entry {
    pub kind: Kind,
    pub title: String,
    pub place: String,
    pub line: String,
    pub address: String,
    /// What the entry is called. The title of a lesson names the whole lesson, but none of its pauses.
    pub names: Vec<String>,
    /// The questions that the entry declares to answer.
    pub questions: Vec<String>,
    pub paragraphs: Vec<String>,
}

impl Entry {
    /// Whether the entry is a control or a mark. Its questions are then only ways to describe that one thing.
    pub(crate) fn is_on_screen(&self) -> bool {
        matches!(self.kind, Kind::Action | Kind::Mark)
    }

    /// Whether the entry is a pause. The pauses of a lesson directly follow the lesson in a corpus.
    pub(crate) fn is_pause(&self) -> bool {
        self.kind == Kind::Lesson && self.names.is_empty()
    }
}
