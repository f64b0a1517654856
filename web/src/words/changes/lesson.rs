//! A change as Markdown in the user's language: its run as a lesson, a question for a class, and a task.

use std::fmt::Write as _;

use glassraft_core::harm::{Harm, Script};
use glassraft_core::logs::Table;
use glassraft_core::raft_log::LogEntry;
use glassraft_core::systems::raft::RuleChange;
use glassraft_core::trace::{Frame, NodeFrame};

use crate::texts::{Argument, Phrase, Piece, changes, series};

use super::story::HarmStory;
use super::verdict::{description, kind, label, size, verdict, why_harmless};

/// The answers for a class, from the worst on.
const KINDS: [&str; 4] = ["safety", "progress", "time", "none"];

/// The faults with which even correct Raft can be stopped. A task about progress allows only those that it needs.
const HINDRANCES: [&str; 7] = [
    "pause", "cut", "link", "message", "disk", "clock", "campaign",
];

/// The lesson in which real nodes play the script, and then its decisive step with the correct rule.
pub(crate) fn harm_lesson(change: RuleChange) -> Option<String> {
    let story = HarmStory::of(change)?;
    let (head, intro) = (head(change, "manual on", ""), description(change.into()));
    Some(format!("{head}\n{intro}\n{}", steps(change, &story)))
}

/// The same, after a question about the verdict.
pub(crate) fn vote_lesson(change: RuleChange) -> String {
    let (harm, mistake) = (Harm::of(change), change.into());
    let result = why_harmless(mistake).map_or_else(|| verdict(harm), Phrase::from);
    let takeaway = Phrase::from(description(mistake)).then(result).text();
    let mut lesson = head(change, "manual on", &format!("remember: {takeaway}\n"));
    lesson += &step(
        &label(mistake),
        &description(mistake),
        ["expect no property is violated"],
    );
    lesson.extend(["\n", changes::question(), "\n\n"]);
    for each in KINDS {
        let mark = if each == kind(harm) { 'x' } else { ' ' };
        let _infallible = writeln!(
            lesson,
            "- [{mark}] {}",
            changes::choice(Argument::Choice(each)).text()
        );
    }
    let proof = HarmStory::of(change).map(|story| steps(change, &story));
    format!(
        "{lesson}\n{}\n{}",
        verdict(harm).text(),
        proof.unwrap_or_default()
    )
}

/// `None` unless the change can violate a property or stop progress, which is all that a judge can see in one run.
pub(crate) fn harm_task(change: RuleChange) -> Option<String> {
    let script = Script::of(change)?;
    let all = script.steps().iter().flat_map(|step| Script::lines(step));
    let lines: Vec<&str> = all.filter(|line| !line.starts_with("set manual")).collect();
    let uses = |command: &str| lines.iter().any(|line| line.starts_with(command));
    let (head, text, goal, condition) = match Harm::of(change) {
        Harm::Safety(_) => (
            head(change, "manual on", "allow: story\n"),
            changes::task_safety(),
            changes::goal_safety(),
            "a property is violated",
        ),
        Harm::Progress => {
            let unused: Vec<&str> = HINDRANCES.into_iter().filter(|it| !uses(it)).collect();
            let story = if uses("stand") { "story" } else { "" };
            let means = format!("allow: {story}\nforbid: {}\n", unused.join(" "));
            (
                head(change, "", &means),
                changes::task_progress(),
                changes::goal_progress(),
                "failed writes > 0 while majority",
            )
        }
        _ => return None,
    };
    let hint = |count: usize| {
        let quoted = lines
            .iter()
            .take(count)
            .map(|line| Piece::Code((*line).to_owned()));
        markdown(&changes::hint(series(quoted)))
    };
    let mut hints = vec![size(&script).text(), hint(1), hint(lines.len())];
    hints.dedup();
    let (does, why) = (description(change.into()), verdict(Harm::of(change)).text());
    Some(format!(
        "{head}\n{does} {}\n\n## Decisive goal: {goal}\n\n```console\n{condition}\n```\n\n## Hints\n\n{}\n\n\
         ## Why it worked\n\n{does} {why}\n\n## Solution\n\n```console\n{}\n```\n",
        markdown(&text),
        hints.join("\n\n"),
        lines.join("\n")
    ))
}

/// The settings of a lesson or a task. `more` has whole lines.
fn head(change: RuleChange, settings: &str, more: &str) -> String {
    let start = Script::of(change).map_or("- - -".to_owned(), |it| it.start().to_string());
    let (title, seed) = (label(change.into()), Script::SEED);
    format!(
        "---\ntitle: {title}\nlogs: {start}\nseed: {seed}\nsettings: {settings} break {change}\n{more}---\n"
    )
}

fn steps(change: RuleChange, story: &HarmStory) -> String {
    let (runs, [changed, correct]) = (&story.runs, &story.outcomes);
    let (script, heading) = (runs.script.steps(), label(change.into()));
    let is_unsafe = matches!(Harm::of(change), Harm::Safety(_));
    let mut lesson = String::new();
    for (index, played) in runs.changed.steps().iter().enumerate() {
        let (logs, caption) = (expect_logs(&played.frame), &story.panels[index + 1].caption);
        let violates = is_unsafe && index + 1 == script.len();
        let ending = violates.then(|| changed.ending.clone());
        let text = ending.into_iter().fold(caption.clone(), Phrase::then);
        let checks = [
            Some(&*logs),
            violates.then_some("expect a property is violated"),
        ];
        let lines = Script::lines(&script[index]).chain(checks.into_iter().flatten());
        lesson += &step(&heading, &markdown(&text), lines);
    }
    // After the decisive step, the script may address a leader that correct nodes have not elected.
    let shared = if is_unsafe {
        &script[..=runs.decisive]
    } else {
        script
    };
    let again = format!("again keep {change}");
    let lines = [&*again]
        .into_iter()
        .chain(shared.iter().flat_map(|step| Script::lines(step)));
    let rule = Phrase::from(correct.rule.clone().unwrap_or_default());
    let text = rule
        .then(correct.decision.clone())
        .then(correct.ending.clone());
    lesson
        + &step(
            changes::with_rule(),
            markdown(&text).trim(),
            lines.chain(["expect no property is violated"]),
        )
}

fn step<'a>(heading: &str, text: &str, lines: impl IntoIterator<Item = &'a str>) -> String {
    let all: Vec<&str> = lines.into_iter().collect();
    format!(
        "\n## {heading}\n\n{text}\n\n```console\n{}\n```\n",
        all.join("\n")
    )
}

fn expect_logs(frame: &Frame) -> String {
    let terms = |node: &NodeFrame| {
        let entries = (1..=node.last_index()).filter_map(|index| node.entry(index));
        entries.map(LogEntry::term).collect()
    };
    let logs = Table::of_logs(frame.nodes.iter().map(|node| terms(node)).collect());
    // A stuck cluster can go through more terms than a table has room for.
    logs.map_or("expect majority".to_owned(), |table| {
        format!("expect logs = {table}")
    })
}

fn markdown(phrase: &Phrase) -> String {
    let pieces = phrase.0.iter().map(|piece| match piece {
        Piece::Code(code) => format!("`{code}`"),
        other => Phrase::from(other.clone()).text(),
    });
    pieces.collect()
}
