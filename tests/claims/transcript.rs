//! The captions of rehearsed stories with their times, recorded in `transcripts/`.
//!
//! After an intended change of wording or pace, `GLASSRAFT_ACCEPT=1` records them again, so that the change can be read as a diff.

use std::fmt::Write;
use std::path::Path;
use std::{env, fs};

#[derive(Default)]
pub(super) struct Transcript(String);

impl Transcript {
    /// Begins a story.
    pub(super) fn heading(&mut self, title: &str) {
        let gap = if self.0.is_empty() { "" } else { "\n" };
        writeln!(self.0, "{gap}== {title}").unwrap();
    }

    /// Adds what the lecturer does.
    pub(super) fn action(&mut self, line: &str) {
        writeln!(self.0, "$ {line}").unwrap();
    }

    /// Adds a caption, with the time for which it was shown.
    pub(super) fn caption(&mut self, text: &str, shown_ms: u32) {
        writeln!(self.0, "{:4.1} s  {text}", f64::from(shown_ms) / 1_000.0).unwrap();
    }

    /// Adds the outcome, as the panel has it.
    pub(super) fn outcome(&mut self, text: &str) {
        writeln!(self.0, "   end  {text}").unwrap();
    }

    /// Fails at the first line that differs from the recorded transcript.
    pub(super) fn check(&self, name: &str) {
        let file = format!("../tests/claims/transcripts/{name}.txt");
        let path = Path::new(env!("CARGO_MANIFEST_DIR")).join(file);
        if env::var_os("GLASSRAFT_ACCEPT").is_some() {
            return fs::write(path, &self.0).unwrap();
        }
        let recorded = fs::read_to_string(path).unwrap();
        for (number, (actual, expected)) in (1..).zip(self.0.lines().zip(recorded.lines())) {
            assert_eq!(
                actual, expected,
                "{name}.txt:{number}; GLASSRAFT_ACCEPT=1 records an intended change"
            );
        }
        assert_eq!(
            self.0.lines().count(),
            recorded.lines().count(),
            "{name}.txt"
        );
    }
}
