//! Finds the command, the flags and the arguments of a line, as the `cobra` package does.

use std::fmt::Display;

use glassraft_base::stdio::{CommandOutput, Failure};

use super::commands::{CommandSpec, Tool};
use super::exit::{BAD_ARGS, ERROR};
use super::flags::{self, Flag, FlagError, FlagSet, HELP};
use super::go::strconv::quote;
use super::help;

/// Command names within this edit distance are suggested for a typing error (cobra's
/// `SuggestionsMinimumDistance`).
const MAX_SUGGESTION_DISTANCE: usize = 2;

/// The order in which etcdctl suggests commands: it adds them in this order
/// (`etcdctl/ctlv3/ctl.go`), and cobra adds its own at the end.
const SUGGESTION_ORDER: [&str; 24] = [
    "get",
    "put",
    "del",
    "txn",
    "compaction",
    "alarm",
    "defrag",
    "endpoint",
    "move-leader",
    "watch",
    "version",
    "lease",
    "member",
    "snapshot",
    "make-mirror",
    "lock",
    "elect",
    "auth",
    "user",
    "role",
    "check",
    "completion",
    "downgrade",
    "options",
];

/// A command with its flags and arguments.
#[derive(Debug)]
pub(crate) struct ParsedCommand<'a> {
    pub(crate) spec: &'static CommandSpec,
    pub(crate) flags: FlagSet,
    /// All words after the name of the tool.
    pub(crate) words: &'a [String],
    /// The here-document.
    pub(crate) input: Option<&'a str>,
}

/// The flags `--user` and `--password`.
#[derive(Clone, Debug)]
pub(crate) struct Credentials {
    pub(crate) user: String,
    /// The password; `None` if it is to be read from standard input.
    pub(crate) password: Option<String>,
}

impl<'a> ParsedCommand<'a> {
    /// Parses the words after the name of a tool. The error is what the tool prints at once: a help text or an error
    /// message.
    pub(crate) fn parse(
        tool: Tool,
        words: &'a [String],
        input: Option<&'a str>,
    ) -> Result<Self, CommandOutput> {
        let (spec, rest) = find_command(tool, words);
        if spec.path.is_empty()
            && let Some(index) = first_non_flag(tool, spec, &rest)
        {
            return Err(unknown_command(tool, &rest[index]));
        }
        let flags = FlagSet::parse(&all_flags(tool, spec), &rest).map_err(|error| match error {
            FlagError::Unknown(_) | FlagError::UnknownShorthand(..) => {
                usage_error(spec, error).reporting(Failure::UnknownCommand)
            }
            _ => usage_error(spec, error),
        })?;
        if spec.path == "help" && !flags.is_set("help") {
            return Err(help_topic(tool, &flags.arguments));
        }
        if spec.is_group() || flags.is_set("help") {
            return Err(CommandOutput::success(&help::text(spec)));
        }
        Ok(Self {
            spec,
            flags,
            words,
            input,
        })
    }

    pub(crate) fn arguments(&self) -> &[String] {
        &self.flags.arguments
    }

    /// The argument of a command that takes one. `otherwise` is the error message.
    pub(crate) fn only_argument(&self, otherwise: &str) -> Result<&str, CommandOutput> {
        match self.arguments() {
            [argument] => Ok(argument),
            _ => Err(bad_args(otherwise)),
        }
    }

    /// The argument of a command that cobra itself lets take one.
    pub(crate) fn exactly_one_argument(&self) -> Result<&str, CommandOutput> {
        match self.arguments() {
            [argument] => Ok(argument),
            arguments => {
                let error = format!("accepts 1 arg(s), received {}", arguments.len());
                Err(usage_error(self.spec, error))
            }
        }
    }

    /// Checks that a command without arguments has none. `otherwise` is the error message.
    pub(crate) fn no_arguments(&self, otherwise: &str) -> Result<(), CommandOutput> {
        match self.arguments() {
            [] => Ok(()),
            _ => Err(bad_args(otherwise)),
        }
    }

    /// The user of the line (`etcdctl/ctlv3/command/global.go`, `authCfgFromCmd`). The client
    /// does not log in if the name or the password is empty (`client/v3/client.go`).
    pub(crate) fn credentials(&self) -> Option<Credentials> {
        let flag = |name| self.flags.get(name).filter(|text| !text.is_empty());
        let user = flag("user")?;
        let (user, password) = match (flag("password"), user.split_once(':')) {
            (Some(password), _) => (user, Some(password)),
            (None, Some((user, password))) => (user, Some(password)),
            (None, None) => (user, None),
        };
        let is_valid = !user.is_empty() && password != Some("");
        is_valid.then(|| Credentials {
            user: user.to_owned(),
            password: password.map(str::to_owned),
        })
    }
}

/// All flags that a command accepts in a line of a tool.
pub(crate) fn all_flags(tool: Tool, command: &CommandSpec) -> Vec<&'static Flag> {
    command.own_flags().chain(tool.global_flags()).collect()
}

/// Finds the command that the words after the name of a tool name. Returns it with all other words.
pub(crate) fn find_command(tool: Tool, words: &[String]) -> (&'static CommandSpec, Vec<String>) {
    let mut rest = words.to_vec();
    let mut command = tool.root();
    loop {
        let index = first_non_flag(tool, command, &rest);
        let child = index.and_then(|index| command.child(&rest[index]));
        let (Some(index), Some(child)) = (index, child) else {
            return (command, rest);
        };
        rest.remove(index);
        command = child;
    }
}

/// The index of the first word that is neither a flag nor the value of a flag (cobra's
/// `stripFlags`).
fn first_non_flag(tool: Tool, command: &CommandSpec, words: &[String]) -> Option<usize> {
    // Only `etcdctl` itself knows its flag `--help` so early.
    let knows_help = tool == Tool::Etcdctl && command.path.is_empty();
    let is_known = |flag: &&Flag| flag.name != HELP.name || knows_help;
    let mut flags = all_flags(tool, command);
    flags.retain(is_known);
    let mut index = 0;
    while let Some(word) = words.get(index).filter(|word| *word != "--") {
        if !word.is_empty() && !word.starts_with('-') {
            return Some(index);
        }
        let count = flags::word_count(&flags, word);
        // cobra stops if the value is the last word.
        if count == 2 && index + 2 >= words.len() {
            return None;
        }
        index += count;
    }
    None
}

/// `etcdctl help COMMAND`.
fn help_topic(tool: Tool, names: &[String]) -> CommandOutput {
    let (command, rest) = find_command(tool, names);
    if rest.is_empty() || !command.path.is_empty() {
        return CommandOutput::success(&help::text(command));
    }
    let names: Vec<String> = names.iter().map(|name| format!("`{name}`")).collect();
    let usage = help::usage_without_help_flag(tool);
    CommandOutput::failure(
        format!("Unknown help topic [{}]\n{usage}", names.join(" ")),
        0,
    )
}

fn unknown_command(tool: Tool, name: &str) -> CommandOutput {
    let shown = quote(name.as_bytes());
    let tool_name = tool.name();
    let mut error = format!("Error: unknown command {shown} for \"{tool_name}\"\n");
    let mut similar = similar_commands(tool, name);
    similar.sort_by_key(|command| {
        let place = SUGGESTION_ORDER.iter().position(|known| known == command);
        place.unwrap_or(SUGGESTION_ORDER.len())
    });
    if !similar.is_empty() {
        error.push_str("\nDid you mean this?\n");
        for command in similar {
            error.push_str(&format!("\t{command}\n"));
        }
        error.push('\n');
    }
    let again = if tool == Tool::Etcdutl { &*error } else { "" };
    let text = format!("{error}Run '{tool_name} --help' for usage.\n{again}");
    CommandOutput::failure(text, ERROR).reporting(Failure::UnknownCommand)
}

fn similar_commands(tool: Tool, name: &str) -> Vec<&'static str> {
    // No command name is near a longer one, and a typed word may have megabytes.
    let name: String = name.chars().take(32).flat_map(char::to_lowercase).collect();
    let commands = tool.root().children().map(CommandSpec::name);
    let is_similar = |known: &&str| {
        known.starts_with(&name) || strsim::levenshtein(known, &name) <= MAX_SUGGESTION_DISTANCE
    };
    commands.filter(is_similar).collect()
}

/// An error in the flags or in the number of arguments, with the usage of the command. etcdutl repeats the error.
pub(crate) fn usage_error(command: &CommandSpec, error: impl Display) -> CommandOutput {
    let usage = help::usage(command);
    let text = match command.tool {
        Tool::Etcdctl => format!("Error: {error}\n{usage}\n"),
        Tool::Etcdutl => format!("Error: {error}\n{usage}\nError: {error}"),
    };
    CommandOutput::failure(text, ERROR)
}

/// The output of a command whose arguments are invalid.
pub(crate) fn bad_args(text: impl Display) -> CommandOutput {
    CommandOutput::failure(format!("Error: {text}"), BAD_ARGS)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn parse(line: &str) -> Result<(&'static str, Vec<String>), CommandOutput> {
        let words: Vec<String> = line.split_whitespace().map(str::to_owned).collect();
        let parsed = ParsedCommand::parse(Tool::Etcdctl, &words, None)?;
        Ok((parsed.spec.path, parsed.flags.arguments))
    }

    #[test]
    fn a_command_is_found_among_flags() {
        let found = |line: &str| parse(line).unwrap().0;
        assert_eq!(found("--endpoints n1 get a"), "get");
        assert_eq!(found("-w json lease grant 5"), "lease grant");
        assert_eq!(found("lease -w json list"), "lease list");
        assert_eq!(found("endpoint --cluster status"), "endpoint status");
        assert_eq!(found("compact 3"), "compaction");
        assert_eq!(found("ge a"), "get");
        assert_eq!(found("user li"), "user list");
        assert_eq!(parse("put a -- -b").unwrap().1, ["a", "-b"]);
    }

    #[test]
    fn invalid_lines_have_the_texts_of_cobra() {
        let printed = |typed: &str| -> Vec<String> {
            let output = parse(typed).unwrap_err();
            output.lines.into_iter().map(|line| line.text).collect()
        };
        assert_eq!(
            printed("puts a")[..7],
            [
                "Error: unknown command \"puts\" for \"etcdctl\"",
                "",
                "Did you mean this?",
                "\tput",
                "\tauth",
                "",
                "Run 'etcdctl --help' for usage."
            ]
            .map(str::to_owned)
        );
        assert_eq!(printed("--bogus lease")[0], "Error: unknown flag: --bogus");
        assert_eq!(printed("help gett")[0], "Unknown help topic [`gett`]");
        assert_eq!(printed("lease bogus")[0], "Lease related commands");
    }
}
