//! Every task accepts other solutions than its own, and gives a true reason when it refuses an attempt.

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

use glassraft_lessons::task::{Task, built_in_tasks};

use super::{source, task};

/// The abbreviations in `other_ways.txt`. `-X PUT` keeps its meaning, because they apply only at the start of a command.
const SHORT: [(&str, &str); 4] = [
    ("PUT", "etcdctl put /shelf/4 emma"),
    ("GET", "etcdctl get /shelf/4"),
    (
        "TXN",
        "etcdctl txn <<EOF\nvalue(\"/shelf/4\") != \"ubik\"\n\nput /shelf/4 emma\n\n\nEOF",
    ),
    ("REPLACED", "pause {old}\nuntil leader changes\nrun 1s"),
];

fn expanded(line: &str) -> String {
    let name = line.split(' ').find(|word| !word.ends_with('$'));
    match SHORT.iter().find(|(short, _)| Some(*short) == name) {
        Some((short, long)) => line.replacen(short, long, 1),
        None => line.replace("\\n", "\n"),
    }
}

fn task_of(heading: &str) -> Task {
    let Some(name) = heading.strip_suffix('+') else {
        return task(heading);
    };
    let text = source(name).text().replace("## Variant goal", "## Goal");
    Task::parse(&text).expect("the task is valid")
}

#[test]
fn each_task_can_be_solved_in_several_ways() {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("native/tasks/other_ways.txt");
    let text = fs::read_to_string(path).expect("the file exists");
    let mut ways = BTreeMap::new();
    let mut surprises = Vec::new();
    let played_tasks = glassraft_sample::sample(8, built_in_tasks().map(|known| known.name));
    for section in text.split("\n[").skip(1) {
        let (name, rows) = section.split_once(']').expect("the heading is closed");
        for row in rows.trim().lines() {
            let (lines, reason) = row.split_once(" => ").unwrap_or((row, ""));
            let typed: Vec<String> = lines.split("; ").map(expanded).collect();
            *ways.entry(name).or_insert(0) += usize::from(reason.is_empty());
            if !played_tasks.contains(&name) {
                continue;
            }
            let surprise = match task_of(name).attempt(&typed.join("\n")) {
                Err(error) => Some(error.to_string()),
                Ok(played) if played.judge.solved().is_some() => {
                    (!reason.is_empty()).then(|| "solved".to_owned())
                }
                Ok(played) => Some(played.judge.missing())
                    .filter(|note| reason.is_empty() || !note.contains(reason)),
            };
            surprises.extend(surprise.map(|found| format!("{name}: {row}: {found}")));
        }
    }
    assert!(surprises.is_empty(), "{surprises:#?}");
    for known in built_in_tasks() {
        assert!(ways.get(known.name) >= Some(&2), "{}", known.name);
    }
}

/// A goal may ask for a value that the student writes under a certain key only if the student is told the key.
#[test]
fn a_task_names_the_keys_that_its_goals_require() {
    for known in built_in_tasks() {
        let (start, rest) = known.source.split_once("\n## ").expect("it has headings");
        let (goals, _) = rest.split_once("## Hints").expect("it has hints");
        for goal in goals.split("\n## ") {
            for words in Vec::from_iter(goal.split_whitespace()).windows(4) {
                if let ["value" | "logged", key, "=", value] = words {
                    let is_prepared = start.contains(&format!("{key} {value}"));
                    let named = format!("`{key}`");
                    assert!(
                        is_prepared || start.contains(&named) || goal.contains(&named),
                        "{}: {key}",
                        known.name
                    );
                }
            }
        }
    }
}
