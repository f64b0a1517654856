//! Running other programs.

use crate::ui::{Stopwatch, say};
use anyhow::{Context, Result, bail};
use std::ffi::{OsStr, OsString};
use std::fs::{self, File};
use std::path::{Path, PathBuf};
use std::process::{Command, ExitStatus, Stdio};
use std::sync::mpsc::{self, RecvTimeoutError};
use std::thread;
use std::time::Duration;

/// The time between two progress messages of a long command.
const PROGRESS_INTERVAL: Duration = Duration::from_secs(20);

/// A command that runs in the root of this clone.
pub(crate) fn command(program: impl AsRef<OsStr>) -> Command {
    let mut command = glassraft_launcher::command(program);
    command.current_dir(crate::root());
    command
}

/// Like [`command`], for a program that only gets the processors that others leave idle.
pub(crate) fn low_priority_command(program: impl AsRef<OsStr>) -> Command {
    let mut command = glassraft_launcher::low_priority_command(program);
    command.current_dir(crate::root());
    command
}

/// Copies a command with its arguments and variables into a [`low_priority_command`].
pub(crate) fn with_low_priority(original: &Command) -> Command {
    let mut copy = low_priority_command(original.get_program());
    let variables = original
        .get_envs()
        .filter_map(|(name, value)| Some((name, value?)));
    copy.args(original.get_args()).envs(variables);
    copy
}

/// The file of the cargo that runs this chore.
pub(crate) fn cargo_program() -> OsString {
    std::env::var_os("CARGO").unwrap_or_else(|| "cargo".into())
}

/// The cargo that runs this chore.
pub(crate) fn cargo() -> Command {
    command(cargo_program())
}

/// Runs a command to its end and shows its output.
pub(crate) fn check(command: &mut Command) -> Result<()> {
    let status = command
        .status()
        .with_context(|| format!("cannot start {}", shown(command)))?;
    expect_success(status, command)
}

/// The output of a command, if it can be started and succeeds.
pub(crate) fn output(command: &mut Command) -> Option<String> {
    let output = command.stderr(Stdio::null()).output().ok()?;
    output
        .status
        .success()
        .then(|| String::from_utf8_lossy(&output.stdout).trim().to_owned())
}

/// Runs a long command to its end, with its output in a file. Prints the last line and the
/// time so far at intervals, and the end of the file if the command fails.
pub(crate) fn check_long(command: &mut Command, what: &str, log: &Path) -> Result<()> {
    let file = File::create(log).with_context(|| format!("cannot write {}", log.display()))?;
    let mut child = command
        .stdin(Stdio::null())
        .stdout(file.try_clone()?)
        .stderr(file)
        .spawn()
        .with_context(|| format!("cannot start {}", shown(command)))?;
    let time = Stopwatch::start();
    let (ended, end) = mpsc::channel();
    let waiter = thread::spawn(move || {
        let status = child.wait();
        // The receiver can only be gone if the chore is ending.
        ended.send(()).ok();
        status
    });
    while end.recv_timeout(PROGRESS_INTERVAL) == Err(RecvTimeoutError::Timeout) {
        let text = format!("  {what}: {}: {}", time.read(), last_lines(log, 1));
        say(text.trim_end_matches([':', ' ']));
    }
    let status = waiter.join().expect("waiting does not panic")?;
    expect_success(status, command).with_context(|| format!("{}\n{what}", last_lines(log, 30)))
}

/// Copies a folder with everything in it.
pub(crate) fn copy_folder(from: &Path, to: &Path) -> Result<()> {
    fs::create_dir_all(to)?;
    for entry in fs::read_dir(from)? {
        let entry = entry?;
        let copy = to.join(entry.file_name());
        if entry.file_type()?.is_dir() {
            copy_folder(&entry.path(), &copy)?;
        } else {
            fs::copy(entry.path(), copy)?;
        }
    }
    Ok(())
}

/// Finds a program on the search path.
pub(crate) fn which(name: &str) -> Option<PathBuf> {
    let names = if cfg!(windows) {
        vec![format!("{name}.exe"), format!("{name}.cmd")]
    } else {
        vec![name.to_owned()]
    };
    std::env::split_paths(&std::env::var_os("PATH")?)
        .flat_map(|folder| names.iter().map(move |file| folder.join(file)))
        .find(|path| path.is_file())
}

pub(crate) fn expect_success(status: ExitStatus, command: &Command) -> Result<()> {
    if !status.success() {
        bail!("{} failed ({status})", shown(command));
    }
    Ok(())
}

fn shown(command: &Command) -> String {
    let program = Path::new(command.get_program());
    let name = program.file_name().unwrap_or(program.as_os_str());
    let words: Vec<_> = std::iter::once(name)
        .chain(command.get_args())
        .map(|word| word.to_string_lossy())
        .collect();
    format!("`{}`", words.join(" "))
}

/// The last lines of a file that are not empty.
pub(crate) fn last_lines(log: &Path, count: usize) -> String {
    let text = fs::read(log).unwrap_or_default();
    let text = String::from_utf8_lossy(&text);
    let lines: Vec<_> = text
        .lines()
        .map(str::trim_end)
        .filter(|line| !line.is_empty())
        .collect();
    lines[lines.len().saturating_sub(count)..].join("\n")
}
