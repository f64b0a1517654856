//! Bytes in a `String`. A Go string can hold any bytes, and etcdctl passes them on.

use std::fmt::Write as _;

/// The first of 256 characters that stand for the bytes of invalid UTF-8: the last characters
/// of Unicode, which are for private use.
const RAW: u32 = 0x10_ff00;

/// Encodes bytes as a text, from which [`to_bytes`] restores them.
pub(crate) fn from_bytes(bytes: &[u8]) -> String {
    let mut text = String::new();
    for chunk in bytes.utf8_chunks() {
        text.push_str(chunk.valid());
        let raw = chunk.invalid().iter();
        text.extend(raw.filter_map(|byte| char::from_u32(RAW + u32::from(*byte))));
    }
    text
}

/// The bytes of a text, with those that [`from_bytes`] encoded.
pub(crate) fn to_bytes(text: &str) -> Vec<u8> {
    let mut bytes = Vec::with_capacity(text.len());
    for character in text.chars() {
        let raw = u32::from(character).checked_sub(RAW);
        match raw.and_then(|raw| u8::try_from(raw).ok()) {
            Some(byte) => bytes.push(byte),
            None => bytes.extend_from_slice(character.encode_utf8(&mut [0; 4]).as_bytes()),
        }
    }
    bytes
}

/// Bytes as `\x66\x6f`.
pub(crate) fn hex(bytes: &[u8]) -> String {
    let mut text = String::new();
    for byte in bytes {
        let _ = write!(text, "\\x{byte:02x}");
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn invalid_utf8_is_restored() {
        for bytes in [&b"a\xff\xfeb"[..], b"\xd0", "ключ".as_bytes(), b""] {
            assert_eq!(to_bytes(&from_bytes(bytes)), bytes);
        }
        assert_eq!(from_bytes("é".as_bytes()), "é");
        assert_eq!(hex(b"foo"), "\\x66\\x6f\\x6f");
    }
}
