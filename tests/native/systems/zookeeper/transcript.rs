//! The recorded session of `zkCli.sh`, line by line.

use glassraft_base::RequestId;

use super::ensemble::Ensemble;
use super::masks::mask;
use super::recording::{Line, Section, Session, sections};

/// The pause after each line, in ms: the other servers apply a change, too.
const PAUSE_MS: u64 = 100;

/// Lists the buckets of internal queues, which the simulation does not have.
const EXCLUDED_WORD: &str = "dump";

/// The four-letter words of which only some lines were recorded, or whose other lines name files.
const PARTLY_RECORDED: [&str; 2] = ["mntr", "conf"];

/// The lines of `conf` that name files, which the simulation does not have.
const FILES: [&str; 2] = ["dataDir", "dataLog"];

#[test]
fn the_client_prints_what_the_real_one_prints() {
    let sections = sections("transcript.txt");
    let mut ensemble = Ensemble::new(1);
    ensemble.until_ready();
    let (last, others) = sections.split_last().expect("there are sections");
    let lines: Vec<String> = others
        .iter()
        .flat_map(|section| section.lines.iter().cloned())
        .collect();
    let commands = replay(&mut ensemble, &lines);
    assert!(commands > 90, "only {commands} commands were compared");
    replay_multi(&mut ensemble, last);
}

/// Types the lines of the two clients, and compares what each has printed. Returns the number of lines.
fn replay(ensemble: &mut Ensemble, lines: &[String]) -> usize {
    let session = Session::read(lines);
    let mut clients = Vec::new();
    for client in 0..session.addresses.len() {
        clients.push(vec![start(ensemble, &session, client)]);
    }
    for typed in &session.typed {
        match &typed.what {
            Line::Command { command, .. } if command.is_empty() => {}
            Line::Command { client, command } => {
                let programs = &mut clients[*client];
                let mut program = *programs.last().expect("a client has a program");
                if !ensemble.run.frame().programs.contains_key(&program) {
                    // It has left, and another one takes its place.
                    program = start(ensemble, &session, *client);
                    programs.push(program);
                }
                ensemble.type_line(program, command);
            }
            Line::Word { word, .. } if word == EXCLUDED_WORD => {}
            Line::Word { word, port, answer } => {
                let printed = ensemble.ask_word(*port, word);
                compare_word(word, &printed, answer);
            }
        }
        ensemble.run_for(PAUSE_MS);
    }
    for (programs, expected) in clients.iter().zip(&session.printed) {
        let printed: Vec<String> = programs
            .iter()
            .flat_map(|program| &ensemble.printed[program])
            .map(|line| mask(line))
            .collect();
        // A prompt without a line stands here once.
        let typed = expected.iter().filter(|line| !line.ends_with(" 0]"));
        let wanted: Vec<String> = typed.map(|line| mask(line)).collect();
        assert_same(&printed, &wanted);
    }
    session.typed.len()
}

/// Starts a client. Only the greeting of the first one was recorded.
fn start(ensemble: &mut Ensemble, session: &Session, client: usize) -> RequestId {
    let address = &session.addresses[client];
    let program = ensemble.start(&format!("zkCli.sh -server {address}"));
    ensemble.run_for(PAUSE_MS);
    if client > 0 {
        ensemble.printed.insert(program, Vec::new());
    }
    program
}

fn compare_word(word: &str, printed: &[String], expected: &[String]) {
    let is_file = |line: &&String| FILES.iter().any(|name| line.starts_with(name));
    let expected: Vec<String> = expected
        .iter()
        .filter(|line| !is_file(line))
        .map(|line| mask(line))
        .collect();
    let mut printed: Vec<String> = printed.iter().map(|line| mask(line)).collect();
    // Of some answers, the recorder has searched for one line.
    if PARTLY_RECORDED.contains(&word) || expected.len() == 1 {
        printed.retain(|line| expected.contains(line));
    }
    assert_same(&printed, &expected);
}

/// Shows the first difference.
#[track_caller]
pub(crate) fn assert_same(printed: &[String], expected: &[String]) {
    let length = printed.len().max(expected.len());
    for index in 0..length {
        let one = printed.get(index);
        let other = expected.get(index);
        assert_eq!(
            one,
            other,
            "at line {index}, after {:#?}",
            &printed[index.saturating_sub(6).min(printed.len())..index.min(printed.len())]
        );
    }
}

/// Section 10 was recorded with a client library. Our `multi` takes each operation as one word.
fn replay_multi(ensemble: &mut Ensemble, section: &Section) {
    let client = ensemble.start("zkCli.sh -server 127.0.0.1:2181");
    ensemble.run_for(PAUSE_MS);
    let mut groups: Vec<Vec<String>> = Vec::new();
    for line in &section.lines {
        match line.strip_prefix("  ") {
            Some(line) if line.starts_with("get") || line.starts_with("exists") => {}
            Some(line) => {
                let group = groups.last_mut().expect("a group has a title");
                group.push(line.replace("set_data", "set"));
            }
            None => groups.push(Vec::new()),
        }
    }
    let filled = groups.iter().filter(|group| !group.is_empty());
    assert_eq!(filled.clone().count(), 2);
    for group in filled {
        let operations = group
            .iter()
            .map(|line| {
                let (operation, _) = line.split_once("->").expect("an operation has a result");
                format!("'{}'", operation.trim())
            })
            .collect::<Vec<_>>()
            .join(" ");
        let before = ensemble.printed[&client].len() + 1;
        ensemble.type_line(client, &format!("multi {operations}"));
        ensemble.run_for(PAUSE_MS);
        let unpadded = |line: &String| line.split_whitespace().collect::<Vec<_>>().join(" ");
        let printed = ensemble.printed[&client][before..].iter().map(unpadded);
        let expected = group.iter().map(unpadded);
        assert_same(&printed.collect::<Vec<_>>(), &expected.collect::<Vec<_>>());
    }
    let before = ensemble.printed[&client].len();
    for line in ["get /acc/a", "stat /acc/b"] {
        ensemble.type_line(client, line);
        ensemble.run_for(PAUSE_MS);
    }
    let printed = &ensemble.printed[&client][before..];
    assert_eq!(printed[1], "9");
    assert_eq!(printed[3], "Node does not exist: /acc/b");
}
