//! The figures of "Raft in ten minutes" do what `docs/raft.md` says.
//!
//! After changing one, write its link with `GLASSRAFT_ACCEPT=1 cargo test --test native introduction::`, and record its
//! picture with `cargo xtask readme`.

use std::{env, fs};

use glassraft_console::BlockingConsole;
use glassraft_run::Run;
use glassraft_share::{Position, link};
use glassraft_world::{Setup, SystemKind};

/// The name of each figure, and the lines that lead to it from a cluster that holds one value.
const FIGURES: [(&str, &str); 5] = [
    ("election", "run 300ms; expect leader n1 and term = 1"),
    (
        "replication",
        "kill n3; kill n4; kill n5; n1$ put book emma &; run 400ms",
    ),
    (
        "safety",
        "partition n4 n5 | rest; put book emma; run 100ms
        kill n2; kill n3; kill n1; run 200ms; heal; election-timeout n4 700ms,2900ms n5 3300ms; run 100ms",
    ),
    (
        "partition",
        "partition n1 n2 | rest; stand n3; n3$ put book emma; run 500ms",
    ),
    (
        "snapshot",
        "kill n5; put book emma; put film alien; put play faust; until commit = 5 on all
        snapshot n1; snapshot n2; snapshot n3; snapshot n4; run 300ms",
    ),
];

/// Runs lines that must succeed, and returns what the last one has printed.
fn run(console: &mut BlockingConsole, lines: &str) -> String {
    let mut last = String::new();
    for line in lines.split([';', '\n']) {
        let (printed, status) = console.run_line_with_status(line.trim()).unwrap();
        assert_eq!(status, 0, "{printed}");
        last = printed;
    }
    last
}

fn figure(name: &str) -> BlockingConsole {
    let (_, lines) = FIGURES.iter().find(|(known, _)| *known == name).unwrap();
    let cluster = Run::new(Setup::of_system(SystemKind::Raft), 7).unwrap();
    let mut console = BlockingConsole::with_run(cluster);
    // A client shows its last response, and an `OK` would mislead beside a stranded leader.
    let writer = if name == "partition" { "n3" } else { "n1" };
    let start = format!(
        "set no-op on; set read-mode read-index; stand n1; {writer}$ put book dune; until value book = dune on all"
    );
    run(&mut console, &start);
    run(&mut console, lines);
    console
}

#[test]
fn the_page_links_to_these_figures() {
    let links = FIGURES.map(|(name, _)| {
        let console = figure(name);
        let events = console.run().frame().events;
        let at = console.run().now();
        let whole = link::encode(console.run().recording()).unwrap();
        let moment = link::with_moment(&whole, Position { events, at });
        let picture = if name == "election" {
            "&picture=roles"
        } else {
            ""
        };
        // The text names the buttons in English.
        format!("[raft-{name}]: http://127.0.0.1:8080/#{moment}{picture}&lang=en&view=embed\n")
    });
    let file = concat!(env!("CARGO_MANIFEST_DIR"), "/../docs/raft.md");
    let page = fs::read_to_string(file).unwrap();
    let (text, written) = page.split_at(page.find("[raft-election]: ").unwrap_or(page.len()));
    if env::var_os("GLASSRAFT_ACCEPT").is_some() {
        fs::write(file, text.to_owned() + &links.concat()).unwrap();
    } else {
        assert_eq!(written, links.concat(), "GLASSRAFT_ACCEPT=1 writes them");
    }
}

#[test]
fn one_follower_times_out_and_wins_the_second_term() {
    let lines = "kill n1; until candidates = 1; until candidates != 1; expect leader and term = 2";
    run(&mut figure("election"), lines);
}

#[test]
fn any_third_replica_commits_the_entry() {
    for (node, wait) in [("n3", "0s"), ("n4", "0s"), ("n5", "0s"), ("n3", "9s")] {
        let lines = format!(
            "run {wait}; expect logged book = emma on 2 nodes and value book = dune on all
            restart {node}; until value book = emma on 3 nodes; expect leader n1 and term = 1"
        );
        run(&mut figure("replication"), &lines);
    }
}

#[test]
fn whichever_node_returns_with_the_entry_wins_after_the_others_have_failed() {
    for node in ["n1", "n2", "n3"] {
        let lines = format!(
            "expect logs = 111 111 111 11 11; restart {node}; until term = 2 on {node}; expect {node} is follower
            until leader; expect leader {node} and term = 3; until value book = emma on 3 nodes"
        );
        run(&mut figure("safety"), &lines);
    }
}

#[test]
fn the_stranded_leader_answers_only_a_stale_read() {
    let mut console = figure("partition");
    run(
        &mut console,
        "expect n1 is leader and leader n3 and value book = emma on 3 nodes",
    );
    assert!(run(&mut console, "n1$ get book --local").contains("dune"));
    let (printed, status) = console.run_line_with_status("n1$ get book").unwrap();
    assert_eq!(status, 1, "{printed}");
}

#[test]
fn the_snapshot_brings_three_writes_at_once() {
    let lines =
        "expect snapshot = 5 on all and log n5 = 11; restart n5; until value book = emma on n5
        expect value play = faust on n5; run 100ms; expect snapshot = 5 on n5";
    run(&mut figure("snapshot"), lines);
}
