//! Numbers and quoted strings, as in Go's `strconv` package.

use std::fmt::Write as _;

use super::raw::hex;

/// `strconv.ParseBool`.
pub(crate) fn parse_bool(text: &str) -> Result<bool, String> {
    match text {
        "1" | "t" | "T" | "TRUE" | "true" | "True" => Ok(true),
        "0" | "f" | "F" | "FALSE" | "false" | "False" => Ok(false),
        _ => Err(error("ParseBool", text, "invalid syntax")),
    }
}

/// `strconv.ParseInt` with 64 bits. With base 0, the prefix `0x`, `0o`, `0b` or `0` sets the
/// base.
pub(crate) fn parse_int(text: &str, base: u32) -> Result<i64, String> {
    let (sign, unsigned) = match text.strip_prefix('-') {
        Some(digits) => ("-", digits),
        None => ("", text.strip_prefix('+').unwrap_or(text)),
    };
    let digits = unsigned.to_ascii_lowercase();
    let (base, digits) = match digits.as_bytes() {
        _ if base != 0 => (base, &digits[..]),
        [b'0', b'x', ..] => (16, &digits[2..]),
        [b'0', b'o', ..] => (8, &digits[2..]),
        [b'0', b'b', ..] => (2, &digits[2..]),
        [b'0', _, ..] => (8, &digits[1..]),
        _ => (10, &digits[..]),
    };
    if digits.is_empty() || !digits.chars().all(|digit| digit.is_digit(base)) {
        return Err(error("ParseInt", text, "invalid syntax"));
    }
    let parsed = i64::from_str_radix(&format!("{sign}{digits}"), base);
    parsed.map_err(|_| error("ParseInt", text, "value out of range"))
}

/// `strconv.ParseUint` with base 16 and 64 bits.
pub(crate) fn parse_hex(text: &str) -> Result<u64, String> {
    if text.is_empty() || !text.chars().all(|digit| digit.is_ascii_hexdigit()) {
        return Err(error("ParseUint", text, "invalid syntax"));
    }
    u64::from_str_radix(text, 16).map_err(|_| error("ParseUint", text, "value out of range"))
}

fn error(function: &str, text: &str, why: &str) -> String {
    let text = quote(text.as_bytes());
    format!("strconv.{function}: parsing {text}: {why}")
}

/// `strconv.Quote`.
pub(crate) fn quote(bytes: &[u8]) -> String {
    let mut text = String::from("\"");
    for chunk in bytes.utf8_chunks() {
        for character in chunk.valid().chars() {
            match character {
                '"' => text.push_str("\\\""),
                '\\' => text.push_str("\\\\"),
                '\u{7}' => text.push_str("\\a"),
                '\u{8}' => text.push_str("\\b"),
                '\u{c}' => text.push_str("\\f"),
                '\n' => text.push_str("\\n"),
                '\r' => text.push_str("\\r"),
                '\t' => text.push_str("\\t"),
                '\u{b}' => text.push_str("\\v"),
                '\0'..' ' | '\u{7f}' => {
                    let _ = write!(text, "\\x{:02x}", u32::from(character));
                }
                _ if is_print(character) => text.push(character),
                '\u{80}'..='\u{ffff}' => {
                    let _ = write!(text, "\\u{:04x}", u32::from(character));
                }
                _ => {
                    let _ = write!(text, "\\U{:08x}", u32::from(character));
                }
            }
        }
        text.push_str(&hex(chunk.invalid()));
    }
    text.push('"');
    text
}

/// The ranges beyond ASCII that `strconv.IsPrint` excludes: blanks, marks of direction, private
/// use and non-characters. (Go also excludes unassigned characters.)
const ESCAPED: [(u32, u32); 17] = [
    (0x80, 0xa0),
    (0xad, 0xad),
    (0x600, 0x605),
    (0x61c, 0x61c),
    (0x6dd, 0x6dd),
    (0x70f, 0x70f),
    (0x8e2, 0x8e2),
    (0x1680, 0x1680),
    (0x180e, 0x180e),
    (0x2000, 0x200f),
    (0x2028, 0x202f),
    (0x205f, 0x206f),
    (0x3000, 0x3000),
    (0xe000, 0xf8ff),
    (0xfdd0, 0xfdef),
    (0xfeff, 0xfeff),
    (0xfff0, 0xfffb),
];

/// `strconv.IsPrint`.
fn is_print(character: char) -> bool {
    let code = u32::from(character);
    let is_excluded =
        code & 0xfffe == 0xfffe || (0xe_0000..0xe_0100).contains(&code) || code >= 0xf_0000;
    let mut ranges = ESCAPED.iter();
    !is_excluded && !ranges.any(|(from, to)| (*from..=*to).contains(&code))
}

/// Reads a quoted string at the start of a text, as `%q` of Go's `fmt.Sscanf` does. Returns its
/// bytes and the text after it.
pub(crate) fn scan_quoted(text: &str) -> Option<(Vec<u8>, &str)> {
    if let Some(rest) = text.strip_prefix('`') {
        let (raw, rest) = rest.split_once('`')?;
        return Some((raw.as_bytes().to_vec(), rest));
    }
    let end = quoted_end(text)?;
    let mut inside = &text[1..end - 1];
    let mut bytes = Vec::new();
    while let Some(character) = inside.chars().next() {
        inside = &inside[character.len_utf8()..];
        match character {
            '\\' => inside = unescape(inside, &mut bytes)?,
            '\n' => return None,
            _ => push(&mut bytes, character),
        }
    }
    Some((bytes, &text[end..]))
}

/// The end of a string in double quotes at the start of a text.
pub(crate) fn quoted_end(text: &str) -> Option<usize> {
    if !text.starts_with('"') {
        return None;
    }
    let mut is_escaped = false;
    for (index, character) in text.char_indices().skip(1) {
        match character {
            _ if is_escaped => is_escaped = false,
            '\\' => is_escaped = true,
            '"' => return Some(index + 1),
            _ => {}
        }
    }
    None
}

fn push(bytes: &mut Vec<u8>, character: char) {
    bytes.extend_from_slice(character.encode_utf8(&mut [0; 4]).as_bytes());
}

/// Decodes the escape sequence after a backslash (`strconv.UnquoteChar`). Returns the text
/// after it.
fn unescape<'a>(text: &'a str, bytes: &mut Vec<u8>) -> Option<&'a str> {
    let kind = text.chars().next()?;
    let plain = match kind {
        'a' => 7,
        'b' => 8,
        'f' => 12,
        'n' => b'\n',
        'r' => b'\r',
        't' => b'\t',
        'v' => 11,
        '\\' => b'\\',
        '"' => b'"',
        _ => 0,
    };
    if plain != 0 {
        bytes.push(plain);
        return Some(&text[1..]);
    }
    let (start, digits, radix) = match kind {
        'x' => (1, 2, 16),
        'u' => (1, 4, 16),
        'U' => (1, 8, 16),
        '0'..='7' => (0, 3, 8),
        _ => return None,
    };
    let number = text.get(start..start + digits)?;
    let all_digits = number.chars().all(|digit| digit.is_digit(radix));
    if !all_digits {
        return None;
    }
    let number = u32::from_str_radix(number, radix).ok()?;
    match kind {
        'u' | 'U' => push(bytes, char::from_u32(number)?),
        _ => bytes.push(u8::try_from(number).ok()?),
    }
    Some(&text[start + digits..])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn bytes_are_quoted_as_in_go() {
        let bytes = b"\x00\xff\"\\\n\t\xc3\xa9\xe2\x80\xa8";
        assert_eq!(quote(bytes), r#""\x00\xff\"\\\n\té\u2028""#);
        assert_eq!(
            quote("\u{7f}\u{301}ß \u{e000}".as_bytes()),
            "\"\\x7f\u{301}ß \\ue000\""
        );
    }

    #[test]
    fn quoted_strings_are_scanned() {
        let (bytes, rest) = scan_quoted(r#""\x00\xff\u00e9\101") > "1""#).unwrap();
        assert_eq!(bytes, b"\x00\xff\xc3\xa9A");
        assert_eq!(rest, ") > \"1\"");
        assert_eq!(scan_quoted("`a\\n` x").unwrap(), (b"a\\n".to_vec(), " x"));
        for text in ["a", "\"a", "\"\\u12\"", "\"\\+1\""] {
            assert_eq!(scan_quoted(text), None, "{text}");
        }
    }

    #[test]
    fn numbers_are_parsed_as_in_go() {
        for (text, base, number) in [("0x1f", 0, 31), ("-010", 0, -8), ("+1F", 16, 31)] {
            assert_eq!(parse_int(text, base), Ok(number), "{text}");
        }
        let why = |text, base| parse_int(text, base).unwrap_err();
        assert_eq!(
            why("x", 10),
            "strconv.ParseInt: parsing \"x\": invalid syntax"
        );
        assert!(why("9223372036854775808", 0).ends_with("value out of range"));
        assert!(parse_hex("+1").is_err());
    }
}
