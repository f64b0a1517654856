//! Tells the lines for a client program's session, such as `SET a 1`, from those for the shell.

use glassraft_run::systems::{self, is_request_name};
use glassraft_world::SystemKind;

use crate::lab;

use super::continuation::Continuation;
use super::grammar::refused_keyword;
use super::start::{is_command, program_name};

/// The requests that are also commands of a real shell.
const SHARED_NAMES: [&str; 11] = [
    "command", "echo", "eval", "exec", "ls", "ping", "read", "select", "sort", "stat", "time",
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
    let is_request = is_request_name(system, name);
    // In `echo a<<b`, the symbols are a part of the only argument.
    let has_shell_syntax = line.split_whitespace().nth(2).is_some()
        || [" <<", " '", " \""].iter().any(|it| line.contains(it));
    let may_be_shell =
        has_shell_syntax && (SHARED_NAMES.contains(&name) || line.starts_with("set -"));
    if is_request && !may_be_shell {
        // A value can contain any symbol, so the block must be evident.
        let may_take_list = system == SystemKind::Redis && !name.eq_ignore_ascii_case("get");
        let is_joined = line.contains(" && ") || line.contains(" || ");
        let is_evident = open.has_head || name == "function" || is_joined && !may_take_list;
        return !(is_evident && open.is_code && open.is_in_block());
    }
    let has_own_quotes = is_request && info.split_line.is_some_and(|split| split(line).is_ok());
    // An apostrophe within a word is more likely to be prose.
    let has_quote = [" '", " \"", "='", "=\"", "=`", " `"]
        .iter()
        .any(|quote| line.ends_with(quote) || !has_own_quotes && line.contains(quote));
    let is_for_shell = !is_request && (open.is_code || refused_keyword(name).is_some())
        || open.is_in_construct()
        || open.is_joined()
        || open.is_unclosed() && has_quote
        || open.ends_with_pipe && !line.starts_with('|');
    !is_for_shell
}
