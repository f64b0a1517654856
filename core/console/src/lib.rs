//! The console: a small shell for the clients of a cluster and for the commands of the lab.
//!
//! A [`BlockingConsole`] owns a run, and returns when a line has ended. Programs and scripts use it.
//!
//! The app has a [`Console`], which never blocks, and keeps the run itself. [`Console::submit`]
//! starts the command of a line, and [`Console::poll`] continues all running commands after the
//! app has let virtual time pass.
//!
//! # The way of a line
//! `terminal.rs` keeps the lines, their output and the running commands. `shell/` splits a line, and
//! `shell/start.rs` finds what it names: a command of the shell, a command of the lab (`lab/`) or a
//! client program of the system. Whatever takes time is a `Process` (`context.rs`), which is polled.
//!
//! To add a command of the lab, begin with a row of the table in `lab/help.rs`.
#![cfg_attr(doc, doc = concat!("\n", include_str!("../README.md")))]

mod admin;
mod advance;
mod blocking;
mod client_program;
mod complete;
mod context;
mod entries;
mod etcdctl;
mod failed_endpoints;
mod lab;
mod line;
mod logs;
mod machines;
pub mod notation;
mod player;
mod shell;
mod terminal;
#[cfg(test)]
mod tests;
mod unmet;
mod unsimulated_lines;
mod wait_limit;

pub use blocking::{BlockingConsole, prompt_node};
pub use complete::complete;
pub use entries::{ConsoleEntry, EntryId, OutputLimits};
pub use etcdctl::parse_duration_us;
pub use lab::condition::{
    ConditionContext, Objective, Past, Progress, limited_figures, rate_failure,
};
pub use lab::wait::{ConditionWait, EventOrTime, WaitResult};
pub use lab::{
    NOT_CERTAIN, command_name, ends_with_client, is_client_line, is_valid_line, joining,
    parse_actions, parse_settings, parse_settings_of, presets,
};
pub use line::ConsoleLine;
pub use logs::current_table;
pub use player::{PlaybackError, PlaybackResult, Player};
pub use shell::script::{TextCommand, text_commands};
pub use shell::start::program_name;
pub use shell::words::words_and_input;
pub use terminal::{Console, MAX_WAITING};
