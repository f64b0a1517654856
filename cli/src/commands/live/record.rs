//! The run so far: the first line of a new run, or the file of `--record` that an earlier process has
//! written.

use std::fs::{self, File, OpenOptions};
use std::io::{Read as _, Write as _};
use std::path::{Path, PathBuf};
use std::rc::Rc;

use anyhow::{Context as _, anyhow, bail};
use glassraft_base::{Behaviour, Micros};
use glassraft_console::{Console, OutputLimits};
use glassraft_run::{Follower, Recording, Replay, ReplayTarget, Run};
use glassraft_share::PackedLog;
use glassraft_share::run_log::{self, Checker, Line, Mark, Reader};
use glassraft_world::{Action, SystemKind};

use super::passwords::Passwords;
use crate::input;

/// How long a saved run may take to elect a leader and to answer its requests, in µs. Without a majority, it never
/// does.
const MAX_START_US: Micros = 10_000_000;

/// The size of the requests and responses that are kept as evidence of a broken promise. The app keeps more.
const MAX_HISTORY_BYTES: u64 = 8 << 20;

/// The log of a run, and the file that it is in.
#[derive(Debug)]
pub(super) struct Record {
    pub(super) log: String,
    pub(super) file: Option<File>,
}

impl Record {
    /// Opens the file of `--record`, if there is one. The log of a new run starts with `beginning`.
    ///
    /// # Errors
    /// The file cannot be read or written, or another process writes it.
    pub(super) fn open(record: Option<&Path>, beginning: String) -> anyhow::Result<Self> {
        match record {
            None => Ok(Self {
                log: beginning,
                file: None,
            }),
            Some(path) => open_file(path, beginning).with_context(|| path.display().to_string()),
        }
    }
}

fn open_file(path: &Path, first_line: String) -> anyhow::Result<Record> {
    let mut file = OpenOptions::new()
        .read(true)
        .append(true)
        .create(true)
        .open(path)?;
    file.try_lock()
        .context("the file is locked by another program, perhaps a second `glassraft live'")?;
    input::check_size(file.metadata()?.len(), input::MAX_RUN_BYTES as u64)?;
    let mut log = Vec::new();
    file.read_to_end(&mut log)?;
    if !log.is_empty() && !log.starts_with(b"{\"glassraft\"") {
        bail!(
            "the file exists but is not a recording, so choose another name. To continue a saved run and record it, \
             use `glassraft live FILE --record NEW'"
        );
    }
    // The process may have ended while it wrote a line.
    let end = log.iter().rposition(|byte| *byte == b'\n');
    let incomplete = log.split_off(end.map_or(0, |end| end + 1));
    let mut log = String::from_utf8(log)?;
    // A scenario begins like a recording, so nothing is cut off before the rest has been read.
    let newer = if log.is_empty() { None } else { update(&log)? };
    if !incomplete.is_empty() {
        let kept = free_name(path, "rest");
        fs::write(&kept, incomplete).with_context(|| kept.display().to_string())?;
        eprintln!(
            "glassraft: the last line of {} is not a complete line of a recording, so it has been moved to {}",
            path.display(),
            kept.display()
        );
    }
    file.set_len(log.len() as u64)?;
    if log.is_empty() {
        file.write_all(first_line.as_bytes())?;
        log = first_line;
    } else if let Some((updated, difference)) = newer {
        let kept = free_name(path, "old");
        fs::write(&kept, &log).with_context(|| {
            format!(
                "cannot back up the original recording to {}",
                kept.display()
            )
        })?;
        eprintln!(
            "glassraft: this run was recorded by an earlier version of Glassraft, {difference}. The original recording \
             has been kept as {}",
            kept.display()
        );
        // A rename replaces the file atomically, so that a crash cannot lose the run. The path is resolved first, so that a
        // symbolic link to the file is not replaced itself.
        let path = &fs::canonicalize(path)?;
        let new = free_name(path, "new");
        let mut written = File::create_new(&new)?;
        written.set_permissions(file.metadata()?.permissions())?;
        written.write_all(updated.as_bytes())?;
        written.sync_all()?;
        fs::rename(&new, path)?;
        file = OpenOptions::new().read(true).append(true).open(path)?;
        file.try_lock()
            .context("the file is locked by another program")?;
        log = updated;
    }
    Ok(Record {
        log,
        file: Some(file),
    })
}

/// A path that is free: that of a file with another ending, and maybe a number.
fn free_name(path: &Path, ending: &str) -> PathBuf {
    let named = |number: u32| {
        let mut name = path.as_os_str().to_owned();
        name.push(format!(".{ending}"));
        if number > 1 {
            name.push(number.to_string());
        }
        PathBuf::from(name)
    };
    let mut names = (1..).map(named);
    names
        .find(|name| !name.exists())
        .expect("numbers do not end")
}

/// The log of a saved run that a live cluster continues, which has no passwords.
pub(super) fn public_log_of(mut recording: Recording) -> String {
    hash_passwords(&mut recording);
    log_of(&recording)
}

/// Returns whether the recording had a password in plain text.
fn hash_passwords(recording: &mut Recording) -> bool {
    let mut passwords = Passwords::default();
    let mut had_any = false;
    for recorded in &mut recording.actions {
        had_any |= passwords.adopt(&mut recorded.action);
    }
    had_any
}

/// The log of a recording.
pub(super) fn log_of(recording: &Recording) -> String {
    let mut log = run_log::first_line(&recording.setup, recording.seed) + "\n";
    for action in &recording.actions {
        log += &(run_log::action_line(action) + "\n");
    }
    log
}

/// The log of a run as this version records it, and how that differs. `None` if it is the same.
fn update(log: &str) -> anyhow::Result<Option<(String, &'static str)>> {
    let mut lines = log.lines();
    let mut reader = Reader::new(lines.next().unwrap_or_default())?;
    let mut actions = Vec::new();
    let mut until = 0;
    for line in lines {
        match reader.read(line)? {
            Line::Action(action) => {
                until = action.at;
                actions.push(action);
            }
            Line::Mark(mark) => until = mark.until,
        }
    }
    let mut recording = Recording {
        setup: reader.setup().clone(),
        seed: reader.seed(),
        actions,
    };
    let had_passwords = hash_passwords(&mut recording);
    let (updated, difference) = if recording.setup.behaviour < Behaviour::FIRST_EXACT {
        let mut replay =
            Replay::new(Rc::new(recording), ReplayTarget::Time(until))?.of_older_version(true);
        replay.advance(|| false)?;
        let repeated = log_of(replay.run().recording());
        (repeated, "so the replay may differ from the original")
    } else if had_passwords {
        (
            log_of(&recording),
            "which has saved its passwords in plain text",
        )
    } else {
        return Ok(None);
    };
    let end = Mark {
        until,
        checkpoint: None,
    };
    Ok(Some((
        updated + &run_log::mark_line(&end) + "\n",
        difference,
    )))
}

/// Continues, faster than in real time, until there is a leader, and all requests have ended: the former
/// process may have answered them.
fn run_until_ready(run: &mut Run) {
    if run.setup().system == SystemKind::Maelstrom {
        // The programs have not started yet.
        return;
    }
    let limit = run.now() + MAX_START_US;
    while !is_ready(run) && run.step_until(limit).is_some() {}
}

fn is_ready(run: &Run) -> bool {
    let mut nodes = run.frame().nodes.iter();
    run.frame().leader().is_some()
        && run.frame().requests.is_empty()
        && nodes.all(|node| node.role().is_none() || node.applied > 0)
}

/// A run that continues from its log.
pub(super) struct Resumed {
    /// The run, whose recording has only the actions that are not in the log.
    pub(super) run: Run,
    pub(super) console: Console,
    pub(super) limits: Checker,
}

/// Repeats a run up to the end of its log, and checks its promises. Then it ends the requests and streams of
/// the former process, whose clients are gone.
///
/// # Errors
/// The log is invalid, or gives another run in this version.
pub(super) fn resume(log: &PackedLog) -> anyhow::Result<Resumed> {
    let mut lines = log.lines();
    let mut reader = Reader::new(&lines.next().unwrap_or_default())?;
    let mut run = Run::new(reader.setup().clone(), reader.seed())?;
    run.stop_keeping_frames();
    let mut limits = Checker::new(run.setup());
    let mut follower = Follower::default();
    // The lab of a program returns what a command prints.
    let mut console = Console::with_limits(OutputLimits::PROGRAM);
    console.limit_history(MAX_HISTORY_BYTES);
    let mut passwords = Passwords::default();
    for line in lines {
        let mut line = reader.read(&line)?;
        if let Line::Action(action) = &mut line {
            passwords.adopt(&mut action.action);
            // An action beyond the limits counts, too.
            let _taken = limits.check(action);
        }
        line.add_to(&mut follower);
        // Hours may lie between two lines, and the promises must be checked before the trace drops any events.
        while !follower.advance(&mut run, Micros::MAX, || true)? {
            console.observe(&run)?;
        }
        console.observe(&run)?;
        // The log already contains these actions.
        drop(run.take_actions());
    }
    // The follower holds back the actions of the last known instant in case more follow. The log has ended, so release them.
    follower.extend([], follower.end() + 2);
    follower.advance(&mut run, Micros::MAX, || false)?;
    drop(run.take_actions());
    run.set_password_filter(Box::new(passwords));
    run_until_ready(&mut run);
    let frame = run.frame();
    let requests = frame
        .requests
        .keys()
        .map(|request| Action::CancelRequest { request: *request });
    let streams = frame
        .streams
        .keys()
        .map(|stream| Action::CloseStream { stream: *stream });
    let ends: Vec<Action> = requests.chain(streams).collect();
    for end in ends {
        run.act(end)
            .map_err(|error| anyhow!("{error}; record to another file"))?;
    }
    Ok(Resumed {
        run,
        console,
        limits,
    })
}
