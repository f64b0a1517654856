//! The search on the real texts.

use std::collections::BTreeMap;
use std::fs;
use std::sync::{LazyLock, OnceLock};

use glassraft_search::{Corpus, Hit, Index, Kind, MAX_RESULTS};

static LANGUAGES: LazyLock<BTreeMap<String, (String, OnceLock<Index>)>> = LazyLock::new(|| {
    let files = glassraft_corpus::files().unwrap().into_iter();
    files
        .map(|(tag, json)| (tag, (json, OnceLock::new())))
        .collect()
});

fn search(tag: &str, query: &str) -> Vec<Hit> {
    let (json, index) = &LANGUAGES[tag];
    let build = || Index::from_json(&LANGUAGES["en"].0, (tag != "en").then_some(json)).unwrap();
    index.get_or_init(build).search(query)
}

fn corpus(tag: &str) -> Corpus {
    serde_json::from_str(&LANGUAGES[tag].0).unwrap()
}

fn read(path: &str) -> String {
    fs::read_to_string(format!("{}/{path}", env!("CARGO_MANIFEST_DIR"))).unwrap()
}

/// What a line of `asked.txt` finds instead, if it does not find what it should.
fn miss(line: &str) -> Option<String> {
    let (asked, wanted) = line.split_once(" => ").expect(line);
    let tagged = asked
        .split_once(": ")
        .filter(|(tag, _)| LANGUAGES.contains_key(*tag));
    let (tag, query) = tagged.unwrap_or(("en", asked));
    let first: Vec<_> = search(tag, query)
        .into_iter()
        .take(3)
        .map(|hit| hit.address)
        .collect();
    let is_wanted = |address: &String| {
        let mut rests = wanted
            .split(' ')
            .filter_map(|start| address.strip_prefix(start));
        rests.any(|rest| rest.is_empty() || rest.starts_with(['&', '#']))
    };
    let is_right = first.iter().any(is_wanted) || first.is_empty() && wanted == "nothing";
    (!is_right).then(|| format!("  {asked} => {}\n", first.join(" ")))
}

/// Each group of questions has its share of answers among the first three results. `--nocapture` lists the misses.
#[test]
fn questions_find_their_answers() {
    let mut failed = Vec::new();
    let file = read("tests/asked.txt");
    for group in file.split("\n## ").skip(1) {
        let lines: Vec<_> = group
            .lines()
            .filter(|line| !line.is_empty() && !line.starts_with('#'))
            .collect();
        let (heading, questions) = lines.split_first().unwrap();
        let percent: usize = heading.split_once(" %").unwrap().0.parse().unwrap();
        let misses: Vec<_> = questions.iter().filter_map(|line| miss(line)).collect();
        let right = questions.len() - misses.len();
        println!(
            "{heading}: {right} of {}\n{}",
            questions.len(),
            misses.concat()
        );
        if right * 100 < percent * questions.len() {
            failed.push(*heading);
        }
    }
    assert!(failed.is_empty(), "{failed:?}");
}

#[test]
fn the_section_that_declares_a_question_comes_before_those_that_mention_its_words() {
    for query in [
        "what is a cluster",
        "what is a key",
        "what is gRPC",
        "Can I send my request to any node?",
    ] {
        let first = &search("en", query)[0].address;
        assert!(
            first.starts_with("manual/etcd-basics.html"),
            "{query}: {first}"
        );
    }
}

#[test]
fn a_complaint_finds_its_remedy_before_the_opposite() {
    for (query, action) in [
        ("it goes too fast", "slower"),
        ("ugh this is way too quick", "slower"),
        ("the animation is too fast", "slower"),
        ("too slow", "faster"),
        ("the animation is too slow", "faster"),
        ("too bright", "dark-theme"),
        ("too dark", "light-theme"),
    ] {
        assert_eq!(
            search("en", query)[0].address,
            format!("#action={action}"),
            "{query}"
        );
    }
}

#[test]
fn a_mark_is_found_by_its_looks_and_shows_its_meaning() {
    let first = &search("en", "#2")[0];
    assert_eq!(first.address, "#mark=source");
    assert!(
        first.line.contains("the entry that wrote the value"),
        "{first:?}"
    );
}

#[test]
fn a_term_and_its_mark_take_only_one_of_the_first_places() {
    let hits = search("en", "heartbeat");
    let definitions = hits[..3].iter().filter(|hit| hit.title == "Heartbeat");
    assert_eq!(definitions.count(), 1, "{hits:?}");
}

#[test]
fn a_loose_result_says_so() {
    let is_partial = |query| search("en", query)[0].is_partial;
    assert!(!is_partial("why are election timeouts random?"));
    assert!(!is_partial("what happens when the master crashs?"));
    assert!(is_partial("using copy-on-write to create snapshots"));
}

#[test]
fn a_title_finds_its_entry() {
    let entries = corpus("en").entries.into_iter();
    let named = entries.filter(|entry| entry.kind != Kind::Manual && !entry.names.is_empty());
    let lost: Vec<_> = named
        .map(|entry| entry.title)
        .filter(|title| search("en", title).iter().all(|hit| hit.title != *title))
        .collect();
    assert!(lost.is_empty(), "{lost:?}");
}

#[test]
fn a_task_is_known_only_by_what_precedes_its_goals() {
    for entry in corpus("en").entries {
        if let Some(name) = entry.address.strip_prefix("#task=") {
            let file = read(&format!("../../docs/tasks/{name}.md")).replace(['*', '`'], "");
            let statement =
                Vec::from_iter(file.split("\n## ").next().unwrap().split_whitespace()).join(" ");
            for text in [
                entry.names,
                entry.questions,
                entry.paragraphs,
                vec![entry.line],
            ]
            .concat()
            {
                assert!(
                    text.split('…').all(|part| statement.contains(part)),
                    "{name}: {text}"
                );
            }
        }
    }
}

#[test]
fn every_entry_has_a_title_and_a_line_without_gaps() {
    for entry in LANGUAGES.keys().flat_map(|tag| corpus(tag).entries) {
        assert!(
            !entry.title.is_empty() && !entry.line.is_empty(),
            "{entry:?}"
        );
        assert!(
            entry.kind == Kind::Manual || !entry.line.contains('{'),
            "{entry:?}"
        );
    }
}

#[test]
fn an_english_question_finds_a_lesson_in_the_chosen_language() {
    let hits = search("de", "What is a fencing token?");
    assert!(
        hits.iter()
            .any(|hit| hit.title == "Ein Fencing-Token" && hit.language == "de"),
        "{hits:?}"
    );
}

#[test]
fn the_examples_that_the_app_offers_find_something() {
    for language in glassraft_languages::all().unwrap() {
        for (id, text) in language.plain_messages("search") {
            assert!(
                !id.starts_with("example-") || !search(&language.tag, &text).is_empty(),
                "{text}"
            );
        }
    }
}

#[test]
fn any_text_can_be_searched_for() {
    for query in ["", " ", "?", "\0", "👩‍🏫", "\u{301}"] {
        assert_eq!(search("de", query), [], "{query}");
    }
    for piece in ["ー", "İß", "leader ", "选", "ﷺ", "é", "a1 "] {
        for count in [1, 10_000] {
            assert!(search("de", &piece.repeat(count)).len() <= MAX_RESULTS);
        }
    }
}
