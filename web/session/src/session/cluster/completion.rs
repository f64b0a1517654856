//! Completing typed lines.

use glassraft_run::Frame;

/// The longest common start of all completions; `None` if it is not longer than the typed line.
pub(crate) fn complete(frame: &Frame, line: &str) -> Option<String> {
    let candidates = glassraft_console::complete(frame, line);
    let common = common_prefix(&candidates)?;
    (common.len() > line.len()).then(|| common.to_owned())
}

fn common_prefix(lines: &[String]) -> Option<&str> {
    let (first, others) = lines.split_first()?;
    let common_bytes = |other: &String| {
        let pairs = first.char_indices().zip(other.chars());
        let last = pairs.take_while(|((_, a), b)| a == b).last();
        last.map_or(0, |((index, char), _)| index + char.len_utf8())
    };
    let length = others.iter().map(common_bytes).min();
    Some(&first[..length.unwrap_or(first.len())])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_common_prefix_ends_between_characters() {
        let prefix = |lines: &[&str]| {
            let lines: Vec<String> = lines.iter().map(ToString::to_string).collect();
            common_prefix(&lines).map(str::to_owned)
        };
        assert_eq!(prefix(&[]), None);
        assert_eq!(prefix(&["etcdctl put "]).as_deref(), Some("etcdctl put "));
        assert_eq!(prefix(&["kill n1 ", "kill n2 "]).as_deref(), Some("kill n"));
        assert_eq!(prefix(&["ä", "ö"]).as_deref(), Some(""));
    }
}
