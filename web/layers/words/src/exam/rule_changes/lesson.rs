//! A change as Markdown in the user's language: its run as a lesson, a question for a class, and a task.

use glassraft_console::notation;
use glassraft_lessons::harm::{ChangeVerdict, Script, has_task};
use glassraft_lessons::lesson::writer::{LessonWriter, OfferedAnswer};
use glassraft_logs::Table;
use glassraft_run::{Frame, NodeFrame};
use glassraft_world::orders::RuleChange;
use glassraft_world::raft_log::LogEntry;

use crate::cluster::promises;
use crate::texts::{Argument, Phrase, Piece, list, plan, rule_changes, series};

use super::story::{HarmStory, correct_rule, opening, repair_after};
use super::verdict::{description, kind, label, qualified_verdict, size};

/// The answers for a class.
const KINDS: [&str; 4] = ["safety", "progress", "time", "none"];

/// The faults with which even correct Raft can be stopped. A task about progress allows only those that it needs.
const HINDRANCES: [&str; 7] = [
    "pause", "cut", "link", "message", "disk", "clock", "campaign",
];

/// The commands that a task allows only if its solution uses them, each with the name by which it does so.
const PERMITS: [(&str, &str); 8] = [
    ("stand", "story"),
    ("propose", "story"),
    ("replicate", "story"),
    ("snapshot", "story"),
    ("member", "member"),
    ("reconfigure", "member"),
    ("hand", "hand"),
    ("set", "set"),
];

/// The lesson in which real nodes play the script, and then its decisive step with the correct rule.
pub fn harm_lesson(change: RuleChange) -> Option<String> {
    let story = HarmStory::of(change)?;
    let mut lesson = begin(change, "manual on", &[]);
    lesson.text(&description(change.into()));
    add_steps(&mut lesson, change, &story);
    Some(lesson.finish())
}

/// The lesson that shows the harm of a change after asking the class for its verdict.
pub fn vote_lesson(change: RuleChange) -> String {
    let harm = ChangeVerdict::of(change);
    let mistake = change.into();
    let result = qualified_verdict(change);
    let takeaway = plan::change(description(mistake)).then(result).text();
    let mut lesson = begin(change, "manual on", &[("remember", &takeaway)]);
    let harmful = HarmStory::of(change);
    let facts = harmful.iter().flat_map(|story| opening(&story.runs));
    let situation = facts.fold(description(mistake).into(), Phrase::then);
    // Without entries, the Logs view would have only empty rows.
    let mut nodes = harmful
        .iter()
        .flat_map(|story| story.runs.changed.start().nodes.iter());
    let picture = if nodes.any(|node| node.last_index() > 0) {
        "logs"
    } else {
        "cluster"
    };
    let lines = format!("picture {picture}\nexpect no property is violated");
    let heading = plan::change(label(mistake)).text();
    lesson.step(&heading, &situation.text(), &lines);
    lesson.text(rule_changes::question());
    lesson.answers(offered_kinds(change).map(|offered| OfferedAnswer {
        text: rule_changes::choice(Argument::Choice(offered)).text(),
        is_right: offered == kind(harm),
        reason: None,
    }));
    lesson.text(&qualified_verdict(change).text());
    if let ChangeVerdict::Safety(promise) = harm {
        lesson.text(&rule_changes::demands(promises::statement(promise)).text());
    }
    if let Some(story) = &harmful {
        lesson.text(&size(&story.runs.script).text());
        add_steps(&mut lesson, change, story);
    }
    lesson.finish()
}

/// Most changes violate a property, so a fixed order would make the same letter right nearly every time. The place of the
/// right answer therefore depends on the change alone.
fn offered_kinds(change: RuleChange) -> [&'static str; 4] {
    let mut kinds = KINDS;
    let right = KINDS
        .iter()
        .position(|offered| *offered == kind(ChangeVerdict::of(change)));
    kinds.rotate_left(right.unwrap_or(0));
    kinds.rotate_right(change as usize % KINDS.len());
    kinds
}

pub fn harm_task(change: RuleChange) -> Option<String> {
    let script = Script::of(change)?;
    if !has_task(change) {
        return None;
    }
    let all = script.steps().iter().flat_map(|step| Script::lines(step));
    let lines: Vec<&str> = all.filter(|line| !line.starts_with("set manual")).collect();
    let uses = |command: &str| lines.iter().any(|line| line.starts_with(command));
    let needed = PERMITS.iter().filter(|(command, _)| uses(command));
    let allowed = Vec::from_iter(needed.map(|(_, means)| *means)).join(" ");
    let (mut task, text, goal, condition) = match ChangeVerdict::of(change) {
        ChangeVerdict::Safety(_) => (
            begin(
                change,
                "manual on",
                &[("allow", &format!("story {allowed}"))],
            ),
            rule_changes::task_safety(),
            rule_changes::goal_safety(),
            "a property is violated",
        ),
        ChangeVerdict::Progress => {
            let unused = HINDRANCES.into_iter().filter(|fault| !uses(fault));
            let forbidden = Vec::from_iter(unused).join(" ");
            (
                begin(change, "", &[("allow", &allowed), ("forbid", &forbidden)]),
                rule_changes::task_progress(),
                rule_changes::goal_progress(),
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
        markdown(&rule_changes::hint(series(quoted)))
    };
    let mut hints = vec![size(&script).text(), hint(1), hint(lines.len())];
    hints.dedup();
    let does = description(change.into());
    let why = qualified_verdict(change).text();
    task.text(&format!("{does} {}", markdown(&text)));
    let further = ["reconfigure", "member", "snapshot"]
        .into_iter()
        .filter(|command| uses(command));
    let commands = Vec::from_iter(further.map(|command| Piece::Code(command.to_owned())));
    if !commands.is_empty() {
        task.text(&markdown(&rule_changes::task_commands(list(commands))));
    }
    task.heading(&format!("Decisive goal: {goal}"));
    task.console(condition);
    task.heading("Hints");
    for paragraph in &hints {
        task.text(paragraph);
    }
    task.heading("Why it worked");
    task.text(&format!("{does} {why}"));
    task.heading("Solution");
    task.console(&lines.join("\n"));
    Some(task.finish())
}

/// Begins a lesson or a task. `mode` is what the nodes are set to besides the change, and `more` has further settings.
fn begin(change: RuleChange, mode: &str, more: &[(&str, &str)]) -> LessonWriter {
    let start = Script::of(change).map_or("- - -".to_owned(), |script| script.start().to_string());
    let seed = Script::SEED.to_string();
    let rules = format!("{mode} break {change}");
    let mut settings = vec![("logs", &*start), ("seed", &seed), ("settings", &rules)];
    settings.extend_from_slice(more);
    LessonWriter::new(&label(change.into()), &settings)
}

fn add_steps(lesson: &mut LessonWriter, change: RuleChange, story: &HarmStory) {
    let runs = &story.runs;
    let [changed, correct] = &story.outcomes;
    let script = runs.script.steps();
    let heading = label(change.into());
    let is_unsafe = matches!(ChangeVerdict::of(change), ChangeVerdict::Safety(_));
    for (index, played) in runs.changed.steps().iter().enumerate() {
        let logs = expect_logs(&played.frame);
        let caption = &story.panels[index + 1].caption;
        let is_last = index + 1 == script.len();
        let mut text = caption.clone();
        let mut lines = Vec::from_iter(Script::lines(&script[index]));
        lines.extend(["picture logs", &logs]);
        if is_last && is_unsafe {
            text = text.then(changed.ending.clone());
            lines.push("expect a property is violated");
        }
        if is_last {
            text = text.then(rule_changes::cause(description(change.into())));
        }
        lesson.step(&heading, &markdown(&text), &lines.join("\n"));
    }
    // After the steps that are told, the script may address a leader that correct nodes have not elected.
    let shared = if is_unsafe {
        &script[..=correct.last_told]
    } else {
        script
    };
    // A step that correct nodes refuse has no events.
    let accepted = shared
        .iter()
        .zip(runs.correct.steps())
        .filter(|(_, played)| !played.events.is_empty());
    let again = format!("again keep {change}");
    let lines = [&*again]
        .into_iter()
        .chain(accepted.flat_map(|(step, _)| Script::lines(step)));
    let decided = Phrase::from(correct_rule(change)).then(correct.decision.clone());
    let repair = if is_unsafe && correct.rule.is_none() {
        repair_after(runs)
    } else {
        None
    };
    let text = repair
        .into_iter()
        .fold(decided, Phrase::then)
        .then(correct.ending.clone());
    let checked = Vec::from_iter(lines.chain(["expect no property is violated"])).join("\n");
    lesson.step(rule_changes::with_rule(), markdown(&text).trim(), &checked);
}

pub fn expect_logs(frame: &Frame) -> String {
    let terms = |node: &NodeFrame| {
        let entries = (1..=node.last_index()).filter_map(|index| node.entry(index));
        entries.map(LogEntry::term).collect::<Vec<_>>()
    };
    if frame.nodes.iter().any(|node| node.first_index > 1) {
        let each = frame.nodes.iter().map(|own| {
            format!(
                "log {} = {} from {}",
                own.node,
                notation::log(&terms(own)),
                own.first_index
            )
        });
        return format!("expect {}", Vec::from_iter(each).join(" and "));
    }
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
