//! The lab's own commands, and the shell, while a page advances the time.

use glassraft_base::NodeId;
use glassraft_base::stdio::StdStream;
use glassraft_console::EntryId;
use glassraft_tests::{Lab, n, printed};
use glassraft_world::{EventId, Setup};

/// Advances the run in frames of 16 ms, like the page, until a command has exited.
fn advance_until_exit(lab: &mut Lab, id: EntryId) {
    for _ in 0..10_000 {
        if lab.entry(id).exit.is_some() {
            return;
        }
        let next = lab.run.now() + 16_000;
        lab.console.advance_to(&mut lab.run, next, || false);
    }
    panic!("`{}' did not end", lab.entry(id).line);
}

#[test]
fn until_stops_at_the_event_that_meets_the_condition() {
    let mut lab = Lab::with_leader(5, 1);
    let leader = lab.leader();
    lab.type_line(leader, "kill leader");
    let id = lab.type_line_without_waiting(n(1), "until leader");
    assert!(lab.console.advances_time());
    let later = lab.run.now() + 60_000_000;
    assert!(!lab.console.advance_to(&mut lab.run, later, || false));
    let entry = lab.entry(id);
    assert_eq!(entry.exit, Some(0), "{}", printed(&entry));
    let now = lab.run.now();
    let at = format!("at {}.{:06} s, ", now / 1_000_000, now % 1_000_000);
    assert!(printed(&entry).starts_with(&at), "{}", printed(&entry));
    assert!(!lab.console.advances_time());
}

#[test]
fn until_can_wait_for_an_event_number_or_a_time() {
    let holds = |lab: &mut Lab, condition: &str| {
        let entry = lab.type_line(n(1), &format!("expect {condition}"));
        entry.exit == Some(0)
    };
    let mut lab = Lab::with_leader(3, 4);
    let last = lab.run.trace().len() - 1;
    let said = printed(&lab.type_line(n(1), &format!("until event >= {}", last + 40)));
    let event = lab.run.trace().len() - 1;
    assert!(said.ends_with(&format!(" s, event {event}")), "{said}");
    // The run stops between instants only.
    let next = lab.run.trace().get(EventId(last + 40)).unwrap();
    assert_eq!(next.at, lab.run.now());
    for (comparison, expected) in [
        ("=", [false, true, false]),
        ("!=", [true, false, true]),
        (">", [true, false, false]),
        (">=", [true, true, false]),
        ("<", [false, false, true]),
        ("<=", [false, true, true]),
    ] {
        let newest = lab.run.trace().len() - 1;
        let now = lab.run.now();
        for (place, is) in (0..).zip(expected) {
            for line in [
                format!("event {comparison} {}", newest + place - 1),
                format!("time {comparison} {}us", now + place - 1),
            ] {
                assert_eq!(holds(&mut lab, &line), is, "{line}");
            }
        }
    }
    // No events happen while all nodes are down.
    lab.type_line(n(1), "kill all");
    lab.type_line(n(1), "run 2s");
    let quiet = lab.run.trace().len();
    for (moment, met) in [
        ("time >= 20s", 20_000_000),
        ("time > 20s", 20_000_001),
        ("time = 20500ms and no leader", 20_500_000),
        ("not time <= 21s", 21_000_001),
    ] {
        let entry = lab.type_line(n(1), &format!("until {moment}"));
        assert_eq!(entry.exit, Some(0), "{moment}: {}", printed(&entry));
        assert_eq!(lab.run.now(), met, "{moment}");
    }
    assert_eq!(lab.run.trace().len(), quiet);
    let late = printed(&lab.type_line(n(1), "until time < 3s within 1s"));
    assert_eq!(
        late,
        "until: `time < 3s' was not met within 1 s: the time is 22.000001 s"
    );
    assert_eq!(
        printed(&lab.type_line(n(1), "until event = 3 within 1s")),
        format!(
            "until: `event = 3' was not met within 1 s: the latest event is {}",
            quiet - 1
        )
    );
}

#[test]
fn commands_run_in_the_background_of_a_page() {
    let mut lab = Lab::with_leader(3, 2);
    let start = lab.run.now();
    let sleep = lab.type_line_without_waiting(n(1), "sleep 1.5");
    let put = lab.type_line_without_waiting(n(2), "etcdctl put a b");
    advance_until_exit(&mut lab, put);
    assert_eq!(lab.entry(sleep).exit, None);
    advance_until_exit(&mut lab, sleep);
    assert!((1_500_000..1_517_000).contains(&(lab.run.now() - start)));
    let never = lab.type_line_without_waiting(n(1), "until leader n1 and leader n2 within 2s");
    advance_until_exit(&mut lab, never);
    let entry = lab.entry(never);
    assert_eq!(entry.exit, Some(1));
    let said = printed(&entry);
    let expected = "until: `leader n1 and leader n2' was not met within 2 s: ";
    assert!(said.starts_with(expected), "{said}");
    assert_eq!(entry.output[0].stream, StdStream::Stderr);
}

/// The command continues in the next frame.
#[test]
fn a_command_stops_when_the_frames_budget_is_used_up() {
    let mut lab = Lab::with_leader(3, 2);
    let id = lab.type_line_without_waiting(n(1), "step 500 event");
    let later = lab.run.now() + 60_000_000;
    let mut frames = 0;
    while lab.entry(id).exit.is_none() {
        lab.console.advance_to(&mut lab.run, later, || true);
        frames += 1;
        assert!(frames < 10_000, "the command makes no progress");
    }
    assert!(frames > 1, "{frames}");
    assert!(lab.entry(id).output.len() >= 500);
}

/// Runs a line that succeeds at a node, and returns the lines that it prints.
fn lines(lab: &mut Lab, node: NodeId, line: &str) -> Vec<String> {
    let entry = lab.type_line(node, line);
    assert_eq!(entry.exit, Some(0), "{line}: {}", printed(&entry));
    entry
        .output
        .into_iter()
        .map(|printed| printed.text)
        .collect()
}

#[test]
fn step_counts_events_of_the_given_kind() {
    let mut lab = Lab::with_leader(3, 3);
    let leader = lab.leader();
    lab.type_line_without_waiting(leader, "etcdctl put a b");
    // Heartbeats do not count. A message is printed with what it sets off.
    let message = lines(&mut lab, leader, "step message");
    assert!(message[0].contains(" delivered append "), "{message:?}");
    assert!(message[1].contains(" appended [2/1:put:a]"), "{message:?}");
    let commit = lines(&mut lab, leader, "step commit");
    assert!(commit[0].ends_with("committed index=2"), "{commit:?}");
    assert_eq!(commit.len(), 1);
    lab.type_line_without_waiting(leader, "etcdctl get a");
    let request = lines(&mut lab, leader, "step request");
    assert!(request[0].contains(" answered "), "{request:?}");
    lab.type_line(leader, "kill leader");
    for line in lines(&mut lab, leader, "step 2 role within 10s") {
        assert!(
            line.contains(" became ") || line.contains(" crashed "),
            "{line}"
        );
    }
    let some = lab.type_line(leader, "step 50 role within 1s");
    assert_eq!(some.exit, Some(1));
    assert!(printed(&some).contains("step: timed out after 1 s, with "));
}

#[test]
fn inspection_commands_change_nothing() {
    let mut lab = Lab::with_leader(3, 4);
    let leader = lab.leader();
    lab.type_line(leader, "etcdctl put /k v");
    let before = (lab.run.now(), lab.run.recording().actions.len());
    let mut check = |line: &str, wanted: &str| {
        let entry = lab.type_line(n(1), line);
        assert_eq!(entry.exit, Some(0), "{line}");
        let said = printed(&entry);
        assert!(said.contains(wanted), "{line}: {said}");
    };
    check("show", "node  state");
    check("log leader", "committed  put:/k");
    check("log leader 1", "1 entries before these");
    check("messages", "message  arrives");
    check("trace 1", " answered request=1 ");
    check("why 40", " - n");
    check("help", "kill NODES");
    check("help until", "leader changes");
    check("expect leader and value /k = v on leader", "");
    assert_eq!(before, (lab.run.now(), lab.run.recording().actions.len()));
}

#[test]
fn running_commands_and_console_entries_are_limited() {
    let mut lab = Lab::with_leader(3, 5);
    let first = lab.type_line_without_waiting(n(1), "sleep 3 &");
    for _ in 1..100 {
        lab.type_line_without_waiting(n(1), "sleep 3 &");
    }
    let refused = lab.type_line(n(1), "sleep 3 &");
    assert_eq!(refused.exit, Some(1));
    assert!(printed(&refused).contains("too many commands are running; the limit is 100"));
    for _ in 0..300 {
        lab.type_line(n(1), "nonsense");
    }
    assert_eq!(lab.console.entries().count(), 200);
    assert_eq!(lab.entry(first).exit, None, "running commands are kept");
    advance_until_exit(&mut lab, first);
    assert_eq!(lab.type_line(n(1), "wait").exit, Some(0));
    let deep = "timeout 1 ".repeat(100_000) + "sleep 1";
    let too_deep = lab.type_line(n(1), &deep);
    assert_eq!(too_deep.exit, Some(125), "{}", printed(&too_deep));
}

/// The command reports the nodes for which it failed.
#[test]
fn a_command_can_name_several_nodes() {
    let mut lab = Lab::with_setup(Setup::default(), 6);
    lab.type_line(n(1), "until leader");
    assert_eq!(lab.type_line(n(1), "kill n1 n2").exit, Some(0));
    let pause = lab.type_line(n(1), "pause n1 n3");
    assert_eq!(printed(&pause), "pause: n1 is down");
    assert_eq!(pause.exit, Some(1));
    assert_eq!(lab.type_line(n(1), "expect n3 is paused").exit, Some(0));
    assert_eq!(lab.type_line(n(1), "kill n3").exit, Some(0));
    assert_eq!(lab.type_line(n(1), "restart all").exit, Some(0));
    let unmet = lab.type_line(n(1), "expect n3 is down");
    assert_eq!(
        printed(&unmet),
        "expect: `n3 is down' does not hold: n3 is follower"
    );
    // A test that heals everything at its end does not know what is broken.
    let none_down = lab.type_line(n(1), "restart all");
    assert_eq!(
        printed(&none_down),
        "`all' does not currently match any node"
    );
    assert_eq!(none_down.exit, Some(0));
}

/// A leader that was cut off still believes that it leads.
#[test]
fn a_leader_can_have_no_majority() {
    let mut lab = Lab::with_setup(Setup::default(), 6);
    assert_eq!(
        lab.type_line(n(1), "until leader with majority").exit,
        Some(0)
    );
    lab.type_line(n(1), "partition leader | rest");
    assert_eq!(lab.type_line(n(1), "expect leader").exit, Some(0));
    let unmet = lab.type_line(n(1), "expect leader with majority");
    assert_eq!(
        printed(&unmet),
        "expect: `leader with majority' does not hold: the leader is not followed by a majority"
    );
    assert_eq!(
        lab.type_line(n(1), "until leader with majority").exit,
        Some(0)
    );
}

/// A request that fails during an election succeeds after it.
#[test]
fn retry_runs_a_command_until_it_succeeds() {
    let mut lab = Lab::with_leader(3, 4);
    lab.type_line(n(1), "kill leader");
    let entry = lab.type_line(n(1), "retry 20 expect leader");
    assert_eq!((entry.exit, printed(&entry).as_str()), (Some(0), ""));
    lab.type_line(n(1), "kill all");
    let before = lab.run.now();
    let failed = lab.type_line(n(1), "retry 3 expect leader");
    assert_eq!(failed.exit, Some(1));
    assert_eq!(printed(&failed).lines().count(), 1, "{}", printed(&failed));
    assert_eq!(lab.run.now() - before, 3_000_000);
    // A wrong line stays wrong.
    for line in [
        "retry 3 ecpect leader",
        "retry 3",
        "retry x show",
        "retry 3 kill n9",
    ] {
        let now = lab.run.now();
        let refused = lab.type_line(n(1), line);
        assert_ne!(refused.exit, Some(0), "{line}");
        assert_eq!(lab.run.now(), now, "{line}: {}", printed(&refused));
    }
    // Each try gets the whole line, and the last one ends with the time.
    let put = lab.type_line(n(1), "retry 1 etcdctl put a <<EOF\nhere\nEOF");
    assert_eq!(put.exit, Some(124), "{}", printed(&put));
    lab.type_line(n(1), "restart all");
    let line = "ETCDCTL_ENDPOINTS=n2 retry 20 etcdctl put a <<EOF\nhere\nEOF";
    assert_eq!(printed(&lab.type_line(n(1), line)), "OK");
    assert_eq!(
        printed(&lab.type_line(n(1), "etcdctl get a --print-value-only")),
        "here\n"
    );
    // What a command prints while it runs is shown.
    let watch = lab.type_line_without_waiting(n(1), "retry 9 etcdctl watch a &");
    lab.type_line(n(1), "etcdctl put a there");
    lab.type_line(n(1), "sleep 1");
    assert!(printed(&lab.entry(watch)).contains("there"));
    lab.type_line(n(1), "retry 1 kill %1");
    assert!(lab.entry(watch).exit.is_some());
    let nested = lab.type_line(n(1), &format!("{}show", "retry 1 ".repeat(100)));
    assert!(printed(&nested).contains("nested"), "{}", printed(&nested));
}

/// A program that causes faults need not know what has happened before.
#[test]
fn a_fault_that_is_there_already_is_no_error() {
    let mut lab = Lab::with_leader(3, 4);
    for (line, says) in [
        ("restart n2", "restart: n2 is already up"),
        ("resume n2", "resume: n2 is not paused"),
        ("kill n2", ""),
        ("kill n2", "kill: n2 is already down"),
        ("kill n1 n2", "kill: n2 is already down"),
    ] {
        let entry = lab.type_line(n(3), line);
        assert_eq!(
            (entry.exit, printed(&entry).as_str()),
            (Some(0), says),
            "{line}"
        );
    }
    for impossible in ["pause n2", "resume n2"] {
        assert_eq!(
            lab.type_line(n(3), impossible).exit,
            Some(1),
            "{impossible}: n2 is down"
        );
    }
    lab.type_line(n(3), "pause n3");
    let restart = lab.type_line(n(3), "restart n3");
    assert_eq!(
        (restart.exit, printed(&restart).as_str()),
        (Some(1), "restart: n3 is paused")
    );
    let down = lab.type_line(n(3), "expect n1 is down");
    assert_eq!(down.exit, Some(0));
}
