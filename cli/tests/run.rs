//! `glassraft run`, `link`, `unlink` and `task` as child processes.

use crate::process::{output, text};
use glassraft_run::{RecordedAction, Recording, Run, TraceHash};
use glassraft_share::{Scenario, link, scenario};
use glassraft_world::{Action, Setup};

/// Runs a command that must succeed, and returns its output.
fn run_command(arguments: &[&str], input: &str) -> String {
    let output = output(arguments, input.as_bytes());
    let error = text(&output.stderr);
    assert_eq!(output.status.code(), Some(0), "{arguments:?}: {error}");
    assert_eq!(error, "", "{arguments:?}");
    text(&output.stdout)
}

/// A run in which the leader crashes, and its recording.
fn run_with_recording() -> (Run, Recording) {
    let setup = Setup {
        nodes: 3,
        ..Setup::default()
    };
    let mut run = Run::new(setup, 42).expect("the setup is valid");
    run.advance(3_000_000);
    let node = run.frame().leader().expect("there is a leader").node;
    run.act(Action::Crash { node })
        .expect("the leader is running");
    let recording = run.recording().clone();
    (run, recording)
}

fn scenario_file(recording: &Recording) -> String {
    let mut file = String::new();
    let scenario = Scenario {
        title: None,
        description: None,
        recording: recording.clone(),
    };
    scenario::write(&mut file, &scenario).expect("writing to a string cannot fail");
    file
}

/// The app computes the same hash.
#[test]
fn run_prints_the_hash_of_the_trace() {
    let leader_and_term = |run: &Run| {
        let leader = run.frame().leader();
        leader.map(|leader| (leader.node, leader.term))
    };
    let (mut run, recording) = run_with_recording();
    let file = scenario_file(&recording);
    let condition = "leader changes and commit >= 2";
    let before = run.frame().clone();
    let old = before.leader().map(|leader| (leader.node, leader.term));
    while leader_and_term(&run).is_none()
        || leader_and_term(&run) == old
        || run.frame().max_commit() < 2
    {
        run.step().expect("the run continues");
    }
    let mut hash = TraceHash::new();
    assert!(hash.update(run.trace()));
    let arguments = ["run", "-", "--until", condition, "--hash"];
    assert_eq!(run_command(&arguments, &file), format!("{hash}\n"));
    let with_text = run_command(&[&arguments[..], &["--format", "text"]].concat(), &file);
    let lines = glassraft_share::export::text;
    let mut wanted = String::new();
    let events = run.trace().since(glassraft_world::EventId(0));
    lines(&mut wanted, events).expect("writing to a string cannot fail");
    assert_eq!(with_text, format!("{wanted}{hash}\n"));
}

#[test]
fn files_links_and_urls_can_be_run() {
    let (_, recording) = run_with_recording();
    let file = scenario_file(&recording);
    let link = link::encode(&recording).expect("the recording fits a link");
    let whole = format!("https://example.org/lab/#{link}");
    let hash = run_command(&["run", "-", "--hash"], &file);
    assert_eq!(hash.len(), 33, "{hash}");
    assert_eq!(run_command(&["run", &link, "--hash"], ""), hash);
    assert_eq!(run_command(&["run", &whole, "--hash"], ""), hash);
    assert_eq!(run_command(&["run", "-", "--hash"], &link), hash);
    let path = std::env::temp_dir().join(format!("glassraft-{}.json", std::process::id()));
    std::fs::write(&path, &file).expect("the folder is writable");
    let named = path.to_str().expect("the path is UTF-8");
    assert_eq!(run_command(&["run", named, "--hash"], ""), hash);
    assert_eq!(run_command(&["link", named], ""), format!("{link}\n"));
    std::fs::remove_file(&path).expect("it exists");
}

#[test]
fn link_and_unlink_are_inverse() {
    let (_, recording) = run_with_recording();
    let file = scenario_file(&recording);
    let link = run_command(&["link", "-"], &file);
    assert_eq!(run_command(&["unlink", link.trim_end()], ""), file);
    assert_eq!(run_command(&["unlink", "-"], &link), file);
    assert_eq!(
        run_command(&["link", "-"], "nodes=3&seed=42"),
        "nodes=3&seed=42\n"
    );
}

#[test]
fn an_invalid_condition_is_reported_before_the_run() {
    let output = output(&["run", "nodes=3&seed=42", "--until", "foo"], b"");
    assert_eq!(text(&output.stdout), "");
    assert!(text(&output.stderr).contains("`foo' is not a condition"));
    assert_eq!(output.status.code(), Some(2));
}

#[test]
fn a_run_can_end_at_an_event_or_a_time() {
    let start = "nodes=3&seed=42";
    let printed = run_command(&["run", start, "--until", "event >= 300"], "");
    // All events of an instant are included.
    let newest: u64 = printed.lines().count() as u64 - 1;
    assert!((300..310).contains(&newest), "{newest}");
    for (until, moment) in [("time >= 3s", 3_000_000), ("time > 4.5s", 4_500_001)] {
        let lines = run_command(&["run", start, "--until", until], "");
        let last = lines.lines().last().expect("the run has events");
        let at: u64 = last
            .split(' ')
            .nth(1)
            .and_then(|at| at.parse().ok())
            .expect("the second column is a time");
        // There are heartbeats ten times per second.
        assert!((moment - 200_000..=moment).contains(&at), "{until}: {last}");
    }
}

#[test]
fn every_output_format_works() {
    let start = "#nodes=3&seed=42";
    let lines = run_command(&["run", start], "").lines().count();
    let json = run_command(&["run", start, "--format", "jsonl"], "");
    assert_eq!(json.lines().count(), lines);
    assert!(json.lines().all(|line| line.starts_with('{')));
    let shiviz = run_command(&["run", start, "--format", "shiviz"], "");
    assert_eq!(shiviz.lines().count(), 2 * lines);
    let perfetto = run_command(&["run", start, "--format", "perfetto"], "");
    assert!(perfetto.starts_with("{\"displayTimeUnit\""), "{perfetto}");
    let summary = run_command(&["run", start, "--format", "summary"], "");
    assert!(
        summary.contains(&format!("events     {lines}\n")),
        "{summary}"
    );
    assert!(summary.contains("Election Safety: kept"), "{summary}");
}

/// Console lines that lose a committed entry through lying disks.
const LOSE_AN_ENTRY: &str = "\
disk followers lies
etcdctl put a 1
until value a = 1 on all
kill all
sleep 1
restart n1 n3
until a promise is broken
expect a promise is broken
show
expect no promise is broken
";

#[test]
fn a_violated_property_gives_status_1_and_a_message() {
    let output = output(
        &["exec", "--nodes", "3", "--seed", "42"],
        LOSE_AN_ENTRY.as_bytes(),
    );
    let out = text(&output.stdout);
    let error = text(&output.stderr);
    assert_eq!(output.status.code(), Some(1), "{out}{error}");
    assert!(
        out.contains("$ expect a promise is broken\n[exit 0]\n"),
        "{out}"
    );
    let (_, at) = error.split_once("violated by event ").expect(&error);
    let event = at.split(':').next().expect("a number");
    assert!(error.starts_with("glassraft: "), "{error}");
    assert!(out.contains(&format!("broken by event {event}")), "{out}");
    let not_so = "expect: `no property is violated' does not hold: event ";
    assert!(out.contains(not_so), "{out}");
}

#[test]
fn a_recording_with_a_violated_property_gives_status_1() {
    use glassraft_console::BlockingConsole;
    let setup = Setup {
        nodes: 3,
        ..Setup::default()
    };
    let mut console = BlockingConsole::new(setup, 42).expect("the setup is valid");
    for line in LOSE_AN_ENTRY.lines() {
        console.run_line(line);
    }
    let file = scenario_file(console.run().recording());
    let until = "a promise is broken";
    let arguments = ["run", "-", "--format", "summary", "--until", until];
    let output = output(&arguments, file.as_bytes());
    assert_eq!(output.status.code(), Some(1));
    assert!(text(&output.stderr).contains(" was violated by event "));
    assert!(text(&output.stdout).contains(": broken by event "));
}

#[test]
fn invalid_input_is_reported_with_status_2() {
    let (_, mut recording) = run_with_recording();
    let again = recording.actions[0].clone();
    recording.actions.push(RecordedAction { ..again });
    let twice = scenario_file(&recording);
    let cases: [(&[&str], &str, &str); 15] = [
        (&["run"], "", "SCENARIO or LINK is missing"),
        (&["run", "a", "b"], "", "\"b\""),
        (&["run", "no/such/file"], "", "no/such/file: "),
        (&["run", "-"], "", "standard input: the text is empty"),
        (&["run", "-"], "{", "standard input: "),
        (&["run", "-"], &twice, "standard input: action 1: "),
        (
            &["run", "run=1.AAAA"],
            "",
            "LINK: the link cannot be used: ",
        ),
        (&["run", "nodes=99"], "", "nodes is `99'"),
        (
            &["run", "seed=1", "--format", "xml"],
            "",
            "--format: `xml' is not one of text, jsonl",
        ),
        (
            &["run", "seed=1", "--until", "so"],
            "",
            "--until: `so' is not a condition",
        ),
        (
            &["run", "seed=1", "--until", "leader n9"],
            "",
            "--until: there is no node n9",
        ),
        (
            &["run", "seed=1", "--hash", "--until", "term > 90 within 1s"],
            "",
            "--until: `term > 90' was not met within 1 s: term is ",
        ),
        (&["link"], "", "FILE is missing"),
        (
            &["unlink", "run=1.?"],
            "",
            "LINK: the link cannot be used: ",
        ),
        (
            &["link", "-"],
            "{\"glassraft\":1}",
            "standard input: the scenario cannot be used: missing field `seed`",
        ),
    ];
    for (arguments, input, expected) in cases {
        let output = output(arguments, input.as_bytes());
        let error = text(&output.stderr);
        assert!(error.contains(expected), "{arguments:?}: {error}");
        assert_eq!(output.status.code(), Some(2), "{arguments:?}");
    }
    let bytes = output(&["link", "-"], b"{\"a\xff");
    assert!(text(&bytes.stderr).contains("it is not UTF-8"));
}
