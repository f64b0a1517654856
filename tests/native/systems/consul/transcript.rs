//! The commands in `documented.md` print what the document says.

use glassraft_tests::{Lab, n};

use super::lab::{assert_promises, cluster, run_line, succeed};

/// Identifiers, which are random. The widths of their columns differ, too, so only words are compared.
const IDENTIFIERS: [&str; 2] = ["…", "1b662d97"];

/// The sessions that the document abbreviates.
const SESSIONS: [&str; 2] = ["6c1f…", "90ab…"];

/// A command with its output.
#[derive(Debug, Default)]
struct Step {
    command: String,
    output: Vec<String>,
}

/// The blocks of commands. Each has a cluster of its own.
fn blocks() -> Vec<Vec<Step>> {
    let text = include_str!("documented.md");
    // Every second part is inside a block.
    let blocks = text
        .split("```")
        .skip(1)
        .step_by(2)
        .filter(|block| block.trim_start().starts_with("$ "));
    blocks.map(steps).collect()
}

fn steps(block: &str) -> Vec<Step> {
    let mut steps: Vec<Step> = Vec::new();
    for line in block.trim_matches('\n').lines() {
        match (line.strip_prefix("$ "), steps.last_mut()) {
            (Some(command), _) => steps.push(Step {
                command: command.to_owned(),
                output: Vec::new(),
            }),
            (None, Some(step)) => step.output.push(line.to_owned()),
            (None, None) => panic!("{line} belongs to no command"),
        }
    }
    steps
}

/// The indexes of the document are those of an older cluster: this is how much smaller they are here.
#[derive(Debug, Default)]
struct Shift(Option<u64>);

impl Shift {
    /// An index of the document in this cluster.
    fn apply(&self, index: &str) -> String {
        let index: u64 = index.parse().expect("an index");
        let shift = self.0.expect("an index was shown before it is used");
        (index - shift).to_string()
    }

    /// A command with the indexes of this cluster.
    fn command(&self, command: &str) -> String {
        let words = command
            .split(' ')
            .map(|word| match word.split_once("-index=") {
                Some((option, index)) => format!("{option}-index={}", self.apply(index)),
                None => word.to_owned(),
            });
        words.collect::<Vec<_>>().join(" ")
    }

    /// A line of the document with the indexes of this cluster.
    fn line(&mut self, expected: &str, printed: &str) -> String {
        let names = ["CreateIndex", "ModifyIndex"];
        let Some(name) = names.into_iter().find(|name| expected.starts_with(name)) else {
            return expected.to_owned();
        };
        let index = expected[name.len()..].trim();
        if self.0.is_none() {
            let here: u64 = printed
                .rsplit(' ')
                .next()
                .unwrap_or("")
                .parse()
                .expect("an index");
            let there: u64 = index.parse().expect("an index");
            self.0 = Some(there - here);
        }
        expected.replace(index, &self.apply(index))
    }
}

fn is_identifier(word: &str) -> bool {
    IDENTIFIERS.contains(&word)
}

/// Compares the output of a command line by line.
fn compare(step: &Step, printed: &str, shift: &mut Shift) {
    let printed: Vec<&str> = printed.lines().collect();
    let command = &step.command;
    assert_eq!(step.output.len(), printed.len(), "{command}: {printed:#?}");
    let has_identifiers = step
        .output
        .iter()
        .any(|line| line.split(' ').any(is_identifier));
    for (expected, line) in step.output.iter().zip(printed) {
        if !has_identifiers {
            assert_eq!(shift.line(expected, line), line, "{command}");
            continue;
        }
        let wanted: Vec<&str> = expected.split_whitespace().collect();
        let words: Vec<&str> = line.split_whitespace().collect();
        assert_eq!(wanted.len(), words.len(), "{command}");
        for (recorded, word) in wanted.into_iter().zip(words) {
            assert!(
                is_identifier(recorded) || recorded == word,
                "{command}: {word}"
            );
        }
    }
}

/// Creates a session, and returns its identifier.
fn session(lab: &mut Lab) -> String {
    let line = "curl -X PUT http://127.0.0.1:8500/v1/session/create";
    let created = succeed(lab, n(1), line);
    let id = created.trim_start_matches("{\"ID\":\"");
    id.trim_end_matches("\"}").to_owned()
}

#[test]
fn the_commands_of_the_document_print_what_it_says() {
    let blocks = blocks();
    assert_eq!(blocks.len(), 4, "keys, sessions, a lock, the catalog");
    for block in blocks {
        let mut lab = cluster(1, 1);
        let mut shift = Shift::default();
        let has_sessions = block.iter().any(|step| step.command.contains(SESSIONS[0]));
        let sessions = has_sessions.then(|| SESSIONS.map(|_| session(&mut lab)));
        for step in &block {
            // The simulation runs no scripts.
            let mut command = shift
                .command(&step.command)
                .replace("./backup.sh", "sleep 1");
            for (short, id) in SESSIONS.iter().zip(sessions.iter().flatten()) {
                command = command.replace(short, id);
            }
            let (printed, exit) = run_line(&mut lab, n(1), &command);
            compare(step, &printed, &mut shift);
            let is_error = step.output.iter().any(|line| line.starts_with("Error!"));
            assert_eq!(exit, i32::from(is_error), "{command}");
        }
        assert_promises(&mut lab);
    }
}
