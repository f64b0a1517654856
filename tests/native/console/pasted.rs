//! Texts of several lines.

use glassraft_console::Console;
use glassraft_tests::{Lab, n};

/// The last output line of each command that has ended.
fn results(console: &Console) -> Vec<String> {
    let ended = console.entries().filter(|entry| entry.exit.is_some());
    let last = ended.map(|entry| entry.output.last().map_or("", |line| &line.text));
    last.map(str::to_owned).collect()
}

#[test]
fn each_line_waits_for_the_one_before() {
    let mut lab = Lab::with_leader(3, 7);
    let mut console = Console::new();
    let text = "etcdctl put a 1\n\netcdctl put a 2\netcdctl get a\n";
    console.submit_text(&mut lab.run, n(1), text);
    assert_eq!(results(&console).len(), 0, "a put takes time");
    let until = lab.run.now() + 10_000_000;
    console.advance_until_idle(&mut lab.run, until, || false);
    assert_eq!(results(&console), ["OK", "OK", "2"]);
}

#[test]
fn a_text_does_not_wait_for_an_earlier_one() {
    let mut lab = Lab::with_leader(3, 7);
    let mut console = Console::new();
    for text in [
        "etcdctl watch a",
        "etcdctl put a 1\netcdctl get a",
        "etcdctl get a",
    ] {
        console.submit_text(&mut lab.run, n(1), text);
        let until = lab.run.now() + 2_000_000;
        console.advance_until_idle(&mut lab.run, until, || false);
    }
    assert_eq!(results(&console), ["OK", "1", "1"]);
}

#[test]
fn the_note_about_skipped_lines_is_not_input() {
    let mut lab = Lab::with_leader(3, 7);
    let mut console = Console::new().interactive();
    console.submit_text(
        &mut lab.run,
        n(1),
        "$ etcdctl txn -i\n{\netcdctl put a 1\n}",
    );
    let entry = console.entries().last().unwrap();
    assert!(entry.exit.is_none(), "{entry:?}");
    assert!(
        entry.output.last().unwrap().text.starts_with("# Skipped"),
        "{entry:?}"
    );
}

#[test]
fn too_many_lines_are_refused() {
    let mut lab = Lab::with_leader(3, 7);
    let mut console = Console::new();
    console.submit_text(&mut lab.run, n(1), &"etcdctl get a\n".repeat(1_001));
    let results = results(&console);
    assert!(
        results[0].contains("too many lines are queued; the limit is 1000"),
        "{results:?}"
    );
}
