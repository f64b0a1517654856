//! A process of `glassraft live`.

use std::ffi::OsStr;
use std::io::{self, BufRead as _, BufReader};
use std::process::{Child, Command, Stdio};

/// A process with a cluster. It is stopped when this is dropped.
#[derive(Debug)]
pub struct LiveProcess {
    process: Child,
    /// The addresses of the nodes.
    pub nodes: Vec<String>,
    /// How `etcdctl` uses the certificates of `--tls`; empty without them.
    pub tls: String,
    /// The address of the page that only watches; empty for a real cluster.
    pub watch: String,
    /// The address of the page that may act.
    pub act: String,
}

impl Drop for LiveProcess {
    fn drop(&mut self) {
        // Both fail only if the process has exited already.
        let _ = self.process.kill();
        let _ = self.process.wait();
    }
}

impl LiveProcess {
    /// Starts the program on free ports, and waits until it has printed its addresses.
    ///
    /// # Errors
    /// The program cannot be started, or ends before.
    pub fn start(program: impl AsRef<OsStr>, options: &[&str]) -> io::Result<Self> {
        let mut process = Command::new(program)
            .args(["live", "--port", "0"])
            .args(options)
            .stdout(Stdio::piped())
            .spawn()?;
        let output = process.stdout.take().ok_or(io::ErrorKind::BrokenPipe)?;
        let mut live = Self {
            process,
            nodes: Vec::new(),
            tls: String::new(),
            watch: String::new(),
            act: String::new(),
        };
        for line in BufReader::new(output).lines() {
            let line = line?;
            let (name, rest) = line.split_once(' ').unwrap_or_default();
            let address = rest.trim().to_owned();
            match name {
                "tls" => live.tls = address,
                "watch" => live.watch = address,
                "act" => {
                    live.act = address;
                    return Ok(live);
                }
                _ => live.nodes.push(address),
            }
        }
        Err(io::Error::other("the program has printed no addresses"))
    }
}
