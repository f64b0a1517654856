//! Runs the program.

use std::io::Write as _;
use std::process::{Command, Output, Stdio};

/// The program with these arguments.
pub fn glassraft(arguments: &[&str]) -> Command {
    let mut command = Command::new(env!("CARGO_BIN_EXE_glassraft"));
    command.args(arguments);
    command
}

/// Runs the program with this input, and waits until it exits.
pub fn output(arguments: &[&str], input: &[u8]) -> Output {
    let mut child = glassraft(arguments)
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .expect("the program starts");
    let mut stdin = child.stdin.take().expect("the stream is piped");
    // A process that refuses its arguments does not read the input.
    let _read = stdin.write_all(input);
    drop(stdin);
    child.wait_with_output().expect("the process exits")
}

/// Output as text.
pub fn text(bytes: &[u8]) -> String {
    String::from_utf8(bytes.to_vec()).expect("the output is UTF-8")
}

/// The first challenge with a client that outwaits a busy computer, for tests that are not about timeouts.
pub fn patient_echo() -> String {
    include_str!("../../docs/exercises/challenge-1.md")
        .replace("workload echo", "workload echo timeout 60s")
        .replace("until finished", "until finished within 2m")
}
