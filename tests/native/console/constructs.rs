//! Where a construct of the shell begins and ends, in each system, with and without pasted prompts.

use glassraft_console::{BlockingConsole, text_commands};
use glassraft_world::{Setup, SystemKind};

/// Constructs that the console does not run, with `@` in the place of a write.
const REFUSED: &[&str] = &[
    "{\n@\n}",
    "{ echo a\n@\n}",
    "true && for k in a; do\n@\ndone",
    "select k in a; do\n@\ndone",
    "select k in a\ndo\n@\ndone",
    "function f\n{\n@\n}",
    "f ()\n{\n@\n}",
    "f () {\n@\n}",
    "f() (\n@\n)",
    "f(){ echo a\n@\n}",
    "seq 3|while read k;do\n@\ndone",
    "echo a | while read k\ndo\n@\ndone",
    "ls / | while read k; do\n@\ndone",
    "echo a | while read k\ndo unknown\n@\ndone",
    "time for k in a; do\n@\ndone",
    "set -e; if unknown; then\n@\nfi",
    "cd x && if unknown\nthen other\n@\nfi",
    "for((;;)); do\n@\ndone",
    "until false; do\n@\ndone",
    "until unknown\ndo other\n@\ndone",
    "test -f x || {\n@\n}",
    "cd x && (\n@\n)",
    "(cd x\n@\n)",
    "i=0; while :; do\n@\ndone",
    "! {\n@\n}",
    "coproc {\n@\n}",
    "cat >f <<E\n@\nE",
    "ssh far <<E\n@\nE",
    "tee f <<-\"E\"\n@\nE",
    ": <<E\n@\nE",
    "unknown <<E\n@\nE",
    "x=`\n@\n`",
    "x=(\n@\n)",
    "test -f x &&\n@",
    "unknown &&\n@",
    "test -f x && \\\n@",
    "awk x |\n@",
    "xargs -n1 \\\n@",
    "unknown \\\n@",
    "python3 -c \"\n@\n\"",
    "alias f='\n@\n'",
    "case $s in\ndone) echo a ;;\nfi|esac) ;;\nreset)\n@\n;;\nesac",
    "case $s\nin if) a ;& (do) b\n@\nesac",
    "for a in b; do\ns=(done failed\nif)\n@\ndone",
    "for a in b; do\n'done'\n\\done\necho $(a) done \\\ndone\n@\ndone",
    "while a; do\n((done << 1))\n[[ a && done ]]\n@\ndone",
    "if a; then\n}\ndone\n@\nfi",
    "if a; then\n(exit 1)\necho exit\n@\nfi",
    "f() {\n@\nreturn 1\n}",
    "x=$(case a in\na)\n@\nesac)",
    "x=\"$(cat <<E\nit's \"\n@\nE\n)\"",
    "case x in\nx)\n@;;\nesac",
    "case x in\n(x)\n@\n;;\nesac",
    "if a; then\nb\nelif c; then\nd\nelse\n@\nfi",
    "for a in b; do\nfor c in d; do\ne\ndone\n@\ndone",
    "for a in b; do\ncat <<E\ndone\nE\n@\ndone",
    "for a in b; do\necho it\\'s\n@\ndone",
    "for a in b; do @; done",
    "select a in b; do @; done",
    "{ @; }",
    "unknown <(\n@\n)",
    "cat <<A <<B\nA\n@\nB",
    "cat > f <<E\nx\nE\nif a; then\n@\nfi",
    "cat > \"${D:-x}/f\" <<E\n@\nE",
    "cat > `pwd`/f <<E\n@\nE",
    "while read k; do\nunknown\ndone <<E\n@\nE",
    "cat <<E &&\nx\nE\n@",
    "awk x ||\n@",
    "(unknown\n@\n)",
    "{\nunknown\n@\n}",
    "echo \"\n@\n\" > f",
    "unknown -e \"\n@\n\"",
    "unknown |\n@",
    "sort <<E\n@\nE",
    "echo a; cat >f <<E\n@\nE",
    "ls / | xargs \\\n@",
    "get k && (\n@\n)",
    "get k || {\n@\n}",
    "cat <<E | redis-cli\n@\nE",
];

const SKIPPED: &str = "# Skipped as sample output";

fn run(console: &mut BlockingConsole, script: &str) -> String {
    script
        .lines()
        .filter_map(|line| console.run_line(line))
        .collect()
}

fn commands(system: SystemKind, text: &str) -> Vec<String> {
    text_commands(system, text)
        .into_iter()
        .map(|it| it.text)
        .collect()
}

#[test]
fn no_system_runs_the_body_of_a_refused_construct() {
    for (system, write, read) in [
        (SystemKind::Etcd, "etcdctl put k zebra", "etcdctl get k"),
        (
            SystemKind::Consul,
            "consul kv put k zebra",
            "consul kv get k",
        ),
        (SystemKind::Redis, "redis-cli SET k zebra", "GET k"),
        (SystemKind::Redis, "SET k zebra", "GET k"),
        (SystemKind::ZooKeeper, "create /k zebra", "get /k"),
        (SystemKind::Raft, "put k zebra", "get k"),
    ] {
        for (before, prompt) in [("", ""), ("$ ", "$ "), ("$ jobs\n", "$ ")] {
            let mut console = BlockingConsole::new(Setup::of_system(system), 1).unwrap();
            for construct in REFUSED {
                let script = format!("{before}{}", construct.replace('@', write));
                let refusal = run(&mut console, &script);
                let value = run(&mut console, &format!("{prompt}{read}"));
                assert!(
                    refusal.contains("[exit")
                        && (refusal.contains(SKIPPED) || !refusal.ends_with("[exit 0]\n"))
                        && value.contains("[exit")
                        && !value.contains("zebra"),
                    "{system:?}, seed 1:\n{script}\n\n{refusal}{value}"
                );
            }
            run(&mut console, &format!("{prompt}{write}"));
            assert!(
                run(&mut console, &format!("{prompt}{read}")).contains("zebra"),
                "{system:?}"
            );
        }
    }
}

#[test]
fn a_body_is_no_request_to_a_students_program() {
    for construct in REFUSED {
        let found = commands(
            SystemKind::Maelstrom,
            &format!("{}\nread 1", construct.replace('@', "write 1 2")),
        );
        assert!(!found.iter().any(|it| it.starts_with("write")), "{found:?}");
        assert_eq!(found.last().unwrap(), "read 1");
    }
    let json = r#"{ "type": "echo", "echo": "$(a; do" }"#;
    assert_eq!(
        commands(SystemKind::Maelstrom, &format!("{json}\nread 1")),
        [json, "read 1"]
    );
}

#[test]
fn symbols_in_a_request_are_text() {
    for (system, write, read) in [
        (SystemKind::Redis, "SET", "GET"),
        (SystemKind::Redis, "set", "get"),
        (SystemKind::ZooKeeper, "create", "get"),
        (SystemKind::Raft, "put", "get"),
    ] {
        let mut console = BlockingConsole::new(Setup::of_system(system), 1).unwrap();
        let values = "( { x=( f(){ x;do x;if a<<b $( ` && | \\".split(' ');
        for (key, value) in values.chain(["'a; for k in b; do'"]).enumerate() {
            run(&mut console, &format!("{write} /{key} {value}"));
            let printed = run(&mut console, &format!("{read} /{key}"));
            assert!(
                printed.contains(value.trim_matches('\'')) && printed.ends_with("[exit 0]\n"),
                "{write} {value}: {printed}"
            );
        }
    }
    let mut redis = BlockingConsole::new(Setup::of_system(SystemKind::Redis), 1).unwrap();
    assert!(run(&mut redis, "echo a<<b").contains("\"a<<b\""));
    assert!(run(&mut redis, r"echo 'it\'s'").contains("\"it's\""));
    assert!(run(&mut redis, "rpush braces a && {").contains("(integer) 3"));
    assert!(run(&mut redis, "unknown -e \"a\nSET a 1\n\"\nGET a").contains("(nil)"));
    assert!(run(&mut redis, "SET note wait; if ready; then go\nPING").contains("PONG"));
    assert!(run(&mut redis, "select 0").contains("\nOK"));
    assert!(run(&mut redis, "function list").contains("has no FUNCTION"));
    assert!(run(&mut redis, "rpush tokens a && (").contains("(integer) 3"));
}

#[test]
fn a_client_succeeds_with_the_here_document_that_a_refusal_suggests() {
    for (system, client, write) in [
        (SystemKind::Redis, "redis-cli", "SET a 1"),
        (SystemKind::ZooKeeper, "zkCli.sh", "create /a 1"),
    ] {
        let mut console = BlockingConsole::new(Setup::of_system(system), 1).unwrap();
        let suggested = format!("{client} <<'EOF'");
        assert!(run(&mut console, &format!("cat <<E | {client}\n{write}\nE")).contains(&suggested));
        let printed = run(&mut console, &format!("{suggested}\n{write}\nEOF"));
        assert!(printed.ends_with("[exit 0]\n"), "{printed}");
    }
}

#[test]
fn requests_that_may_be_output_get_one_note() {
    for (system, first, requests) in [
        (SystemKind::Redis, "redis-cli PING", "SET a 1\nINCR a"),
        (SystemKind::Redis, "PING", "\tSET a 1"),
        (SystemKind::Redis, "PING", "JSON.GET a"),
        (SystemKind::Redis, "docker ps", "  flushall"),
        (
            SystemKind::Redis,
            "cat redis.conf",
            "replicaof n2 6379\n\nsave 60 1",
        ),
        (SystemKind::ZooKeeper, "zkServer.sh start", "create /a b"),
        (SystemKind::Raft, "get a", "put it back"),
        (SystemKind::Maelstrom, "read 1", "cas 1 2 3"),
    ] {
        let found = commands(system, &format!("$ {first}\nOK\n{requests}\n$ show"));
        let start = requests.trim().lines().next().unwrap();
        assert_eq!(found.len(), 3, "{found:?}");
        assert!(
            found[1].starts_with(SKIPPED) && found[1].contains(start),
            "{found:?}"
        );
    }
}

#[test]
fn the_note_does_not_hide_a_command_from_expect() {
    let mut console = BlockingConsole::new(Setup::of_system(SystemKind::Redis), 1).unwrap();
    let printed = run(&mut console, "$ ECHO hello\nhello\nexpect output hello");
    assert!(
        printed.contains(SKIPPED) && printed.ends_with("[exit 0]\n"),
        "{printed}"
    );
}

#[test]
fn output_that_leaves_something_open_holds_back_no_command() {
    let mut console = BlockingConsole::new(Setup::default(), 1).unwrap();
    for (output, prompt) in [
        ("{\n\"a\": 1,\n…", ""),
        ("it's", ""),
        ("do the following:", ""),
        ("if so", ""),
        ("<<snip>>", ""),
        ("C:\\etcd\\", ""),
        ("| a |", ""),
        ("{", "$ "),
        ("(see below", "$ "),
        ("1 << 3", "$ "),
    ] {
        let printed = run(
            &mut console,
            &format!("$ jobs\n{output}\n{prompt}etcdctl put k v"),
        );
        assert!(printed.ends_with("\nOK\n[exit 0]\n"), "{output}: {printed}");
    }
    assert_eq!(
        commands(SystemKind::Redis, "{\n\"a\":1}\nSET a 1")[2],
        "SET a 1"
    );
    assert_eq!(
        commands(SystemKind::Redis, "make sure it's up\nSET a 1\nthat's it")[1],
        "SET a 1"
    );
}

#[test]
fn nothing_runs_after_a_block_that_might_have_ended_the_script() {
    for (system, write) in [
        (SystemKind::Etcd, "etcdctl put k v"),
        (SystemKind::Redis, "SET k v"),
    ] {
        for guard in [
            "if ! healthy; then\necho no\nexit 1\nfi",
            "if a; then return; fi",
            "[ -f x ] || exit 1",
            "healthy || { warn; exit 1; }",
            "die() {\nexit 1\n}",
            "case $1 in\n*) exec other ;;\nesac",
        ] {
            let mut console = BlockingConsole::new(Setup::of_system(system), 1).unwrap();
            assert_eq!(run(&mut console, &format!("{guard}\n{write}\n{write}")), "");
            let refusal = console.finish().unwrap();
            assert!(
                refusal.contains("might have ended")
                    && refusal.contains("(2 left)")
                    && !refusal.contains("OK"),
                "{refusal}"
            );
        }
    }
}
