//! What the recordings lack: the programs in the console, and commands that were not recorded.

use glassraft_base::RequestId;
use glassraft_console::BlockingConsole;
use glassraft_tests::n;
use glassraft_world::promises::Promise;
use glassraft_world::{Action, ProgramAction, Setup, SystemKind};

use super::ensemble::Ensemble;

/// Types lines at one client, and returns what it prints.
fn printed(lines: &[&str], pause_ms: u64) -> Vec<String> {
    let mut ensemble = Ensemble::new(1);
    ensemble.until_ready();
    let client = ensemble.start("zkCli.sh");
    ensemble.run_for(100);
    let before = ensemble.printed[&client].len();
    for line in lines {
        ensemble.type_line(client, line);
        ensemble.run_for(pause_ms);
    }
    let printed = ensemble.printed[&client][before..].iter();
    printed
        .filter(|line| !line.starts_with("[zk: "))
        .cloned()
        .collect()
}

#[test]
fn a_container_is_deleted_after_its_last_child() {
    let lines = [
        "create -c /jobs",
        "create /jobs/a",
        "stat -w /jobs",
        "delete /jobs/a",
        "ls /",
    ];
    let printed = printed(&lines, 30_000);
    let end = &printed[printed.len() - 3..];
    let deleted = "WatchedEvent state:SyncConnected type:NodeDeleted path:/jobs";
    assert_eq!(end, ["WATCHER::", deleted, "[zookeeper]"]);
}

#[test]
fn a_closed_session_answers_nothing() {
    let lines = ["create -e /me", "close", "ls /", "history"];
    let expected = [
        "Created /me",
        "WATCHER::",
        "WatchedEvent state:Closed type:None path:null",
        "Not connected",
        "0 - create -e /me",
        "1 - close",
        "2 - ls /",
        "3 - history",
    ];
    assert_eq!(printed(&lines, 100), expected);
}

#[test]
fn what_the_simulation_lacks_is_said() {
    let lines = [
        "setAcl / world:anyone:r",
        "removewatches /a -c",
        "create /a b c",
        "get",
        "get /a/",
        "multi",
    ];
    let expected = [
        "setAcl is not simulated",
        "removewatches -c is not simulated",
        "permissions are not simulated",
        "get [-s] [-w] path",
        "Path must not end with / character",
        "multi 'create path data' 'set path data' 'delete path' 'check path version' …",
    ];
    assert_eq!(printed(&lines, 100), expected);
}

#[test]
fn the_console_runs_all_programs() {
    let setup = Setup::of_system(SystemKind::ZooKeeper);
    let mut console = BlockingConsole::new(setup, 1).expect("the setup is valid");
    let mut run = |lines: &[&str]| {
        let printed = lines.iter().filter_map(|line| console.run_line(line));
        printed.collect::<String>()
    };
    // A line without a known command goes to a session at the prompt's server.
    assert!(run(&["create /city Oslo"]).ends_with("Created /city\n[exit 0]\n"));
    assert_eq!(run(&["get /city"]), "$ get /city\nOslo\n[exit 0]\n");
    let single = run(&["zkCli.sh -server 127.0.0.1:2182 get /town"]);
    assert!(single.ends_with("Node does not exist: /town\n[exit 1]\n"));
    let word = run(&["nc 127.0.0.1 2183 <<E", "srvr", "E"]);
    assert!(word.contains("Mode: leader\n"), "{word}");
    run(&["kill n3"]);
    let answer = run(&["nc 127.0.0.1 2183 <<E", "ruok", "E"]);
    assert!(answer.ends_with("<<E\n[exit 1]\n"), "{answer}");
    // An operation that changes and reads one key is judged.
    let shown = run(&["get /city", "show"]);
    assert!(shown.contains("promises: all 3 kept"), "{shown}");
    assert!(!shown.contains("broken"), "{shown}");
}

#[test]
fn an_old_read_is_noticed_and_breaks_no_promise() {
    let mut ensemble = Ensemble::new(1);
    ensemble.until_ready();
    let clients = ["zkCli.sh", "zkCli.sh -server 127.0.0.1:2182"].map(|program| {
        let client = ensemble.start(program);
        ensemble.run_for(100);
        client
    });
    ensemble.type_line(clients[1], "create /city Oslo");
    ensemble.run_for(100);
    let groups = vec![vec![n(1)], vec![n(2), n(3)]];
    ensemble.act(Action::Partition { groups });
    for (client, line) in [(clients[1], "set /city Rome"), (clients[0], "get /city")] {
        assert!(
            ensemble
                .observer
                .verdict(Promise::Linearizability)
                .is_held()
        );
        ensemble.type_line(client, line);
        ensemble.run_for(100);
    }
    assert_eq!(
        ensemble.printed[&clients[0]].last().map(String::as_str),
        Some("Oslo")
    );
    assert!(
        !ensemble
            .observer
            .verdict(Promise::Linearizability)
            .is_held()
    );
    assert_eq!(ensemble.observer.first_violation(), None);
}

/// A client with a watch on all nodes, which is paused, and another client.
fn paused_watcher() -> (Ensemble, [RequestId; 2]) {
    let mut ensemble = Ensemble::new(1);
    ensemble.until_ready();
    let clients = [(); 2].map(|()| ensemble.start("zkCli.sh"));
    ensemble.run_for(100);
    ensemble.type_line(clients[0], "addWatch /");
    ensemble.run_for(100);
    ensemble.printed.clear();
    let [program, _] = clients;
    let input = ProgramAction::Pause;
    ensemble.act(Action::Program { program, input });
    (ensemble, clients)
}

#[test]
fn a_paused_client_sees_events_and_reads_lines_when_it_continues() {
    let (mut ensemble, [program, other]) = paused_watcher();
    ensemble.type_line(program, "ls /");
    ensemble.type_line(other, "create /a");
    ensemble.run_for(100);
    assert!(ensemble.printed[&program].is_empty());
    let input = ProgramAction::Resume;
    ensemble.act(Action::Program { program, input });
    ensemble.run_for(100);
    let printed = &ensemble.printed[&program];
    let event = "WatchedEvent state:SyncConnected type:NodeCreated path:/a";
    assert_eq!(printed[..2], ["WATCHER::", event]);
    assert_eq!(printed.last().unwrap(), "[a, zookeeper]");
}

#[test]
fn too_many_events_end_the_connection_of_a_paused_client() {
    let (mut ensemble, [program, other]) = paused_watcher();
    ensemble.type_line(other, "create /a");
    for number in 0..1_000 {
        ensemble.run_for(10);
        ensemble.type_line(other, &format!("set /a {number}"));
    }
    ensemble.run_for(10);
    let input = ProgramAction::Resume;
    ensemble.act(Action::Program { program, input });
    ensemble.run_for(200);
    let printed = &ensemble.printed[&program];
    let changes = printed.iter().filter(|line| line.ends_with("path:/a"));
    assert_eq!(changes.count(), 1_000);
    let end = "WatchedEvent state:Disconnected type:None path:null";
    assert_eq!(printed.last().unwrap(), end);
}
