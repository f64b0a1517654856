//! The console: runs typed lines and keeps their output.
//!
//! [`Console::submit`] gives a line an entry for its output, parses it, and lets the shell start its command. A command that
//! takes time, such as `etcdctl put`, becomes a [`Process`], which [`Console::poll`] continues until it ends.
//!
//! The file follows that order. Pasted texts, standard input, signals and accessors come afterwards.

use std::collections::{BTreeMap, VecDeque};
use std::rc::Rc;

use glassraft_base::stdio::{
    CommandOutput, Files, MAX_DISPLAYED_CHARS, MAX_LINE_BYTES, OutputLine, StdStream, clean_text,
    displayed, lines,
};
use glassraft_base::{Micros, NodeId, RequestId};
use glassraft_run::Run;
use glassraft_run::check::{MissedEvents, RunObserver};

use super::client_program;
use super::context::{CommandContext, Process, Request, Started};
use super::entries::{ConsoleEntry, Entries, EntryId, MAX_ENTRIES, OutputLimits};
use super::failed_endpoints::FailedEndpoints;
use super::line::ConsoleLine;
use super::shell::error::ShellError;
use super::shell::grammar::Line;
use super::shell::list;
use super::shell::prompt::{is_commented_command, prompt_host};
use super::shell::sample_output::SKIPPED_NOTE;
use super::shell::script::{TextCommand, text_commands};
use super::shell::session::is_session_line;
use super::shell::signal::Signal;
use super::shell::start::{start, start_nested, start_session_line};
use super::shell::variables::Variables;

/// The maximum number of commands that run at once.
const MAX_RUNNING: usize = 100;

const _: () = assert!(
    MAX_RUNNING < MAX_ENTRIES,
    "no running command loses its entry"
);

/// How many commands a line may run without any time passing. With `sh -c`, a short line can run very many.
const MAX_COMMANDS_PER_INSTANT: usize = 10_000;

const MAX_HISTORY: usize = 200;

/// The maximum number of pasted lines that wait for earlier lines to end.
pub const MAX_WAITING: usize = 1_000;

/// The exit status of a command that Ctrl-C has ended: 128 plus the number of `SIGINT`.
const EXIT_INTERRUPTED: i32 = 130;

/// A terminal that runs typed lines without blocking, and keeps their output and their history.
#[derive(Debug, Default)]
pub struct Console {
    state: SharedState,
    /// The running commands, oldest first, so that `wait` sees the end of an older command in the same poll.
    running: Vec<RunningCommand>,
    /// The lines of a pasted text that wait for earlier lines to end.
    waiting: VecDeque<(Place, String)>,
    /// The pasted line that was started last, for which the next one waits. `None` after a background job.
    last_pasted: Option<EntryId>,
    history: VecDeque<String>,
}

/// The parts of a console that its commands use.
#[derive(Debug, Default)]
struct SharedState {
    /// What the command that is being started or polled asks of the console, such as printing. These are not requests to the cluster.
    requests: Vec<Request>,
    entries: Entries,
    files: Files,
    sessions: BTreeMap<NodeId, RequestId>,
    failed_endpoints: FailedEndpoints,
    variables: Variables,
    observer: RunObserver,
    /// Whether the user can type standard input for a running command.
    interactive: bool,
    /// Whether the user has not chosen the node of the next lines ([`Console::set_prompt_chosen`]).
    lacks_prompt: bool,
    withholds_answers: bool,
}

/// Where a line is typed.
#[derive(Clone, Debug)]
pub(crate) struct Place {
    pub(crate) node: NodeId,
    /// The host name in the line's prompt, if the line was pasted with one.
    pub(crate) host: Option<String>,
}

#[derive(Debug)]
struct RunningCommand {
    entry: EntryId,
    place: Place,
    is_prompt_chosen: bool,
    is_told_to_end: bool,
    process: Box<dyn Process>,
}

impl Console {
    /// An empty console.
    #[must_use]
    pub fn new() -> Self {
        Self::default()
    }

    /// Starts the command of a line that the user typed at a node's prompt. The lines of its
    /// here-document follow the first.
    pub fn submit(&mut self, run: &mut Run, node: NodeId, line: &str) -> EntryId {
        self.submit_at(run, Place { node, host: None }, line)
    }

    pub(crate) fn submit_at(&mut self, run: &mut Run, place: Place, line: &str) -> EntryId {
        let id = self.start_line(run, place, line);
        self.poll(run);
        id
    }

    /// Runs a line at a node's prompt.
    pub fn submit_line(&mut self, run: &mut Run, node: NodeId, line: &ConsoleLine) {
        let Some(words) = &line.session_words else {
            return self.submit_text(run, node, &line.text);
        };
        let place = Place { node, host: None };
        let id = self.add_entry(run, node, &line.text);
        let started = self.check_limits(&line.text).and_then(|()| {
            client_program::run_line(&mut self.state.context(run, &place, None), words)
        });
        self.note_start(run, id, place, started.unwrap_or_else(Started::Ended));
        self.poll(run);
    }

    /// Adds the entry of a line, and starts its command.
    fn start_line(&mut self, run: &mut Run, place: Place, line: &str) -> EntryId {
        let id = self.add_entry(run, place.node, line);
        let started = self.parse_and_start(run, id, &place, line);
        self.note_start(run, id, place, started);
        id
    }

    fn add_entry(&mut self, run: &mut Run, node: NodeId, line: &str) -> EntryId {
        // `show` and `expect` report the checks of all events up to now.
        let _reported_by_show = self.observe(run);
        self.add_to_history(line);
        self.state.entries.add(node, line)
    }

    /// Notes how the command of an entry has started: it either ends at once or joins the running commands.
    fn note_start(&mut self, run: &mut Run, id: EntryId, place: Place, started: Started) {
        self.serve_requests(run, id);
        match started {
            Started::Ended(output) => {
                if output.exit != 0 {
                    self.state.entries.note_failure(id);
                }
                self.state.entries.finish(id, output);
            }
            Started::Waiting(process) => self.running.push(RunningCommand {
                entry: id,
                place,
                is_prompt_chosen: !self.state.lacks_prompt,
                is_told_to_end: false,
                process,
            }),
            Started::Clear => self.state.entries.clear(Some(id)),
            Started::Signal(targets, signal) => {
                for target in targets {
                    self.signal(run, target, signal);
                }
                self.state.entries.finish(id, CommandOutput::default());
            }
        }
    }

    /// Parses a line, and hands its commands to the shell.
    fn parse_and_start(
        &mut self,
        run: &mut Run,
        id: EntryId,
        place: &Place,
        line: &str,
    ) -> Started {
        if let Err(output) = self.check_limits(line) {
            return Started::Ended(output);
        }
        let system = run.setup().system;
        if is_session_line(system, line) {
            return self.start_in_session(run, id, place, line);
        }
        if is_commented_command(system, line) {
            let hint = "glassraft: this line is a comment and did not run; if `#' is root's prompt, replace it with `$'";
            return Started::Ended(CommandOutput::failure(hint, 0));
        }
        let parsed = match Line::parse(line) {
            Ok(parsed) => parsed,
            Err(error) => return Started::Ended(error.into()),
        };
        if parsed.background {
            self.state.entries.make_job(id);
        }
        list::start_line(&mut self.state.context(run, place, None), parsed, start)
    }

    /// Continues the running commands, which print and act on the run, and starts the lines that waited for them.
    pub fn poll(&mut self, run: &mut Run) {
        self.poll_running(run);
        self.start_waiting(run);
    }

    /// Polls each running command that is not paused. A request to the console may affect any command, so polling then starts over.
    fn poll_running(&mut self, run: &mut Run) {
        let _reported_by_show = self.observe(run);
        let mut index = 0;
        let mut rounds = 0;
        while let Some(command) = self.running.get_mut(index) {
            if self.state.is_paused(command.entry) {
                index += 1;
                continue;
            }
            let id = command.entry;
            let mut printed = Vec::new();
            let mut context = self.state.context(run, &command.place, None);
            context.is_prompt_chosen = command.is_prompt_chosen;
            let ended = command.process.poll(&mut context, &mut printed);
            if let Some(output) = &ended {
                if output.exit != 0 && !command.is_told_to_end {
                    self.state.entries.note_failure(id);
                }
                self.running.remove(index);
            } else {
                index += 1;
            }
            let has_asked = self.serve_requests(run, id);
            self.state.entries.print(id, printed);
            if let Some(output) = ended {
                self.state.entries.finish(id, output);
            } else if has_asked && rounds >= MAX_COMMANDS_PER_INSTANT {
                let error =
                    ShellError::TooMany("commands at one instant", MAX_COMMANDS_PER_INSTANT);
                self.kill(run, id, error.into());
            }
            if has_asked {
                index = 0;
                rounds += 1;
            }
        }
    }

    /// Carries out what a command has asked of the console. Returns whether it has asked for anything.
    fn serve_requests(&mut self, run: &mut Run, id: EntryId) -> bool {
        if self.state.requests.is_empty() {
            return false;
        }
        for request in std::mem::take(&mut self.state.requests) {
            match request {
                Request::Continue => {}
                Request::NoteFailure => self.state.entries.note_failure(id),
                Request::NoteUnmet => self.state.entries.note_unmet(id),
                Request::Forgive(since) => self.state.entries.unmet.forgive(id.0, since),
                Request::Print(lines) => self.state.entries.print(id, lines),
                Request::Clear => self.state.entries.clear(None),
                Request::Signal(targets, signal) => {
                    for target in targets {
                        self.signal(run, target, signal);
                    }
                }
            }
        }
        let _reported_by_show = self.observe(run);
        true
    }

    /// Refuses a line that is too long, or that would exceed the number of running commands.
    fn check_limits(&self, line: &str) -> Result<(), CommandOutput> {
        if line.len() > MAX_LINE_BYTES {
            let bytes = line.len();
            let message =
                format!("a line of {bytes} bytes is too long; the limit is {MAX_LINE_BYTES} bytes");
            return Err(CommandOutput::failure(message, 2));
        }
        if self.running.len() >= MAX_RUNNING {
            let message =
                format!("bash: too many commands are running; the limit is {MAX_RUNNING}");
            return Err(CommandOutput::failure(message, 1));
        }
        Ok(())
    }

    /// Starts a line that bypasses the shell, because it belongs to a session of a client such as `redis-cli`.
    fn start_in_session(
        &mut self,
        run: &mut Run,
        id: EntryId,
        place: &Place,
        line: &str,
    ) -> Started {
        let job = line
            .trim_end()
            .strip_suffix('&')
            .filter(|line| line.ends_with(char::is_whitespace));
        if job.is_some() {
            self.state.entries.make_job(id);
        }
        let mut context = self.state.context(run, place, None);
        start_session_line(&mut context, job.unwrap_or(line))
    }

    /// Runs the lines of a text one after the other, as a terminal does with a pasted text. A command that reads
    /// input gets the lines after its own.
    pub fn submit_text(&mut self, run: &mut Run, node: NodeId, text: &str) {
        let system = run.setup().system;
        let commands = text_commands(system, text);
        let cleaned = clean_text(text);
        let typed: Vec<&str> = cleaned.lines().collect();
        let place = |command: &TextCommand| Place {
            node: command.node_or(node),
            host: typed
                .get(command.offset)
                .and_then(|line| prompt_host(system, line)),
        };
        if let [command] = &commands[..] {
            self.submit_at(run, place(command), &command.text);
            return;
        }
        if self.waiting.len() + commands.len() > MAX_WAITING {
            let id = self.state.entries.add(node, &commands[0].text);
            let message = format!("bash: too many lines are queued; the limit is {MAX_WAITING}");
            self.state
                .entries
                .finish(id, CommandOutput::failure(message, 1));
            return;
        }
        if self.waiting.is_empty() {
            // Commands of earlier texts go on beside these.
            self.last_pasted = None;
        }
        let lines = commands
            .into_iter()
            .map(|command| (place(&command), command.text));
        self.waiting.extend(lines);
        self.poll(run);
    }

    /// Starts the waiting lines of a pasted text, up to one that takes time. A command that reads input gets them instead.
    fn start_waiting(&mut self, run: &mut Run) {
        while let Some((place, line)) = self.waiting.front().cloned() {
            let last = self.last_pasted;
            let mut running = self.running.iter();
            if let Some(command) = running.find(|command| Some(command.entry) == last) {
                if !command.process.reads_input() {
                    return;
                }
                let id = command.entry;
                if line.starts_with(SKIPPED_NOTE) {
                    self.state
                        .entries
                        .print(id, lines(StdStream::Stderr, &line).collect());
                } else {
                    self.type_without_poll(id, Some(&line));
                }
            } else if !line.trim().is_empty() {
                let id = self.start_line(run, place, &line);
                let is_job = self.entry(id).is_some_and(|entry| entry.job.is_some());
                self.last_pasted = (!is_job).then_some(id);
            }
            self.waiting.pop_front();
            self.poll_running(run);
        }
    }

    /// The newest command that waits for a line of standard input.
    #[must_use]
    pub fn entry_reading_input(&self) -> Option<EntryId> {
        let mut running = self.running.iter();
        let reader = running.rfind(|command| command.process.reads_input());
        reader.map(|command| command.entry)
    }

    /// Types a line of standard input for a command. `None` ends its input, as Ctrl-D does.
    pub fn type_line(&mut self, run: &mut Run, id: EntryId, line: Option<&str>) {
        self.type_without_poll(id, line);
        self.poll(run);
    }

    fn type_without_poll(&mut self, id: EntryId, line: Option<&str>) {
        let mut running = self.running.iter_mut();
        let reader = running.find(|command| command.entry == id && command.process.reads_input());
        if let Some(command) = reader {
            let prompt = command.process.prompt().to_owned();
            command.process.type_line(line);
            let echo =
                line.map(|line| OutputLine::new(StdStream::Stdin, prompt + &displayed(line)));
            self.state.entries.print(id, echo.into_iter().collect());
        }
    }

    /// Interrupts a command, as Ctrl-C does. `etcdctl lock` releases its lock first. The lines that wait are dropped.
    pub fn stop(&mut self, run: &mut Run, id: EntryId) {
        self.waiting.clear();
        self.signal(run, id, Signal::Interrupt);
        self.poll(run);
    }

    /// Ends every running `run`, `step` and `until`, as Ctrl-C does.
    pub fn interrupt(&mut self, run: &mut Run) {
        self.waiting.clear();
        while let Some(id) = self.time_advancing_entry().map(|entry| entry.id) {
            self.kill(
                run,
                id,
                CommandOutput::failure("interrupted", EXIT_INTERRUPTED),
            );
        }
    }

    /// Ends all running commands because the console continues with another run.
    pub fn abort_all(&mut self) {
        self.state.observer = RunObserver::new();
        self.state.sessions.clear();
        self.state.failed_endpoints = FailedEndpoints::default();
        self.state.variables = Variables::default();
        self.waiting.clear();
        for command in self.running.drain(..) {
            let message = "interrupted by a switch to another branch of the run";
            let output = CommandOutput::failure(message, EXIT_INTERRUPTED);
            self.state.entries.finish(command.entry, output);
        }
    }

    /// Ends a running command without letting it clean up.
    pub(crate) fn kill(&mut self, run: &mut Run, id: EntryId, output: CommandOutput) {
        if let Some(index) = self.index_of(id) {
            let mut command = self.running.remove(index);
            let mut context = self.state.context(run, &command.place, None);
            command.process.close(&mut context);
        }
        self.state.entries.finish(id, output);
    }

    fn signal(&mut self, run: &mut Run, id: EntryId, signal: Signal) {
        let Some(index) = self.index_of(id) else {
            return;
        };
        let command = &mut self.running[index];
        let mut context = self.state.context(run, &command.place, None);
        if let Signal::Stop | Signal::Continue = signal {
            let pause = signal == Signal::Stop;
            command.process.pause(&mut context, pause);
            self.state.entries.pause(id, pause);
            return;
        }
        command.is_told_to_end = true;
        if !command.process.signal(&mut context, signal) {
            self.running.remove(index);
            let output = CommandOutput::silent(signal.exit_status());
            self.state.entries.finish(id, output);
        }
    }

    fn index_of(&self, id: EntryId) -> Option<usize> {
        self.running.iter().position(|command| command.entry == id)
    }

    /// An empty console with limits for the output of each command.
    #[must_use]
    pub fn with_limits(limits: OutputLimits) -> Self {
        let mut console = Self::default();
        console.state.entries = Entries::with_limits(limits);
        console
    }

    /// Gives a stopped node the data directory that replaced its own while it was running, as `restart` does.
    pub fn prepare_restart(&mut self, run: &mut Run, node: NodeId) -> Result<(), String> {
        let place = Place { node, host: None };
        crate::machines::Machines::of(&mut self.state.context(run, &place, None)).load_waiting()
    }

    /// Lets the user type standard input for running commands
    /// ([`Console::entry_reading_input`], [`Console::type_line`]). Otherwise standard input is
    /// the here-document of the line.
    #[must_use]
    pub fn interactive(mut self) -> Self {
        self.state.interactive = true;
        self
    }

    /// Says whether the user has chosen the node of the next lines. If not, their paths and services are those of n1.
    pub fn set_prompt_chosen(&mut self, is_chosen: bool) {
        self.state.lacks_prompt = !is_chosen;
    }

    /// Says whether `why` refuses questions in the next lines, because an answer would do a student's work.
    pub fn set_answers_withheld(&mut self, is_withheld: bool) {
        self.state.withholds_answers = is_withheld;
    }

    /// The typed lines with their output, oldest first.
    pub fn entries(&self) -> impl DoubleEndedIterator<Item = &Rc<ConsoleEntry>> {
        self.state.entries.iter()
    }

    /// A typed line, unless it was dropped.
    #[must_use]
    pub fn entry(&self, id: EntryId) -> Option<&Rc<ConsoleEntry>> {
        self.state.entries.get(id)
    }

    /// Whether a line has a failure that no `||` has handled. Unlike the exit status, this counts a failure before a `;`, and
    /// does not count how a command ends after a signal.
    #[must_use]
    pub fn has_failed(&self, id: EntryId) -> bool {
        self.state.entries.has_failed(id)
    }

    /// Whether an `expect` anywhere in an entry's line has failed, without a `||` or a `retry` that has handled it.
    #[must_use]
    pub fn has_unmet_expectation(&self, id: EntryId) -> bool {
        self.state.entries.unmet.has(id.0)
    }

    /// The lines typed before, oldest first, without adjacent duplicates.
    #[must_use]
    pub fn history(&self) -> &VecDeque<String> {
        &self.history
    }

    /// The checks of the run, up to the last call of [`Console::observe`].
    #[must_use]
    pub fn observer(&self) -> &RunObserver {
        &self.state.observer
    }

    /// Keeps fewer operations of clients ([`ClientHistory::limit`]), for a program that does not show them.
    ///
    /// [`ClientHistory::limit`]: glassraft_run::check::ClientHistory::limit
    pub fn limit_history(&mut self, bytes: u64) {
        self.state.observer.history.limit(bytes);
    }

    /// Checks the new events of the run. Call it before the trace drops events, if the run
    /// advances without the console.
    ///
    /// # Errors
    /// The trace has already dropped events that were not checked. No later event is checked.
    pub fn observe(&mut self, run: &Run) -> Result<(), MissedEvents> {
        self.state.observer.catch_up(run.trace())
    }

    /// Whether a command runs whose purpose is to let time pass: `run`, `step` or `until`.
    #[must_use]
    pub fn advances_time(&self) -> bool {
        self.time_advancing_entry().is_some()
    }

    pub(crate) fn is_idle(&self) -> bool {
        self.running.is_empty() && self.waiting.is_empty()
    }

    /// The next time at which a command continues even if no event happens.
    #[must_use]
    pub fn next_deadline(&self) -> Option<Micros> {
        let deadlines = self
            .unpaused_commands()
            .filter_map(|command| command.process.next_deadline());
        deadlines.min()
    }

    /// The oldest running `run`, `step` or `until`.
    #[must_use]
    pub fn time_advancing_entry(&self) -> Option<&Rc<ConsoleEntry>> {
        self.find_running(|process| process.advances_time())
    }

    /// The oldest running command that ends if time passes.
    #[must_use]
    pub fn waiting_entry(&self) -> Option<&Rc<ConsoleEntry>> {
        self.find_running(|process| process.ends_without_input())
    }

    fn unpaused_commands(&self) -> impl Iterator<Item = &RunningCommand> {
        let running = self.running.iter();
        running.filter(|command| !self.state.is_paused(command.entry))
    }

    fn find_running(&self, is_wanted: impl Fn(&dyn Process) -> bool) -> Option<&Rc<ConsoleEntry>> {
        let found = self
            .unpaused_commands()
            .find(|command| is_wanted(&*command.process))?;
        self.entry(found.entry)
    }

    /// The files that commands have written, such as snapshots.
    #[must_use]
    pub fn files(&self) -> &Files {
        &self.state.files
    }

    /// The files that commands can read.
    pub fn files_mut(&mut self) -> &mut Files {
        &mut self.state.files
    }

    /// Adds a line to the history, unless it is too long to display.
    pub fn add_to_history(&mut self, line: &str) {
        let line = line.trim();
        let is_repeated = self.history.back().is_some_and(|last| last == line);
        if line.is_empty() || is_repeated || line.len() > MAX_DISPLAYED_CHARS {
            return;
        }
        if self.history.len() == MAX_HISTORY {
            self.history.pop_front();
        }
        self.history.push_back(line.to_owned());
    }
}

impl SharedState {
    fn is_paused(&self, id: EntryId) -> bool {
        self.entries.get(id).is_some_and(|entry| entry.is_paused)
    }

    fn context<'a>(
        &'a mut self,
        run: &'a mut Run,
        place: &Place,
        input: Option<&'a str>,
    ) -> CommandContext<'a> {
        CommandContext {
            run,
            node: place.node,
            host: place.host.clone(),
            is_in_container: false,
            is_piped: false,
            requests: &mut self.requests,
            is_prompt_chosen: !self.lacks_prompt,
            withholds_answers: self.withholds_answers,
            input,
            input_is_complete: input.is_some() || !self.interactive,
            observer: &self.observer,
            entries: &self.entries,
            files: &mut self.files,
            sessions: &mut self.sessions,
            failed_endpoints: &mut self.failed_endpoints,
            variables: &mut self.variables,
            depth: 0,
            start_nested,
        }
    }
}
