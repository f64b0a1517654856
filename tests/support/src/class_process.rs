//! A process of `glassraft class`.

use std::ffi::OsStr;
use std::io::{self, BufRead as _, BufReader};
use std::process::{Child, Command, Stdio};

/// A process with a class. It is stopped when this is dropped.
#[derive(Debug)]
pub struct ClassProcess {
    process: Child,
    /// Where phones vote, with a slash at the end.
    pub phones: String,
    /// The page for the projector.
    pub screen: String,
}

impl Drop for ClassProcess {
    fn drop(&mut self) {
        // Both fail only if the process has exited already.
        let _ = self.process.kill();
        let _ = self.process.wait();
    }
}

impl ClassProcess {
    /// Starts the program on free ports of this machine, and waits until it has printed its addresses.
    ///
    /// # Errors
    /// The program cannot be started, or ends before.
    pub fn start(program: impl AsRef<OsStr>, options: &[&str]) -> io::Result<Self> {
        Self::start_command(Command::new(program), options)
    }

    /// Like [`Self::start`], with a command that passes its further arguments on to the program.
    ///
    /// # Errors
    /// The command cannot be started, or ends early.
    pub fn start_command(mut command: Command, options: &[&str]) -> io::Result<Self> {
        let process = command
            .args(["class", "--listen", "127.0.0.1", "--no-open"])
            .args(["--port", "0", "--app-port", "0"])
            .args(options)
            .stdout(Stdio::piped())
            .spawn()?;
        let mut class = Self {
            process,
            phones: String::new(),
            screen: String::new(),
        };
        let output = class
            .process
            .stdout
            .take()
            .ok_or(io::ErrorKind::BrokenPipe)?;
        let mut lines = BufReader::new(output).lines();
        for address in [&mut class.phones, &mut class.screen] {
            let line = lines.next().ok_or(io::ErrorKind::UnexpectedEof)??;
            let mut words = line.split_whitespace();
            let found = words.rfind(|word| word.starts_with("http://"));
            *address = found.ok_or(io::ErrorKind::InvalidData)?.to_owned();
        }
        Ok(class)
    }

    /// The number of the process.
    #[must_use]
    pub fn id(&self) -> u32 {
        self.process.id()
    }
}
