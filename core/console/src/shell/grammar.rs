//! Finds the commands that `;`, `&&` and `||` join, and refuses the rest of a shell's grammar before anything runs.

use super::continuation::Continuation;
use super::error::ShellError;
use super::lexer::{self, Lexeme, Source};

/// The maximum number of commands in a line, with those in its substitutions.
const MAX_COMMANDS: usize = 100;

/// When a command runs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Runs {
    Always,
    AfterSuccess,
    AfterFailure,
}

/// A command with its pipes and redirections, whose meaning depends on its name.
#[derive(Debug)]
pub(super) struct Command {
    pub(super) runs: Runs,
    pub(super) lexemes: Vec<Lexeme>,
}

/// The commands of a typed line.
#[derive(Debug)]
pub(crate) struct Line {
    pub(super) commands: Vec<Command>,
    /// Whether the line ends with `&`.
    pub(crate) background: bool,
}

impl Line {
    pub(crate) fn parse(typed: &str) -> Result<Self, ShellError> {
        let read = lexer::read(typed);
        if typed.contains('\n') {
            check_end(typed)?;
        }
        if let Err(ShellError::SeveralLines) = read {
            // The lines may be a loop, for which there is better advice.
            commands(lexer::read_lines(typed)?)?;
        }
        let mut lexemes = read?;
        let operator = |back| lexemes.iter().nth_back(back).map(|it| it.token.operator);
        let background =
            operator(0) == Some(Some('&')) && operator(1).is_some_and(|it| it != Some('&'));
        if background {
            lexemes.pop();
        }
        let commands = commands(lexemes)?;
        if background && commands.iter().skip(1).any(|it| it.runs == Runs::Always) {
            return Err(inner_job());
        }
        Ok(Self {
            commands,
            background,
        })
    }

    /// The words of each command, without their quotes.
    pub(crate) fn texts(&self) -> Vec<String> {
        let texts = self.commands.iter().map(|command| {
            let words: Vec<&str> = command.lexemes.iter().map(|it| &*it.token.text).collect();
            words.join(" ")
        });
        texts.collect()
    }
}

/// Refuses a command that has taken the rest of its text with it, and says how many lines that is.
fn check_end(typed: &str) -> Result<(), ShellError> {
    let mut open = Continuation::default();
    let mut lines = typed.trim_end().lines();
    let mut left = lines.clone().skip(1).count();
    let has_end = lines.any(|line| {
        open.read(line, &|_| true);
        !(open.is_unclosed() || open.is_joined() || open.ends_with_pipe)
    });
    if has_end {
        left = lines.count();
    }
    if left > 0 && open.holds_back_rest() {
        return Err(ShellError::RestLeft { has_end, left });
    }
    Ok(())
}

pub(super) fn commands(lexemes: Vec<Lexeme>) -> Result<Vec<Command>, ShellError> {
    counted_commands(lexemes, &mut 0)
}

fn counted_commands(all: Vec<Lexeme>, count: &mut usize) -> Result<Vec<Command>, ShellError> {
    let mut commands = Vec::new();
    let mut runs = Runs::Always;
    let mut lexemes = Vec::<Lexeme>::new();
    let mut rest = all.into_iter().peekable();
    count_one(count)?;
    while let Some(lexeme) = rest.next() {
        let before = lexemes.last().and_then(|it| it.token.operator);
        let after = rest.peek().and_then(|it| {
            if it.token.adjacent {
                it.token.operator
            } else {
                None
            }
        });
        let (separator, next) = match (lexeme.token.operator, after) {
            (Some(';'), _) => (";", Runs::Always),
            (Some('&'), Some('&')) => ("&&", Runs::AfterSuccess),
            (Some('|'), Some('|')) => ("||", Runs::AfterFailure),
            (Some('&'), _) if lexemes.is_empty() => return Err(ShellError::Unexpected("&")),
            (Some('&'), _) if before == Some('|') => {
                return Err(ShellError::NotSimulated(
                    "`|&'".to_owned(),
                    "write 2>&1 | instead",
                ));
            }
            (Some('&'), _) if before != Some('>') && after != Some('>') => return Err(inner_job()),
            _ => {
                check(&lexeme, lexemes.is_empty())?;
                for expansion in &lexeme.expansions {
                    if let Source::Commands(inner) = &expansion.source {
                        counted_commands(inner.clone(), count)?;
                    }
                }
                lexemes.push(lexeme);
                continue;
            }
        };
        if lexemes.is_empty() {
            return Err(ShellError::Unexpected(separator));
        }
        rest.next_if(|_| next != Runs::Always);
        if rest.peek().is_some() {
            count_one(count)?;
        }
        commands.push(Command { runs, lexemes });
        runs = next;
        lexemes = Vec::new();
    }
    if !lexemes.is_empty() {
        commands.push(Command { runs, lexemes });
    } else if runs != Runs::Always {
        return Err(ShellError::Unexpected("newline"));
    }
    Ok(commands)
}

fn count_one(count: &mut usize) -> Result<(), ShellError> {
    *count += 1;
    if *count > MAX_COMMANDS {
        return Err(ShellError::TooMany("commands in one line", MAX_COMMANDS));
    }
    Ok(())
}

/// The refusal of a job inside a line. A job needs a line of its own in the console, which shows its output.
fn inner_job() -> ShellError {
    let instead = "give the job a line of its own, or quote the `&' if it belongs to an argument";
    ShellError::NotSimulated("a background job within a line".to_owned(), instead)
}

fn check(lexeme: &Lexeme, is_first: bool) -> Result<(), ShellError> {
    let word = if is_first { lexeme.bare() } else { "" };
    let (what, instead) = match lexeme.token.operator {
        Some('`') => ("substitution with backquotes", "write $(COMMAND) instead"),
        Some('(' | ')') => (
            "a subshell, an array or a function",
            "type the commands without parentheses, or quote these if they belong to an argument",
        ),
        _ => return refused_keyword(word).map_or(Ok(()), Err),
    };
    Err(ShellError::NotSimulated(what.to_owned(), instead))
}

/// The refusal of a command that begins with a word of the shell's grammar.
pub(super) fn refused_keyword(word: &str) -> Option<ShellError> {
    let (what, instead) = match word {
        "for" | "while" | "do" | "done" => (
            "a loop",
            "type each command, repeat one until it succeeds with `retry 10 COMMAND', or start writers with `clients 3'. \
             To fill etcd's database, repeat `etcdctl check perf' until it reports that the space is exceeded.",
        ),
        "if" | "then" | "elif" | "else" | "fi" | "case" | "esac" | "!" | "[" | "[[" | "test" => (
            "a conditional command",
            "join commands with && or ||, or check the cluster with `expect'",
        ),
        "function" | "coproc" | "{" | "}" => {
            ("a function or a group", "type its commands one by one")
        }
        _ => return None,
    };
    Some(ShellError::NotSimulated(what.to_owned(), instead))
}
