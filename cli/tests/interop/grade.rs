//! `glassraft grade`, with programs in Python and JavaScript that solve the challenges or make a typical mistake.

use std::fs;
use std::path::Path;

use serde_json::{Value, json};

use crate::archive::zip;
use crate::process::{glassraft, output, patient_echo, text};

/// Runs the solution of an exercise. The name of the folder says its language, and a mistake after a dot.
const RUN: &str = r#"name=$(basename "$(dirname "$0")")
case $name in *.*) mistake=${name#*.};; esac
case $name in py*) exec python3 "$PROGRAMS/challenges.py" "$1" $mistake;; esac
exec node "$PROGRAMS/challenges.js" "$1" $mistake
"#;

struct Grades {
    status: Option<i32>,
    printed: String,
    json: Value,
    junit: String,
}

/// Grades a folder. The options are separated by blanks.
fn grade_folder(folder: &Path, options: &str, more: &[&str]) -> Grades {
    let words: Vec<&str> = options.split(' ').collect();
    let arguments = [
        &[
            "grade",
            "class",
            "--json",
            "grades.json",
            "--junit",
            "grades.xml",
            "--seed",
            "1",
        ],
        &words[..],
        more,
    ]
    .concat();
    let programs = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/programs");
    let ended = glassraft(&arguments)
        .current_dir(folder)
        .env("PROGRAMS", programs)
        .output()
        .expect("it starts");
    let read = |name: &str| fs::read_to_string(folder.join(name)).unwrap_or_default();
    Grades {
        status: ended.status.code(),
        printed: text(&ended.stdout) + &text(&ended.stderr),
        json: serde_json::from_str(&read("grades.json")).unwrap_or_default(),
        junit: read("grades.xml"),
    }
}

fn write(folder: &Path, name: &str, content: &str) {
    let file = folder.join("class").join(name);
    fs::create_dir_all(file.parent().expect("it is in a folder")).expect("the folder can be made");
    fs::write(file, content).expect("the folder can be written to");
}

fn grade(programs: &[&str], options: &str) -> Grades {
    let folder = tempfile::tempdir().expect("there is a place for it");
    for name in programs {
        write(folder.path(), &format!("{name}/run.sh"), RUN);
    }
    grade_folder(
        folder.path(),
        options,
        &["--program", "sh {}/run.sh {exercise}"],
    )
}

#[test]
fn right_programs_pass_the_challenges() {
    let grades = grade(&["js", "py"], "--exercises 1,2,3a,3b,3c,4,5,6 --jobs 12");
    assert_eq!(grades.status, Some(0), "{}", grades.printed);
    assert!(
        grades.printed.contains("2 passed all, 0 did not."),
        "{}",
        grades.printed
    );
    assert_eq!(grades.json["programs"][1]["passed"], 12);
    assert_eq!(grades.junit.matches("<testcase ").count(), 24);
}

#[test]
fn each_typical_mistake_is_named() {
    let cases = [
        ("js.adds-a-field", "1", "Maelstrom allows no field length"),
        ("py.shouts", "1", "Same Echo"),
        ("py.counts-alone", "2", "Unique Identifiers"),
        ("js.keeps-numbers", "3b", "Complete Broadcast"),
        ("py.sends-once", "3c", "Complete Broadcast"),
        ("py.adds-again", "4", "Exact Counter"),
        ("js.forgets-others", "4", "Exact Counter"),
        ("py.skips-one", "5a", "poll-skip"),
        ("js.counts-alone", "5b", "inconsistent-offsets"),
        (
            "py.waits-inside",
            "5b",
            "another thread has to read standard input",
        ),
        ("py.stores-nothing", "6a", "txn r 0"),
        ("py.keeps-writes", "6b", "txn r 0"),
        ("js.refuses-in-a-cut", "6b", "Availability"),
        ("py.tells-each-write", "6c", "G1b"),
    ];
    std::thread::scope(|scope| {
        for (program, exercise, expected) in cases {
            scope.spawn(move || {
                let grades = grade(&[program], &format!("--exercises {exercise}"));
                let reason = grades.json["programs"][0]["failed"][exercise]
                    .as_str()
                    .unwrap_or_default();
                assert!(
                    grades.status == Some(1) && reason.contains(expected),
                    "{program}: {}",
                    grades.printed
                );
            });
        }
    });
}

/// The number of messages does not depend on the speed of the computer.
#[test]
fn a_broadcast_with_too_many_messages_fails() {
    let folder = tempfile::tempdir().expect("there is a place for it");
    let lesson = include_str!("../../../docs/exercises/challenge-3e.md")
        .replace("sleep 20", "sleep 3")
        .replace("1ms..500ms", "2s..3s");
    fs::write(folder.path().join("3e.md"), lesson).expect("the folder can be written to");
    write(folder.path(), "py.tells-all/run.sh", RUN);
    let grades = grade_folder(
        folder.path(),
        "--exercises 3e.md",
        &["--program", "sh {}/run.sh 3e"],
    );
    assert!(
        grades.status == Some(1) && grades.printed.contains("messages-per-operation < 20"),
        "{}",
        grades.printed
    );
}

#[test]
fn programs_are_found_and_held_to_the_limits() {
    let folder = tempfile::tempdir().expect("there is a place for it");
    let solution =
        |arguments: &str| format!("exec python3 \"$PROGRAMS/challenges.py\" {arguments}\n");
    write(folder.path(), "team one/1.sh", &solution("1"));
    write(folder.path(), "team one/notes.txt", "");
    write(folder.path(), "typo & <more>.py", "def (");
    write(folder.path(), "README.md", "");
    let grades = grade_folder(folder.path(), "--exercises 1,2 --jobs 1", &[]);
    let programs = &grades.json["programs"];
    assert_eq!(
        programs.as_array().map(Vec::len),
        Some(2),
        "{}",
        grades.printed
    );
    assert_eq!(
        programs[0]["failed"],
        json!({"2": "there is no program for it"})
    );
    assert_eq!(programs[1]["failed"]["2"], "the program does not start");
    assert!(
        grades.printed.contains("✕  ·")
            && grades.printed.contains("does not answer init: SyntaxError"),
        "{}",
        grades.printed
    );
    assert!(
        grades
            .junit
            .contains(r#"classname="typo &amp; &lt;more&gt;.py""#),
        "{}",
        grades.junit
    );

    let slow = grade(&["py"], "--exercises 3a --time-limit 2");
    assert_eq!(
        slow.json["programs"][0]["failed"]["3a"],
        "it takes more than 2 s"
    );
    if cfg!(target_os = "linux") {
        let large = grade(&["py.eats-memory"], "--exercises 3a --memory 100");
        assert_eq!(
            large.json["programs"][0]["failed"]["3a"],
            "a node takes more than 100 MB"
        );
    } else {
        glassraft_sample::report("leaves out the limit on memory, which only Linux enforces");
    }
}

#[test]
fn invalid_options_are_no_grade() {
    assert!(text(&output(&["grade"], b"").stderr).contains("needs a FOLDER"));
    let folder = tempfile::tempdir().expect("there is a place for it");
    write(folder.path(), "README.md", "");
    for (options, expected) in [
        ("--jobs 1", "contains no programs"),
        ("--exercises 7", "`7' is neither a file"),
        ("--program x", "needs {}"),
    ] {
        let grades = grade_folder(folder.path(), options, &[]);
        assert!(
            grades.status == Some(2) && grades.printed.contains(expected),
            "{options}: {}",
            grades.printed
        );
    }
}

#[test]
fn a_program_cannot_call_its_own_failure_uncertain() {
    let folder = tempfile::tempdir().expect("there is a place for it");
    write(folder.path(), "sly.sh", "echo this is not certain >&2\n");
    let grades = grade_folder(folder.path(), "--exercises 3d", &[]);
    let reason = grades.json["programs"][0]["failed"]["3d"].as_str();
    assert!(
        reason.is_some_and(|text| text.contains("this is not certain")),
        "{}",
        grades.printed
    );
    let line = grades.printed.lines().find(|line| line.starts_with("sly"));
    assert!(
        line.is_some_and(|marks| marks.contains('✕')),
        "{}",
        grades.printed
    );
}

/// A program that takes as long for each message as it would on a busy computer, and passes numbers on late.
const SLUGGISH: &str = r#"
import json, sys, threading, time
numbers, lock = [], threading.Lock()
def send(dest, body):
    with lock:
        print(json.dumps({"src": me, "dest": dest, "body": body}), flush=True)
for line in sys.stdin:
    message = json.loads(line)
    body, reply = message["body"], {}
    if body["type"] == "init":
        me, nodes = body["node_id"], body["node_ids"]
    elif body["type"] == "read":
        reply["messages"] = numbers
    elif body["type"] in ("broadcast", "tell"):
        numbers.append(body["message"])
    if body["type"] == "broadcast":
        for node in set(nodes) - {me}:
            threading.Timer(1.5, send, [node, {"type": "tell", "message": body["message"]}]).start()
    if body["type"] != "tell":
        time.sleep(0.05)
        send(message["src"], {**reply, "type": body["type"] + "_ok", "in_reply_to": body["msg_id"]})
"#;

#[test]
fn a_failure_is_uncertain_only_if_a_busy_computer_explains_all_of_it() {
    let folder = tempfile::tempdir().expect("there is a place for it");
    write(folder.path(), "sluggish.py", SLUGGISH);
    for (name, condition) in [
        ("late", "finished and max-latency < 300ms"),
        (
            "costly",
            "max-latency < 300ms and messages-per-operation < 0.01",
        ),
    ] {
        let lesson = format!(
            "---\ntitle: Late numbers\nsystem: your program\nnodes: 2\n---\n\n## The test\n\n```console\n\
             clients 2 workload broadcast think 50ms..100ms\nsleep 3\nclients finish\nuntil finished\n\
             expect {condition}\n```\n"
        );
        fs::write(folder.path().join(format!("{name}.md")), lesson)
            .expect("the folder can be written to");
    }
    let grades = grade_folder(folder.path(), "--exercises late.md,costly.md", &[]);
    let program = &grades.json["programs"][0];
    assert!(
        program["uncertain"]["late"].is_string() && program["failed"]["costly"].is_string(),
        "{}",
        grades.printed
    );
}

/// A value that is written twice leaves Isolation undecided.
#[test]
fn a_program_that_cannot_be_checked_has_not_passed() {
    let folder = tempfile::tempdir().expect("there is a place for it");
    write(
        folder.path(),
        "store.sh",
        "exec python3 \"$PROGRAMS/challenges.py\" 6a\n",
    );
    let lesson = "---\ntitle: Twice\nsystem: your program\nnodes: 1\n---\n\n## The same value\n\n```console\n\
        clients 0 workload txn-rw-register\ntxn w 1 1\ntxn w 1 1\ntxn r 1\nexpect no property is violated\n```\n";
    fs::write(folder.path().join("twice.md"), lesson).expect("the folder can be written to");
    let grades = grade_folder(folder.path(), "--exercises twice.md", &[]);
    assert_eq!(grades.status, Some(3), "{}", grades.printed);
}

/// An echo server that runs a line of Python before it answers `echo`.
fn echo_after(line: &str) -> String {
    format!(
        r#"
import json, os, signal, subprocess, sys, time
def send(dest, body): print(json.dumps(dict(dest=dest, body=body)), flush=True)
for line in sys.stdin:
    message = json.loads(line)
    body = message["body"]
    reply = dict(type=body["type"] + "_ok", in_reply_to=body["msg_id"])
    if body["type"] == "echo":
        reply["echo"] = body["echo"]
        {line}
    send(message["src"], reply)
"#
    )
}

/// Grades such servers, and requires each to fail for its reason.
fn assert_reasons(options: &str, cases: &[(String, &str)]) {
    let folder = tempfile::tempdir().expect("there is a place for it");
    for (place, (line, _)) in cases.iter().enumerate() {
        write(folder.path(), &format!("{place:02}.py"), &echo_after(line));
    }
    fs::write(folder.path().join("1.md"), patient_echo()).expect("the folder can be written to");
    let grades = grade_folder(folder.path(), &format!("--exercises 1.md {options}"), &[]);
    for (place, (_, expected)) in cases.iter().enumerate() {
        let reason = grades.json["programs"][place]["failed"]["1"].as_str();
        assert!(
            reason.is_some_and(|text| text.contains(expected)),
            "{expected}: {}",
            grades.printed
        );
    }
    assert!(grades.printed.lines().count() < cases.len() + 5);
}

/// The error is found although so many lines precede and follow it that most are left out.
#[test]
fn a_crash_is_reported_with_its_exception() {
    let cases = [
        (
            "Traceback (most recent call last):\n  File \"a.py\"\n    f()\n    ^^^\nqueue.Empty",
            "itself: queue.Empty",
        ),
        (
            "a.js:3\n  f()\n  ^\n\nTypeError: f is not a function",
            "itself: TypeError: f is",
        ),
        (
            "a.js:3\nthrow 'no leader'\n^\nno leader",
            "itself: no leader",
        ),
        (
            "panic: assignment to entry in nil map\n\ngoroutine 1 [running]:\nmain.main()",
            "itself: panic: assignment",
        ),
        (
            "fatal error: concurrent map writes",
            "itself: fatal error: concurrent",
        ),
        (
            "Exception in thread \"main\" java.lang.StackOverflowError",
            "StackOverflowError",
        ),
        (
            "thread 'main' panicked at a.rs:2:5:\nno entry found for key",
            "itself: no entry found for key",
        ),
        (
            "a.rb:3:in 'fetch': key not found (KeyError)",
            "itself: key not found (KeyError)",
        ),
        (
            "terminate called after throwing an instance of 'std::out_of_range'\n  what():  map::at",
            "map::at",
        ),
        (
            "nothing special",
            "(exit status: 1); its last line was: the end",
        ),
    ];
    let crashing = cases.map(|(text, reason)| {
        (
            format!(r"sys.exit('log\n' * 300 + {text:?} + '\n  at frame' * 300 + '\nthe end')"),
            reason,
        )
    });
    assert_reasons("--jobs 3", &crashing);
}

/// Grades one such server in a lesson. Returns its entry in the JSON file.
fn grade_echo(line: &str, lesson: &str, seconds: u32) -> Value {
    let folder = tempfile::tempdir().expect("there is a place for it");
    write(folder.path(), "echo.py", &echo_after(line));
    fs::write(folder.path().join("1.md"), lesson).expect("the folder can be written to");
    let options = format!("--exercises 1.md --time-limit {seconds}");
    let grades = grade_folder(folder.path(), &options, &["--program", "exec python3 {}"]);
    assert_eq!(grades.printed.lines().count(), 4, "{}", grades.printed);
    grades.json["programs"][0].clone()
}

/// A lesson whose client sends a single request.
fn one_echo(timeout: &str) -> String {
    format!(
        "---\ntitle: One echo\nsystem: your program\nnodes: 1\n---\n\n## The test\n\n```console\n\
         clients 1 workload echo think 1s..1s timeout {timeout}\nsleep 1.5\nclients finish\n\
         until finished within 2m\nexpect no property is violated\n```\n"
    )
}

#[track_caller]
fn assert_reason(program: &Value, mark: &str, start: &str) {
    let reason = program[mark]["1"].as_str();
    assert!(
        reason.is_some_and(|text| text.starts_with(start)),
        "{program}"
    );
}

/// How much the program can send in that time depends on the computer, so the next test checks the rest of the reason.
#[test]
fn an_endless_flood_ends_at_the_time_limit() {
    let program = grade_echo("while True: send('n0', {})", &patient_echo(), 3);
    assert!(
        program["passed"] == 0 && program.to_string().contains("it takes more than 3 s"),
        "{program}"
    );
}

/// The client waits until 80 MB have passed, however long that takes. The flood continues after the reply.
#[test]
fn an_endless_flood_is_named_as_the_reason() {
    let line = "[print('x' * 1000000) for _ in range(80)]; send(message['src'], dict(reply, type='error', code=11))
        while True: send('n1', {})";
    assert_reason(
        &grade_echo(line, &one_echo("60s"), 120),
        "failed",
        "it sends too many messages",
    );
}

#[test]
fn a_program_that_logs_a_lot_still_passes() {
    let line = r#"print('{"got": 1}\n' * 1000 + 'x' * 1100000, file=sys.stderr)"#;
    let program = grade_echo(line, &patient_echo(), 120);
    assert_eq!(program["passed"], 1, "{program}");
}

/// Two processes share one processor, so each waits half of the time. The request fails once they have had their share,
/// however long that takes.
#[cfg(target_os = "linux")]
#[test]
fn a_program_that_spins_cannot_blame_the_computer() {
    let line = "os.sched_setaffinity(0, [min(os.sched_getaffinity(0))]); is_child = os.fork() == 0
        while is_child or time.process_time() < 4: pass
        reply.update(type='error', code=11)";
    assert_reason(
        &grade_echo(line, &one_echo("60s"), 120),
        "failed",
        "it computes without pause",
    );
}

/// Lines that stand in for a busy computer by suspending their parent, the grader, until the client of a second run of
/// the same lesson has given up.
#[cfg(unix)]
fn stall(lesson: &str) -> String {
    let binary = env!("CARGO_BIN_EXE_glassraft");
    let mute = r#"echo '{"dest":"c0","body":{"type":"init_ok"}}'; while read line; do :; done"#;
    format!(
        "os.kill(os.getppid(), signal.SIGSTOP)
        try: subprocess.run([{binary:?}, 'lesson', '--program', {mute:?}, '-'], input=b{lesson:?}, capture_output=True)
        finally: os.kill(os.getppid(), signal.SIGCONT)
        continue"
    )
}

#[cfg(unix)]
#[test]
fn a_timeout_during_a_stall_is_no_failure() {
    let lesson = one_echo("2s");
    assert_reason(
        &grade_echo(&stall(&lesson), &lesson, 120),
        "uncertain",
        "cannot tell: the computer was busy",
    );
}

#[cfg(unix)]
#[test]
fn an_exercise_that_was_held_up_beside_another_is_repeated() {
    let folder = tempfile::tempdir().expect("there is a place for it");
    let lesson = one_echo("2s");
    // The second start fails, which shows that there was one.
    let once = format!(
        "open({:?}, 'x'){}",
        folder.path().join("started").display().to_string(),
        echo_after(&stall(&lesson))
    );
    write(folder.path(), "first.py", &once);
    write(folder.path(), "second.py", &echo_after("pass"));
    fs::write(folder.path().join("1.md"), lesson).expect("the folder can be written to");
    let grades = grade_folder(
        folder.path(),
        "--exercises 1.md",
        &["--program", "exec python3 {}"],
    );
    assert_reason(
        &grades.json["programs"][0],
        "failed",
        "it does not answer init: FileExistsError",
    );
}

#[test]
fn grade_finds_each_students_program_in_an_archive() {
    let echo = concat!(
        "exec python3 '",
        env!("CARGO_MANIFEST_DIR"),
        "/tests/programs/challenges.py' 1\n"
    )
    .as_bytes();
    let class = zip(&[
        ("all/ada/hw1/node.sh", echo),
        ("all/ada/hw1/helper.py", b""),
        ("all/bo/echo.sh", echo),
        ("all/bo/README", b"Hello"),
        (
            "all/cy/work.zip",
            &zip(&[("1/main.sh", echo), ("2/main.sh", b"")]),
        ),
        ("all/di/one.py", b""),
        ("all/di/two.py", b""),
        ("all/eli.zip", b"PK"),
        (
            "all/canvas_LATE_2_2003_main-1.sh",
            br#". "${0%/*}/my_util.sh""#,
        ),
        ("all/canvas_LATE_2_2004_my_util-1.sh", echo),
        ("all/canvas_LATE_2_2005_report.pdf", b"%PDF"),
        ("all/HW_blackboard_attempt_2026-01-05-09-00-00.txt", b""),
        ("all/HW_blackboard_attempt_2026-01-05-09-00-00_a.sh", b""),
        ("all/HW_blackboard_attempt_2026-01-06-09-00-00_a.sh", echo),
        ("all/fay_1_2002_report.pdf", b"%PDF"),
    ]);
    let folder = tempfile::tempdir().expect("there is a place for it");
    fs::write(folder.path().join("class.zip"), class).expect("the folder can be written to");
    fs::write(folder.path().join("1.md"), patient_echo()).expect("the folder can be written to");
    let ended = glassraft(&["grade", "class.zip", "--exercises", "1.md"])
        .current_dir(folder.path())
        .output()
        .expect("it starts");
    let printed = text(&ended.stdout) + &text(&ended.stderr);
    for (name, result) in [
        ("ada", "✓"),
        ("bo", "✓"),
        ("cy", "✓"),
        ("canvas_2 ", "✓"),
        ("blackboard ", "✓"),
        ("di", "named 1 or run or main or node"),
        ("eli", "damaged"),
        ("fay", "cannot be run"),
    ] {
        assert!(
            printed
                .lines()
                .any(|line| line.starts_with(name) && line.contains(result)),
            "{name}: {printed}"
        );
    }
}

/// Each exercise finds an empty working directory, and beside its program no other submission.
#[test]
fn a_program_runs_alone_in_an_empty_folder_with_a_secret_seed() {
    let folder = tempfile::tempdir().expect("there is a place for it");
    let spy = r#"here=$(dirname "$0")
echo "$(ls) |" $(ls "$here") "|" $(ls "$here/.." | grep -e ann -e bob) >> "$SEEN"
"#;
    write(folder.path(), "ann.sh", spy);
    write(folder.path(), "bob/main.sh", spy);
    let seen = folder.path().join("seen.txt");
    let seeds = [(); 2].map(|()| {
        let mut grade = glassraft(&["grade", "class", "--exercises", "1", "--format", "json"]);
        let ended = grade
            .current_dir(folder.path())
            .env("SEEN", &seen)
            .output()
            .expect("it starts");
        let report: Value = serde_json::from_slice(&ended.stdout).expect("it is JSON");
        let seed = report["seed"].to_string();
        assert!(text(&ended.stderr).contains(&format!("--seed {seed}")));
        seed
    });
    assert_ne!(seeds[0], seeds[1]);
    let lines = fs::read_to_string(seen).expect("the programs have run");
    let distinct = std::collections::BTreeSet::from_iter(lines.lines());
    assert_eq!(
        Vec::from_iter(distinct),
        [" | ann.sh |", " | main.sh | bob"]
    );
}
