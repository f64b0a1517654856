//! A process that runs a program, its input and its output.

use std::collections::{BTreeMap, VecDeque};
use std::env;
use std::fs;
use std::io::{self, BufRead as _, BufReader, Read, Write as _};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::sync::mpsc::{SyncSender, sync_channel};
use std::sync::{Arc, Mutex, MutexGuard};
use std::thread;
use std::time::{Duration, Instant};

use glassraft_base::{NodeId, shorten};
use glassraft_maelstrom::{HostNote, Report};

use super::cause::CauseFinder;
use super::channel::{Heard, Listener, ProgramCommand, Said};

/// The longest line that a program may print, in bytes. A longer one is replaced by a note, and its beginning.
const MAX_LINE_BYTES: u64 = 1 << 20;
const QUOTED_BYTES: usize = 200;

/// How many lines wait for a program that does not read. Further ones are lost.
const MAX_WAITING_LINES: usize = 10_000;

/// How many lines of standard error a program may print in a second, and how many messages or reports. Further ones are
/// left out: a loop without a pause would fill the record of the run within seconds.
const MAX_ERRORS: usize = 200;
const MAX_MESSAGES: usize = 5_000;

/// The longest line of standard error that is not a report. The rest of it is cut off.
const MAX_ERROR_CHARS: usize = 4_000;

/// How many of the lines that are left out follow when a program ends. They may say why.
const LAST_LINES: usize = 30;

/// How often to check whether a process has ended, and how long to wait for the rest of its output. A child that it
/// has started can keep the output open.
const POLL_INTERVAL: Duration = Duration::from_millis(100);
const LAST_WORDS: Duration = Duration::from_millis(500);

/// How long standard error may take to be read to its end once the process and its children have gone.
const LAST_ERRORS: Duration = Duration::from_secs(5);

/// How many threads are asked whether they have waited for a processor.
const MAX_THREADS: usize = 1_000;

/// All running processes.
#[derive(Clone, Debug, Default)]
pub(crate) struct Processes(Arc<Mutex<Running>>);

#[derive(Debug, Default)]
struct Running {
    children: BTreeMap<u64, Child>,
    /// How many processes were started, which is also the number of the last one.
    started: u64,
    /// The group of every process on the computer at the last look, so that only new ones have to be asked.
    groups: BTreeMap<u32, u32>,
}

impl Processes {
    fn lock(&self) -> MutexGuard<'_, Running> {
        self.0.lock().expect("nothing panics while it has the lock")
    }

    /// Ends a process and its children. Returns how it has ended, if it had.
    pub(super) fn end(&self, number: u64) -> Option<String> {
        let mut child = self.lock().children.remove(&number)?;
        let ended = child.try_wait();
        end_group(&mut child);
        let status = child.wait();
        match (ended, status) {
            (Ok(Some(status)), _) | (_, Ok(status)) => Some(status.to_string()),
            (_, Err(error)) => Some(error.to_string()),
        }
    }

    /// Waits until a process ends by itself, and ends the children that it has left. A child can keep the output open,
    /// so the output does not tell that the process has ended. Returns how it has ended, if that is still so after a
    /// moment.
    fn watch(&self, number: u64) -> Option<String> {
        loop {
            thread::sleep(POLL_INTERVAL);
            let mut running = self.lock();
            let child = running.children.get_mut(&number)?;
            if !matches!(child.try_wait(), Ok(None)) {
                break;
            }
        }
        thread::sleep(LAST_WORDS);
        if let Some(child) = self.lock().children.get_mut(&number) {
            end_group(child);
        }
        thread::sleep(2 * LAST_WORDS);
        self.end(number)
    }

    /// The folder in `/proc` of each process and of its children, with their group. Empty where there is no `/proc`.
    fn folders(&self) -> Vec<(u32, PathBuf)> {
        let own: Vec<u32> = self.lock().children.values().map(Child::id).collect();
        let known = std::mem::take(&mut self.lock().groups);
        let group_of = |id: u32| {
            let stat = fs::read_to_string(format!("/proc/{id}/stat")).ok()?;
            // The name is followed by the state, the parent and the group.
            stat.rsplit_once(") ")?.1.split(' ').nth(2)?.parse().ok()
        };
        let mut groups = BTreeMap::new();
        let mut folders = Vec::new();
        for process in fs::read_dir("/proc").into_iter().flatten().flatten() {
            let Ok(id) = process.file_name().to_string_lossy().parse::<u32>() else {
                continue;
            };
            let remembered = own.iter().find(|leader| **leader == id).or(known.get(&id));
            if let Some(group) = remembered.copied().or_else(|| group_of(id)) {
                groups.insert(id, group);
                folders.extend(own.contains(&group).then(|| (group, process.path())));
            }
        }
        self.lock().groups = groups;
        folders
    }

    /// The folder in `/proc` of each thread of a process and of its children, by the number of the process.
    pub(super) fn threads(&self) -> BTreeMap<u64, Vec<PathBuf>> {
        let folders = self.folders();
        let groups = Vec::from_iter(
            self.lock()
                .children
                .iter()
                .map(|(number, child)| (*number, child.id())),
        );
        let threads = groups.iter().map(|(number, own)| {
            let members = folders.iter().filter(|(group, _)| group == own);
            let tasks = members.flat_map(|(_, folder)| fs::read_dir(folder.join("task")));
            let paths = tasks.flatten().flatten().map(|task| task.path());
            (
                *number,
                paths.take(MAX_THREADS.div_ceil(groups.len())).collect(),
            )
        });
        threads.collect()
    }

    /// The memory of the largest process together with its children, in MB. 0 where there is no `/proc`.
    pub(crate) fn most_memory_mb(&self) -> u64 {
        let mut groups = BTreeMap::<u32, u64>::new();
        for (group, folder) in self.folders() {
            let status = fs::read_to_string(folder.join("status")).unwrap_or_default();
            let size_kb = status.lines().find_map(|line| {
                line.strip_prefix("VmRSS:")?
                    .split_whitespace()
                    .next()?
                    .parse::<u64>()
                    .ok()
            });
            *groups.entry(group).or_default() += size_kb.unwrap_or(0);
        }
        groups.into_values().max().unwrap_or(0) / 1_024
    }

    pub(crate) fn end_all(&self) {
        let numbers: Vec<u64> = self.lock().children.keys().copied().collect();
        for number in numbers {
            self.end(number);
        }
    }

    /// Stops a process and its children, or lets them continue.
    pub(super) fn pause(&self, number: u64, is_paused: bool) {
        if let Some(child) = self.lock().children.get(&number) {
            pause_group(child, is_paused);
        }
    }

    /// Starts the process of a node in a folder. Returns its number, and where its input goes.
    pub(super) fn start(
        &self,
        command: &ProgramCommand,
        folder: &Path,
        node: NodeId,
        listener: &Listener,
    ) -> io::Result<(u64, SyncSender<Arc<str>>)> {
        let mut process = shell(&command.line);
        process.current_dir(folder);
        for name in ["CLASSPATH", "PYTHONPATH"] {
            if env::var_os(name).is_none() {
                process.env(name, &command.home);
            }
        }
        process.stdin(Stdio::piped());
        process.stdout(Stdio::piped()).stderr(Stdio::piped());
        let mut child = process.spawn()?;
        let stdin = child.stdin.take();
        let stdout = child.stdout.take();
        let stderr = child.stderr.take();
        // The process may end before the next line.
        let number = {
            let mut running = self.lock();
            running.started += 1;
            let number = running.started;
            running.children.insert(number, child);
            number
        };
        let (input, lines) = sync_channel::<Arc<str>>(MAX_WAITING_LINES);
        if let Some(mut stdin) = stdin {
            thread::spawn(move || {
                while let Ok(line) = lines.recv() {
                    if writeln!(stdin, "{line}")
                        .and_then(|()| stdin.flush())
                        .is_err()
                    {
                        return;
                    }
                }
            });
        }
        let output = |is_error| Output {
            listener: Arc::clone(listener),
            node,
            process: number,
            is_error,
            since: Instant::now(),
            lines: 0,
            reports: 0,
            left_out: VecDeque::new(),
            causes: CauseFinder::default(),
            ends_with_cause: false,
        };
        // Closed when standard error was read to its end.
        let (reads, errors) = sync_channel::<()>(0);
        if let Some(stderr) = stderr {
            let mut output = output(true);
            thread::spawn(move || {
                let _reads = reads;
                read_lines(stderr, |line, is_too_long| {
                    output.pass_on(line, is_too_long)
                });
                output.finish();
            });
        }
        if let Some(stdout) = stdout {
            let processes = self.clone();
            let mut output = output(false);
            thread::spawn(move || {
                read_lines(stdout, |line, is_too_long| {
                    output.pass_on(line, is_too_long)
                });
                // Without its output, a node is of no use.
                let status = processes.end(number);
                // The last lines on standard error must be reported before the end of the process.
                let _all_read = errors.recv_timeout(LAST_ERRORS);
                if let Some(status) = status {
                    output.say(Said::Ended(status));
                }
            });
        }
        let processes = self.clone();
        let watcher = output(false);
        thread::spawn(move || {
            if let Some(status) = processes.watch(number) {
                watcher.say(Said::Ended(status));
            }
        });
        Ok((number, input))
    }
}

/// Where the lines of a process go.
struct Output {
    listener: Listener,
    node: NodeId,
    process: u64,
    is_error: bool,
    /// The start of the current second, and the lines since then, of which reports are counted separately.
    since: Instant,
    lines: usize,
    reports: usize,
    /// The last lines that were left out.
    left_out: VecDeque<String>,
    /// Looks for the cause of a crash in all of standard error, including the lines that are left out.
    causes: CauseFinder,
    ends_with_cause: bool,
}

impl Output {
    /// Passes on a line, if it is within the limits. Returns whether somebody listens.
    fn pass_on(&mut self, mut text: String, is_too_long: bool) -> bool {
        if self.since.elapsed() >= Duration::from_secs(1) {
            self.since = Instant::now();
            self.lines = 0;
            self.reports = 0;
        }
        let is_error = self.is_error || is_too_long;
        let is_report = is_error && text.starts_with('{') && Report::is_report(&text);
        if is_error && !is_report {
            if text.len() > MAX_ERROR_CHARS {
                text = shorten(&text, MAX_ERROR_CHARS);
            }
            self.causes.read(&text);
            self.ends_with_cause = self.causes.cause() == Some(&text);
        }
        let (count, limit) = if !is_error {
            (&mut self.lines, MAX_MESSAGES)
        } else if is_report {
            (&mut self.reports, MAX_MESSAGES)
        } else {
            (&mut self.lines, MAX_ERRORS)
        };
        *count += 1;
        let is_first = *count == limit + 1;
        if *count <= limit {
            self.left_out.clear();
            return self.say(Said::Line { text, is_error });
        }
        if is_error {
            self.left_out.push_back(text);
            if self.left_out.len() > LAST_LINES {
                self.left_out.pop_front();
            }
        }
        if !is_first {
            return true;
        }
        let note = if !is_error {
            HostNote::MessagesLeftOut(limit).to_string()
        } else if is_report {
            HostNote::ReportsLeftOut(limit).to_string()
        } else {
            format!("more than {limit} lines in a second: the others are left out")
        };
        self.say(Said::Line {
            text: note,
            is_error: true,
        })
    }

    /// Passes on the last lines of a program that has ended, and finally the error that they may have buried.
    fn finish(&mut self) {
        let buried = if self.ends_with_cause {
            None
        } else {
            self.causes.cause()
        };
        self.left_out
            .extend(buried.map(|cause| HostNote::LastError(cause).to_string()));
        for text in std::mem::take(&mut self.left_out) {
            let is_error = true;
            self.say(Said::Line { text, is_error });
        }
    }

    fn say(&self, said: Said) -> bool {
        let node = self.node;
        let process = self.process;
        (self.listener)(Heard {
            node,
            process,
            said,
        })
    }
}

/// Sends a signal to a process and to all that it has started.
#[cfg(unix)]
fn signal_group(child: &Child, signal: rustix::process::Signal) {
    use rustix::process::{Pid, kill_process_group};
    let group = i32::try_from(child.id()).ok().and_then(Pid::from_raw);
    if let Some(group) = group {
        let _has_ended = kill_process_group(group, signal);
    }
}

/// Ends a process with all that it has started.
#[cfg(unix)]
fn end_group(child: &mut Child) {
    signal_group(child, rustix::process::Signal::KILL);
}

#[cfg(unix)]
fn pause_group(child: &Child, is_paused: bool) {
    use rustix::process::Signal;
    signal_group(
        child,
        if is_paused {
            Signal::STOP
        } else {
            Signal::CONT
        },
    );
}

/// Does nothing, because only Unix can stop a process. The program hears nothing while its node is paused.
#[cfg(not(unix))]
fn pause_group(_: &Child, _: bool) {}

/// Ends a process with all that it has started. `kill` would end only `cmd`, and not the program.
#[cfg(not(unix))]
fn end_group(child: &mut Child) {
    let mut end = Command::new("taskkill");
    end.args(["/T", "/F", "/PID", &child.id().to_string()]);
    let _has_ended = end.stdout(Stdio::null()).stderr(Stdio::null()).status();
    let _has_ended = child.kill();
}

/// The command line as a process that leads a group, so that its children end with it.
#[cfg(unix)]
fn shell(line: &str) -> Command {
    use std::os::unix::process::CommandExt as _;
    let mut command = Command::new("sh");
    command.args(["-c", line]).process_group(0);
    command
}

/// The command line as a process of `cmd`, which takes the line as it is, without escapes for its quotes.
#[cfg(windows)]
fn shell(line: &str) -> Command {
    use std::os::windows::process::CommandExt as _;
    let mut command = Command::new("cmd");
    command.raw_arg(format!("/S /C \"{line}\""));
    command
}

/// Passes on each line, and whether it is the note about one that is too long, until its reader wants no more.
fn read_lines(source: impl Read, mut pass_on: impl FnMut(String, bool) -> bool) {
    let mut source = BufReader::new(source);
    loop {
        let mut line = Vec::new();
        let read = (&mut source)
            .take(MAX_LINE_BYTES + 1)
            .read_until(b'\n', &mut line);
        if !matches!(read, Ok(bytes) if bytes > 0) {
            return;
        }
        let is_too_long = !line.ends_with(b"\n") && line.len() as u64 > MAX_LINE_BYTES;
        let text = if is_too_long {
            HostNote::TooLong(&String::from_utf8_lossy(&line[..QUOTED_BYTES])).to_string()
        } else {
            String::from_utf8_lossy(&line).into_owned()
        };
        // The note comes first, because the line may never end.
        if !pass_on(text.trim_end().to_owned(), is_too_long)
            || is_too_long && source.skip_until(b'\n').is_err()
        {
            return;
        }
    }
}
