//! The console's commands and conditions for the paper's Raft.

use glassraft_base::Role;
use glassraft_console::BlockingConsole;
use glassraft_logs::Table;
use glassraft_run::NodeFrame;
use glassraft_share::TableStart;
use glassraft_world::orders::Setting;
use glassraft_world::raft_log::LogEntry;
use glassraft_world::{Setup, SystemKind};

/// A console on a table, where nothing happens unless a line asks for it.
pub(super) fn manual(table: &str) -> BlockingConsole {
    in_manual_mode(table.parse().unwrap(), 1)
}

pub(crate) fn in_manual_mode(table: Table, seed: u64) -> BlockingConsole {
    let start = TableStart::new(table, seed);
    let settings = start
        .settings()
        .with(Setting::Timers(false))
        .with(Setting::Sending(false));
    BlockingConsole::with_run(start.with_settings(settings).run().unwrap())
}

/// Runs lines that have to succeed, and returns what the last one printed.
pub(super) fn play(console: &mut BlockingConsole, lines: &str) -> String {
    let mut printed = String::new();
    for line in lines.lines().map(str::trim) {
        let output = console.run_line(line).unwrap();
        let inside = output
            .strip_prefix(&format!("$ {line}\n"))
            .and_then(|rest| rest.strip_suffix("[exit 0]\n"));
        printed = inside.unwrap_or_else(|| panic!("{output}")).to_owned();
    }
    printed
}

pub(super) fn assert_fails(console: &mut BlockingConsole, line: &str, reason: &str) {
    let output = console.run_line(line).unwrap();
    assert!(
        output.contains(reason) && !output.ends_with("[exit 0]\n"),
        "{output}"
    );
}

/// The commands that the other systems have work on the paper's Raft, too.
#[test]
fn the_usual_commands_work() {
    let console = &mut BlockingConsole::new(Setup::of_system(SystemKind::Raft), 3).unwrap();
    assert!(play(console, "put a b").ends_with("OK\n"));
    play(
        console,
        "until quiet\nexpect value a = b on all\npartition minority\nuntil leader changes\nheal",
    );
    play(
        console,
        "until leaders = 1\nkill leader\ncampaign followers\nuntil leader\nrestart all\nput a c\nuntil quiet",
    );
    play(
        console,
        "expect next-index n1 = 3\nexpect majority\nclients 2\nrun 1s\nclients off\nuntil quiet",
    );
    assert!(play(console, "show --progress").contains("matchIndex"));
    assert!(play(console, "show").contains("commit"));
    let help = play(console, "help");
    assert!(
        help.contains("replicate") && help.contains("reconfigure") && !help.contains("transfer"),
        "{help}"
    );
    assert!(play(console, "help set").contains("fast-back-up"));
    let completed = |line| glassraft_console::complete(console.run().frame(), line);
    assert_eq!(completed("set no"), ["set no-op "]);
    assert_eq!(completed("hand n2 App"), ["hand n2 AppendEntries "]);
}

/// A mistake is explained, and changes nothing.
#[test]
fn mistakes_are_explained() {
    let console = &mut manual("12 12 1; n1 leads term 2");
    let actions = console.run().action_count();
    for (line, reason) in [
        ("stand n1", "`kill n1' and `restart n1' first"),
        ("stand n2 term 2", "must be"),
        ("stand n2 term 99999999999", "must be"),
        ("propose n2", "n2 is not the leader"),
        ("propose 65", "must be"),
        ("replicate n1", "cannot replicate to itself"),
        ("replicate n2 through 3", "has no entry 3"),
        (
            "hand n2 Heartbeat",
            "is not AppendEntries, RequestVote or InstallSnapshot",
        ),
        (
            "hand n2 RequestVote entries 1",
            "is not a field of this message",
        ),
        ("hand n2 AppendEntries entries 21", "must be"),
        ("hand n2 AppendEntries term x", "a whole number for term"),
        ("set n1 no-op on", "whole cluster"),
        ("set no-op on pre-vote on", "is not a setting of Raft"),
        ("set max-entries 0", "from 1 to 1000"),
        ("expect logs = 12 1x 1", "`1x' is not a log"),
        ("expect logs = 12 12", "the logs are 12 12 1"),
        ("expect logs != 12 ? 1", "the logs are 12 12 1"),
        ("expect log n3 = -", "the log of n3 is 1"),
    ] {
        assert_fails(console, line, reason);
    }
    assert_eq!(console.run().action_count(), actions);
    play(
        console,
        "expect logs = [1,2] ? 1 and log n3 != 12 and logs = 2 2 - from 2",
    );
}

/// The other systems say whose commands these are.
#[test]
fn other_systems_refuse_the_commands() {
    for system in [SystemKind::Etcd, SystemKind::Redis] {
        let console = &mut BlockingConsole::new(Setup::of_system(system), 1).unwrap();
        for line in ["stand n1", "propose", "replicate n2", "hand n1 RequestVote"] {
            assert_fails(console, line, "only with the system Raft");
        }
        match system {
            SystemKind::Etcd => assert_fails(console, "set no-op on", "only with the system Raft"),
            _ => assert_fails(console, "show --logs", "Only Raft, etcd and Consul"),
        }
    }
}

/// A run that starts from the output of `show --logs` has the same nodes.
#[test]
fn the_current_logs_are_a_new_start() {
    let story = "stand n1 asks n2 n3\npropose\nreplicate n2 n3\nstand n5 asks n4\nkill n3";
    let writes = "etcdctl put a b\nkill followers\netcdctl put a c &\nrun 100ms";
    let of = |system| BlockingConsole::new(Setup::of_system(system), 2).unwrap();
    for (mut console, lines) in [
        (manual("12 12 1 1 1"), story),
        (of(SystemKind::Etcd), writes),
        (of(SystemKind::Consul), "consul kv put a b"),
    ] {
        let table: Table = play(&mut console, &format!("{lines}\nshow --logs"))
            .parse()
            .unwrap();
        let restarted = TableStart::new(table.clone(), 1).run().unwrap();
        for (old, new) in console
            .run()
            .frame()
            .nodes
            .iter()
            .zip(&restarted.frame().nodes)
        {
            let state = |node: &NodeFrame| {
                let terms: Vec<u64> = node.log.iter().map(LogEntry::term).collect();
                let running = node.role().map(|role| (role == Role::Leader, node.commit));
                (terms, node.term, node.vote, running)
            };
            assert_eq!(state(old), state(new), "{} in {table}", old.node);
        }
    }
    assert_eq!(
        play(&mut manual("124 12 12 1 13"), "show --logs"),
        "124 12 12 1 13\n"
    );
}

/// Long logs begin at a later index as long as that hides only what all nodes have in common.
#[test]
fn long_logs_get_a_first_index() {
    let console = &mut manual("- - -");
    play(console, "stand n1\npropose 40\nreplicate n2");
    assert_fails(console, "show --logs", "would have to begin at index 9");
    let table: Table = play(console, "replicate n3\nshow --logs").parse().unwrap();
    assert_eq!(table.first_index(), 9);
}
