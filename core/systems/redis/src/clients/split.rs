//! Splits a typed line as `redis-cli` does (`sdssplitargs` in its source).

/// What the program prints for a line that it cannot split.
const INVALID: &str = "Invalid argument(s)";

/// The words of a line.
///
/// # Errors
/// A quote is not closed, or text follows it without a blank.
pub(crate) fn split_line(line: &str) -> Result<Vec<String>, String> {
    let mut words = Vec::new();
    let mut rest = line.trim_start();
    while !rest.is_empty() {
        let mut word = Vec::new();
        let mut characters = rest.chars();
        while let Some(character) = characters.next().filter(|c| !c.is_whitespace()) {
            match character {
                '"' => rest = read_double_quoted(characters.as_str(), &mut word)?,
                '\'' => rest = read_single_quoted(characters.as_str(), &mut word)?,
                _ => {
                    push(&mut word, character);
                    rest = characters.as_str();
                    continue;
                }
            }
            if !rest.is_empty() && !rest.starts_with(char::is_whitespace) {
                return Err(INVALID.to_owned());
            }
            characters = rest.chars();
        }
        rest = rest.trim_start();
        let word = String::from_utf8(word);
        words.push(word.map_err(|_| "the simulation keeps only values that are UTF-8")?);
    }
    Ok(words)
}

/// Reads up to the closing quote. Returns the text after it.
fn read_double_quoted<'a>(text: &'a str, word: &mut Vec<u8>) -> Result<&'a str, String> {
    let mut characters = text.chars();
    while let Some(character) = characters.next() {
        match character {
            '"' => return Ok(characters.as_str()),
            '\\' => {
                let rest = characters.as_str();
                let byte = rest
                    .strip_prefix('x')
                    .and_then(|digits| digits.get(..2))
                    .filter(|hex| hex.bytes().all(|digit| digit.is_ascii_hexdigit()))
                    .and_then(|hex| u8::from_str_radix(hex, 16).ok());
                if let Some(byte) = byte {
                    word.push(byte);
                    characters = rest[3..].chars();
                    continue;
                }
                match characters.next().ok_or(INVALID)? {
                    'n' => word.push(b'\n'),
                    'r' => word.push(b'\r'),
                    't' => word.push(b'\t'),
                    'b' => word.push(0x08),
                    'a' => word.push(0x07),
                    other => push(word, other),
                }
            }
            _ => push(word, character),
        }
    }
    Err(INVALID.to_owned())
}

/// Reads up to the closing quote, with `\'` for a quote in the text. Returns the text after it.
fn read_single_quoted<'a>(text: &'a str, word: &mut Vec<u8>) -> Result<&'a str, String> {
    let mut characters = text.chars();
    while let Some(character) = characters.next() {
        match character {
            '\'' => return Ok(characters.as_str()),
            '\\' if characters.as_str().starts_with('\'') => {
                characters.next();
                word.push(b'\'');
            }
            _ => push(word, character),
        }
    }
    Err(INVALID.to_owned())
}

fn push(word: &mut Vec<u8>, character: char) {
    word.extend(character.encode_utf8(&mut [0; 4]).bytes());
}

#[cfg(test)]
mod tests {
    use super::{INVALID, split_line};

    #[test]
    fn quotes_and_escapes_are_those_of_redis_cli() {
        let value = |line: &str| split_line(line).map(|words| words[2].clone());
        for (line, expected) in [
            (r#"SET b "\x41\n""#, "A\n"),
            (r#"SET b '\x41'"#, r"\x41"),
            (r"SET b 'it\'s'", "it's"),
            ("SET b a\\ c", "a\\"),
            (r#"SET b "a b"  "#, "a b"),
            ("SET b #", "#"),
        ] {
            assert_eq!(value(line).as_deref(), Ok(expected), "{line}");
        }
        for line in [
            r#"SET a {"k":1}"#,
            "SET a it's",
            r#"SET a "b"#,
            r#"SET a "b"c"#,
        ] {
            assert_eq!(value(line), Err(INVALID.to_owned()), "{line}");
        }
        assert_eq!(split_line(" "), Ok(Vec::new()));
    }
}
