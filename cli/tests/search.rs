//! `glassraft search`, and whether the addresses that it can print exist.

use std::collections::BTreeSet;

use glassraft_experiments::Kind;
use glassraft_lessons::lesson::{Lesson, LessonSource, built_in_lessons};
use glassraft_lessons::questions::WhatIf;
use glassraft_lessons::task::built_in_tasks;
use glassraft_world::orders::RuleChange;
use serde_json::Value;

use crate::process::{output, text};

#[test]
fn it_prints_results_as_json_in_a_language_with_whole_addresses() {
    let line = "search Datenbank voll --lang de_AT --format json --base-url http://localhost/raft/";
    let printed: Value =
        serde_json::from_slice(&output(&Vec::from_iter(line.split(' ')), b"").stdout).unwrap();
    let first = &printed["results"][0];
    assert_eq!(first["title"], "Die Datenbank ist voll");
    assert_eq!(
        first["address"],
        "http://localhost/raft/#scene=the-database-is-full"
    );
}

#[test]
fn it_says_so_if_nothing_fits() {
    let result = output(&["search", "how do I bake bread"], b"");
    assert!(result.status.success());
    assert!(text(&result.stdout).starts_with("Nothing in Glassraft fits"));
}

#[test]
fn a_question_can_contain_the_flags_of_other_programs() {
    for (question, address) in [
        (
            &["what", "does", "--force-new-cluster", "do"][..],
            "manual/operating",
        ),
        (&["--force-new-cluster"], "manual/operating"),
        (
            &["--- FAIL: TestBackup3B (31.20s)"],
            "manual/debugging-a-lab",
        ),
    ] {
        let result = output(
            &[&["search"], question, &["--format", "json"]].concat(),
            b"",
        );
        let printed: Value = serde_json::from_slice(&result.stdout).unwrap();
        assert_eq!(printed["query"], question.join(" "));
        assert!(
            printed["results"].to_string().contains(address),
            "{printed:#}"
        );
    }
}

#[test]
fn missing_words_and_an_unknown_language_are_errors() {
    for (words, reason) in [
        (["search", " ", "--lang=de"], "WORDS is missing"),
        (["search", "vote", "--lang=xx"], "de, en"),
        (["search", "vote", "--fromat=json"], "--format"),
    ] {
        let result = output(&words, b"");
        assert_eq!(result.status.code(), Some(2));
        assert!(text(&result.stderr).contains(reason));
    }
}

/// The fragments of all that the core offers on a healthy cluster.
fn fragments() -> BTreeSet<String> {
    let mut all = BTreeSet::new();
    for lesson in built_in_lessons() {
        let source = LessonSource::BuiltIn(lesson);
        let parsed = Lesson::parse(lesson.source).unwrap();
        let whole = source.to_fragment().unwrap();
        if !source.is_for_several() {
            let pauses = parsed.step_count() + parsed.steps_with_question().count();
            all.extend((0..pauses).map(|pause| LessonSource::with_pause(&whole, pause)));
        }
        all.insert(whole);
    }
    let repairs = [
        WhatIf::Restart,
        WhatIf::Resume,
        WhatIf::Heal,
        WhatIf::UsualTiming,
    ];
    let questions = WhatIf::ALL
        .iter()
        .filter(|question| !repairs.contains(question));
    all.extend(questions.map(|question| format!("what-if={}", question.name())));
    all.extend(built_in_tasks().map(|task| format!("task={}", task.name)));
    all.extend(
        RuleChange::ALL
            .iter()
            .map(|change| format!("change={change}")),
    );
    all.extend(Kind::ALL.map(|kind| format!("experiment={}", kind.name())));
    all
}

/// The app's own tests compare the actions and marks with their texts.
#[test]
fn every_address_exists_and_none_is_left_out() {
    let corpus: Value =
        serde_json::from_str(include_str!(concat!(env!("OUT_DIR"), "/search-en.json"))).unwrap();
    let mut unseen = fragments();
    for entry in corpus["entries"].as_array().unwrap() {
        let address = entry["address"].as_str().unwrap();
        let (page, fragment) = address.split_once('#').unwrap_or((address, ""));
        if let Some(name) = page.strip_prefix("manual/") {
            let file = name
                .replace("index.html", "README.html")
                .replace(".html", ".md");
            let markdown =
                std::fs::read_to_string(format!("{}/../docs/{file}", env!("CARGO_MANIFEST_DIR")))
                    .unwrap();
            let headings = glassraft_manual::headings(&markdown);
            assert!(
                fragment.is_empty() || headings.iter().any(|it| it.anchor == fragment),
                "{address}"
            );
        } else if entry["kind"] != "action" && entry["kind"] != "mark" {
            assert!(unseen.remove(fragment), "{address}");
        }
    }
    assert!(unseen.is_empty(), "{unseen:?}");
}
