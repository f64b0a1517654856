//! Addresses, data directories and `etcd`, as guides use them. `life.txt` has the sessions.

use glassraft_console::BlockingConsole;
use glassraft_run::Run;
use glassraft_share::{Start, link};
use glassraft_tests::{Lab, n, printed, trace_hash};
use glassraft_world::Setup;

fn through_link(run: &Run) -> Run {
    let link = link::encode(run.recording()).expect("the run fits a link");
    let recording = link::decode(&link, Start::default()).expect("the link is valid");
    Run::replay(&recording).expect("the run can be replayed")
}

/// Plays a session up to the first line that does not do what it should.
fn play(session: &str) -> Result<(), String> {
    let (heading, lines) = session.split_once('\n').expect("it has a heading");
    let nodes = heading[..1].parse().expect("a number of nodes");
    let mut console = BlockingConsole::new(
        Setup {
            nodes,
            ..Setup::default()
        },
        7,
    )
    .expect("the setup is valid");
    for line in lines.lines().chain(["expect no property is violated"]) {
        if line == "RELOAD" {
            let mut run = through_link(console.run());
            run.advance(console.run().now());
            console = BlockingConsole::with_run(run);
            continue;
        }
        let mut parts = line.split(" => ");
        let command = parts.next().unwrap_or_default();
        let mut typed = command.trim_start_matches("! ").to_owned();
        for node in (1..=6).map(n) {
            let known = (1..=6).find_map(|asked| console.run().member(n(asked))?.member_on(node));
            typed = typed.replace(
                &format!("<{node}>"),
                &format!("{:x}", known.map_or(0, |member| member.id)),
            );
        }
        let (text, exit) = console
            .run_line_with_status(&typed)
            .expect("the line is complete");
        print!("{text}");
        let (_, output) = text.split_once('\n').expect("the line is echoed");
        let holds = |part: &str| {
            part.strip_prefix("NOT ")
                .map_or(output.contains(part), |absent| !output.contains(absent))
        };
        if (exit != 0) != command.starts_with("! ") || !parts.all(holds) {
            return Err(format!("{heading}\n{line}\n{output}"));
        }
    }
    Lab::with_run(through_link(console.run()), 7).assert_frame_matches_nodes(heading);
    Ok(())
}

#[test]
fn each_session_has_its_outcomes() {
    let sessions = include_str!("life.txt").split("\n\n## ").skip(1);
    let failures: Vec<String> = sessions.filter_map(|session| play(session).err()).collect();
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

#[test]
fn an_address_changes_no_trace() {
    let hashes = ["n2", "https://etcd2:2379"].map(|address| {
        let mut lab = Lab::with_leader(3, 7);
        lab.type_line(n(1), &format!("etcdctl --endpoints {address} put a 1"));
        trace_hash(&lab.run)
    });
    assert_eq!(hashes[0], hashes[1]);
}

/// Undo and stepping back keep the console, and replay a part of the recording.
#[test]
fn a_directory_is_there_again_after_its_start_is_taken_back() {
    let mut lab = Lab::with_leader(1, 7);
    for line in [
        "etcdctl put a old",
        "etcdctl snapshot save a.db",
        "etcdctl put a new",
        "etcdutl snapshot restore a.db --data-dir x",
    ] {
        lab.type_line(n(1), line);
    }
    let before = lab.run.recording().clone();
    for _ in 0..2 {
        assert_eq!(printed(&lab.type_line(n(1), "etcdctl get a")), "a\nnew");
        lab.type_line(n(1), "etcd --data-dir x");
        assert_eq!(printed(&lab.type_line(n(1), "etcdctl get a")), "a\nold");
        lab.run = Run::replay(&before).expect("the run can be replayed");
        lab.console.abort_all();
    }
}

#[test]
fn each_line_of_a_pasted_text_keeps_its_host() {
    let mut lab = Lab::with_leader(3, 7);
    let text = "root@db3:~# systemctl \\\n stop etcd\nsome output\nroot@db2:~# systemctl stop etcd";
    lab.console.submit_text(&mut lab.run, n(1), text);
    let nodes = lab.run.frame().nodes.iter();
    let running: Vec<bool> = nodes.map(|node| node.role().is_some()).collect();
    assert_eq!(running, [true, false, false]);
}
