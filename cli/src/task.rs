//! `glassraft task`: lists and tries tasks, and checks the homework of a class.

use std::collections::BTreeMap;
use std::process::ExitCode;

use anyhow::{Context as _, anyhow, bail};
use clap::{Arg, ArgMatches, Command, ValueHint};
use glassraft_core::share::link;
use glassraft_core::stdio::nearest;
use glassraft_core::task::homework::{Marking, Roster, Row, Verdict};
use glassraft_core::task::{Judge, Task, TaskSource, built_in_tasks};

use crate::arguments::{option, repeatable, subcommand, switch, value, values};
use crate::input;
use crate::output::Output;

/// The length of the longest bar in the chart of actions.
const BAR_CHARS: usize = 28;

const USAGE: &str = "\
glassraft task
       glassraft task NAME|FILE…
       glassraft task check FILE [OPTIONS]";

const DESCRIPTION: &str = "\
A task sets a goal for students to reach in the app. It is a Markdown file in the format that docs/tasks/README.md \
describes. Without arguments, this subcommand lists the built-in tasks. Given a name or a file, it verifies that the \
task's model solution solves it and that doing nothing does not. It then prints a link to that solution, which you \
can append to the app's URL after a `#'.

`task check' replays the links that a class has handed in. FILE is either a list with one link per line, with or \
without the students' names, or a table exported from a learning platform; `-' reads standard input. Each line gets \
one of these verdicts:
  solved  The run reaches all the goals.
  open    The run does not reach them, or there is no link. The note says what is missing.
  copy    An earlier line contains the same run.
  error   The link is damaged, belongs to another task, or does not start from the task's setup.";

const NOTES: &str = "\
The exit status is 0 on success, 1 if a task failed verification or any line has a verdict other than `solved', and \
2 if the input is invalid.";

pub(crate) fn command() -> Command {
    let summary = "List or verify tasks, or check the homework that a class has handed in";
    subcommand("task", summary, DESCRIPTION)
        .override_usage(USAGE)
        .args([
            // `check` is no subcommand for clap, because options and `--` may stand before it.
            repeatable(Arg::new("words").value_name("NAME|FILE"))
                .value_hint(ValueHint::AnyPath)
                .help(
                    "Verify these tasks. To check homework instead, write `check' followed by the file of links.",
                ),
            option("task", "NAME|FILE")
                .value_hint(ValueHint::AnyPath)
                .help(
                    "Check the links against this task. The default is the task that most of the links refer to.",
                ),
            switch("csv").help("Print the verdicts as CSV, for use in a spreadsheet."),
        ])
        .args(crate::roster::arguments())
        .after_help(NOTES)
}

/// Does what the arguments ask for.
///
/// # Errors
/// The options are invalid, or a file cannot be read.
pub(crate) fn task(matches: &ArgMatches) -> anyhow::Result<ExitCode> {
    let class_task: Option<String> = value(matches, "task");
    let as_csv = matches.get_flag("csv");
    let words: Vec<String> = values(matches, "words");
    let mut output = Output::new();
    let is_good = match &words[..] {
        [first, files @ ..] if first == "check" && !files.is_empty() => {
            let source = class_task.as_deref().map(read_task).transpose()?;
            check(
                crate::roster::read(files, matches)?,
                source,
                as_csv,
                &mut output,
            )?
        }
        [first, ..] if first == "check" => {
            bail!("`task check' needs one FILE that contains the students' links")
        }
        _ if as_csv || class_task.is_some() => {
            bail!("--task and --csv can only be used with `task check FILE'")
        }
        [] => list(&mut output).map(|()| true)?,
        names => {
            let mut all_work = true;
            for name in names {
                all_work &= try_task(name, &mut output)?;
            }
            all_work
        }
    };
    output.flush()?;
    Ok(if is_good {
        ExitCode::SUCCESS
    } else {
        ExitCode::FAILURE
    })
}

/// Prints the names, systems and titles of the built-in tasks.
fn list(output: &mut Output) -> anyhow::Result<()> {
    for task in built_in_tasks() {
        let parsed = Task::parse(task.source).context(task.name)?;
        let (name, system, title) = (task.name, parsed.system_kind().name(), parsed.title());
        writeln!(output, "{name:29} {system:10} {title}");
    }
    Ok(())
}

/// A built-in task, or the text of a file.
fn read_task(name: &str) -> anyhow::Result<TaskSource> {
    if let Some(source) = TaskSource::built_in(name) {
        return Ok(source);
    }
    let read = input::read_file(name.as_ref()).map_err(|error| {
        match nearest(name, built_in_tasks().map(|task| task.name)) {
            Some(known) => anyhow!("{error:#}; did you mean `{known}'?"),
            None => anyhow!("{error:#}; `glassraft task' lists the built-in tasks"),
        }
    });
    Ok(TaskSource::Text(read?.1))
}

/// Returns whether the solution of a task solves it, and doing nothing does not.
fn try_task(name: &str, output: &mut Output) -> anyhow::Result<bool> {
    let source = read_task(name)?;
    let task = Task::parse(source.text()).with_context(|| name.to_owned())?;
    task.prepare().with_context(|| name.to_owned())?;
    writeln!(output, "{name}: {}", task.title());
    let checked = task.check();
    match &checked {
        Ok(attempt) => {
            print_solution(&attempt.judge, output);
            let run = link::encode(attempt.run.recording()).ok();
            if let Some((start, run)) = source.to_fragment().zip(run) {
                writeln!(output, "  Its link: {}", TaskSource::with_run(&start, &run));
            }
        }
        Err(error) => writeln!(output, "  FAILED  {error}"),
    }
    output.flush()?;
    Ok(checked.is_ok())
}

fn print_solution(judge: &Judge, output: &mut Output) {
    let Some(solved) = judge.solved() else {
        return;
    };
    for (number, deed) in (1..).zip(judge.deeds()).take(solved.actions) {
        let outcome = deed.outcome.as_ref();
        let heard = outcome.map_or_else(String::new, |(_, text)| format!(": {text}"));
        writeln!(output, "  {number:2}  {}{heard}", deed.text);
    }
    let states = judge.goals_at(solved.moment.events, solved.moment.at);
    for (label, state) in judge.task().goals.iter().zip(states) {
        writeln!(output, "  ok  {label} ({})", state.seen);
    }
    for paragraph in &solved.why {
        writeln!(output, "  Why it worked: {paragraph}");
    }
    let (count, seconds) = (actions(solved.actions), solved.moment.at as f64 / 1e6);
    writeln!(
        output,
        "  Solved in {count}, at {seconds:.3} s. Doing nothing does not solve it."
    );
}

/// Checks the links of a file. Returns whether each solves the task.
fn check(
    roster: Roster,
    task: Option<TaskSource>,
    as_csv: bool,
    output: &mut Output,
) -> anyhow::Result<bool> {
    for note in &roster.notes {
        eprintln!("{note}");
    }
    let mut marking = Marking::of(roster, task).map_err(anyhow::Error::msg)?;
    let title = marking.title().unwrap_or_default();
    let heading = format!("Task: {title} ({})", marking.origin()).replace(char::is_control, " ");
    marking.advance(|| false);
    if as_csv {
        eprintln!("{heading}");
        write!(output, "{}", marking.to_csv());
    } else {
        writeln!(output, "{heading}\n");
        print_rows(marking.rows(), output);
        print_summary(marking.rows(), output);
    }
    let mut rows = marking.rows().iter();
    Ok(rows.all(|row| row.verdict == Verdict::Solved))
}

fn actions(count: usize) -> String {
    format!("{count} {}", if count == 1 { "action" } else { "actions" })
}

fn print_rows(rows: &[Row], output: &mut Output) {
    let longest = rows.iter().map(|row| row.name.chars().count()).max();
    let width = longest
        .filter(|chars| *chars > 0)
        .map_or(0, |chars| chars + 2);
    for row in rows {
        let (line, name, verdict) = (row.line, &row.name, row.verdict.name());
        let count = row.actions.map(actions).unwrap_or_default();
        writeln!(
            output,
            "{line:3}  {name:width$}{verdict:6}  {count:10}  {}",
            row.note
        );
    }
}

fn print_summary(rows: &[Row], output: &mut Output) {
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
