//! The condition `a property is broken`, while a page advances the time.

use glassraft_run::TraceLimits;
use glassraft_tests::{Lab, n, printed};
use glassraft_world::promises::Promise;

/// Loses a committed entry through lying disks. The next election violates a safety property.
fn lose_an_entry(lab: &mut Lab) {
    for line in [
        "disk followers lies",
        "etcdctl put a 1",
        "until value a = 1 on all",
    ] {
        let entry = lab.type_line(n(1), line);
        assert_eq!(entry.exit, Some(0), "{line}: {}", printed(&entry));
    }
    let leader = lab.leader();
    lab.type_line(n(1), "kill all");
    lab.run_for(500_000);
    for node in (1..=3).map(n).filter(|node| *node != leader) {
        lab.restart(node);
    }
}

#[test]
fn a_property_can_be_named_in_two_ways() {
    let mut lab = Lab::with_leader(3, 8);
    for (line, exit) in [
        ("expect no property is violated", 0),
        ("expect no promise is broken", 0),
        ("expect a property is violated", 1),
        ("expect a promise is broken", 1),
        ("expect no property is broken", 2),
        ("expect a promise is violated", 2),
    ] {
        assert_eq!(lab.type_line(n(1), line).exit, Some(exit), "{line}");
    }
}

/// The condition stays true afterwards.
#[test]
fn until_stops_at_the_event_that_violates_a_property() {
    let mut lab = Lab::with_leader(3, 8);
    let all_kept = lab.type_line(n(1), "expect no promise is broken");
    assert_eq!(all_kept.exit, Some(0), "{}", printed(&all_kept));
    let shown = printed(&lab.type_line(n(1), "show"));
    assert!(shown.ends_with("promises: all 11 kept"), "{shown}");
    let refused = lab.type_line(n(1), "expect a promise is broken");
    assert_eq!(refused.exit, Some(1));
    assert_eq!(
        printed(&refused),
        "expect: `a property is violated' does not hold: no property is violated"
    );

    lose_an_entry(&mut lab);
    let id = lab.type_line_without_waiting(n(1), "until a promise is broken");
    let later = lab.run.now() + 60_000_000;
    assert!(!lab.console.advance_to(&mut lab.run, later, || false));
    let entry = lab.entry(id);
    assert_eq!(entry.exit, Some(0), "{}", printed(&entry));
    let (property, at) = lab
        .console
        .observer()
        .first_violation()
        .expect("a property was violated");
    let when = lab.run.trace().get(at).expect("the event is kept").at;
    assert_eq!(when, lab.run.now(), "the run stopped at the event");

    lab.run_for(5_000_000);
    let failed = lab.type_line(n(1), "expect no promise is broken");
    let found = format!(
        "expect: `no property is violated' does not hold: event {} violated {}",
        at.0,
        property.name()
    );
    assert_eq!((failed.exit, printed(&failed)), (Some(1), found));
    let after = printed(&lab.type_line(n(1), "show"));
    let expected = format!("{} broken by event {}", property.name(), at.0);
    assert!(after.contains(&expected), "{after}");
}

/// If the console advances the run, every event is checked. Otherwise events can be dropped first,
/// and `show` says how far the checks got.
#[test]
fn show_reports_how_far_the_run_was_checked() {
    let mut lab = Lab::with_leader(3, 2);
    lab.type_line(n(1), "clients 100 think 1ms..2ms");
    // Advance by twice the capacity of the record at once.
    let most = TraceLimits::default().max_events as u64;
    let per_second = {
        lab.run_for(20_000_000);
        lab.run.trace().len() / 20
    };
    let long_us = 2 * most / per_second * 1_000_000;
    let later = lab.run.now() + long_us;
    lab.console.advance_to(&mut lab.run, later, || false);
    assert!(
        lab.run.trace().dropped() > most / 2,
        "many events are dropped"
    );
    assert_eq!(lab.console.observer().seen(), lab.run.trace().len());
    let shown = printed(&lab.type_line(n(1), "show"));
    let all_kept = format!("promises: all {} kept", Promise::ALL.len());
    assert!(shown.ends_with(&all_kept), "{shown}");

    let seen = lab.console.observer().seen();
    lab.run.advance(later + long_us);
    assert!(lab.console.observe(&lab.run).is_err());
    let after = printed(&lab.type_line(n(1), "show"));
    let len = lab.run.trace().len();
    let partly = format!("{all_kept} (checked up to event {seen} of {len})");
    assert!(after.ends_with(&partly), "{after}");
}
