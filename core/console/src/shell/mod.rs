//! The shell: splits a line, finds its command by name, and runs jobs beside the prompt.
//!
//! [`script::CommandReader`] finds the commands of a text, and [`lexer::split`] turns a command into
//! tokens. [`start::start`] starts what the first token names: `etcdctl`, a command of the lab, or one of
//! the shell's own in this folder. Messages, quoting and exit statuses are those of bash and GNU
//! coreutils.

pub(crate) mod jobs;
pub(crate) mod lexer;
pub(crate) mod retry;
pub(crate) mod script;
pub(crate) mod signal;
pub(crate) mod sleep;
pub(crate) mod start;
pub(crate) mod timeout;
pub(crate) mod variables;
pub(crate) mod words;
