//! Sentences in pieces, so that names and code look the same in every language.

use glassraft_base::NodeId;

/// A part of a phrase.
#[derive(Clone, Debug, PartialEq)]
pub enum Piece {
    /// Plain text.
    Text(String),
    /// A node's name.
    Node(NodeId),
    /// Code: a command, a key or an error.
    Code(String),
    /// What the sentence is about: a value.
    Strong(String),
    /// A term that a lesson explains: the term, and the name of the lesson.
    Lesson(String, String),
}

impl From<&str> for Piece {
    fn from(text: &str) -> Self {
        Self::Text(text.to_owned())
    }
}

impl From<String> for Piece {
    fn from(text: String) -> Self {
        Self::Text(text)
    }
}

impl From<NodeId> for Piece {
    fn from(node: NodeId) -> Self {
        Self::Node(node)
    }
}

/// A sentence or a part of one.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Phrase(pub Vec<Piece>);

impl Phrase {
    /// The phrase with another one after it.
    #[must_use]
    pub fn and(mut self, next: impl Into<Self>) -> Self {
        for piece in next.into().0 {
            self.push(piece);
        }
        self
    }

    /// Adds a piece, and joins adjacent texts. If the space between two sentences were a text node of its own, Chromium could leave it
    /// out of the layout when the text before it changes.
    pub(crate) fn push(&mut self, piece: Piece) {
        match (self.0.last_mut(), piece) {
            (_, Piece::Text(text)) if text.is_empty() => {}
            (Some(Piece::Text(last)), Piece::Text(text)) => last.push_str(&text),
            (_, other) => self.0.push(other),
        }
    }

    /// The nodes that the phrase names.
    pub fn nodes(&self) -> Vec<NodeId> {
        let named = self.0.iter().filter_map(|piece| match piece {
            Piece::Node(node) => Some(*node),
            _ => None,
        });
        named.collect()
    }

    /// The plain text.
    pub fn text(&self) -> String {
        let texts = self.0.iter().map(|piece| match piece {
            Piece::Text(text) | Piece::Code(text) | Piece::Strong(text) => text.clone(),
            Piece::Node(node) => node.to_string(),
            Piece::Lesson(term, _) => term.clone(),
        });
        texts.collect()
    }
}

impl<T: Into<Piece>> From<T> for Phrase {
    fn from(piece: T) -> Self {
        Self(vec![piece.into()])
    }
}

/// The [`Phrase`] of a message with several arguments, which are named as in `format!`. A variable with the name of an
/// argument stands for itself, and the order does not matter:
///
/// ```text
/// phrase!(elections::GotVote, voice, node, voter = from)
/// ```
#[macro_export]
macro_rules! phrase {
    (@value $name:ident) => { $name };
    (@value $name:ident $value:expr) => { $value };
    ($message:path, $($name:ident $(= $value:expr)?),+ $(,)?) => {{
        $message { $($name: phrase!(@value $name $($value)?).into()),+ }.phrase()
    }};
}
