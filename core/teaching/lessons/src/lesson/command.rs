//! The console lines of a lesson.

use glassraft_world::SystemKind;

use super::{LessonError, ViewKind};

/// A console line with its here-document.
#[derive(Clone, Debug)]
pub(crate) struct Command {
    pub(super) line: usize,
    /// The node before `$`, which may be a `{name}`; `None` without a prompt.
    pub(crate) prompt: Option<String>,
    pub(crate) text: String,
}

impl Command {
    /// The name of the command, also if `timeout` or `retry` runs it.
    pub(super) fn name(&self) -> &str {
        glassraft_console::command_name(&self.text)
    }

    /// The settings after `again`, which begins the run anew; `None` for other lines.
    pub(super) fn again(&self) -> Option<&str> {
        self.after("again")
    }

    /// The name after `picture`, which chooses the view; `None` for other lines.
    pub(crate) fn picture(&self) -> Option<&str> {
        self.after("picture")
    }

    /// What follows `focus`, which names what the views keep in sight; `None` for other lines.
    pub(super) fn focus(&self) -> Option<&str> {
        self.after("focus")
    }

    /// The experiment after `chart`, which is shown in place of the run; `None` for other lines.
    pub(super) fn chart(&self) -> Option<&str> {
        self.after("chart")
    }

    /// Whether the line is `invite`, which offers the next command to the learner.
    pub(super) fn is_invitation(&self) -> bool {
        self.after("invite") == Some("")
    }

    /// The rest of a line that has no prompt and begins with this word.
    fn after(&self, word: &str) -> Option<&str> {
        let rest = self.text.strip_prefix(word)?;
        let is_word = rest.is_empty() || rest.starts_with(char::is_whitespace);
        (is_word && self.prompt.is_none()).then(|| rest.trim())
    }
}

/// The commands of a console block whose first line is `line`.
pub(crate) fn commands(system: SystemKind, line: usize, lines: &str) -> Vec<Command> {
    let commands = glassraft_console::text_commands(system, lines)
        .into_iter()
        .filter(|found| !found.text.is_empty() && !found.text.starts_with('#'));
    commands
        .map(|found| Command {
            line: line + found.offset,
            prompt: found.prompt,
            text: found.text,
        })
        .collect()
}

/// The commands without those that choose a view. The last of these sets `picture`.
pub(super) fn take_picture(
    commands: Vec<Command>,
    system: SystemKind,
    picture: &mut Option<ViewKind>,
) -> Result<Vec<Command>, LessonError> {
    let mut others = Vec::new();
    for command in commands {
        match command.picture() {
            Some(name) => {
                let read = ViewKind::read(name, &[system]);
                *picture = Some(read.map_err(|reason| LessonError::new(command.line, reason))?);
            }
            None => others.push(command),
        }
    }
    Ok(others)
}
