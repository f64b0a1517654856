//! Lessons in other languages, and links with a language.

use glassraft_lessons::lesson::{
    Lesson, LessonPlayer, PlayedLesson, Translation, built_in_lessons,
};
use glassraft_share::{link, read_session};

const LESSON: &str = "---
title: A crash
nodes: 3
---

## The others

{followers} follow *{leader}*.

Nobody has translated this.

```console
until leader and quiet
expect leader {leader}
```
";

fn play(source: &str) -> PlayedLesson {
    let mut player = LessonPlayer::new(Lesson::parse(source).unwrap()).unwrap();
    while !player.advance(|| false).unwrap() {}
    player.into_played().1
}

#[test]
fn a_played_lesson_is_translated_with_its_facts_and_back() {
    let mut lesson = play(LESSON);
    let texts = |played: &PlayedLesson| {
        let all = [&played.title]
            .into_iter()
            .chain(&played.steps[0].part.text);
        all.map(ToString::to_string).collect::<Vec<_>>()
    };
    let english = texts(&lesson);
    let (followers, leader) = english[1].split_once(" follow ").unwrap();
    let german = [
        ("A crash", "Ein Absturz"),
        (
            "{followers} follow *{leader}*.",
            "*{leader}* führt {followers}.",
        ),
        ("Nobody had translated this.", "Das ist veraltet."),
    ];
    lesson.translate(&Translation::new(german, |words| words.join(" und ")));
    let led = format!(
        "{} führt {}.",
        &leader[..2],
        followers.replace("and", "und")
    );
    assert_eq!(
        texts(&lesson),
        ["Ein Absturz", &led, "Nobody has translated this."]
    );
    assert_eq!(lesson.title.original(), "A crash");
    lesson.translate(&Translation::new([], |words| words.join(" and ")));
    assert_eq!(texts(&lesson), english);
}

/// The test for stale translations knows only the texts that a lesson lists.
#[test]
fn a_lesson_lists_each_text_that_is_translated() {
    let source = built_in_lessons()
        .find(|it| it.name == "the-leader-dies")
        .unwrap()
        .source;
    let listed = Lesson::parse(source).unwrap().texts();
    let is_text = |line: &&str| !line.is_empty() && *line != "---";
    let outside = source.split("```").step_by(2).flat_map(str::lines);
    // `minutes`, `paper`, `nodes`, `seed` and `audience` are no texts.
    assert_eq!(listed.len(), outside.filter(is_text).count() - 5);
}

#[test]
fn a_link_opens_the_same_run_with_any_language() {
    let plain = read_session("https://example.org/#nodes=3&seed=7").unwrap();
    for fragment in [
        "lang=de&nodes=3&seed=7",
        "nodes=3&amp;lang=pt-BR&amp;seed=7",
        "nodes=3&seed=7&view=embed&lang=ja.",
    ] {
        let address = format!("https://example.org/#{fragment}");
        assert_eq!(read_session(&address).unwrap(), plain, "{address}");
    }
    assert_eq!(
        link::with_language_of("seed=8", "#lang=de&seed=7"),
        "seed=8&lang=de"
    );
    assert_eq!(link::with_language_of("", "#lang=de"), "lang=de");
    assert_eq!(link::with_language_of("seed=8", "#seed=7"), "seed=8");
}
