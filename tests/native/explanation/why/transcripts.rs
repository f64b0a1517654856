//! The answers in situations that a class asks about, as transcripts of the console.
//!
//! In `transcripts/`, a line `== SYSTEM NODES: title` starts a new cluster, and `$` a command. All other lines are the output of `why`.
//! After an intended change, `GLASSRAFT_ACCEPT=1` records them again, so that the change can be read as a diff.

use std::fmt::Write as _;
use std::fs;
use std::path::Path;

use glassraft_console::{BlockingConsole, Console};
use glassraft_run::{Run, systems};
use glassraft_tests::n;
use glassraft_world::Setup;

const SEED: u64 = 7;

#[test]
fn the_answers_about_leaders_and_votes_are_as_recorded() {
    check("elections");
}

#[test]
fn the_answers_about_entries_are_as_recorded() {
    check("entries");
}

#[test]
fn the_answers_about_requests_and_values_are_as_recorded() {
    check("clients");
}

#[test]
fn the_answers_of_the_other_systems_are_as_recorded() {
    check("other-systems");
}

#[test]
fn a_console_that_withholds_answers_still_prints_the_causes_of_an_event() {
    let mut run = Run::new(Setup::default(), SEED).unwrap();
    let mut console = Console::new();
    for is_withheld in [false, true] {
        console.set_answers_withheld(is_withheld);
        let answer = console.submit(&mut run, n(1), "why leader");
        let causes = console.submit(&mut run, n(1), "why 0");
        assert_eq!(console.has_failed(answer), is_withheld);
        assert!(!console.has_failed(causes));
    }
}

fn check(name: &str) {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("native/explanation/why/transcripts");
    let path = folder.join(name).with_extension("txt");
    let recorded = fs::read_to_string(&path).unwrap();
    let played = play(&recorded);
    if std::env::var_os("GLASSRAFT_ACCEPT").is_some() {
        fs::write(&path, played).unwrap();
        return;
    }
    for (number, (actual, expected)) in (1..).zip(played.lines().zip(recorded.lines())) {
        assert_eq!(actual, expected, "{name}.txt:{number}");
    }
    assert_eq!(
        played.lines().count(),
        recorded.lines().count(),
        "{name}.txt"
    );
}

fn play(transcript: &str) -> String {
    let mut played = String::new();
    let mut console = None;
    for line in transcript.lines() {
        if let Some(heading) = line.strip_prefix("== ") {
            let gap = if played.is_empty() { "" } else { "\n" };
            writeln!(played, "{gap}{line}").unwrap();
            console = Some(cluster(heading));
        } else if let Some(command) = line.strip_prefix("$ ") {
            let (output, status) = console
                .as_mut()
                .unwrap()
                .run_line_with_status(command)
                .unwrap();
            // The output begins with the command.
            let printed = output.split_once('\n').map_or("", |(_, rest)| rest);
            writeln!(played, "{line}").unwrap();
            if command.starts_with("why") {
                let lines = printed.split_inclusive('\n');
                played.extend(lines.filter(|it| !it.starts_with("[exit ")));
            }
            if status != 0 {
                writeln!(played, "[exit {status}]").unwrap();
            }
        }
    }
    played
}

fn cluster(heading: &str) -> BlockingConsole {
    let (name, nodes) = heading
        .split_once(':')
        .and_then(|(start, _)| start.split_once(' '))
        .unwrap();
    let system = systems::all().find(|system| system.id() == name).unwrap();
    let setup = Setup {
        nodes: nodes.parse().unwrap(),
        ..Setup::of_system(system)
    };
    BlockingConsole::when_ready(Run::new(setup, SEED).unwrap())
}
