//! Exercises and random faults for a program of one's own: `lesson --program` and `soak --program`.

use std::{fs, thread};

use glassraft_run::soak::{FaultPlan, PlanOptions};
use glassraft_world::Exercise;

use crate::process::{glassraft, output, text};

/// A program of `tests/programs/`, which are written in Python.
fn program(arguments: &str) -> String {
    format!(
        "python3 {}/tests/programs/{arguments}",
        env!("CARGO_MANIFEST_DIR")
    )
}

/// Plays lessons with a program. Returns the exit status, and what was printed.
fn play(command: &str, lessons: &[&str]) -> (Option<i32>, String) {
    let arguments = [&["lesson", "--program", command], lessons].concat();
    let output = output(&arguments, b"");
    let printed = text(&output.stdout) + &text(&output.stderr);
    (output.status.code(), printed)
}

/// Runs two jobs at once. Programs play in real time and mostly wait, so this takes only as long as the longer job.
fn both<T: Send>(first: impl FnOnce() -> T + Send, second: impl FnOnce() -> T) -> [T; 2] {
    thread::scope(|scope| {
        let running = scope.spawn(first);
        let other = second();
        [running.join().expect("the first job does not panic"), other]
    })
}

#[test]
fn exercises_hold_for_a_right_program() {
    let gossip = program("gossip.py");
    for (status, printed) in both(
        || play(&gossip, &["exercise-1", "exercise-2", "exercise-4"]),
        || play(&gossip, &["exercise-3"]),
    ) {
        assert_eq!(status, Some(0), "{printed}");
    }
}

#[test]
fn exercises_hold_for_a_right_raft() {
    let raft = program("raft.py");
    for (status, printed) in both(
        || play(&raft, &["exercise-5", "exercise-7"]),
        || play(&raft, &["exercise-6", "exercise-8"]),
    ) {
        assert_eq!(status, Some(0), "{printed}");
    }
}

/// An answer that names no request is none, whatever it says.
#[test]
fn an_exercise_needs_answers_to_its_requests() {
    let node = "import json, sys\n\
        for line in sys.stdin:\n    \
            m = json.loads(line)\n    \
            body = {**m['body'], 'type': m['body']['type'] + '_ok'}\n    \
            print(json.dumps({'src': m['dest'], 'dest': m['src'], 'body': body}), flush=True)\n";
    let file = std::env::temp_dir().join(format!("glassraft-mute-{}.py", std::process::id()));
    fs::write(&file, node).expect("the folder can be written to");
    let (status, printed) = play(&format!("python3 {}", file.display()), &["exercise-1"]);
    let _left_behind = fs::remove_file(&file);
    assert_eq!(status, Some(1), "{printed}");
    assert!(printed.contains("it has no in_reply_to"), "{printed}");
}

#[test]
fn an_exercise_names_the_mistake() {
    let (status, printed) = play(&program("gossip.py repeats-identifiers"), &["exercise-2"]);
    assert_eq!(status, Some(1), "{printed}");
    assert!(
        printed.contains("ok") && printed.contains("violated Unique Identifiers"),
        "{printed}"
    );
}

#[test]
fn a_program_and_a_lesson_have_to_fit() {
    let (status, printed) = play(&program("gossip.py"), &["an-election"]);
    assert_eq!(status, Some(2), "{printed}");
    assert!(printed.contains("system: your program"), "{printed}");
    let output = output(&["lesson", "exercise-1"], b"");
    let error = text(&output.stderr);
    assert!(
        error.contains("glassraft lesson --program COMMAND"),
        "{error}"
    );
}

#[test]
fn a_program_that_ends_at_once_is_no_broken_promise() {
    let output = output(&["soak", "--program", "echo sorry >&2; exit 3"], b"");
    let error = text(&output.stderr);
    assert_eq!(output.status.code(), Some(2), "{error}");
    assert!(
        error.contains("sorry") && error.contains("exit status: 3"),
        "{error}"
    );
}

/// A leader that answers early loses what its clients write after the cut.
const CUT: &str = "---
title: A cut
system: your program
nodes: 3
---

```console
until leader within 30s
clients 6 keys 3 rate 60/s timeout 2s
sleep 1
```

## The leader is cut off

```console
let old = {leader}
partition {old} | rest
until leader and not leader {old} within 30s
sleep 2
expect no promise is broken
```
";

#[test]
fn a_test_is_repeated() {
    let file = std::env::temp_dir().join(format!("glassraft-cut-{}.md", std::process::id()));
    fs::write(&file, CUT).expect("the folder can be written to");
    let name = file.to_str().expect("the name is text");
    let repeat = |program: &str| {
        let repeated = output(
            &["soak", "--program", program, name, "--seeds", "0..4"],
            b"",
        );
        (repeated.status.code(), text(&repeated.stdout))
    };
    let failed = repeat(&program("raft.py answers-early"));
    assert_eq!(failed.0, Some(1), "{}", failed.1);
    let (status, printed) = repeat(&program("raft.py"));
    assert_eq!(status, Some(0), "{printed}");
    assert!(printed.contains("0 of 4 runs failed"), "{printed}");
    let _left_behind = fs::remove_file(&file);
}

/// Searches for a mistake with random faults. Returns what was printed, and the test that was written.
fn search(program: &str, options: &[&str]) -> (String, String) {
    let options = [&["soak", "--program", program], options].concat();
    let label = options
        .join(" ")
        .replace(|char: char| !char.is_alphanumeric(), "");
    let folder = std::env::temp_dir().join(format!("glassraft-{}-{label}", std::process::id()));
    fs::create_dir_all(&folder).expect("the folder can be made");
    let found = glassraft(&options)
        .current_dir(&folder)
        .output()
        .expect("it starts");
    let printed = text(&found.stdout);
    let error = text(&found.stderr);
    assert_eq!(found.status.code(), Some(1), "{printed}{error}");
    let name = printed.lines().find_map(|line| line.split_once(".md: "));
    let name = format!("{}.md", name.expect("a test was written").0);
    let test = fs::read_to_string(folder.join(&name)).expect("the test is in the current folder");
    let _left_behind = fs::remove_dir_all(&folder);
    (printed, test)
}

#[test]
fn random_faults_find_a_mistake() {
    let (_, test) = search(&program("raft.py answers-early"), &["--shorten", "20"]);
    // The test that it writes is a lesson.
    assert!(
        test.contains("system: your program") && test.contains("expect"),
        "{test}"
    );
}

#[test]
fn broken_promises_are_counted() {
    let options = [
        "--workload",
        "unique-ids",
        "--seeds",
        "0..4",
        "--all",
        "--shorten",
        "20",
    ];
    let (printed, test) = search(&program("gossip.py repeats-identifiers"), &options);
    let seeds = printed.lines().filter(|line| line.starts_with("seed "));
    assert_eq!(seeds.count(), 4, "{printed}");
    let counted = "4 of 4 runs failed\n  Unique Identifiers is violated: 4\n";
    assert!(printed.contains(counted), "{printed}");
    assert!(test.contains("workload unique-ids"), "{test}");
}

/// A number that is sent once is lost in the cut.
const BROADCAST: &str = "---
title: Numbers get lost
system: your program
nodes: 3
---

```console
clients 6 workload broadcast rate 20/s timeout 2s
sleep 1
```

## A node is cut off

```console
partition n1 | rest
sleep 1
heal
clients off
sleep 12
n1$ read
n2$ read
expect no promise is broken
```
";

#[test]
fn a_number_that_a_node_misses_is_found() {
    let file = std::env::temp_dir().join(format!("glassraft-numbers-{}.md", std::process::id()));
    fs::write(&file, BROADCAST).expect("the folder can be written to");
    let name = file.to_str().expect("the name is text");
    let [passed, (status, printed)] = both(
        || play(&program("gossip.py"), &[name]),
        || play(&program("gossip.py sends-once"), &[name]),
    );
    assert_eq!(passed.0, Some(0), "{}", passed.1);
    assert_eq!(status, Some(1), "{printed}");
    assert!(printed.contains("violated Complete Broadcast"), "{printed}");
    let _left_behind = fs::remove_file(&file);
}

#[test]
fn the_faults_and_the_latency_can_be_chosen() {
    let options = [
        "--workload",
        "kafka",
        "--faults",
        "none",
        "--latency",
        "20",
        "--rate",
        "100",
        "--node-count",
        "2",
        "--seeds",
        "0..1",
        "--shorten",
        "0",
    ];
    let (printed, test) = search(&program("challenges.py 5b writes-blindly"), &options);
    assert!(printed.contains("inconsistent-offsets"), "{printed}");
    for line in [
        "node-count: 2\n",
        "latency: 20ms\n",
        "rate 100/s",
        "## No fault",
    ] {
        assert!(test.contains(line), "{line}: {test}");
    }
}

#[test]
fn a_wrong_option_names_the_right_values() {
    for (option, value, expected) in [
        (
            "--faults",
            "partitions",
            "partition, crash, pause and delay",
        ),
        ("--workload", "txn", "txn-rw-register"),
        ("--availability", "99", "from 0 to 1"),
        ("--nodes", "26", "between 1 and 25"),
        ("--time-limit", "0", "from 1 to 300"),
        ("--concurrency", "40n", "120 clients"),
    ] {
        let refused = output(&["soak", "--program", "true", option, value], b"");
        let error = text(&refused.stderr);
        assert!(
            refused.status.code() == Some(2) && error.contains(expected),
            "{option}: {error}"
        );
    }
}

/// The plan is that of `--faults none`, but its clients outwait a busy computer.
#[test]
fn a_run_without_faults_counts_none() {
    let options = PlanOptions {
        nodes: 1,
        exercise: Some(Exercise::Echo),
        faults: Some(Vec::new()),
        ..PlanOptions::default()
    };
    let plan = FaultPlan::random_for(0, &options, 2)
        .to_string()
        .replace("timeout 2s", "timeout 50s");
    let arguments = [
        "soak",
        "--program",
        &program("challenges.py 1"),
        "--seeds",
        "0..1",
        "-",
    ];
    let printed = text(&output(&arguments, plan.as_bytes()).stdout);
    assert!(printed.starts_with("seed 0: ok, 0 faults"), "{printed}");
}

/// The program ends at once after `init`, so the test that is written does not depend on any timeout.
#[test]
fn the_options_of_maelstrom_shape_the_test() {
    let node = r#"echo '{"dest":"c0","body":{"type":"init_ok"}}'"#;
    let options = "-w echo --time-limit 30 --concurrency 2n --node-count 1 --faults none --seeds 0..1 --shorten 0";
    let (_, test) = search(node, &Vec::from_iter(options.split(' ')));
    assert!(
        test.contains("clients 2 workload echo") && test.contains("## No fault"),
        "{test}"
    );
}

#[test]
fn an_exercise_needs_the_right_answer_to_init() {
    let node = r#"echo '{"dest":"c0","body":{"type":"init-ok"}}'; while read line; do :; done"#;
    let (status, printed) = play(node, &["exercise-1"]);
    assert_eq!(status, Some(1), "{printed}");
    assert!(
        printed.contains("does not answer init with init_ok"),
        "{printed}"
    );
}

#[test]
fn a_lesson_that_cannot_be_checked_is_not_passed() {
    let lesson = "---\ntitle: Twice\nsystem: your program\nnodes: 1\n---\n\n## The same value\n\n```console\n\
        clients 0 workload txn-rw-register\ntxn w 1 1\ntxn w 1 1\ntxn r 1\nexpect no property is violated\n```\n";
    let ended = output(
        &["lesson", "--program", &program("challenges.py 6a"), "-"],
        lesson.as_bytes(),
    );
    let printed = text(&ended.stdout);
    assert_eq!(ended.status.code(), Some(3), "{printed}");
    assert!(
        printed.contains("cannot tell: Isolation is undecided"),
        "{printed}"
    );
}

#[test]
fn a_program_that_completes_no_request_is_not_passed() {
    let node = r#"echo '{"dest":"c0","body":{"type":"init_ok"}}'; cat > /dev/null"#;
    let options = "--time-limit 1 --node-count 1 --faults none --seeds 0..1";
    let words = ["soak", "--program", node]
        .into_iter()
        .chain(options.split(' '));
    let ended = output(&Vec::from_iter(words), b"");
    let said = text(&ended.stderr);
    assert_eq!(ended.status.code(), Some(3), "{said}");
    assert!(said.contains("there was nothing to check"), "{said}");
}

#[test]
fn a_line_that_is_too_long_names_its_limit() {
    let command = "python3 -c \"print('x' * 1100000, flush=True)\"";
    let (_, printed) = play(command, &["exercise-1"]);
    assert!(
        printed.contains("a line is longer than the limit of 1 MiB: xxx"),
        "{printed}"
    );
}
