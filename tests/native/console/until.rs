//! Conditions: waiting for them from a page, and checking them against recorded events.

use glassraft_console::{ConditionWait, EventOrTime, WaitResult};
use glassraft_run::Run;
use glassraft_tests::{Lab, n, printed};
use glassraft_world::EventId;

/// The page uses [`ConditionWait`] directly.
#[test]
fn a_page_waits_for_a_condition_like_the_console() {
    for (condition, is_held) in [
        ("leader changes", true),
        ("commit >= 3 on n2", true),
        ("term > 1", true),
        ("time >= 9.5s", true),
        ("event >= 900 and n1 is up", true),
        ("a property is violated within 2s", false),
        ("request 7 answered within 1.5s", false),
    ] {
        let [mut typed, mut page] = [(); 2].map(|()| {
            let mut lab = Lab::with_leader(5, 1);
            let leader = lab.leader();
            for line in ["etcdctl put a 1", "etcdctl put b 2"] {
                lab.type_line(leader, line);
            }
            lab.type_line(leader, "kill leader");
            lab
        });
        let entry = typed.type_line(n(1), &format!("until {condition}"));

        let frame = page.run.frame();
        let now = page.run.now();
        let until = ConditionWait::parse(condition, frame, now).expect("the condition is valid");
        assert!(condition.starts_with(&until.to_string()), "{until}");
        let result = loop {
            let at = page.run.now() + 16_000;
            let result = page
                .console
                .advance_until(&mut page.run, at, &until, || true);
            if let Some(result) = result {
                break result;
            }
        };
        assert_eq!(page.run.now(), typed.run.now(), "{condition}");
        assert_eq!(page.run.trace().len(), typed.run.trace().len());
        match result {
            WaitResult::Met => assert_eq!(entry.exit, Some(0), "{condition}"),
            WaitResult::TimedOut(why) => assert_eq!(printed(&entry), format!("until: {why}")),
        }
        assert_eq!(entry.exit == Some(0), is_held, "{}", printed(&entry));
    }
}

#[test]
fn a_condition_can_be_checked_against_recorded_events() {
    let lab = Lab::with_leader(3, 5);
    let run = Run::new(lab.run.setup().clone(), 5).expect("the setup is valid");
    let until = ConditionWait::parse("leader", run.frame(), 0).expect("the condition is valid");
    let mut frame = run.frame().clone();
    let mut events = lab
        .run
        .trace()
        .since(EventId(frame.events))
        .map(|(id, event)| {
            frame.apply(event);
            (id, until.check(&frame, frame.at, None))
        });
    let found = events.find(|(_, result)| result.is_some());
    let (id, result) = found.expect("the run has a leader");
    assert_eq!(result, Some(WaitResult::Met));
    assert!(frame.leader().is_some() && frame.events == id.0 + 1);
}

/// Terms and revisions are not indexes.
#[test]
fn the_word_index_is_allowed_after_log_positions() {
    let lab = Lab::with_leader(3, 1);
    let read = |line: &str| ConditionWait::parse(line, lab.run.frame(), 0);
    for what in ["commit", "applied", "last", "synced", "snapshot"] {
        let short = read(&format!("{what} >= 9 on n2")).expect("the condition is valid");
        let long = read(&format!("{what} index ≥ 9 on n2")).expect("the condition is valid");
        assert_eq!(long.to_string(), short.to_string());
    }
    for line in ["term index > 3", "revision index > 3"] {
        let error = read(line).expect_err(line);
        assert!(error.contains("`index' is not a comparison"), "{error}");
    }
}

#[test]
fn invalid_conditions_are_refused_with_the_reason() {
    let lab = Lab::with_leader(3, 1);
    for (line, complaint) in [
        ("", "a condition"),
        ("commit >= banana", "`banana' is not a whole number"),
        ("leader n9", "there is no node n9"),
        ("leader changes now", "unexpected argument `now'"),
        ("leader 'n1", "unexpected EOF"),
    ] {
        let error = ConditionWait::parse(line, lab.run.frame(), 0).expect_err(line);
        assert!(error.contains(complaint), "{line}: {error}");
    }
}

#[test]
fn time_advances_only_while_commands_wait() {
    let mut lab = Lab::with_leader(3, 1);
    let put = lab.type_line_without_waiting(n(2), "etcdctl put a 1");
    let sleep = lab.type_line_without_waiting(n(1), "sleep 0.3");
    let start = lab.run.now();
    assert!(!lab.console.advances_time());
    let waiting = lab
        .console
        .waiting_entry()
        .expect("two commands are waiting");
    assert_eq!((waiting.id, &*waiting.line), (put, "etcdctl put a 1"));
    let mut calls = 0;
    while !lab
        .console
        .advance_until_idle(&mut lab.run, start + 60_000_000, || true)
    {
        calls += 1;
        assert!(calls < 10_000, "the commands do not exit");
    }
    assert_eq!(lab.entry(put).exit, Some(0));
    assert_eq!(lab.entry(sleep).exit, Some(0));
    assert_eq!(
        lab.run.now(),
        start + 300_000,
        "time stops when the last command exits"
    );
    assert!(lab.console.waiting_entry().is_none());
}

/// Other waiting commands continue.
#[test]
fn a_command_that_advances_time_can_be_interrupted() {
    let mut lab = Lab::with_leader(3, 1);
    let until = lab.type_line_without_waiting(n(1), "until term > 99");
    let sleep = lab.type_line_without_waiting(n(2), "sleep 1");
    assert_eq!(
        lab.console.time_advancing_entry().map(|entry| entry.id),
        Some(until)
    );
    lab.console.interrupt(&mut lab.run);
    assert!(lab.console.time_advancing_entry().is_none() && !lab.console.advances_time());
    let entry = lab.entry(until);
    assert_eq!((entry.exit, &*printed(&entry)), (Some(130), "interrupted"));
    assert_eq!(lab.entry(sleep).exit, None);
}

#[test]
fn an_event_number_or_a_time_can_be_parsed() {
    let parse = |text: &str| EventOrTime::parse(text).map_err(drop);
    assert_eq!(parse("1204"), Ok(EventOrTime::Event(EventId(1_204))));
    assert_eq!(
        parse(" #1\u{202f}204 "),
        Ok(EventOrTime::Event(EventId(1_204)))
    );
    assert_eq!(parse("8.4s"), Ok(EventOrTime::Time(8_400_000)));
    assert_eq!(parse("8.4 s"), Ok(EventOrTime::Time(8_400_000)));
    assert_eq!(parse("800ms"), Ok(EventOrTime::Time(800_000)));
    for text in ["", "n1", "-3", "8.4", "99999999999999999999", "#s"] {
        assert_eq!(parse(text), Err(()), "{text}");
    }
    let frame = Lab::new(3, 1).run.frame().clone();
    for position in [EventOrTime::Event(EventId(7)), EventOrTime::Time(1_250_000)] {
        let until =
            ConditionWait::parse(&position.to_string(), &frame, 0).expect("the condition is valid");
        assert_eq!(until.to_string(), position.to_string());
    }
}
