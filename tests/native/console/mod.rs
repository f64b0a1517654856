//! The console: etcdctl, the lab's commands, the shell, and invalid input.

mod answers;
mod clients;
mod constructs;
mod endpoints;
mod lab;
mod life;
mod members;
mod other_systems;
pub(crate) mod paper;
mod pasted;
mod safety;
mod shell;
mod transcript;
mod until;
mod whole_paper;

use glassraft_console::{Console, OutputLimits};
use glassraft_tests::{Lab, n, printed, put};

#[test]
fn an_invalid_line_gets_an_error_and_the_next_line_works() {
    let mut lab = Lab::with_leader(3, 2);
    let cases = [
        ("etcdctl put 'x", 2, "looking for matching `''"),
        ("etcdctl put \"x", 2, "looking for matching `\"'"),
        ("etcdctl put x\\", 2, "unexpected EOF"),
        ("etcdctl get a | | wc", 2, "unexpected token `|'"),
        (
            "etcdctl put x",
            128,
            "put command needs 1 argument and input from stdin or 2 arguments",
        ),
        ("etcdctl get", 128, "get command needs one argument"),
        ("etcdctl del", 128, "del command needs one argument"),
        (
            "etcdctl get a --limit",
            1,
            "flag needs an argument: --limit",
        ),
        (
            "etcdctl get a --limit x",
            1,
            "invalid argument \"x\" for \"--limit\" flag: strconv.ParseInt: parsing \"x\": invalid syntax",
        ),
        ("etcdctl get a -w", 1, "flag needs an argument: 'w' in -w"),
        ("etcdctl get a -w nonsense", 4, "unsupported output format"),
        (
            "etcdctl get a --consistency=x",
            4,
            "unknown consistency flag \"x\"",
        ),
        ("etcdctl get a --order=up", 4, "bad sort order up"),
        (
            "etcdctl get a --command-timeout 5",
            1,
            "time: missing unit in duration \"5\"",
        ),
        ("etcdctl get a --nonsense", 1, "unknown flag: --nonsense"),
        // The next word is taken as the value of the unknown flag.
        ("etcdctl --nonsense get a", 1, "unknown command \"a\""),
        (
            "etcdctl --endpoints n9 get a",
            128,
            "there is no endpoint \"n9\" in this cluster",
        ),
        ("etcdctl put '' x", 1, "etcdserver: key is not provided"),
        ("etcdctl txn", 3, "EOF"),
        (
            "etcdctl make-mirror n2",
            1,
            "does not apply to the simulation: there is no second cluster",
        ),
        ("put a b", 127, "Did you mean `etcdctl put'?"),
        ("nonsense", 127, "nonsense: command not found"),
        ("kill", 2, "expected at least one node"),
        ("kill n7", 2, "there is no node n7 (the nodes are n1 to n3)"),
        ("kill 3", 2, "`3' is not a node"),
        ("wipe n1", 1, "n1 is not down"),
    ];
    for (line, exit, expected) in cases {
        let entry = lab.type_line(n(1), line);
        let said = printed(&entry);
        assert!(said.contains(expected), "{line}: {said}");
        assert_eq!(entry.exit, Some(exit), "{line}: {said}");
        let next = lab.type_line(n(1), "etcdctl put ok yes");
        assert_eq!(
            (printed(&next).as_str(), next.exit),
            ("OK", Some(0)),
            "after {line}"
        );
    }
}

/// etcd's client and server have different limits and messages.
#[test]
fn too_large_lines_and_requests_are_refused() {
    let mut lab = Lab::with_leader(3, 3);
    let key = "k".repeat(10_000_000);
    let entry = lab.type_line(n(1), &format!("etcdctl put {key} x"));
    assert_eq!(
        printed(&entry),
        "Error: rpc error: code = ResourceExhausted desc = trying to send message larger \
         than max (10000008 vs. 2097152)"
    );
    assert!(entry.line.len() < 10_000, "a long line is truncated");
    let value = "v".repeat(1_600_000);
    let put = printed(&lab.type_line(n(1), &format!("etcdctl put k {value}")));
    assert_eq!(put, "Error: etcdserver: request is too large");
    let line = format!("etcdctl put {} x", "k".repeat(17_000_000));
    let refused = printed(&lab.type_line(n(1), &line));
    assert!(refused.contains("the limit is 16777216 bytes"));
    assert_eq!(printed(&lab.type_line(n(1), "etcdctl put k v")), "OK");
}

/// A program gets the whole output, and the page shows the beginning.
#[test]
fn long_output_is_shortened_for_a_user() {
    let mut lab = Lab::with_leader(1, 1);
    lab.console = Console::with_limits(OutputLimits::PROGRAM);
    let long = "v".repeat(20_000);
    lab.succeed(n(1), put("a", &long));
    for number in 0..600 {
        lab.succeed(n(1), put(&format!("k{number}"), "1"));
    }
    let entry = lab.type_line(n(1), "etcdctl get --prefix \"\"");
    assert_eq!(entry.output.len(), 1_202);
    assert_eq!(entry.output[1].text, long);
    let shown = entry.for_user();
    assert!(shown.output[1].text.ends_with("… (20000 bytes)"));
    assert_eq!(shown.output.len(), 1_001);
    assert!(shown.output[1_000].text.contains("202 more lines"));
}

#[test]
fn the_labs_commands_and_completions_work() {
    let mut lab = Lab::with_leader(5, 4);
    let leader = lab.leader();
    assert_eq!(lab.type_line(n(1), "kill leader").exit, Some(0));
    let again = lab.type_line(n(1), &format!("kill {leader}"));
    assert_eq!(printed(&again), format!("kill: {leader} is already down"));
    assert_eq!(
        lab.type_line(n(1), &format!("restart {leader}")).exit,
        Some(0)
    );
    assert!(printed(&lab.type_line(n(1), "help")).contains("etcdctl put KEY VALUE"));
    let completions = |line: &str| glassraft_console::complete(lab.run.frame(), line);
    assert_eq!(completions("etcdctl ge"), ["etcdctl get "]);
    assert_eq!(
        completions("etcdctl get --pr"),
        ["etcdctl get --prefix ", "etcdctl get --print-value-only "]
    );
    assert_eq!(completions("kill n4"), ["kill n4 "]);
    assert_eq!(completions("res"), ["restart ", "resume ", "restore "]);
}

#[test]
fn clear_removes_the_entries_and_keeps_the_history() {
    let mut lab = Lab::with_leader(3, 5);
    lab.type_line(n(1), "etcdctl put a b");
    lab.console.submit(&mut lab.run, n(1), "clear");
    assert_eq!(lab.console.entries().count(), 0);
    assert_eq!(lab.console.history().len(), 2);
}
