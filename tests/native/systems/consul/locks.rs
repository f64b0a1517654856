//! Locks and sessions while their holders pause or die.

use glassraft_base::{Micros, NodeId};
use glassraft_consul::{CheckStatus, SERF_HEALTH};
use glassraft_run::Run;
use glassraft_tests::{Lab, printed};
use glassraft_world::ProgramAction;

use super::lab::{
    SECOND, assert_promises, cluster, contents, fail, followers, program, send, succeed,
};

const TTL: Micros = 15 * SECOND;
const LOCK_DELAY: Micros = 15 * SECOND;

/// `consul lock` tries again every 5 s.
const RETRY: Micros = 5 * SECOND;

/// The session that holds a lock, as a node knows it.
fn holder(run: &Run, node: NodeId, key: &str) -> Option<String> {
    let entry = contents(run, node).state.keys.get(key)?;
    entry.session.as_deref().map(str::to_owned)
}

/// Waits until the holder of a lock changes. Returns the time that this takes.
fn until_changed(lab: &mut Lab, node: NodeId, key: &str) -> Micros {
    let began = lab.run.now();
    let old = holder(&lab.run, node, key);
    while holder(&lab.run, node, key) == old {
        let is_early = lab.run.now() < began + 100 * SECOND;
        assert!(is_early, "{old:?} still holds {key}");
        lab.run_for(SECOND / 100);
        lab.console.poll(&mut lab.run);
    }
    lab.run.now() - began
}

#[test]
fn the_lock_of_a_paused_holder_is_free_after_twice_its_ttl_and_the_delay() {
    let mut lab = cluster(3, 1);
    let node = followers(&mut lab)[0];
    let first = "consul lock -verbose jobs sleep 500 &";
    let first = lab.type_line_without_waiting(node, first);
    lab.run_for(SECOND);
    let key = "jobs/.lock";
    assert!(holder(&lab.run, node, key).is_some());
    let second = "consul lock -verbose jobs sleep 3 &";
    let second = lab.type_line_without_waiting(node, second);
    lab.run_for(SECOND);

    let holding = program(&lab.run, "500");
    send(&mut lab, holding, ProgramAction::Pause);
    let released = until_changed(&mut lab, node, key);
    // It has renewed its session at most half a TTL before.
    let expected = 2 * TTL - TTL / 2..=2 * TTL + SECOND / 10;
    assert!(expected.contains(&released), "{released} µs");
    assert_eq!(holder(&lab.run, node, key), None);
    let taken = until_changed(&mut lab, node, key);
    let delay = LOCK_DELAY..=LOCK_DELAY + RETRY + SECOND / 10;
    assert!(delay.contains(&taken), "{taken} µs");

    // Until it continues, the first holder knows nothing.
    assert!(!printed(&lab.entry(first)).contains("Lock lost"));
    send(&mut lab, holding, ProgramAction::Resume);
    lab.run_for(10 * SECOND);
    lab.console.poll(&mut lab.run);
    assert!(printed(&lab.entry(first)).contains("Lock lost, killing child"));
    assert!(printed(&lab.entry(second)).contains("Child terminated, releasing lock"));
    assert_promises(&mut lab);
}

#[test]
fn the_death_of_an_agent_frees_its_locks() {
    for seed in 1..=10 {
        let create = |node: NodeId| {
            let port = 8499 + u16::from(node.number());
            format!("curl -X PUT http://127.0.0.1:{port}/v1/session/create")
        };
        let session = |lab: &mut Lab, node| {
            let created = succeed(lab, node, &create(node));
            created.split('"').nth(3).expect("an identifier").to_owned()
        };
        let mut lab = cluster(3, seed);
        let leader = lab.leader();
        let dying = followers(&mut lab)[0];
        let [first, second] = [dying, leader].map(|node| session(&mut lab, node));
        let acquire = |id: &str| format!("consul kv put -acquire -session={id} lock/job A");
        succeed(&mut lab, leader, &acquire(&first));

        lab.crash(dying);
        let serf_health = |run: &Run| {
            let catalog = &contents(run, leader).state.catalog;
            let check = catalog.check(&dying.to_string(), SERF_HEALTH);
            check.expect("every node has the check").status
        };
        let released = until_changed(&mut lab, leader, "lock/job");
        let expected = 5 * SECOND..=7 * SECOND + SECOND / 10;
        assert!(expected.contains(&released), "seed {seed}: {released} µs");
        // The same entry has ended the session.
        assert_eq!(serf_health(&lab.run), CheckStatus::Critical);
        let sessions = &contents(&lab.run, leader).state.sessions;
        assert!(!sessions.contains_key(first.as_str()));

        lab.run_for(LOCK_DELAY - SECOND);
        let refused = fail(&mut lab, leader, &acquire(&second));
        assert_eq!(refused, "Error! Did not acquire lock");
        lab.run_for(SECOND);
        succeed(&mut lab, leader, &acquire(&second));

        lab.restart(dying);
        lab.run_for(SECOND);
        assert_eq!(serf_health(&lab.run), CheckStatus::Passing);
        assert_promises(&mut lab);
    }
}

#[test]
fn a_new_leader_starts_the_timers_of_sessions_afresh() {
    let mut lab = cluster(3, 1);
    let leader = lab.leader();
    let other = followers(&mut lab)[0];
    let port = 8499 + u16::from(other.number());
    let url = format!("http://127.0.0.1:{port}/v1/session/create");
    succeed(
        &mut lab,
        other,
        &format!("curl -X PUT -d '{{\"TTL\":\"15s\"}}' {url}"),
    );
    lab.run_for(10 * SECOND);
    lab.crash(leader);
    let new = super::lab::next_leader(&mut lab, leader);
    lab.run_for(SECOND);
    let began = lab.run.now();
    let sessions = |run: &Run| contents(run, new).state.sessions.len();
    while sessions(&lab.run) > 0 {
        lab.run_for(SECOND / 10);
        assert!(lab.run.now() < began + 3 * TTL);
    }
    let lived = lab.run.now() - began;
    assert!(
        (2 * TTL - 2 * SECOND..=2 * TTL).contains(&lived),
        "{lived} µs"
    );
    assert_promises(&mut lab);
}

#[test]
fn a_paused_program_is_interrupted_when_it_continues() {
    let mut lab = cluster(3, 1);
    let node = followers(&mut lab)[0];
    let typed = lab.type_line_without_waiting(node, "consul lock -verbose jobs sleep 500 &");
    lab.run_for(SECOND);
    let holding = program(&lab.run, "500");
    send(&mut lab, holding, ProgramAction::Pause);
    send(&mut lab, holding, ProgramAction::Interrupt);
    lab.run_for(SECOND);
    assert!(holder(&lab.run, node, "jobs/.lock").is_some());
    send(&mut lab, holding, ProgramAction::Resume);
    lab.run_for(SECOND);
    lab.console.poll(&mut lab.run);
    assert_eq!(holder(&lab.run, node, "jobs/.lock"), None);
    assert!(printed(&lab.entry(typed)).contains("Cleanup succeeded"));
}
