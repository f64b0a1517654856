//! `run`, `step` and `until` let time pass; `expect` checks a condition now.

use glassraft_run::StepKind;

use super::arguments::{Arguments, LabError};
use super::command::{LabCommand, LabResult, STEP_KINDS};
use super::condition::Objective;
use super::wait::{parse_until, parse_within};

const MAX_STEPS: u32 = 10_000;

/// `step [COUNT] [event|message|role|commit|request|change] [within TIME]`.
pub(crate) fn step(args: &mut Arguments<'_>) -> LabResult {
    let is_number = |word: &str| word.starts_with(|c: char| c.is_ascii_digit());
    let count = if args.peek().is_some_and(is_number) {
        args.parse("a number from 1 to 10000", |word| {
            let count = word.parse().ok();
            count.filter(|count| (1..=MAX_STEPS).contains(count))
        })?
    } else {
        1
    };
    let kind = match args.peek() {
        None | Some("within") => StepKind::Event,
        Some(_) => {
            let expected = "a kind of event (event, message, role, commit, request or change)";
            args.parse(expected, |word| {
                // `step 5 commits` is accepted, too.
                let word = word.strip_suffix('s').unwrap_or(word);
                let known = STEP_KINDS.iter().find(|(name, _)| *name == word);
                known.map(|(_, kind)| *kind)
            })?
        }
    };
    let within_us = parse_within(args)?;
    args.end()?;
    Ok(LabCommand::Step {
        count,
        kind,
        within_us,
    })
}

/// `run TIME`.
pub(crate) fn run(args: &mut Arguments<'_>) -> LabResult {
    let us = args.time_us()?;
    args.end()?;
    Ok(LabCommand::Run(us))
}

/// `until CONDITION [within TIME]`.
pub(crate) fn until(args: &mut Arguments<'_>) -> LabResult {
    let (condition, within_us) = parse_until(args)?;
    Ok(LabCommand::Until {
        condition,
        within_us,
    })
}

/// `expect CONDITION`, `expect output [%JOB] TEXT` or `expect exit STATUS`.
pub(crate) fn expect(args: &mut Arguments<'_>) -> LabResult {
    if args.take("output") {
        let job = |word: &str| word.strip_prefix('%')?.parse().ok();
        let job = args.peek().and_then(job);
        if job.is_some() {
            args.next();
        }
        let mut text = args
            .word("the text that a client command should have printed")?
            .to_owned();
        while let Some(word) = args.next() {
            text.push(' ');
            text.push_str(word);
        }
        return Ok(LabCommand::ExpectOutput { job, text });
    }
    if args.take("exit") {
        let exit = args.parse("an exit status, such as 0", |word| word.parse().ok())?;
        args.end()?;
        return Ok(LabCommand::ExpectExit(exit));
    }
    let objective = Objective::parse(args)?;
    args.end()?;
    let Some(condition) = objective.as_plain().cloned() else {
        return Err(LabError::usage(format!(
            "`{objective}' covers a span of time, but `expect' checks a single moment; use `until'"
        )));
    };
    if condition.needs_earlier_frame() {
        return Err(LabError::usage(format!(
            "`{condition}' compares two points in time, but `expect' checks only one; use `until'"
        )));
    }
    Ok(LabCommand::Expect(condition))
}
