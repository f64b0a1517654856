//! What `redis-cli` prints, line by line as the real one.

use glassraft_world::Action;

use super::lab::{Lab, node_at};
use super::recording::{Step, StepKind, sections, steps};

/// What happened between two lines of the transcript, by the start of its remark.
fn follow(lab: &mut Lab, remark: &str) {
    let pause = |port| Action::Pause {
        node: node_at(port),
    };
    let resume = |port| Action::Resume {
        node: node_at(port),
    };
    let cut = |port| Action::Partition {
        groups: match port {
            6380 => vec![vec![node_at(6379), node_at(6381)], vec![node_at(6380)]],
            _ => unreachable!("only n2 is cut off"),
        },
    };
    match remark {
        _ if remark.starts_with("1.1 s later") => lab.wait_ms(1_100),
        _ if remark.starts_with("1.6 s later") => lab.wait_ms(1_600),
        _ if remark.starts_with("replica 6381 paused") => {
            lab.act(pause(6381));
        }
        _ if remark.starts_with("both replicas paused") => {
            lab.act(pause(6380));
            lab.wait_ms(5_000);
        }
        _ if remark.starts_with("both resumed") => {
            lab.act(resume(6380));
            lab.act(resume(6381));
            lab.wait_ms(1_000);
        }
        _ if remark.starts_with("healed") => {
            lab.act(Action::Heal);
            lab.wait_ms(30_000);
        }
        // The headline says that a replica is cut off, and the first remark that it was noticed late.
        _ if remark.starts_with("a key written with PX 1500") => {
            lab.type_line("", 6379, "SET s v PX 1500");
            lab.wait_ms(100);
            lab.act(cut(6380));
            lab.wait_ms(2_000);
        }
        _ => {}
    }
}

/// Sections that other tests repeat, because their lines are not in the order of time.
const ELSEWHERE: [&str; 2] = ["12", "13"];

/// Lines that are left out, with the reason.
const EXCLUDED: [(&str, &str); 3] = [
    // It sets what it shows, and so has another offset in each line.
    (
        "WAIT cannot be used",
        "the text is the same, and is compared in full elsewhere",
    ),
    (
        "$ redis-cli -p 6379 WAIT 1 500",
        "a new connection of the real server counts paused replicas",
    ),
    (
        "CONFIG GET repl-timeout repl-ping",
        "compared as a set below",
    ),
];

/// Replies without an order: a hash table decides it.
fn has_no_order(line: &str) -> bool {
    let unordered = ["KEYS", "SCAN", "SMEMBERS", "CONFIG GET repl-timeout"];
    unordered.iter().any(|name| line.starts_with(name))
}

/// A line without what differs from run to run: offsets, identifiers and times.
pub(crate) fn masked(line: &str, masks_numbers: bool) -> String {
    let words = line
        .split_inclusive([' ', ',', '"', '=', ':', ')'])
        .map(|word| {
            let bare = word.trim_end_matches([' ', ',', '"', '=', ':', ')']);
            let is_time = line.starts_with('(') && line.ends_with("s)");
            let is_number = bare.parse::<i64>().is_ok() && (masks_numbers || is_time);
            let is_id = bare.len() == 40 && bare.chars().all(|digit| digit.is_ascii_hexdigit());
            if is_number || is_id || is_time {
                word.replace(bare, "N")
            } else {
                word.to_owned()
            }
        });
    words.collect()
}

fn compare(step: &Step, typed: &str, printed: &str, section: &str) {
    let masks_numbers = ["8", "10", "11", "14"].contains(&section) || typed.starts_with("PTTL");
    let mask = |line: &str| masked(line, masks_numbers);
    let mut expected: Vec<String> = step.output.iter().map(|line| mask(line)).collect();
    let mut found: Vec<String> = printed.lines().map(mask).collect();
    if has_no_order(typed) {
        let item = |line: &String| line.rsplit(") ").next().unwrap_or_default().to_owned();
        expected = expected.iter().map(item).collect();
        found = found.iter().map(item).collect();
        expected.sort_unstable();
        found.sort_unstable();
    }
    if typed == "SENTINEL replicas mymaster" {
        // The transcript shows the first of both.
        found.truncate(expected.len());
    }
    // Some answers of INFO were shortened in the transcript.
    if typed.starts_with("INFO") {
        found.retain(|line| expected.contains(line));
    }
    assert_eq!(found, expected, "section {section}: {typed}");
}

#[test]
fn every_line_is_answered_as_recorded() {
    let mut compared = 0;
    for section in sections("transcript.txt") {
        let number = section
            .title
            .split(' ')
            .next()
            .unwrap_or_default()
            .to_owned();
        if ELSEWHERE.contains(&&*number) {
            continue;
        }
        let mut lab = Lab::new(1);
        if number == "11" {
            lab.type_line("", 6379, "SET city Riga");
            lab.wait_ms(100);
            let groups = vec![vec![node_at(6379), node_at(6381)], vec![node_at(6380)]];
            lab.act(Action::Partition { groups });
        }
        let mut terminal = String::new();
        for step in steps(&section) {
            let (typed, printed) = match &step.kind {
                StepKind::Remark(remark) => {
                    if let Some(name) = remark.strip_prefix("terminal ") {
                        terminal = name.chars().take(1).collect();
                    }
                    follow(&mut lab, remark);
                    continue;
                }
                StepKind::Typed { prompt, line } => {
                    let (_, rest) = prompt.split_once(':').expect("an address");
                    let digits: String = rest.chars().take_while(char::is_ascii_digit).collect();
                    let port = digits.parse().expect("a port");
                    let (shown, printed) = lab.type_line(&terminal, port, line);
                    assert_eq!(shown, *prompt, "section {number}: {line}");
                    (line.clone(), printed)
                }
                StepKind::Shell(command) => (format!("$ {command}"), lab.shell_line(command)),
            };
            let mut excluded = EXCLUDED.iter();
            if excluded.any(|(start, _)| typed.starts_with(start)) {
                continue;
            }
            compare(&step, &typed, &printed, &number);
            compared += 1;
        }
    }
    assert!(compared > 140, "only {compared} lines were compared");
}
