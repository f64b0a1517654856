//! The technical terms of a translation, from the tables in its `terms.md`.

use glassraft_languages::Language;

use crate::blocks::{Block, CELLS, blocks};
use crate::sources;

/// Each term of a language with the English one. A language need not have such a list.
pub(crate) fn of(language: &Language) -> Vec<(String, String)> {
    let file = sources::read(&format!("web/texts/{}/terms.md", language.tag)).unwrap_or_default();
    let mut found = Vec::new();
    for block in blocks(&file) {
        let Block::Item(row) = block else { continue };
        let cells: Vec<_> = row.split(CELLS).map(listed).collect();
        match &cells[..] {
            [english, own, ..] if english.len() == own.len() || english.len() == 1 => {
                found.extend(own.iter().cloned().zip(english.iter().cloned().cycle()));
            }
            _ => {}
        }
    }
    found
}

/// The terms in a cell, without remarks in brackets and quoted examples.
fn listed(cell: &str) -> Vec<String> {
    let bare: String = cell.split(['(', ')', '（', '）']).step_by(2).collect();
    let separators: &[char] = if bare.contains(['/', '／']) {
        &['/', '／']
    } else {
        &[',', ';', '、', '，', '；']
    };
    bare.split(separators)
        .filter(|term| !term.contains('„'))
        .map(|term| term.trim().to_owned())
        .collect()
}
