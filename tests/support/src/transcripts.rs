//! Recorded sessions of a real etcdctl, and how another output is compared with them: byte for
//! byte, except for the values that [`mask`] removes.

use std::collections::BTreeMap;

/// A session of about 100 commands.
pub const TRANSCRIPT: &str = include_str!("../../native/console/recordings/etcdctl-transcript.txt");

/// Invalid arguments, transactions, leases, members, endpoints and snapshots.
pub const MORE: &str = include_str!("../../native/console/recordings/etcdctl-more.txt");

/// Users, roles and permissions. The recording starts at revision 10, with `a` set to 1, and revision 5
/// compacted.
pub const AUTH: &str = include_str!("../../native/console/recordings/etcdctl-auth.txt");

/// What was typed before and beside each recorded watch. `foo` is created at revision 2, and put for the seventh time
/// at revision 10.
pub const WATCHED: [&[&str]; 2] = [
    &[
        "etcdctl put foo 1",
        "etcdctl put foo 2",
        "etcdctl put foo 3",
        "etcdctl put foo 4",
        "etcdctl put foo 5",
        "etcdctl put foo 6",
        "etcdctl put other x",
        "etcdctl put other y",
        "etcdctl put foo bar",
    ],
    &["etcdctl put foo A", "etcdctl del foo"],
];

/// Commands that are not compared, identified by a part of the line, with the reasons.
const EXCLUDED: &[(&str, &str)] = &[
    ("etcdctl snapshot restore", OLD_COMMANDS),
    ("etcdctl snapshot status", OLD_COMMANDS),
    ("downgrade validate 3", NO_DOWNGRADE),
    ("downgrade validate x", NO_DOWNGRADE),
    ("downgrade cancel", NO_DOWNGRADE),
    (
        "defrag --data-dir",
        "a stopped node's disk has no free pages",
    ),
    (
        "ETCDCTL_ENDPOINTS=127.0.0.1:2379",
        "etcdctl logs why, and such lines are left out",
    ),
    (
        "ETCDCTL_API=2",
        "a note says that the commands of etcd 2 are gone",
    ),
    (
        "endpoints=127.0.0.1:1 ",
        "the lab names the nodes that exist",
    ),
];

const OLD_COMMANDS: &str = "commands of etcdctl 3.4 still work here";
const NO_DOWNGRADE: &str = "all members have one version";

/// A command with its here-document, and its output.
pub struct RecordedCommand {
    /// The command, and its here-document.
    pub lines: Vec<String>,
    /// What it printed, and its exit status.
    pub printed: Vec<String>,
}

/// The text before the first command of a recording.
#[must_use]
pub fn heading(recording: &str) -> &str {
    let end = recording.find("$ ").unwrap_or(recording.len());
    &recording[..end]
}

/// An output without the logs of the Go client and of `etcdutl`, and without the errors of `stty`, which etcdctl runs
/// before a password prompt, even without a terminal.
#[must_use]
pub fn without_noise(output: &str) -> String {
    let lines = output
        .split_inclusive('\n')
        .filter(|line| !line.starts_with("{\"level\":") && !line.contains("Z\tinfo\t"));
    // The error of `stty` follows the prompt on the same line.
    lines
        .map(|line| line.split("stty: ").next().unwrap_or(line))
        .collect()
}

/// The commands of a recording.
#[must_use]
pub fn sessions(recording: &str) -> Vec<RecordedCommand> {
    let mut sessions: Vec<RecordedCommand> = Vec::new();
    let mut lines = recording.lines();
    while let Some(line) = lines.next() {
        // A help text has such lines, too.
        let last = sessions.last().and_then(|command| command.printed.last());
        let has_ended =
            sessions.is_empty() || last.is_some_and(|printed| printed.starts_with("[exit "));
        let command = if has_ended {
            line.strip_prefix("$ ")
        } else {
            None
        };
        if let Some(command) = command {
            let mut command = vec![command.to_owned()];
            if command[0].ends_with("<<'E'") {
                let document = lines.by_ref().take_while(|text| *text != "E");
                command.extend(document.map(str::to_owned));
                command.push("E".to_owned());
            }
            sessions.push(RecordedCommand {
                lines: command,
                printed: Vec::new(),
            });
        } else if let Some(session) = sessions.last_mut() {
            session.printed.push(line.to_owned());
        }
    }
    sessions
}

/// Runs the recorded commands with `run`, and compares the output. `run` gets a command with its
/// here-document, and returns the output with the exit status. `endpoint` is the member that it asks.
/// `excluded` are parts of more commands that are not compared, with the reasons.
///
/// # Panics
/// The output differs, or the recording has fewer commands than `at_least`.
pub fn replay(
    recording: &str,
    at_least: usize,
    excluded: &[(&str, &str)],
    endpoint: &str,
    mut run: impl FnMut(&str) -> String,
) {
    let mut lease_ids = LeaseIds::default();
    let mut differences = Vec::new();
    let sessions = sessions(recording);
    assert!(
        sessions.len() >= at_least,
        "the recording has enough commands"
    );
    for RecordedCommand { lines, printed } in sessions {
        let mut all_excluded = EXCLUDED.iter().chain(excluded);
        if all_excluded.any(|(part, _)| lines[0].contains(part)) {
            continue;
        }
        let typed = lease_ids.translate(&lines.join("\n"));
        let text = run(&to_node(&typed, endpoint));
        let output: Vec<&str> = text.lines().collect();
        lease_ids.add(&printed, &output);
        let mask = |line: &str| {
            if lines[0].contains("etcdutl snapshot status") {
                mask_counts(&mask(line))
            } else {
                mask(line)
            }
        };
        let expected: Vec<String> = printed.iter().map(|line| mask(line)).collect();
        let got: Vec<String> = output.iter().map(|line| mask(line)).collect();
        if got != expected {
            let command = lines.join("\n");
            let printed = printed.join("\n");
            let output = output.join("\n");
            differences.push(format!("$ {command}\n{printed}\n-- got --\n{output}"));
        }
    }
    let count = differences.len();
    assert!(
        differences.is_empty(),
        "{count} differ:\n{}",
        differences.join("\n\n")
    );
}

/// A line with the address of a node in place of the recorded member's.
fn to_node(line: &str, endpoint: &str) -> String {
    line.replace("127.0.0.1:2379", endpoint)
}

/// The lease IDs of a recording, with those of another cluster.
#[derive(Debug, Default)]
pub struct LeaseIds(BTreeMap<String, String>);

impl LeaseIds {
    /// A recorded line for the other cluster.
    #[must_use]
    pub fn translate(&self, line: &str) -> String {
        let lease_ids = self.0.iter();
        lease_ids.fold(line.to_owned(), |line, (theirs, ours)| {
            line.replace(theirs, ours)
        })
    }

    /// Learns from the output of a command in the recording and on the other cluster.
    pub fn add(&mut self, theirs: &[String], ours: &[&str]) {
        let lease = |line: &str| {
            let id = line.strip_prefix("lease ")?.strip_suffix("s)")?;
            id.split_once(" granted with TTL(")
                .map(|(id, _)| id.to_owned())
        };
        for (recorded, printed) in theirs.iter().zip(ours) {
            if let (Some(id), Some(own_id)) = (lease(recorded), lease(printed)) {
                self.0.entry(id).or_insert(own_id);
            }
        }
    }
}

/// The numbers after these texts differ between clusters: IDs, terms, Raft indexes, hashes, sizes,
/// and remaining TTLs.
const NUMBERS: &[&str] = &[
    "\"cluster_id\":",
    "\"member_id\":",
    "\"raft_term\":",
    "\"raftTerm\":",
    "\"raftIndex\":",
    "\"raftAppliedIndex\":",
    "\"leader\":",
    "\"dbSize\":",
    "\"dbSizeInUse\":",
    "\"hash\":",
    "\"totalKey\":",
    "\"totalSize\":",
    "\"ID\":",
    "\"id\":",
    "\"ttl\":",
    "remaining(",
    "\"RaftTerm\" : ",
    "\"ID\" : ",
    "\"Leader\" : ",
    "\"DBSize\" : ",
    "\"DBSizeInUse\" : ",
    "\"DBSizeQuota\" : ",
    "\"dbSizeQuota\":",
    "\"RaftIndex\" : ",
    "\"RaftAppliedIndex\" : ",
    "\"Hash\" : ",
];

/// Replaces the values that differ between clusters.
#[must_use]
pub fn mask(line: &str) -> String {
    let mut line = line.to_owned();
    for name in NUMBERS {
        let mut from = 0;
        while let Some(at) = line[from..].find(name) {
            let digits = from + at + name.len();
            let rest = &line[digits..];
            let end = rest.find(|c: char| !c.is_ascii_digit());
            let length = end.unwrap_or(rest.len());
            if length > 0 {
                line.replace_range(digits..digits + length, "N");
            }
            from = digits;
        }
    }
    for name in ["\"ClusterID\" : ", "\"MemberID\" : "] {
        if line.starts_with(name) {
            return format!("{name}N");
        }
    }
    // The member's addresses and name.
    for (theirs, ours, masked) in [
        ("http://127.0.0.1:2380", "http://n1:2380", "PEER"),
        ("http://127.0.0.1:2379", "http://n1:2379", "CLIENT"),
        ("127.0.0.1:2379", "n1:2379", "ENDPOINT"),
        ("http://127.0.0.1:24999", "http://n9:2380", "ADDED"),
        ("\"default\"", "\"n1\"", "NAME"),
        ("started, default,", "started, n1,", "started, NAME,"),
        ("default=PEER", "n1=PEER", "NAME=PEER"),
        (" default │", " n1 │", " NAME │"),
    ] {
        line = line.replace(theirs, masked).replace(ours, masked);
    }
    let mut words: Vec<String> = line
        .split(' ')
        .filter(|word| !word.is_empty())
        .map(mask_word)
        .collect();
    let is_status = words.iter().any(|word| word.starts_with("3.7.4")) && words.len() > 5;
    for at in 1..words.len() {
        let bare = words[at].trim_end_matches(',').to_owned();
        if matches!(bare.as_str(), "B" | "kB" | "MB" | "GB") {
            words[at - 1] = "N".to_owned();
            words[at] = words[at].replace(&bare, "kB");
        }
        let number = bare.trim_end_matches('%');
        if is_status && !number.is_empty() && number.chars().all(|c| c.is_ascii_digit()) {
            words[at] = "N".to_owned();
        }
    }
    // Members are ordered by ID, and the IDs differ.
    if let Some(members) = line.strip_prefix("ETCD_INITIAL_CLUSTER=") {
        let mut members: Vec<&str> = members.trim_matches('"').split(',').collect();
        members.sort_unstable();
        return members.join(",");
    }
    // The width of a table depends on its contents.
    if line.contains("──") {
        line.replace("──", "").replace('─', "")
    } else {
        words.join(" ")
    }
}

/// Masks the number of keys in a snapshot: etcd's file has internal ones. The revision is compared.
fn mask_counts(line: &str) -> String {
    let words =
        line.split(' ')
            .enumerate()
            .map(|(place, word)| match word.trim_end_matches([',', '│']) {
                number if place == 0 || number.parse::<u64>().is_err() || number == "16" => word,
                _ => "N",
            });
    words.collect::<Vec<_>>().join(" ")
}

/// Masks an ID, a hash or a duration.
fn mask_word(word: &str) -> String {
    let bare = word.trim_matches(|c: char| !c.is_ascii_alphanumeric() && c != 'µ');
    // IDs in JSON are texts with `--hex`.
    if word.starts_with("{\"header\":{\"cluster_id\":\"") {
        let parts = word.split('"').map(mask_word);
        return parts.collect::<Vec<_>>().join("\"");
    }
    let is_hex = bare.len() >= 7
        && bare.chars().all(|c| c.is_ascii_hexdigit())
        && bare.chars().any(|c| c.is_ascii_digit());
    let number = bare.trim_end_matches(|c: char| !c.is_ascii_digit());
    let is_time = matches!(&bare[number.len()..], "ms" | "µs" | "s")
        && (number.contains('.') || number == "0")
        && number.chars().all(|c| c.is_ascii_digit() || c == '.');
    if is_hex || is_time {
        return word.replace(bare, "N");
    }
    match word.find("\"took\":\"") {
        Some(at) => {
            let (before, rest) = word.split_at(at + 8);
            let end = rest.find('"').unwrap_or(0);
            format!("{before}N{}", &rest[end..])
        }
        None => word.to_owned(),
    }
}
