//! A line that a program, rather than a user, hands to the console.

/// A line for the console, perhaps with the words that it stands for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ConsoleLine {
    /// What the console shows, and what it runs unless there are `session_words`.
    pub text: String,
    /// The words for the session that a client program has at the node. They reach it as they are, whereas a text would have to
    /// follow that program's rules for quotes, in which some words cannot be written.
    pub session_words: Option<Vec<String>>,
}

impl From<String> for ConsoleLine {
    fn from(text: String) -> Self {
        Self {
            text,
            session_words: None,
        }
    }
}
