//! Whatever a step of a lesson or its question names is in the picture, at every size.

use std::collections::BTreeSet;

use glassraft_core::narration::Subject;
use glassraft_core::scene::{Picture, SceneSource, SpanStyle, Text, built_in_scenes};
use glassraft_core::trace::Frame;
use regex::Regex;
use scraper::{Html, Selector};

use crate::session::{SceneView, Store};
use crate::ui::stage::still::{self, SCREENS, SMALL_SCREENS};

use super::marks;

/// The texts that a student reads at the current pause.
fn texts(scene: &SceneView) -> Vec<&Text> {
    let pause = scene.pauses[scene.current];
    let step = &scene.played.steps[pause.step];
    let mut texts = Vec::new();
    if let Some(question) = &step.question {
        texts.push(&question.text);
        texts.extend(&question.answers);
        if pause.answered {
            texts.extend(&question.reveal.text);
            return texts;
        }
    }
    texts.push(&step.heading);
    texts.extend(&step.part.text);
    texts
}

/// Whether some log or catalog has a value.
fn exists(frame: &Frame, value: &str) -> bool {
    frame.nodes.iter().any(|node| {
        let mut keys = node
            .contents
            .iter()
            .flat_map(|contents| contents.keys(usize::MAX));
        let mut log = node.log.iter().map(Subject::of_entry);
        log.any(|subject| subject.value() == Some(value.as_bytes()))
            || node
                .keyspace
                .values()
                .any(|version| version.kv.value == value.as_bytes())
            || keys.any(|key| node.held(key.as_bytes()).as_deref() == Some(value.as_bytes()))
    })
}

/// The words that are drawn in the elements of a selector. Tooltips do not count.
fn words(html: &Html, selector: &str) -> BTreeSet<String> {
    let elements = Selector::parse(selector).expect("the selector is valid");
    let texts = html
        .select(&elements)
        .flat_map(|element| element.children());
    texts
        .filter_map(|node| Some(node.value().as_text()?.trim().to_owned()))
        .collect()
}

#[test]
fn each_pause_of_each_lesson_shows_what_its_text_names() {
    let numbered = Regex::new(r"(?i)\b(?:entry|index) (\d+)").expect("the expression is valid");
    let (mut wrong, mut checked) = (Vec::new(), 0);
    for lesson in built_in_scenes() {
        let store = Store::still_lesson(SceneSource::BuiltIn(lesson));
        let pauses = store
            .view()
            .throttled
            .scene
            .as_ref()
            .map_or(0, |scene| scene.pauses.len());
        for pause in 0..pauses {
            store.show_still_pause(pause);
            let view = store.view();
            let told = texts(view.throttled.scene.as_ref().expect("the lesson is open"));
            let spans = told.iter().flat_map(|text| &text.spans);
            let marked = spans
                .filter(|span| span.style != SpanStyle::Plain)
                .map(|span| &span.text);
            let values: BTreeSet<_> = marked.filter(|value| exists(&view.frame, value)).collect();
            let is_logs = view.picture == Picture::Logs;
            let whole = told
                .iter()
                .map(ToString::to_string)
                .collect::<Vec<_>>()
                .join("\n");
            let is_in_a_log = |index: &String| {
                let mut nodes = view.frame.nodes.iter();
                nodes.any(|node| index.parse().is_ok_and(|at| node.entry(at).is_some()))
            };
            let numbers = numbered
                .captures_iter(&whole)
                .map(|found| found[1].to_owned());
            let indexes: Vec<String> = numbers
                .filter(|index| is_logs && is_in_a_log(index))
                .collect();
            if values.is_empty() && !is_logs {
                continue;
            }
            for (place, screen) in SCREENS.into_iter().chain(SMALL_SCREENS).enumerate() {
                let at = format!("{}, pause {}, {}", lesson.name, pause + 1, screen.name);
                let drawn = still::html(&store, screen);
                let html = Html::parse_fragment(&drawn);
                let (shown, headings) = (
                    words(&html, "svg text, svg tspan"),
                    words(&html, ".index text"),
                );
                let lacking = values
                    .iter()
                    .copied()
                    .filter(|value| !shown.contains(*value));
                let folded = indexes.iter().filter(|index| !headings.contains(*index));
                wrong.extend(
                    lacking
                        .chain(folded)
                        .map(|name| format!("{at}: {name} is not in the picture")),
                );
                checked += values.len();
                // Names change what is folded, so the picture is held to the nodes once more, on one screen after
                // the other.
                let is_its_turn =
                    place == (pause + lesson.name.len()) % (SCREENS.len() + SMALL_SCREENS.len());
                if is_its_turn && view.picture != Picture::Sequence {
                    let errors = store.query(|session| marks::check(&drawn, &view, session.run()));
                    wrong.extend(errors.into_iter().map(|error| format!("{at}: {error}")));
                }
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    assert!(checked > 500, "only {checked} names were checked");
}
