//! `cargo xtask test`: runs the chosen steps, and says what it has checked and what it has left out.

mod choice;
mod steps;

use crate::head_start::HeadStart;
use crate::setup::{Tool, set_up};
use crate::soak::Soak;
use crate::ui::{Elapsed, Stopwatch, say};
use anyhow::Result;
use lexopt::Parser;
use std::cell::Cell;

use choice::Choice;
use steps::{Cases, Input, Step, wasm_tests};

/// The first steps that leave processors idle. The builds for later steps begin beside whichever of them runs first.
const FIRST_TO_WAIT: [&str; 2] = ["native", "interop"];

pub(crate) fn chore(args: Parser) -> Result<()> {
    let time = Stopwatch::start();
    let choice = Choice::parse(args)?;
    let steps = choice.schedule();
    let cases = &choice.cases;
    let soak = Cell::new(None);
    let mut head_starts = Vec::new();
    let mut done: Vec<(&str, Elapsed)> = Vec::new();
    for (number, step) in (1..).zip(&steps) {
        let Step { name, what, .. } = step;
        println!();
        say(format_args!(
            "step {number} of {}: {name} ({what})",
            steps.len()
        ));
        let step_time = Stopwatch::start();
        if FIRST_TO_WAIT.contains(name) && head_starts.is_empty() {
            head_starts = start_builds(&choice)?;
        }
        if *name == "interop" && choice.has("soak") {
            soak.set(Some(Soak::start(cases.seed, cases.is_full)?));
        }
        let result = set_up(step.tools).and_then(|tools| {
            (step.run)(&Input {
                tools,
                cases,
                soak: &soak,
            })
        });
        done.push((name, step_time.read()));
        if let Err(error) = result {
            print_summary(&done, Some(name), cases);
            return Err(error.context(format!("step {name}")));
        }
    }
    print_summary(&done, None, cases);
    say(format_args!(
        "all {} steps passed ({})",
        steps.len(),
        time.read()
    ));
    print_left_out(&choice.left_out);
    Ok(())
}

/// Starts to compile what the chosen steps will need for wasm.
fn start_builds(choice: &Choice) -> Result<Vec<HeadStart>> {
    let mut builds = Vec::new();
    let purpose = choice.cases.purpose();
    if choice.has("build") {
        builds.extend(purpose.compilations());
    }
    if choice.has("wasm") {
        builds.push([vec!["build"], wasm_tests(purpose)].concat());
    }
    if !builds.is_empty() {
        set_up(&[Tool::WasmTarget])?;
    }
    builds
        .iter()
        .map(|arguments| HeadStart::start(arguments))
        .collect()
}

fn print_summary(done: &[(&str, Elapsed)], failed: Option<&str>, cases: &Cases) {
    println!();
    for (name, time) in done {
        let verdict = if Some(*name) == failed {
            "FAILED"
        } else {
            "passed"
        };
        println!("  {verdict}  {name:<11} {time:>12}");
    }
    println!();
    let seed = cases.seed;
    if cases.is_full {
        say(format_args!(
            "this was a full run; --full --seed {seed} repeats it"
        ));
    } else {
        say(format_args!(
            "long tests take a sample of their cases, which --seed {seed} repeats; --full checks them all, and adds \
             the published app with its size, the browser's sweeps and the suites of etcd's clients"
        ));
    }
}

fn print_left_out(steps: &[&Step]) {
    if !steps.is_empty() {
        say("this command left out the following steps, which `cargo xtask test --all` includes:");
    }
    for Step { name, what, .. } in steps {
        println!("  {name:<12} {what}");
    }
}
