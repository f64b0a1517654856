//! Selectors that slow the animation down, and declarations that a supported browser ignores.
//!
//! Whenever a message appears or disappears, Chromium restyles all elements that the last part of any selector with
//! `:has()` matches, regardless of its other parts. One such selector that ends in `text` doubles the time for styles.

use super::sources::Sources;

/// The elements of which the page has many.
const FREQUENT: [&str; 9] = [
    "*", "button", "circle", "g", "li", "path", "rect", "svg", "text",
];

pub(super) fn costly_selectors(sources: &Sources) -> Vec<String> {
    let sheets = sources
        .iter()
        .filter(|(file, _)| file.starts_with("web/style/"));
    let lines = sheets.flat_map(|(file, text)| text.lines().map(move |line| (file, line)));
    lines
        .filter(|(_, line)| is_costly(line))
        .map(|(file, line)| format!("{file}: end this selector with a class: {line}"))
        .collect()
}

/// The properties that Safari 17.6 or Chrome 123 knows only with `-webkit-`.
const PREFIXED: [&str; 4] = [
    "backdrop-filter:",
    "box-decoration-break:",
    "print-color-adjust:",
    "user-select:",
];

pub(super) fn missing_prefixes(sources: &Sources) -> Vec<String> {
    let mut missing = Vec::new();
    for (file, text) in sources
        .iter()
        .filter(|(file, _)| file.starts_with("web/style/"))
    {
        let lines = text.lines().map(str::trim);
        for (before, line) in lines.clone().zip(lines.skip(1)) {
            if PREFIXED.iter().any(|name| line.starts_with(name))
                && before.strip_prefix("-webkit-") != Some(line)
            {
                missing.push(format!("{file}: put -webkit-{line} above {line}"));
            }
        }
    }
    missing
}

/// Complaints about `text-decoration` with several values, which Safari ignores before version 26.2.
pub(super) fn decoration_shorthands(sources: &Sources) -> Vec<String> {
    let sheets = sources.iter().filter(|(file, _)| file.ends_with(".css"));
    let lines = sheets.flat_map(|(file, text)| text.lines().map(move |line| (file, line)));
    lines
        .filter(|(_, line)| is_decoration_shorthand(line))
        .map(|(file, line)| format!("{file}: set the line, style and colour separately: {line}"))
        .collect()
}

fn is_decoration_shorthand(line: &str) -> bool {
    let values = line.trim().strip_prefix("text-decoration: ");
    values.is_some_and(|it| it.contains(' '))
}

fn is_costly(line: &str) -> bool {
    let last = line.trim_end_matches([' ', ',', '{']).rsplit(' ').next();
    line.contains(":has(") && last.is_some_and(|part| FREQUENT.contains(&part))
}

#[test]
fn only_a_frequent_element_after_has_is_costly() {
    assert!(is_costly(".copies:not(:has(.meter)) text,"));
    assert!(is_costly("li:has(.reason) > button {"));
    assert!(!is_costly("li:has(.reason) .answer {"));
    assert!(!is_costly(".copies text {"));
}

#[test]
fn only_a_decoration_with_several_values_is_a_shorthand() {
    assert!(is_decoration_shorthand(
        "  text-decoration: underline dotted;"
    ));
    assert!(!is_decoration_shorthand("  text-decoration: underline;"));
}
