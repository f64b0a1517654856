//! A small shell for the clients of a cluster and for the commands of the lab.
//!
//! [`glassraft_console`] explains the design.
//!
//! ```
//! use glassraft_core::console::BlockingConsole;
//! use glassraft_core::world::Setup;
//!
//! # fn main() -> Result<(), Box<dyn std::error::Error>> {
//! let mut console = BlockingConsole::new(Setup::default(), 7)?;
//! let output = console.run_line("etcdctl put /shelf/4 dune").expect("the line is complete");
//! assert_eq!(output, "$ etcdctl put /shelf/4 dune\nOK\n[exit 0]\n");
//!
//! // The write survives its leader.
//! console.run_line("kill leader");
//! console.run_line("until leader changes");
//! let read = console.run_line("etcdctl get /shelf/4 --print-value-only");
//! assert!(read.is_some_and(|text| text.contains("\ndune\n")));
//! # Ok(())
//! # }
//! ```

use glassraft_world::SystemId;

pub use glassraft_console::{
    BlockingConsole, ConditionWait, Console, ConsoleEntry, EntryId, EventOrTime, MAX_WAITING,
    NOT_CERTAIN, OutputLimits, PlaybackError, PlaybackResult, Player, TextCommand, WaitResult,
    command_name, complete, current_table, is_client_line as is_client_line_of, is_misunderstood,
    is_valid_line, notation, parse_actions, parse_duration_us, presets,
    program_name as program_name_of, prompt_node, text_commands as text_commands_of,
    words_and_input,
};

/// Whether a line starts a client program. This is [`is_client_line_of`] for a [`SystemId`].
#[must_use]
pub fn is_client_line(system: SystemId, line: &str) -> bool {
    is_client_line_of(system.into(), line)
}

/// The name of a client program without its folder. This is [`program_name_of`] for a [`SystemId`].
#[must_use]
pub fn program_name(system: SystemId, word: &str) -> &str {
    program_name_of(system.into(), word)
}

/// Splits a text into commands. This is [`text_commands_of`] for a [`SystemId`].
#[must_use]
pub fn text_commands(system: SystemId, text: &str) -> Vec<TextCommand> {
    text_commands_of(system.into(), text)
}
