//! The clients of §8.

use glassraft_base::NodeId;
use glassraft_tests::{Lab, n, printed};
use glassraft_world::raft_log::LogEntry;
use glassraft_world::{Action, LinkChange};

use super::lab::{SECOND, from_table, setup, violated};

/// A cluster that n1 leads, as all followers know.
fn cluster() -> Lab {
    let mut lab = from_table("1 1 1; n1 leads term 1", &[]);
    lab.run_for(SECOND);
    lab
}

fn say(lab: &mut Lab, node: NodeId, line: &str) -> String {
    printed(&lab.type_line(node, line)).trim_end().to_owned()
}

#[test]
fn the_store_executes_each_command() {
    let mut lab = cluster();
    let session = [
        ("get k", "(nil)"),
        ("put k 'a b'", "OK"),
        ("get k", "\"a b\""),
        ("append k c", "\"a bc\""),
        ("kv get k", "\"a bc\""),
        ("del k", "OK"),
        ("get k", "(nil)"),
        ("put k", "Error: put takes a key and a value"),
        ("put k \"a", "Error: the closing \" is missing"),
        // No client has written this value, which violates nothing.
        ("get x", "\"1.1\""),
    ];
    for (line, expected) in session {
        assert_eq!(say(&mut lab, n(1), line), expected, "{line}");
    }
    // Reads go through the log.
    assert_eq!(lab.run.frame().nodes[0].last_index(), 1 + 8);
    assert_eq!(violated(&mut lab.run), None);
}

#[test]
fn a_follower_redirects_its_client() {
    let mut lab = cluster();
    assert_eq!(say(&mut lab, n(2), "put k 1"), "-> redirected to n1\nOK");
}

#[test]
fn a_command_that_is_in_the_log_twice_is_executed_once() {
    let mut lab = cluster();
    let line = lab.type_line_without_waiting(n(2), "append k a");
    lab.until("the followers have the entry", |frame| {
        frame.nodes.iter().all(|node| node.synced == 2)
    });
    lab.crash(n(1));
    lab.run_for(6 * SECOND);
    lab.console.poll(&mut lab.run);
    let output = printed(&lab.entry(line));
    assert!(output.contains("sending request 1 again"), "{output}");
    assert!(output.trim_end().ends_with("\n\"a\""), "{output}");

    // A restarted node finds the duplicate again while it applies its log from the start.
    lab.restart(n(1));
    let restarted = &lab.run.frame().nodes[0];
    assert_eq!((restarted.commit, restarted.value("x")), (0, None));
    lab.run_for(2 * SECOND);
    for node in &lab.run.frame().nodes {
        let commands = node.log.iter().filter_map(LogEntry::as_command);
        assert_eq!(commands.filter(|it| *it == "append k a").count(), 2);
        assert_eq!(node.value("k").as_deref(), Some(&b"a"[..]));
    }
}

#[test]
fn a_client_in_the_minority_gives_up() {
    let mut lab = cluster();
    for to in [n(1), n(2)] {
        let from = n(3);
        let change = LinkChange::Cut(true);
        lab.act(Action::Link { from, to, change });
    }
    let entry = lab.type_line(n(3), "put k 1");
    assert!(printed(&entry).contains("may still take effect"));
    assert_eq!(entry.exit, Some(1));
    assert_eq!(lab.run.frame().nodes[0].last_index(), 1);
}

#[test]
fn a_single_node_leads_once_its_vote_is_on_its_disk() {
    let mut lab = Lab::with_setup(setup(1), 1);
    lab.act(Action::Campaign { node: n(1) });
    assert!(lab.run.frame().leader().is_none());
    assert_eq!(say(&mut lab, n(1), "append k a"), "\"a\"");
    assert_eq!(lab.run.frame().nodes[0].term, 1);
}
