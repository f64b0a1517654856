//! The course's first chapter asks for no knowledge that it has not given, and every lesson's captions keep to its point.

use glassraft_lessons::lesson::{LessonSource, SpanStyle, Text, ViewKind, built_in_lessons};
use regex::Regex;
use scraper::Html;

use crate::model::{Item, Topic, parsed};
use crate::session::{LessonView, Store};
use crate::ui::cluster::views::static_html::{self, SCREENS};

use super::marks::element::texts;

/// The terms of Raft and etcd in the glossary, each as a pattern for its forms.
fn glossary() -> Vec<Regex> {
    let section = include_str!("../../docs/glossary.md")
        .split("\n## ")
        .nth(1)
        .unwrap();
    let headwords = section
        .lines()
        .filter_map(|line| Some(line.strip_prefix("- **")?.split_once(":**")?.0));
    let terms = headwords.flat_map(|names| names.split(", "));
    let pattern = |term: &str| {
        let endings = [" entry", " read", "ted", "y", "e"];
        let stem = endings
            .iter()
            .find_map(|ending| term.strip_suffix(ending))
            .unwrap_or(term);
        Regex::new(&format!(
            r"(?i)\b{stem}(|s|y|ies|ied|ying|e|es|ed|ing|ted|ting|ements?)\b"
        ))
        .unwrap()
    };
    terms.map(pattern).collect()
}

fn lesson_view(store: &Store) -> LessonView {
    store.view().throttled.lesson.clone().unwrap()
}

/// The texts that the panel can show at the present pause.
fn panel_texts(lesson: &LessonView) -> Vec<&Text> {
    let pause = lesson.pauses[lesson.current];
    let step = &lesson.played.steps[pause.step];
    let mut shown = Vec::from_iter(
        lesson
            .played
            .intro
            .iter()
            .chain([&step.heading])
            .chain(&step.part.text),
    );
    if let Some(question) = &step.question {
        shown.extend([&question.text].into_iter().chain(&question.answers));
        if pause.answered {
            shown.extend(
                question
                    .reveal
                    .text
                    .iter()
                    .chain(question.reasons.iter().flatten()),
            );
        }
    }
    if lesson.current + 1 == lesson.pauses.len() {
        shown.extend(lesson.played.remember.iter());
    }
    shown
}

fn drawn(store: &Store, selector: &str) -> Vec<String> {
    texts(
        Html::parse_fragment(&static_html::html(store, SCREENS[0])).root_element(),
        selector,
    )
}

/// A lesson introduces a term by emphasising it, at the latest in the text of the pause at which the term first appears.
#[test]
fn the_first_chapter_uses_no_term_before_it_has_introduced_it() {
    let mut unknown = glossary();
    let mut early = Vec::new();
    let mut minutes = 0;
    assert!(unknown.len() > 50);
    let variable = Regex::new(
        "(?i)currentTerm|votedFor|(commit|next|match) ?index|lastApplied|prevLog|leaderCommit",
    )
    .unwrap();
    for item in Topic::Basics.items() {
        let Item::Lesson(lesson) = item else {
            panic!("the chapter has only lessons")
        };
        minutes += parsed(lesson).minutes();
        let store = Store::still_lesson(LessonSource::BuiltIn(lesson));
        for pause in 0..lesson_view(&store).pauses.len() {
            store.show_still_pause(pause);
            assert_eq!(store.view().picture, ViewKind::Cluster, "{}", lesson.name);
            let view = lesson_view(&store);
            let panel = panel_texts(&view);
            let emphasised = panel
                .iter()
                .flat_map(|text| &text.spans)
                .filter(|span| span.style == SpanStyle::Strong);
            unknown.retain(|term| !emphasised.clone().any(|span| term.is_match(&span.text)));
            for text in panel
                .iter()
                .map(ToString::to_string)
                .chain(drawn(&store, ".sentence, svg text"))
            {
                let used = unknown
                    .iter()
                    .chain([&variable])
                    .filter_map(|term| term.find(&text));
                early.extend(used.map(|word| {
                    format!(
                        "{}, pause {}: “{}” in “{text}”",
                        lesson.name,
                        pause + 1,
                        word.as_str()
                    )
                }));
            }
        }
    }
    assert!(early.is_empty(), "{}", early.join("\n"));
    assert!((20..=30).contains(&minutes), "{minutes}");
}

#[test]
fn the_caption_at_a_pause_is_a_part_of_what_the_step_says() {
    for lesson in built_in_lessons().filter(|lesson| parsed(lesson).systems().len() == 1) {
        let store = Store::still_lesson(LessonSource::BuiltIn(lesson));
        for pause in 0..lesson_view(&store).pauses.len() {
            store.show_still_pause(pause);
            if store.view().lesson_chart().is_none() {
                let caption = drawn(&store, ".sentence").concat();
                let view = lesson_view(&store);
                let is_said = panel_texts(&view)
                    .iter()
                    .any(|text| text.to_string().starts_with(&caption));
                assert!(
                    is_said && !caption.is_empty(),
                    "{}, pause {}: {caption}",
                    lesson.name,
                    pause + 1
                );
            }
        }
    }
}
