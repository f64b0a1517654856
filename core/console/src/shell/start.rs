//! Starting a command by its name.
//!
//! [`start`] applies the assignments before a command, and [`dispatch`] looks at its first word: a command of the lab, `etcdctl`, or
//! another program. The rest of the file handles `timeout` and unknown names, and recognises commands in a pasted text.

use crate::admin;
use crate::client_program;
use crate::context::{CommandContext, MAX_NESTED, Process, Started};
use crate::etcdctl::{self, Tool};
use crate::lab::{self, CommandName};
use glassraft_base::stdio::{CommandOutput, displayed, nearest};
use glassraft_run::systems;
use glassraft_world::SystemKind;

use super::advice::{self, file_name};
use super::error::not_simulated;
use super::lexer::Token;
use super::retry::Retry;
use super::sleep::{self, Sleep};
use super::timeout::{TIMEOUT_FAILED, Timeout, TimeoutOptions};
use super::variables::{self, is_assignment, name_len};
use super::words;
use super::{echo, filters, jobs, netcat, other_programs, wrappers};

/// How deeply `timeout` and `retry` may be nested, as in `timeout 5 retry 2 …`.
const MAX_DEPTH: u32 = 8;

/// How many words after `timeout` may be its options and its duration.
const MAX_TIMEOUT_WORDS: usize = 32;

/// The shell's exit status for a command that does not exist.
const EXIT_NOT_FOUND: i32 = 127;

/// The commands for variables and texts.
const SHELL_ONLY: [&str; 3] = ["echo", "export", "unset"];

/// Starts a command that has no pipes.
pub(crate) fn start(context: &mut CommandContext<'_>, tokens: &[Token]) -> Started {
    let assignments = tokens.iter().take_while(|token| token.is_assignment);
    let (assignments, command) = tokens.split_at(assignments.count());
    // Before a command, an assignment is for this command only.
    let is_temporary = !assignments.is_empty() && !command.is_empty();
    let before = is_temporary.then(|| context.variables.clone());
    for assignment in assignments {
        if let Err(output) = context.variables.assign(&assignment.text, is_temporary) {
            return Started::Ended(output);
        }
    }
    let started = dispatch(context, command, 0).unwrap_or_else(Started::Ended);
    if let Some(before) = before {
        *context.variables = before;
    }
    started
}

/// Starts the command that the first token names. `depth` counts the `timeout` and `retry` commands around it.
fn dispatch(
    context: &mut CommandContext<'_>,
    tokens: &[Token],
    depth: u32,
) -> Result<Started, CommandOutput> {
    let Some((first, arguments)) = tokens.split_first() else {
        return Ok(Started::Ended(CommandOutput::default()));
    };
    words::words(std::slice::from_ref(first))?;
    let system = context.run.setup().system;
    let name = program_name(system, &first.text);
    refuse_shell_options(system, name, arguments)?;
    if let Some(command) = lab::find_command(system, name) {
        return start_builtin(context, command, name, arguments, depth);
    }
    let words = words::words(arguments)?;
    if system == SystemKind::Etcd
        && let Some(tool) = Tool::parse(name)
    {
        return etcdctl::start(context, tool, &words);
    }
    if system == SystemKind::ZooKeeper
        && name == "nc"
        && let Some(command) = netcat::without_options(&words)?
    {
        return dispatch(context, &command, depth);
    }
    start_other_program(context, name, &words)
}

/// Starts a program other than `etcdctl` and `etcdutl`: the client of another system, `echo`, a wrapper such as `sudo`, and so on.
fn start_other_program(
    context: &mut CommandContext<'_>,
    name: &str,
    words: &[String],
) -> Result<Started, CommandOutput> {
    let system = context.run.setup().system;
    Ok(match name {
        // The real `redis-cli` formats its replies only for a terminal.
        "redis-cli" if context.is_piped && system == SystemKind::Redis => {
            client_program::start(context, name, &[&["--raw".to_owned()], words].concat())?
        }
        _ if client_program::is_known(context.run, name) => {
            client_program::start(context, name, words)?
        }
        "echo" if system != SystemKind::Redis => Started::Ended(echo::echo(words)),
        "true" | "false" => Started::Ended(CommandOutput::silent((name == "false").into())),
        _ if system == SystemKind::Etcd
            && let Some(started) = admin::start(context, name, words) =>
        {
            started?
        }
        _ if wrappers::is_wrapper(name) => wrappers::start(context, name, words, start)?,
        "export" => Started::Ended(variables::export(context.variables, words)),
        "unset" => Started::Ended(variables::unset(context.variables, words)),
        "watch"
            if system == SystemKind::Etcd
                && words
                    .iter()
                    .any(|it| wrappers::is_wrapper(it) || it.contains("etcdctl")) =>
        {
            let instead =
                "type the command again, or repeat it until it succeeds with `retry 10 COMMAND'";
            return Err(not_simulated("bash: watch", "this program", instead));
        }
        _ if let Some(refusal) = other_programs::refusal(system, name) => return Err(refusal),
        _ if systems::info(system).programs.is_empty() => return Err(not_found(name)),
        _ => client_program::run_line(context, &[&[name.to_owned()], words].concat())?,
    })
}

/// Starts a command of the shell or the lab.
fn start_builtin(
    context: &mut CommandContext<'_>,
    command: CommandName,
    name: &str,
    arguments: &[Token],
    depth: u32,
) -> Result<Started, CommandOutput> {
    let words = match command {
        CommandName::Timeout | CommandName::Retry if depth == MAX_DEPTH => {
            let message = format!("{name}: nested more than {MAX_DEPTH} deep");
            return Err(CommandOutput::failure(message, TIMEOUT_FAILED));
        }
        CommandName::Timeout => return start_timeout(context, arguments, depth),
        CommandName::Retry => {
            return Retry::start(context, arguments, depth + 1, dispatch);
        }
        _ if command.takes_symbols() => words::words_and_symbols(arguments)?,
        _ => words::words(arguments)?,
    };
    Ok(match command {
        CommandName::Sleep => {
            let until = context.run.now() + sleep::duration_us(&words)?;
            Started::waiting(Sleep::until(until))
        }
        CommandName::Wait => Started::waiting(jobs::wait(context.entries, &words)?),
        CommandName::Fg => Started::waiting(jobs::foreground(context.entries, &words)?),
        CommandName::Jobs => Started::Ended(jobs::list(context.entries, &words)),
        CommandName::Kill if jobs::is_about_jobs(&words) => {
            let (jobs, signal) = jobs::kill(context.entries, &words)?;
            Started::Signal(jobs, signal)
        }
        _ => lab::start(context, name, &words).unwrap_or_else(|| Err(not_found(name)))?,
    })
}

fn start_timeout(
    context: &mut CommandContext<'_>,
    arguments: &[Token],
    depth: u32,
) -> Result<Started, CommandOutput> {
    // The command after the options may contain symbols.
    let words: Vec<String> = arguments
        .iter()
        .take(MAX_TIMEOUT_WORDS)
        .map(|token| token.text.clone())
        .collect();
    let options = TimeoutOptions::parse(&words)?;
    let command = &arguments[options.words..];
    let word = command.first().map_or("", |token| token.text.as_str());
    let name = program_name(context.run.setup().system, word);
    let is_known = ["echo", "true", "false"].contains(&name)
        || admin::NAMES.contains(&name)
        || filters::NAMES.contains(&name)
        || advice::refusal(file_name(name)).is_some();
    let is_program =
        is_known || Tool::parse(name).is_some() || client_program::is_known(context.run, name);
    if !is_program && !lab::is_name(name) && !wrappers::is_wrapper(name) {
        let name = displayed(name);
        let message = format!("timeout: failed to run command ‘{name}’: No such file or directory");
        return Err(CommandOutput::failure(message, EXIT_NOT_FOUND));
    }
    let now = context.run.now();
    let started = dispatch(context, command, depth + 1)?;
    Ok(match (started, options.after_us) {
        (Started::Waiting(process), Some(after_us)) => {
            Started::waiting(Timeout::new(process, options, now.saturating_add(after_us)))
        }
        (started, _) => started,
    })
}

fn not_found(name: &str) -> CommandOutput {
    if let Some(refusal) = advice::refusal(file_name(name)) {
        return refusal;
    }
    if filters::NAMES.contains(&name) {
        let instead = format!("use it after a pipe, as in COMMAND | {name} …");
        return not_simulated(name, "reading a file or the keyboard", &instead);
    }
    let known = lab::names(SystemKind::Etcd)
        .chain(Tool::ALL.map(Tool::name))
        .chain(SHELL_ONLY);
    let help = match nearest(name, known) {
        _ if etcdctl::is_command(name) => format!("Did you mean `etcdctl {name}'?"),
        Some(known) => format!("Did you mean `{known}'?"),
        None => "Type `help' for a list of commands.".to_owned(),
    };
    let name = displayed(name);
    CommandOutput::failure(
        format!("bash: {name}: command not found\n{help}"),
        EXIT_NOT_FOUND,
    )
}

/// Starts a line for the session that a client program has at a node. A final `&` makes it a job.
pub(crate) fn start_session_line(context: &mut CommandContext<'_>, line: &str) -> Started {
    let split = systems::info(context.run.setup().system).split_line;
    let words = split.map_or_else(|| Ok(Vec::new()), |split| split(line));
    let started = words
        .map_err(|error| CommandOutput::failure(error, 1))
        .and_then(|words| client_program::run_line(context, &words));
    started.unwrap_or_else(Started::Ended)
}

/// Starts a command that another command runs.
pub(crate) fn start_nested(context: &mut CommandContext<'_>, words: &[String]) -> Box<dyn Process> {
    if context.depth >= MAX_NESTED {
        let message = format!("etcdctl: nested more than {MAX_NESTED} deep");
        return Box::new(CommandOutput::failure(message, 1));
    }
    let tokens: Vec<Token> = words.iter().map(|word| Token::word(word)).collect();
    start(context, &tokens).into_process(context)
}

/// Refuses a `set` that would change the options of bash.
fn refuse_shell_options(
    system: SystemKind,
    name: &str,
    arguments: &[Token],
) -> Result<(), CommandOutput> {
    if system == SystemKind::Etcd
        && name == "set"
        && arguments
            .first()
            .is_some_and(|it| is_shell_option(&it.text))
    {
        let instead = "skip this line, and join commands with && to stop at an error";
        return Err(not_simulated(
            "bash: set",
            "changing the shell's options",
            instead,
        ));
    }
    Ok(())
}

/// Whether a word after `set` is meant for bash, as in `set -eu`.
fn is_shell_option(word: &str) -> bool {
    word.strip_prefix(['-', '+'])
        .is_some_and(|it| it.starts_with(['a', 'e', 'E', 'o', 'u', 'x']))
}

/// The name of a client program without its folder, which tutorials often include: `./etcdctl`, `bin/zkCli.sh`. Any other
/// word stays as it is.
#[must_use]
pub fn program_name(system: SystemKind, word: &str) -> &str {
    let file = word.rsplit(['/', '\\']).next().unwrap_or(word);
    let name = file.strip_suffix(".exe").unwrap_or(file);
    let is_tool =
        system == SystemKind::Etcd && (Tool::parse(name).is_some() || admin::NAMES.contains(&name));
    if is_tool || systems::info(system).programs.contains(&name) {
        name
    } else {
        word
    }
}

/// Whether a line begins with a command that the console of a system knows, so that it is not the output of one.
pub(crate) fn is_command(system: SystemKind, line: &str) -> bool {
    let mut words = line.split_whitespace();
    let has_shell = systems::info(system).split_line.is_none();
    if has_shell && is_assignment(line.trim_start()) || runs_other_program(line) {
        return true;
    }
    let name = program_name(system, words.next().unwrap_or_default());
    lab::find_command(system, name).is_some()
        || systems::info(system).programs.contains(&name)
        || system == SystemKind::Etcd
            && (Tool::parse(name).is_some() || admin::is_command(name, words.next()))
        || has_shell && SHELL_ONLY.contains(&name)
}

/// Whether a line begins with a wrapper, a variable or a program that is not simulated. A single word is more likely to
/// be a key or a value that was printed.
fn runs_other_program(line: &str) -> bool {
    line.trim().split_once(' ').is_some_and(|(name, _)| {
        let variable = name.strip_prefix('$').map(|it| it.trim_start_matches('{'));
        wrappers::is_wrapper(name)
            || advice::refusal(name).is_some()
            || variable.is_some_and(|it| name_len(it) > 0)
    })
}

/// Whether a line begins with a command of a real machine, rather than one of the lab.
pub(super) fn is_program_line(system: SystemKind, line: &str) -> bool {
    is_command(system, line) && lab::find_command(system, lab::command_name(line)).is_none()
}
