//! The sections of the manual for users, and the terms that it defines.

use anyhow::Result;
use glassraft_manual::{Chapter, address, chapters, headings};
use glassraft_search::{Entry, Kind};

use crate::blocks::{Block, CELLS, blocks};
use crate::sources;

/// The page that is not searched, because it only lists the lessons, which are found themselves.
const LEFT_OUT: &str = "lessons.md";

/// How the addresses of the sections begin whose lists have items of the form `Term: definition`.
const DEFINING: [&str; 2] = ["manual/glossary.html", "manual/page.html#the-safety"];

/// The entries of the manual. A table's row is left out if it is about a rule change among the `others`, the entries outside the manual.
pub(crate) fn entries(others: &[Entry]) -> Result<Vec<Entry>> {
    let changes: Vec<_> = others
        .iter()
        .filter_map(|entry| entry.address.strip_prefix("#change="))
        .collect();
    let mut found = Vec::new();
    for chapter in chapters(&sources::read("docs/SUMMARY.md")?) {
        if chapter.file != LEFT_OUT {
            found.extend(page(
                &chapter,
                &sources::read(&format!("docs/{}", chapter.file))?,
                &changes,
            ));
        }
    }
    Ok(found)
}

fn page(chapter: &Chapter, markdown: &str, changes: &[&str]) -> Vec<Entry> {
    let all = headings(markdown);
    let mut found = Vec::new();
    for (at, heading) in all.iter().enumerate() {
        let mut section = Entry {
            kind: Kind::Manual,
            title: heading.title.clone(),
            address: format!("manual/{}", address(&chapter.file)),
            names: vec![heading.title.clone()],
            ..Entry::default()
        };
        if at > 0 {
            section.place.clone_from(&chapter.title);
            section.address.extend(["#", &heading.anchor]);
        }
        let defines = DEFINING
            .iter()
            .any(|start| section.address.starts_with(start));
        let end = all
            .get(at + 1)
            .map_or(markdown.len(), |next| next.range.start);
        for block in blocks(&markdown[heading.range.end..end]) {
            match block {
                Block::Question(asked) => section.questions.push(asked),
                Block::Item(row)
                    if row
                        .split(CELLS)
                        .any(|cell| cell.split(", ").all(|name| changes.contains(&name))) => {}
                Block::Item(item) if defines && item.contains(": ") => {
                    found.extend(term(&item, &section));
                }
                Block::Item(text) | Block::Paragraph(text) => section.paragraphs.push(text),
                _ => {}
            }
        }
        // A page that begins with a section is described by its headings.
        let contents = (at == 0)
            .then(|| Vec::from_iter(all[1..].iter().map(|it| it.title.as_str())).join(CELLS));
        if let Some(line) = section.paragraphs.first().cloned().or(contents) {
            found.push(Entry { line, ..section });
        }
    }
    found
}

fn term(item: &str, section: &Entry) -> Option<Entry> {
    let (title, definition) = item.split_once(": ")?;
    let mut names: Vec<_> = title.split([',', '(']).map(str::to_owned).collect();
    if names.len() > 1 {
        names.push(title.to_owned());
    }
    Some(Entry {
        kind: Kind::Term,
        title: title.to_owned(),
        place: section.place.clone(),
        line: capitalised(definition),
        address: section.address.clone(),
        names,
        questions: Vec::new(),
        paragraphs: vec![item.to_owned()],
    })
}

/// A definition as a line of its own. The name etcd never has a capital.
fn capitalised(definition: &str) -> String {
    let mut line = definition.to_owned();
    if !definition.starts_with("etcd")
        && let Some(first) = line.get_mut(..1)
    {
        first.make_ascii_uppercase();
    }
    line
}
