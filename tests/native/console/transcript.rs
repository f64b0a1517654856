//! Replays recorded sessions of a real etcdctl and etcdutl 3.7.4 in the console.

use glassraft_console::BlockingConsole;
use glassraft_tests::transcripts::{self, AUTH, MORE, RecordedCommand, TRANSCRIPT, mask, sessions};
use glassraft_world::Setup;

const PASSWORD: &str = include_str!("recordings/etcdctl-password.txt");
const WATCH: &str = include_str!("recordings/etcdctl-watch.txt");
const PERF: &str = include_str!("recordings/etcdctl-check-perf.txt");
const HELP: &str = include_str!("recordings/etcdctl-help.txt");

#[test]
fn etcdctl_output_is_the_same_as_recorded() {
    replay(&mut single_node_console(), TRANSCRIPT, 90);
}

#[test]
fn etcdctl_errors_are_the_same_as_recorded() {
    replay(&mut single_node_console(), MORE, 120);
}

#[test]
fn auth_commands_are_the_same_as_recorded() {
    let mut console = single_node_console();
    for _ in 2..=10 {
        console.run_line("etcdctl put a 1");
    }
    console.run_line("etcdctl compaction 5");
    replay(&mut console, AUTH, 100);
}

/// Password prompts, failed logins, and roles that a command grants in addition.
#[test]
fn password_prompts_are_the_same_as_recorded() {
    replay(&mut single_node_console(), PASSWORD, 45);
}

/// A cluster of one member, as in the recordings.
fn single_node_console() -> BlockingConsole {
    let setup = Setup {
        nodes: 1,
        ..Setup::default()
    };
    BlockingConsole::new(setup, 1).expect("the setup is valid")
}

/// Runs the recorded commands, and compares the output.
fn replay(console: &mut BlockingConsole, recording: &str, at_least: usize) {
    let excluded = [("save /nodir/", "the console saves a snapshot at any path")];
    transcripts::replay(recording, at_least, &excluded, "n1", |command| {
        let output = command
            .lines()
            .filter_map(|line| console.run_line(line))
            .last()
            .expect("a complete command has output");
        // The first line is the command, and the simulation's own notes are no part of a program's output.
        let printed = output.split_inclusive('\n').skip(1);
        printed
            .filter(|line| !line.starts_with("glassraft: "))
            .collect()
    });
}

#[test]
fn help_texts_are_the_same_as_recorded() {
    replay(&mut single_node_console(), HELP, 70);
}

/// The recorded watches started at revision 8570.
#[test]
fn watch_output_is_the_same_as_recorded() {
    for RecordedCommand { lines, printed } in sessions(WATCH) {
        let mut console = single_node_console();
        let mut run_line = |line: &str| {
            console
                .run_line(line)
                .expect("a complete command has output")
        };
        // `foo' is created at revision 2, and put for the seventh time at revision 10.
        for value in ["1", "2", "3", "4", "5", "6"] {
            run_line(&format!("etcdctl put foo {value}"));
        }
        run_line("etcdctl put other x");
        run_line("etcdctl put other y");
        run_line("etcdctl put foo bar");
        run_line(&format!("{} &", lines[0]));
        let mut text = run_line("etcdctl put foo A");
        text += &run_line("etcdctl del foo");
        let output: Vec<&str> = text.lines().collect();
        let is_watch_output =
            |line: &&&str| !line.starts_with(['$', '[']) && !matches!(**line, "OK" | "1");
        let watched: Vec<String> = output
            .iter()
            .filter(is_watch_output)
            .map(|line| mask(line))
            .collect();
        let with_revisions =
            |line: &String| mask(&line.replace("8570", "11").replace("8571", "12"));
        let mut printed: Vec<String> = printed.iter().map(with_revisions).collect();
        // The recorded watches ended with the test.
        assert_eq!(printed.pop().as_deref(), Some("[exit 124]"));
        assert_eq!(watched, printed, "{}", lines[0]);
    }
}

/// The measured values differ, the format does not.
#[test]
fn check_perf_output_has_the_recorded_format() {
    let mut console = single_node_console();
    let output = console
        .run_line("etcdctl check perf --load=s")
        .expect("a complete command has output");
    let shape = |text: &str| -> Vec<String> {
        // Without a terminal, etcdctl prints no line breaks here.
        let text = text.replace("p/s", "\n");
        let mut bars: Vec<String> = text
            .lines()
            .filter(|line| line.contains(" / 60 "))
            .map(|bar| bar.split('%').next().unwrap_or_default().to_owned())
            .collect();
        bars.dedup();
        bars
    };
    assert_eq!(shape(&output), shape(PERF));
    let last: Vec<&str> = output.lines().rev().take(5).collect();
    assert!(last[4].contains("Throughput"), "{last:?}");
    assert!(last[3].contains("Slowest request took"), "{last:?}");
    assert!(last[2].contains("Stddev"), "{last:?}");
    assert!(matches!(last[1], "PASS" | "FAIL"), "{last:?}");
    let keys = console
        .run_line("etcdctl get --prefix /etcdctl-check-perf/")
        .unwrap();
    assert!(
        keys.ends_with("/\n[exit 0]\n"),
        "the command deletes its keys: {keys}"
    );
}
