//! The width of a text, as far as it can be known without drawing it.

/// The approximate width of a text in em. Fonts differ between systems, so the estimate errs on the large side.
pub(crate) fn text_em(text: &str) -> f64 {
    let em = |character: char| match character {
        'f' | 'i' | 'j' | 'l' | 'r' | 't' | 'I' | ' ' | '.' | ',' | ':' | '/' | '\'' | '-' => 0.4,
        'm' | 'w' | 'M' | 'W' | '@' | '…' => 0.98,
        'A'..='Z' => 0.72,
        '\u{1100}'.. => 1.05,
        _ => 0.62,
    };
    text.chars().map(em).sum()
}
