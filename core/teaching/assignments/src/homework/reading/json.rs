//! Turns JSON, or one JSON value per line, into a table.

use serde_json::Value;

use super::grid::{self, Record};

/// The maximum number of columns. Further keys share the last one.
const MAX_COLUMNS: usize = 256;

/// The objects whose fields describe the student, so that `user.name` is a name but `course.name` is not.
const PERSONS: [&str; 3] = ["user", "student", "author"];

/// The rows, and whether the first consists of the keys. Returns `None` if the text is not JSON.
pub(super) fn table(text: &str) -> Option<(Vec<Record>, bool)> {
    if !text.trim_start().starts_with(['[', '{']) {
        return None;
    }
    let lines = || {
        text.lines()
            .filter(|line| !line.trim().is_empty())
            .map(serde_json::from_str::<Value>)
            .collect()
    };
    let root: Value = serde_json::from_str(text).or_else(|_| lines()).ok()?;
    let items = items(&root);
    if items
        .iter()
        .all(|(key, item)| key.is_none() && !item.is_object())
    {
        let cells = |(_, item): &(_, &Value)| match item {
            Value::Array(values) => values.iter().map(plain).collect(),
            other => vec![plain(other)],
        };
        return Some((
            grid::numbered(&items.iter().map(cells).collect::<Vec<_>>()),
            false,
        ));
    }
    let mut rows = vec![Vec::new()];
    for (key, item) in items {
        let mut row = Vec::new();
        if let Some(student) = key {
            flatten("student", &Value::from(student), &mut rows[0], &mut row);
        }
        flatten("", item, &mut rows[0], &mut row);
        rows.push(row);
    }
    Some((grid::numbered(&rows), true))
}

/// The values that stand for students, with their keys if they are the fields of an object.
fn items(value: &Value) -> Vec<(Option<&str>, &Value)> {
    match value {
        // Moodle writes a list of sheets, each of which is a list of rows.
        Value::Array(sheets) if sheets.iter().all(is_sheet) => {
            sheets.iter().flat_map(items).collect()
        }
        Value::Array(values) => values.iter().map(|item| (None, item)).collect(),
        Value::Object(fields) if fields.values().any(holds_records) => {
            let has_links = |inner: &&Value| !grid::links_in(&plain(inner)).is_empty();
            fields.values().filter(has_links).flat_map(items).collect()
        }
        Value::Object(fields) if !fields.keys().any(|key| key.eq_ignore_ascii_case("name")) => {
            fields
                .iter()
                .map(|(key, item)| (Some(&**key), item))
                .collect()
        }
        other => vec![(None, other)],
    }
}

fn is_sheet(value: &Value) -> bool {
    value
        .as_array()
        .is_some_and(|rows| rows.iter().all(|row| row.is_object() || row.is_array()))
}

fn holds_records(value: &Value) -> bool {
    match value {
        Value::Array(values) => values
            .iter()
            .any(|item| item.is_object() || item.is_array()),
        Value::Object(fields) => fields.values().any(holds_records),
        _ => false,
    }
}

fn flatten(path: &str, value: &Value, headings: &mut Vec<String>, row: &mut Vec<String>) {
    if let Value::Object(fields) = value {
        for (key, inner) in fields {
            let is_plain = path.is_empty() || PERSONS.contains(&path) && key.contains("name");
            let heading = if is_plain {
                key
            } else {
                &format!("{path}.{key}")
            };
            flatten(heading, inner, headings, row);
        }
        return;
    }
    let known = headings.iter().position(|heading| heading == path);
    if known.is_none() && headings.len() < MAX_COLUMNS {
        headings.push(path.to_owned());
    }
    let column = known.unwrap_or(headings.len() - 1);
    row.resize(row.len().max(column + 1), String::new());
    row[column].extend([&plain(value), "\t"]);
}

fn plain(value: &Value) -> String {
    match value {
        Value::Null => String::new(),
        Value::String(text) => text.clone(),
        Value::Array(values) => values.iter().map(plain).collect::<Vec<_>>().join(", "),
        Value::Object(fields) => fields.values().map(plain).collect::<Vec<_>>().join(", "),
        other => other.to_string(),
    }
}
