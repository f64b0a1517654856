//! Verifies a task or an assignment by playing its model solutions.

use anyhow::{Context as _, bail};
use glassraft_assignments::{Assignment, Part, Work, is_assignment};
use glassraft_lessons::lesson::LessonError;
use glassraft_lessons::task::{Judge, Task, TaskSource};
use glassraft_share::link;

use crate::arguments::BaseUrl;
use crate::output::Output;

use super::verdicts::actions;

/// The number of students for whom each task of an assignment is tried.
const TRIED_VARIANTS: usize = 30;

/// Returns whether each solution solves its task, and doing nothing does not.
pub(super) fn verify(
    name: &str,
    source: &TaskSource,
    student: Option<&str>,
    base: &BaseUrl,
    output: &mut Output,
) -> anyhow::Result<bool> {
    if !is_assignment(source.text()) {
        if student.is_some() {
            bail!("--student needs an assignment, but {name} is a single task");
        }
        return try_task(name, source, base, output);
    }
    let assignment = Assignment::parse(source.text()).with_context(|| name.to_owned())?;
    writeln!(
        output,
        "{name}: {} (out of {})",
        assignment.title,
        assignment.points()
    );
    match student {
        Some(typed) => solve_for(&assignment, typed, base, output),
        None => try_assignment(&assignment, base, output),
    }
}

fn try_assignment(
    assignment: &Assignment,
    base: &BaseUrl,
    output: &mut Output,
) -> anyhow::Result<bool> {
    let mut all_work = true;
    for (number, part) in (1..).zip(&assignment.parts) {
        write!(output, "  {number}. {} ({}): ", part.title(), part.points);
        let Some((_, task)) = part.task() else {
            writeln!(output, "a generated question");
            continue;
        };
        let mut students = (1..=TRIED_VARIANTS).map(|it| it.to_string());
        let failure = task
            .check()
            .err()
            .map(|error| located(part, error))
            .or_else(|| {
                students.find_map(|student| {
                    let error = task
                        .variant(assignment.variant(&student, part))
                        .check()
                        .err()?;
                    Some(format!(
                        "with --student {student}, {}; the setting `vary:' limits what changes",
                        located(part, error)
                    ))
                })
            });
        all_work &= failure.is_none();
        match failure {
            Some(reason) => writeln!(output, "FAILED  {reason}"),
            None => writeln!(
                output,
                "solved in all {TRIED_VARIANTS} variants that were tried"
            ),
        }
        output.flush()?;
    }
    if all_work {
        writeln!(
            output,
            "  Link for the class: {}",
            base.or_bare(&assignment.to_fragment())
        );
    }
    Ok(all_work)
}

/// An error in a task, with its line in the file of the assignment.
fn located(part: &Part, mut error: LessonError) -> String {
    if let Some((TaskSource::BuiltIn(_), _)) = part.task() {
        return error.reason;
    }
    error.line += part.lines_before;
    error.to_string()
}

/// Prints the key to one student's variant.
fn solve_for(
    assignment: &Assignment,
    student: &str,
    base: &BaseUrl,
    output: &mut Output,
) -> anyhow::Result<bool> {
    let mut work =
        Work::new(assignment, student, 0).context("--student needs a name or a number")?;
    let mut all_work = true;
    for (number, part) in (1..).zip(&assignment.parts) {
        let variant = assignment.variant(student, part);
        if let Some(question) = part.question(variant) {
            writeln!(
                output,
                "{number}. {}\n  The answer to {} is: {}",
                part.title(),
                question.id(),
                question.right()
            );
            work.set_answer(variant, Some(question.right()), 0);
        } else if let Some((_, task)) = part.task() {
            let own = task.variant(variant);
            let (_, prepared) = own.prepare()?;
            writeln!(output, "{number}. {}", prepared.title);
            for paragraph in &prepared.intro {
                writeln!(output, "  {paragraph}");
            }
            match own.check() {
                Ok(attempt) => {
                    print_solution(&attempt.judge, output);
                    all_work &= work.add_attempt(variant, &attempt.run, &attempt.judge);
                }
                Err(error) => {
                    writeln!(output, "  FAILED  {}", located(part, error));
                    all_work = false;
                }
            }
        }
    }
    if let Some(fragment) = work.to_fragment() {
        writeln!(
            output,
            "Link to these solutions: {}",
            base.or_bare(&fragment)
        );
    }
    Ok(all_work)
}

fn try_task(
    name: &str,
    source: &TaskSource,
    base: &BaseUrl,
    output: &mut Output,
) -> anyhow::Result<bool> {
    let task = Task::parse(source.text()).with_context(|| name.to_owned())?;
    task.prepare().with_context(|| name.to_owned())?;
    writeln!(output, "{name}: {}", task.title());
    let checked = task.check();
    match &checked {
        Ok(attempt) => {
            if let Some(fragment) = source.to_fragment() {
                writeln!(output, "  Link for the class: {}", base.or_bare(&fragment));
            }
            print_solution(&attempt.judge, output);
            let run = link::encode(attempt.run.recording()).ok();
            if let Some((start, run)) = source.to_fragment().zip(run) {
                writeln!(
                    output,
                    "  Its link: {}",
                    base.or_bare(&TaskSource::with_run(&start, &run))
                );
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
    for (number, student_action) in (1..).zip(judge.student_actions()).take(solved.actions) {
        let outcome = student_action.outcome.as_ref();
        let heard = outcome.map_or_else(String::new, |(_, text)| format!(": {text}"));
        writeln!(output, "  {number:2}  {}{heard}", student_action.text);
    }
    let states = judge.goals_at(solved.moment.events, solved.moment.at);
    for (label, state) in judge.task().goals.iter().zip(states) {
        writeln!(output, "  ok  {label} ({})", state.seen);
    }
    for paragraph in &solved.why {
        writeln!(output, "  Why it worked: {paragraph}");
    }
    let count = actions(solved.actions);
    let seconds = solved.moment.at as f64 / 1e6;
    writeln!(
        output,
        "  Solved in {count}, at {seconds:.3} s. Doing nothing does not solve it."
    );
}
