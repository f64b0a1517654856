//! Splits a line that a command reads itself (`etcdctl/ctlv3/command/util.go`, `Argify`).

use crate::etcdctl::exit::INVALID_INPUT;
use glassraft_base::stdio::CommandOutput;

use super::raw::from_bytes;
use super::strconv::{quoted_end, scan_quoted};

/// Splits a line into words. In double quotes, escape sequences are those of Go.
pub(crate) fn argify(line: &str) -> Result<Vec<String>, CommandOutput> {
    let invalid = || CommandOutput::failure("Error: invalid syntax", INVALID_INPUT);
    let mut words = Vec::new();
    let mut rest = line.trim_start();
    while let Some(first) = rest.chars().next() {
        let (word, end) = if let Some(end) = quoted_end(rest) {
            let (bytes, _) = scan_quoted(&rest[..end]).ok_or_else(invalid)?;
            (from_bytes(&bytes), end)
        } else if let Some(length) = rest.strip_prefix('\'').and_then(|rest| rest.find('\'')) {
            (rest[1..=length].to_owned(), length + 2)
        } else if matches!(first, '\'' | '"') {
            // A single quote character belongs to no word.
            rest = rest[1..].trim_start();
            continue;
        } else {
            let end = rest.find(char::is_whitespace).unwrap_or(rest.len());
            (rest[..end].to_owned(), end)
        };
        words.push(word);
        rest = rest[end..].trim_start();
    }
    Ok(words)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_line_is_split_as_by_etcdctl() {
        let words = |line| argify(line).unwrap();
        assert_eq!(
            words("put key1 \"over wrote\""),
            ["put", "key1", "over wrote"]
        );
        assert_eq!(words(" get x --prefix "), ["get", "x", "--prefix"]);
        assert_eq!(words(r#"put a "x\"y\n""#), ["put", "a", "x\"y\n"]);
        assert_eq!(words(r"put 'q \r' ''"), ["put", r"q \r", ""]);
        assert!(argify(r#"put a "\q""#).is_err());
    }
}
