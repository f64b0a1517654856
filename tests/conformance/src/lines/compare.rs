//! Runs a session in etcdctl and in the simulated console, and compares the output.

use std::fmt;

use anyhow::{Context, Result};
use glassraft_console::BlockingConsole;
use glassraft_tests::transcripts::without_noise;
use glassraft_world::Setup;

use super::line::Line;
use super::masks::Masks;
use crate::etcd::Etcd;

/// The first line with different output.
#[derive(Debug)]
pub(crate) struct Difference {
    /// The index of the line.
    pub(crate) index: usize,
    etcd: Output,
    here: Output,
}

/// The output of a line.
#[derive(Debug, PartialEq)]
struct Output {
    lines: Vec<String>,
    exit: i32,
}

impl fmt::Display for Difference {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (name, output) in [("etcd", &self.etcd), ("here", &self.here)] {
            writeln!(f, "-- {name}, exit status {} --", output.exit)?;
            for line in &output.lines {
                writeln!(f, "{line}")?;
            }
        }
        Ok(())
    }
}

/// Commands whose real output contains one of these texts are not compared, with the reasons.
const NOT_COMPARED: [(&str, &str); 2] = [
    (
        "nil pointer dereference",
        "etcdctl panics if a response has no header; the simulated one prints zeros",
    ),
    (
        "autocompletion script for bash",
        "in a transaction, etcdctl takes the word `c' for `completion'",
    ),
];

/// Runs a session on new servers until a line has different output.
pub(crate) fn first_difference(session: &[Line]) -> Result<Option<Difference>> {
    Ok(differences(session, 1)?.pop())
}

/// Runs a session on new servers, and returns the first differences, up to `max`.
pub(crate) fn differences(session: &[Line], max: usize) -> Result<Vec<Difference>> {
    let mut differences = Vec::new();
    let server = Etcd::start()?;
    let setup = Setup {
        nodes: 1,
        ..Setup::default()
    };
    let mut console = BlockingConsole::new(setup, 1)?;
    let [client, peer] = server.addresses();
    let mut theirs = Masks::new(&client, &peer);
    let mut ours = Masks::new("n1:2379", "n1:2380");
    theirs.add_cluster_ids(&server.shell("etcdctl member list -w json")?.0);
    ours.add_cluster_ids(&run_line(&mut console, "etcdctl member list -w json")?.0);
    for (index, line) in session.iter().enumerate() {
        let typed = line.to_string();
        let (text, exit) = server.shell(&theirs.translate(&typed))?;
        if NOT_COMPARED.iter().any(|(part, _)| text.contains(part)) {
            continue;
        }
        theirs.add_lease_ids(&text);
        let etcd = parse_output(&theirs.mask(&without_noise(&text)), exit);
        let (printed, status) = run_line(&mut console, &ours.translate(&typed))?;
        ours.add_lease_ids(&printed);
        let here = parse_output(&ours.mask(&printed), status);
        if etcd != here {
            differences.push(Difference { index, etcd, here });
        }
        if differences.len() == max {
            break;
        }
    }
    Ok(differences)
}

fn parse_output(text: &str, exit: i32) -> Output {
    Output {
        lines: text.lines().map(str::to_owned).collect(),
        exit,
    }
}

/// Runs a line in the simulated console, and returns its output and exit status.
fn run_line(here: &mut BlockingConsole, typed: &str) -> Result<(String, i32)> {
    let mut last_output = None;
    for line in typed.split('\n') {
        last_output = here.run_line(line);
    }
    let output = last_output.context("the command is incomplete")?;
    let (_, output) = output
        .split_once('\n')
        .context("the output starts with the line")?;
    let (text, exit) = output
        .rsplit_once("[exit ")
        .context("the output ends with the exit status")?;
    Ok((text.to_owned(), exit.trim_end_matches("]\n").parse()?))
}
