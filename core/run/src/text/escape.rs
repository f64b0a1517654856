//! Keys, values and messages as words without blanks.

use std::fmt::Write as _;

/// The name of a call and its message, as `txn:{"success":[…]}`.
pub(super) fn call_text(name: &str, json: &str) -> String {
    const MAX_BYTES: usize = 256;
    let json = escape_json(json);
    let mut text = format!("{name}:{}", &json[..json.len().min(MAX_BYTES)]);
    if json.len() > MAX_BYTES {
        push_length_and_hash(&mut text, json.as_bytes());
    }
    text
}

/// Escapes blanks and non-ASCII characters, which only occur in the strings of the JSON.
fn escape_json(json: &str) -> String {
    let mut text = String::new();
    for character in json.chars() {
        if character.is_ascii_graphic() {
            text.push(character);
            continue;
        }
        for unit in character.encode_utf16(&mut [0; 2]) {
            let _ = write!(text, "\\u{unit:04x}");
        }
    }
    text
}

/// A key or value in printable ASCII. If it is long, its beginning with its length and hash.
pub(super) fn escape_bytes(bytes: &[u8]) -> String {
    const MAX_BYTES: usize = 64;
    let shown = &bytes[..bytes.len().min(MAX_BYTES)];
    let mut text = shown.escape_ascii().to_string().replace(' ', "\\x20");
    if bytes.len() > MAX_BYTES {
        push_length_and_hash(&mut text, bytes);
    }
    text
}

/// Marks a shortened text, so that two different ones never look the same.
fn push_length_and_hash(text: &mut String, bytes: &[u8]) {
    let length = bytes.len();
    let _ = write!(text, "…({length} bytes, {:016x})", fnv_1a(bytes));
}

/// The 64-bit FNV-1a hash (RFC 9923).
fn fnv_1a(bytes: &[u8]) -> u64 {
    bytes
        .iter()
        .fold(0xcbf2_9ce4_8422_2325, |hash: u64, &byte| {
            (hash ^ u64::from(byte)).wrapping_mul(0x0000_0100_0000_01b3)
        })
}

#[cfg(test)]
mod tests {
    use super::{call_text, escape_bytes, fnv_1a};

    #[test]
    fn two_long_values_never_look_the_same() {
        assert_eq!(fnv_1a(b"foobar"), 0x8594_4171_f739_67e8);
        let one = [b'a'; 65];
        let other = [[b'a'; 64].as_slice(), b"b"].concat();
        assert_eq!(
            escape_bytes(&one),
            "a".repeat(64) + "…(65 bytes, 8087e9a889f8a14c)"
        );
        assert_ne!(escape_bytes(&one), escape_bytes(&other));
        assert_eq!(escape_bytes(b"a b\n"), "a\\x20b\\n");
    }

    #[test]
    fn a_long_message_is_cut() {
        let long = call_text("txn", &"x".repeat(257));
        assert_eq!(
            long,
            format!(
                "txn:{}…(257 bytes, {:016x})",
                "x".repeat(256),
                fnv_1a(&[b'x'; 257])
            )
        );
    }
}
