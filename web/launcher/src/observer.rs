//! How a build reports what it is doing.

use std::io;
use std::process::{Command, ExitStatus};

/// Follows a build of the app. A function that prints a sentence is the simplest observer.
pub trait Observer {
    /// Reports a step that begins.
    fn tell(&self, step: &str);

    /// Runs a program of the build to its end. By default, the program prints straight to the terminal.
    fn run(&self, program: &mut Command) -> io::Result<ExitStatus> {
        program.status()
    }

    /// Whether somebody waits for the app's first screen, so that the rest of the app should be built after that.
    fn awaits_first_screen(&self) -> bool {
        false
    }

    /// Reports that the first screen can be opened.
    fn open_first_screen(&self) {}
}

impl<F: Fn(&str)> Observer for F {
    fn tell(&self, step: &str) {
        self(step);
    }
}
