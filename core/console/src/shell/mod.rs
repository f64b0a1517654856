//! The shell: splits a line, finds its commands by name, and runs jobs beside the prompt.
//!
//! [`script::CommandReader`] finds the lines of a text, without their prompts. [`lexer`] and [`grammar`] turn a line
//! into commands, which [`list`] runs in turn: [`expand`] gives each its words, and [`pipeline`] connects its [`filters`].
//! [`start::start`] starts what the first word names: `etcdctl`, a command of the lab, one of the [`wrappers`] or one of
//! the shell's own in this folder. Messages, quoting and exit statuses are those of bash and GNU coreutils.
//!
//! A run records the requests and faults of a line and not its text, so no link depends on the shell.
//!
//! The parser is our own, because `|`, `<` and `>` are arguments to some commands of the lab.

mod advice;
mod arithmetic;
mod blocks;
mod containers;
mod continuation;
mod echo;
pub(crate) mod error;
mod expand;
mod filters;
pub(crate) mod grammar;
pub(crate) mod jobs;
pub(crate) mod lexer;
pub(crate) mod list;
mod netcat;
mod options;
mod other_programs;
mod piped_input;
mod pipeline;
pub(crate) mod prompt;
pub(crate) mod retry;
pub(crate) mod sample_output;
pub(crate) mod script;
pub(crate) mod session;
pub(crate) mod signal;
pub(crate) mod sleep;
pub(crate) mod start;
mod subshell;
pub(crate) mod timeout;
pub(crate) mod variables;
pub(crate) mod words;
mod wrappers;
