//! Text files as editors and shells save them.
//!
//! Windows writes a byte-order mark and ends lines with `\r\n`, `>` in its PowerShell writes UTF-16, and old
//! programs for the Mac end lines with `\r`. All readers of files use this module, so they need to know none of it.

use std::borrow::Cow;
use std::fmt;

const BYTE_ORDER_MARK: char = '\u{feff}';

/// Why a file is not a text.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TextError {
    /// The file has no byte-order mark, and is not UTF-8.
    NotUtf8 {
        /// The first wrong byte, from 0.
        at: usize,
    },
    /// The byte-order mark says UTF-16, and the file is something else.
    NotUtf16 {
        /// The first wrong byte, from 0.
        at: usize,
    },
    /// The file is UTF-16, but does not say so.
    Utf16WithoutMark,
}

impl fmt::Display for TextError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::NotUtf8 { at } => write!(f, "it is not UTF-8 (at byte {at})"),
            Self::NotUtf16 { at } => write!(f, "it is not UTF-16 (at byte {at})"),
            Self::Utf16WithoutMark => {
                f.write_str("it is UTF-16 without a byte-order mark; save it as UTF-8")
            }
        }
    }
}

impl std::error::Error for TextError {}

/// The text of a file without its byte-order mark. Each line ends with `\n`.
///
/// # Errors
/// The file is neither UTF-8 nor UTF-16 with a byte-order mark.
pub fn decode_text(bytes: Vec<u8>) -> Result<String, TextError> {
    let text = match bytes[..] {
        [0xff, 0xfe, ..] => decode_utf16(&bytes, u16::from_le_bytes)?,
        [0xfe, 0xff, ..] => decode_utf16(&bytes, u16::from_be_bytes)?,
        _ if is_unmarked_utf16(&bytes) => return Err(TextError::Utf16WithoutMark),
        _ => String::from_utf8(bytes).map_err(|error| {
            let at = error.utf8_error().valid_up_to();
            TextError::NotUtf8 { at }
        })?,
    };
    // Most files need no copy.
    Ok(
        if text.starts_with(BYTE_ORDER_MARK) || text.contains('\r') {
            clean_text(&text).into_owned()
        } else {
            text
        },
    )
}

/// A text that was decoded elsewhere, such as a pasted one, without a byte-order mark. Each line ends with `\n`.
#[must_use]
pub fn clean_text(text: &str) -> Cow<'_, str> {
    let text = text.strip_prefix(BYTE_ORDER_MARK).unwrap_or(text);
    if text.contains('\r') {
        text.replace("\r\n", "\n").replace('\r', "\n").into()
    } else {
        text.into()
    }
}

fn decode_utf16(bytes: &[u8], unit: fn([u8; 2]) -> u16) -> Result<String, TextError> {
    let (pairs, rest) = bytes.as_chunks();
    let mut text = String::with_capacity(pairs.len());
    let mut at = 0;
    for decoded in char::decode_utf16(pairs.iter().copied().map(unit)) {
        let character = decoded.map_err(|_| TextError::NotUtf16 { at })?;
        text.push(character);
        at += 2 * character.len_utf16();
    }
    match rest {
        [] => Ok(text),
        _ => Err(TextError::NotUtf16 { at }),
    }
}

/// Whether one byte of each of the first characters is 0, as in the UTF-16 of European languages. No text has
/// such bytes in UTF-8.
fn is_unmarked_utf16(bytes: &[u8]) -> bool {
    let (pairs, _) = bytes.as_chunks();
    let mut start = pairs.iter().take(4);
    start.len() > 0 && start.all(|[first, second]| (*first == 0) != (*second == 0))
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
            let marked = format!("{BYTE_ORDER_MARK}{saved}");
            for bytes in [
                saved.into_bytes(),
                marked.clone().into_bytes(),
                utf16(&marked, u16::to_le_bytes),
                utf16(&marked, u16::to_be_bytes),
            ] {
                assert_eq!(decode_text(bytes).as_deref(), Ok(TEXT), "{ends:?}");
            }
        }
        assert_eq!(decode_text(Vec::new()).as_deref(), Ok(""));
    }

    #[test]
    fn an_error_names_the_encoding() {
        for (bytes, error) in [
            (&b"caf\xe9"[..], TextError::NotUtf8 { at: 3 }),
            (b"\xef\xbb\xbfa\xff", TextError::NotUtf8 { at: 4 }),
            (b"\xff\xfea\0b", TextError::NotUtf16 { at: 4 }),
            (b"\xfe\xff\0a\xdc\0", TextError::NotUtf16 { at: 4 }),
            (b"h\0i\0", TextError::Utf16WithoutMark),
            (b"\0h\0i", TextError::Utf16WithoutMark),
        ] {
            assert_eq!(decode_text(bytes.to_vec()), Err(error), "{bytes:?}");
        }
    }
}
