//! How a sentence names a write, so that it can be read aloud. The arrow of `x←1` is left to the logs.

use glassraft_base::{Wording, wording};

/// The number of the shelf, if a write puts a book on one, as those of the demo do in every system.
fn shelf_of<'a>(key: &'a str, value: &str) -> Option<&'a str> {
    let number = key
        .trim_start_matches('/')
        .strip_prefix("shelf")?
        .strip_prefix(['/', ':', '-'])?;
    let is_number = !number.is_empty() && number.bytes().all(|digit| digit.is_ascii_digit());
    (is_number && value.starts_with(char::is_alphabetic)).then_some(number)
}

/// Whether a write puts a book on a shelf. Its title is then enough to name it.
#[must_use]
pub fn is_book(key: &str, value: &str) -> bool {
    shelf_of(key, value).is_some()
}

/// A value with its key: “emma on shelf 5”, or “x = 1”.
#[must_use]
pub fn value_with_key(key: &str, value: &str) -> Wording {
    match shelf_of(key, value) {
        Some(shelf) => wording!(
            "{title} on shelf {shelf}",
            title = Wording::Literal(value.to_owned()),
            shelf = Wording::Literal(shelf.to_owned())
        ),
        None => Wording::Literal(format!("{key} = {value}")),
    }
}
