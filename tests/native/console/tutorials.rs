//! What beginners type: the commands of the first pages that each system has for them, in their order.

use glassraft_console::BlockingConsole;
use glassraft_world::{Setup, SystemKind};

/// Runs lines on three nodes. Each comes with a part of what the real program prints.
fn follow(system: SystemKind, steps: &[(&str, &str)]) {
    let setup = Setup {
        nodes: 3,
        ..Setup::of_system(system)
    };
    let mut console = BlockingConsole::new(setup, 7).expect("the setup is valid");
    for (typed, expected) in steps {
        let printed: String = typed
            .lines()
            .filter_map(|line| console.run_line(line))
            .collect();
        assert!(printed.contains(expected), "{typed}:\n{printed}");
    }
}

/// The variables at the start of etcd's demo, with the addresses of its machines.
const MACHINES: &str = "\
export ETCDCTL_API=3
HOST_1=10.240.0.17
HOST_2=10.240.0.18
HOST_3=10.240.0.19
ENDPOINTS=$HOST_1:2379,$HOST_2:2379,$HOST_3:2379";

#[test]
fn the_demo_of_etcd_can_be_followed() {
    follow(
        SystemKind::Etcd,
        &[
            (MACHINES, "[exit 0]"),
            (
                "etcdctl --endpoints=$ENDPOINTS member list",
                "started, n3, http://n3:2380",
            ),
            (
                "etcdctl --endpoints=$ENDPOINTS put foo \"Hello World!\"",
                "OK",
            ),
            (
                "etcdctl --endpoints=$ENDPOINTS get foo",
                "foo\nHello World!",
            ),
            (
                "etcdctl --endpoints=$ENDPOINTS --write-out=\"json\" get foo",
                "\"SGVsbG8gV29ybGQh\"",
            ),
            ("etcdctl --endpoints=$ENDPOINTS put web1 value1", "OK"),
            ("etcdctl --endpoints=$ENDPOINTS put web2 value2", "OK"),
            (
                "etcdctl --endpoints=$ENDPOINTS get web --prefix",
                "web1\nvalue1\nweb2\nvalue2",
            ),
            ("etcdctl --endpoints=$ENDPOINTS del web --prefix", "\n2\n"),
            ("etcdctl --endpoints=$ENDPOINTS put user1 bad", "OK"),
            (
                "etcdctl --endpoints=$ENDPOINTS txn --interactive <<'END'\n\
             value(\"user1\") = \"bad\"\n\ndel user1\n\nput user1 good\n\nEND",
                "SUCCESS\n\n1",
            ),
            (
                "etcdctl --endpoints=$ENDPOINTS watch stock --prefix &",
                "[exit 0]",
            ),
            (
                "etcdctl --endpoints=$ENDPOINTS put stock1 10",
                "PUT\nstock1\n10",
            ),
            ("kill %1", "[exit 0]"),
            (
                "etcdctl --endpoints=$ENDPOINTS lease grant 300",
                "granted with TTL(300s)",
            ),
            (
                "etcdctl --write-out=table --endpoints=$ENDPOINTS endpoint status",
                "│ 10.240.0.18:2379 │",
            ),
            (
                "etcdctl --endpoints=$ENDPOINTS endpoint health",
                "10.240.0.19:2379 is healthy",
            ),
            ("ENDPOINTS=$HOST_1:2379", "[exit 0]"),
            (
                "etcdctl --endpoints=$ENDPOINTS snapshot save my.db",
                "Snapshot saved at my.db",
            ),
            (
                "etcdctl --write-out=table --endpoints=$ENDPOINTS snapshot status my.db",
                "TOTAL KEYS",
            ),
        ],
    );
}

#[test]
fn the_demo_of_auth_can_be_followed() {
    follow(
        SystemKind::Etcd,
        &[
            ("export ETCDCTL_API=3\nENDPOINTS=localhost:2379", "[exit 0]"),
            (
                "etcdctl --endpoints=${ENDPOINTS} role add root",
                "Role root created",
            ),
            (
                "etcdctl --endpoints=${ENDPOINTS} role grant-permission root readwrite foo",
                "Role root updated",
            ),
            (
                "etcdctl --endpoints=${ENDPOINTS} role get root",
                "KV Read:\n\t[, <open ended>",
            ),
            (
                "etcdctl --endpoints=${ENDPOINTS} user add root:123",
                "User root created",
            ),
            (
                "etcdctl --endpoints=${ENDPOINTS} user grant-role root root",
                "Role root is granted to user root",
            ),
            (
                "etcdctl --endpoints=${ENDPOINTS} user get root",
                "Roles: root",
            ),
            (
                "etcdctl --endpoints=${ENDPOINTS} auth enable",
                "Authentication Enabled",
            ),
            (
                "etcdctl --endpoints=${ENDPOINTS} --user=root:123 put foo bar",
                "OK",
            ),
            (
                "etcdctl --endpoints=${ENDPOINTS} get foo",
                "user name is empty",
            ),
            (
                "etcdctl --endpoints=${ENDPOINTS} --user=root:123 get foo",
                "foo\nbar",
            ),
        ],
    );
}

#[test]
fn the_page_about_keys_can_be_followed() {
    follow(
        SystemKind::Etcd,
        &[
            ("etcdctl version", "API version: 3.7"),
            ("etcdctl put foo bar", "OK"),
            ("etcdctl put foo1 bar1", "OK"),
            ("etcdctl put foo2 bar2", "OK"),
            ("etcdctl put foo3 bar3", "OK"),
            ("etcdctl get foo --hex", "\\x66\\x6f\\x6f\n\\x62\\x61\\x72"),
            ("etcdctl get foo --print-value-only", "\nbar\n[exit 0]"),
            (
                "etcdctl get foo foo3",
                "foo\nbar\nfoo1\nbar1\nfoo2\nbar2\n[exit 0]",
            ),
            (
                "etcdctl get --prefix --limit=2 foo",
                "foo\nbar\nfoo1\nbar1\n[exit 0]",
            ),
            ("etcdctl get --from-key foo2", "foo2\nbar2\nfoo3\nbar3"),
            ("etcdctl get foo -w=json", "\"count\":1"),
            ("etcdctl del foo foo9", "\n4\n"),
            ("etcdctl put zoo val", "OK"),
            ("etcdctl del --prev-kv zoo", "1\nzoo\nval"),
            ("etcdctl watch --rev=2 --prev-kv foo &", "[exit 0]"),
            ("etcdctl put foo bar_latest", "PUT\nfoo\nbar_latest"),
            ("etcdctl compact 5", "compacted revision 5"),
            (
                "etcdctl get --rev=4 foo",
                "required revision has been compacted",
            ),
            (
                "etcdctl lease timetolive --keys 1",
                "lease 0000000000000001 already expired",
            ),
        ],
    );
}

#[test]
fn getting_started_with_zookeeper_can_be_followed() {
    follow(
        SystemKind::ZooKeeper,
        &[
            ("[zkshell: 8] ls /", "[zookeeper]"),
            ("[zkshell: 9] create /zk_test my_data", "Created /zk_test"),
            ("[zkshell: 11] ls /", "[zk_test, zookeeper]"),
            ("[zkshell: 12] get /zk_test", "my_data"),
            ("[zkshell: 14] set /zk_test junk", "[exit 0]"),
            ("[zkshell: 15] get /zk_test", "junk"),
            ("[zkshell: 16] delete /zk_test", "[exit 0]"),
            ("[zkshell: 17] ls /", "[zookeeper]"),
        ],
    );
}

#[test]
fn the_data_types_of_redis_can_be_followed() {
    follow(
        SystemKind::Redis,
        &[
            ("> SET bike:1 Deimos", "OK"),
            ("> GET bike:1", "\"Deimos\""),
            ("> set bike:1 bike nx", "(nil)"),
            ("> set bike:1 bike xx", "OK"),
            (
                "> mset bike:1 \"Deimos\" bike:2 \"Ares\" bike:3 \"Vanth\"",
                "OK",
            ),
            ("> mget bike:1 bike:2 bike:3", "2) \"Ares\""),
            ("> set total_crashes 0", "OK"),
            ("> incr total_crashes", "(integer) 1"),
            ("> incrby total_crashes 10", "(integer) 11"),
            ("> LPUSH bikes:repairs bike:1", "(integer) 1"),
            ("> LPUSH bikes:repairs bike:2", "(integer) 2"),
            ("> RPOP bikes:repairs", "\"bike:1\""),
            ("> LLEN bikes:repairs", "(integer) 1"),
            ("> LRANGE bikes:repairs 0 -1", "1) \"bike:2\""),
            (
                "> SADD bikes:racing:france bike:1 bike:2 bike:3",
                "(integer) 3",
            ),
            ("> SADD bikes:racing:usa bike:1 bike:4", "(integer) 2"),
            ("> SISMEMBER bikes:racing:usa bike:1", "(integer) 1"),
            (
                "> SINTER bikes:racing:france bikes:racing:usa",
                "1) \"bike:1\"",
            ),
            (
                "> HSET bike:1:stats model Deimos brand Ergonom price 4972",
                "(integer) 3",
            ),
            ("> HGET bike:1:stats price", "\"4972\""),
            ("> HINCRBY bike:1:stats price 100", "(integer) 5072"),
            (
                "> ZADD racer_scores 10 \"Norem\" 12 \"Castilla\"",
                "(integer) 2",
            ),
            ("> ZRANGE racer_scores 0 -1", "1) \"Norem\""),
            ("> ZREVRANGE racer_scores 0 -1", "1) \"Castilla\""),
            ("> ZRANK racer_scores \"Norem\"", "(integer) 0"),
            ("> EXPIRE bike:1 10", "(integer) 1"),
            ("> TTL bike:1", "(integer) "),
            ("> DEL bike:2", "(integer) 1"),
            ("> EXISTS bike:2", "(integer) 0"),
        ],
    );
}

#[test]
fn the_key_value_store_of_consul_can_be_followed() {
    follow(
        SystemKind::Consul,
        &[
            ("$ consul members", "alive"),
            (
                "$ consul kv put redis/config/minconns 1",
                "Success! Data written to: redis/config/minconns",
            ),
            ("$ consul kv put redis/config/maxconns 25", "Success!"),
            (
                "$ consul kv put -flags=42 redis/config/users/admin abcd1234",
                "Success!",
            ),
            ("$ consul kv get redis/config/minconns", "\n1\n"),
            (
                "$ consul kv get -detailed redis/config/users/admin",
                "Flags            42",
            ),
            ("$ consul kv get -recurse", "redis/config/maxconns:25"),
            (
                "$ consul kv delete redis/config/minconns",
                "Success! Deleted key: redis/config/minconns",
            ),
            ("$ consul kv put foo bar", "Success!"),
            ("$ consul kv put foo zip", "Success!"),
            ("$ consul kv get foo", "zip"),
            (
                "$ consul kv delete -recurse redis",
                "Success! Deleted keys with prefix: redis",
            ),
            ("$ curl http://localhost:8500/v1/kv/foo?raw", "zip"),
        ],
    );
}
