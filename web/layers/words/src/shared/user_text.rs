//! Shortening and escaping of texts that users have typed. A length counts graphemes, so that no symbol is cut in two.

use crate::texts::{Argument, common, graphemes, numbers::decimal, phrase};

/// No more bytes are decoded for each character that can be shown, so that long values cost nothing. An emoji of a family has 25.
const MAX_GRAPHEME_BYTES: usize = 32;

/// Bytes as text. Invalid UTF-8, control characters and characters that change the direction of
/// the text are escaped.
pub fn readable(bytes: &[u8], max_chars: usize) -> String {
    let start = first_chars(bytes, max_chars);
    if start.len() < bytes.len() {
        with_length(&escaped(start), bytes.len())
    } else {
        escaped(start)
    }
}

/// The beginning of a value, without its length.
pub fn beginning(value: &[u8], max_chars: usize) -> String {
    // Escaping makes a text longer, so it is cut once more.
    let start = first_chars(value, max_chars);
    let text = escaped(start);
    let shown = String::from_utf8_lossy(first_chars(text.as_bytes(), max_chars));
    let sign = if start.len() < value.len() || shown.len() < text.len() {
        "…"
    } else {
        ""
    };
    format!("{shown}{sign}")
}

/// The end of a value.
pub fn ending(value: &[u8], max_chars: usize) -> String {
    let end = last_chars(value, max_chars);
    let sign = if end.len() < value.len() { "…" } else { "" };
    format!("{sign}{}", escaped(end))
}

/// A value, shortened in the middle, where it matters least.
pub fn shortened(bytes: &[u8], max_chars: usize) -> String {
    let start = first_chars(bytes, max_chars);
    let text = escaped(start);
    if start.len() == bytes.len() && first_chars(text.as_bytes(), max_chars).len() == text.len() {
        return text;
    }
    let kept = max_chars.saturating_sub(1);
    let end = escaped(last_chars(bytes, kept / 2));
    format!(
        "{}…{}",
        String::from_utf8_lossy(first_chars(text.as_bytes(), kept.div_ceil(2))),
        String::from_utf8_lossy(last_chars(end.as_bytes(), kept / 2))
    )
}

/// A line, cut if it is very long.
pub fn clipped(text: &str, max_chars: usize) -> String {
    match graphemes(text).nth(max_chars) {
        Some((end, _)) => with_length(&text[..end], text.len()),
        None => text.to_owned(),
    }
}

/// A key before an arrow or an equals sign. If the key is written from right to left, the sign would otherwise join it, and the value
/// would end up on the left.
pub fn isolated(key: &str) -> String {
    const LEFT_TO_RIGHT_MARK: &str = "\u{200e}";
    if key
        .chars()
        .all(|sign| sign.is_ascii() || !sign.is_alphabetic())
    {
        key.to_owned()
    } else {
        format!("{key}{LEFT_TO_RIGHT_MARK}")
    }
}

/// The length in bytes of each character. Each byte that is not UTF-8 counts as one.
fn lengths(bytes: &[u8]) -> Vec<usize> {
    let mut all = Vec::new();
    for chunk in bytes.utf8_chunks() {
        all.extend(graphemes(chunk.valid()).map(|(_, character)| character.len()));
        all.extend(chunk.invalid().iter().map(|_| 1));
    }
    all
}

fn first_chars(bytes: &[u8], count: usize) -> &[u8] {
    if bytes.len() <= count {
        return bytes;
    }
    let decoded = &bytes[..bytes.len().min(count.saturating_mul(MAX_GRAPHEME_BYTES))];
    &bytes[..lengths(decoded).iter().take(count).sum()]
}

pub(super) fn last_chars(bytes: &[u8], count: usize) -> &[u8] {
    // Only the beginning of a row of flags tells which letters form a pair, so more is decoded than can be shown.
    const MAX_DECODED_BYTES: usize = 4_096;
    if bytes.len() <= count {
        return bytes;
    }
    let decoded = &bytes[bytes.len().saturating_sub(MAX_DECODED_BYTES.max(count))..];
    &bytes[bytes.len() - lengths(decoded).iter().rev().take(count).sum::<usize>()..]
}

fn escaped(bytes: &[u8]) -> String {
    let mut text = String::new();
    for chunk in bytes.utf8_chunks() {
        for character in chunk.valid().chars() {
            push(&mut text, character);
        }
        text.extend(chunk.invalid().escape_ascii().map(char::from));
    }
    text
}

fn with_length(text: &str, bytes: usize) -> String {
    format!("{text}… ({})", common::bytes(bytes).text())
}

fn push(text: &mut String, character: char) {
    // The joiners U+200C and U+200D belong to emoji and to Persian words, so they stay.
    let turns = matches!(
        character,
        '\u{200b}' | '\u{200e}' | '\u{200f}' | '\u{202a}'..='\u{202e}' | '\u{2060}'..='\u{2069}' | '\u{feff}'
    );
    if character.is_control() || turns {
        text.extend(character.escape_default());
    } else {
        text.push(character);
    }
}

/// A size in the largest binary unit that it has, as quotas are set: `1.5 MiB`.
pub fn size(bytes: u64) -> String {
    let units = ["bytes", "kibibytes", "mebibytes", "gibibytes"];
    let power = (bytes.checked_ilog(1_024).unwrap_or(0) as usize).min(units.len() - 1);
    let count = bytes as f64 / (1_u64 << (10 * power)) as f64;
    let digits = usize::from(power > 0 && count < 10.0 && count.fract() > 0.0);
    phrase!(
        common::Size,
        count = decimal(count, digits),
        unit = Argument::Choice(units[power])
    )
    .text()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn plain_text_stays() {
        assert_eq!(readable("/lib/dune – ü".as_bytes(), 40), "/lib/dune – ü");
    }

    #[test]
    fn invisible_characters_are_escaped() {
        assert_eq!(readable(b"a\nb\xff\x00", 40), "a\\nb\\xff\\u{0}");
        assert_eq!(readable("\u{202e}x".as_bytes(), 40), "\\u{202e}x");
    }

    #[test]
    fn a_long_value_can_be_cut_at_its_beginning() {
        assert_eq!(ending(b"/shelf/4", 8), "/shelf/4");
        assert_eq!(ending(b"/registry/pods/default", 7), "…default");
        assert_eq!(ending("/ü4".as_bytes(), 2), "…ü4");
        assert_eq!(ending("書架書架".as_bytes(), 4), "書架書架");
        assert_eq!(ending(&[0x80; 5], 2), "…\\x80\\x80");
    }

    #[test]
    fn a_long_value_is_shortened_in_the_middle() {
        for length in [1_364, 1_366, 2_729, 2_731, 100_000] {
            assert_eq!(
                shortened(format!("ab{}yz", "語".repeat(length)).as_bytes(), 7),
                "ab語…語yz"
            );
        }
        assert_eq!(shortened(b"emma", 4), "emma");
        assert_eq!(shortened(b"war and peace", 8), "war …ace");
        assert_eq!(shortened("書架書架書架".as_bytes(), 5), "書架…書架");
    }

    #[test]
    fn a_symbol_of_several_code_points_stays_whole() {
        for symbol in ["🇧🇷", "👨‍👩‍👧‍👦", "e\u{301}", "👍🏽"] {
            let long = symbol.repeat(9);
            let two = symbol.repeat(2);
            assert_eq!(shortened(long.as_bytes(), 5), format!("{two}…{two}"));
            assert_eq!(shortened(long.as_bytes(), 9), long);
            assert_eq!(beginning(long.as_bytes(), 2), format!("{two}…"));
            assert_eq!(ending(long.as_bytes(), 2), format!("…{two}"));
            assert!(readable(long.as_bytes(), 2).starts_with(&format!("{two}…")));
            assert!(clipped(&long, 2).starts_with(&format!("{two}…")));
        }
    }

    #[test]
    fn long_text_is_cut_with_its_length() {
        let text = readable(&[b'a'; 1_000], 5);
        assert!(text.starts_with("aaaaa") && text.contains("1000") && text.len() < 40);
        assert_eq!(beginning(&[b'a'; 1_000], 3), "aaa…");
        assert_eq!(beginning("書架".as_bytes(), 2), "書架");
        assert!(clipped(&"ä".repeat(100), 10).starts_with(&"ä".repeat(10)));
    }
}
