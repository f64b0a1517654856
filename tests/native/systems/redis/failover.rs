//! Failovers take the course that was recorded: the same lines in the same order, at about the same time.

use glassraft_world::{Action, EventId};

use super::lab::{Lab, node_at};
use super::recording::{Logged, Section, StepKind, sections, steps, timeline};
use super::transcript::masked;

/// How many seeds are tried if the noted one does not do: which replica is promoted is random, and one
/// seed must repeat the recording in everything.
const SEEDS: u64 = 300;

/// How much earlier or later a line may come. Sentinels check most things once a second.
const TOLERANCE_MS: u64 = 1_500;

/// In a1, the replicas connect once more before the port of the killed server closes.
const FROM_THE_DYING: [&str; 2] = [
    "Failed to read response from the server: Success",
    "Master did not respond to command during SYNC handshake",
];

type Fault = fn(&mut Lab);

/// The faults of a recording, in ms since the first.
struct Failover {
    section: &'static str,
    seed: u64,
    /// What is set at each server before.
    settings: &'static [&'static str],
    faults: &'static [(u64, Fault)],
}

const fn failover(section: &'static str, seed: u64, faults: &'static [(u64, Fault)]) -> Failover {
    Failover {
        section,
        seed,
        settings: &[],
        faults,
    }
}

/// Left out are b4, c3, e4 and e5, which pause a server without its sentinel or the reverse, and e3, which
/// ends sentinels without their servers: the nodes here pause and end as a whole. Also a2 and a3, which are
/// statistics, and b1, which is a script of the shell.
const FAILOVERS: [Failover; 11] = [
    failover("a1", 48, &[(0, |lab| lab.kill(6379))]),
    failover(
        "b2",
        12,
        &[(0, |lab| lab.isolate(6379)), (9_161, |lab| lab.heal())],
    ),
    failover(
        "b3",
        2,
        &[
            (0, |lab| lab.kill(6379)),
            (1_002, |lab| lab.resume_replicas()),
        ],
    ),
    failover("b5", 1, &[(0, |lab| lab.crash(6379))]),
    failover("b6", 1, &[(0, |lab| lab.crash(6379))]),
    failover(
        "c1",
        1,
        &[(0, |lab| lab.crash(6379)), (9_187, |lab| lab.restart(6379))],
    ),
    failover(
        "c2",
        1,
        &[
            (24, |lab| lab.start(6380)),
            (1_537, |lab| lab.kill(6380)),
            (1_547, |lab| lab.start(6380)),
        ],
    ),
    Failover {
        section: "d1",
        seed: 234,
        settings: &["min-replicas-to-write 1"],
        faults: &[(0, |lab| lab.isolate(6379)), (9_944, |lab| lab.heal())],
    },
    failover(
        "e1",
        1,
        &[(0, |lab| lab.kill(6379)), (522, |lab| lab.start(6379))],
    ),
    Failover {
        section: "e2",
        seed: 1,
        settings: &["appendonly yes"],
        faults: &[(0, |lab| lab.kill(6379)), (522, |lab| lab.start(6379))],
    },
    failover(
        "e6",
        1,
        &[(0, |lab| {
            lab.kill(6380);
            lab.kill(6381);
        })],
    ),
];

/// A failover that runs.
struct Replay {
    lab: Lab,
    faults: &'static [(u64, Fault)],
    /// The time of the first fault, and the last event before it.
    began: Option<(u64, EventId)>,
}

impl Replay {
    fn new(failover: &Failover, seed: u64) -> Self {
        let mut lab = Lab::new(seed);
        for port in ["6379", "6380", "6381"] {
            for setting in failover.settings {
                let command = ["redis-cli", "-p", port, "CONFIG", "SET"];
                let setting: Vec<&str> = setting.split(' ').collect();
                lab.shell(&[&command[..], &setting].concat());
            }
            let sentinel = format!("2{port}");
            let command = ["redis-cli", "-p", &sentinel, "SENTINEL", "SET", "mymaster"];
            if failover.section != "a1" {
                lab.shell(&[&command[..], &["down-after-milliseconds", "5000"]].concat());
            }
        }
        Self {
            lab,
            faults: failover.faults,
            began: None,
        }
    }

    /// Lets the time pass until so many ms after the first fault.
    fn advance(&mut self, ms: u64) {
        let last = EventId(self.lab.run.trace().len());
        let (start, _) = *self.began.get_or_insert((self.lab.now_ms(), last));
        while let Some(((at, fault), rest)) = self.faults.split_first()
            && *at <= ms
        {
            self.lab.wait_until_ms(start + at);
            fault(&mut self.lab);
            self.faults = rest;
        }
        self.lab.wait_until_ms(start + ms);
    }

    /// What is done in the recording without a time.
    fn follow(&mut self, text: &str) {
        if text.starts_with("node 1 is cut off") || text.starts_with("kill -KILL") {
            self.advance(0);
        } else if text.starts_with("kill -STOP <pids of both replicas>") {
            self.lab.pause_replicas();
        } else if text.starts_with("node 2 (replica 6380) is cut off from node 1") {
            let [n1, n2, n3] = [6379, 6380, 6381].map(node_at);
            let groups = vec![vec![n1, n3], vec![n2, n3]];
            self.lab.act(Action::Partition { groups });
        }
    }
}

/// The text of a line without what differs from run to run: identifiers, offsets and dates.
fn comparable(text: &str) -> String {
    let text = text
        .split("   [and again")
        .next()
        .unwrap_or_default()
        .split(" before ")
        .next()
        .unwrap_or_default()
        .split(" @ ")
        .next()
        .unwrap_or_default()
        .replace('…', "");
    let words = text
        .split_inclusive(|letter: char| !letter.is_ascii_alphanumeric())
        .map(|word| {
            let bare = word.trim_end_matches(|letter: char| !letter.is_ascii_alphanumeric());
            let is_port =
                bare.ends_with("6379") || bare.ends_with("6380") || bare.ends_with("6381");
            let is_id = bare.len() >= 8 && bare.chars().all(|digit| digit.is_ascii_hexdigit());
            let is_number = !bare.is_empty() && bare.chars().all(|digit| digit.is_ascii_digit());
            if is_id || (is_number && !is_port) {
                word.replace(bare, "N")
            } else {
                word.to_owned()
            }
        });
    ["<s1>", "<s2>", "<s3>"]
        .iter()
        .fold(words.collect(), |masked: String, id| {
            masked.replace(id, "N")
        })
}

/// What a run says differently than the recording.
fn differences(failover: &Failover, section: &Section, seed: u64) -> Vec<String> {
    let mut replay = Replay::new(failover, seed);
    let mut differences = Vec::new();
    for step in steps(section) {
        let (typed, printed) = match &step.kind {
            StepKind::Shell(command) if command.starts_with("redis-cli") => {
                if let Some(ms) = step.at_ms {
                    replay.advance(ms);
                } else if command.ends_with("SHUTDOWN") {
                    replay.advance(0);
                }
                (command, replay.lab.shell_line(command))
            }
            StepKind::Typed { prompt, line } => {
                let (_, digits) = prompt
                    .trim_end_matches("> ")
                    .split_once(':')
                    .expect("an address");
                let port = digits.parse().expect("a port");
                (line, replay.lab.type_line("", port, line).1)
            }
            StepKind::Remark(text) | StepKind::Shell(text) => {
                replay.follow(text);
                continue;
            }
        };
        let is_about_offsets = typed.contains("ROLE") || typed.contains("INFO");
        let mask = |line: &str| masked(line, is_about_offsets);
        let expected: Vec<String> = step.output.iter().map(|line| mask(line)).collect();
        let found: Vec<String> = printed.lines().map(mask).collect();
        if found != expected {
            differences.push(format!("{typed}: {found:?}, recorded {expected:?}"));
        }
    }
    let mut recorded = timeline(section);
    let leads = leader(&recorded).to_owned();
    recorded.retain(|line| {
        // Whether the others agree before the failover is over depends on milliseconds.
        let is_late = line.text.starts_with("+odown") && line.who != leads;
        !is_late && !line.who.is_empty() && !FROM_THE_DYING.contains(&&*line.text)
    });
    let end = recorded.last().map_or(0, |line| line.at_ms);
    replay.advance(end + TOLERANCE_MS);
    let (start, since) = replay.began.expect("it has begun");
    let found = replay.lab.logged(since);
    differences.extend(missing(&recorded, &found, start));
    differences
}

/// The lines of a recording that do not come in their order and at their time.
fn missing(recorded: &[Logged], found: &[Logged], start: u64) -> Vec<String> {
    let leaders = [leader(recorded), leader(found)];
    let mut threads: Vec<_> = recorded
        .iter()
        .map(|line| thread(line, leaders[0]))
        .collect();
    threads.sort_unstable();
    threads.dedup();
    let mut missing = Vec::new();
    for one in threads {
        let mut rest = found.iter().filter(|line| thread(line, leaders[1]) == one);
        for line in recorded
            .iter()
            .filter(|line| thread(line, leaders[0]) == one)
        {
            let before = rest.clone();
            let is_same = |other: &Logged| {
                comparable(&other.text) == comparable(&line.text)
                    && (other.at_ms - start).abs_diff(line.at_ms) <= TOLERANCE_MS
            };
            if !rest.any(is_same) {
                missing.push(format!("{} {}: {}", line.at_ms, line.who, line.text));
                rest = before;
            }
        }
    }
    missing
}

/// The sentinel that replaces the primary.
fn leader(lines: &[Logged]) -> &str {
    let elected = lines
        .iter()
        .find(|line| line.text.starts_with("+elected-leader"));
    elected.map_or("", |line| &line.who)
}

/// The lines with an order among them: those of one program. Which sentinel leads is random, and each
/// pings the other programs at moments of its own.
fn thread<'a>(line: &'a Logged, leader: &str) -> (&'a str, &'a str) {
    let who = match &*line.who {
        who if who == leader => "leader",
        _ if line.text.starts_with("+convert-to-slave") => "the first sentinel to notice",
        who => who,
    };
    let ping = ["+sdown ", "-sdown "]
        .iter()
        .find_map(|sign| line.text.strip_prefix(sign));
    let is_port = |word: &&str| word.len() > 3 && word.parse::<u16>().is_ok();
    let port = ping.and_then(|name| name.split(' ').find(is_port));
    (who, port.unwrap_or_default())
}

#[test]
fn failovers_take_the_recorded_course() {
    let sections = sections("failover.txt");
    for failover in &FAILOVERS {
        let name = failover.section;
        let section = sections
            .iter()
            .find(|section| section.title.starts_with(name))
            .expect("the section exists");
        let mut nearest = (failover.seed, differences(failover, section, failover.seed));
        let mut seeds = 1..=SEEDS;
        while !nearest.1.is_empty()
            && let Some(seed) = seeds.next()
        {
            let differences = differences(failover, section, seed);
            if differences.len() < nearest.1.len() {
                nearest = (seed, differences);
            }
        }
        let (seed, differences) = nearest;
        assert!(
            differences.is_empty(),
            "{name}, seed {seed}: {differences:#?}"
        );
    }
}
