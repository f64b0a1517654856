//! How much longer `glassraft` takes for ten times the input. `cargo xtask bench growth` runs it.

use std::fs;
use std::path::Path;
use std::process::{Command, Stdio};
use std::time::Instant;

/// The factor that no case should exceed.
const MAX_FACTOR: f64 = 15.0;

/// The name of a case, its system, and its lines. Each line is repeated with every number in place of `#`.
const SCRIPTS: [(&str, &str, &[&str]); 19] = [
    ("keys", "etcd", &["etcdctl put k# v"]),
    ("leases", "etcd", &["etcdctl lease grant 9000"]),
    ("keys", "redis", &["SET k# v"]),
    ("keys with an expiry", "redis", &["SET k# v EX 9000"]),
    ("deletes", "redis", &["SET k# v", "DEL k#"]),
    ("one list", "redis", &["RPUSH k v#"]),
    ("one queue", "redis", &["LPUSH k v#", "RPOP k"]),
    ("one set", "redis", &["SADD k v#", "SREM k v#"]),
    ("one hash", "redis", &["HSET k f# v", "HSET k f# w"]),
    ("one sorted set", "redis", &["ZADD k # v#", "ZPOPMIN k"]),
    ("children", "zookeeper", &["create /k# v"]),
    ("ephemeral nodes", "zookeeper", &["create -e /k# v"]),
    (
        "watches and deletes",
        "zookeeper",
        &["create /k# v", "get -w /k#", "delete /k#"],
    ),
    ("sessions", "zookeeper", &["zkCli.sh create /k# v"]),
    ("keys", "consul", &["consul kv put k# v"]),
    (
        "deletes",
        "consul",
        &["consul kv put k# v", "consul kv delete k#"],
    ),
    (
        "sessions",
        "consul",
        &["curl -X PUT localhost:8500/v1/session/create"],
    ),
    (
        "sessions with a TTL",
        "consul",
        &[r#"curl -X PUT -d '{"TTL":"9000s"}' localhost:8500/v1/session/create"#],
    ),
    ("services", "consul", &["consul services register -name s#"]),
];

fn main() {
    compare("check, timed-out writes", &["check"], 10_000, timeouts);
    compare("check, appends", &["check"], 10_000, |count| {
        kv("append", "k", "some text").repeat(count) + &kv("get", "k", &"some text".repeat(count))
    });
    for (name, outcome) in [("overlapping", "ok"), ("timed-out", "info")] {
        compare(
            &format!("check, {name} appends"),
            &["check"],
            10_000,
            |count| appends(count, outcome),
        );
    }
    compare("check, keys", &["check"], 10_000, |count| {
        repeated(&[&kv("put", "#", "v"), &kv("get", "#", "v")], count / 2)
    });
    for (name, system, lines) in SCRIPTS {
        compare(
            &format!("{system}, {name}"),
            &["exec", "--system", system],
            500,
            |count| repeated(lines, count),
        );
    }
}

fn repeated(lines: &[&str], count: usize) -> String {
    let numbered = lines
        .iter()
        .flat_map(|line| (0..count).map(|number| line.replace('#', &number.to_string()) + "\n"));
    numbered.collect()
}

/// The two events of an operation on a key-value store.
fn kv(operation: &str, key: &str, value: &str) -> String {
    let fields = format!(":process 0, :f :{operation}, :key {key:?}, :value {value:?}");
    format!("{{:type :invoke, {fields}}}\n{{:type :ok, {fields}}}\n")
}

/// Pairs of overlapping appends, of which the second ends with `outcome` and takes effect first, and a final read.
fn appends(count: usize, outcome: &str) -> String {
    let events = [(0, "invoke"), (1, "invoke"), (0, "ok"), (1, outcome)].map(|(process, kind)| {
        format!("{{:process {process}, :type :{kind}, :f :append, :key \"k\", :value \"<{process} #>\"}}")
    });
    let value = repeated(&["<1 #><0 #>"], count / 2).replace('\n', "");
    repeated(&[&events.join("\n")], count / 2) + &kv("get", "k", &value)
}

/// A history of a register in which one operation in 100 is a write that times out.
fn timeouts(count: usize) -> String {
    let operation = |number: usize| match (number % 100, number % 2) {
        (99, _) => format!("{number} :invoke :write {number}\n{number} :info :write :timed-out\n"),
        (_, 0) => format!("0 :invoke :write {number}\n0 :ok :write {number}\n"),
        _ => format!("0 :invoke :read nil\n0 :ok :read {}\n", number - 1),
    };
    (0..count).map(operation).collect()
}

/// Prints the shortest of three times for an input, and for ten times as much.
fn compare(name: &str, arguments: &[&str], count: usize, input: impl Fn(usize) -> String) {
    let file = Path::new(env!("CARGO_TARGET_TMPDIR")).join("growth.txt");
    let [small, large] = [count, 10 * count].map(|size| {
        fs::write(&file, input(size)).expect("the input can be written");
        (0..3)
            .map(|_| seconds(arguments, &file))
            .fold(f64::INFINITY, f64::min)
    });
    let factor = large / small;
    let remark = if factor > MAX_FACTOR {
        ", too steep"
    } else {
        ""
    };
    println!(
        "{name:32}{count:6}: {small:.3} s; ten times: {large:.3} s; factor {factor:.1}{remark}"
    );
}

fn seconds(arguments: &[&str], file: &Path) -> f64 {
    let start = Instant::now();
    let status = Command::new(env!("CARGO_BIN_EXE_glassraft"))
        .args(arguments)
        .arg(file)
        .stdout(Stdio::null())
        .status();
    // The status 3 means that a check has reached its limit, as it does with thousands of leases.
    let code = status.expect("glassraft starts").code();
    assert!(matches!(code, Some(0 | 3)), "{arguments:?}: {code:?}");
    start.elapsed().as_secs_f64()
}
