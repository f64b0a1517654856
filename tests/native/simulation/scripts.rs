//! Script tests: each file shows one behaviour.
//!
//! A script starts with a comment that states the claim. Optional directives and console lines
//! follow, in the format of `glassraft exec`:
//!
//! - `# nodes: 5` and `# seed: 7` set up the cluster. The defaults are 5 nodes and seed 1.
//! - `# system: redis` chooses a system other than etcd, and must come before `nodes`.
//! - `# logs: 12 12 1` starts the paper's Raft from a table instead, in manual mode.
//! - `# trace: became voted` selects the events that are shown, by their word in the text trace.
//!   The default is `became`, `crashed`, `started`, `committed`, `answered` and `failed`, and `none` shows no event.
//!
//! The output of each line, followed by the events that happened during it, is compared with the
//! file `NAME.trace` next to the script. Lines that start with `expect` or `until` must succeed, so
//! a trace with a false claim cannot be accepted.
//!
//! `GLASSRAFT_ACCEPT=1 cargo test --workspace --test native scripts::` writes the traces.
//! Check every changed line before you commit them.

use std::fmt::Write as _;
use std::path::PathBuf;

use glassraft_console::BlockingConsole;
use glassraft_logs::Table;
use glassraft_run::{systems, text};
use glassraft_world::{EventId, Setup};

use crate::console::paper::in_manual_mode;

include!(concat!(env!("OUT_DIR"), "/scripts.rs"));

/// The events that are shown by default.
const DEFAULT_EVENTS: &str = "became crashed started committed answered failed";

struct Script<'a> {
    setup: Setup,
    seed: u64,
    table: Option<Table>,
    shown: Vec<&'a str>,
    /// The console lines with their line numbers, counted from 1.
    lines: Vec<(usize, &'a str)>,
}

impl<'a> Script<'a> {
    fn parse(text: &'a str) -> Result<Self, String> {
        let claim = text.lines().next().unwrap_or_default();
        if !claim.starts_with("# ") || directive(claim).is_some() {
            return Err("line 1: the claim is missing".to_owned());
        }
        let mut script = Self {
            setup: Setup::default(),
            seed: 1,
            table: None,
            shown: DEFAULT_EVENTS.split_whitespace().collect(),
            lines: Vec::new(),
        };
        for (number, line) in (1..).zip(text.lines()) {
            let wrong = || format!("line {number}: {line}");
            match directive(line) {
                Some(("system", value)) => {
                    let system = systems::all().find(|kind| kind.id() == value);
                    script.setup = Setup::of_system(system.ok_or_else(wrong)?);
                }
                Some(("logs", value)) => script.table = Some(value.parse().map_err(|_| wrong())?),
                Some(("nodes", value)) => {
                    script.setup.nodes = value.parse().map_err(|_| wrong())?;
                }
                Some(("seed", value)) => script.seed = value.parse().map_err(|_| wrong())?,
                Some(("trace", value)) => script.shown = value.split_whitespace().collect(),
                _ => script.lines.push((number, line)),
            }
        }
        Ok(script)
    }

    /// Runs the script and returns its trace.
    ///
    /// # Errors
    /// An `expect` or `until` line fails. The error contains the trace up to that line.
    fn run(&self) -> Result<String, String> {
        let mut console = self.start()?;
        let mut output = String::new();
        let mut next_event = EventId(console.run().trace().len());
        for (number, line) in &self.lines {
            let is_comment = line.trim().is_empty() || line.trim_start().starts_with('#');
            if is_comment && !console.is_command_open() {
                continue;
            }
            let Some(line_output) = console.run_line(line) else {
                continue;
            };
            output.push_str(&line_output);
            self.show(&console, &mut next_event, &mut output);
            let is_claim = line.starts_with("expect") || line.starts_with("until");
            if is_claim && !line_output.ends_with("[exit 0]\n") {
                return Err(format!("line {number}: the claim is false\n{output}"));
            }
        }
        match console.finish() {
            Some(error) => Err(error),
            None => Ok(output),
        }
    }

    fn start(&self) -> Result<BlockingConsole, String> {
        let Some(table) = &self.table else {
            return BlockingConsole::new(self.setup.clone(), self.seed)
                .map_err(|error| error.to_string());
        };
        Ok(in_manual_mode(table.clone(), self.seed))
    }

    /// Adds the events since the last call: time, node and description. Event numbers are left out,
    /// because they would change whenever an unrelated event is added.
    fn show(&self, console: &BlockingConsole, next_event: &mut EventId, output: &mut String) {
        let record = console.run().trace();
        assert!(
            record.dropped() <= next_event.0,
            "too many events for one line"
        );
        for (id, event) in record.since(*next_event) {
            let line = text::line(id, event);
            let columns: Vec<&str> = line.splitn(5, ' ').collect();
            let [_, at, _, node, what] = columns[..] else {
                panic!("unexpected columns in the text trace: {line}");
            };
            let word = what.split(' ').next().unwrap_or_default();
            if self.shown.contains(&word) {
                let _infallible = writeln!(output, "  {at} {node} {what}");
            }
        }
        *next_event = EventId(record.len());
    }
}

/// The name and the value of a directive.
fn directive(line: &str) -> Option<(&str, &str)> {
    let (name, value) = line.strip_prefix("# ")?.split_once(": ")?;
    ["system", "logs", "nodes", "seed", "trace"]
        .contains(&name)
        .then(|| (name, value.trim()))
}

/// Runs a script, and compares the output with the accepted trace.
fn check(folder: &str, name: &str) {
    let path = PathBuf::from(env!("CARGO_MANIFEST_DIR"))
        .join("scripts")
        .join(folder)
        .join(format!("{name}.script"));
    let file = format!("tests/scripts/{folder}/{name}.script");
    let text = std::fs::read_to_string(&path).expect("the script is readable");
    let script = Script::parse(&text).unwrap_or_else(|error| panic!("{file}: {error}"));
    let seed = script.seed;
    let output = script
        .run()
        .unwrap_or_else(|error| panic!("{file}, seed {seed}: {error}"));
    let accepted = path.with_extension("trace");
    if std::env::var_os("GLASSRAFT_ACCEPT").is_some() {
        std::fs::write(&accepted, &output).expect("the trace file is writable");
        return;
    }
    let expected = std::fs::read_to_string(&accepted).unwrap_or_default();
    assert!(
        output == expected,
        "{file}, seed {seed}: the trace differs from the accepted one\n{}",
        difference(&expected, &output)
    );
}

/// The first differing lines, with the preceding common ones.
fn difference(expected: &str, output: &str) -> String {
    const CONTEXT_LINES: usize = 4;
    const SHOWN_LINES: usize = 12;
    let expected: Vec<&str> = expected.lines().collect();
    let output: Vec<&str> = output.lines().collect();
    let same = expected
        .iter()
        .zip(&output)
        .take_while(|(expected, output)| expected == output)
        .count();
    let mut text = format!("at line {}:\n", same + 1);
    for line in &output[same.saturating_sub(CONTEXT_LINES)..same] {
        let _infallible = writeln!(text, "  {line}");
    }
    for (sign, lines) in [('-', expected), ('+', output)] {
        for line in lines.iter().skip(same).take(SHOWN_LINES) {
            let _infallible = writeln!(text, "{sign} {line}");
        }
    }
    text
}

#[test]
fn an_invalid_or_failing_script_is_reported() {
    assert!(Script::parse("etcdctl get a\n").is_err());
    assert!(Script::parse("# seed: 3\n").is_err());
    assert!(Script::parse("# A claim.\n# seed: many\n").is_err());
    assert!(Script::parse("# A claim.\n# system: paxos\n").is_err());
    let run = |text| Script::parse(text).unwrap().run();
    let output = run("# A claim.\n# seed: 2\n\netcdctl put a b\nexpect value a = b\n").unwrap();
    assert!(
        output.starts_with("$ etcdctl put a b\nOK\n[exit 0]\n  "),
        "{output}"
    );
    let broken = run("# A claim.\nexpect value a = b\n").unwrap_err();
    assert!(
        broken.contains("line 2: the claim is false\n$ expect value a = b\n"),
        "{broken}"
    );
    assert!(run("# A claim.\nuntil n9 is down\n").is_err());
    assert!(run("# A claim.\netcdctl put a <<E\nb\n").is_err());
    assert_eq!(
        difference("a\nb\nc\n", "a\nx\nc\n"),
        "at line 2:\n  a\n- b\n- c\n+ x\n+ c\n"
    );
}
