//! The links of `docs/slides.md` have the numbers of their sources, and lead to what the page says.

use std::collections::BTreeMap;
use std::{env, fs};

use glassraft_console::BlockingConsole;
use glassraft_lessons::lesson::{Lesson, LessonPlayer, LessonSource};
use glassraft_logs::{Answers, Possibility, Table};
use glassraft_run::Run;
use glassraft_share::{Position, TableStart, link};
use glassraft_world::orders::Setting;
use glassraft_world::{Setup, SystemKind};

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
        "Figure 9",
        "12 12 12 1 1; n1 leads term 2",
        "replicate n2 n3; expect commit = 2 on n1; kill n1; stand n5 asks n3 n4; expect no leader",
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

/// A link to a recorded run, which opens between two lists of lines.
struct Recorded {
    label: &'static str,
    nodes: u8,
    view: &'static str,
    before: &'static str,
    after: &'static str,
    /// What the clients are told, in that order.
    answers: &'static str,
}

const RUNS: [Recorded; 6] = [
    Recorded {
        label: "Figure 1", nodes: 3, view: "",
        before: "n1$ put x 3; n1$ put y 1; until value y = 1 on all; n1$ put y 9 &",
        after: "until value y = 9 on all; expect value x = 3 on all and logs = 111 111 111",
        answers: "OK OK OK",
    },
    Recorded {
        label: "Figure 5", nodes: 3, view: "",
        before: "run 2s; kill n1; run 500ms; stand n2; restart n1; run 3s; expect leader n2 and term = 2 on all
            kill n2; run 500ms; campaign n1 n3",
        after: "run 500ms; expect no leader and term = 3 on n1 and term = 3 on n3; stand n3; expect leader n3 and term = 4 on n3",
        answers: "",
    },
    Recorded {
        label: "A crash or a broken link", nodes: 3, view: "&seen-by=n3",
        before: "n1$ put x 1; run 500ms; partition n1 | rest; run 700ms; expect n3 is follower",
        after: "until term = 2 on n3; expect n1 is leader",
        answers: "OK",
    },
    Recorded {
        label: "Split brain", nodes: 2, view: "",
        before: "n1$ put x 1; run 500ms; partition n1 | n2; n1$ put x 2 &",
        after: "run 8s; expect n2 is candidate and value x = 1 on all",
        answers: "OK",
    },
    Recorded {
        label: "Overlapping reads", nodes: 3, view: "&picture=sequence",
        before: "pause n2; n1$ put x 1 &; run 20ms; n2$ get x &; run 20ms; n3$ get x &; until value x = 1 on n1; run 20ms; n1$ put x 2 &
            run 20ms; resume n2",
        after: "run 500ms; expect no promise is broken",
        answers: "OK 1 2 OK",
    },
    Recorded {
        label: "A read that goes back", nodes: 3, view: "&picture=sequence",
        before: "n1$ put x 1; until value x = 1 on all; partition n3 | rest; n1$ put x 2 &; run 20ms; n2$ get x; run 20ms",
        after: "run 20ms; n3$ get x --local",
        answers: "OK OK 2 1",
    },
];

/// Runs lines that must succeed, and returns what they have printed.
fn play(console: &mut BlockingConsole, label: &str, lines: &str) -> String {
    String::from_iter(lines.split([';', '\n']).map(|line| {
        let (printed, status) = console.run_line_with_status(line.trim()).unwrap();
        assert_eq!(status, 0, "{label}: {printed}");
        printed
    }))
}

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
        play(&mut console, label, outcome);
    }
}

#[test]
fn each_recorded_run_opens_before_its_outcome() {
    let mut page = PAGE.to_owned();
    for Recorded {
        label,
        nodes,
        view,
        before,
        after,
        answers,
    } in RUNS
    {
        let setup = Setup {
            nodes,
            ..Setup::of_system(SystemKind::Raft)
        };
        let mut console = BlockingConsole::with_run(Run::new(setup, 7).unwrap());
        let mut printed = play(
            &mut console,
            label,
            &format!("stand n1; run 200ms; {before}"),
        );
        let events = console.run().frame().events;
        let at = console.run().now();
        printed += &play(&mut console, label, after);
        let told = printed
            .lines()
            .filter(|line| *line == "OK" || line.starts_with('"'));
        assert_eq!(
            Vec::from_iter(told).join(" ").replace('"', ""),
            answers,
            "{label}"
        );
        let whole = link::encode(console.run().recording()).unwrap();
        page = page.replace(
            links()[label],
            &(link::with_moment(&whole, Position { events, at }) + view),
        );
    }
    if env::var_os("GLASSRAFT_ACCEPT").is_some() {
        fs::write(
            concat!(env!("CARGO_MANIFEST_DIR"), "/../docs/slides.md"),
            page,
        )
        .unwrap();
    } else {
        assert!(page == PAGE, "GLASSRAFT_ACCEPT=1 writes the links");
    }
}

/// A lesson checks its numbers and its outcome with its own `expect` lines.
#[test]
fn each_lesson_plays_on_the_papers_raft() {
    for (label, fragment) in links() {
        let Some(linked) = LessonSource::from_fragment(fragment) else {
            continue;
        };
        let (source, pause) = linked.unwrap();
        let lesson = Lesson::parse(source.text()).unwrap();
        let mut player = LessonPlayer::new(lesson).unwrap();
        while !player.advance(|| false).unwrap() {}
        assert_eq!(player.run().setup().system, SystemKind::Raft, "{label}");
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
