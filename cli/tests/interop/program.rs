//! Programs of students as nodes: `glassraft live --program`.

use crate::live::{Live, wait_until};

/// A program that answers `echo`, ends when it hears `die`, tells the others everything, and counts on standard error.
const PROGRAM: &str = r#"
import itertools, json, sys, threading, time
def log(text):
    sys.stderr.write(text + "\n")
def count():
    for number in itertools.count():
        log(f"count {number}")
        time.sleep(0.02)
def send(dest, body):
    print(json.dumps({"src": me, "dest": dest, "body": body}), flush=True)
for line in sys.stdin:
    message = json.loads(line)
    body = message["body"]
    if body["type"] == "init":
        me, nodes = body["node_id"], body["node_ids"]
        send(message["src"], {"type": "init_ok", "in_reply_to": body["msg_id"]})
        threading.Thread(target=count, daemon=True).start()
    elif body["type"] == "echo":
        if body["echo"] == "die":
            sys.exit(3)
        for node in nodes:
            if node != me:
                send(node, {"type": "gossip", "text": body["echo"]})
        send(message["src"], {"type": "echo_ok", "in_reply_to": body["msg_id"], "echo": body["echo"]})
    else:
        log("heard " + body["text"])
"#;

#[test]
fn a_node_is_a_process() {
    let file = std::env::temp_dir().join(format!("glassraft-program-{}.py", std::process::id()));
    std::fs::write(&file, PROGRAM).expect("the folder can be written to");
    let command = format!("python3 '{}'", file.display());
    let live = Live::start(&["--nodes", "3", "--program", &command]);
    let echo = |node: u8, text: &str| live.lab(&format!("n{node}$ echo {text}"));
    wait_until("n1 answers", || {
        echo(1, "hello") == ("hello\n".to_owned(), 0)
    });
    let run = || live.get("/run.json").text;
    wait_until("the others hear it", || {
        let run = run();
        ["n2", "n3"].iter().all(|node| {
            run.contains(&format!(
                r#""output":{{"node":"{node}","line":"heard hello""#
            ))
        })
    });

    // A program that ends takes its node down.
    let (output, exit) = echo(2, "die");
    assert_ne!(exit, 0, "{output}");
    wait_until("n2 is down", || live.lab("show").0.contains("n2  down"));
    assert!(run().contains("the program has ended: exit status: 3"));
    live.act("restart n2");
    wait_until("n2 answers again", || {
        echo(2, "back") == ("back\n".to_owned(), 0)
    });

    // The process of a paused node stands still.
    live.act("pause n3");
    let counted = || {
        let run = run();
        let (_, since) = run.split_once(r#""pause""#).expect("n3 was paused");
        ["n1", "n3"].map(|node| {
            let line = format!(r#""output":{{"node":"{node}","line":"count"#);
            since.matches(&line).count()
        })
    };
    wait_until("n1 counts on", || counted()[0] > 20);
    let [_, paused] = counted();
    assert!(paused < 10, "n3 counted {paused} times");
    live.act("resume n3");
    wait_until("n3 counts on", || counted()[1] > 20);
    let _left_behind = std::fs::remove_file(&file);
}

#[test]
fn a_flood_does_not_stop_the_cluster() {
    let flood = "while :; do echo again >&2; done";
    let live = Live::start(&["--nodes", "2", "--program", flood]);
    let run = || live.get("/run.json").text;
    let left_out = "more than 200 lines in a second: the others are left out";
    wait_until("lines are left out in several seconds", || {
        run().matches(left_out).count() > 4
    });
    assert!(run().matches("again").count() < 10_000);
    live.act("kill n1");
    wait_until("n1 is down", || live.lab("show").0.contains("n1  down"));
}

#[test]
fn a_command_that_does_not_exist_is_named() {
    let live = Live::start(&["--nodes", "1", "--program", "no-such-program-here"]);
    wait_until("n1 is down", || live.lab("show").0.contains("n1  down"));
    let run = live.get("/run.json").text;
    assert!(run.contains("no-such-program-here"), "{run}");
}

/// Each node answers from its own memory.
const FORGETFUL: &str = r#"
import json, sys
keys = {}
for line in sys.stdin:
    message = json.loads(line)
    body = message["body"]
    if body["type"] == "write":
        keys[body["key"]] = body["value"]
    reply = {"type": body["type"] + "_ok", "in_reply_to": body["msg_id"], "value": keys.get(body.get("key"))}
    print(json.dumps({"src": message["dest"], "dest": message["src"], "body": reply}), flush=True)
"#;

#[test]
fn an_impossible_answer_pauses_the_programs() {
    let file = std::env::temp_dir().join(format!("glassraft-store-{}.py", std::process::id()));
    std::fs::write(&file, FORGETFUL).expect("the folder can be written to");
    let live = Live::start(&[
        "--nodes",
        "2",
        "--program",
        &format!("python3 '{}'", file.display()),
    ]);
    wait_until("n1 writes", || live.lab("n1$ write 1 3").1 == 0);
    wait_until("n2 answers", || live.lab("n2$ read 1").1 == 0);
    let is_paused = || live.lab("expect n1 is paused and n2 is paused").1 == 0;
    wait_until("the programs are paused", is_paused);
    live.act("resume all");
    wait_until("n2 goes on", || live.lab("n2$ read 1").1 == 0);
    assert!(!is_paused());
    let _left_behind = std::fs::remove_file(&file);
}
