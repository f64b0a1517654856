//! Paths in documents: each must exist, so that documents follow when files move.

use std::path::Path;

use super::sources::Sources;

/// Endings of names that are files of this project when they stand alone, as in `run.rs`.
const ENDINGS: [&str; 6] = [".rs", ".toml", ".css", ".html", ".js", ".json"];

/// The document with examples for test suites.
const EXAMPLES: &str = "docs/live.md";

/// Complaints about links to missing files, and about missing files and folders in backticks.
pub(crate) fn missing_paths(sources: &Sources, root: &Path) -> Vec<String> {
    let mut complaints = Vec::new();
    for (file, text) in sources.iter().filter(|(name, _)| name.ends_with(".md")) {
        let path = root.join(file);
        let folder = path.parent().unwrap_or(root);
        for (number, line) in text.lines().enumerate() {
            let missing_links = links(line).filter(|link| !folder.join(link).exists());
            let missing_names = quoted(line).filter(|name| is_missing(sources, root, name));
            for name in missing_links.chain(missing_names) {
                complaints.push(format!("{file}:{}: {name} does not exist", number + 1));
            }
        }
    }
    complaints
}

/// The relative targets of a line's links.
fn links(line: &str) -> impl Iterator<Item = &str> {
    let targets = line
        .split("](")
        .skip(1)
        .filter_map(|rest| rest.split(')').next());
    let files = targets.map(|target| target.split('#').next().unwrap_or_default());
    files.filter(|file| !file.is_empty() && !file.contains("://"))
}

/// The words of a line that stand in backticks.
fn quoted(line: &str) -> impl Iterator<Item = &str> {
    line.split('`')
        .skip(1)
        .step_by(2)
        .flat_map(str::split_whitespace)
}

fn is_missing(sources: &Sources, root: &Path, name: &str) -> bool {
    // `core/src/world/` and `core/src/lib.rs`; `/k` and `n1/n2` are no paths of the project.
    if let Some((first, _)) = name.split_once('/') {
        let in_project = sources
            .iter()
            .any(|(file, _)| file.split_once('/').is_some_and(|(top, _)| top == first));
        return in_project && !root.join(name).exists();
    }
    let is_file = ENDINGS.iter().any(|ending| name.ends_with(ending));
    let is_name = |file: &str| file.rsplit('/').next() == Some(name);
    is_file && !sources.iter().any(|(file, _)| is_name(file))
}

/// Complaints about examples in a document that are not those that were tested.
pub(crate) fn untested_examples(root: &Path) -> Vec<String> {
    let read = |file: &str| std::fs::read_to_string(root.join(file)).unwrap_or_default();
    let document = read(EXAMPLES);
    let tested = [
        "tests/clients/conftest.py",
        "tests/clients/example.test.mjs",
        "tests/clients/test_example.py",
    ];
    let missing = tested.into_iter().filter(|file| {
        let example = read(file);
        example.is_empty() || !document.contains(&example)
    });
    let complaint = |file: &str| format!("{EXAMPLES} does not have the text of {file}");
    missing.map(complaint).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_missing_file_is_found() {
        let sources = Sources::made_up(&[
            ("core/src/lib.rs", ""),
            (
                "docs/a.md",
                "`lib.rs` `core/none.rs` `none.rs` `/k` [x](none.md) [y](https://a.b/c.md)\n\
                 a [z](#here)",
            ),
        ]);
        let expected = ["none.md", "core/none.rs", "none.rs"]
            .map(|name| format!("docs/a.md:1: {name} does not exist"));
        assert_eq!(
            missing_paths(&sources, Path::new("no-such-folder")),
            expected
        );
    }
}
