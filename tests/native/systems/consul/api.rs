//! The rules of keys, sessions, checks and blocking queries, as clients see them.

use glassraft_tests::{Lab, n, printed};

use super::lab::{SECOND, cluster, contents, fail, succeed};

const URL: &str = "http://127.0.0.1:8500/v1";

fn get(lab: &mut Lab, path: &str) -> String {
    succeed(lab, n(1), &format!("curl '{URL}/{path}'"))
}

fn put(lab: &mut Lab, path: &str, body: &str) -> String {
    succeed(
        lab,
        n(1),
        &format!("curl -X PUT -d '{body}' '{URL}/{path}'"),
    )
}

fn session(lab: &mut Lab, body: &str) -> String {
    let created = put(lab, "session/create", body);
    created.split('"').nth(3).expect("an identifier").to_owned()
}

/// The indexes of the key `k`: of its last change, and of its lock.
fn indexes(lab: &Lab) -> (u64, u64) {
    let state = &contents(&lab.run, n(1)).state;
    let entry = state.keys.get("k").expect("the key exists");
    (entry.modify_index, entry.lock_index)
}

#[test]
fn a_put_of_the_same_value_changes_nothing() {
    let mut lab = cluster(1, 1);
    succeed(&mut lab, n(1), "kv put k 1");
    let before = indexes(&lab);
    succeed(&mut lab, n(1), "kv put k 1");
    assert_eq!(indexes(&lab), before);
    succeed(&mut lab, n(1), "kv put -flags=7 k 1");
    assert!(indexes(&lab).0 > before.0);
}

#[test]
fn a_lock_counts_its_holders() {
    let mut lab = cluster(1, 1);
    let [one, other] = [(); 2].map(|()| session(&mut lab, "{}"));
    assert_eq!(put(&mut lab, &format!("kv/k?acquire={one}"), "a"), "true");
    assert_eq!(put(&mut lab, &format!("kv/k?acquire={one}"), "b"), "true");
    assert_eq!(
        put(&mut lab, &format!("kv/k?acquire={other}"), "c"),
        "false"
    );
    assert_eq!(indexes(&lab).1, 1);
    assert_eq!(put(&mut lab, &format!("kv/k?release={other}"), ""), "false");
    assert_eq!(put(&mut lab, &format!("kv/k?release={one}"), ""), "true");
    assert_eq!(put(&mut lab, &format!("kv/k?acquire={other}"), "c"), "true");
    assert_eq!(indexes(&lab).1, 2);
    // Locks are advisory. A plain put keeps the holder.
    succeed(&mut lab, n(1), "kv put k d");
    let state = &contents(&lab.run, n(1)).state;
    let entry = state.keys.get("k").expect("the key exists");
    assert_eq!(entry.session.as_deref(), Some(&*other));
}

#[test]
fn the_end_of_a_session_releases_or_deletes_its_keys() {
    let mut lab = cluster(1, 1);
    for (behavior, remains) in [("release", true), ("delete", false)] {
        let body = format!("{{\"Behavior\":\"{behavior}\",\"LockDelay\":\"3s\"}}");
        let id = session(&mut lab, &body);
        let key = format!("kv/{behavior}");
        put(&mut lab, &format!("{key}?acquire={id}"), "x");
        put(&mut lab, &format!("session/destroy/{id}"), "");
        let state = &contents(&lab.run, n(1)).state;
        assert_eq!(state.keys.get(behavior).is_some(), remains);
        let next = session(&mut lab, "{}");
        let acquire = format!("{key}?acquire={next}");
        assert_eq!(put(&mut lab, &acquire, "y"), "false");
        lab.run_for(3 * SECOND);
        assert_eq!(put(&mut lab, &acquire, "y"), "true");
    }
}

#[test]
fn a_transaction_has_all_its_effects_or_none() {
    let mut lab = cluster(1, 1);
    let set =
        |key: &str| format!("{{\"KV\":{{\"Verb\":\"set\",\"Key\":\"{key}\",\"Value\":\"MQ==\"}}}}");
    let missing = "{\"KV\":{\"Verb\":\"get\",\"Key\":\"missing\"}}";
    let answer = put(&mut lab, "txn", &format!("[{},{missing}]", set("k")));
    assert!(answer.contains("\"OpIndex\":1"), "{answer}");
    assert_eq!(get(&mut lab, "kv/k"), "");
    put(&mut lab, "txn", &format!("[{},{}]", set("k"), set("l")));
    assert_eq!(get(&mut lab, "kv/l?raw"), "1");
    let many = vec![set("k"); 65].join(",");
    let refused = put(&mut lab, "txn", &format!("[{many}]"));
    assert!(
        refused.contains("too many operations (65 > 64)"),
        "{refused}"
    );
}

#[test]
fn a_blocking_query_waits_for_a_change() {
    let mut lab = cluster(3, 1);
    succeed(&mut lab, n(1), "kv put k 1");
    lab.run_for(SECOND);
    let (index, _) = indexes(&lab);
    let line = format!("curl '{URL}/kv/k?raw&index={index}&wait=30s'");
    let waiting = lab.type_line_without_waiting(n(1), &line);
    succeed(&mut lab, n(2), "kv put k 1");
    succeed(&mut lab, n(2), "kv put other 1");
    lab.run_for(5 * SECOND);
    lab.console.poll(&mut lab.run);
    assert_eq!(lab.entry(waiting).exit, None);
    succeed(&mut lab, n(2), "kv put k 2");
    lab.run_for(SECOND);
    lab.console.poll(&mut lab.run);
    assert_eq!(printed(&lab.entry(waiting)), "2");

    // Without a change, the answer comes after the time and up to a sixteenth of it.
    let (newest, _) = indexes(&lab);
    let began = lab.run.now();
    let quiet = format!("curl '{URL}/kv/k?raw&index={newest}&wait=16s'");
    assert_eq!(succeed(&mut lab, n(1), &quiet), "2");
    let waited = lab.run.now() - began;
    assert!((16 * SECOND..=18 * SECOND).contains(&waited), "{waited} µs");
}

#[test]
fn a_check_that_is_not_renewed_turns_critical_and_ends_sessions() {
    let mut lab = cluster(3, 1);
    let service = "{\"Name\":\"web\",\"Check\":{\"TTL\":\"10s\",\"Status\":\"passing\"}}";
    put(&mut lab, "agent/service/register", service);
    let id = session(
        &mut lab,
        "{\"NodeChecks\":[\"serfHealth\",\"service:web\"]}",
    );
    let passing = "health/service/web?passing";
    assert!(get(&mut lab, passing).contains("\"web\""));
    lab.run_for(9 * SECOND);
    put(&mut lab, "agent/check/pass/service:web", "");
    lab.run_for(9 * SECOND);
    assert!(get(&mut lab, &format!("session/info/{id}")).contains(&id));
    lab.run_for(2 * SECOND);
    assert_eq!(get(&mut lab, passing), "[]");
    assert_eq!(get(&mut lab, &format!("session/info/{id}")), "[]");
}

#[test]
fn the_agent_repairs_the_catalog() {
    let mut lab = cluster(3, 1);
    succeed(
        &mut lab,
        n(1),
        "consul services register -name=web -port=80",
    );
    lab.crash(n(1));
    lab.run_for(20 * SECOND);
    lab.restart(n(1));
    lab.run_for(70 * SECOND);
    assert_eq!(
        succeed(&mut lab, n(2), "consul catalog services"),
        "consul\nweb"
    );
    succeed(&mut lab, n(1), "consul services deregister -id=web");
    assert_eq!(succeed(&mut lab, n(2), "consul catalog services"), "consul");
}

#[test]
fn a_stopped_agent_refuses_connections() {
    let mut lab = cluster(3, 1);
    lab.crash(n(1));
    let refused = "dial tcp 127.0.0.1:8500: connect: connection refused";
    let expected = format!("Error querying Consul agent: Get \"{URL}/kv/k\": {refused}");
    assert_eq!(fail(&mut lab, n(1), "kv get k"), expected);
    assert!(fail(&mut lab, n(1), &format!("curl {URL}/kv/k")).starts_with("curl: (7)"));
}
