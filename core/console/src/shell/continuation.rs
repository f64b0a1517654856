//! Whether a command continues on the next line. The lexer reads each line once, however long the command grows.

use std::collections::VecDeque;

use super::blocks::Blocks;
use super::lexer::{self, HereDocument, Lexeme};

/// What the lines of a command leave open.
#[derive(Debug, Default)]
pub(super) struct Continuation {
    pub(super) blocks: Blocks,
    /// The quotes that the next line begins in. This is empty after a backslash.
    reopening: Option<String>,
    /// The here-documents that have not ended, in their order.
    documents: VecDeque<HereDocument>,
    /// Whether the last line ends with `||`, `&&` or the name of a function.
    awaits_command: bool,
    pub(super) ends_with_pipe: bool,
}

impl Continuation {
    /// Whether a quote or a block is open.
    pub(super) fn is_unclosed(&self) -> bool {
        self.is_in_quote() || !self.blocks.awaited.is_empty()
    }

    pub(super) fn is_in_quote(&self) -> bool {
        self.reopening
            .as_ref()
            .is_some_and(|it| it.starts_with(['\'', '"']))
    }

    /// Whether later lines must not run, because a refused block has not ended, or might have ended the script.
    pub(super) fn holds_back_rest(&self) -> bool {
        self.blocks.is_code && (self.blocks.may_exit || !self.blocks.awaited.is_empty())
    }

    /// Whether a here-document, a backslash, `&&` or `||` asks for the next line.
    pub(super) fn is_joined(&self) -> bool {
        !self.documents.is_empty()
            || self.awaits_command
            || self.reopening.is_some() && !self.is_in_quote()
    }

    /// Whether the next line belongs to a here-document.
    pub(super) fn is_in_document(&self) -> bool {
        !self.documents.is_empty() && self.reopening.as_ref().is_none_or(|it| it.ends_with('('))
    }

    /// Forgets the quotes and blocks that are open, because the text has turned out to be prose. A `<<` within such a block
    /// was prose too, so its here-document is forgotten as well.
    pub(super) fn close_all(&mut self) {
        if !std::mem::take(&mut self.blocks).awaited.is_empty() {
            self.documents.clear();
        }
        self.reopening = None;
    }

    /// Whether a line shows that the open brace is that of JSON.
    pub(super) fn is_json(&self, line: &str) -> bool {
        self.blocks.awaited == ["}"] && line.trim_start().starts_with('"') && line.contains("\":")
    }

    /// Reads a line. `is_command` tells whether a text begins with a known command.
    pub(super) fn read(&mut self, line: &str, is_command: &dyn Fn(&str) -> bool) {
        if self.is_in_document() {
            self.documents
                .pop_front_if(|document| document.is_ended_by(line));
            return;
        }
        self.blocks.is_code &= !self.is_json(line);
        self.blocks.is_in_command &= self.reopening.is_some();
        let fragment = lexer::read_fragment(&(self.reopening.take().unwrap_or_default() + line));
        let tokens: Vec<&str> = fragment.lexemes.iter().map(Lexeme::bare).collect();
        self.reopening = fragment.reopening;
        // A fence of Markdown is no substitution.
        if tokens.is_empty() && self.reopening.is_none() || tokens.starts_with(&["`"; 3]) {
            return;
        }
        let shifts = self.blocks.read(&tokens, is_command);
        self.documents
            .extend(fragment.documents.into_iter().skip(shifts));
        let names_function = matches!(tokens[..], [_, "(", ")"] | ["function", _])
            && !tokens[0].ends_with(['=', '$']);
        let is_guard = self.blocks.may_exit
            && matches!(
                tokens[..],
                ["[" | "[[" | "test" | "!" | "(", ..] | [.., "}"]
            );
        self.blocks.is_code |= (names_function || is_guard) && !self.is_unclosed();
        self.awaits_command =
            names_function || matches!(tokens[..], [.., "&", "&"] | [.., "|", "|"]);
        self.ends_with_pipe = tokens.ends_with(&["|"]);
    }
}
