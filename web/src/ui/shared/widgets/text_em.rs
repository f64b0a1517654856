//! The width of a text, as far as it can be known without drawing it.

use crate::texts::graphemes;

/// An emoji has one width, however many code points it consists of.
const FIRST_EMOJI: char = '\u{1f000}';
const EMOJI_EM: f64 = 1.3;

/// The approximate width of a text in em. Fonts differ between systems, so the estimate errs on the large side.
pub(crate) fn text_em(text: &str) -> f64 {
    let em = |character: char| match character {
        'f' | 'i' | 'j' | 'l' | 'r' | 't' | 'I' | ' ' | '.' | ',' | ':' | '/' | '\'' | '-' => 0.4,
        'm' | 'w' | 'M' | 'W' | '@' | '…' => 0.98,
        'A'..='Z' => 0.72,
        '\u{200c}'..='\u{200f}' => 0.0,
        '\u{1100}'.. => 1.05,
        _ => 0.62,
    };
    if text.is_ascii() {
        return text.chars().map(em).sum();
    }
    let of_grapheme = |(_, symbol): (usize, &str)| {
        if symbol.starts_with(|first| first >= FIRST_EMOJI) {
            EMOJI_EM
        } else {
            symbol.chars().map(em).sum()
        }
    };
    graphemes(text).map(of_grapheme).sum()
}
