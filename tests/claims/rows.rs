//! Which entries and keys the Cluster view shows when they do not all have room.

use glassraft_base::NodeId;
use glassraft_console::BlockingConsole;
use glassraft_lessons::lesson::Named;
use glassraft_lessons::questions::{Arrangement, MembershipChange};
use glassraft_lessons::sides::Sides;
use glassraft_lessons::visible_data::WantedKeys;
use glassraft_run::Run;
use glassraft_world::{Setup, SystemKind};
use regex::Regex;
use scraper::Html;

use crate::session::Store;
use crate::ui::cluster::views::static_html::{self, SCREENS, Screen};
use crate::words::rules::{Group, RuleWords as _};

use super::marks::{self, element::texts};

/// Five members of etcd, led by n1, after these lines.
fn run_after(lines: &str) -> Run {
    let mut console =
        BlockingConsole::new(Setup::of_system(SystemKind::Etcd), 7).expect("it is valid");
    console.run_line("until leader n1 and quiet");
    for line in lines.lines() {
        console.run_line(line);
    }
    let mut run = Run::replay(console.run().recording()).expect("it was recorded");
    run.advance(console.run().now() + 500_000);
    run
}

fn store_after(lines: &str) -> Store {
    let run = run_after(lines);
    let end = run.now();
    let store = Store::still(run);
    store.show_time(end);
    store
}

/// A write of each key at a node, with the values 1, 2 and so on.
fn writes(node: &str, keys: &str) -> String {
    let lines = keys
        .chars()
        .zip(1..)
        .map(|(key, value)| format!("{node}$ etcdctl put {key} {value}"));
    Vec::from_iter(lines).join("\n")
}

/// The texts of some elements, in a picture whose marks are all true.
fn shown(store: &Store, screen: Screen, selector: &str) -> Vec<String> {
    let drawn = static_html::html(store, screen);
    let view = store.view();
    assert_eq!(
        store.query(|session| marks::check(&drawn, &view, session.run())),
        [""; 0]
    );
    texts(Html::parse_fragment(&drawn).root_element(), selector)
}

#[test]
fn the_oldest_entries_are_folded_first_and_only_when_the_rows_run_out() {
    for (keys, rows) in [
        ("x", "1 2 3 4 5 6"),
        ("xyzxy", "1 2 3 4 5 6"),
        ("xyzxyz", "1–2 3 4 5 6 7"),
    ] {
        assert_eq!(
            shown(&store_after(&writes("n1", keys)), SCREENS[1], ".index text").join(" "),
            rows
        );
    }
}

#[test]
fn what_a_node_has_missed_is_folded_apart_from_what_all_have() {
    let store = store_after(&format!(
        "{}\nkill n5\n{}",
        writes("n1", "xy"),
        writes("n1", &"x".repeat(40))
    ));
    let log = |node: u8| {
        shown(
            &store,
            SCREENS[1],
            &format!("[data-column='{node}'] .log-line text:not(.term)"),
        )
    };
    assert_eq!(
        log(1),
        ["3 entries", "36 entries", "x←37", "x←38", "x←39", "x←40"]
    );
    assert_eq!(log(5), ["3 entries"]);
}

#[test]
fn a_key_is_whole_or_left_out_and_a_long_one_leaves_the_others_alone() {
    let store = store_after(
        "etcdctl put /shelf/2 heidi\netcdctl put /library/floor2/fiction dune\netcdctl put /shelf/3 momo",
    );
    let log = |screen| {
        shown(
            &store,
            screen,
            "[data-column='1'] .log-line text:not(.term)",
        )
    };
    assert_eq!(
        log(SCREENS[1]),
        ["no-op", "/shelf/2←heidi", "dune", "/shelf/3←momo"]
    );
    assert_eq!(log(SCREENS[2]), ["no-op", "heidi", "dune", "momo"]);
}

#[test]
fn a_disputed_entry_and_its_key_stay_in_sight_after_many_other_writes() {
    let before = writes("n1", "xyz");
    let after = writes("n3", "abcdefgh");
    let store = store_after(&format!(
        "{before}\npartition n1 n2 | rest\nn1$ etcdctl put y 8\n{after}"
    ));
    for screen in SCREENS {
        assert!(
            shown(&store, screen, ".log-line text").contains(&"y←8".to_owned()),
            "{screen:?}"
        );
        let keys = shown(&store, screen, ".key-name title").concat();
        // Eleven keys exist. No screen has rows for all of them, and the tallest has seven.
        assert!(
            (3..=7).contains(&keys.len()) && keys.contains('y') && keys.contains('h'),
            "{keys} on {screen:?}"
        );
    }
}

#[test]
fn a_stale_read_names_its_key_and_brings_it_into_the_catalogs() {
    let before = writes("n1", "abcdefg");
    let after = writes("n1", "bhij");
    let store = store_after(&format!("{before}\npartition n5 | rest\n{after}"));
    store.type_still(
        NodeId::new(5).expect("it exists"),
        "etcdctl get b --consistency=s &",
    );
    let caption = || store.view().caption().unwrap_or_default().text();
    for _ in 0..3 {
        if !caption().contains("stale") {
            store.step_still(true);
        }
    }
    assert!(
        caption().contains("reads b = 2. That is stale: n1 already holds b = 1."),
        "{}",
        caption()
    );
    for screen in SCREENS {
        assert!(
            shown(&store, screen, ".key-name title").contains(&"b".to_owned()),
            "{screen:?}"
        );
    }
}

#[test]
fn a_node_that_is_added_during_a_partition_is_on_its_leaders_side() {
    for is_learner in [false, true] {
        let mut run = run_after("partition n5 | rest");
        let added = NodeId::new(6).expect("it is valid");
        Arrangement::Members(MembershipChange::Add(added, is_learner))
            .play(&mut run)
            .expect("four voters suffice");
        let Sides { groups, bridge } = Sides::of(run.frame());
        assert_eq!(
            (groups.len(), groups[0].last(), bridge),
            (2, Some(&added), None)
        );
    }
}

#[test]
fn a_node_that_joins_from_the_console_is_on_its_leaders_side_too() {
    for sides in ["n5 | rest", "n1 n2 n3 n4 | n4 n5"] {
        let run = run_after(&format!(
            "partition {sides}\nsleep 6\nmember add n6\njoin n6"
        ));
        assert_eq!(
            Sides::of(run.frame()).groups[0].last(),
            NodeId::new(6).as_ref(),
            "{sides}"
        );
    }
}

#[test]
fn two_rows_show_the_key_of_the_caption_and_the_disputed_one() {
    let run = run_after(&format!(
        "{}\npartition n1 n2 | rest\nn1$ etcdctl put y 8\n{}",
        writes("n1", "xyz"),
        writes("n3", "ab")
    ));
    let mut keys = WantedKeys::of(run.frame(), None, &Named::default(), &[]);
    keys.prefer(&b"x"[..].into());
    assert_eq!(keys.first(2).concat(), b"xy");
}

#[test]
fn no_plain_rule_names_a_variable() {
    let variable = Regex::new(r"\b[a-z]+[A-Z]").expect("the expression is valid");
    for rule in Group::ALL.iter().flat_map(|group| group.rules()) {
        assert!(
            !variable.is_match(rule.plain_text()) && !variable.is_match(rule.plain_short_text()),
            "{rule:?}"
        );
    }
}

#[test]
fn a_leader_backs_up_in_plain_words_beside_the_rejected_row() {
    let store = store_after(&format!(
        "kill n5\n{}\nkill n1\nuntil leader and quiet",
        writes("n1", "xyzxy")
    ));
    store.type_still(NodeId::new(2).expect("it exists"), "restart n5");
    let mut captions = (0..12).map(|_| {
        store.step_still(true);
        store.view().caption().unwrap_or_default().text()
    });
    let caption = captions
        .find(|text| text.contains("goes back"))
        .expect("n5 lacks entries");
    assert!(
        caption.starts_with("n5 reports that its log does not match at index 6")
            && caption.ends_with("entry 2."),
        "{caption}"
    );
    assert_eq!(
        shown(&store, SCREENS[1], ".subject-row[data-beside='6']").len(),
        1
    );
}
