//! What people bring along: programs by their path, links out of a chat, and options that the simulation lacks.

use std::fs;

use crate::process::{glassraft, output, text};

/// What lines print on three nodes, and what the program prints as errors.
fn run(arguments: &[&str], input: &str) -> String {
    let printed = output(arguments, input.as_bytes());
    text(&[printed.stdout, printed.stderr].concat())
}

fn assert_ends(system: &str, lines: &str, end: &str) {
    let printed = run(
        &["exec", "--system", system, "--nodes", "3", "--seed", "7"],
        &format!("{lines}\n"),
    );
    assert!(printed.ends_with(&format!("{end}\n")), "{printed}");
}

#[test]
fn programs_are_found_by_their_path() {
    assert_ends(
        "etcd",
        "timeout 5 /usr/local/bin/etcdctl put a 1\n./etcdctl get a",
        "a\n1\n[exit 0]",
    );
    assert_ends(
        "zookeeper",
        "bin/zkCli.sh -server 127.0.0.1:2181 ls /",
        "[zookeeper]\n[exit 0]",
    );
    assert_ends("redis", "src/redis-cli ping", "PONG\n[exit 0]");
    assert_ends("consul", "./consul kv put city Oslo", "city\n[exit 0]");
}

#[test]
fn a_lock_ends_with_the_status_of_its_command() {
    assert_ends(
        "etcd",
        "etcdctl lock jobs etcdctl get",
        "Error: exit status 128\n[exit 128]",
    );
}

#[test]
fn what_would_do_nothing_is_refused() {
    let register =
        |body| format!("curl -s -XPUT -d '{body}' localhost:8500/v1/agent/service/register");
    for (system, line, reason) in [
        (
            "consul",
            "consul lock jobs consul kv put done 1",
            "`echo TEXT'\n[exit 1]",
        ),
        (
            "consul",
            "consul kv put -datacenter=dc2 a 1",
            "only dc1\n[exit 1]",
        ),
        (
            "consul",
            "curl -s -XPUT -d 1 localhost:8500/v1/kv/a?dc=dc2",
            "No path to datacenter\n[exit 0]",
        ),
        (
            "consul",
            "curl -s localhost:8500/v1/catalog/nodes?filter=Node==n2",
            "no ?filter\n[exit 0]",
        ),
        (
            "consul",
            &register(r#"{"Name":"a","Check":{"HTTP":"/"}}"#),
            "without a TTL\n[exit 0]",
        ),
        (
            "consul",
            &register(r#"{"Name":"a","Checks":[{"TTL":"5s"}]}"#),
            "one Check\n[exit 0]",
        ),
        (
            "redis",
            "redis-server --appendonly yes",
            "change its settings\n[exit 1]",
        ),
        ("zookeeper", "ls -R -w /", "`addWatch PATH'\n[exit 1]"),
        (
            "etcd",
            "etcdctl get a -d example.invalid",
            "does not support --discovery-srv\n[exit 1]",
        ),
    ] {
        assert_ends(system, line, reason);
    }
}

#[test]
fn what_did_nothing_has_its_effect() {
    let delete = r#"consul kv put a 1
curl -s -XPUT -d '[{"kv":{"verb":"delete","key":"a"}}]' localhost:8500/v1/txn
consul kv get a"#;
    assert_ends("consul", delete, "No key exists at: a\n[exit 1]");
    assert_ends(
        "redis",
        "SET a 1\nSAVE\nFLUSHALL\nkill all\nrestart all\nsleep 10\nredis-cli -p 6379 GET a",
        "(nil)\n[exit 0]",
    );
    let lines = "redis-cli CONFIG SET notify-keyspace-events Ex\nredis-cli -p 6379 PSUBSCRIBE __key* &\nsleep 1\nredis-cli -p 6379 SET a 1 EX 1\nsleep 3\n";
    let events = run(&["exec", "--system", "redis"], lines);
    assert!(
        events.contains("__:expired") && !events.contains("__:set"),
        "{events}"
    );
}

#[test]
fn a_link_out_of_a_chat_is_the_same_run() {
    let plain = run(&["unlink", "system=redis&nodes=3&seed=12"], "");
    assert!(plain.contains("\"seed\""), "{plain}");
    for link in [
        "http://127.0.0.1/#system=redis&amp;nodes=3&amp;amp;seed=12",
        "&lt;http://127.0.0.1/#system=redis&#038;nodes=3&#x26;seed=12&gt;",
        "(see http://127.0.0.1/#system=redis&nodes=3&seed=12).",
        "[a run](http://127.0.0.1/#system=redis&nodes=3&seed=12&at=5.100&view=present)",
        "<http://127.0.0.1/#system%3Dredis%26nodes%3D3%26seed%3D12>,",
    ] {
        assert_eq!(run(&["unlink", link], ""), plain, "{link}");
    }
    for wrapped in [
        format!("// my run\n{plain}"),
        format!("```json\n{plain}```\n"),
    ] {
        let error = run(&["link", "-"], &wrapped);
        assert!(
            error.contains("not plain JSON") && error.contains("line 2"),
            "{error}"
        );
    }
}

#[test]
fn a_history_can_be_large_and_needs_numbers_for_its_processes() {
    let line = |operation| format!("INFO  jepsen.util - {operation}\n");
    let start = line("0 :invoke :write 1") + &line(":nemesis :info :start nil");
    let large = start.clone() + &"INFO  jepsen.core - a line of another part\n".repeat(250_000);
    assert_eq!(
        run(&["check", "-"], &large),
        "standard input\tlinearizable\n"
    );
    for history in [
        start + &line("alice :invoke :write 2"),
        "\n\n{:process :alice, :type :invoke, :f :read}".to_owned(),
    ] {
        let error = run(&["check", "-"], &history);
        assert!(error.contains("line 3: the process `alice'"), "{error}");
    }
}

#[test]
fn a_finding_is_printed_although_its_file_cannot_be_written() {
    let folder = tempfile::tempdir().expect("a folder");
    for seed in 0..200 {
        fs::create_dir(folder.path().join(format!("soak-{seed}.json")))
            .expect("the folder can be written");
    }
    let mut soak = glassraft(&[
        "soak",
        "--seeds",
        "0..200",
        "--jobs",
        "1",
        "--break",
        "apply-twice",
    ]);
    let printed = soak
        .current_dir(&folder)
        .output()
        .expect("the program starts");
    let finding = text(&printed.stdout);
    let error = text(&printed.stderr);
    assert!(
        finding.contains("was violated") && finding.contains("#modified-raft="),
        "{finding}"
    );
    assert!(error.contains(".json: "), "{error}");
}

#[test]
fn help_takes_a_subcommand() {
    assert_eq!(run(&["help", "exec"], ""), run(&["exec", "--help"], ""));
}
