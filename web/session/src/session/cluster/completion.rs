//! Completing typed lines.

use crate::session::state::Session;

impl Session {
    /// The longest common start of all completions; `None` if it is not longer than the typed line.
    pub fn complete(&self, line: &str) -> Option<String> {
        // What the simulation offers may not exist in a real cluster.
        let remote = self.remote.as_ref();
        if remote.is_some_and(|remote| remote.report.is_some()) {
            return None;
        }
        let candidates = glassraft_console::complete(self.run().frame(), line);
        let common = common_prefix(&candidates)?;
        (common.len() > line.len()).then(|| common.to_owned())
    }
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
