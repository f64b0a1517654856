//! The command or option that was probably meant.

/// The longest word that may be a mistyped name.
const MAX_LEN: usize = 32;

/// The name that differs from a word by at most two letters, and by less than half of them.
#[must_use]
pub fn nearest<'a>(word: &str, names: impl IntoIterator<Item = &'a str>) -> Option<&'a str> {
    if word.len() > MAX_LEN {
        return None;
    }
    let limit = 2.min(word.chars().count().saturating_sub(1) / 2);
    let names = names
        .into_iter()
        .map(|name| (strsim::damerau_levenshtein(word, name), name));
    let near = names.filter(|(distance, _)| *distance <= limit);
    near.min_by_key(|(distance, _)| *distance)
        .map(|(_, name)| name)
}

#[cfg(test)]
mod tests {
    use super::nearest;

    #[test]
    fn a_typing_error_finds_its_name() {
        let names = ["kill", "link", "partition", "cut"];
        assert_eq!(nearest("kil", names), Some("kill"));
        assert_eq!(nearest("klil", names), Some("kill"));
        assert_eq!(nearest("partiton", names), Some("partition"));
        assert_eq!(nearest("nonsense", names), None);
        assert_eq!(nearest("x", names), None);
        assert_eq!(nearest("", names), None);
    }
}
