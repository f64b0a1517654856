//! A run with a console.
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

pub use glassraft_console::BlockingConsole;
