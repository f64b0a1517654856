//! The console of a real cluster: it runs the etcdctl that is installed on this machine.
//!
//! Glassraft's own etcdctl speaks only to the simulation, and a second client would be one more thing that can differ
//! from the real one.

use std::collections::BTreeMap;
use std::collections::btree_map::Entry;
use std::process::Stdio;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use glassraft_base::NodeId;
use glassraft_base::stdio::{OutputLine, StdStream};
use glassraft_console::{ConsoleEntry, EntryId, program_name, words_and_input};
use glassraft_world::SystemKind;
use tokio::io::{AsyncBufReadExt as _, AsyncRead, AsyncWriteExt as _, BufReader};
use tokio::process::{Child, Command};
use tokio::sync::{mpsc, oneshot};

use crate::commands::live::console_lines::LineResult;
use crate::commands::live::feed::Board;

use super::access::{Access, FLAGS, variable};
use super::poll::Watcher;
use super::typed_flags::{Arguments, flag_in};

/// The node of a line that names none.
const FIRST: NodeId = NodeId::new(1).expect("1 is a valid number");

/// The maximum number of commands that run at once.
const MAX_RUNNING: usize = 16;

/// The maximum number of output lines that are kept for a command.
const MAX_LINES: usize = 1_000;

/// The maximum length of a shown line, in bytes.
const MAX_LINE_BYTES: usize = 10_000;

/// The commands that use the cluster and nothing else. The holder of the token may use the cluster, and not
/// this machine: `lock` runs programs, `snapshot` writes files, and `make-mirror` copies keys elsewhere.
const COMMANDS: &[&str] = &[
    "alarm",
    "auth",
    "check",
    "compaction",
    "defrag",
    "del",
    "elect",
    "endpoint",
    "get",
    "help",
    "lease",
    "member",
    "move-leader",
    "put",
    "role",
    "txn",
    "user",
    "version",
    "watch",
];

/// The commands that print values. All tabs of the app see what a command prints.
const WITH_VALUES: [&str; 6] = ["del", "elect", "get", "put", "txn", "watch"];

/// Runs commands for all tabs of the app.
pub(super) struct Etcdctl {
    access: Access,
    watcher: Arc<Watcher>,
    board: Arc<Board>,
    commands: Mutex<Commands>,
}

#[derive(Debug, Default)]
struct Commands {
    count: u64,
    /// For each running command, what interrupts it.
    running: BTreeMap<EntryId, oneshot::Sender<()>>,
}

impl Etcdctl {
    pub(super) fn new(access: Access, watcher: Arc<Watcher>, board: Arc<Board>) -> Self {
        Self {
            access,
            watcher,
            board,
            commands: Mutex::default(),
        }
    }

    fn commands(&self) -> MutexGuard<'_, Commands> {
        self.commands.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Interrupts a command.
    pub(super) fn stop(&self, entry: EntryId) {
        self.commands().running.remove(&entry);
    }

    /// Runs a line, and waits until its command has ended.
    pub(super) async fn run(&self, node: Option<NodeId>, line: String) -> LineResult {
        let (stop, stopped) = oneshot::channel();
        let node = node.unwrap_or(FIRST);
        let (id, is_busy) = {
            let mut commands = self.commands();
            let id = EntryId(commands.count);
            commands.count += 1;
            let is_busy = commands.running.len() >= MAX_RUNNING;
            commands.running.insert(id, stop);
            (id, is_busy)
        };
        let mut entry = ConsoleEntry {
            id,
            node,
            line,
            job: None,
            output: Vec::new(),
            omitted_lines: 0,
            exit: None,
            is_paused: false,
        };
        let started = if is_busy {
            Err(format!(
                "{MAX_RUNNING} commands are already running; stop one first"
            ))
        } else {
            self.start(node, &entry.line)
        };
        let exit = match started {
            Ok((child, input)) => self.follow(child, input, &mut entry, stopped).await,
            Err(error) => {
                entry.output.push(OutputLine::new(StdStream::Stderr, error));
                127
            }
        };
        entry.exit = Some(exit);
        self.commands().running.remove(&id);
        self.board.show_entry(&entry);
        let lines = entry
            .output
            .iter()
            .map(|printed| format!("{}\n", printed.text));
        let mut result = LineResult::default();
        result.add(&lines.collect::<String>(), exit);
        result
    }

    fn start(&self, node: NodeId, line: &str) -> Result<(Child, String), String> {
        let (words, input) = words_and_input(line)?;
        // Most examples choose the version of the API, which is 3 here.
        let without_version = words
            .strip_prefix(&["ETCDCTL_API=3".to_owned()])
            .unwrap_or(&words);
        let Some((program, typed)) = without_version.split_first() else {
            return Err("the line is empty".to_owned());
        };
        if program_name(SystemKind::Etcd, program) != "etcdctl" {
            return Err(format!(
                "{program}: only etcdctl can be used on a real cluster"
            ));
        }
        let Arguments {
            words: arguments,
            mut flags,
        } = Arguments::read(typed, &self.access)?;
        let command = arguments.first().map_or("", String::as_str);
        if !COMMANDS.contains(&command) {
            return Err(format!(
                "only these etcdctl commands are available here: {}. Run others in a terminal",
                COMMANDS.join(" ")
            ));
        }
        if self.access.hides_values() && WITH_VALUES.contains(&command) {
            return Err(format!(
                "etcdctl {command} can print values, which --keys-only is meant to hide; run it in a terminal"
            ));
        }
        if arguments.iter().any(|word| word.starts_with("--debug")) {
            return Err(
                "--debug would reveal the password to everyone who is watching; run it in a terminal"
                    .to_owned(),
            );
        }
        // `watch` runs the program that follows `--`, here or in a line of its input.
        let runs_program = input.is_some() || arguments.iter().any(|word| word == "--");
        if command == "watch" && runs_program {
            return Err(
                "watch does not accept standard input or `--' here; run it in a terminal"
                    .to_owned(),
            );
        }
        if let Entry::Vacant(endpoints) = flags.entry("endpoints") {
            let url = self.watcher.url_of(node);
            endpoints.insert(url.ok_or_else(|| format!("--attach lists no endpoint for {node}"))?);
        }
        let mut etcdctl = Command::new("etcdctl");
        let local = arguments.iter().filter_map(|word| Some(flag_in(word)?.0));
        for inherited in local.chain(FLAGS).chain(["debug", "discovery-srv"]) {
            etcdctl.env_remove(variable(inherited));
        }
        let child = etcdctl
            .args(&arguments)
            .envs(flags.iter().map(|(flag, value)| (variable(flag), value)))
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .stderr(Stdio::piped())
            .kill_on_drop(true)
            .spawn()
            .map_err(|error| {
                format!("cannot start etcdctl on the machine that runs `glassraft live': {error}")
            })?;
        Ok((child, input.unwrap_or_default()))
    }

    /// Shows the output of a command as it comes. Returns its exit status.
    async fn follow(
        &self,
        mut child: Child,
        input: String,
        entry: &mut ConsoleEntry,
        mut stopped: oneshot::Receiver<()>,
    ) -> i32 {
        self.board.show_entry(entry);
        let (lines, mut received) = mpsc::channel(MAX_LINES);
        if let Some(mut stdin) = child.stdin.take() {
            // The write fails if the command ends before it has read all of its input.
            tokio::spawn(async move { stdin.write_all(input.as_bytes()).await });
        }
        if let (Some(stdout), Some(stderr)) = (child.stdout.take(), child.stderr.take()) {
            tokio::spawn(read_lines(stdout, StdStream::Stdout, lines.clone()));
            tokio::spawn(read_lines(stderr, StdStream::Stderr, lines));
        }
        loop {
            tokio::select! {
                line = received.recv() => match line {
                    Some(line) if entry.output.len() < MAX_LINES => entry.output.push(line),
                    Some(_) => entry.omitted_lines += 1,
                    None => break,
                },
                _ = &mut stopped => {
                    let _has_ended = child.start_kill();
                    return 130;
                }
            }
            if received.is_empty() {
                self.board.show_entry(entry);
            }
        }
        let status = child.wait().await.ok();
        status.and_then(|status| status.code()).unwrap_or(-1)
    }
}

async fn read_lines(
    output: impl AsyncRead + Unpin,
    stream: StdStream,
    lines: mpsc::Sender<OutputLine>,
) {
    let mut output = BufReader::new(output).split(b'\n');
    while let Ok(Some(mut line)) = output.next_segment().await {
        line.truncate(MAX_LINE_BYTES);
        let text = String::from_utf8_lossy(&line).into_owned();
        if lines.send(OutputLine::new(stream, text)).await.is_err() {
            return;
        }
    }
}
