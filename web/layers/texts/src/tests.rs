//! Every text in every language.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;
use std::rc::Rc;
use std::sync::LazyLock;
use std::{env, fs};

use fluent_bundle::FluentValue;
use glassraft_base::{MAX_NODES, Wording};
use glassraft_languages::{ENGLISH, Language, po_section};
use glassraft_lessons::lecture::{Lecture, Part, built_in_lectures};
use glassraft_lessons::lesson::{Lesson, Text, Translation};
use glassraft_lessons::task::Task;
use glassraft_model::{Item, Topic, built_in_source};
use regex::Regex;

use crate::Voice;

use super::bundle::Bundle;
use super::{
    MESSAGES, add_language, duration, elections, header, lessons, numbers, phrase, set_language,
    told,
};

/// All languages, read once for all tests.
static LANGUAGES: LazyLock<Vec<Language>> =
    LazyLock::new(|| glassraft_languages::all().unwrap_or_else(|error| panic!("{error:#}")));

thread_local! {
    /// The lessons and tasks with their English texts, parsed once for all languages. Threads cannot share a text.
    static ITEMS: Rc<[(Item, Vec<Text>)]> = {
        let topics = Topic::PATH.into_iter().chain(Topic::ASIDE);
        let items = topics.flat_map(Topic::items);
        items.map(|item| (item, texts_of(item))).collect()
    };
}

fn languages() -> Vec<Language> {
    LANGUAGES.clone()
}

fn language(tag: &str) -> Language {
    let found = LANGUAGES.iter().find(|language| language.tag == tag);
    found.expect("the page has it").clone()
}

/// The English texts of a lesson on all its systems, or of a task.
fn texts_of(item: Item) -> Vec<Text> {
    match item {
        Item::Task(task) => Task::parse(task.source).unwrap().texts(),
        Item::Lesson(lesson) => {
            let on = |system: &_| Lesson::parse_on(lesson.source, Some(*system)).unwrap();
            let first = Lesson::parse(lesson.source).unwrap();
            let all = first.systems().iter().map(on);
            all.flat_map(|parsed| parsed.texts()).collect()
        }
    }
}

/// The path of each lesson, task and lecture, its English texts, and their translation into the current language.
fn translated_files() -> Vec<(String, Vec<Text>, Translation)> {
    let lectures = built_in_lectures().map(|lecture| {
        let parsed = Lecture::parse(lecture.source).unwrap();
        let texts = parsed.parts().iter().flat_map(Part::texts).collect();
        (
            lessons::lecture_path(lecture),
            texts,
            lessons::lecture_translation(Some(lecture)),
        )
    });
    let file = |(item, texts): &(Item, Vec<Text>)| {
        (
            item.path_in_docs(),
            texts.clone(),
            lessons::translation_at(Some(&item.path_in_docs())),
        )
    };
    ITEMS.with(|items| items.iter().map(file).chain(lectures).collect())
}

/// The first group of each match.
fn found(pattern: &Regex, text: &str) -> BTreeSet<String> {
    let all = pattern.captures_iter(text);
    all.map(|groups| groups[1].to_owned()).collect()
}

/// The templates of all wordings in a folder of sources.
fn templates(folder: &Path, pattern: &Regex) -> BTreeSet<String> {
    let paths = glassraft_sources::entries(folder).unwrap().into_iter();
    let in_path = |path: std::path::PathBuf| {
        if path.is_dir() {
            templates(&path, pattern)
        } else {
            found(pattern, &fs::read_to_string(path).unwrap_or_default())
        }
    };
    paths.flat_map(in_path).collect()
}

/// The English texts for which a language has no current translation, each after the file and the lesson that should
/// have it. A file or a lesson that the language lacks altogether stands for all its texts.
fn stale(language: &Language, of_core: &BTreeSet<String>) -> BTreeSet<String> {
    let tag = &language.tag;
    let mut all = BTreeSet::new();
    let mut add = |place: String, exists: bool, text: &str| {
        all.insert(if exists {
            format!("{place}: {text}")
        } else {
            place
        });
    };
    set_language(add_language(language.clone()));
    let mut files = BTreeMap::new();
    for (file, id, _) in MESSAGES {
        let own = files
            .entry(file)
            .or_insert_with(|| language.plain_messages(file));
        if !own.contains_key(*id) {
            let exists = language.messages.contains_key(*file);
            add(format!("{tag}/{file}.ftl"), exists, id);
        }
    }
    for (path, texts, translation) in translated_files() {
        let exists = language.po_files.contains_key(&path);
        for text in texts.iter().filter(|text| !translation.has(text)) {
            add(po_section(tag, &path), exists, &text.to_string());
        }
    }
    let core = language.po_files.get("core");
    for template in of_core {
        if core.is_none_or(|own| !own.contains_key(template)) {
            add(po_section(tag, "core"), core.is_some(), template);
        }
    }
    all
}

#[test]
fn a_stale_text_is_named_with_its_file_and_its_lesson() {
    let mut german = language("de");
    german.po_files.remove("scenes/an-election");
    let crown = german.po_files.get_mut("tasks/a-crown-for-n5").unwrap();
    crown.remove("n5 leads");
    let listed = stale(&german, &["a new wording".to_owned()].into());
    for line in [
        "de/core.po: a new wording",
        "de/scenes.po: an-election",
        "de/tasks.po: a-crown-for-n5: n5 leads",
    ] {
        assert!(listed.contains(line), "{line}: {listed:#?}");
    }
}

/// A misspelt `msgctxt`, or that of a deleted lesson, would leave translations that are downloaded but never shown.
#[test]
fn each_context_names_a_document() {
    for language in &*LANGUAGES {
        for path in language.po_files.keys().filter(|path| *path != "core") {
            assert!(
                glassraft_languages::lesson_on_disk(path).is_some(),
                "{}: there is no docs/{path}.md",
                po_section(&language.tag, path)
            );
        }
    }
}

/// Who changes an English text renews its translations, or lists them for others: `GLASSRAFT_ACCEPT=1`.
#[test]
fn each_stale_text_is_listed() {
    let sources = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../../core");
    let of_core = templates(&sources, &Regex::new(r#"wording!\(\s*"([^"]*)""#).unwrap());
    assert!(of_core.contains("there is no leader"), "{of_core:?}");
    let translated = languages()
        .into_iter()
        .filter(|language| language.tag != ENGLISH);
    let all = BTreeSet::from_iter(translated.flat_map(|language| stale(&language, &of_core)));
    let list = glassraft_languages::folder().join("stale.txt");
    let text = fs::read_to_string(&list).unwrap();
    let (head, listed): (Vec<_>, Vec<_>) = text.lines().partition(|line| line.starts_with('#'));
    if env::var_os("GLASSRAFT_ACCEPT").is_some() {
        let lines = head.into_iter().chain(all.iter().map(String::as_str));
        return fs::write(list, String::from_iter(lines.flat_map(|line| [line, "\n"]))).unwrap();
    }
    let known = BTreeSet::from_iter(listed.into_iter().map(str::to_owned));
    let new = &all - &known;
    let renewed = &known - &all;
    assert!(
        new.is_empty(),
        "these texts are stale, and appear in English. Renew them in web/texts/, or add them to stale.txt there: {new:#?}"
    );
    assert!(
        renewed.is_empty(),
        "these are not stale: delete them from web/texts/stale.txt: {renewed:#?}"
    );
}

#[test]
fn the_page_restores_the_english_texts_that_a_download_leaves_out() {
    for whole in languages()
        .into_iter()
        .filter(|language| language.tag != ENGLISH)
    {
        let short = whole
            .clone()
            .with_places(glassraft_languages::lesson_on_disk);
        let mut keys = short.po_files["scenes/an-election"].keys();
        assert!(keys.all(|key| key.starts_with('@')), "{}", whole.tag);
        assert!(
            short.without_places(built_in_source) == whole,
            "{}",
            whole.tag
        );
    }
}

#[test]
fn a_downloaded_language_translates_every_template_of_the_core() {
    let whole = language("de");
    let short = whole.clone().with_digests();
    assert_eq!(short.po_files["core"].len(), whole.po_files["core"].len());
    set_language(add_language(short));
    let template = "there is no leader";
    let told = super::told(&glassraft_base::Wording::Template(template, Vec::new()));
    assert_eq!(told, whole.po_files["core"][template]);
}

/// A message with a mistake, such as an argument that does not exist, would appear in English.
#[test]
fn no_message_has_a_mistake() {
    let variant = Regex::new(r"(?m)^\s*\*?\[([a-z][a-z-]*)\]").unwrap();
    let mut mistakes = BTreeSet::new();
    for language in languages() {
        let source = |file| language.messages.get(file).map_or("", String::as_str);
        let mut files = BTreeMap::new();
        for (file, id, arguments) in MESSAGES {
            let (bundle, variants, own) = files.entry(file).or_insert_with(|| {
                let read = Bundle::new(&language.tag, source("shared"), source(file));
                (
                    read,
                    found(&variant, source(file)),
                    language.plain_messages(file),
                )
            });
            let numbers = [0_u64, 1, 2].map(FluentValue::from);
            let names = variants.iter().map(|name| FluentValue::from(name.as_str()));
            if own.contains_key(*id) {
                for value in names.chain(numbers) {
                    let given = arguments.iter().map(|name| (*name, value.clone()));
                    let mistake = bundle.format(id, &given.collect()).err();
                    mistakes.extend(
                        mistake.map(|error| format!("{}/{file}.ftl: {id}: {error}", language.tag)),
                    );
                }
            }
        }
    }
    assert!(mistakes.is_empty(), "{mistakes:#?}");
}

/// A translation that drops a fact or changes a command says something else. So does one with another verdict.
#[test]
fn a_translation_has_the_facts_and_the_code_of_its_text() {
    let kept = Regex::new(r"(\{[a-z0-9-]+\}|`[^`]*`|[✓✕]|\]\([a-z-]+\))").unwrap();
    let english = language(ENGLISH);
    let mut mistakes = Vec::new();
    for language in languages() {
        let mut compare = |place: &str, original: &str, own: &str, may_add: bool| {
            let wanted = found(&kept, original);
            let given = found(&kept, own);
            if !wanted.is_subset(&given) || (!may_add && wanted != given) {
                mistakes.push(format!("{place}: {own}"));
            }
        };
        for (path, texts) in &language.po_files {
            for (original, own) in texts {
                compare(&po_section(&language.tag, path), original, own, false);
            }
        }
        for file in language.messages.keys() {
            let originals = english.plain_messages(file);
            for (id, own) in language.plain_messages(file) {
                let place = format!("{}/{file}.ftl: {id}", language.tag);
                compare(&place, &originals[&id], &own, file != "phone");
            }
        }
    }
    assert!(mistakes.is_empty(), "{mistakes:#?}");
}

/// In Markdown, a `*` between a comma and a Chinese character ends no emphasis.
#[test]
fn no_text_of_a_lesson_shows_its_marks() {
    for language in languages() {
        let tag = add_language(language);
        set_language(tag);
        for (path, texts, translation) in translated_files() {
            let place = po_section(tag, &path);
            for mut text in texts {
                translation.apply(&mut text);
                assert!(!text.to_string().contains(['*', '`']), "{place}: {text}");
            }
        }
    }
}

#[test]
fn a_message_that_a_language_lacks_is_english_with_its_plurals() {
    let mut japanese = language("ja");
    japanese.messages.remove("header");
    japanese.messages.remove("library/elections");
    set_language(add_language(japanese));
    assert_eq!(
        phrase!(header::Run, system = "etcd", nodes = 1_u8).text(),
        "etcd, 1 node"
    );
    let vote = |voice: Voice| phrase!(elections::GotVote, voice, node = "n1", voter = "n2").text();
    assert_eq!(vote(Voice::Library), "n1 counts n2's raised hand.");
    assert!(vote(Voice::Technical).ends_with('。'));
}

#[test]
fn arguments_reach_their_places_by_name_in_any_order() {
    let voice = Voice::Technical;
    let node = "n1";
    let voter = "n2";
    for phrase in [
        phrase!(elections::GotVote, voice, node, voter),
        phrase!(elections::GotVote, voter, node = "n1", voice),
    ] {
        assert_eq!(phrase.text(), "n1 receives n2's vote.");
    }
}

#[test]
fn a_value_keeps_its_blanks_in_japanese() {
    set_language(add_language(language("ja")));
    let held = Wording::Template("{value} (expires)", vec![("value", "山田 太郎".into())]);
    let text = told(&held);
    assert!(
        text.contains("山田 太郎") && !text.contains("expires"),
        "{text}"
    );
}

#[test]
fn numbers_follow_the_language() {
    let written = |tag| {
        set_language(add_language(language(tag)));
        [numbers::seconds(1_234_500_000, 1), duration(1_500)].join(" | ")
    };
    assert_eq!(written("en"), "1\u{202f}234.5 | 1.5 ms");
    assert!(written("de").contains("234,5 | 1,5"));
    assert!(written("ja").starts_with("1,234.5 | 1.5"));
}

/// A number without a word would read “The 11 is on its way.”
#[test]
fn each_vote_of_a_cluster_has_an_ordinal() {
    for next in 1..=MAX_NODES {
        let text = phrase!(elections::UnderWay, next, missing = 1_u8).text();
        assert!(!text.contains(char::is_numeric), "{text}");
    }
}
