//! A text of a lesson or task, with its styles.

use std::collections::BTreeMap;
use std::fmt;
use std::rc::Rc;

use super::renaming::Renaming;

/// How a part of a text looks.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum SpanStyle {
    /// The style of the surrounding text.
    #[default]
    Plain,
    /// `*emphasis*` or `**strong**`.
    Strong,
    /// Code: a command, a key or a value.
    Code,
}

/// A part of a text in one style.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Span {
    /// The characters.
    pub text: String,
    /// The style of the characters.
    pub style: SpanStyle,
}

/// A paragraph, a heading or an answer.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Text {
    /// What is shown.
    pub spans: Vec<Span>,
    /// What the spans were made of; `None` while they are those of the file.
    pub(super) origin: Option<Rc<Origin>>,
}

/// A text as the file has it, and the facts for its `{names}`. With these, it can be told in any language.
#[derive(Debug, Default, PartialEq, Eq)]
pub(super) struct Origin {
    pub(super) written: Vec<Span>,
    pub(super) facts: BTreeMap<String, String>,
    pub(super) renaming: Rc<Renaming>,
}

impl Text {
    /// Characters in one style.
    pub(crate) fn plain(text: &str) -> Self {
        let span = Span {
            text: text.to_owned(),
            style: SpanStyle::Plain,
        };
        Self {
            spans: vec![span],
            origin: None,
        }
    }

    /// Characters in one style, as a variant of a task shows them.
    pub(crate) fn renamed(text: &str, renaming: &Rc<Renaming>) -> Self {
        let origin = Origin {
            written: Self::plain(text).spans,
            facts: BTreeMap::new(),
            renaming: Rc::clone(renaming),
        };
        Self {
            origin: Some(Rc::new(origin)),
            ..Self::plain(&renaming.text(text))
        }
    }

    /// The text's characters as the file has them, which are the same in every language.
    #[must_use]
    pub fn original(&self) -> String {
        self.written().iter().map(|span| &*span.text).collect()
    }

    /// The first sentence, and all that follows it. Neither can be translated any more.
    #[must_use]
    pub fn split_first_sentence(&self) -> (Self, Self) {
        let end_in = |span: &Span| {
            if span.style != SpanStyle::Plain {
                return None;
            }
            let stops = [". ", "。"].into_iter();
            let ends = stops.filter_map(|stop| Some(span.text.find(stop)? + stop.len()));
            ends.min()
        };
        let of = |spans| Self {
            spans,
            origin: None,
        };
        let mut spans = self.spans.iter().enumerate();
        let Some((index, end)) = spans.find_map(|(index, span)| Some((index, end_in(span)?)))
        else {
            return (of(self.spans.clone()), Self::default());
        };
        let mut first = self.spans[..=index].to_vec();
        let mut rest = self.spans[index..].to_vec();
        self.spans[index].text[..end]
            .trim_end()
            .clone_into(&mut first[index].text);
        rest[0].text.drain(..end);
        (of(first), of(rest))
    }

    /// The spans as the file has them.
    pub(super) fn written(&self) -> &[Span] {
        self.origin.as_ref().map_or(&self.spans, |it| &it.written)
    }
}

/// The characters without their styles.
impl fmt::Display for Text {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut spans = self.spans.iter();
        spans.try_for_each(|span| f.write_str(&span.text))
    }
}
