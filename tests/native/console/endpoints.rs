//! `etcdctl` with several endpoints. `cargo xtask conformance --failover` compares the same faults with a real cluster.

use glassraft_base::Behaviour;
use glassraft_console::BlockingConsole;
use glassraft_run::Run;
use glassraft_tests::{trace, trace_hash};
use glassraft_world::Setup;

const ENABLE_AUTH: &str = "etcdctl user add root:example
    etcdctl user grant-role root root
    etcdctl auth enable
    sleep 1
    export ETCDCTL_USER=root:example";

/// The console of three nodes, in which `$ALL` is `etcdctl` with all of them as endpoints.
struct Terminal {
    console: BlockingConsole,
    printed: String,
}

impl Terminal {
    fn new(seed: u64) -> Self {
        Self::with_behaviour(Behaviour::PRESENT, seed)
    }

    fn with_behaviour(behaviour: Behaviour, seed: u64) -> Self {
        let setup = Setup {
            nodes: 3,
            behaviour,
            ..Setup::default()
        };
        println!("seed {seed}");
        let mut terminal = Self {
            console: BlockingConsole::new(setup, seed).unwrap(),
            printed: String::new(),
        };
        terminal.run("ALL='etcdctl --endpoints n1,n2,n3'; sleep 6");
        terminal
    }

    /// Types lines, and returns what they and the jobs print.
    fn run(&mut self, lines: &str) -> String {
        let mut printed = String::new();
        for line in lines.lines() {
            let text = self.console.run_line(line.trim()).unwrap();
            print!("{text}");
            printed.push_str(text.split_once('\n').unwrap().1);
        }
        self.printed.push_str(&printed);
        assert_eq!(self.console.observer().first_violation(), None);
        printed
    }

    /// The values that watches have printed, all of which begin with `book-`.
    fn watched(&self) -> Vec<&str> {
        self.printed
            .split_whitespace()
            .filter_map(|word| word.strip_prefix("book-"))
            .collect()
    }

    fn has_key(&mut self, prefix: &str) -> bool {
        let keys = self.run(&format!(
            "etcdctl --endpoints n2,n3 get {prefix} --prefix --keys-only"
        ));
        keys.lines().any(|key| key.starts_with(prefix))
    }

    fn moves(&self) -> usize {
        trace(self.console.run()).matches("-moved-from-").count()
    }
}

/// With authentication, each restart also makes a member forget the clients' tokens.
#[test]
fn watches_locks_elections_and_leases_survive_the_crash_of_each_member_in_turn() {
    for (seed, preparation) in (0..6).zip(["", ENABLE_AUTH].into_iter().cycle()) {
        let mut terminal = Terminal::new(seed);
        terminal.run(preparation);
        terminal.run(
            "LEASE=$(etcdctl lease grant 10 | grep -oE '[0-9a-f]{16}')
            etcdctl put leased yes --lease $LEASE
            $ALL lock door &
            sleep 2
            $ALL lock door echo rival-has-it &
            $ALL watch shelf &
            $ALL elect mayor me &
            $ALL lease keep-alive $LEASE &
            sleep 2",
        );
        let crashed = ["n1", "n2", "n3", "n1"];
        for node in crashed {
            terminal.run(&format!("kill {node}; sleep 6; $ALL put shelf book-{node}; sleep 10; restart {node}; sleep 3"));
        }
        assert_eq!(terminal.watched(), crashed);
        assert!(terminal.has_key("leased") && terminal.has_key("mayor/"));
        assert!(
            !terminal.printed.contains("rival-has-it") && !terminal.printed.contains("expired")
        );
        assert!(terminal.run("kill %1; sleep 3").contains("rival-has-it"));
    }
}

#[test]
fn a_watch_that_moves_to_a_member_that_is_behind_repeats_nothing() {
    let mut terminal = Terminal::new(1);
    terminal.run(
        "transfer n3; sleep 2
        $ALL watch shelf &
        cut n3 n2; $ALL put shelf book-1; kill n1; run 100ms; heal; sleep 5; $ALL put shelf book-2",
    );
    assert_eq!(terminal.watched(), ["1", "2"]);
}

/// The client needs 16 s to notice the pause, which is too long for a short lease.
#[test]
fn streams_leave_a_paused_member_and_ignore_what_it_sends_later() {
    let mut terminal = Terminal::new(2);
    terminal.run(
        "transfer n2; sleep 2
        $ALL lock brief &
        $ALL lock door --ttl 30 &
        sleep 2
        $ALL watch shelf &
        pause n1; $ALL put shelf book-1; sleep 15",
    );
    assert!(terminal.watched().is_empty());
    terminal.run("sleep 2");
    assert_eq!(terminal.watched(), ["1"]);
    terminal.run("sleep 20; resume n1; sleep 5; $ALL put shelf book-2; sleep 1");
    assert_eq!(terminal.watched(), ["1", "2"]);
    assert!(terminal.has_key("door/") && !terminal.has_key("brief/"));
}

#[test]
fn the_flags_decide_when_a_pause_is_noticed() {
    for (flags, moves) in [
        ("--keepalive-timeout 1s", 1),
        ("--keepalive-time 0s --keepalive-timeout 1s", 0),
        ("", 0),
    ] {
        let mut terminal = Terminal::new(2);
        terminal.run(&format!("$ALL {flags} watch shelf &\npause n1; sleep 12"));
        assert_eq!(terminal.moves(), moves, "{flags}");
    }
}

#[test]
fn a_member_that_is_cut_off_cancels_watches_and_sends_reads_and_renewals_elsewhere() {
    for seed in 0..12 {
        let mut terminal = Terminal::new(seed);
        terminal.run("$ALL put shelf dune\n$ALL lock door &\n$ALL watch shelf &");
        terminal.run(&format!(
            "run {}ms\npartition n1 | rest",
            2_000 + 300 * seed
        ));
        assert!(
            terminal
                .run("$ALL get shelf --command-timeout 20s")
                .contains("dune")
        );
        terminal.run("sleep 20");
        assert!(terminal.printed.contains("watch was canceled"));
        assert!(terminal.has_key("door/"));
    }
}

#[test]
fn calls_avoid_an_endpoint_that_cannot_serve_them() {
    for fault in [
        "kill n1",
        "pause n1",
        "kill n1\npartition n1 | rest\nrestart n1",
        "member remove n1",
        "member add n4 --learner; join n4; ALL='etcdctl --endpoints n4,n2,n3'",
    ] {
        let mut terminal = Terminal::new(4);
        terminal.run(fault);
        terminal
            .run("sleep 6\n$ALL watch shelf &\n$ALL lock door &\n$ALL put shelf book-1; sleep 15");
        assert_eq!(terminal.watched(), ["1"]);
        assert!(terminal.run("$ALL get shelf").contains("book-1"));
        assert!(terminal.has_key("door/"));
    }
}

#[test]
fn streams_leave_a_member_that_is_removed() {
    let mut terminal = Terminal::new(5);
    terminal.run("$ALL watch shelf &\n$ALL lock door &\nsleep 2; member remove n1; sleep 15; $ALL put shelf book-1; sleep 1");
    assert_eq!(terminal.watched(), ["1"]);
    assert!(terminal.has_key("door/"));
}

#[test]
fn an_interrupted_read_is_repeated_elsewhere_but_a_write_is_not() {
    for (fault, repair) in [("kill n1", "restart n1"), ("pause n1", "resume n1")] {
        let mut terminal = Terminal::new(6);
        terminal.run(
            "transfer n2; sleep 2; $ALL put shelf dune
            $ALL --command-timeout 60s get shelf &
            $ALL --command-timeout 60s put counter once &",
        );
        let printed = terminal.run(&format!("run 1ms; {fault}; sleep 20; {repair}; sleep 5"));
        assert!(printed.contains("dune") && printed.contains("transport is closing"));
        assert_eq!(terminal.moves(), 1);
        assert!(
            terminal
                .run("$ALL get counter -w json")
                .contains("\"version\":1,")
        );
    }
}

#[test]
fn a_client_uses_only_its_own_endpoints_and_waits_for_any_of_them() {
    let mut terminal = Terminal::new(7);
    terminal.run(
        "etcdctl --endpoints n1,n2 watch shelf &
        etcdctl --endpoints n1 watch shelf &
        kill n1 n2; sleep 3",
    );
    assert_eq!(terminal.moves(), 0);
    terminal.run("restart n2; sleep 8; $ALL put shelf book-1; sleep 10");
    assert_eq!(terminal.watched(), ["1"]);
}

#[test]
fn a_recording_replays_the_moves_and_an_older_run_has_none() {
    for (behaviour, moves) in [(Behaviour::PRESENT, 2), (Behaviour(12), 0)] {
        let mut terminal = Terminal::with_behaviour(behaviour, 8);
        terminal.run("$ALL watch shelf &\n$ALL lock door &\nsleep 2; kill n1; sleep 5; restart n1");
        assert_eq!(terminal.moves(), moves);
        let run = terminal.console.run();
        assert_eq!(
            trace_hash(&Run::replay(run.recording()).unwrap()),
            trace_hash(run)
        );
    }
}

#[test]
fn a_repeated_command_gets_past_an_endpoint_that_is_cut_off() {
    for (command, answer) in [
        ("$ALL put a 1", "OK"),
        ("$ALL get shelf", "dune"),
        ("timeout 1 $ALL put a 1", "OK"),
        ("$ALL lease grant 60", "granted"),
        ("$ALL lease keep-alive --once $LEASE", "keepalived"),
    ] {
        let mut terminal = Terminal::new(3);
        terminal.run(
            "$ALL put shelf dune
            LEASE=$($ALL lease grant 600 | grep -oE '[0-9a-f]{12,}')
            partition n1 | rest; sleep 5",
        );
        let printed = terminal.run(&format!("retry 60 {command}"));
        assert!(printed.contains(answer), "{command}");
        assert!(printed.ends_with("[exit 0]\n"), "{command}");
    }
}

/// A login is a write, and `etcdctl` reports its failure with the status for a bad connection.
#[test]
fn a_repeated_command_logs_in_at_the_next_endpoint() {
    let mut terminal = Terminal::new(3);
    terminal.run(ENABLE_AUTH);
    let printed = terminal.run("partition n1 | rest; retry 60 $ALL put a 1");
    assert_eq!(printed, "OK\n[exit 0]\n");
}

#[test]
fn a_repeated_command_tries_every_endpoint_and_an_older_run_only_the_first() {
    for (behaviour, succeeds) in [(Behaviour::PRESENT, true), (Behaviour(13), false)] {
        let mut terminal = Terminal::with_behaviour(behaviour, 3);
        terminal.run("partition n1 | n2 | n3; sleep 5");
        for _ in 0..4 {
            assert!(!terminal.run("$ALL put a 1").contains("OK"));
        }
        terminal.run("partition n2 | rest; sleep 5");
        let printed = terminal.run("retry 60 etcdctl --endpoints n2,n1 put a 1");
        assert_eq!(printed.contains("OK"), succeeds);
    }
}

#[test]
fn only_an_unavailable_endpoint_among_several_changes_the_first_choice() {
    let mut terminal = Terminal::new(3);
    terminal.run(
        "$ALL lease revoke 7
        partition n1 | rest; sleep 5
        etcdctl --endpoints n1 put a 1
        $ALL endpoint health",
    );
    assert!(!terminal.run("$ALL put a 1").contains("OK"));
    for _ in 0..3 {
        assert!(terminal.run("$ALL put a 1").contains("OK"));
    }
}

/// Each login is an entry of the log.
#[test]
fn commands_for_every_endpoint_log_in_at_each() {
    let mut terminal = Terminal::new(9);
    terminal.run(ENABLE_AUTH);
    for (command, logins) in [
        ("endpoint status", 3),
        ("endpoint hashkv", 3),
        ("defrag", 3),
        ("endpoint status --cluster", 4),
    ] {
        let before = terminal.console.run().frame().max_commit();
        terminal.run(&format!("$ALL {command}"));
        assert_eq!(terminal.console.run().frame().max_commit() - before, logins);
    }
    let health = terminal.run("pause n1; sleep 5; $ALL endpoint health");
    assert!(
        health.contains("n1 is unhealthy")
            && health.contains("n2 is healthy")
            && health.contains("n3 is healthy")
    );
}
