//! `glassraft record` changes the files of a lab. `interop/record.rs` also runs them.

use std::fs;

use crate::process::text;
use crate::stand_in::StandIn;

const NETWORK: &str = "src/labrpc/labrpc.go";
const TESTER: &str = "src/raft/config.go";
const PERSISTER: &str = "src/raft/persister.go";

/// Expects the status 2 and no change, and returns the message.
fn refusal(lab: &StandIn, arguments: &[&str]) -> String {
    let before = lab.files();
    let ended = lab.run(&[&["record"], arguments].concat());
    assert_eq!(ended.status.code(), Some(2));
    assert!(lab.files() == before);
    text(&ended.stderr)
}

/// Adds and removes the recorder, expects the same bytes as before, and returns the report of the addition.
fn there_and_back(lab: &StandIn) -> String {
    let before = lab.files();
    let report = lab.record(&[]);
    assert!(lab.files() != before);
    lab.record(&["--undo"]);
    assert!(lab.files() == before);
    report
}

/// Each added line is printed with its true place, and the student's Raft stays as it is.
#[test]
fn the_report_names_each_added_line() {
    let lab = StandIn::copy();
    let raft = lab.read("src/raft/raft.go");
    let report = lab.record(&[]);
    let changes = report.lines().filter_map(|line| line.strip_prefix("  + "));
    let (lines, files): (Vec<_>, Vec<_>) = changes.partition(|line| line.contains(':'));
    assert_eq!((lines.len(), files.len()), (14, 6), "{report}");
    for line in lines {
        let (place, code) = line.split_once(": ").expect("it has a place");
        let (name, number) = place.split_once(':').expect("it has a number");
        let index = number.parse::<usize>().expect("it is a number") - 1;
        let file = lab.read(&format!("src/{name}"));
        let found = file.lines().nth(index).expect("the line exists");
        assert!(found.trim_start().starts_with(code), "{line}");
    }
    assert!(report.contains("RAFT_TRACE=trace.jsonl go test -run "));
    assert!(report.contains("glassraft diagnose trace.jsonl"));
    assert_eq!(lab.read("src/raft/raft.go"), raft);
}

/// A dry run lists the same changes as a real one, and makes none.
#[test]
fn a_dry_run_changes_nothing() {
    let lab = StandIn::copy();
    for undo in [&[][..], &["--undo"]] {
        let before = lab.files();
        let planned = lab.record(&[undo, &["--dry-run"]].concat());
        assert!(lab.files() == before);
        let (_, list) = planned.split_once('\n').expect("it has a heading");
        assert!(list.contains("traceSend") && lab.record(undo).contains(list));
    }
}

/// The repository, `src` and the Raft package all lead to the same harness, which gets the recorder only once.
#[test]
fn adding_it_again_changes_nothing() {
    let lab = StandIn::copy();
    assert!(lab.record(&["--undo"]).contains("no recorder"));
    lab.record(&["src/raft"]);
    let once = lab.files();
    for folder in [".", "src", "src/raft"] {
        assert!(lab.record(&[folder]).contains("already in place"));
        assert!(lab.files() == once);
    }
}

/// Windows line ends, other encodings and a missing final line end all survive.
#[test]
fn undoing_restores_every_byte() {
    let lab = StandIn::copy();
    there_and_back(&lab);
    for name in [NETWORK, TESTER] {
        lab.edit(name, "\n", "\r\n");
    }
    let persister = lab.read(PERSISTER);
    lab.write(PERSISTER, [persister.as_bytes(), b"// \xb3\xd6"].concat());
    there_and_back(&lab);
    lab.record(&[]);
    assert!(!lab.read(NETWORK).replace("\r\n", "").contains('\n'));
}

/// An edit made while the recorder was in place stays, even if the harness can no longer be recognised.
#[test]
fn undoing_keeps_later_edits() {
    let lab = StandIn::copy();
    let expected = StandIn::copy();
    lab.record(&[]);
    for each in [&lab, &expected] {
        each.edit(TESTER, "cleanup() {\n", "finish() {\n\tprintln()\n");
    }
    lab.record(&["--undo"]);
    assert!(lab.files() == expected.files());
}

/// Code in comments and strings is not mistaken for a place that needs a call.
#[test]
fn comments_and_strings_are_ignored() {
    let lab = StandIn::copy();
    let decoys = "\t// request.args = nil\n\t/*\n\trequest.args = nil\n\t*/\n\t_ = `\nrequest.args = nil\n`\n\
        \tprintln(\"\\\"/*\", '\"')\n\tif target :=";
    lab.edit(NETWORK, "\tif target :=", decoys);
    assert_eq!(there_and_back(&lab).matches("traceSend").count(), 1);
}

/// The persister imports the network in the same way as the tester, which is a relative path in 2020.
#[test]
fn the_import_is_spelt_as_in_the_tester() {
    let lab = StandIn::copy();
    lab.edit(TESTER, "\"lab/labrpc\"", "\"../labrpc\"");
    assert!(there_and_back(&lab).contains("import \"../labrpc\""));
}

fn lab_of_2025() -> StandIn {
    let lab = StandIn::copy();
    let tester = lab.read(TESTER);
    let (most, cleanup) = tester.split_at(tester.rfind("func ").expect("it has functions"));
    let function = most.replace("(c *cluster) start(id int)", "start(c *cluster, id int)");
    lab.write("src/raft1/server.go", function);
    let header = "package raft\n\nimport \"lab/labrpc\"\n\n";
    lab.write(
        "src/raft1/test.go",
        [
            header,
            "type cluster struct {\n\tt *testing.T\n}\n",
            cleanup,
        ]
        .concat(),
    );
    let crash = "func (n *node) stop() {\n\tnext := n.disk.Copy()\n}\n";
    lab.write("src/tester1/srv.go", [header, crash].concat());
    lab.write("src/tester1/persister.go", lab.read(PERSISTER));
    fs::remove_dir_all(lab.path("src/raft")).expect("the folder can be removed");
    lab
}

/// The harness of 2025 has its parts in other files.
#[test]
fn the_layout_of_2025_is_recognised() {
    let report = there_and_back(&lab_of_2025());
    for (file, call) in [
        ("raft1/server.go", "TraceStart(c, links, id, c.disks[id], "),
        ("raft1/server.go", "TraceTest(c, c.t)"),
        ("tester1/srv.go", "TraceCrashing(n.disk)"),
        ("tester1/srv.go", "(next.raftstate)"),
        ("raft1/test.go", "TraceEnd(c)"),
        ("tester1/persister.go", "TraceSave(disk, disk.raftstate)"),
    ] {
        let is_it = |line: &str| line.contains(file) && line.contains(call);
        assert!(report.lines().any(is_it), "{report}");
    }
}

/// The harness of 2026 must be run with make, and is refused like the others if a place is missing.
#[test]
fn the_layout_of_2026_is_recognised() {
    assert!(there_and_back(&StandIn::with_processes()).contains("RAFT_TRACE=trace.jsonl make "));
    for (name, old) in [
        ("labrpc/labrpc.go", "Forward"),
        ("labrpc/labrpc.go", "dispatchf"),
        ("tester1/config.go", "AddService"),
        ("tester1/group.go", "runDaemon"),
        ("tester1/daemonsrv.go", "rpcc"),
        ("tester1/srv.go", "checkpointPersister"),
    ] {
        let lab = StandIn::with_processes();
        lab.edit(&format!("src/{name}"), old, "other");
        assert!(refusal(&lab, &[]).contains(name), "{old}");
    }
}

/// The lines and files of an earlier version are replaced, or removed.
#[test]
fn an_earlier_recorder_is_renewed() {
    for arguments in [&[][..], &["--undo"]] {
        let lab = StandIn::copy();
        let fresh = StandIn::copy();
        lab.edit(
            PERSISTER,
            "\treturn &",
            "\tlabrpc.TraceCrash(disk) // added by glassraft record\n\treturn &",
        );
        lab.write(
            "src/labrpc/glassraft_trace.go",
            "// This file is part of the recorder of Glassraft.\n",
        );
        lab.write(
            "src/labrpc/glassraft_lock.go",
            "// This file is part of the recorder of Glassraft.\n",
        );
        lab.record(arguments);
        fresh.record(arguments);
        assert!(lab.files() == fresh.files());
    }
}

/// A snapshot that the node may still refuse is recorded only once it has agreed.
#[test]
fn a_refused_snapshot_is_not_recorded() {
    let lab = StandIn::copy();
    let question = "SnapshotValid {\n\tif node.CondInstallSnapshot(0,\n\tnil) {\n\t}\n";
    lab.edit(TESTER, "SnapshotValid {\n", question);
    assert_eq!(lab.record(&[]).matches("TraceSnapshot").count(), 1);
    assert!(
        lab.read(TESTER)
            .contains("nil) {\n\t\tlabrpc.TraceSnapshot(")
    );
}

/// If a single place is missing or ambiguous, nothing is changed, and the message explains what to do by hand.
#[test]
fn an_unknown_harness_is_refused() {
    for (name, old, new) in [
        (NETWORK, "outcome := <-", "outcome, _ := <-"),
        (NETWORK, "\tif target", "\trequest.args = nil\n\tif target"),
        (NETWORK, ") dispatch(", ") handle("),
        (TESTER, "Make(links, id,", "Make(links,\n\t\tid,"),
        (TESTER, "message.CommandValid", "true"),
        (PERSISTER, "raftstate", "bytes"),
        (TESTER, ".Copy()", ".Clone()"),
    ] {
        let lab = StandIn::copy();
        lab.edit(name, old, new);
        let message = refusal(&lab, &[]);
        assert!(message.contains(&name["src/".len()..]), "{message}");
        assert!(message.contains("--copy-to") && message.contains("TraceStart"));
    }
    let lab = StandIn::copy();
    lab.write("notes/week1/raft.txt", "");
    assert!(refusal(&lab, &["notes/week1"]).contains("there is no labrpc/labrpc.go"));
    assert!(refusal(&lab, &["missing"]).contains("missing"));
}

/// A file that cannot be written takes back the changes to the files before it.
#[test]
fn the_changes_are_all_or_nothing() {
    let lab = StandIn::copy();
    let path = lab.path(PERSISTER);
    let mut permissions = path.metadata().expect("it exists").permissions();
    permissions.set_readonly(true);
    fs::set_permissions(path, permissions).expect("the file is ours");
    assert!(refusal(&lab, &[]).contains("persister.go cannot be changed"));
}

/// A student's file is neither replaced nor removed, even if it has the name of one of the recorder's.
#[test]
fn a_foreign_file_is_left_alone() {
    let lab = StandIn::copy();
    lab.write("src/labrpc/glassraft_gob.go", "package labrpc\n");
    assert!(refusal(&lab, &[]).contains("is in the way"));
    assert!(lab.record(&["--undo"]).contains("no recorder"));
}

/// The files can be had for calls by hand, which are then neither doubled nor left without the recorder.
#[test]
fn calls_by_hand_are_respected() {
    let lab = StandIn::copy();
    let report = lab.record(&["--copy-to", "src/labrpc"]);
    assert!(report.contains("labrpc.TraceEnd(cfg)"));
    let hooks = lab.read("src/labrpc/glassraft_hooks.go");
    assert!(hooks.contains("func TraceEnd("));
    lab.edit(TESTER, "cleanup() {", "cleanup() {\n\tlabrpc.TraceEnd(c)");
    for arguments in [&[][..], &["--undo"]] {
        assert!(refusal(&lab, arguments).contains("by hand"));
    }
}
