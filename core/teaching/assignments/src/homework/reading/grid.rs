//! The form that tables of every format share.

use super::wrapping::Unwrapped;
use super::{html, links};

pub(super) struct Cell {
    pub(super) text: String,
    pub(super) links: Vec<String>,
}

/// A row with at least one filled cell.
pub(super) struct Record {
    pub(super) line: usize,
    pub(super) cells: Vec<Cell>,
}

impl Record {
    /// The row with these cells; `None` if it is empty.
    pub(super) fn new(line: usize, texts: &[String]) -> Option<Self> {
        let cell = |text: &String| Cell {
            text: text.trim().to_owned(),
            links: links_in(text),
        };
        let cells: Vec<Cell> = texts.iter().map(cell).collect();
        cells
            .iter()
            .any(|it| !it.text.is_empty())
            .then_some(Self { line, cells })
    }

    pub(super) fn text(&self, column: usize) -> &str {
        self.cells.get(column).map_or("", |cell| &cell.text)
    }

    pub(super) fn filled(&self) -> impl Iterator<Item = &str> {
        self.cells
            .iter()
            .map(|cell| &*cell.text)
            .filter(|text| !text.is_empty())
    }

    /// The first column with a link.
    pub(super) fn link_column(&self) -> Option<usize> {
        self.cells.iter().position(|cell| !cell.links.is_empty())
    }

    pub(super) fn has_work(&self) -> bool {
        self.cells
            .iter()
            .flat_map(|cell| &cell.links)
            .any(|link| links::has_work(link))
    }
}

/// Rows that have no lines of their own, numbered from 1.
pub(super) fn numbered(rows: &[Vec<String>]) -> Vec<Record> {
    (1..)
        .zip(rows)
        .filter_map(|(line, row)| Record::new(line, row))
        .collect()
}

/// The links in what one student has written, which may be HTML and may be wrapped.
pub(super) fn links_in(text: &str) -> Vec<String> {
    if !text.contains(['=', '%', '&']) {
        return Vec::new();
    }
    let plain = if text.contains('<') {
        &html::text(text)
    } else {
        text
    };
    links::find(&Unwrapped::new(&plain.replace('\r', "\n")).text)
}
