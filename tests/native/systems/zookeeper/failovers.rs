//! Recorded failovers. The same faults come at the same times, and the same lines are typed. Each client has
//! to print the same, and each server has to log the same lines in the same order.

use std::collections::{BTreeMap, BTreeSet};

use glassraft_base::{NodeId, RequestId};
use glassraft_tests::n;
use glassraft_world::{Action, ProgramAction};

use super::ensemble::Ensemble;
use super::masks::mask;
use super::recording::{Entry, Line, Section, Session, Typed, sections, timeline};
use super::transcript::assert_same;

/// A full tick of a leader, in ms.
const TICK_MS: u64 = 2_000;

/// How long the ensemble runs on after the last recorded line, in ms.
const REST_MS: u64 = 3_000;

/// By how many ms a line may come earlier or later than in the recording: a real server starts in 0.4 to 0.7 s,
/// and TCP sends again a little later than in the simulation.
const TOLERANCE_MS: u64 = 500;

/// The tolerance in ms for a line in which a client reconnects. Each attempt follows after a random pause of 1 to 2 s.
const CONNECT_MS: u64 = 2_200;

/// How a recording began.
struct Start {
    section: &'static str,
    /// Decides at which server of its list a client begins.
    seed: u64,
    /// How long after a full tick of the leader the fault came, in ms. It decides when the leader notices.
    phase_ms: u64,
    /// The timeout of the first client's session, in ms.
    timeout_ms: u64,
    /// A fault that the timeline leaves out.
    fault: Option<&'static str>,
    /// By how many ms an expiry may come earlier or later than in the recording: it depends on the client's
    /// last ping, which comes after a third of the timeout, and on the next full tick.
    expiry_ms: u64,
}

const DEFAULT: Start = Start {
    section: "",
    seed: 1,
    phase_ms: 100,
    timeout_ms: 30_000,
    fault: None,
    expiry_ms: 0,
};

fn start_of(section: &'static str) -> Start {
    let start = Start { section, ..DEFAULT };
    match section {
        "b1" => Start {
            phase_ms: 80,
            ..start
        },
        "c1" => Start {
            phase_ms: 1_554,
            ..start
        },
        "c2" => Start {
            phase_ms: 66,
            ..start
        },
        "c3" => Start {
            phase_ms: 290,
            fault: Some("leader 3 cut off"),
            ..start
        },
        "c6" => Start {
            phase_ms: 49,
            ..start
        },
        "d1" | "d2" => Start {
            timeout_ms: 10_000,
            expiry_ms: 3_400 + TICK_MS,
            ..start
        },
        "d3" => Start {
            timeout_ms: 6_000,
            expiry_ms: 2_000 + TICK_MS,
            ..start
        },
        "d5" => Start { seed: 5, ..start },
        _ => start,
    }
}

/// What happens at a time, in ms since the first fault.
enum Step {
    Type(Typed),
    Outside(String),
}

struct Replay {
    ensemble: Ensemble,
    clients: Vec<RequestId>,
    began_us: u64,
}

impl Replay {
    /// Starts the ensemble with the clients, and types what was typed before the fault.
    fn new(start: &Start, session: &Session) -> Self {
        let mut ensemble = Ensemble::new(start.seed);
        if start.section == "a3" {
            // Servers 1 and 2 were started first.
            ensemble.act(Action::Crash { node: n(3) });
        }
        ensemble.until_ready();
        let mut clients = Vec::new();
        for (index, address) in session.addresses.iter().enumerate() {
            let timeout_ms = if index == 0 { start.timeout_ms } else { 30_000 };
            let program = format!("zkCli.sh -server {address} -timeout {timeout_ms}");
            clients.push(ensemble.start(&program));
            ensemble.run_for(100);
        }
        let mut replay = Self {
            ensemble,
            clients,
            began_us: 0,
        };
        let before = session.typed.iter().filter(|typed| typed.at_ms.is_none());
        for typed in before {
            replay.type_line(typed);
            replay.ensemble.run_for(100);
        }
        let leads_since_us = replay.ensemble.leads_since_us();
        let ticks = (replay.ensemble.run.now() - leads_since_us) / (TICK_MS * 1_000) + 1;
        replay.began_us = leads_since_us + (ticks * TICK_MS + start.phase_ms) * 1_000;
        replay.ensemble.advance_to_us(replay.began_us);
        replay
    }

    fn type_line(&mut self, typed: &Typed) {
        match &typed.what {
            Line::Command { client, command } => {
                self.ensemble.type_line(self.clients[*client], command);
            }
            Line::Word { word, port, answer } => {
                let printed = self.ensemble.ask_word(*port, word);
                for line in answer {
                    assert!(printed.contains(line), "{typed:?}: {printed:#?}");
                }
            }
        }
    }

    /// Does what a line of the timeline says.
    fn disturb(&mut self, text: &str) {
        let digit = text.chars().find_map(|character| character.to_digit(10));
        let leader = self.ensemble.run.frame().leader().map(|leader| leader.node);
        let node = digit
            .map(|digit| n(u8::try_from(digit).expect("a digit is small")))
            .or(leader)
            .expect("the line names a server");
        let others: Vec<NodeId> = NodeId::first(3).filter(|other| *other != node).collect();
        let client = |input| {
            let program = *self.clients.first().expect("there is a client");
            vec![Action::Program { program, input }]
        };
        let actions = if text.starts_with("another client") {
            // It only looks.
            Vec::new()
        } else if text.starts_with("client killed") {
            client(ProgramAction::Kill)
        } else if text == "client A paused" {
            client(ProgramAction::Pause)
        } else if text == "client A resumed" {
            client(ProgramAction::Resume)
        } else if text == "healed" {
            vec![Action::Heal]
        } else if text == "both followers killed" {
            vec![Action::Crash { node: n(1) }, Action::Crash { node: n(2) }]
        } else if text.contains("cut") {
            let groups = vec![vec![node], others];
            vec![Action::Partition { groups }]
        } else if text.contains("killed") {
            vec![Action::Crash { node }]
        } else if text.contains("started") {
            vec![Action::Restart { node }]
        } else if text.ends_with("paused") {
            vec![Action::Pause { node }]
        } else {
            assert!(text.ends_with("resumed"), "unknown: {text}");
            vec![Action::Resume { node }]
        };
        for action in actions {
            self.ensemble.act(action);
        }
    }

    /// What each server has logged since the fault.
    fn logged(&self, since_ms: u64) -> Vec<Entry> {
        let logged = self.ensemble.logged.iter();
        let since = logged.filter(|line| line.at_us >= self.began_us + since_ms * 1_000);
        let entries = since.map(|line| Entry {
            at_ms: (line.at_us - self.began_us) / 1_000,
            server: Some(line.server),
            text: line.text.clone(),
        });
        entries.collect()
    }
}

fn replay(name: &'static str) {
    let sections = sections("failover.txt");
    let section = sections.iter().find(|section| section.name == name);
    let Section { lines, .. } = section.expect("the section is recorded");
    let start = start_of(name);
    let session = Session::read(lines);
    let recorded = timeline(lines);
    let mut replay = Replay::new(&start, &session);
    let mut steps: Vec<(u64, Step)> = session
        .typed
        .iter()
        .cloned()
        .filter_map(|typed| Some((typed.at_ms?, Step::Type(typed))))
        .collect();
    let outside = recorded.iter().filter(|entry| entry.server.is_none());
    steps.extend(outside.map(|entry| (entry.at_ms, Step::Outside(entry.text.clone()))));
    steps.extend(
        start
            .fault
            .map(|fault| (0, Step::Outside(fault.to_owned()))),
    );
    steps.sort_by_key(|(at_ms, step)| (*at_ms, matches!(step, Step::Type(_))));
    for (at_ms, step) in &steps {
        let at_us = replay.began_us + at_ms * 1_000;
        replay.ensemble.advance_to_us(at_us);
        match step {
            Step::Type(typed) => replay.type_line(typed),
            Step::Outside(text) => replay.disturb(text),
        }
    }
    let last_ms = recorded.iter().map(|entry| entry.at_ms).max();
    let last_us = replay.began_us + last_ms.unwrap_or_default() * 1_000;
    let end_us = last_us.max(replay.ensemble.run.now()) + REST_MS * 1_000;
    replay.ensemble.advance_to_us(end_us);
    assert_eq!(replay.ensemble.observer.first_violation(), None);
    compare_clients(&replay, &session);
    let since_ms = recorded.first().map_or(0, |entry| entry.at_ms);
    compare_logs(&replay.logged(since_ms), &recorded, start.expiry_ms);
}

/// Compares what the clients have printed, from the first typed line on.
fn compare_clients(replay: &Replay, session: &Session) {
    for (program, expected) in replay.clients.iter().zip(&session.printed) {
        let printed = replay.ensemble.printed[program]
            .iter()
            .skip_while(|line| !line.starts_with("[zk: "));
        let printed = without_missed_events(&comparable(printed), &comparable(expected));
        assert_same(&printed, &comparable(expected));
    }
}

/// Puts each event on one line. The prompt of the real program shows the state of an earlier moment, so the
/// state is left out.
fn comparable<'a>(lines: impl IntoIterator<Item = &'a String>) -> Vec<String> {
    let lines = lines
        .into_iter()
        .filter(|line| *line != "WATCHER::")
        .map(|line| {
            let states = ["(CONNECTED)", "(CONNECTING)", "(CLOSED)"];
            let without = |masked: String, state| masked.replace(state, "(…)");
            states.into_iter().fold(mask(line), without)
        });
    lines.collect()
}

/// The recorder read what a client prints only while it waited for an answer or for an event. So it has
/// missed some events, which are left out here, too.
fn without_missed_events(printed: &[String], expected: &[String]) -> Vec<String> {
    let mut kept: Vec<String> = Vec::new();
    for line in printed {
        let is_event = line.starts_with("WatchedEvent ");
        if !is_event || expected.get(kept.len()) == Some(line) {
            kept.push(line.clone());
        }
    }
    kept
}

/// What a line is about, without its values. Each timeline has some kinds of lines only.
fn kind(text: &str) -> String {
    if text.starts_with("state: ") {
        return text.to_owned();
    }
    let words = text.split(' ').take(3).collect::<Vec<_>>().join(" ");
    words.replace(|character: char| character.is_ascii_digit(), "")
}

/// The lines of one server, ready to be compared. Of the notifications in an election, only the last one of
/// each server counts: how often a vote is sent again before that depends on the threads of the real servers.
fn of_server(entries: &[Entry], server: u8, kinds: &BTreeSet<String>) -> Vec<(u64, String)> {
    let mut lines = Vec::new();
    let mut votes = BTreeMap::new();
    for entry in entries.iter().filter(|entry| entry.server == Some(server)) {
        if !kinds.contains(&kind(&entry.text)) {
            continue;
        }
        let text = mask(&entry.text);
        if let Some((_, vote)) = text.split_once("my state:LOOKING; n.sid:") {
            votes.insert(vote[..1].to_owned(), (entry.at_ms, text));
            continue;
        }
        if text.starts_with("state: ") {
            lines.extend(std::mem::take(&mut votes).into_values());
        }
        lines.push((entry.at_ms, text));
    }
    lines.extend(votes.into_values());
    lines
}

fn compare_logs(logged: &[Entry], recorded: &[Entry], expiry_ms: u64) {
    for server in 1..=3 {
        let of_this = recorded.iter().filter(|entry| entry.server == Some(server));
        let kinds: BTreeSet<String> = of_this.map(|entry| kind(&entry.text)).collect();
        let expected = of_server(recorded, server, &kinds);
        let found = of_server(logged, server, &kinds);
        let texts = |lines: &[(u64, String)]| -> Vec<String> {
            lines.iter().map(|(_, text)| text.clone()).collect()
        };
        for (at_ms, text) in &found {
            println!("{at_ms:7}  server {server}  {text}");
        }
        assert_same(&texts(&found), &texts(&expected));
        for ((found_ms, text), (expected_ms, _)) in found.iter().zip(&expected) {
            let tolerance_ms = match kind(text).as_str() {
                "Learner: Revalidating client:" => CONNECT_MS,
                "ZooKeeperServer: Expiring session" => expiry_ms,
                _ => TOLERANCE_MS,
            };
            assert!(
                found_ms.abs_diff(*expected_ms) <= tolerance_ms,
                "{text}: at {found_ms} ms, and {expected_ms} ms in the recording"
            );
        }
    }
}

macro_rules! failovers {
    ($($name:ident: $section:literal,)*) => {
        $(#[test]
        fn $name() {
            replay($section);
        })*
    };
}

failovers! {
    a1_the_leader_is_killed: "a1",
    a3_the_newest_history_wins: "a3",
    b1_a_follower_is_cut_off: "b1",
    b2_a_follower_is_paused: "b2",
    c1_both_followers_are_killed: "c1",
    c2_the_leader_is_cut_off: "c2",
    c3_the_new_leader_commits_before_the_old_one_returns: "c3",
    c5_sync_is_no_majority_read: "c5",
    c6_the_leader_is_paused_and_replaced: "c6",
    d1_a_client_dies: "d1",
    d2_a_client_and_the_leader_die: "d2",
    d3_the_holder_of_a_lock_is_paused: "d3",
    d4_watches_survive_the_leader: "d4",
    d5_a_missed_change_is_reported: "d5",
}

/// In section e1 a client writes while a follower is down. The number of writes decides how the follower is
/// brought up to date; the times do not matter.
#[test]
fn e1_a_server_that_returns_gets_what_it_lacks() {
    let sections = sections("failover.txt");
    let section = sections.iter().find(|section| section.name == "e1");
    let recorded = timeline(&section.expect("the section is recorded").lines);
    let mut ensemble = Ensemble::new(1);
    ensemble.until_ready();
    assert_eq!(ensemble.leader(), n(3));
    let client = ensemble.start("zkCli.sh -server 127.0.0.1:2183");
    ensemble.run_for(100);
    ensemble.type_line(client, "create /city Oslo");
    ensemble.run_for(100);
    let began_us = ensemble.run.now();
    for entry in recorded.iter().filter(|entry| entry.server.is_none()) {
        let Some((_, missed)) = entry.text.split_once("it misses ") else {
            ensemble.act(Action::Restart { node: n(1) });
            ensemble.run_for(2_000);
            continue;
        };
        ensemble.act(Action::Crash { node: n(1) });
        let writes = missed.split(' ').next().unwrap_or_default();
        for write in 0..writes.parse().unwrap_or(0) {
            ensemble.type_line(client, &format!("set /city {write}"));
            ensemble.run_for(20);
        }
        if missed.contains("its data directory is lost") {
            ensemble.act(Action::Wipe { node: n(1) });
        }
    }
    let logged = ensemble
        .logged
        .iter()
        .filter(|line| line.at_us >= began_us)
        .map(|line| Entry {
            at_ms: 0,
            server: Some(line.server),
            text: line.text.clone(),
        });
    let without_times = recorded
        .into_iter()
        .map(|entry| Entry { at_ms: 0, ..entry });
    compare_logs(
        &logged.collect::<Vec<_>>(),
        &without_times.collect::<Vec<_>>(),
        0,
    );
}
