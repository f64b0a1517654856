//! The setting `paper:`, which names sections of the Raft paper.

/// What the setting has to be, for error messages.
pub(super) const EXPECTED: &str = "a list of sections, such as 5.2, 5.4.1";

/// Reads numbers of sections, which are separated by commas or spaces and may begin with `§`.
pub(super) fn sections(value: &str) -> Option<Vec<String>> {
    let is_number = |part: &str| !part.is_empty() && part.bytes().all(|it| it.is_ascii_digit());
    let words = value.split([',', ' ', '§']).filter(|word| !word.is_empty());
    words
        .map(|word| word.split('.').all(is_number).then(|| word.to_owned()))
        .collect()
}
