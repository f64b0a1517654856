//! Finds the signs that are read as decoration, but stand where they cannot be any.

use std::ops::Range;

use super::source::Source;
use crate::error::Place;

/// The signs that the reader passes over although they may mean something, as in `2*`, `1'3` or `1 1 …`.
pub(super) fn stray_signs(source: &Source) -> Vec<Range<Place>> {
    let mut found = Vec::new();
    let mut open = Vec::new();
    let mut depth = 0_usize;
    let mut is_comment = false;
    let mut at = 0_usize;
    for same in source.chars.chunk_by(char::eq) {
        let near = |offset: usize| source.chars.get(offset).copied().unwrap_or('\n');
        let before = near(at.wrapping_sub(1));
        let after = near(at + same.len());
        let mut end = at + same.len();
        let sign = if ('‘'..='„').contains(&same[0]) {
            '"'
        } else {
            same[0]
        };
        let is_stray = match sign {
            '\n' => {
                open = Vec::new();
                is_comment = false;
                false
            }
            _ if is_comment => false,
            '#' | '/' if sign == '#' || same.len() > 1 => {
                is_comment = true;
                end += source.chars[end..]
                    .iter()
                    .take_while(|next| **next != '\n')
                    .count();
                before.is_ascii_digit() && after.is_ascii_digit()
            }
            '*' | '"' | '\'' | '`' | '$' if open.contains(&sign) => {
                open.retain(|other| *other != sign);
                false
            }
            '*' | '"' | '\'' | '`' | '$' => {
                let opens = !before.is_alphanumeric()
                    && (!after.is_whitespace() || sign != '*' || before == '\n');
                open.extend((opens && (same.len() != 2 || sign == '*')).then_some(sign));
                !opens
            }
            '(' | '[' | '{' => {
                depth += same.len();
                before.is_ascii_digit()
                    && !source.chars[at..]
                        .iter()
                        .any(|later| ")]}".contains(*later))
            }
            ')' | ']' | '}' if depth > 0 => {
                depth = depth.saturating_sub(same.len());
                false
            }
            ')' | ']' | '}' | '\\' | '•' | '>' => {
                before.is_ascii_digit() && after.is_ascii_digit()
            }
            '.' | '…' => {
                (sign == '…' || same.len() > 1 || before == ' ')
                    && !(before.is_alphanumeric() && after.is_alphanumeric())
            }
            _ => false,
        };
        if is_stray {
            found.push(source.places[at]..source.places[end]);
        }
        at += same.len();
    }
    found
}
