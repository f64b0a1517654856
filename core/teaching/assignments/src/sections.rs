//! Splits the file of an assignment at the headings of its parts. It goes by lines, because each task in it is a Markdown
//! file of its own, with settings at its start.

/// A line with its number.
pub(crate) type Line<'a> = (usize, &'a str);

/// The lines before the first part, and then those of each part, beginning with its heading.
pub(crate) fn sections(text: &str) -> Vec<Vec<Line<'_>>> {
    let mut all = Vec::new();
    let mut current = Vec::new();
    let mut is_code = false;
    for (number, line) in (1..).zip(text.lines()) {
        is_code ^= ["```", "~~~"]
            .iter()
            .any(|fence| line.trim_start().starts_with(fence));
        if !is_code && is_heading(line) {
            all.push(std::mem::take(&mut current));
        }
        current.push((number, line));
    }
    all.push(current);
    all
}

/// Whether a line is the heading of a part. A first-level heading always counts, so that a misspelt one is reported.
fn is_heading(line: &str) -> bool {
    line.trim_start().strip_prefix('#').is_some_and(|rest| {
        rest.starts_with(char::is_whitespace)
            || ["task", "question", "questions"].contains(&&*named(line).0)
    })
}

/// The name of a setting or a heading in small letters, and what follows its colon.
pub(crate) fn named(line: &str) -> (String, &str) {
    let (name, value) = line.split_once([':', '：']).unwrap_or((line, ""));
    let bare = name.trim_matches(|sign: char| sign.is_whitespace() || "#-*".contains(sign));
    (bare.to_lowercase(), value.trim())
}

/// The lines before the first `---`, and the rest.
pub(crate) fn split_at_rule<'a, 'b>(lines: &'a [Line<'b>]) -> (&'a [Line<'b>], &'a [Line<'b>]) {
    let rule = lines.iter().position(|(_, line)| line.trim() == "---");
    lines.split_at(rule.unwrap_or(lines.len()))
}

/// The lines of a part without the `---` that may separate it from the next one.
pub(crate) fn without_last_rule<'a, 'b>(lines: &'a [Line<'b>]) -> &'a [Line<'b>] {
    let last = lines.iter().rposition(|(_, line)| !line.trim().is_empty());
    &lines[..last
        .filter(|index| lines[*index].1.trim() == "---")
        .unwrap_or(lines.len())]
}

pub(crate) fn filled<'a>(lines: &[Line<'a>]) -> impl Iterator<Item = Line<'a>> {
    lines
        .iter()
        .copied()
        .filter(|(_, line)| !line.trim().is_empty())
}

pub(crate) fn joined(lines: &[Line<'_>]) -> String {
    lines.iter().flat_map(|(_, line)| [*line, "\n"]).collect()
}
