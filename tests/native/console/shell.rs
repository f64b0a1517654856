//! The shell around the commands: lists, substitutions, wrappers, prompts, and what it refuses.

use glassraft_console::{BlockingConsole, Console, complete, text_commands};
use glassraft_tests::{Lab, n, printed};
use glassraft_world::{Setup, SystemKind};

fn console(system: SystemKind) -> BlockingConsole {
    let setup = Setup {
        nodes: 3,
        ..Setup::of_system(system)
    };
    BlockingConsole::new(setup, 7).expect("the setup is valid")
}

/// The output and the exit status of a command, which can have several lines.
fn run(console: &mut BlockingConsole, typed: &str) -> String {
    let output: String = typed
        .lines()
        .filter_map(|line| console.run_line(line))
        .collect();
    output
        .strip_prefix(&format!("$ {typed}\n"))
        .unwrap_or(&output)
        .to_owned()
}

/// Each command comes with a part of what it prints.
fn follow(system: SystemKind, steps: &[(&str, &str)]) {
    let mut console = console(system);
    for (typed, expected) in steps {
        let output = run(&mut console, typed);
        assert!(output.contains(expected), "{typed}:\n{output}");
    }
}

#[test]
fn lines_print_what_bash_and_its_filters_print() {
    let mut console = console(SystemKind::Etcd);
    for case in include_str!("recordings/bash.txt").split("\n$ ").skip(1) {
        let (typed, expected) = case.split_once('\n').expect("a status follows");
        assert_eq!(
            run(&mut console, typed).trim_end(),
            expected.trim_end(),
            "{typed}"
        );
    }
}

#[test]
fn what_is_not_simulated_is_named_and_changes_nothing() {
    let mut console = console(SystemKind::Etcd);
    run(&mut console, "etcdctl put a 1");
    for (typed, named) in [
        ("etcdctl del a | awk '{print $1}'", "awk"),
        ("etcdctl del a | grep -P x", "-P"),
        ("etcdctl del a | jq '.[] | select(.a)'", "select(.a)"),
        ("etcdctl del a > out.txt", "out.txt"),
        ("etcdctl del <key>", "placeholder"),
        (
            "etcdctl del --prefix \"$(date 2>/dev/null | head -1; true)\"",
            "date",
        ),
        ("etcdctl del `echo a`", "$(COMMAND)"),
        ("etcdctl del a & wait", "a line of its own"),
        ("echo 2 | etcdctl put a", "here-document"),
        ("for i in 1 2; do\n etcdctl del a\ndone", "loop"),
        ("if false\nthen\n etcdctl del a\nfi", "conditional"),
        ("tidy() {\n etcdctl del a\n}", "function"),
        ("function tidy {\n etcdctl del a\n}", "function"),
        ("etcdctl get a | awk 1 || etcdctl del a", "awk"),
        ("watch -n 1 etcdctl del a", "retry"),
        ("set -eu", "options"),
        ("docker compose up", "`docker compose up'"),
        ("while true; do etcdctl put a 2; done", "check perf"),
        ("docker exec n1 sh", "n2$"),
        ("kubectl get pods | wc -l", "kubectl get"),
    ] {
        let output = run(&mut console, typed);
        assert!(
            output.contains(named) && output.contains("is not simulated; "),
            "{typed}: {output}"
        );
        assert!(output.ends_with("[exit 127]\n"), "{typed}: {output}");
        assert_eq!(
            run(&mut console, "etcdctl get a"),
            "a\n1\n[exit 0]\n",
            "{typed}"
        );
    }
}

#[test]
fn nesting_and_output_have_limits() {
    follow(
        SystemKind::Etcd,
        &[
            (
                &format!("{}{}", "echo $(".repeat(9), ")".repeat(9)),
                "the limit is 8",
            ),
            (&"true;".repeat(100), "[exit 0]"),
            (&"true;".repeat(101), "the limit is 100"),
            (&format!("echo{}", "|wc".repeat(17)), "the limit is 16"),
            (&format!("{}true", "sudo ".repeat(40)), "the limit is 32"),
            (
                r#"export X='sh -c "$X"; sh -c "$X"'; sh -c "$X""#,
                "the limit is 10000",
            ),
            (&format!("A={}", "a".repeat(60_000)), "[exit 0]"),
            (
                &format!("echo $(echo {0}; echo {0})", "$A".repeat(140)),
                "bytes in a substitution",
            ),
        ],
    );
}

#[test]
fn prompts_are_told_from_values_and_comments() {
    let read = |system, text: &str| -> Vec<String> {
        text_commands(system, text)
            .into_iter()
            .map(|it| it.text)
            .collect()
    };
    for prompt in [
        "%",
        "controlplane $",
        "controlplane ~ ➜ ",
        "ann@mac etcd %",
        "mac%",
        "(venv) ann@pc:~$",
        "sh-5.1#",
        "/ #",
        "master:~ #",
        "❯",
        "➜  etcd git:(main) ✗",
        "PS C:\\etcd>",
        ">",
        "I have no name!@4f2:/opt$",
        "[root@m ~]#",
    ] {
        for command in ["etcdctl get a", "sudo etcdctl get a"] {
            assert_eq!(
                read(
                    SystemKind::Etcd,
                    &format!("{prompt} {command}\na\n5 % of it")
                ),
                [command],
                "{prompt}"
            );
        }
    }
    for (system, line) in [
        (SystemKind::Etcd, "etcdctl put a $ show"),
        (SystemKind::Etcd, "again # restart all"),
        (SystemKind::Etcd, "# etcdctl del a"),
        (SystemKind::Redis, "ECHO % show"),
        (SystemKind::Consul, "kv get / # show it"),
    ] {
        assert_eq!(read(system, line), [line]);
    }
    assert_eq!(read(SystemKind::Etcd, "| a | b |\nshow").len(), 2);
}

#[test]
fn a_command_in_a_comment_gets_a_hint() {
    let mut console = console(SystemKind::Etcd);
    assert_eq!(run(&mut console, "# etcdctl is the client"), "[exit 0]\n");
    run(&mut console, "$ show");
    assert!(run(&mut console, "# ETCDCTL_API=3 etcdctl put a 1").contains("did not run"));
    assert_eq!(run(&mut console, "etcdctl get a"), "[exit 0]\n");
}

#[test]
fn a_job_filters_its_output_as_it_arrives() {
    let mut lab = Lab::with_leader(3, 7);
    let job = lab.type_line_without_waiting(n(1), "etcdctl watch a | grep v | head -1 &");
    lab.type_line(n(1), "sleep 1; etcdctl put a v1; sleep 1");
    assert_eq!(
        (&*printed(&lab.entry(job)), lab.entry(job).exit),
        ("v1", None)
    );
    lab.type_line(n(1), "etcdctl put a v2; sleep 1");
    assert_eq!(
        (&*printed(&lab.entry(job)), lab.entry(job).exit),
        ("v1", Some(0))
    );
}

#[test]
fn ctrl_c_releases_a_lock_and_drops_the_rest_of_the_line() {
    let mut lab = Lab::with_leader(3, 7);
    for line in [
        "sudo etcdctl lock door | wc; etcdctl put a 1",
        "etcdctl put a \"$(etcdctl lock door)\"",
    ] {
        let id = lab.type_line_without_waiting(n(1), line);
        lab.type_line(n(1), "sleep 2");
        lab.console.stop(&mut lab.run, id);
        assert_eq!(
            printed(&lab.type_line(n(1), "sleep 2; etcdctl get --prefix ''")),
            ""
        );
        assert!(lab.entry(id).exit.is_some());
    }
}

#[test]
fn a_wrapped_command_is_completed_and_reads_pasted_lines() {
    let mut lab = Lab::with_leader(3, 7);
    assert_eq!(
        complete(lab.run.frame(), "show; sudo etcdctl tx"),
        ["show; sudo etcdctl txn "]
    );
    let mut console = Console::new().interactive();
    let text = "docker exec -it n2 etcdctl txn | head -1\n\nput a 1\n\n\netcdctl get a | tail -1";
    console.submit_text(&mut lab.run, n(1), text);
    let until = lab.run.now() + 10_000_000;
    console.advance_until_idle(&mut lab.run, until, || false);
    let last: Vec<&str> = console
        .entries()
        .filter_map(|it| Some(&*it.output.last()?.text))
        .collect();
    assert_eq!(last, ["SUCCESS", "1"]);
}
