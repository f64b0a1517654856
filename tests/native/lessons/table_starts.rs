//! A table of logs as the start of an address, a lesson or a task, and examples as lessons on real nodes.

use glassraft_console::current_table;
use glassraft_lessons::lesson::{
    BeatKind, ExampleScript, Lesson, LessonError, LessonPlayer, Repair, ViewKind,
};
use glassraft_lessons::task::Task;
use glassraft_logs::{Answers, Candidate, Cell, Effort, Example, Possibility, Table};
use glassraft_raft::Settings;
use glassraft_run::Run;
use glassraft_sample::sample_size;
use glassraft_share::{TableStart, link};
use glassraft_tests::chaos::Dice;
use glassraft_world::orders::{RuleChange, Setting};
use glassraft_world::raft_log::LogEntry;
use glassraft_world::{Action, Setup, SystemKind, Workload};

/// Tables from which no run can start, each with a part of the reason.
const REFUSED: [(&str, &str); 4] = [
    ("113 123 1", "differ at entry 2"),
    ("1 1 1 1 1 1 1 1 1 1", "9"),
    ("111111111111111111111111111111111 1 1", "32"),
    ("12 1~ 1", "column"),
];

fn table(text: &str) -> Table {
    text.parse().unwrap()
}

fn play(lesson: &str) -> Result<LessonPlayer, LessonError> {
    let mut player = LessonPlayer::new(Lesson::parse(lesson)?)?;
    while !player.advance(|| false)? {}
    Ok(player)
}

fn lesson_text(settings: &str, steps: &[&str]) -> String {
    let parts = steps
        .iter()
        .map(|lines| format!("## Step\n\n```console\n{lines}\n```\n"));
    format!(
        "---\ntitle: A table\n{settings}\n---\n{}",
        parts.collect::<String>()
    )
}

fn task(settings: &str) -> String {
    format!(
        "---\ntitle: A table\n{settings}\n---\n## Decisive goal: Entry 2 is replaced\n\n```console\nlog n1 = 13\n```\n\
         ## Why it worked\n\nThe log of n3 was more up-to-date.\n\n## Solution\n\n```console\nstand n3\nreplicate n1\n```\n"
    )
}

/// The address of a start reads back, and opens a run whose first frame is the table.
#[test]
fn an_address_holds_a_table() {
    let variants = Settings::default()
        .with(Setting::NoOp(true))
        .with(Setting::FastBackUp(true))
        .with(Setting::Break(RuleChange::VoteTwice))
        .with(Setting::Break(RuleChange::ForgetLog));
    for text in [
        "124 12 12 1 13; n1 leads term 4; n5 is down",
        "- [9,10] [9,10]",
    ] {
        let start = TableStart::new(table(text), 7).with_settings(variants);
        let address = format!("https://example.org/#{}&picture=logs", start.to_fragment());
        assert_eq!(TableStart::from_address(&address), Some(Ok(start.clone())));
        let run = Run::replay(&glassraft_share::read(&address).unwrap()).unwrap();
        assert_eq!(
            current_table(SystemKind::Raft, run.frame()).as_ref(),
            Ok(start.table())
        );
        assert_eq!(run.frame().raft_settings(), variants);
        assert_eq!(
            glassraft_share::read(&link::encode(run.recording()).unwrap()).as_ref(),
            Ok(run.recording())
        );
    }
}

/// Addresses are read as people type them and as chats pass them on.
#[test]
fn an_address_is_read_tolerantly() {
    let expected = TableStart::new(table("12 - ?"), 1);
    for address in [
        "#logs=12+-+?",
        "logs=12 - ?",
        "(http://localhost/#logs=12%20-%20%3F).",
        "#system=raft&amp;seed=1&amp;logs=12%2B-%2B?",
        "#logs=S1:+1+2%0AS2:+-%0AS3:+?&lang=de&nodes=3",
    ] {
        for text in [address, &link::fragment_of(address)] {
            assert_eq!(
                TableStart::from_address(text),
                Some(Ok(expected.clone())),
                "{text}"
            );
        }
    }
    assert_eq!(TableStart::from_address("#seed=1&picture=logs"), None);
    for (rest, reason) in [
        ("seed=x", "seed is `x'"),
        ("system=etcd", "must be raft"),
        ("nodes=5", "must be 3"),
        ("no-op=1", "on or off"),
        ("break=vote-twice,oops", "no rule `oops'"),
        ("break=read-by-lease", "only in the system etcd"),
        ("break=", "missing"),
        ("logs=1", "twice"),
        ("x=1", "`x' is not one of"),
    ] {
        let error = TableStart::from_address(&format!("logs=1+1+1&{rest}"))
            .unwrap()
            .unwrap_err();
        assert!(error.to_string().contains(reason), "{error}");
    }
}

/// An impossible, oversized or unreadable table is refused everywhere, with the reason and the line.
#[test]
fn no_run_starts_from_a_bad_table() {
    for (text, reason) in REFUSED {
        let address = format!("#logs={text}");
        assert!(glassraft_share::read(&address).is_err(), "{text}");
        let refusal = match TableStart::from_address(&address).unwrap() {
            Ok(start) => start.run().unwrap_err().to_string(),
            Err(error) => error.to_string(),
        };
        assert!(refusal.contains(reason), "{refusal}");
        let setting = format!("logs: {text}");
        let again = format!("again logs {text}\nexpect no leader");
        for (error, line) in [
            (
                play(&lesson_text(&setting, &["expect no leader"])).unwrap_err(),
                3,
            ),
            (
                play(&lesson_text("system: raft", &["expect no leader", &again])).unwrap_err(),
                13,
            ),
            (Task::parse(&task(&setting)).unwrap_err(), 3),
        ] {
            assert!(
                error.line == line && error.reason.contains(reason),
                "{error}"
            );
        }
    }
}

/// A lesson starts from its table with its settings, and `again` can change both.
#[test]
fn a_lesson_starts_from_a_table() {
    let source = lesson_text(
        "settings: manual on\nlogs: |\n  S1: 1 2\n  S2: 1 2\n  S3: 1\nseed: 4",
        &[
            "expect logs = 12 12 1\nrun 10s\nexpect no leader\nstand n1\nexpect log n1 = 12",
            "again no-op on\nstand n1\nexpect logs = 123 12 1",
            "again logs 1 1 - - -; n2 leads term 2\nreplicate n5\nexpect logs = 1 1 - - 1",
        ],
    );
    let lesson = Lesson::parse(&source).unwrap();
    assert_eq!(
        (lesson.systems(), lesson.picture(), lesson.seed()),
        (&[SystemKind::Raft][..], Some(ViewKind::Logs), 4)
    );
    play(&source).unwrap();
    for (settings, line, reason) in [
        ("logs: 1 1 1\nsystem: etcd", 4, "only the system Raft"),
        ("nodes: 5\nlogs: 1 1 1", 3, "the table has 3"),
        ("logs:\n  S1: 1\n  S2: 1 ~", 5, "cannot be read"),
        ("settings: no-op on", 3, "only with the system Raft"),
        (
            "logs: 1 1 1\nsettings: pre-vote on",
            4,
            "not a setting of Raft",
        ),
    ] {
        let in_lesson = Lesson::parse(&lesson_text(settings, &["expect no leader"])).unwrap_err();
        for error in [in_lesson, Task::parse(&task(settings)).unwrap_err()] {
            assert!(
                error.line == line && error.reason.contains(reason),
                "{error}"
            );
        }
    }
}

/// A task starts from its table, and a student may give only the orders that it allows.
#[test]
fn a_task_starts_from_a_table() {
    let settings = "logs: 12 1 13\nsettings: manual on";
    let allowing = Task::parse(&task(&format!("{settings}\nallow: story"))).unwrap();
    let solved = allowing.check().unwrap();
    assert!(allowing.prepare_for(solved.run.recording()).is_ok());
    let forged = "hand n1 AppendEntries from n3 prevLogIndex 1 entries 3\nexpect log n1 = 13";
    assert!(allowing.attempt(forged).unwrap().judge.solved().is_none());
    assert!(Task::parse(&task(settings)).unwrap().check().is_err());
    let other = TableStart::new(table("13 1 13"), 1).recording().unwrap();
    assert!(allowing.prepare_for(&other).is_err());
}

/// Lessons and tasks break the rules of the paper's Raft with the same words as those of etcd.
#[test]
fn lessons_and_tasks_change_rules() {
    let steps = [
        "stand n1\nexpect a property is violated",
        "again keep vote-for-longest-log\nstand n1\nexpect no leader",
        "again break vote-for-any-log, keep-tail\nstand n1\nexpect leader n1",
    ];
    let changed = "logs: 111 12 12; n2 commit 2\nsettings: manual on break vote-for-longest-log";
    play(&lesson_text(changed, &steps)).unwrap();
    let of_both = "system: etcd, Raft\nsettings: break read-by-lease,forget-vote,vote-twice";
    Lesson::parse(&lesson_text(of_both, &["expect no leader"])).unwrap();
    let cheat = "set break vote-for-any-log\nstand n3\nreplicate n1";
    for (allowed, is_solved) in [("story set", false), ("story break", true)] {
        let settings = format!("logs: 12 1 13\nsettings: manual on\nallow: {allowed}");
        let played = Task::parse(&task(&settings)).unwrap().attempt(cheat);
        assert_eq!(played.unwrap().judge.solved().is_some(), is_solved);
    }
}

/// Every distinct example that the answers offer for a table.
fn examples(table: &Table) -> Vec<Example> {
    let answers = Answers::of(table);
    let mut all: Vec<Example> = answers
        .candidates()
        .iter()
        .filter_map(Candidate::example)
        .collect();
    if let Possibility::Yes(history) = answers.possible() {
        all.push(history.example().clone());
    }
    for (node, row) in table.nodes().zip(table.rows()) {
        for (index, _) in (table.first_index()..).zip(row.log().unwrap_or_default()) {
            let cell = Cell { node, index };
            let survival = answers.survival();
            let loss = survival.and_then(|it| it.example_of_loss(cell));
            for example in loss
                .into_iter()
                .chain(survival.and_then(|it| it.example_of_survival(cell)))
            {
                if !all.contains(&example) {
                    all.push(example);
                }
            }
        }
    }
    all
}

/// Plays an example as a lesson, whose `expect` lines compare the nodes with it.
fn replay(table: &Table, example: &Example) -> ExampleScript {
    let story = ExampleScript::of(example);
    let source = story.lesson("Example", "", |beat| {
        (format!("{:?}", beat.kind()), "A caption.".to_owned())
    });
    let player = play(&source).unwrap_or_else(|error| panic!("{table}: {error}\n{source}"));
    assert_eq!(
        player.observer().first_violation(),
        None,
        "{table}\n{source}"
    );
    if let Some(last) = example.rounds().last() {
        let nodes = player.run().frame().nodes.iter();
        let logs: Vec<Vec<u64>> = nodes
            .map(|node| node.log.iter().map(LogEntry::term).collect())
            .collect();
        assert_eq!(logs, last.logs_after(), "{table}");
    }
    story
}

/// Real nodes play every history, election, loss and survival of generated tables.
#[test]
fn real_nodes_play_every_example() {
    let runs = sample_size(56, 200);
    let mut count = 0;
    for (seed, size) in (0..runs).zip(0..) {
        let nodes = 1 + size % 7;
        let entries = 2 + size % 5;
        let generated = match seed % 2 {
            0 => Table::random(seed, nodes, entries),
            _ => Table::arbitrary(seed, nodes, entries),
        };
        let last = generated.nodes().last().unwrap();
        let varied = match seed % 11 {
            0 if nodes > 1 => generated.with_log(last, None).unwrap(),
            1 => table(&format!("{generated}; {last} is down")),
            2 => table(&format!(
                "{generated}; term {}",
                generated.highest_term() + 2
            )),
            3 => generated.with_first_index(5).unwrap(),
            _ => generated,
        };
        for example in examples(&varied) {
            replay(&varied, &example);
            count += 1;
        }
    }
    assert!(count > 3 * runs, "{count}");
}

/// The largest examples still fit a lesson, because several rounds share a step.
#[test]
fn a_long_example_fits_a_lesson() {
    let own = |node: u64| (0..32).map(|index| 1 + node + 3 * index).collect();
    let logs = (0..9).map(|node| if node < 3 { own(node) } else { Vec::new() });
    let branches = Table::of_logs(logs.collect()).unwrap();
    let late = table("3 334 335; first index 200");
    for (long, kind) in [(branches, BeatKind::Rounds), (late, BeatKind::Election)] {
        let Possibility::Yes(history) = Answers::with_effort(&long, Effort::Thorough)
            .possible()
            .clone()
        else {
            panic!("{long} has a history");
        };
        assert_eq!(replay(&long, history.example()).beats()[0].kind(), kind);
    }
}

/// The leader backs up to the last entry that the two logs share, and the follower keeps only what does not conflict.
#[test]
fn a_repair_ends_where_the_logs_agree() {
    let mut count = 0;
    for seed in 0..40 {
        let asked = table(&format!("{}; n1 leads", Table::random(seed, 5, 12)));
        let log = |node| asked.row(node).unwrap().log().unwrap();
        for (plain, fast) in Repair::all(&asked, false)
            .iter()
            .zip(Repair::all(&asked, true))
        {
            let own = log(plain.leader());
            let other = log(plain.follower());
            let shared = own.iter().zip(other).take_while(|(a, b)| a == b).count();
            let entry = |index: usize| (index as u64, own[..index].last().copied().unwrap_or(0));
            let refused: Vec<_> = (shared + 1..=own.len()).rev().map(entry).collect();
            assert_eq!(
                (plain.refused(), plain.accepted()),
                (&refused[..], entry(shared)),
                "{asked}"
            );
            let end = if shared == own.len() { other } else { own };
            assert_eq!(table(&plain.log()).rows()[0].log(), Some(end), "{asked}");
            assert!(
                fast.refused().len() <= refused.len() && fast.log() == plain.log(),
                "{asked}"
            );
            count += 1;
        }
    }
    assert!(count > 40, "{count}");
    for text in [
        "12 1 1",
        "12 1 1; n1 leads; n1 is down",
        "? 1 1; n1 leads",
        "12 1 1; n1 leads term 2; n2 term 3",
    ] {
        assert_eq!(Repair::all(&table(text), false), [], "{text}");
    }
    let longest = table(&format!("{} - -; n1 leads", "1".repeat(32)));
    assert_eq!(Repair::all(&longest, false)[0].refused().len(), 32);
}

/// Whatever a run with crashes reaches is not called impossible, even if a leader loses entries that it has sent.
#[test]
fn the_logs_of_a_correct_run_are_never_impossible() {
    let mut unsynced = 0;
    for system in [SystemKind::Etcd, SystemKind::Raft, SystemKind::Consul] {
        for seed in 0..sample_size(2, 6) {
            let mut setup = Setup::of_system(system);
            setup.nodes = if u64::is_multiple_of(seed, 2) { 3 } else { 5 };
            let mut run = Run::new(setup, seed).unwrap();
            let mut dice = Dice::new(seed);
            let workload = Workload {
                clients: 1,
                ..Workload::default()
            };
            run.act(Action::Workload { workload }).unwrap();
            let mut last = None;
            while run.now() < 15_000_000 {
                run.step_until(run.now() + 100_000);
                let nodes = &run.frame().nodes;
                let own = &nodes[usize::try_from(dice.roll(nodes.len() as u64)).unwrap()];
                let node = own.node;
                let (action, odds) = match own.role() {
                    None => (Action::Restart { node }, 12),
                    Some(_) if own.synced < own.last_index() => (Action::Crash { node }, 4),
                    Some(_) => (Action::Crash { node }, 60),
                };
                if dice.roll(odds) == 0 {
                    drop(run.act(action));
                }
                let now = current_table(system, run.frame()).ok();
                if now != last
                    && let Some(reached) = now.as_ref()
                {
                    let answers = Answers::of(reached);
                    let context = format!(
                        "{system:?}, seed {seed}: {reached}: {:?}",
                        answers.possible()
                    );
                    assert!(
                        !matches!(answers.possible(), Possibility::No(_)),
                        "{context}"
                    );
                    unsynced += usize::from(answers.beyond_figure_2().is_some());
                }
                last = now;
            }
        }
    }
    assert!(unsynced > 0);
}

#[test]
fn an_address_keeps_the_pluses_and_brackets_of_configurations_and_snapshots() {
    for text in [
        "11 1 1 11 -; members n1 n2 n3; entry 2 is n1 n2 n3 + n3 n4 n5",
        "12 1 1 12 -; entry 2 is {1,2,3}+{3,4,5}",
        "11(+n4) 1 1 -; members n1 n2 n3",
        "11 snapshot(5,3)34 snapshot(5,3)",
    ] {
        let written = TableStart::new(text.parse().unwrap(), 1).to_fragment();
        let escaped = text.replace('+', "%2B").replace(' ', "%20");
        let typed = format!("(see #logs={}).", text.replace(' ', "+"));
        for address in [written, format!("logs={escaped}"), typed] {
            let read = TableStart::from_address(&address).unwrap().unwrap();
            assert_eq!(*read.table(), text.parse().unwrap(), "{address}");
        }
    }
}
