//! Prints the verdicts on the links to a single task.

use std::collections::BTreeMap;

use glassraft_assignments::homework::{Row, Verdict};

use crate::output::Output;

/// The length of the longest bar in the chart of actions.
const BAR_CHARS: usize = 28;

/// A student's text on one line, and without anything that a terminal would obey.
pub(super) fn printable(text: &str) -> String {
    text.replace(char::is_control, " ")
}

pub(super) fn actions(count: usize) -> String {
    format!("{count} {}", if count == 1 { "action" } else { "actions" })
}

pub(super) fn print_rows(rows: &[Row], output: &mut Output) {
    let longest = rows.iter().map(|row| row.name.chars().count()).max();
    let width = longest
        .filter(|chars| *chars > 0)
        .map_or(0, |chars| chars + 2);
    for row in rows {
        let line = row.line;
        let name = printable(&row.name);
        let verdict = row.verdict.name();
        let count = row.actions.map(actions).unwrap_or_default();
        writeln!(
            output,
            "{line:3}  {name:width$}{verdict:6}  {count:10}  {}",
            row.note
        );
    }
}

pub(super) fn print_summary(rows: &[Row], output: &mut Output) {
    let counts = Verdict::ALL.map(|verdict| {
        let count = rows.iter().filter(|row| row.verdict == verdict).count();
        let name = match verdict {
            Verdict::Copy if count != 1 => "copies",
            Verdict::Error if count != 1 => "errors",
            _ => verdict.name(),
        };
        format!("{count} {name}")
    });
    let noun = if rows.len() == 1 { "line" } else { "lines" };
    writeln!(output, "\n{} {noun}: {}", rows.len(), counts.join(", "));
    let mut students = BTreeMap::<usize, usize>::new();
    let solved = rows.iter().filter(|row| row.verdict == Verdict::Solved);
    for count in solved.filter_map(|row| row.actions) {
        *students.entry(count).or_default() += 1;
    }
    let Some(most) = students.values().copied().max() else {
        return;
    };
    writeln!(output, "Number of actions in the solutions:");
    for (count, number) in students {
        let bar = "█".repeat((number * BAR_CHARS).div_ceil(most.max(BAR_CHARS)));
        writeln!(output, "{count:3}  {bar} {number}");
    }
}
