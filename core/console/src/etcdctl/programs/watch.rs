//! Watches (`watch_command.go`).

use std::ops::ControlFlow::{self, Break, Continue};

use crate::etcdctl::client::{Client, ClientEvent};
use crate::etcdctl::command_line::{ParsedCommand, bad_args, find_command};
use crate::etcdctl::commands::Tool;
use crate::etcdctl::exit::{BAD_ARGS, ERROR, INTERRUPTED, INVALID_INPUT};
use crate::etcdctl::flags::FlagSet;
use crate::etcdctl::go::argify::argify;
use crate::etcdctl::go::strconv::quote;
use crate::etcdctl::program::{LateError, Program, ProgramResult};
use crate::shell::variables::Variables;
use glassraft_base::etcd_api::{
    Error, StreamRequest, StreamResponse, WatchCreateRequest, WatchProgressRequest, WatchRequest,
    WatchRequestUnion, WatchResponse,
};

use super::kv::{bytes, prefix_range};

/// The maximum number of events that wait for the command that runs once for each.
const MAX_WAITING_EVENTS: usize = 10_000;

const NO_KEY: &str = "bad number of arguments";

pub(crate) fn watch(command: &ParsedCommand<'_>, variables: &Variables) -> ProgramResult {
    let exported = |name| variables.exported(name).filter(|value| !value.is_empty());
    let key = exported("ETCDCTL_WATCH_KEY");
    let end = exported("ETCDCTL_WATCH_RANGE_END");
    if let (None, Some(end)) = (key, end) {
        let shown = quote(end.as_bytes());
        return Err(bad_args(format!(
            "ETCDCTL_WATCH_KEY is empty but got ETCDCTL_WATCH_RANGE_END={shown}"
        )));
    }
    let mut watch = Watch {
        exported_range: key.into_iter().chain(end).map(str::to_owned).collect(),
        ..Watch::default()
    };
    if command.flags.is_set("interactive") {
        watch.interactive = true;
    } else {
        match parse_watch(command.words, &command.flags, &watch.exported_range) {
            Ok((create, nested)) => {
                watch.create = Some(create);
                watch.command = nested;
            }
            // If there are flags but no key, the real etcdctl reports the missing key only when it opens the stream.
            Err(why) if why == NO_KEY && command.words.len() > 1 => {
                return Ok(Box::new(LateError(bad_args(why))));
            }
            Err(why) => return Err(bad_args(why)),
        }
    }
    Ok(Box::new(watch))
}

/// Parses the arguments. Returns the watch, and the command after `--`.
fn parse_watch(
    words: &[String],
    flags: &FlagSet,
    exported_range: &[String],
) -> Result<(WatchCreateRequest, Vec<String>), String> {
    let mut arguments = flags.arguments.as_slice();
    let mut command = &[][..];
    if let Some(separator) = words.iter().position(|word| word == "--") {
        command = &words[separator + 1..];
        if command.is_empty() {
            return Err("bad number of arguments (found separator --, but no commands)".to_owned());
        }
        arguments = &arguments[..arguments.len().saturating_sub(command.len())];
    }
    if arguments.is_empty() {
        arguments = exported_range;
    } else if !exported_range.is_empty() {
        return Err(format!("{NO_KEY} (found conflicting environment key)"));
    }
    let prefix = flags.is_set("prefix");
    let (key, range_end) = match arguments {
        [] => return Err(NO_KEY.to_owned()),
        [_, _] if prefix => {
            return Err("`range_end` and `--prefix` are mutually exclusive".to_owned());
        }
        [key, ..] if prefix => prefix_range(key),
        [key, end] => (bytes(key), bytes(end)),
        [key, ..] => (bytes(key), bytes("")),
    };
    let create = WatchCreateRequest {
        key,
        range_end,
        start_revision: flags.int("rev"),
        prev_kv: flags.is_set("prev-kv"),
        progress_notify: flags.is_set("progress-notify"),
        ..WatchCreateRequest::default()
    };
    Ok((create, command.to_vec()))
}

#[derive(Debug, Default)]
struct Watch {
    /// Whether to read watch requests from standard input (`-i`).
    interactive: bool,
    /// The key and the end of the range, as far as the environment has them. They replace the arguments.
    exported_range: Vec<String>,
    /// The watch of the command line, until it is sent.
    create: Option<WatchCreateRequest>,
    /// The number of the open stream.
    stream: Option<usize>,
    /// The command that runs once for each event. Empty for none.
    command: Vec<String>,
    /// How many events the command has not started for.
    waiting_events: usize,
    is_running: bool,
}

impl Program for Watch {
    fn next(&mut self, event: ClientEvent, client: &mut Client<'_>) -> ControlFlow<i32> {
        match event {
            ClientEvent::Started => match self.create.take() {
                Some(create) => self.send(WatchRequestUnion::Create(create), client),
                None => client.read_line(),
            },
            ClientEvent::InputLine(Some(line)) => self.handle_line(&line, client),
            ClientEvent::InputLine(None) => {
                client.fail("error reading watch request line: EOF", INVALID_INPUT)
            }
            ClientEvent::StreamResponse(_, response) => self.handle_response(&response, client),
            ClientEvent::StreamClosed(_, Some(error @ Error::NoLeader)) => {
                self.stream = None;
                let refusal = WatchResponse {
                    created: true,
                    canceled: true,
                    cancel_reason: error.to_string(),
                    ..WatchResponse::default()
                };
                self.handle_response(&StreamResponse::Watch(refusal), client)
            }
            ClientEvent::StreamClosed(_, error) => {
                if let Some(error) = error {
                    client.print_error(&format!("watch was canceled ({error})"));
                }
                client.fail("watch is canceled by the server", INTERRUPTED)
            }
            ClientEvent::CommandExited(0) => {
                self.is_running = false;
                self.run_command(client)
            }
            ClientEvent::CommandExited(status) => {
                let words = self
                    .command
                    .iter()
                    .map(|word| quote(word.as_bytes()))
                    .collect::<Vec<_>>()
                    .join(" ");
                client.print_error(&format!("command [{words}] error (exit status {status})"));
                Break(ERROR)
            }
            _ => Continue(()),
        }
    }
}

impl Watch {
    fn send(&mut self, request: WatchRequestUnion, client: &mut Client<'_>) -> ControlFlow<i32> {
        let request = StreamRequest::Watch(WatchRequest {
            request: Some(request),
        });
        match self.stream {
            Some(stream) => client.send_on_stream(stream, request),
            None => self.stream = Some(client.open_stream_with_leader(request)?),
        }
        Continue(())
    }

    /// Handles a line of `watch -i`.
    fn handle_line(&mut self, line: &str, client: &mut Client<'_>) -> ControlFlow<i32> {
        let words = match argify(line) {
            Ok(words) => words,
            Err(output) => return client.exit_with(output),
        };
        match words.first().map(String::as_str) {
            None => client.print_error(&format!(
                "Invalid command: {line} (watch and progress supported)"
            )),
            Some("watch") if words.len() < 2 && self.exported_range.is_empty() => client
                .print_error(&format!(
                    "Invalid command {line} (command type or key is not provided)"
                )),
            Some("watch") => {
                let (command, rest) = find_command(Tool::Etcdctl, &words);
                let flags: Vec<_> = command.own_flags().collect();
                let flags = match FlagSet::parse(&flags, &rest) {
                    Ok(flags) => flags,
                    Err(error) => return client.fail(error, BAD_ARGS),
                };
                match parse_watch(&words, &flags, &self.exported_range) {
                    Ok((create, _)) => self.send(WatchRequestUnion::Create(create), client)?,
                    Err(why) if why.starts_with("bad number") => {
                        return client.fail(why, BAD_ARGS);
                    }
                    Err(why) => client.print_error(&format!("Invalid command {line} ({why})")),
                }
            }
            Some("progress") if self.stream.is_some() => {
                self.send(WatchRequestUnion::Progress(WatchProgressRequest {}), client)?;
            }
            Some("progress") => {}
            Some(_) => {
                client.print_error(&format!("Invalid command {line} (only support watch)"));
            }
        }
        client.read_line()
    }

    fn handle_response(
        &mut self,
        response: &StreamResponse,
        client: &mut Client<'_>,
    ) -> ControlFlow<i32> {
        let StreamResponse::Watch(watch) = response else {
            return Continue(());
        };
        if watch.created && !watch.canceled {
            return Continue(());
        }
        if watch.canceled {
            client.print_error(&format!("watch was canceled ({})", cancel_reason(watch)));
        } else if watch.events.is_empty() {
            let revision = watch.header.as_ref().map_or(0, |header| header.revision);
            client.print(&format!("progress notify: {revision}"));
        }
        client.print_result(client.printer().watch(watch))?;
        if watch.canceled && !self.interactive {
            return client.fail("watch is canceled by the server", INTERRUPTED);
        }
        if self.command.is_empty() {
            return Continue(());
        }
        self.waiting_events += watch.events.len();
        if self.waiting_events > MAX_WAITING_EVENTS {
            let message =
                format!("more than {MAX_WAITING_EVENTS} events are queued for the command");
            return client.fail(message, ERROR);
        }
        self.run_command(client)
    }

    /// Runs the command for the next event, unless it still runs for another.
    fn run_command(&mut self, client: &mut Client<'_>) -> ControlFlow<i32> {
        if self.is_running || self.waiting_events == 0 {
            return Continue(());
        }
        self.waiting_events -= 1;
        self.is_running = true;
        client.run_command(&self.command)
    }
}

/// Why the server has canceled a watch (`client/v3/watch.go`, `WatchResponse.Err`).
fn cancel_reason(watch: &WatchResponse) -> String {
    match watch.cancel_reason.as_str() {
        _ if watch.compact_revision != 0 => Error::Compacted.to_string(),
        "" => Error::FutureRevision.to_string(),
        reason => reason.to_owned(),
    }
}
