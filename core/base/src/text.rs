//! Texts that several layers write in the same way.

/// Shortens a text to `max_chars` characters, and marks the cut with `…`.
#[must_use]
pub fn shorten(text: &str, max_chars: usize) -> String {
    cut(text, max_chars).map_or_else(|| text.to_owned(), |start| format!("{start}…"))
}

/// The first `max_chars` characters of a text; `None` if it has no more than these.
#[must_use]
pub fn cut(text: &str, max_chars: usize) -> Option<&str> {
    let (end, _) = text.char_indices().nth(max_chars)?;
    Some(&text[..end])
}

/// Breaks a text at spaces into lines of at most `width` characters, except where a single word is longer.
#[must_use]
pub fn wrapped(text: &str, width: usize) -> Vec<String> {
    let mut lines: Vec<String> = Vec::new();
    for word in text.split(' ') {
        match lines.last_mut() {
            Some(line) if line.chars().count() + word.chars().count() < width => {
                *line += &format!(" {word}");
            }
            _ if word.is_empty() => {}
            _ => lines.push(word.to_owned()),
        }
    }
    lines
}

/// The side of its column at which a cell stands.
#[derive(Clone, Copy, Debug)]
pub enum Align {
    /// Aligned to the left, as suits words.
    Left,
    /// Aligned to the right, as suits numbers.
    Right,
}

/// One line for each row, with the cells in columns that are two blanks apart.
pub fn columns(rows: &[impl AsRef<[String]>], align: Align) -> Vec<String> {
    let width = |column: usize| {
        let cells = rows.iter().filter_map(|row| row.as_ref().get(column));
        cells.map(|cell| cell.chars().count()).max().unwrap_or(0)
    };
    let count = rows.iter().map(|row| row.as_ref().len()).max();
    let widths = Vec::from_iter((0..count.unwrap_or(0)).map(width));
    let line = |row: &[String]| {
        let padded = row.iter().zip(&widths).map(|(cell, room)| match align {
            Align::Left => format!("{cell:<room$}  "),
            Align::Right => format!("{cell:>room$}  "),
        });
        String::from_iter(padded).trim_end().to_owned()
    };
    rows.iter().map(|row| line(row.as_ref())).collect()
}

/// Microseconds as seconds with all digits: `1.500000`.
pub fn decimal_seconds(us: u64) -> String {
    format!("{}.{:06}", us / 1_000_000, us % 1_000_000)
}

/// Microseconds as seconds with all digits and the unit: `1.500000 s`.
pub fn seconds(us: u64) -> String {
    format!("{} s", decimal_seconds(us))
}

/// Microseconds as seconds with one digit and the unit: `1.5 s`.
pub fn tenths(us: u64) -> String {
    format!("{}.{} s", us / 1_000_000, us / 100_000 % 10)
}

/// Parses a decimal number and multiplies it by `unit`, rounding down. A whole part of 2^64
/// or more counts as 2^64.
pub fn parse_decimal(text: &str, unit: u64) -> Option<u128> {
    let (whole, fraction) = text.split_once('.').unwrap_or((text, ""));
    let is_number = |part: &str| part.bytes().all(|byte| byte.is_ascii_digit());
    if (whole.is_empty() && fraction.is_empty()) || !is_number(whole) || !is_number(fraction) {
        return None;
    }
    let whole: u128 = match whole {
        "" => 0,
        // Only digits are left, so parsing fails by overflow alone.
        _ => whole.parse().map_or(1 << 64, u64::into),
    };
    // The largest units are a day in µs and an hour in ns: 12 digits are precise enough.
    let fraction = &fraction[..fraction.len().min(12)];
    let scale: u128 = fraction.bytes().map(|_| 10).product();
    let numerator: u128 = fraction.parse().unwrap_or(0);
    let unit = u128::from(unit);
    Some(whole * unit + unit * numerator / scale)
}

#[cfg(test)]
mod tests {
    use super::{Align, columns, seconds, shorten, wrapped};

    #[test]
    fn lines_and_columns_are_measured_in_characters() {
        assert_eq!(wrapped("äö ü toolong a b", 4), ["äö ü", "toolong", "a b"]);
        let rows = [["µs", "x"], ["1", ""]].map(|row| row.map(str::to_owned));
        assert_eq!(columns(&rows, Align::Left), ["µs  x", "1"]);
        assert_eq!(columns(&rows, Align::Right), ["µs  x", " 1"]);
    }

    #[test]
    fn only_long_texts_are_cut() {
        assert_eq!(shorten("äöü", 3), "äöü");
        assert_eq!(shorten("äöü", 2), "äö…");
    }

    #[test]
    fn times_have_all_digits() {
        assert_eq!(seconds(1_000_001), "1.000001 s");
    }
}
