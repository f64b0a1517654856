//! Numbers, lists and missing values in the words of an order.

/// Stands for an empty list or a missing value.
const NOTHING: &str = "-";

pub(super) fn list<T: ToString>(items: &[T]) -> String {
    if items.is_empty() {
        return NOTHING.to_owned();
    }
    let items: Vec<String> = items.iter().map(T::to_string).collect();
    items.join(",")
}

pub(super) fn number(word: &str) -> Option<u64> {
    word.parse().ok()
}

pub(super) fn read_list<T>(word: &str, read: impl Fn(&str) -> Option<T>) -> Option<Vec<T>> {
    let items = word.split(',').filter(|_| word != NOTHING);
    items.map(read).collect()
}

/// Reads an optional value: `None` if the word cannot be read, and `Some(None)` if it stands for nothing.
pub(super) fn read_optional<T>(word: &str, read: impl Fn(&str) -> Option<T>) -> Option<Option<T>> {
    if word == NOTHING {
        return Some(None);
    }
    read(word).map(Some)
}
