//! `glassraft practice`.

use serde_json::Value;

use crate::process::{output, text};

fn printed(line: &str) -> String {
    let arguments: Vec<&str> = ["practice"]
        .into_iter()
        .chain(line.split_whitespace())
        .collect();
    let result = output(&arguments, b"");
    assert_eq!(result.status.code(), Some(0), "{}", text(&result.stderr));
    text(&result.stdout)
}

fn json(line: &str) -> Value {
    serde_json::from_str(&printed(&format!("{line} --format json"))).unwrap()
}

/// Each variant and each key has its own page, and the two can be printed apart.
#[test]
fn a_sheet_has_variants_and_a_key() {
    let [with, without, only] = ["with", "without", "only"]
        .map(|key| printed(&format!("--seed 7 --variants 3 --key {key}")));
    assert_eq!(with, format!("{without}\u{c}\n{only}"));
    let pages: Vec<&str> = with.split("\u{c}\n").collect();
    assert_eq!(pages.len(), 6);
    assert!(pages[2].starts_with("Questions on Raft, variant 3\n"));
    assert!(pages[5].starts_with("Answer key for variant 3 (seed 7)\n"));
    assert_eq!(printed("--seed 7 --key without"), pages[0]);
    assert_ne!(printed("--seed 8 --key without"), pages[0]);
    assert!(!without.contains("vote1-") && only.contains("vote1-"));
}

/// An id from the key gives the same question again.
#[test]
fn json_names_each_question_by_its_id() {
    let sheet = json("--kinds repair,win --questions 3");
    let questions = sheet["variants"][0]["questions"].as_array().unwrap();
    let kinds: Vec<&Value> = questions.iter().map(|it| &it["kind"]).collect();
    assert_eq!(kinds, ["repair", "win", "repair"]);
    let id = questions[1]["id"].as_str().unwrap();
    assert_eq!(json(id)["questions"][0], questions[1]);
    let covered = &json(&format!("{id} --key without"))["questions"][0];
    assert_eq!(covered["nodes"], questions[1]["nodes"]);
    assert!(covered["answer"].is_null() && questions[1]["answer"].is_string());
}

#[test]
fn compacted_entries_are_marked_in_both_formats() {
    let node = &json("snapshot1-5")["questions"][0]["nodes"][0];
    let count = usize::try_from(node["snapshot"].as_u64().unwrap()).unwrap();
    let start = format!(
        "n{}     {}{}",
        node["node"],
        ". ".repeat(count),
        node["log"][count]
    );
    assert!(printed("snapshot1-5").contains(&start), "{start}");
}

#[test]
fn a_question_is_printed_as_a_lesson_that_plays() {
    let lesson = printed("append1-5 --lesson ask");
    assert!(lesson.contains("- [x] "), "{lesson}");
    assert!(!printed("append1-5 --lesson watch").contains("- [x] "));
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("question.md");
    std::fs::write(&file, lesson).unwrap();
    let played = output(&["lesson", file.to_str().unwrap()], b"");
    assert_eq!(played.status.code(), Some(0), "{}", text(&played.stderr));
}

#[test]
fn invalid_input_is_explained() {
    for (line, message) in [
        ("--kinds vote,lease", "`lease' is not one of vote, append"),
        ("--questions 0", "1 to 60 questions"),
        ("--questions 61", "1 to 60 questions"),
        ("--variants 1001", "between 1 and 1000"),
        ("vote", "“vote” is not the id of a question"),
        ("vote2-5", "needs another release"),
        ("vote1-5 --seed 3", "--seed describes a sheet"),
        ("--lesson ask", "needs the id of one question"),
        ("vote1-5 --lesson ask --key only", "--key cannot be used"),
    ] {
        let arguments: Vec<&str> = ["practice"].into_iter().chain(line.split(' ')).collect();
        let result = output(&arguments, b"");
        let error = text(&result.stderr);
        assert_eq!(result.status.code(), Some(2), "{line}");
        assert!(error.contains(message), "{line}: {error}");
    }
}

/// The program reports a sheet's seed to the teacher, and refuses to print a key without it.
#[test]
fn a_sheet_has_a_secret_seed_which_its_key_needs() {
    let first = output(&["practice", "--key", "without"], b"");
    let sheet = text(&first.stdout);
    let report = text(&first.stderr);
    let mut numbers = report.split(|sign: char| !sign.is_ascii_digit());
    let seed = numbers.find(|it| !it.is_empty()).expect(&report);
    assert!(!sheet.contains(seed), "{sheet}");
    assert_eq!(printed(&format!("--seed {seed} --key without")), sheet);
    assert_ne!(printed("--key without"), sheet);
    for format in ["text", "json"] {
        let key = output(&["practice", "--key", "only", "--format", format], b"");
        assert_eq!((key.status.code(), key.stdout.len()), (Some(2), 0));
        assert!(text(&key.stderr).contains("--seed"));
    }
}
