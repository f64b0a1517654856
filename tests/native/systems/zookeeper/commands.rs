//! The commands of `zkCli.sh` with their options, older forms and mistakes, as the real program answers them.

use glassraft_console::BlockingConsole;
use glassraft_world::{Setup, SystemKind};

use super::ensemble::Ensemble;

/// A typed line with what was printed.
type Step = (String, Vec<String>);

fn steps() -> Vec<Step> {
    let text = include_str!("recordings/commands.txt");
    let mut steps: Vec<Step> = Vec::new();
    for line in text.lines() {
        match (line.strip_prefix(">>> "), steps.last_mut()) {
            (Some(typed), _) => steps.push((typed.to_owned(), Vec::new())),
            (None, Some((_, printed))) => printed.push(line.trim_end().to_owned()),
            // The remark at the top.
            (None, None) => {}
        }
    }
    steps
}

/// What a client prints, in an order that does not depend on whether an event or a response comes first.
fn type_line(
    ensemble: &mut Ensemble,
    client: glassraft_base::RequestId,
    line: &str,
) -> Vec<String> {
    let before = ensemble.printed[&client].len();
    ensemble.type_line(client, line);
    ensemble.run_for(100);
    let mut printed: Vec<String> = ensemble.printed[&client][before..]
        .iter()
        .filter(|text| !text.starts_with("[zk: ") && !text.is_empty())
        .map(|text| text.trim_end().to_owned())
        .collect();
    printed.sort_unstable();
    printed
}

#[test]
fn commands_print_what_the_real_ones_print() {
    let mut ensemble = Ensemble::new(1);
    ensemble.until_ready();
    let client = ensemble.start("zkCli.sh");
    ensemble.run_for(100);
    type_line(&mut ensemble, client, "get /zookeeper/quota");
    let steps = steps();
    assert!(steps.len() > 70, "only {} lines were recorded", steps.len());
    for (typed, mut expected) in steps {
        let mut printed = type_line(&mut ensemble, client, &typed);
        if expected.first().is_some_and(|line| line == "...") {
            expected.remove(0);
            printed.retain(|line| expected.contains(line));
        }
        expected.sort_unstable();
        assert_eq!(printed, expected, "{typed}");
    }
}

/// What a console prints for some lines, and the last exit status.
fn run(lines: &[&str]) -> (String, String) {
    let setup = Setup::of_system(SystemKind::ZooKeeper);
    let mut console = BlockingConsole::new(setup, 1).expect("the setup is valid");
    let printed: String = lines
        .iter()
        .filter_map(|line| console.run_line(line))
        .collect();
    let exit = printed.trim_end().lines().last().unwrap_or_default();
    (printed.clone(), exit.to_owned())
}

#[test]
fn a_program_for_one_command_ends_with_the_status_of_the_real_one() {
    for (command, exit) in [
        ("ls /", "[exit 0]"),
        ("quit", "[exit 0]"),
        ("get /nope", "[exit 1]"),
        ("get", "[exit 1]"),
        ("delete /", "[exit 1]"),
        ("deleteall /", "[exit 0]"),
        ("nosuch", "[exit 127]"),
        ("set -v x /a 1", "[exit 1]"),
    ] {
        let line = format!("zkCli.sh -server 127.0.0.1:2181 {command}");
        assert_eq!(run(&[&line]).1, exit, "{command}");
    }
}

#[test]
fn a_wrong_number_ends_the_client_and_not_its_ephemeral_nodes() {
    let (printed, _) = run(&["create -e /me", "set -v x /me 1", "ls /"]);
    let crash = "java.lang.NumberFormatException: For input string: \"x\"";
    assert!(printed.contains(crash), "{printed}");
    assert!(printed.contains("[me, zookeeper]"), "{printed}");
}

#[test]
fn connect_opens_a_session_at_another_server() {
    let mut ensemble = Ensemble::new(1);
    ensemble.until_ready();
    let client = ensemble.start("zkCli.sh");
    ensemble.run_for(100);
    type_line(&mut ensemble, client, "create -e /me");
    let closed = "WatchedEvent state:Closed type:None path:null";
    let connected = "WatchedEvent state:SyncConnected type:None path:null";
    let printed = type_line(&mut ensemble, client, "connect 127.0.0.1:2182");
    assert_eq!(printed, ["WATCHER::", "WATCHER::", closed, connected]);
    let prompt = ensemble.run.frame().programs[&client]
        .prompt
        .clone()
        .expect("it waits for a line");
    assert_eq!(&*prompt, "[zk: 127.0.0.1:2182(CONNECTED) 2] ");
    // The old session took its node with it.
    assert_eq!(type_line(&mut ensemble, client, "ls /"), ["[zookeeper]"]);
}
