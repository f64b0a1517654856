//! Text files as editors and shells save them.
//!
//! Windows writes a byte-order mark and ends lines with `\r\n`, `>` in its PowerShell writes UTF-16, and old
//! programs for the Mac end lines with `\r`. All readers of files use this module, so they need to know none of it.

use std::borrow::Cow;
use std::fmt;

/// A file is not a text in Unicode.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TextError;

impl fmt::Display for TextError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("it is not UTF-8, or UTF-16 with a byte-order mark; save it as UTF-8")
    }
}

impl std::error::Error for TextError {}

/// The text of a file without its byte-order mark. Each line ends with `\n`.
///
/// # Errors
/// The file is neither UTF-8 nor UTF-16 with a byte-order mark, or it has a zero byte, as no text does.
pub fn decode_text(bytes: &[u8]) -> Result<String, TextError> {
    let (text, _, is_malformed) = encoding_rs::UTF_8.decode(bytes);
    if is_malformed || text.contains('\0') {
        return Err(TextError);
    }
    Ok(clean_text(&text).into_owned())
}

/// A text that was decoded elsewhere, such as a pasted one, without a byte-order mark. Each line ends with `\n`.
#[must_use]
pub fn clean_text(text: &str) -> Cow<'_, str> {
    let text = text.strip_prefix('\u{feff}').unwrap_or(text);
    if text.contains('\r') {
        text.replace("\r\n", "\n").replace('\r', "\n").into()
    } else {
        text.into()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const TEXT: &str = "a\u{a0}ñ\n\n𝄞 \n";

    fn utf16(text: &str, bytes: fn(u16) -> [u8; 2]) -> Vec<u8> {
        text.encode_utf16().flat_map(bytes).collect()
    }

    #[test]
    fn every_way_to_save_a_text_gives_the_same_text() {
        for ends in ["\n", "\r\n", "\r"] {
            let saved = TEXT.replace('\n', ends);
            let marked = format!("\u{feff}{saved}");
            for bytes in [
                saved.into_bytes(),
                marked.clone().into_bytes(),
                utf16(&marked, u16::to_le_bytes),
                utf16(&marked, u16::to_be_bytes),
            ] {
                assert_eq!(decode_text(&bytes).as_deref(), Ok(TEXT), "{ends:?}");
            }
        }
        assert_eq!(decode_text(b"").as_deref(), Ok(""));
    }

    #[test]
    fn other_encodings_are_refused() {
        for bytes in [
            &b"caf\xe9"[..],
            b"\xef\xbb\xbfa\xff",
            b"\xff\xfea\0b",
            b"\xfe\xff\0a\xdc\0",
            b"h\0i\0",
            b"\0h\0i",
        ] {
            assert_eq!(decode_text(bytes), Err(TextError), "{bytes:?}");
        }
    }
}
