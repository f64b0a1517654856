//! The text of a table with the place of each character, so that a message can point into it after parts were replaced.

use std::ops::Range;

use glassraft_base::{Wording, shorten, wording};

use crate::error::Place;

/// The longest quotation in a message.
const MAX_QUOTED_CHARS: usize = 50;

/// The number of skipped texts that are quoted. For any further ones, the remark gives only their number.
const MAX_QUOTATIONS: usize = 9;

#[derive(Default)]
pub(super) struct Source {
    /// The characters of the text. Each line ends with `\n`.
    pub chars: Vec<char>,
    /// The place of each character.
    pub places: Vec<Place>,
}

impl Source {
    pub(super) fn new(text: &str) -> Self {
        let mut source = Self::default();
        let unified = text.replace("\r\n", "\n");
        for (number, line) in (1..).zip(unified.split(['\n', '\r', '\u{2028}'])) {
            let mut colour_end = 0;
            for (column, (at, character)) in
                (1..).zip(line.char_indices().chain([(line.len(), '\n')]))
            {
                // Loggers colour their lines with sequences such as `ESC[31m`.
                if let Some(code) = line[at..].strip_prefix("\u{1b}[")
                    && let Some(rest) = code
                        .trim_start_matches(|sign: char| sign.is_ascii_digit() || sign == ';')
                        .strip_prefix('m')
                {
                    colour_end = line.len() - rest.len();
                }
                if at < colour_end {
                    continue;
                }
                source.chars.push(character);
                source.places.push((number, column));
            }
        }
        source
    }

    /// Appends a text that stands for whatever was written at a place.
    pub(super) fn push(&mut self, text: &str, place: Place) {
        self.chars.extend(text.chars());
        self.places.resize(self.chars.len(), place);
    }

    pub(super) fn copy(&mut self, other: &Self, span: Range<usize>) {
        self.chars.extend(&other.chars[span.clone()]);
        self.places.extend(&other.places[span]);
    }

    pub(super) fn quote(&self, span: Range<usize>) -> String {
        let text = String::from_iter(&self.chars[span]).replace(char::is_control, " ");
        shorten(
            &Vec::from_iter(text.split_whitespace()).join(" "),
            MAX_QUOTED_CHARS,
        )
    }

    /// The remark that these parts of the text were not read; `None` if there are none.
    pub(super) fn remark_on(&self, skipped: &[Range<Place>]) -> Option<Wording> {
        let offset = |place: Place| self.places.partition_point(|other| *other < place);
        let mut quoted: Vec<String> = Vec::new();
        for part in skipped {
            let text = format!(
                "“{}”",
                self.quote(offset(part.start)..offset(part.end.max(part.start)))
            );
            if !quoted.contains(&text) {
                quoted.push(text);
            }
        }
        if quoted.len() > MAX_QUOTATIONS {
            let further = quoted.split_off(MAX_QUOTATIONS).len();
            quoted.push(format!("… (+{further})"));
        }
        (!quoted.is_empty())
            .then(|| wording!("This text was skipped: {text}.", text = quoted.join(", ")))
    }
}
