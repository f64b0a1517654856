//! Tells the lines for a client program's session, such as `SET a 1`, from those for the shell.

use glassraft_run::systems::{self, is_request_name};
use glassraft_world::{KeyAccess, SystemKind};

use crate::lab;

use super::continuation::Continuation;
use super::grammar::refused_keyword;
use super::lexer::read_fragment;
use super::start::{is_command, program_name};
use super::variables::is_assignment;
use super::{other_programs, piped_input, wrappers};

/// The requests that are also commands of a real shell.
const SHARED_NAMES: [&str; 12] = [
    "command", "echo", "eval", "exec", "function", "ls", "ping", "read", "select", "sort", "stat",
    "time",
];

/// Whether a command is for the session that a client program has at each node. A session takes one line at a time, and
/// would run the body of a block or a here-document, so whatever begins one is for the shell.
pub(crate) fn is_session_line(system: SystemKind, command: &str) -> bool {
    let info = systems::info(system);
    let line = command.trim_start().lines().next().unwrap_or("#");
    let name = program_name(system, line.split_whitespace().next().unwrap_or_default());
    if info.split_line.is_none()
        || name.starts_with('#')
        || info.programs.contains(&name)
        || ["sudo", "docker", "kubectl"].contains(&name)
        || lab::find_command(system, name).is_some()
    {
        return false;
    }
    if system == SystemKind::Maelstrom && line.starts_with('{') && line.trim_end().ends_with('}') {
        return true;
    }
    let mut open = Continuation::default();
    open.read(line, &|text| is_command(system, text));
    // A student's program may have requests of any name.
    if system != SystemKind::Maelstrom
        && !open.is_in_quote()
        && is_shell_command(system, name, line)
    {
        return false;
    }
    let is_request = is_request_name(system, name);
    let words = if is_request && !line.ends_with(" \"") {
        info.split_line.and_then(|split| split(line).ok())
    } else {
        None
    };
    let is_shared = SHARED_NAMES.contains(&name) || line.starts_with("set -");
    let has_one_argument = words.as_ref().is_some_and(|all| all.len() < 3) && !line.contains(" <<");
    if is_request && (!is_shared || has_one_argument) {
        // A value can contain any symbol, and a write to Redis can have any number of values.
        let reads = words.is_some_and(|all| {
            matches!(
                (info.operation)(&all[..all.len().min(2)]),
                Some(KeyAccess::Read(_))
            )
        });
        let may_be_values = system == SystemKind::Redis && !reads && !line.contains("; ");
        return may_be_values
            || !(open.blocks.has_plain_body && open.holds_back_rest())
            || line.split_whitespace().count() < 4;
    }
    // An apostrophe within a word is more likely to be prose.
    let opens_quote = open.is_in_quote()
        && [" '", " \"", "='", "=\""]
            .iter()
            .any(|quote| line.contains(quote));
    let is_for_shell = !open.blocks.awaited.is_empty()
        || open.blocks.is_code
        || open.is_joined()
        || open.ends_with_pipe && !line.starts_with('|')
        || words.is_none() && (opens_quote || refused_keyword(name).is_some());
    !is_for_shell
}

/// Whether a line begins with something that the shell runs, or refuses with advice.
fn is_shell_command(system: SystemKind, name: &str, line: &str) -> bool {
    if is_request_name(system, name) {
        return name == "echo" && has_pipe_into_program(system, line);
    }
    ["echo", "export", "false", "true", "unset"].contains(&name)
        || is_assignment(line)
        || wrappers::is_wrapper(name)
        || other_programs::refusal(system, name).is_some()
}

/// Tells the shell's `echo PING | redis-cli` from Redis's own `echo a|b`.
fn has_pipe_into_program(system: SystemKind, line: &str) -> bool {
    let lexemes = read_fragment(line).lexemes;
    let tokens = Vec::from_iter(lexemes.into_iter().map(|it| it.token));
    piped_input::split(system, &tokens).is_some()
        || tokens
            .iter()
            .skip(2)
            .any(|it| it.operator == Some('|') && !it.adjacent)
}
