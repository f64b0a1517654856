//! Different keys have different labels in the catalogs, the logs and the captions of every system. An entry of a log shows
//! its whole key or none of it.

use std::collections::BTreeSet;
use std::hash::{BuildHasher, BuildHasherDefault, DefaultHasher};

use glassraft_base::NodeId;
use glassraft_console::BlockingConsole;
use glassraft_explanation::narration::{Caption, Subject};
use glassraft_lessons::lesson::ViewKind;
use glassraft_run::Run;
use glassraft_world::raft_log::{Command, Effect};
use glassraft_world::{Setup, SystemKind};
use scraper::{ElementRef, Html};

use crate::session::Store;
use crate::texts::Voice;
use crate::ui::cluster::entry_texts::{
    LONG_KEY_CHARS, SHORT_KEY_CHARS, command, keyed_value, value,
};
use crate::ui::cluster::views::static_html::{self, SCREENS};
use crate::words::{self, KnownKeys, keyed_writes};

use super::marks::element::{inside, texts};

/// Each system with its commands for writing and deleting.
const SYSTEMS: [(SystemKind, &str, &str); 5] = [
    (SystemKind::Etcd, "etcdctl put", "etcdctl del"),
    (SystemKind::Raft, "kv put", "kv del"),
    (SystemKind::Redis, "SET", "DEL"),
    (SystemKind::ZooKeeper, "create", "delete"),
    (SystemKind::Consul, "consul kv put", "consul kv delete"),
];

/// Groups of keys that differ only in one random part.
fn families(size: usize) -> Vec<BTreeSet<String>> {
    let long = "settings-".repeat(12);
    let surroundings = [
        ("", ""),
        ("orders/1798984800", ""),
        ("registry/", "/web"),
        (&long, ""),
        ("", &long),
        (&long, &long),
        ("書架", "/書架書架書架書架"),
    ];
    let family = |(start, end): (&str, &str)| {
        let random =
            |number| BuildHasherDefault::<DefaultHasher>::default().hash_one((start, end, number));
        (0..size)
            .map(|number| format!("/{start}{:06x}{end}", random(number) >> 40))
            .collect()
    };
    surroundings.map(family).into()
}

#[track_caller]
fn assert_distinct(labels: impl IntoIterator<Item = String>) {
    let mut seen = BTreeSet::new();
    for label in labels {
        assert!(seen.insert(label.clone()), "two keys are labelled {label}");
    }
}

fn caption(subject: Subject, voice: Voice) -> String {
    let node = NodeId::new(1).unwrap();
    let sentence = Caption::Applied {
        node,
        subject,
        hears: false,
    };
    keyed_writes::sentence(
        words::sentence(voice, SystemKind::Etcd, &sentence),
        &sentence,
    )
    .text()
}

#[test]
fn random_keys_have_different_labels_of_every_length_and_in_every_request() {
    let subjects: [fn(String) -> Subject; 6] = [
        |key| Subject::Put {
            key: key.into(),
            value: "dune".into(),
        },
        |key| Subject::Delete(key.into()),
        |key| Subject::Range(key.into()),
        |key| Subject::Txn(key.into()),
        |key| {
            Subject::Command(Command::new(
                Effect::Other,
                &["HSET", &key, "title", "dune"],
            ))
        },
        |key| Subject::Command(Command::new(Effect::Other, &["RENAME", "old", &key])),
    ];
    for keys in families(100) {
        for chars in 1..50 {
            assert_distinct(
                keys.iter()
                    .map(|key| words::key_label(key.as_bytes(), chars)),
            );
        }
        for subject in subjects {
            let all = || keys.iter().cloned().map(subject);
            assert_distinct(all().map(|it| words::panel::subject(&it)));
            assert_distinct(all().map(|it| caption(it, Voice::Technical)));
            assert_distinct(all().map(|it| caption(it, Voice::Library)));
        }
    }
}

#[test]
fn every_system_labels_similar_keys_differently() {
    for (system, write, delete) in SYSTEMS {
        for family in families(3) {
            let keys = Vec::from_iter(family.into_iter().map(|key| match system {
                // A znode needs its parent, and Consul's keys do not begin with a slash.
                SystemKind::ZooKeeper => format!("/{}", key.replace('/', "_")),
                SystemKind::Consul => key[1..].to_owned(),
                _ => key,
            }));
            let mut console = BlockingConsole::new(Setup::of_system(system), 7).unwrap();
            console.run_line("until leader within 60s; sleep 2");
            for key in &keys {
                console.run_line(&format!("{write} {key} dune"));
            }
            check_catalogs(console.run());
            for key in &keys {
                console.run_line(&format!("{delete} {key}"));
            }
            assert_eq!(console.first_failure(), None, "{system:?}");
            let nodes = console.run().frame().nodes.iter();
            let log = nodes
                .max_by_key(|node| node.last_index())
                .unwrap()
                .newest_entries();
            let entries = Vec::from_iter(
                log.filter(|entry| Subject::of_entry(entry).written_key().is_some()),
            );
            assert_eq!(entries.len(), 2 * keys.len(), "{system:?}");
            assert_distinct(entries.iter().map(|entry| command(entry)));
            assert_distinct(
                entries
                    .iter()
                    .map(|entry| caption(Subject::of_entry(entry), Voice::Technical)),
            );
            for chars in [SHORT_KEY_CHARS, LONG_KEY_CHARS] {
                for known in [KnownKeys::of(console.run().frame()), KnownKeys::default()] {
                    for entry in &entries {
                        let subject = Subject::of_entry(entry);
                        let key = String::from_utf8_lossy(subject.written_key().unwrap());
                        let label = keyed_value(entry, &known, chars, 12).to_string();
                        if key.len() <= chars && subject.value().is_some() {
                            assert_eq!(label, format!("{key}←dune"), "{system:?}");
                        } else if key.len() > chars {
                            assert_eq!(label, value(entry, &known, 12), "{system:?}");
                        }
                    }
                }
            }
        }
    }
}

fn check_catalogs(original: &Run) {
    let mut run = Run::replay(original.recording()).unwrap();
    let end = original.now() + 500_000;
    run.advance(end);
    let store = Store::still(run);
    store.show_time(end);
    let without_tooltip = |label: ElementRef<'_>| {
        label
            .text()
            .skip(texts(label, "title").len())
            .collect::<String>()
    };
    let mut most = 0;
    for picture in [ViewKind::Cluster, ViewKind::Logs] {
        store.show_as(picture);
        for screen in SCREENS {
            let html = Html::parse_fragment(&static_html::html(&store, screen));
            for list in inside(html.root_element(), ".names > g, .logs-view") {
                let labels = inside(list, ".key-name, text.key");
                most = most.max(labels.len());
                assert_distinct(labels.into_iter().map(without_tooltip));
            }
        }
    }
    assert!(most >= 2, "no picture shows several keys");
}

#[test]
fn a_key_that_is_written_from_right_to_left_stays_before_its_value_in_every_view() {
    let store = Store::stepping_through(SystemKind::Raft, 3, 4);
    store.skip_still();
    let leader = store
        .view()
        .frame
        .leader()
        .expect("a leader is elected")
        .node;
    store.type_still(leader, "kv put ש 5");
    store.skip_still();
    for picture in [ViewKind::Cluster, ViewKind::Logs, ViewKind::Sequence] {
        store.show_as(picture);
        let html = Html::parse_fragment(&static_html::html(&store, SCREENS[0]));
        let entries = texts(html.root_element(), ".chip, .on-wire");
        let own = Vec::from_iter(entries.iter().filter(|text| text.contains('ש')));
        // The left-to-right mark ends the key, so that what follows it stays on its right.
        let is_isolated =
            |text: &&String| text.ends_with("ש\u{200e}←5") || text.ends_with("ש\u{200e} 5");
        assert!(
            !own.is_empty() && own.iter().all(is_isolated),
            "{picture:?}: {entries:?}"
        );
    }
}
