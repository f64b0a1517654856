//! The shell commands in guides to ZooKeeper, Redis and Consul are not sent to those systems' clients.

use glassraft_tests::{Lab, n, printed};
use glassraft_world::Setup;
use glassraft_world::SystemKind::{self, Consul, Redis, ZooKeeper};

#[track_caller]
fn check(system: SystemKind, line: &str, expected: &str, exit: i32) {
    let mut lab = Lab::with_setup(Setup::of_system(system), 1);
    lab.run_for(3_000_000);
    let entry = lab.type_line(n(1), line);
    let output = printed(&entry);
    assert!(output.contains(expected), "{line}: {output}");
    assert_eq!(entry.exit, Some(exit), "{line}: {output}");
}

#[test]
fn a_four_letter_word_can_be_piped_into_nc() {
    for line in [
        "echo ruok | nc localhost 2181",
        "echo -n \"ruok\"|nc -q 1 127.0.0.1 2182; echo",
        "printf 'ruok\\n' | nc localhost 2181 -w2",
        "echo ruok | timeout 2 nc -N localhost 2183 | grep imok",
        "echo ruok | docker exec -i zk1 nc localhost 2181",
        "bash -c 'echo ruok | nc localhost 2181'",
        "answer=$(echo ruok | nc localhost 2181); echo $answer",
    ] {
        check(ZooKeeper, line, "imok", 0);
    }
    check(
        ZooKeeper,
        "echo srvr | nc localhost 2182 | grep -c Mode",
        "1",
        0,
    );
    check(ZooKeeper, "kill n2; echo ruok | nc localhost 2182", "", 1);
    check(
        ZooKeeper,
        "pause n2; echo ruok | nc -w 2 localhost 2182",
        "",
        124,
    );
}

#[test]
fn requests_can_be_piped_into_a_client() {
    check(ZooKeeper, "echo 'ls /' | bin/zkCli.sh", "[zookeeper]", 0);
    check(Redis, "echo PING|redis-cli", "PONG", 0);
    check(Redis, "echo -e 'SET a 41\\nINCR a' | redis-cli", "42", 0);
    check(Redis, "echo a|b", "\"a|b\"", 0);
}

#[test]
fn other_programs_are_refused_with_advice() {
    for (system, line, advice) in [
        (ZooKeeper, "zkServer.sh status", "echo srvr | nc"),
        (ZooKeeper, "ping n1", "`show'"),
        (ZooKeeper, "watch -n1 ls", "`show'"),
        (ZooKeeper, "etcdctl get a", "`help'"),
        (ZooKeeper, "sudo ./bin/zkServer.sh stop", "kill n1"),
        (ZooKeeper, "telnet localhost 2181", "four-letter word"),
        (ZooKeeper, "zkCleanup.sh -n 3", "`help'"),
        (ZooKeeper, "tail -f zookeeper.out", "reading a file"),
        (Redis, "redis-sentinel sentinel.conf", "26379"),
        (Redis, "redis-benchmark -q", "`help'"),
        (Redis, "ps aux | grep redis", "`show'"),
        (
            Redis,
            "echo PING | nc localhost 6379",
            "only with ZooKeeper",
        ),
        (Consul, "systemctl stop consul", "kill n1"),
    ] {
        check(system, line, advice, 127);
    }
}
