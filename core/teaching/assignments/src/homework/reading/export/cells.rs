//! Replaces cells of a CSV file, and keeps all its other bytes.

use std::ops::Range;

const UTF_8_MARK: &[u8] = b"\xef\xbb\xbf";

/// The rows that are not empty lines, each with the bytes that it takes.
pub(super) fn rows(bytes: &[u8], delimiter: u8) -> Vec<(Range<usize>, Vec<String>)> {
    let mark = if bytes.starts_with(UTF_8_MARK) {
        UTF_8_MARK.len()
    } else {
        0
    };
    let mut reader = csv::ReaderBuilder::new()
        .delimiter(delimiter)
        .has_headers(false)
        .flexible(true)
        .from_reader(&bytes[mark..]);
    let mut found = Vec::new();
    let mut row = csv::ByteRecord::new();
    let mut start = mark;
    // There are no errors, because the bytes are in memory and rows may have any length.
    while let Ok(true) = reader.read_byte_record(&mut row) {
        let end = usize::try_from(reader.position().byte()).map_or(bytes.len(), |read| mark + read);
        let is_break = |byte: &&u8| b"\r\n".contains(byte);
        let raw = &bytes[start..end];
        let own = start + raw.iter().take_while(is_break).count()
            ..end - raw.iter().rev().take_while(is_break).count();
        found.push((
            own,
            row.iter()
                .map(|cell| String::from_utf8_lossy(cell).into_owned())
                .collect(),
        ));
        start = end;
    }
    found
}

/// The cells of a row as they are written. A quotation mark counts only in a cell that begins with one.
fn written(row: &[u8], delimiter: u8) -> Vec<&[u8]> {
    let mut cells = Vec::new();
    let mut start = 0;
    let mut is_quoted = false;
    for (at, &byte) in row.iter().enumerate() {
        is_quoted ^= byte == b'"' && row[start] == b'"';
        if byte == delimiter && !is_quoted {
            cells.push(&row[start..at]);
            start = at + 1;
        }
    }
    cells.push(&row[start..]);
    cells
}

/// The file with new text in one column of those rows that have some. Its encoding must agree with ASCII in the
/// delimiter, the quotation mark and the line break.
pub(super) fn replace(
    bytes: &[u8],
    delimiter: u8,
    column: usize,
    texts: &[Option<String>],
) -> Vec<u8> {
    let mut changed = Vec::new();
    let mut copied = 0;
    for ((span, _), wanted) in rows(bytes, delimiter).into_iter().zip(texts) {
        let Some(text) = wanted else { continue };
        let mut cells = written(&bytes[span.clone()], delimiter);
        cells.resize(cells.len().max(column + 1), b"");
        let needs_quotes = cells[column].starts_with(b"\"") || text.as_bytes().contains(&delimiter);
        let cell = if needs_quotes {
            &format!("\"{text}\"")
        } else {
            text
        };
        cells[column] = cell.as_bytes();
        changed.extend(&bytes[copied..span.start]);
        changed.extend(cells.join(&delimiter));
        copied = span.end;
    }
    changed.extend(&bytes[copied..]);
    changed
}
