//! Shortening and escaping of texts that users have typed.

use glassraft_base::{cut, shorten};

use crate::texts::{Argument, common, numbers::decimal, phrase};

/// Bytes as text. Invalid UTF-8, control characters and characters that change the direction of
/// the text are escaped.
pub fn readable(bytes: &[u8], max_chars: usize) -> String {
    // Decode only as many bytes as can be shown, so that long values cost nothing.
    let end = bytes.len().min(max_chars.saturating_mul(4));
    let mut text = String::new();
    let mut chars = 0;
    for chunk in bytes[..end].utf8_chunks() {
        for character in chunk.valid().chars() {
            if chars == max_chars {
                return with_length(&text, bytes.len());
            }
            push(&mut text, character);
            chars += 1;
        }
        for byte in chunk.invalid() {
            if chars == max_chars {
                return with_length(&text, bytes.len());
            }
            text.push_str(&format!("\\x{byte:02x}"));
            chars += 1;
        }
    }
    if end < bytes.len() {
        return with_length(&text, bytes.len());
    }
    text
}

/// The beginning of a value, without its length.
pub fn beginning(value: &[u8], max_chars: usize) -> String {
    let max_bytes = 4 * max_chars;
    let text = readable(&value[..value.len().min(max_bytes)], max_bytes);
    shorten(&text, max_chars)
}

/// The end of a value. In one that is not UTF-8, each byte counts as a character.
pub fn ending(value: &[u8], max_chars: usize) -> String {
    let from = match str::from_utf8(value) {
        Ok(text) => {
            let places = text.char_indices().rev().take(max_chars);
            places.last().map_or(value.len(), |(place, _)| place)
        }
        Err(_) => value.len().saturating_sub(max_chars),
    };
    let sign = if from > 0 { "…" } else { "" };
    format!("{sign}{}", readable(&value[from..], max_chars))
}

/// A value, shortened in the middle, where it matters least.
pub fn shortened(bytes: &[u8], max_chars: usize) -> String {
    // Of a long value, only so much is decoded at each end.
    const MAX_BYTES: usize = 4_096;
    let text = if bytes.len() > 2 * MAX_BYTES {
        readable(&bytes[..MAX_BYTES], MAX_BYTES)
            + "…"
            + &readable(&bytes[bytes.len() - MAX_BYTES..], MAX_BYTES)
    } else {
        readable(bytes, 2 * MAX_BYTES)
    };
    let chars: Vec<char> = text.chars().collect();
    if chars.len() <= max_chars {
        return text;
    }
    let kept = max_chars.saturating_sub(1);
    let start: String = chars[..kept.div_ceil(2)].iter().collect();
    let end: String = chars[chars.len() - kept / 2..].iter().collect();
    format!("{start}…{end}")
}

/// A line, cut if it is very long.
pub fn clipped(text: &str, max_chars: usize) -> String {
    cut(text, max_chars).map_or_else(|| text.to_owned(), |start| with_length(start, text.len()))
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
    fn long_text_is_cut_with_its_length() {
        let text = readable(&[b'a'; 1_000], 5);
        assert!(text.starts_with("aaaaa") && text.contains("1000") && text.len() < 40);
        assert_eq!(beginning(&[b'a'; 1_000], 3), "aaa…");
        assert_eq!(beginning("書架".as_bytes(), 2), "書架");
        assert!(clipped(&"ä".repeat(100), 10).starts_with(&"ä".repeat(10)));
    }
}
