//! Tasks: the built-in ones, their format, their conditions, the judge, and homework.

mod assignments;
mod built_in;
mod conditions;
mod fairness;
mod format;
mod gradebooks;
mod homework;
mod judge;
mod platforms;
mod roster;
mod variants;

use glassraft_lessons::task::{Attempt, Task, TaskSource};
use glassraft_run::Run;
use glassraft_share::link;

fn source(name: &str) -> TaskSource {
    TaskSource::built_in(name).unwrap_or_else(|| panic!("there is no task {name}"))
}

fn task(name: &str) -> Task {
    Task::parse(source(name).text()).unwrap_or_else(|error| panic!("{name}: {error}"))
}

/// Types lines, with `; ` between them, in a task.
fn attempt(task: &Task, lines: &str) -> Attempt {
    let played = task.attempt(&lines.replace("; ", "\n"));
    let attempt = played.unwrap_or_else(|error| panic!("{}: {lines}: {error}", task.title()));
    println!(
        "{}, seed {}: {lines}",
        task.title(),
        attempt.run.recording().seed
    );
    attempt
}

/// The address that a student hands in.
fn address(source: &TaskSource, run: &Run) -> String {
    let task = source.to_fragment().expect("the task is short");
    let recording = link::encode(run.recording()).expect("the run is short");
    let fragment = TaskSource::with_run(&task, &recording);
    format!("https://example.org/glassraft/#{fragment}")
}

/// The text of a task on three nodes, with one goal. Its condition is line 18.
fn text_with_goal(condition: &str) -> String {
    format!(
        "---\ntitle: A test\nnodes: 3\nseed: 7\n---\n\nDo it.\n\n\
         ```console\nuntil leader and quiet\nlet old = {{leader}}\nlet near far = {{followers}}\n```\n\n\
         ## Decisive goal: It is *done*\n\n```console\n{condition}\n```\n\n\
         ## Why it worked\n\nIt had to.\n\n## Solution\n\n```console\nkill leader\n```\n"
    )
}

fn task_with_goal(condition: &str) -> Task {
    Task::parse(&text_with_goal(condition)).expect("the task is valid")
}
