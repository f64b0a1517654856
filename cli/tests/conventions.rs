//! What all subcommands have in common: `--list`, JSON, links, ports, built-in names and care for files.

use std::net::TcpListener;
use std::process::Output;

use serde_json::{Value, json};

use crate::process::text;
use crate::stand_in::StandIn;

const BASE: &str = "http://localhost/raft/";

const FAILING_SOAK: &str = "soak --seeds 0..1 --events 4000 --break apply-twice";

pub(crate) fn folder() -> StandIn {
    let folder = StandIn::copy();
    folder.write(
        "bad.log",
        include_str!("histories/etcd/old-value-after-new.log"),
    );
    folder.write(
        "good.log",
        include_str!("histories/etcd/two-writes-at-once.log"),
    );
    folder.write("trace.jsonl", include_str!("longest-log.jsonl"));
    folder.write(
        "links.txt",
        "Ada Brandt http://localhost/#task=two-crashes\n",
    );
    folder
}

/// Runs a line in which `_` stands for a space within a word.
pub(crate) fn run(folder: &StandIn, line: &str) -> Output {
    let words = Vec::from_iter(line.split(' ').map(|word| word.replace('_', " ")));
    folder.run(&Vec::from_iter(words.iter().map(String::as_str)))
}

#[test]
fn json_is_asked_for_in_one_way() {
    let folder = folder();
    for (line, place, expected) in [
        (
            "timing timeouts 160 190 240; delay 15",
            "/leaders/0/from_ms",
            json!(190.0),
        ),
        (
            "check --format jepsen good.log bad.log",
            "/results/1/verdict",
            json!("not linearizable"),
        ),
        (
            "check --input-format jepsen good.log",
            "/results/0/file",
            json!("good.log"),
        ),
        ("task check links.txt", "/students/0/verdict", json!("open")),
        ("run nodes=1", "/1/id", json!(1)),
        (FAILING_SOAK, "/findings/0/file", json!("soak-0.json")),
    ] {
        let printed = run(&folder, &format!("{line} --format json")).stdout;
        let document: Value = serde_json::from_slice(&printed).expect(line);
        assert_eq!(
            document.pointer(place),
            Some(&expected),
            "{line}: {document}"
        );
    }
}

#[test]
fn a_list_has_the_names_that_its_subcommand_takes() {
    let folder = folder();
    for (subcommand, name) in [
        ("lesson", "an-election"),
        ("task", "two-crashes"),
        ("class", "raft-in-45-minutes"),
        ("open", "two-crashes"),
        ("grade", "exercise-1"),
        ("experiment", "figure-16-top"),
        ("practice", "vote"),
        ("manual", "tasks"),
    ] {
        let list = |more| text(&run(&folder, &format!("{subcommand} --list{more}")).stdout);
        assert!(
            list("").lines().any(|line| line.starts_with(name)),
            "{subcommand}"
        );
        assert!(
            list(" --format json").contains(&format!("\"name\": \"{name}\"")),
            "{subcommand}"
        );
    }
}

#[test]
fn a_base_url_completes_each_link() {
    let folder = folder();
    for (line, links) in [
        ("link an-election", 1),
        ("link raft-in-15-minutes", 1),
        ("task two-crashes", 2),
        ("timing 160 190 240", 1),
        ("experiment failover --trials 1", 1),
        ("experiment failover --trials 1 --link 1", 1),
        ("explore --goal n1_is_leader", 1),
        ("explore --goal n1_is_leader --format json", 1),
        ("diagnose trace.jsonl", 1),
        (FAILING_SOAK, 1),
    ] {
        let printed = text(&run(&folder, &format!("{line} --base-url {BASE}#stale")).stdout);
        assert_eq!(
            printed.matches(&format!("{BASE}#")).count(),
            links,
            "{line}: {printed}"
        );
        assert!(
            !printed.contains("#stale") && !printed.contains("##"),
            "{printed}"
        );
    }
}

#[test]
fn a_mistake_leads_to_the_right_name() {
    let folder = folder();
    for (line, advice) in [
        ("lesson the-leader-die", "mean `the-leader-dies'"),
        ("lesson an-election.md", "mean `an-election'"),
        ("lesson two-crashes", "`glassraft open two-crashes'"),
        ("class raft-in-45", "mean `raft-in-45-minutes'"),
        ("open The_Leader_Dies", "mean `the-leader-dies'"),
        ("open exercise-1", "lesson --program"),
        ("open xyzzy", "`glassraft open --list'"),
        ("run an-election", "`glassraft open an-election'"),
        (
            "task check links.txt --task two-crash",
            "mean `two-crashes'",
        ),
        ("grade . --exercises exercise1", "mean `exercise-1'"),
        ("run nodes=1 --hash --format json", "cannot be used"),
        ("man live check", "unexpected argument"),
        ("manual homwork", "mean `homework'"),
        ("manual console#oops", "conditions"),
        (
            "link an-election --base-url localhost",
            "not a whole address",
        ),
    ] {
        let ended = run(&folder, line);
        assert_eq!(ended.status.code(), Some(2), "{line}");
        assert!(text(&ended.stderr).contains(advice), "{line}: {ended:?}");
    }
}

#[test]
fn a_file_takes_precedence_over_a_name_where_only_files_were_taken() {
    let folder = folder();
    folder.write("an-election", run(&folder, "unlink nodes=3").stdout);
    assert!(text(&run(&folder, "link an-election").stdout).starts_with("nodes=3"));
}

#[test]
fn app_port_always_means_the_app() {
    let taken = TcpListener::bind("127.0.0.1:0").expect("a port is free");
    let port = taken.local_addr().expect("it has an address").port();
    for line in [
        "--no-open",
        "open --no-open two-crashes",
        "open --no-open #timing=160+190",
        "open --no-open #experiment=failover",
        "manual --no-open",
        "open --no-open manual/glossary.html#raft-and-etcd",
        "open --no-open http://localhost/raft/manual/raft.html",
        "live --exit-on-eof --node-port 0",
    ] {
        let errors = text(&run(&folder(), &format!("{line} --app-port {port}")).stderr);
        assert!(errors.contains(&format!("{port}: ")), "{line}: {errors}");
    }
}

#[test]
fn no_file_is_replaced_in_silence() {
    const OWN: &str = "{\"glassraft\": \"mine\"}";
    let folder = folder();
    for (line, file, note, is_kept) in [
        (FAILING_SOAK, "soak-0.json", "soak-0.old-1.json", true),
        (FAILING_SOAK, "soak-0.json", "soak-0.old-2.json", true),
        (
            "live --node-port 0 --exit-on-eof --network fast --record a.json",
            "a.json",
            "a.json.rest",
            true,
        ),
        (
            "task check links.txt --output a.csv",
            "a.csv",
            "a.csv already existed",
            false,
        ),
        ("man --folder .", "glassraft-live.1", "replacing", false),
    ] {
        folder.write(file, OWN);
        let errors = text(&run(&folder, line).stderr);
        assert!(errors.contains(note), "{line}: {errors}");
        assert_ne!(folder.read(file), OWN);
        assert!(!is_kept || folder.read(note) == OWN, "{line}");
    }
}

#[cfg(unix)]
#[test]
fn soak_writes_through_a_symbolic_link() {
    let folder = folder();
    folder.write("kept.json", "mine");
    std::os::unix::fs::symlink("kept.json", folder.path("soak-0.json")).expect("the name is free");
    run(&folder, FAILING_SOAK);
    assert_ne!(folder.read("kept.json"), "mine");
    assert_eq!(folder.read("soak-0.old-1.json"), "mine");
}

#[test]
fn task_check_has_its_own_help() {
    let folder = folder();
    for line in [
        "help task check",
        "task check a -h",
        "task --csv check --help",
    ] {
        let help = text(&run(&folder, line).stdout);
        assert!(
            help.starts_with("usage: glassraft task check") && !help.contains("--student"),
            "{help}"
        );
    }
    assert!(!text(&run(&folder, "task --help").stdout).contains("--gradebook"));
    assert!(text(&run(&folder, "man task check").stdout).contains("gradebook"));
}

#[test]
fn a_printed_page_leaves_out_comments_of_several_lines() {
    let page = text(&run(&folder(), "manual --print real-etcd").stdout);
    assert!(page.contains("etcdctl endpoint health"), "{page}");
    assert!(!page.contains("<!--") && !page.contains("-->"), "{page}");
}

#[test]
fn a_page_of_the_manual_has_several_names() {
    let folder = folder();
    let page = |name| text(&run(&folder, &format!("manual --print {name}")).stdout);
    for name in [
        "tasks",
        "task",
        "docs/tasks/README.md",
        "manual/tasks/index.html",
        "writing_tasks",
        "Writing tasks",
    ] {
        assert!(page(name).starts_with("# Writing tasks"), "{name}");
    }
    for (name, heading) in [
        ("task check", "# Homework"),
        ("docs/embedding.md#good-to-know", "### Embedding"),
        ("paper", "## How etcd differs"),
        ("paper#elections", "### Elections"),
        ("simulation", "## What is real"),
        ("consul", "## Consul"),
        ("internal-limits#the-checks", "## The checks"),
        ("kubernetes", "## Kubernetes"),
        ("languages", "## Languages"),
        ("redis#after-a-crash", "### What Redis loses"),
        ("zookeeper", "## ZooKeeper"),
        ("rules#how-to-break-a-rule", "### How to break a rule"),
        ("page#the-trace-of-a-lab", "## 4. See how"),
    ] {
        assert!(page(name).starts_with(heading), "{name}");
    }
    let moved = run(&folder, "manual --print methods#figure-16");
    assert!(text(&moved.stderr).contains("core/teaching/experiments/README.md"));
    let section = page("soak");
    assert_eq!(section.matches("## ").count(), 1);
    assert!(!section.contains("<a id") && !section.contains("<!--"));
}

/// The build script finds the target folder by cargo's layout. If it took another, an installation would compile the app again.
#[test]
fn the_program_looks_for_the_app_where_cargo_run_builds_it() {
    let files = include_str!(concat!(env!("OUT_DIR"), "/page.rs"));
    let app = std::path::Path::new(env!("CARGO_TARGET_TMPDIR")).with_file_name("app");
    assert_eq!(files, format!("Files::Folder({app:?})"));
}
