//! `glassraft task check`: marks what a class has handed in.

use std::io::{IsTerminal as _, stderr};
use std::path::Path;

use anyhow::{Context as _, anyhow, bail};
use clap::ArgMatches;
use glassraft_assignments::homework::{Marking, Verdict};
use glassraft_assignments::{Assignment, Gradebook, Points, Status, is_assignment};
use glassraft_lessons::task::TaskSource;

use crate::arguments::{BaseUrl, value};
use crate::output::Output;
use crate::{hand_ins, save};

use super::gradebook::Target;
use super::json;
use super::verdicts::{print_rows, print_summary, printable};

enum Format {
    Text,
    Csv,
    Json(BaseUrl),
}

impl Format {
    fn read(matches: &ArgMatches) -> anyhow::Result<Self> {
        let base = BaseUrl::read(matches);
        Ok(
            match (value::<&str>(matches, "format"), matches.get_flag("csv")) {
                (Some(other), true) if other != "csv" => {
                    bail!("--csv cannot be used with --format {other}")
                }
                (Some("json"), _) => Self::Json(base),
                _ if base.is_given() => {
                    bail!("`task check' takes --base-url only with --format json")
                }
                (Some("csv"), _) | (_, true) => Self::Csv,
                _ => Self::Text,
            },
        )
    }
}

/// Checks the links in some files. Returns whether every student has solved everything.
pub(super) fn check(
    files: &[String],
    task: Option<TaskSource>,
    matches: &ArgMatches,
    output: &mut Output,
) -> anyhow::Result<bool> {
    let [chosen, task_name, export]: [Option<String>; 3] =
        ["output", "task", "gradebook"].map(|name| value(matches, name));
    let beside_export = |path: &String| {
        format!(
            "{}-filled.csv",
            Path::new(path).with_extension("").display()
        )
    };
    let target = chosen
        .clone()
        .or_else(|| export.as_ref().map(beside_export));
    if let Some(path) = &target {
        check_target(path, files.iter().chain(&task_name).chain(&export))?;
        if chosen.is_none() && Path::new(path).exists() {
            bail!("{path} exists already; name it with --output to replace it");
        }
    }
    let format = Format::read(matches)?;
    let class = hand_ins::read(files, matches)?;
    for note in &class.notes {
        eprintln!("glassraft: {}", printable(&note.to_string()));
    }
    if class.has_guessed_names {
        eprintln!("glassraft: {}", hand_ins::ENCODING_ADVICE);
    }
    let ((is_solved, spreadsheet), gradebook) = match task {
        Some(source) if is_assignment(source.text()) => {
            let assignment =
                Assignment::parse(source.text()).context(task_name.unwrap_or_default())?;
            let wanted = Target::choose(&assignment.title, matches)?;
            let mut book = Gradebook::new(assignment, class);
            (
                mark_assignment(&mut book, &format, output),
                wanted.map(|file| (file, book.results())),
            )
        }
        single => {
            let mut marking = Marking::of(class, single).map_err(|reason| anyhow!(reason))?;
            let wanted = Target::choose(marking.title().unwrap_or_default(), matches)?;
            if target.is_some() && wanted.is_none() {
                eprintln!("glassraft: The credit in the saved table is out of 1.");
            }
            (
                mark_task(&mut marking, &format, output),
                wanted.map(|file| (file, marking.results())),
            )
        }
    };
    if let Some(path) = target {
        output.flush()?;
        let bytes = gradebook.map_or(Ok(spreadsheet.into_bytes()), |(file, results)| {
            file.fill(&results)
        })?;
        save::replacing(path.as_ref(), &bytes).with_context(|| format!("cannot write {path}"))?;
        if export.is_some() {
            eprintln!("glassraft: The filled gradebook was saved as {path}.");
        }
    }
    Ok(is_solved)
}

fn check_target<'a>(
    target: &str,
    mut inputs: impl Iterator<Item = &'a String>,
) -> anyhow::Result<()> {
    let real = |path: &str| Path::new(path).canonicalize().ok();
    if real(target).is_some() && inputs.any(|input| real(input) == real(target)) {
        bail!("--output would overwrite {target}, which is also an input");
    }
    if !Path::new(target)
        .extension()
        .is_some_and(|it| it.eq_ignore_ascii_case("csv"))
    {
        bail!("--output writes CSV, so its name must end in .csv");
    }
    Ok(())
}

/// Calls `work`, which returns the number of finished rows, until all are done. A terminal shows the progress.
fn with_progress(total: usize, mut work: impl FnMut() -> usize) {
    let is_watched = stderr().is_terminal();
    let mut shown = 0;
    while shown < total {
        let done = work();
        if is_watched && done > shown {
            eprint!("\r{done} of {total} checked");
        }
        shown = done;
    }
    if is_watched {
        eprint!("\r{:30}\r", "");
    }
}

fn mark_task(marking: &mut Marking, format: &Format, output: &mut Output) -> (bool, String) {
    let title = marking.title().unwrap_or_default();
    let heading = printable(&format!("Task: {title} ({})", marking.origin()));
    with_progress(marking.total(), || {
        marking.advance(|| true);
        marking.rows().len()
    });
    if let Format::Json(base) = format {
        writeln!(output, "{:#}", json::of_task(marking, base));
    } else if matches!(format, Format::Csv) {
        eprintln!("{heading}");
        write!(output, "{}", marking.to_csv());
    } else {
        writeln!(output, "{heading}\n");
        print_rows(marking.rows(), output);
        print_summary(marking.rows(), output);
    }
    let is_solved = marking
        .rows()
        .iter()
        .all(|row| row.verdict == Verdict::Solved);
    (is_solved, marking.to_spreadsheet())
}

fn mark_assignment(book: &mut Gradebook, format: &Format, output: &mut Output) -> (bool, String) {
    with_progress(book.total(), || {
        book.advance(|| true);
        book.rows().len()
    });
    if !book.confirms_names() {
        eprintln!(
            "glassraft: the input does not contain the names or numbers that the students typed, so it cannot confirm whose link is whose"
        );
    }
    let spreadsheet = book.to_spreadsheet();
    if let Format::Json(base) = format {
        writeln!(output, "{:#}", json::of_assignment(book, base));
    } else if matches!(format, Format::Csv) {
        eprintln!(
            "glassraft: The grades in the table are out of {}.",
            book.assignment().points()
        );
        write!(output, "{spreadsheet}");
    } else {
        print_marks(book, output);
    }
    let full = Some(book.assignment().points());
    (
        book.rows().iter().all(|row| row.grade() == full),
        spreadsheet,
    )
}

fn print_marks(book: &Gradebook, output: &mut Output) {
    let assignment = book.assignment();
    let rows = book.rows();
    writeln!(
        output,
        "Assignment: {} (out of {})",
        assignment.title,
        assignment.points()
    );
    for (number, part) in (1..).zip(&assignment.parts) {
        writeln!(output, "  {number}. {} ({})", part.title(), part.points);
    }
    write!(output, "\nline");
    for number in 1..=assignment.parts.len() {
        write!(output, " {number:5}.");
    }
    // The name comes last, because its width on the screen depends on its script.
    writeln!(output, "  grade  {:11}  name", "status");
    let cell = |points: Option<Points>| points.map_or_else(|| "-".to_owned(), |it| it.to_string());
    for row in rows {
        write!(output, "{:4}", row.line);
        for points in row
            .marks
            .iter()
            .map(|mark| mark.points)
            .chain([row.grade()])
        {
            write!(output, " {:>6}", cell(points));
        }
        writeln!(
            output,
            "  {:11}  {}",
            row.status.name(),
            printable(&row.name)
        );
        for note in &row.notes {
            writeln!(output, "        {}", printable(note));
        }
        for (number, mark) in (1..)
            .zip(&row.marks)
            .filter(|(_, mark)| !mark.explanation.is_empty())
        {
            writeln!(
                output,
                "        explanation {number}: “{}”",
                printable(&mark.explanation)
            );
        }
    }
    let counts = Status::ALL.map(|status| {
        format!(
            "{}: {}",
            status.name(),
            rows.iter().filter(|row| row.status == status).count()
        )
    });
    writeln!(output, "\n{}", counts.join(", "));
}
