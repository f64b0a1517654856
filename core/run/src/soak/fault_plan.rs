//! Random faults for a student's program, written as a lesson that the student can read, edit and replay.
//!
//! Some faults are random. Others are planned: they lead to the moments at which typical mistakes in an implementation
//! of Raft show, such as two candidates at once, or a late message.

use std::fmt;
use std::ops::Range;

use rand::seq::SliceRandom as _;
use rand::{Rng as _, SeedableRng as _};
use rand_pcg::Pcg32;

use glassraft_base::{Micros, NodeId};
use glassraft_world::Exercise;

/// The number of steps in a random plan. With the elections between them, they take about a minute.
const STEPS: usize = 6;

/// The maximum number of faults in a plan of a given length, because a lesson has at most 40 steps.
const MAX_STEPS: usize = 36;

const NO_FAULT: &str = "No fault";

/// The console line that begins the end of a test.
pub const FINISH: &str = "clients finish";

/// The console line that waits for the end of a test: for the programs to recover, for the final reads, and for a timeout.
pub const AWAIT_END: &str = "until finished within 1m";

/// The faults that a user can choose.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FaultClass {
    /// A node is cut off.
    Partition,
    /// Nodes crash, and restart.
    Crash,
    /// A node stands still.
    Pause,
    /// Messages are slow, and overtake each other.
    Delay,
}

impl FaultClass {
    /// The class with this name. Maelstrom calls a crash `kill`.
    #[must_use]
    pub fn by_name(name: &str) -> Option<Self> {
        Some(match name {
            "partition" => Self::Partition,
            "crash" | "kill" => Self::Crash,
            "pause" => Self::Pause,
            "delay" => Self::Delay,
            _ => return None,
        })
    }
}

/// What a random plan is made for.
#[derive(Clone, Debug, Default)]
pub struct PlanOptions {
    pub nodes: u8,
    /// Whether the programs know their nodes as n0, n1 ….
    pub counts_from_zero: bool,
    /// Whether the leader is known, which it is only if the programs report their roles.
    pub has_leader: bool,
    /// What the clients ask, if they do not read and write keys.
    pub exercise: Option<Exercise>,
    /// The classes of faults to draw from; `None` for all that programs of the workload have to survive.
    pub faults: Option<Vec<FaultClass>>,
    /// The requests of all clients in a second.
    pub rate: Option<u32>,
    /// The latency of all links, as it is typed.
    pub latency: Option<String>,
    /// Further properties of the clients, as they are typed.
    pub properties: Vec<String>,
}

impl PlanOptions {
    /// The console line that starts the clients. They give up soon, because many requests are lost.
    fn clients(&self) -> String {
        let count = self.nodes.max(6);
        let (asked, usual_rate) = match self.exercise {
            None => ("keys 3".to_owned(), 60),
            Some(exercise) => (format!("workload {}", exercise.name()), 20),
        };
        let first = format!(
            "clients {count} {asked} rate {}/s timeout 2s",
            self.rate.unwrap_or(usual_rate)
        );
        [&[first], &self.properties[..]].concat().join(" ")
    }

    /// The console line with which a slow network heals.
    fn usual_links(&self) -> String {
        format!(
            "link all latency {} reorder 0%",
            self.latency.as_deref().unwrap_or("1ms..3ms")
        )
    }

    fn allows(&self, kind: Kind) -> bool {
        use FaultClass::{Crash, Delay, Partition, Pause};
        let (classes, least_nodes): (&[FaultClass], u8) = match kind {
            Kind::Crash | Kind::AllCrash => (&[Crash], 1),
            Kind::Pause => (&[Pause], 1),
            Kind::Partition => (&[Partition], 2),
            Kind::SlowNetwork => (&[Delay], 2),
            Kind::TwoCandidates | Kind::LateMessage => (&[Crash, Delay], 3),
            Kind::OldEntries => (&[Crash, Delay, Partition], 3),
        };
        // The programs of other workloads keep their state in memory.
        let may_crash = matches!(
            self.exercise,
            None | Some(Exercise::Echo | Exercise::UniqueIds)
        );
        let is_chosen = |class: &FaultClass| match &self.faults {
            Some(chosen) => chosen.contains(class),
            None => may_crash || *class != Crash,
        };
        let is_planned = classes.len() > 1;
        classes.iter().all(is_chosen)
            && self.nodes >= least_nodes
            && (self.has_leader || !is_planned)
    }
}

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
    /// Whether the programs know their nodes as n0, n1 ….
    pub counts_from_zero: bool,
    /// The latency of all links as it is typed, unless it is the usual one.
    pub latency: Option<String>,
    /// The console lines before the first fault.
    pub preparation: Vec<String>,
    pub faults: Vec<PlannedFault>,
}

/// A fault, up to its end.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PlannedFault {
    pub name: &'static str,
    /// The fault's console lines, as a lesson contains them.
    pub lines: Vec<String>,
}

impl PlannedFault {
    /// What to call the fault that a console line causes; `None` if it causes none, or ends one.
    #[must_use]
    pub fn name_of(line: &str) -> Option<&'static str> {
        let words: Vec<&str> = line.split_whitespace().collect();
        Some(match words[..] {
            ["kill" | "crash", "all"] => "All nodes crash",
            ["kill" | "crash", ..] => "A node crashes",
            ["partition" | "cut", ..] => "A node is cut off",
            ["pause", ..] => "A node stands still",
            ["link", .., last] if last != "0%" => "The network is disturbed",
            _ => return None,
        })
    }

    fn causes(&self) -> impl Iterator<Item = &'static str> {
        self.lines.iter().filter_map(|line| Self::name_of(line))
    }
}

impl FaultPlan {
    /// Whether the plan's lines use a name that only `whole` defines, from which steps were left out.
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

    /// The number of the plan's console lines.
    #[must_use]
    pub fn line_count(&self) -> usize {
        self.lines().count()
    }

    /// The plan without these lines, counted from 0, and without the names and the faults that nothing needs then.
    #[must_use]
    pub fn without_lines(&self, left_out: Range<usize>) -> Self {
        let mut shorter = self.clone();
        let mut place = 0;
        // Keep the lines that end faults. Without them, even a right program fails the final checks.
        let has_end = self.lines().any(|line| line == FINISH);
        shorter.retain_lines(|line| {
            place += 1;
            let ends_fault = ["heal", "resume", "restart"]
                .iter()
                .any(|name| line.starts_with(name));
            has_end && ends_fault || !left_out.contains(&(place - 1))
        });
        let used: String = shorter.lines().map(String::as_str).collect();
        let is_used = |name: &str| used.contains(&format!("{{{name}}}"));
        shorter.retain_lines(|line| names_of(line).is_none_or(|mut names| names.any(is_used)));
        // A fault that has lost one of its causes is named after what is left.
        for (fault, whole) in shorter.faults.iter_mut().zip(&self.faults) {
            if fault.causes().count() < whole.causes().count() {
                let left = fault.causes().next();
                fault.name = left.unwrap_or(NO_FAULT);
            }
        }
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

    /// A random plan.
    #[must_use]
    pub fn random(seed: u64, options: &PlanOptions) -> Self {
        Self::with_steps(seed, options, STEPS)
    }

    /// A random plan in which the clients work for so many seconds, apart from the time that elections take.
    #[must_use]
    pub fn random_for(seed: u64, options: &PlanOptions, seconds: u32) -> Self {
        let length = |plan: &Self| {
            plan.lines()
                .filter_map(|line| sleep_seconds(line))
                .sum::<f64>()
        };
        let mut plan = (1..MAX_STEPS)
            .map(|steps| Self::with_steps(seed, options, steps))
            .find(|plan| length(plan) >= f64::from(seconds))
            .unwrap_or_else(|| Self::with_steps(seed, options, MAX_STEPS));
        let scale = f64::from(seconds) / length(&plan);
        let of_faults = plan.faults.iter_mut().flat_map(|fault| &mut fault.lines);
        for line in plan.preparation.iter_mut().chain(of_faults) {
            if let Some(span) = sleep_seconds(line) {
                *line = format!("sleep {:.3}", span * scale);
            }
        }
        plan
    }

    /// Returns the plan with another number of clients.
    #[must_use]
    pub fn with_clients(mut self, count: u32) -> Self {
        let of_faults = self.faults.iter_mut().flat_map(|fault| &mut fault.lines);
        for line in self.preparation.iter_mut().chain(of_faults) {
            if let Some((_, properties)) = line
                .strip_prefix("clients ")
                .and_then(|rest| rest.split_once(' '))
            {
                *line = format!("clients {count} {properties}");
            }
        }
        self
    }

    fn with_steps(seed: u64, options: &PlanOptions, steps: usize) -> Self {
        let PlanOptions {
            nodes,
            has_leader,
            exercise,
            ..
        } = *options;
        let mut random = Pcg32::seed_from_u64(seed);
        let kinds: Vec<Kind> = ALL
            .into_iter()
            .filter(|kind| options.allows(*kind))
            .collect();
        let mut faults = Vec::new();
        // Some of the first runs reach each of these moments soon.
        let first = PLANNED[(seed % 4) as usize];
        if has_leader && nodes > 2 && options.allows(first) {
            faults.push(fault(&mut random, first, options));
        }
        while faults.len() < steps
            && let Some(kind) = kinds.choose(&mut random)
        {
            faults.push(fault(&mut random, *kind, options));
        }
        if kinds.is_empty() {
            faults.push(PlannedFault {
                name: NO_FAULT,
                lines: vec!["sleep 10".to_owned()],
            });
        }
        if exercise.is_some() || !options.properties.is_empty() {
            faults.push(PlannedFault {
                name: "The test ends",
                lines: vec![FINISH.to_owned(), AWAIT_END.to_owned()],
            });
        }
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
            counts_from_zero: options.counts_from_zero,
            latency: options.latency.clone(),
            preparation: vec![options.clients(), start.to_owned()],
            faults,
        }
    }
}

fn sleep_seconds(line: &str) -> Option<f64> {
    line.strip_prefix("sleep ")?.parse().ok()
}

/// The names that a line defines; `None` if it is another command.
fn names_of(line: &str) -> Option<impl Iterator<Item = &str>> {
    let (names, _) = line.strip_prefix("let ")?.split_once('=')?;
    Some(names.split_whitespace())
}

/// The plan as the Markdown file of a lesson.
impl fmt::Display for FaultPlan {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self {
            title,
            nodes,
            counts_from_zero,
            latency,
            preparation,
            faults,
        } = self;
        let key = if *counts_from_zero {
            "node-count"
        } else {
            "nodes"
        };
        writeln!(
            f,
            "---\ntitle: {title}\nsystem: your program\n{key}: {nodes}"
        )?;
        if let Some(typed) = latency {
            writeln!(f, "latency: {typed}")?;
        }
        writeln!(f, "---\n")?;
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
    options: &'a PlanOptions,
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

fn fault(random: &mut Pcg32, kind: Kind, options: &PlanOptions) -> PlannedFault {
    let PlanOptions {
        nodes, has_leader, ..
    } = *options;
    let node = NodeId::new(random.gen_range(1..=nodes)).expect("numbers start at 1");
    let victim = if has_leader && random.gen_range(0..4) > 0 {
        "{leader}".to_owned()
    } else {
        node.to_string()
    };
    let victim = format!("let one = {victim}");
    let mut lines = Lines {
        random,
        options,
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
            lines.add(&[&lines.options.usual_links()]);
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
    lines.add(&[&lines.options.usual_links(), "restart {old}"]);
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
    lines.add(&[&lines.options.usual_links(), "restart {old}"]);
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
    lines.add(&[
        "restart {old}",
        &lines.options.usual_links(),
        &lines.options.clients(),
    ]);
    "Entries of an earlier term"
}
