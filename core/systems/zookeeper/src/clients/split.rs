//! Splits a typed line as `zkCli.sh` does (`ZooKeeperMain.java`).

/// The words of a line. A word that begins with a quote ends at the next such quote; elsewhere in a word, a quote is a
/// character like others. The program skips a quote that nothing closes.
pub(crate) fn split_line(line: &str) -> Result<Vec<String>, String> {
    let mut words = Vec::new();
    let mut rest = line.trim_start();
    while let Some(first) = rest.chars().next() {
        let quoted = match first {
            '"' | '\'' => rest[1..].split_once(first),
            _ => None,
        };
        let (word, after) = match quoted {
            Some(split) => split,
            None if matches!(first, '"' | '\'') => {
                rest = rest[1..].trim_start();
                continue;
            }
            None => rest.split_at(rest.find(char::is_whitespace).unwrap_or(rest.len())),
        };
        words.push(word.to_owned());
        rest = after.trim_start();
    }
    Ok(words)
}

#[cfg(test)]
mod tests {
    use super::split_line;

    #[test]
    fn quotes_are_those_of_zkcli() {
        let split = |line: &str| split_line(line).expect("each line has words");
        assert_eq!(split(r#"create /c {"host":"db1"}"#)[2], r#"{"host":"db1"}"#);
        assert_eq!(split("set /c 'a b'"), ["set", "/c", "a b"]);
        assert_eq!(split(r#"set /c "it's""#)[2], "it's");
        assert_eq!(
            split("set /c it's # here"),
            ["set", "/c", "it's", "#", "here"]
        );
        assert_eq!(split("set /c 'ab"), ["set", "/c", "ab"]);
        assert!(split("  ").is_empty());
    }
}
