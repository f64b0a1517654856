//! Random faults for a program of a student, as a scene: so anybody can read, change and repeat them.
//!
//! Some faults are random. Others are planned: they lead to the moments at which typical mistakes in an implementation
//! of Raft show, such as two candidates at once, or a late message.

use std::fmt;
use std::ops::Range;

use rand::seq::SliceRandom as _;
use rand::{Rng as _, SeedableRng as _};
use rand_pcg::Pcg32;

use crate::base::{Micros, NodeId};
use crate::world::Exercise;

/// The steps of a random plan. With the elections between them, they take about a minute.
const STEPS: usize = 6;

/// The clients of a plan. They give up soon, because many requests are lost.
const CLIENTS: &str = "clients 6 keys 3 rate 60/s timeout 2s";

/// The usual latency, with which a network heals.
const USUAL: &str = "link all latency 1ms..3ms reorder 0%";

#[derive(Clone, Copy)]
enum Kind {
    Crash,
    Partition,
    Pause,
    AllCrash,
    SlowNetwork,
    TwoCandidates,
    LateMessage,
    OldEntries,
}

/// The planned kinds are last, and need a known leader.
const ALL: [Kind; 8] = [
    Kind::Crash,
    Kind::Partition,
    Kind::Pause,
    Kind::AllCrash,
    Kind::SlowNetwork,
    Kind::TwoCandidates,
    Kind::LateMessage,
    Kind::OldEntries,
];

const UNPLANNED: usize = 5;

/// For exercises whose programs may lose their state in a crash.
const WITHOUT_CRASHES: [Kind; 3] = [Kind::Partition, Kind::Pause, Kind::SlowNetwork];

/// The kinds that lead to typical mistakes.
const PLANNED: [Kind; 4] = [
    Kind::OldEntries,
    Kind::LateMessage,
    Kind::TwoCandidates,
    Kind::AllCrash,
];

/// Faults in the order in which they happen.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FaultPlan {
    pub title: String,
    pub nodes: u8,
    /// The console lines before the first fault.
    pub preparation: Vec<String>,
    pub faults: Vec<PlannedFault>,
}

/// A fault, up to its end.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PlannedFault {
    pub name: &'static str,
    /// Console lines of a scene.
    pub lines: Vec<String>,
}

impl FaultPlan {
    /// Whether its lines use a name that only `whole` defines, from which steps were left out.
    #[must_use]
    pub fn lacks_names(&self, whole: &Self) -> bool {
        let known: Vec<&str> = self.defined_names().collect();
        whole
            .defined_names()
            .filter(|name| !known.contains(name))
            .any(|name| {
                let use_of_name = format!("{{{name}}}");
                self.lines().any(|line| line.contains(&use_of_name))
            })
    }

    /// The number of its console lines.
    #[must_use]
    pub fn line_count(&self) -> usize {
        self.lines().count()
    }

    /// The plan without these lines, counted from 0, and without the names and the faults that nothing needs then.
    #[must_use]
    pub fn without_lines(&self, left_out: Range<usize>) -> Self {
        let mut shorter = self.clone();
        let mut place = 0;
        shorter.retain_lines(|_| {
            place += 1;
            !left_out.contains(&(place - 1))
        });
        let used: String = shorter.lines().map(String::as_str).collect();
        let is_used = |name: &str| used.contains(&format!("{{{name}}}"));
        shorter.retain_lines(|line| names_of(line).is_none_or(|mut names| names.any(is_used)));
        shorter.faults.retain(|fault| !fault.lines.is_empty());
        shorter
    }

    fn retain_lines(&mut self, mut is_kept: impl FnMut(&str) -> bool) {
        self.preparation.retain(|line| is_kept(line));
        for fault in &mut self.faults {
            fault.lines.retain(|line| is_kept(line));
        }
    }

    fn defined_names(&self) -> impl Iterator<Item = &str> {
        self.lines().filter_map(|line| names_of(line)).flatten()
    }

    fn lines(&self) -> impl Iterator<Item = &String> {
        let of_faults = self.faults.iter().flat_map(|fault| &fault.lines);
        self.preparation.iter().chain(of_faults)
    }

    /// A random plan for clients of an exercise, or for those that read and write keys. Only programs that report their
    /// role have a known leader.
    #[must_use]
    pub fn random(seed: u64, nodes: u8, has_leader: bool, exercise: Option<Exercise>) -> Self {
        let mut random = Pcg32::seed_from_u64(seed);
        let has_planned = has_leader && nodes > 2;
        let is_eventual = exercise.is_some_and(Exercise::is_eventual);
        let kinds = if is_eventual {
            &WITHOUT_CRASHES[..]
        } else if has_planned {
            &ALL
        } else {
            &ALL[..UNPLANNED]
        };
        let mut faults = Vec::new();
        if has_planned {
            // Some of the first runs reach each of these moments soon.
            faults.push(fault(
                &mut random,
                PLANNED[(seed % 4) as usize],
                nodes,
                true,
            ));
        }
        while faults.len() < STEPS {
            let kind = *kinds.choose(&mut random).expect("there are kinds");
            faults.push(fault(&mut random, kind, nodes, has_leader));
        }
        if is_eventual {
            // What clients add meanwhile would hide what was lost.
            let mut lines = vec!["clients off".to_owned(), "sleep 12".to_owned()];
            lines.extend(NodeId::first(nodes).map(|node| format!("{node}$ read")));
            faults.push(PlannedFault {
                name: "All nodes hear each other again",
                lines,
            });
        }
        let clients = exercise.map_or(CLIENTS.to_owned(), |exercise| {
            format!(
                "clients 6 workload {} rate 20/s timeout 2s",
                exercise.name()
            )
        });
        let start = if has_leader {
            "until leader within 15s"
        } else if exercise.is_none() {
            "sleep 5"
        } else {
            // There is no leader to wait for.
            "sleep 1"
        };
        Self {
            title: format!("Random faults, seed {seed}"),
            nodes,
            preparation: vec![clients, start.to_owned()],
            faults,
        }
    }
}

/// The names that a line defines; `None` if it is another command.
fn names_of(line: &str) -> Option<impl Iterator<Item = &str>> {
    let (names, _) = line.strip_prefix("let ")?.split_once('=')?;
    Some(names.split_whitespace())
}

/// The plan as the Markdown file of a scene.
impl fmt::Display for FaultPlan {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self {
            title,
            nodes,
            preparation,
            faults,
        } = self;
        writeln!(
            f,
            "---\ntitle: {title}\nsystem: your program\nnodes: {nodes}\n---\n"
        )?;
        if !preparation.is_empty() {
            writeln!(f, "```console\n{}\n```", preparation.join("\n"))?;
        }
        for fault in faults {
            writeln!(f, "\n## {}\n\n```console", fault.name)?;
            for line in &fault.lines {
                writeln!(f, "{line}")?;
            }
            writeln!(f, "expect no promise is broken\n```")?;
        }
        Ok(())
    }
}

/// Writes a fault line by line.
struct Lines<'a> {
    random: &'a mut Pcg32,
    lines: Vec<String>,
}

impl Lines<'_> {
    fn add(&mut self, lines: &[&str]) {
        self.lines.extend(lines.iter().map(|&line| line.to_owned()));
    }

    /// Lets a random time pass. Short times are as frequent as long ones: nobody knows how fast the program is.
    fn sleep(&mut self, min_ms: u32, max_ms: u32) {
        let doublings = (max_ms / min_ms).ilog2();
        let least = min_ms << self.random.gen_range(0..=doublings);
        let ms = self.random.gen_range(least..2 * least).min(max_ms);
        self.lines
            .push(format!("sleep {}.{:03}", ms / 1_000, ms % 1_000));
    }
}

fn fault(random: &mut Pcg32, kind: Kind, nodes: u8, has_leader: bool) -> PlannedFault {
    let node = NodeId::new(random.gen_range(1..=nodes)).expect("numbers start at 1");
    let victim = if has_leader && random.gen_range(0..4) > 0 {
        "{leader}".to_owned()
    } else {
        node.to_string()
    };
    let victim = format!("let one = {victim}");
    let mut lines = Lines {
        random,
        lines: Vec::new(),
    };
    if has_leader {
        lines.add(&["until leader within 15s"]);
    }
    let name = match kind {
        Kind::Crash => {
            lines.add(&[&victim, "kill {one}"]);
            lines.sleep(100, 5_000);
            lines.add(&["restart {one}"]);
            "A node crashes"
        }
        Kind::Partition => {
            lines.add(&[&victim, "partition {one} | rest"]);
            lines.sleep(200, 6_000);
            lines.add(&["heal"]);
            "A node is cut off"
        }
        Kind::Pause => {
            lines.add(&[&victim, "pause {one}"]);
            lines.sleep(200, 6_000);
            lines.add(&["resume {one}"]);
            "A node stands still"
        }
        Kind::AllCrash => {
            lines.add(&["kill all"]);
            lines.sleep(50, 500);
            lines.add(&["restart all"]);
            "All nodes crash"
        }
        Kind::SlowNetwork => {
            lines.add(&["link all latency 1ms..400ms reorder 20%"]);
            lines.sleep(1_000, 4_000);
            lines.add(&[USUAL]);
            "The network is slow"
        }
        Kind::TwoCandidates => two_candidates(&mut lines),
        Kind::LateMessage => late_message(&mut lines),
        Kind::OldEntries => old_entries(&mut lines),
    };
    lines.sleep(300, 3_000);
    PlannedFault {
        name,
        lines: lines.lines,
    }
}

/// Requests for votes travel for so long that other nodes start elections, too.
fn two_candidates(lines: &mut Lines<'_>) -> &'static str {
    let slowest: Micros = lines.random.gen_range(200..1_000);
    let slow = format!("link all latency {}ms..{slowest}ms", slowest / 2);
    lines.add(&["let old = {leader}", &slow, "kill {old}"]);
    lines.sleep(2_000, 6_000);
    lines.add(&[USUAL, "restart {old}"]);
    "Several candidates at once"
}

/// A follower gets old entries after newer ones, and its leader crashes.
fn late_message(lines: &mut Lines<'_>) -> &'static str {
    lines.add(&[
        "let old = {leader}",
        "let near far = {followers}",
        "link {old} > {near} latency 1ms..800ms reorder 50%",
    ]);
    lines.sleep(1_000, 3_000);
    lines.add(&["kill {old}"]);
    lines.sleep(500, 3_000);
    lines.add(&[USUAL, "restart {old}"]);
    "Late messages, then a crash"
}

/// Figure 8 of the Raft paper: a leader copies entries of an earlier term to a majority, and crashes. Another node has a
/// newer entry, and replaces them.
fn old_entries(lines: &mut Lines<'_>) -> &'static str {
    lines.add(&[
        "let old = {leader}",
        "link all latency 20ms..40ms",
        "partition {old} | rest",
        "until leader changes within 15s",
        "let new = {leader}",
        "cut {new}",
    ]);
    lines.sleep(200, 600);
    lines.add(&[
        "clients off",
        "kill {new}",
        "heal",
        "until leader {old} within 15s",
    ]);
    lines.sleep(200, 4_000);
    lines.add(&[
        "kill {old}",
        "restart {new}",
        "until leader {new} within 15s",
    ]);
    lines.sleep(200, 600);
    lines.add(&["restart {old}", USUAL, CLIENTS]);
    "Entries of an earlier term"
}
