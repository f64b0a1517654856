//! `glassraft timing`: says who leads, and when, for given timeouts and delays.

use std::process::ExitCode;

use anyhow::{anyhow, bail, ensure};
use clap::{Arg, ArgMatches, Command};
use glassraft_lessons::timing::{End, Names, Outcome, ParsedTiming, Timing, ms};
use serde_json::{Value, json};

use crate::arguments::{
    BaseUrl, format_option, is_strict, repeatable, subcommand, values, wants_json,
};
use crate::output;
use crate::status::Status;

const DESCRIPTION: &str = "\
Runs an election of the paper's Raft in which each node has the given election timeout and each link the given delay, \
and prints who leads and when. Times are in milliseconds, all timers start at 0, and disks take no time.";

const NOTES: &str = "\
The exit status is 2 if the question cannot be read or you have to choose between its readings, and 3 if the run \
was stopped before the cluster had settled. Otherwise it is 0, or with --strict 1 if no leader lasts.";

pub(crate) fn command() -> Command {
    let summary = "Find out who leads with given timeouts and delays";
    subcommand("timing", summary, DESCRIPTION)
        .override_usage("glassraft timing [OPTIONS] QUESTION…")
        .arg(
            repeatable(Arg::new("question").value_name("QUESTION"))
                .help("The timeouts and delays, in one argument or several."),
        )
        .args([format_option("the answer"), BaseUrl::option()])
        .after_help(NOTES)
}

/// Prints the question as it was read, the answer, and the steps that lead to it.
///
/// # Errors
/// The question is missing or cannot be read, or no nodes can start from its table.
pub(crate) fn timing(matches: &ArgMatches) -> anyhow::Result<ExitCode> {
    let text = values::<String>(matches, "question").join(" ");
    ensure!(
        !text.is_empty(),
        "QUESTION is missing; give one such as `timeouts 160 190 240; delay 15'"
    );
    let (question, names) = match Timing::read(&text).map_err(|reason| anyhow!("{reason}"))? {
        ParsedTiming::Clear(question, names) => (question, names),
        ParsedTiming::Ambiguous(all) => {
            let readings = all.join("\n  ");
            bail!("the question has several readings; ask the one that you mean:\n  {readings}");
        }
    };
    let outcome =
        Outcome::of(&question).map_err(|reason| anyhow!(names.apply(&reason.to_string())))?;
    let base = BaseUrl::read(matches);
    output::write(&if wants_json(matches) {
        format!("{:#}\n", document(&question, &outcome, &names, &base))
    } else {
        report(&question, &outcome, &names, &base)
    })?;
    let status = match outcome.end {
        End::Stable | End::Shielded => Status::Success,
        End::Open => Status::Undecided,
        End::Repeats { .. } | End::NoMajority | End::TooSlow => {
            Status::Failed.when(is_strict(matches))
        }
    };
    Ok(status.into())
}

fn document(question: &Timing, outcome: &Outcome, names: &Names, base: &BaseUrl) -> Value {
    let time = |us: u64| us as f64 / 1e3;
    let leaders = outcome.reigns.iter().map(|reign| {
        json!({
            "node": reign.node.number(),
            "name": names.apply(&reign.node.to_string()),
            "term": reign.term,
            "from_ms": time(reign.from_us),
            "until_ms": reign.until_us.map(time),
        })
    });
    let steps = outcome.steps.iter().map(|step| {
        json!({
            "at_ms": time(step.at_us),
            "node": step.node.number(),
            "term": step.term,
            "text": names.apply(&step.wording().to_string()),
        })
    });
    let end = match outcome.end {
        End::Stable | End::Shielded => "stable",
        End::Repeats { .. } => "repeats",
        End::NoMajority => "no-majority",
        End::TooSlow => "too-slow",
        End::Open => "unknown",
    };
    let sentences = Vec::from_iter(outcome.sentences().iter().map(ToString::to_string));
    json!({
        "question": question.to_string(),
        "answer": names.apply(&sentences.join(" ")),
        "leaders": leaders.collect::<Value>(),
        "end": end,
        "steps": steps.collect::<Value>(),
        "assumptions": question.assumptions().iter().map(ToString::to_string).collect::<Value>(),
        "link": base.or_bare(&question.to_fragment()),
    })
}

fn report(question: &Timing, outcome: &Outcome, names: &Names, base: &BaseUrl) -> String {
    let mut lines = vec![format!("{question}\n")];
    lines.extend(
        outcome
            .sentences()
            .iter()
            .map(|sentence| names.apply(&sentence.to_string())),
    );
    lines.push(String::new());
    lines.extend(outcome.steps.iter().map(|step| {
        format!(
            "{:>7} ms  {}",
            ms(step.at_us),
            names.apply(&step.wording().to_string())
        )
    }));
    lines.push(String::new());
    lines.extend(question.assumptions().iter().map(ToString::to_string));
    lines.push(format!(
        "The app draws the diagram at {}\n",
        base.or_hash(&question.to_fragment())
    ));
    lines.join("\n")
}
