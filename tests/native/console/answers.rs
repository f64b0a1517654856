//! What the console answers during a fault, and that it drops or redirects nothing in silence.

use glassraft_base::Behaviour;
use glassraft_console::BlockingConsole;
use glassraft_world::{Setup, SystemKind};

fn output_with(setup: Setup, seed: u64, script: &str) -> String {
    let mut console = BlockingConsole::new(setup, seed).unwrap();
    let printed = String::from_iter(
        script
            .lines()
            .filter_map(|line| console.run_line(line.trim())),
    );
    printed + &console.finish().unwrap_or_default() + &console.run_line("show").unwrap()
}

fn three(system: SystemKind) -> Setup {
    Setup {
        nodes: 3,
        ..Setup::of_system(system)
    }
}

/// Checks that each script prints a text or, if that begins with `!`, that it does not.
fn check(setup: &Setup, cases: &[(&str, &str)]) {
    let faults = String::from_iter(cases.iter().filter_map(|(script, wanted)| {
        let printed = output_with(setup.clone(), 1, script);
        (printed.contains(wanted.trim_start_matches('!')) == wanted.starts_with('!'))
            .then(|| format!("# wanted {wanted:?}\n{printed}"))
    }));
    assert!(faults.is_empty(), "{faults}");
}

fn etcd(cases: &[(&str, &str)]) {
    check(&three(SystemKind::Etcd), cases);
}

#[test]
fn a_watch_ends_without_a_leader_but_outlasts_a_failover() {
    let cancelled = "watch was canceled (etcdserver: no leader)\nError: watch is canceled by the server\n[exit 5]";
    etcd(&[
        (
            "partition n3 | rest\nsleep 10\nn3$ timeout 0.1 etcdctl watch k",
            cancelled,
        ),
        ("kill n2 n3\ntimeout 6 etcdctl watch k", cancelled),
        ("kill n2 n3\ntimeout 3 etcdctl watch k", "[exit 124]"),
        (
            "etcdctl watch k &\nkill leader\nsleep 9\nrestart all\nsleep 9\netcdctl put k v\nsleep 9",
            "PUT\nk\nv",
        ),
        (
            "kill n2 n3\nsleep 5\netcdctl lease keep-alive --once 1",
            "Error: etcdserver: no leader\n[exit 2]",
        ),
    ]);
}

#[test]
fn a_new_leader_restarts_a_lease() {
    for seed in 0..10 {
        for change in ["kill leader\nuntil leader", "transfer n2", "transfer n3"] {
            let script = format!(
                "ID=$(etcdctl lease grant 60 | grep -oE '[0-9a-f]{{16}}')\n{change}\netcdctl lease timetolive $ID"
            );
            let printed = output_with(three(SystemKind::Etcd), seed, &script);
            assert!(
                (58..=61).any(|left| printed.contains(&format!("remaining({left}s)"))),
                "seed {seed}: {printed}"
            );
        }
    }
}

#[test]
fn a_forced_member_keeps_only_what_it_knew_to_be_committed() {
    let script = |fault| {
        format!("transfer n2\nsleep 2\netcdctl put k old\nsleep 1\nlink n2 n3 latency 300ms\nn2$ etcdctl put k new
        {fault}\netcd --name n1 --force-new-cluster\netcdctl get k")
    };
    etcd(&[
        (
            &script("partition n1 | rest\nkill n2 n3\nsleep 1"),
            "k\nold",
        ),
        (&script("kill all"), "k\nold"),
        (
            &script("kill all"),
            "has not learned that they are committed",
        ),
        (&script("sleep 1\nkill all"), "k\nnew"),
        (&script("sleep 1\nkill all"), "!committed"),
        (&script("sleep 1"), "can panic"),
    ]);
}

#[test]
fn a_member_checks_and_keeps_its_flags() {
    let restore = "etcdctl snapshot save b.db\nkill all\nrm -rf /var/lib/etcd
        etcdutl snapshot restore b.db --data-dir /var/lib/etcd\nsystemctl start etcd\netcdctl member list";
    etcd(&[
        (
            "etcd --listen-client-urls http://127.0.0.1:2379",
            "--advertise-client-urls is required",
        ),
        ("etcd --name n1 --election-timeout 60000", "is too long"),
        (
            "etcd --name n1 --quota-backend-bytes=-1",
            "The quota is 1 GiB",
        ),
        (
            "etcd --name n1 --election-timeout 5000\netcd --name n1 --heartbeat-interval 400",
            "![exit 1]",
        ),
        ("etcd --name n1 --data-dir /x/$UNSET_HOME", "not set"),
        ("etcd --name n1 --data-dir $HOME/$UNSET", "not set"),
        ("etcd --name n1 --data-dir ${HOME}/x", "!not set"),
        (restore, ", started, n1, "),
        (
            &format!("etcd --name oak --data-dir /var/lib/etcd\n{restore}"),
            ", started, oak, ",
        ),
    ]);
}

#[test]
fn the_local_address_of_a_pasted_host_is_that_host() {
    etcd(&[
        (
            "root@etcd1:~# systemctl stop etcd\nsleep 9\nroot@etcd2:~# etcdctl --endpoints=localhost:2379 put k v",
            "\nOK",
        ),
        (
            "[root@db2 ~]# systemctl stop etcd\n[root@db2 ~]# sudo etcdctl endpoint health",
            "n2:2379 is unhealthy",
        ),
        (
            "root@oak:~# etcdctl endpoint health\nroot@elm:~# etcdctl endpoint health",
            "n2:2379 is healthy",
        ),
    ]);
}

#[test]
fn a_pasted_command_runs_or_is_refused() {
    for (start, wanted) in [
        ("[root@box ~]#etcdctl", "\nOK"),
        ("ann@box:/opt$./etcdctl", "\nOK"),
        ("bash-5.1#etcdctl", "\nOK"),
        ("➜ root@control1:~# etcdctl", "\nOK"),
        ("❯ ann@control1:~$ sudo etcdctl", "\nOK"),
        (r"PS C:\etcd> .\etcdctl.exe", "\nOK"),
        (r"C:\Program Files\etcd>bin\etcdctl", "\nOK"),
        (r"C:\etcd>.\etcdctl.exe", "\nOK"),
        ("root@etcd2:~#./etcdctl", "stands for n2"),
        ("➜  etcd@3.5 etcdctl", "\nOK"),
        ("root@box:/opt#./backup.sh", "not found"),
        ("Usage: etcdctl", "!not found"),
        ("#etcdctl", "did not run"),
        ("$etcdctl", "not found"),
        ("box ▶ etcdctl", "not found"),
    ] {
        etcd(&[(&format!("$ echo\n{start} put k v # show it"), wanted)]);
    }
    check(
        &Setup::of_system(SystemKind::Redis),
        &[("> PING\n127.0.0.1:6379>ECHO hi", "\"hi\"")],
    );
}

#[test]
fn no_part_of_a_refused_construct_runs() {
    for (start, end) in [
        ("for k in a b; do if false; then\necho\nfi", "done"),
        ("if true; then if true; then echo; fi", "fi"),
        ("if true; then echo; else { echo; }", "fi"),
        ("case $k in a) if true; then echo; fi", ";; esac"),
        ("for k in a b\ndo", "done>/dev/null"),
        ("f() { if true; then echo; fi", "}"),
        ("if systemctl is-failed etcd\nthen", "fi"),
        ("if unknown\nthen", "fi"),
        ("while etcdctl get k", "do\necho\ndone"),
        ("f()\n{", "}"),
        ("true && for k in a; do echo x", "done"),
        ("function f\n{", "}"),
        ("[ -f /x ] && {", "}"),
        ("case $k in\n(a) if true; then\necho\nfi", "esac"),
        ("(", ")"),
        ("k=`", "`"),
    ] {
        for first in ["echo", "$ echo"] {
            let script = format!("{first}\n{start}\netcdctl put k v\n{end}\necho after");
            etcd(&[
                (&script, "!\nOK"),
                (&script, "not simulated"),
                (&script, "\nafter"),
            ]);
        }
    }
    etcd(&[
        ("```bash\netcdctl put k v\n```", "\nOK"),
        ("if the leader fails, run this\netcdctl put k v", "\nOK"),
        (
            "$ echo\nWait; do not restart it.\n$ etcdctl put k v",
            "\nOK",
        ),
    ]);
}

#[test]
fn a_session_does_not_run_the_body_of_a_block() {
    for (system, write, answer) in [
        (SystemKind::Redis, "redis-cli SET k v", "\nOK"),
        (SystemKind::ZooKeeper, "create /k v", "\nCreated"),
        (SystemKind::Raft, "put k v", "\nOK"),
    ] {
        for (start, end) in [
            ("for k in a b; do", "done"),
            ("while true\ndo", "done"),
            ("if false; then", "fi"),
            ("[ -f /x ] && {", "}"),
            ("f() {", "}"),
            ("function f {", "}"),
        ] {
            let block = format!("{start}\n{write}\n{end}");
            check(
                &Setup::of_system(system),
                &[
                    (&block, &format!("!{answer}")),
                    (&block, "not simulated"),
                    (&format!("{block}\n{write}"), answer),
                ],
            );
        }
    }
}

#[test]
fn a_block_without_an_end_takes_the_later_lines_but_a_sentence_does_not() {
    for start in [
        "while true; do",
        "while :\ndo unknown",
        "for ((;;))\ndo unknown",
        "until unknown; do unknown",
        "for k in a b\ndo",
        "for k in a b\ndo unknown",
        "for ((i=0; i<3; i++)); do # thrice",
        "true && for k in a; do echo x",
        "echo a |\nwhile read k; do",
        "if unknown\nthen",
        "if unknown\nthen echo x",
        "case $k in",
        "f() {",
        "{",
        "false || { echo x",
        "(",
        "(echo x",
        // These may be code or sentences, so the note leaves the choice to the user.
        "do kill the leader",
        "if the leader fails\nthen write again",
    ] {
        let script = format!("{start}\netcdctl put k v");
        etcd(&[(&script, "!\nOK"), (&script, "none of the later lines")]);
    }
    for start in [
        "do not stop it",
        "do not stop it\nfor k in a; do\necho\ndone",
        "Wait; do not stop it.",
        "for use in production",
        "case 2: the leader fails",
        "(see below",
        "{ \"header\": …",
        "[\n{\n\"a\": 1\n},\n{\n\"a\": 2\n}\n]",
        "etcdctl put a <<E\ndo\nE",
    ] {
        let script = format!("{start}\netcdctl put k v");
        etcd(&[(&script, "k v\nOK"), (&script, "!later lines")]);
    }
}

#[test]
fn what_the_shell_does_not_expand_gets_a_note() {
    etcd(&[
        ("etcdctl put k{1..3} v", "remain text"),
        ("echo {a,\"b\"}", "remain text"),
        ("echo \"backup-`date +%F`.db\"", "remain text"),
        ("echo '{a,b} `c`' \"{1..3}\" {}", "!remain text"),
        ("timeout 5 echo x", "\nx\n[exit 0]"),
        (&"sudo ".repeat(10_002), "too many arguments"),
    ]);
}

#[test]
fn consul_answers_a_real_request_or_says_that_it_cannot() {
    let session = r#"curl -X PUT -d '{"TTL":"0.5m","LockDelay":"1.5s"}' localhost:8500/v1/session/create
        curl localhost:8500/v1/session/list"#;
    let cases = [
        (
            "curl localhost:8500/v1/status/peers | jq length",
            "\n3\n[exit 0]",
        ),
        (
            "curl -s localhost:8500/v1/agent/self | grep leader",
            "GET /v1/agent/self is not simulated",
        ),
        (
            "curl -X PUT localhost:8500/v1/snapshot",
            "PUT /v1/snapshot is not simulated",
        ),
        (
            "curl -sf localhost:8500/v1/agent/self | grep leader",
            "is not simulated",
        ),
        (
            "curl -o /dev/null localhost:8500/v1/agent/self",
            "is not simulated",
        ),
        ("consul lock -timeout=1.5s k echo hi", "\nhi"),
        ("consul lock -timeout=5s0 k echo hi", "missing unit"),
        (
            "curl 'localhost:8500/v1/kv/k?wait=5s0'",
            "Invalid wait time",
        ),
        (session, "1500000000"),
    ];
    check(&three(SystemKind::Consul), &cases);
    let released = Setup {
        behaviour: Behaviour(10),
        ..three(SystemKind::Consul)
    };
    for (script, corrected) in cases {
        check(&released, &[(script, &format!("!{corrected}"))]);
    }
}

#[test]
fn consul_forbids_post_only_where_the_real_one_does() {
    for (options, path, wanted) in [
        (
            "-sf -X POST",
            "operator/raft/transfer-leader?id=1",
            "not simulated",
        ),
        ("-d {}", "query", "POST /v1/query is not simulated"),
        ("-d {}", "discovery-chain/web", "not simulated"),
        ("-d v", "kv/query", "method POST not allowed"),
        ("-X POST", "session/create", "method POST not allowed"),
    ] {
        let line = format!("curl {options} localhost:8500/v1/{path}");
        check(&three(SystemKind::Consul), &[(&line, wanted)]);
    }
}

#[test]
fn a_pipe_takes_a_value_but_not_the_note_that_something_is_not_simulated() {
    use SystemKind::{Consul, Redis, ZooKeeper};
    let value = "consul kv put k 'glassraft: it is not simulated'; consul kv get k";
    for (system, command, wanted) in [
        (Consul, "consul snapshot save a", "simulation has no"),
        (Consul, "curl -I localhost:8500/v1/kv/k", "has no -I"),
        (
            Consul,
            "curl -s localhost:8500/v1/agent/self",
            "not simulated",
        ),
        (
            Consul,
            "curl -s 'localhost:8500/v1/catalog/nodes?filter=a'",
            "has no ?filter",
        ),
        (Consul, value, "!\nglassraft: it"),
        (Redis, "redis-cli -n 2 GET k", "database 0 only"),
        (Redis, "redis-cli EVAL 'return 1' 0", "has no Lua"),
        (
            ZooKeeper,
            "zkCli.sh setAcl / world:anyone:r",
            "not simulated",
        ),
    ] {
        let line = format!("{command} | grep nothing");
        check(&Setup::of_system(system), &[(&line, wanted)]);
    }
}
