//! `glassraft task`: lists and verifies tasks and assignments, and checks the homework of a class.

mod check;
mod gradebook;
mod json;
mod verdicts;
mod verify;

use std::process::ExitCode;

use anyhow::{Context as _, bail};
use clap::parser::ValueSource;
use clap::{Arg, ArgMatches, Command, ValueHint};
use glassraft_lessons::task::{Task, TaskSource, built_in_tasks};

use crate::arguments::{
    BaseUrl, one_of, option, repeatable, subcommand, switch, value, values, wants_json,
};
use crate::built_in::Names;
use crate::output::Output;
use crate::status::Status;
use crate::{hand_ins, input, list_option};

const USAGE: &str = "\
glassraft task [--list]
       glassraft task NAME|FILE… [OPTIONS]
       glassraft task check FILE… [OPTIONS]";

const DESCRIPTION: &str = "\
A task sets a goal for students to reach in the app. It is a Markdown file in the format that `glassraft manual tasks' \
describes. Without arguments, this subcommand lists the built-in tasks. Given a name or a file, it verifies that the \
task's model solution solves it and that doing nothing does not. It then prints the link for the class and a link \
to that solution, which you can append to the app's URL after a `#'.

An assignment is a file with several tasks and questions, of which each student gets a variant. It is verified in the \
same way. `glassraft manual homework' explains how to set one, and `glassraft task check --help' how to mark it.";

const CHECK_DESCRIPTION: &str = "\
`task check' replays the links that a class has handed in. Each FILE is a list of links, or a table, workbook, archive \
or folder from a learning platform; `-' reads standard input. For an assignment, the result is a table of points. For a \
single task, each link gets one of these verdicts:
  solved  The run reaches all the goals.
  open    The run does not reach them, or there is no link. The note says what is missing.
  copy    Another student has handed in the same run. Both rows get this verdict, and no credit until you decide.
  error   The link is damaged, belongs to another task, or does not start from the task's setup.";

const NOTES: &str = "\
The exit status is 0 on success, 1 if a task failed verification or any student has not solved everything, and \
2 if the input is invalid.";

/// All that `task` accepts. Its help is split into [`verify_command`] and [`check_command`].
pub(crate) fn command() -> Command {
    verify_command()
        .long_about(format!("{DESCRIPTION}\n\n{CHECK_DESCRIPTION}"))
        .args(check_arguments())
}

pub(crate) fn check_command() -> Command {
    subcommand("task check", "Mark the homework that a class has handed in", CHECK_DESCRIPTION)
        .override_usage("glassraft task check FILE… [OPTIONS]")
        .arg(repeatable(Arg::new("files").value_name("FILE")).help("Read the students' links from these files or folders."))
        .args(check_arguments())
        .arg(format().help("Print the marks in this format. The default is text."))
        .arg(BaseUrl::option().help("With --format json, print whole links to the app at this address."))
        .after_help("The exit status is 0 if every student has solved everything, 1 if not, and 2 if the input is invalid.")
}

/// Whether the command line is one of `task check`.
pub(crate) fn is_check(matches: &ArgMatches) -> bool {
    value::<String>(matches, "words").is_some_and(|first| first == "check")
}

fn format() -> Arg {
    let names = ["text", "json", "csv"].map(|name| (name, name));
    option("format", "FORMAT").value_parser(one_of(names.to_vec()))
}

pub(crate) fn verify_command() -> Command {
    let summary = "List or verify tasks and assignments, and print their links";
    subcommand("task", summary, DESCRIPTION)
        .override_usage(USAGE)
        .args([
            // `check` is no subcommand for clap, because options and `--` may stand before it.
            repeatable(Arg::new("words").value_name("NAME|FILE"))
                .value_hint(ValueHint::AnyPath)
                .help(
                    "Verify these tasks or assignments. To check homework instead, write `check' followed by the files of links.",
                ),
            option("student", "NAME").help("Print this student's variant of an assignment, with its solutions."),
            list_option::option("the built-in tasks"),
            format().help("Print that list, or the marks of `task check', in this format. CSV is only for the marks."),
            BaseUrl::option(),
        ])
        .after_help(NOTES)
}

fn check_arguments() -> Vec<Arg> {
    let mut arguments = vec![
        option("task", "NAME|FILE").value_hint(ValueHint::AnyPath).help(
            "Check the links against this task or assignment. The default is the task that most of the links refer to.",
        ),
        option("output", "FILE.csv").value_hint(ValueHint::FilePath).help("Also save the marks as a table for Excel, or with --gradebook, save the filled gradebook."),
        option("gradebook", "EXPORT.csv").value_hint(ValueHint::FilePath).help(
            "Fill the marks into a copy of this gradebook from Moodle, Canvas, Brightspace or Blackboard, which the platform can import. Without --output, the copy is EXPORT-filled.csv.",
        ),
        switch("csv").help("Print the marks as CSV, as --format csv does."),
    ];
    let filling = [
        option("gradebook-column", "COLUMN").help("Fill the column with this heading, letter or number. The default is the one with the assignment's title."),
        option("out-of", "POINTS").help("Scale the marks in the gradebook, so that perfect work earns this many points. The default is the column's maximum, if the file gives one."),
        switch("zero-missing").help("Enter 0 in the gradebook for students without a link, if their cells are empty."),
    ];
    arguments.extend(filling.map(|it| it.help_heading("Filling a gradebook")));
    arguments.extend(
        hand_ins::arguments()
            .into_iter()
            .map(|it| it.help_heading("Reading the hand-ins")),
    );
    arguments
}

/// Does what the arguments ask for.
///
/// # Errors
/// The options are invalid, or a file cannot be read.
pub(crate) fn task(matches: &ArgMatches) -> anyhow::Result<ExitCode> {
    let class_task: Option<String> = value(matches, "task");
    let student: Option<String> = value(matches, "student");
    let words: Vec<String> = values(matches, "words");
    let only_for_check = check_arguments().into_iter().find(|argument| {
        matches.value_source(argument.get_id().as_str()) == Some(ValueSource::CommandLine)
    });
    if !is_check(matches)
        && let Some(argument) = only_for_check
    {
        bail!(
            "--{} can only be used with `task check FILE'",
            argument.get_id()
        );
    }
    if student.is_some() && words.first().is_none_or(|first| first == "check") {
        bail!("--student can only be used with `task FILE', where FILE is an assignment");
    }
    let is_list = words.is_empty() || matches.get_flag("list");
    if is_list && wants_json(matches) {
        return list_option::print(&Names::TASKS.items()?, matches);
    }
    match value::<&str>(matches, "format").filter(|_| is_list || !is_check(matches)) {
        Some("csv") => bail!("--format csv can only be used with `task check FILE'"),
        Some("json") => bail!("--format json can only be used with --list or `task check FILE'"),
        _ => {}
    }
    let mut output = Output::new();
    let base = BaseUrl::read(matches);
    let is_good = match &words[..] {
        _ if is_list => print_names(&mut output).map(|()| true)?,
        [first] if first == "check" => {
            bail!("`task check' needs one FILE or more with the students' links")
        }
        [first, files @ ..] if first == "check" => {
            let source = class_task.as_deref().map(read_task).transpose()?;
            check::check(files, source, matches, &mut output)?
        }
        names => {
            let mut all_work = true;
            for name in names {
                all_work &= verify::verify(
                    name,
                    &read_task(name)?,
                    student.as_deref(),
                    &base,
                    &mut output,
                )?;
            }
            all_work
        }
    };
    output.flush()?;
    Ok(Status::Failed.when(!is_good).into())
}

/// Prints the names, systems and titles of the built-in tasks.
fn print_names(output: &mut Output) -> anyhow::Result<()> {
    for task in built_in_tasks() {
        let parsed = Task::parse(task.source).context(task.name)?;
        let name = task.name;
        let system = parsed.system().name();
        let title = parsed.title();
        writeln!(output, "{name:29} {system:10} {title}");
    }
    Ok(())
}

/// A built-in task, or the text of a file.
fn read_task(name: &str) -> anyhow::Result<TaskSource> {
    if let Some(source) = TaskSource::built_in(name) {
        return Ok(source);
    }
    let read =
        input::read_file(name.as_ref()).map_err(|error| Names::TASKS.explain(name.as_ref(), error));
    Ok(TaskSource::Text(read?.1))
}
