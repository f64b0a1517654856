//! The lines between the prompts of a pasted example, most of which are what its commands printed.
//!
//! Some of them can be read in two ways: `SET a 1` may be a request or a printed line, and `{` may begin JSON or a group of
//! commands. These do not run, and a note says so.

use glassraft_base::stdio::displayed;
use glassraft_run::systems::is_request_name;
use glassraft_world::SystemKind;

use super::continuation::Continuation;
use super::prompt::{hides_command, is_commented_command};
use super::session::is_session_line;
use super::start::is_command;
use super::variables::is_assignment;

/// The beginning of the note that replaces skipped lines.
pub(crate) const SKIPPED_NOTE: &str = "# Skipped as sample output";

/// What a line without a prompt is.
pub(super) enum Reading {
    Command,
    Output,
    /// The line is skipped, and this comment takes its place.
    Unclear(String),
}

/// The lines that were skipped since the last command.
#[derive(Debug, Default)]
pub(super) struct SampleOutput {
    /// What the skipped lines would leave open if they were code.
    open: Option<Continuation>,
    has_note: bool,
}

impl SampleOutput {
    pub(super) fn read(&mut self, system: SystemKind, line: &str) -> Reading {
        let is_typed = looks_typed(system, line);
        let outer = self.open.take().filter(|it| !it.is_json(line));
        // A line such as "if so" is no reason to skip a command.
        let is_in_body = outer
            .as_ref()
            .is_some_and(|it| !matches!(it.blocks.awaited[..], ["then" | "do"]) || it.is_joined());
        if is_typed && !is_in_body {
            return Reading::Command;
        }
        if is_in_body || may_be_code(line) {
            let mut open = outer.unwrap_or_default();
            open.read(line, &|text| is_command(system, text));
            let has_quoted_body =
                open.is_in_quote() && (is_in_body || line.ends_with(" \"") || line.ends_with(" '"));
            self.open = (has_quoted_body
                || !open.blocks.awaited.is_empty()
                || open.is_joined()
                || open.ends_with_pipe)
                .then_some(open);
        }
        if self.has_note || !(is_typed || begins_with_request(system, line)) {
            return Reading::Output;
        }
        self.has_note = true;
        let shown = displayed(line.trim());
        Reading::Unclear(format!(
            "{SKIPPED_NOTE} from `{shown}' on. To run a line, put `$ ' before it."
        ))
    }
}

/// Whether a line is neither a sentence, a Windows path, the row of a table nor a mark such as `<<snip>>`.
fn may_be_code(line: &str) -> bool {
    let text = line.trim();
    let ends_word = text
        .strip_suffix([':', '.', ',', '\\'])
        .is_some_and(|it| !it.ends_with(' '));
    !ends_word && !text.starts_with(['|', '<'])
}

/// Whether a line begins with the name of a request, including one of a Redis module such as `JSON.SET`. A line of ZooKeeper's list of
/// commands, which begins with a tab, does not count.
fn begins_with_request(system: SystemKind, line: &str) -> bool {
    let name = line.split_whitespace().next().unwrap_or_default();
    let is_of_module = name.trim_matches('.').contains('.')
        && name.chars().all(|it| it == '.' || it.is_ascii_uppercase());
    match system {
        SystemKind::ZooKeeper if line.starts_with('\t') => false,
        SystemKind::Redis if is_of_module => true,
        _ => is_request_name(system, name),
    }
}

fn looks_typed(system: SystemKind, line: &str) -> bool {
    is_command(system, line)
        || is_commented_command(system, line)
        || hides_command(system, line)
        || begins_block(system, line)
        || begins_with_request(system, line) && !is_session_line(system, line)
}

/// Whether a line begins a loop, a conditional, a function, a subshell or an assignment that may contain commands.
fn begins_block(system: SystemKind, line: &str) -> bool {
    let mut open = Continuation::default();
    open.read(line, &|text| is_command(system, text));
    match line.trim_start().strip_prefix('{') {
        // Among pasted output, a brace usually begins JSON.
        Some(body) => {
            body.starts_with(' ') && (is_command(system, body) || begins_with_request(system, body))
        }
        None => {
            let has_head = match line.trim_start().split_once(' ') {
                Some(("if" | "while", test)) => {
                    test.starts_with(['[', '!']) || is_command(system, test)
                }
                _ => open.blocks.awaited == ["do"],
            };
            has_head
                || open.blocks.is_code
                || is_assignment(line) && (open.is_unclosed() || line.contains("$("))
        }
    }
}
