//! `zkCli.sh`, for one command or for a session.

use std::rc::Rc;

use crate::ZooKeeper;
use crate::request::{ErrorCode, Read, Request, Response, Write};
use glassraft_base::{Change, RequestId};
use glassraft_world::{Environment, Meaning, Outcome, Output, ProgramEvent, World};

use super::arguments::Mistake;
use super::command_table::COMMANDS;
use super::commands::{Step, parse};
use super::connection::{send_later, send_waiting};
use super::endings::{close_session, end_line, end_line_with, go_on, leave};
use super::older_forms::renewed;
use super::print::{self, Deletion, Print, Then};
use super::state::user;
use super::state::{MAX_HISTORY, Pending, PromptState, User};

/// How many lines `history` shows.
const SHOWN_HISTORY: usize = 11;

/// The exit status if there is no such command.
const UNKNOWN_COMMAND: i32 = 127;

/// Does what a line says.
pub(super) fn type_line(world: &mut World<ZooKeeper>, id: RequestId, words: &Rc<[String]>) {
    let Some(User::Cli(cli)) = user(&mut world.environment, id) else {
        return;
    };
    cli.is_idle = false;
    if cli.history.len() == MAX_HISTORY {
        cli.history.pop_front();
    }
    cli.history.push_back((cli.lines, Rc::clone(words)));
    cli.lines += 1;
    run_line(world, id, words);
}

fn run_line(world: &mut World<ZooKeeper>, id: RequestId, words: &Rc<[String]>) {
    let environment = &mut world.environment;
    let Some(client) = environment.programs.get(id) else {
        return;
    };
    let node = client.node;
    let is_closed = client.state.session.shown == PromptState::Closed;
    environment.emit_program(id, node, ProgramEvent::Typed(Rc::clone(words)));
    if is_closed && needs_session(&words[0]) {
        end_line(
            environment,
            id,
            Output::response("Not connected", Outcome::Refused),
        );
        return;
    }
    let renewed = renewed(words);
    let line = match &renewed {
        Some((line, notice)) => {
            environment.emit_output(id, node, Output::remark(notice.clone()));
            line
        }
        None => &words[..],
    };
    match parse(line) {
        Ok(step) => do_step(world, id, step),
        Err(Mistake::Refused(text)) => {
            end_line(environment, id, Output::response(text, Outcome::Refused));
        }
        Err(Mistake::Unknown(text)) => {
            let refusal = Output::unknown_command(text);
            end_line_with(environment, id, refusal, UNKNOWN_COMMAND);
        }
        Err(Mistake::Crash(text)) => {
            environment.emit_output(id, node, Output::response(text, Outcome::Refused));
            leave(environment, id, 1);
        }
    }
}

fn do_step(world: &mut World<ZooKeeper>, id: RequestId, step: Step) {
    let environment = &mut world.environment;
    let reports_connect = environment.behaviour.has(Change::ConnectAfterClose);
    let Some(client) = environment.programs.get_mut(id) else {
        return;
    };
    let User::Cli(cli) = &mut client.state.user else {
        return;
    };
    let is_closed = client.state.session.shown == PromptState::Closed;
    let text = match step {
        Step::Ask(_, Print::Closed(then)) if is_closed => {
            if matches!(then, Then::Connect(..)) && reports_connect {
                // The end of the line is otherwise reported along with the end of the old session.
                let node = client.node;
                environment.emit_output(id, node, Output::response(String::new(), Outcome::Done));
            }
            go_on(environment, id, &then);
            return;
        }
        Step::Ask(request, print) => {
            client.state.session.ask(request, print);
            send_waiting(world, id);
            return;
        }
        Step::Redo(number) => {
            let mut lines = cli.history.iter();
            let line = if number + 1 < cli.lines {
                lines
                    .find(|(known, _)| *known == number)
                    .map(|(_, line)| Rc::clone(line))
            } else {
                None
            };
            let problem = match line {
                Some(line) if line[0] != "redo" => {
                    // The history shows what was done again.
                    if let Some((_, last)) = cli.history.back_mut() {
                        *last = Rc::clone(&line);
                    }
                    run_line(world, id, &line);
                    return;
                }
                Some(_) => "No redoing redos",
                None => "Command index out of range",
            };
            end_line(environment, id, Output::response(problem, Outcome::Refused));
            return;
        }
        Step::History => {
            let skipped = cli.history.len().saturating_sub(SHOWN_HISTORY);
            let lines = cli
                .history
                .iter()
                .skip(skipped)
                .map(|(number, line)| format!("{number} - {}", line.join(" ")));
            lines.collect::<Vec<_>>().join("\n")
        }
        Step::PrintWatches(choice) => {
            cli.prints_watches = choice.unwrap_or(cli.prints_watches);
            let shown = if cli.prints_watches { "on" } else { "off" };
            match choice {
                Some(_) => String::new(),
                None => format!("printwatches is {shown}"),
            }
        }
        Step::Say(text) => text,
    };
    end_line(environment, id, Output::response(text, Outcome::Done));
}

/// Whether a command does nothing without a session.
fn needs_session(name: &str) -> bool {
    let is_known = name == "multi" || COMMANDS.iter().any(|known| known.name == name);
    is_known && !["quit", "redo", "history", "printwatches", "connect"].contains(&name)
}

/// Handles the response to the command of a `zkCli.sh`.
pub(super) fn end_command(
    environment: &mut Environment<ZooKeeper>,
    id: RequestId,
    pending: &Pending,
    result: &Result<Response, ErrorCode>,
) {
    match (&pending.print, result) {
        (Print::Closed(then), _) => return close_session(environment, id, then),
        (Print::Found { batch }, Ok(Response::Paths(paths))) if !paths.is_empty() => {
            let deletion = Deletion {
                left: paths.clone(),
                batch: *batch,
                has_failed: false,
            };
            return delete_next(environment, id, deletion);
        }
        (Print::Deleted(deletion), result) => {
            let mut deletion = deletion.clone();
            deletion.has_failed |= match result {
                Ok(Response::Multi(results)) => results.iter().any(Result::is_err),
                result => result.is_err(),
            };
            if !deletion.left.is_empty() {
                return delete_next(environment, id, deletion);
            }
            let outcome = match result {
                Err(code) => print::outcome(*code, pending.was_sent),
                Ok(_) if deletion.has_failed => Outcome::Refused,
                Ok(_) => Outcome::Done,
            };
            let text = if deletion.has_failed {
                "Failed to delete some node(s) in the subtree!"
            } else {
                ""
            };
            return end_line_with(environment, id, Output::response(text, outcome), 0);
        }
        _ => {}
    }
    end_line(environment, id, finish(pending, result));
}

/// Deletes the next nodes of a subtree, the lowest first.
fn delete_next(environment: &mut Environment<ZooKeeper>, id: RequestId, mut deletion: Deletion) {
    let Some(client) = environment.programs.get_mut(id) else {
        return;
    };
    let kept = match deletion.batch {
        0 => 0,
        batch => deletion.left.len().saturating_sub(batch),
    };
    let deletes = deletion.left.drain(kept..).rev().map(|path| Write::Delete {
        path,
        version: None,
    });
    let request = Request::Write(Write::Multi(deletes.collect()));
    client.state.session.ask(request, Print::Deleted(deletion));
    send_later(environment, id);
}

/// What the program prints for the response to a command.
pub(super) fn finish(pending: &Pending, result: &Result<Response, ErrorCode>) -> Output {
    let print = &pending.print;
    let path = path_of(&pending.request);
    let output = match result {
        // Reads of a subtree are empty if there is no such node.
        Ok(Response::Paths(paths)) if paths.is_empty() && !matches!(print, Print::List) => {
            Output::response(
                print::error(print, ErrorCode::NoNode, path),
                Outcome::Refused,
            )
        }
        Ok(response) => Output::response(print::response(print, response), Outcome::Done),
        Err(code) => {
            let outcome = print::outcome(*code, pending.was_sent);
            Output::response(print::error(print, *code, path), outcome)
        }
    };
    output.with_meaning(match (print, result) {
        (_, Ok(Response::Data(data, _))) => Meaning::Found(
            data.as_ref()
                .map(|bytes| String::from_utf8_lossy(bytes).into()),
        ),
        (Print::Data(_), Err(ErrorCode::NoNode)) => Meaning::Found(None),
        _ => Meaning::Other,
    })
}

/// The path that errors name.
fn path_of(request: &Request) -> &str {
    match request {
        Request::Write(
            Write::Create { path, .. }
            | Write::Delete { path, .. }
            | Write::SetData { path, .. }
            | Write::Check { path, .. },
        )
        | Request::Read(
            Read::Data(path) | Read::Exists(path) | Read::Children(path) | Read::Descendants(path),
            _,
        )
        | Request::AddWatch(path, _)
        | Request::RemoveWatches(path) => path,
        Request::Write(_) | Request::Read(Read::Ephemerals(_), _) | Request::Sync => "/",
    }
}
