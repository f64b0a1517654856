//! Sessions of `etcdctl` and `etcdutl`.

use std::fmt::Write as _;
use std::fs;

use anyhow::{Context as _, Result};
use glassraft_tests::real_etcd::Member;
use glassraft_tests::transcripts::{
    LeaseIds, RecordedCommand, WATCHED, heading, sessions, without_noise,
};

use super::file;
use crate::etcd::Etcd;

/// The recordings, and what is typed before each.
const SESSIONS: [(&str, &[&str]); 6] = [
    ("transcript", &[]),
    ("more", &[]),
    // It starts at revision 10, with revision 5 compacted.
    (
        "auth",
        &[
            "for value in 2 3 4 5 6 7 8 9 10; do etcdctl put a 1; done",
            "etcdctl compaction 5",
        ],
    ),
    ("password", &[]),
    ("help", &[]),
    ("check-perf", &[]),
];

/// Writes all sessions.
pub(super) fn record() -> Result<()> {
    for (name, before) in SESSIONS {
        let etcd = start()?;
        for line in before {
            etcd.type_line(line)?;
        }
        rewrite(name, |typed| etcd.type_line(typed))?;
    }
    // Each watch is typed beside what it watches.
    rewrite("watch", |typed| {
        let etcd = start()?;
        let [before, during] = WATCHED.map(|lines| lines.join(" && "));
        etcd.type_line(&before)?;
        let quiet = format!("{{ {during}; }} >/dev/null");
        etcd.type_line(&format!("timeout 3 {typed} & sleep 1; {quiet}; wait $!"))
    })
}

/// A server with the name and the ports that etcd has without flags.
fn start() -> Result<Etcd> {
    let member = Member {
        name: "default".to_owned(),
        client: 2379,
        peer: 2380,
        peer_proxy: None,
    };
    Etcd::start_at(member, &[]).context("the recorder needs the ports 2379 and 2380")
}

/// Types the commands of a session again. `run` returns the output and the exit status.
fn rewrite(name: &str, run: impl Fn(&str) -> Result<(String, i32)>) -> Result<()> {
    let path = file(&format!("native/console/recordings/etcdctl-{name}.txt"));
    let recorded = fs::read_to_string(&path)?;
    let mut text = heading(&recorded).to_owned();
    let mut leases = LeaseIds::default();
    for RecordedCommand { lines, printed } in sessions(&recorded) {
        let typed = leases.translate(&lines.join("\n"));
        let (output, exit) = run(&typed)?;
        let output = without_noise(&output);
        leases.add(&printed, &output.lines().collect::<Vec<_>>());
        let end = if output.is_empty() || output.ends_with('\n') {
            ""
        } else {
            "\n"
        };
        let _infallible = writeln!(text, "$ {typed}\n{output}{end}[exit {exit}]");
    }
    println!("{}", path.display());
    Ok(fs::write(path, text)?)
}
