//! Whatever a step of a lesson, its question or a task names is in the picture at every size, and so are the newest entry
//! and the start of every conflict.

use std::collections::BTreeSet;
use std::mem::discriminant;
use std::sync::LazyLock;

use glassraft_explanation::narration::Subject;
use glassraft_lessons::lesson::{LessonSource, SpanStyle, Text, ViewKind, built_in_lessons};
use glassraft_lessons::task::{TaskSource, built_in_tasks};
use glassraft_run::Frame;
use glassraft_world::{EventId, EventKind};
use regex::Regex;
use scraper::{ElementRef, Html, Selector};

use crate::session::{LessonView, Store};
use crate::ui::cluster::views::static_html::{self, SCREENS, SMALL_SCREENS};

use super::marks;

/// The texts that a student reads at the current pause.
fn texts(lesson: &LessonView) -> Vec<&Text> {
    let pause = lesson.pauses[lesson.current];
    let step = &lesson.played.steps[pause.step];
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

/// Whether a client has asked for a write of this value. The Sequence view shows the past, too.
fn was_requested(store: &Store, events: u64, value: &str) -> bool {
    store.query(|session| {
        let past = session.run().trace().since(EventId(0));
        past.take_while(|(id, _)| id.0 < events).any(|(_, event)| {
            matches!(&event.kind, EventKind::Requested { request, .. }
                if Subject::of_request(request).value() == Some(value.as_bytes()))
        })
    })
}

/// Something that a picture has to show.
#[derive(Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Name {
    Value(String),
    Key(String),
    Node(String),
    Term(u64),
    Index(u64),
    /// A selector for a mark or a field of the Logs view.
    Variable(&'static str),
}

fn regex(expression: &str) -> Regex {
    Regex::new(expression).expect("the expression is valid")
}

static NUMBERED: LazyLock<Regex> = LazyLock::new(|| {
    regex(r"(?i)\b(?:entry|entries|index|indexes) (\d+(?:(?:, | and | to |–)\d+)*)")
});
static RANGE: LazyLock<Regex> = LazyLock::new(|| regex(r"(\d+)(?:(?: to |–)(\d+))?"));
static TERM: LazyLock<Regex> = LazyLock::new(|| regex(r"(?i)\bterm (\d+)"));
static NODE: LazyLock<Regex> = LazyLock::new(|| regex(r"\bn\d+\b"));
static KEY: LazyLock<Regex> = LazyLock::new(|| regex(r"\B/[\w/-]+"));

/// What some texts name, as far as it exists at the shown moment.
fn names(store: &Store, told: &[&Text]) -> BTreeSet<Name> {
    let view = store.view();
    let frame = &view.frame;
    let picture = view.picture;
    let nodes = || frame.nodes.iter();
    let whole: String = told.iter().map(|text| format!("{text}\n")).collect();
    let number = |digits: &str| digits.parse::<u64>().expect("it is a number");
    let mut names = BTreeSet::new();
    for span in told.iter().flat_map(|text| &text.spans) {
        let value = &span.text;
        let is_past = || picture == ViewKind::Sequence && was_requested(store, frame.events, value);
        if span.style != SpanStyle::Plain && (exists(frame, value) || is_past()) {
            names.insert(Name::Value(value.clone()));
        }
    }
    let keys = KEY.find_iter(&whole).map(|found| found.as_str());
    let held = keys.filter(|key| nodes().any(|node| node.held(key.as_bytes()).is_some()));
    names.extend(held.map(|key| Name::Key(key.to_owned())));
    let called = NODE
        .find_iter(&whole)
        .map(|found| found.as_str().to_owned());
    let members = called.filter(|name| nodes().any(|node| node.node.to_string() == *name));
    names.extend(members.map(Name::Node));
    let is_shown_term = |term: &u64| {
        let mut entries = nodes().flat_map(|node| node.log.iter());
        nodes().any(|node| node.role().is_some() && node.term == *term)
            || picture == ViewKind::Logs && entries.any(|entry| entry.term() == *term)
    };
    let terms = TERM.captures_iter(&whole).map(|found| number(&found[1]));
    names.extend(terms.filter(is_shown_term).map(Name::Term));
    for list in NUMBERED.captures_iter(&whole) {
        for range in RANGE.captures_iter(&list[1]) {
            let last = range.get(2).map_or(&range[1], |end| end.as_str());
            let indexes = number(&range[1])..=number(last);
            let kept = indexes.filter(|index| nodes().any(|node| node.entry(*index).is_some()));
            names.extend(kept.map(Name::Index));
        }
    }
    let has_leader = frame.leader().is_some();
    let variables = [
        ("nextIndex", "[data-mark=nextIndex]", has_leader),
        ("matchIndex", "[data-mark=matchIndex]", has_leader),
        ("commitIndex", "[data-field=commitIndex]", true),
        ("commit index", "[data-field=commitIndex]", true),
        ("lastApplied", "[data-field=lastApplied]", true),
        ("currentTerm", "[data-field=currentTerm]", true),
        ("votedFor", "[data-field=votedFor]", true),
    ];
    for (said, selector, is_defined) in variables {
        if picture == ViewKind::Logs && is_defined && whole.contains(said) {
            names.insert(Name::Variable(selector));
        }
    }
    names
}

fn selector(text: &str) -> Selector {
    Selector::parse(text).expect("the selector is valid")
}

/// Whether these words are drawn in an element of a selector. Tooltips do not count.
fn has_words(html: &Html, elements: &str, wanted: &str) -> bool {
    let spaced = format!(" {wanted} ");
    html.select(&selector(elements))
        .flat_map(|element| element.children())
        .filter_map(|node| node.value().as_text())
        .any(|text| format!(" {} ", text.replace('←', " ")).contains(&spaced))
}

fn shows(html: &Html, name: &Name) -> bool {
    const TERMS: &str = ".term-chip text, .cell .number, .cell .term, [data-field=currentTerm]";
    match name {
        Name::Value(value) => {
            // A catalog can break a value into lines.
            has_words(html, "svg text, svg tspan", value)
                || marks::element::texts(html.root_element(), ".turns").contains(value)
        }
        Name::Key(key) => {
            // A key can be broken into lines.
            let labels = selector(".key-name");
            let lines = selector("tspan");
            let joined = |label: ElementRef<'_>| {
                label
                    .select(&lines)
                    .flat_map(|line| line.text())
                    .collect::<String>()
            };
            has_words(html, "svg text", key)
                || html.select(&labels).any(|label| joined(label) == *key)
        }
        Name::Node(node) => has_words(html, "svg .name", node),
        Name::Term(term) => {
            has_words(html, TERMS, &term.to_string())
                || has_words(html, ".chip .term, .of-term", &format!("t{term}"))
                || has_words(html, "svg text", &format!("term {term}"))
        }
        Name::Index(index) => has_words(html, ".index text", &index.to_string()),
        Name::Variable(elements) => html.select(&selector(elements)).next().is_some(),
    }
}

/// What is wrong with the shown moment on any screen. `turn` chooses the one on which every mark is checked.
fn mistakes(store: &Store, names: &BTreeSet<Name>, moment: &str, turn: usize) -> Vec<String> {
    let view = store.view();
    let mut wrong = Vec::new();
    for (place, screen) in SCREENS.into_iter().chain(SMALL_SCREENS).enumerate() {
        let drawn = static_html::html(store, screen);
        let html = Html::parse_fragment(&drawn);
        let lacking = names.iter().filter(|name| !shows(&html, name));
        let mut errors: Vec<_> = lacking
            .map(|name| format!("{name:?} is not in the picture"))
            .collect();
        if view.picture == ViewKind::Logs
            && screen.is_projected()
            && !shows(&html, &Name::Variable("[data-field=commitIndex]"))
        {
            errors.push("commitIndex is not on the projector".to_owned());
        }
        if view.picture == ViewKind::Cluster && drawn.contains("data-index") {
            // One node's view has only that node's log.
            let mut frame = view.frame.clone();
            frame
                .nodes
                .retain(|node| view.seen_by().is_none_or(|own| own == node.node));
            let mut folded = marks::rows::never_folded(&frame);
            folded.retain(|index| !shows(&html, &Name::Index(*index)));
            errors.extend((!folded.is_empty()).then(|| format!("{folded:?} are folded")));
        }
        // Names change what is folded, so the picture is held to the nodes once more.
        if place == turn % (SCREENS.len() + SMALL_SCREENS.len())
            && view.picture != ViewKind::Sequence
        {
            errors.extend(store.query(|session| marks::check(&drawn, &view, session.run())));
        }
        wrong.extend(
            errors
                .iter()
                .map(|error| format!("{moment}, {}: {error}", screen.name)),
        );
    }
    wrong
}

#[test]
fn each_pause_of_each_lesson_shows_what_its_text_names() {
    let mut wrong = Vec::new();
    let mut kinds = Vec::new();
    for lesson in built_in_lessons() {
        let store = Store::still_lesson(LessonSource::BuiltIn(lesson));
        let shown = store.view().throttled.lesson.clone().expect("it is open");
        for pause in 0..shown.pauses.len() {
            store.show_still_pause(pause);
            let view = store.view();
            let named = names(
                &store,
                &texts(view.throttled.lesson.as_ref().expect("it is open")),
            );
            let moment = format!("{}, pause {}", lesson.name, pause + 1);
            wrong.extend(mistakes(&store, &named, &moment, pause + lesson.name.len()));
            kinds.extend(named.iter().map(discriminant));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    let samples = [
        Name::Value(String::new()),
        Name::Key(String::new()),
        Name::Node(String::new()),
        Name::Term(0),
        Name::Index(0),
        Name::Variable(""),
    ];
    for sample in samples {
        assert!(
            kinds.contains(&discriminant(&sample)),
            "nothing like {sample:?} was checked"
        );
    }
}

#[test]
fn each_task_opens_with_what_its_text_names() {
    let mut wrong = Vec::new();
    for (turn, task) in built_in_tasks().enumerate() {
        let store = Store::still_task(TaskSource::BuiltIn(task));
        let view = store.view();
        let prepared = &view.throttled.task.as_ref().expect("it is open").prepared;
        let told: Vec<_> = prepared.intro.iter().chain(&prepared.goals).collect();
        wrong.extend(mistakes(&store, &names(&store, &told), task.name, turn));
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

/// Empty catalogs are drawn only on request, which a lesson without `focus` lines makes by mentioning them.
#[test]
fn wording_changes_the_picture_only_in_a_lesson_that_declares_nothing() {
    let drawn = |text: &str, line: &str| {
        let source = format!(
            "---\ntitle: Empty\n---\n\n## Empty\n\n{text}\n\n```console\n{line}\nuntil leader and quiet\nexpect leader\n```\n"
        );
        static_html::html(&Store::still_lesson(LessonSource::Text(source)), SCREENS[0])
    };
    let mention = "Each catalog is empty.";
    let silence = "Nothing is stored.";
    let with = drawn(mention, "");
    let without = drawn(silence, "");
    assert_ne!(with, without);
    assert_eq!(drawn(silence, "focus catalogs"), with);
    assert_eq!(drawn(mention, "focus nothing"), without);
}
