//! The links of `docs/slides.md` have the numbers of their sources, and lead to what the page says.

use std::collections::BTreeMap;

use glassraft_console::BlockingConsole;
use glassraft_lessons::scene::{Scene, ScenePlayer, SceneSource};
use glassraft_logs::{Answers, Possibility, Table};
use glassraft_raft::Setting;
use glassraft_share::TableStart;
use glassraft_world::SystemKind;

const PAGE: &str = include_str!("../../../docs/slides.md");

/// The label of each link to a table, the numbers in its source, and the lines that show its outcome.
const TABLES: &[(&str, &str, &str)] = &[
    (
        "Figure 6",
        "11123333 11123 11123333 11 1112333; n1 leads term 3",
        "replicate n3 n5 through 7; expect commit = 7 on n1",
    ),
    (
        "Figure 7",
        "1114455666 111445566 1114 11144556666 111445566677 1114444 11122233333; n1 leads term 8",
        "replicate followers; expect log n7 = 1114455666 and log n4 = 11144556666 and log n5 = 111445566677; propose
        replicate followers; expect log n4 = 11144556668 and log n5 = 11144556668",
    ),
    (
        "Figure 8 (c)",
        "124 12 12 1 13; n1 leads term 4",
        "kill n1; stand n5 term 5; replicate n2 n3 n4; expect logs = 124 13 13 13 13",
    ),
    (
        "Figure 8 (e)",
        "124 124 124 1 13; n1 leads term 4",
        "replicate n2 n3; expect commit = 3 on n1; kill n1; stand n5 term 5; expect no leader",
    ),
    (
        "Slide 13",
        "111233 111234 ?",
        "stand n2; replicate n1; expect log n1 = 111234 and rejections = 1",
    ),
    (
        "Slide 14",
        "11123 1112 1111; n1 leads term 3; nextIndex 5",
        "replicate followers once; expect logs = 11123 11123 1111",
    ),
    (
        "Slide 15",
        "115666 1156777 1155 1124 1122333",
        "stand n5; expect no leader; stand n4; expect no leader; stand n3; expect leader n3; stand n2; expect leader n2
        stand n1; expect leader n1",
    ),
    (
        "Slide 17",
        "11122 1112 11122; n3 is down",
        "stand n2; expect no leader; stand n1; expect leader n1",
    ),
    (
        "Slide 18",
        "11222 1122 1122 112 11; n1 leads term 2",
        "replicate n2 n3 through 4; expect commit = 4 on n1; kill n1; stand n4; expect no leader; stand n5
        expect no leader",
    ),
    (
        "Slide 19",
        "1124 112 112 11 11333; n1 leads term 4",
        "kill n1; stand n5 term 5; replicate n2 n3 n4; expect logs = 1124 11333 11333 11333 11333",
    ),
    (
        "Slide 20",
        "1124 1124 1124 11 11333; n1 leads term 4",
        "replicate n2 n3; expect commit = 4 on n1; kill n1; stand n5 term 5; expect no leader",
    ),
    (
        "Slide 22",
        "1114455666 1114 11122233333; n1 leads term 7",
        "replicate n2; expect rejections = 6; replicate n3
        expect rejections = 13 and logs = 1114455666 1114455666 1114455666",
    ),
    (
        "Slide 23",
        "1114455666 11122233333 ?; n1 leads term 7; n1 nextIndex n2 4",
        "replicate n2 once; expect log n2 = 1114",
    ),
    (
        "The longest log",
        "567 58 58",
        "stand n1; expect no leader; stand n2; replicate n1; expect logs = 58 58 58",
    ),
    (
        "Logs from index 10",
        "3 334 3356; first index 10; n3 leads term 6; nextIndex 13",
        "replicate n2; expect rejections = 1; replicate n1; expect rejections = 3 and logs = 3356 3356 3356 from 10",
    ),
    (
        "case 1",
        "455 4666 ?; n2 leads term 6; nextIndex 4",
        "replicate n1 once; expect next-index n1 = 2; replicate n1 once; expect log n1 = 4666",
    ),
    (
        "case 2",
        "444 4666 ?; n2 leads term 6; nextIndex 4",
        "replicate n1 once; expect next-index n1 = 2; replicate n1 once; expect log n1 = 4666",
    ),
    (
        "case 3",
        "4 4666 ?; n2 leads term 6; nextIndex 4",
        "replicate n1 once; expect next-index n1 = 2; replicate n1 once; expect log n1 = 4666",
    ),
];

/// The fragment of each link to the app, by its label.
fn links() -> BTreeMap<&'static str, &'static str> {
    PAGE.lines()
        .filter_map(|line| {
            line.strip_prefix('[')?
                .split_once("]: http://127.0.0.1:8080/#")
        })
        .collect()
}

#[test]
fn each_table_has_its_numbers_and_its_outcome() {
    let mut tables = links();
    tables.retain(|_, fragment| fragment.starts_with("logs="));
    assert_eq!(tables.len(), TABLES.len());
    for &(label, numbers, outcome) in TABLES {
        assert!(tables[label].ends_with("&answers=covered"), "{label}");
        let start = TableStart::from_address(tables[label]).unwrap().unwrap();
        let table: Table = numbers.parse().unwrap();
        assert_eq!(*start.table(), table, "{label}");
        assert!(
            matches!(Answers::of(&table).possible(), Possibility::Yes(_)),
            "{label}"
        );
        let manual = start
            .settings()
            .with(Setting::Timers(false))
            .with(Setting::Sending(false));
        let mut console = BlockingConsole::with_run(start.with_settings(manual).run().unwrap());
        for line in outcome.split([';', '\n']) {
            let (printed, status) = console.run_line_with_status(line.trim()).unwrap();
            assert_eq!(status, 0, "{label}: {printed}");
        }
    }
}

/// A lesson checks its numbers and its outcome with its own `expect` lines.
#[test]
fn each_lesson_plays_on_the_system_that_the_page_names() {
    for (label, fragment) in links() {
        let Some(linked) = SceneSource::from_fragment(fragment) else {
            continue;
        };
        let (source, pause) = linked.unwrap();
        let scene = Scene::parse(source.text()).unwrap();
        let has_dagger = PAGE.contains(&format!("[{label}] †"));
        let system = if has_dagger {
            SystemKind::Etcd
        } else {
            SystemKind::Raft
        };
        let mut player = ScenePlayer::new(scene).unwrap();
        while !player.advance(|| false).unwrap() {}
        assert_eq!(player.run().setup().system_kind(), system, "{label}");
        // A step with a question pauses a second time, at its answer.
        let mut asks = player
            .steps()
            .iter()
            .flat_map(|step| step.question.iter().map(|_| true).chain([false]));
        assert!(
            pause.is_none_or(|index| asks.nth(index) == Some(true)),
            "{label} does not open at a question"
        );
    }
}
