//! The ChromeDriver process.

use crate::session::agent;
use anyhow::{Context, Result, bail};
use std::io::{BufRead, BufReader};
use std::path::Path;
use std::process::{Child, ChildStdout, Command, Stdio};

/// How often ChromeDriver is started before its failure is reported.
const MAX_STARTS: usize = 5;

/// The message of ChromeDriver if another program has its port.
///
/// With port 0, it takes a free port of IPv6, and then the same port of IPv4, which may be in
/// use. Another start takes another port.
const PORT_IN_USE: &str = "IPv4 port not available";

/// A running ChromeDriver. It is stopped when this is dropped.
pub struct Driver {
    process: Child,
    port: u16,
    // Closing the log would end the process at its next line.
    _log: BufReader<ChildStdout>,
}

impl Driver {
    /// Starts ChromeDriver on a free port, and waits until its log announces the port.
    pub fn start(chromedriver: &Path) -> Result<Self> {
        for _ in 1..MAX_STARTS {
            match Self::start_once(chromedriver) {
                Err(error) if error.to_string().contains(PORT_IN_USE) => {}
                result => return result,
            }
        }
        Self::start_once(chromedriver)
    }

    fn start_once(chromedriver: &Path) -> Result<Self> {
        let mut process = Command::new(chromedriver)
            .arg("--port=0")
            .stdin(Stdio::null())
            .stdout(Stdio::piped())
            .stderr(Stdio::null())
            .spawn()
            .with_context(|| format!("cannot start {}", chromedriver.display()))?;
        let mut log = BufReader::new(process.stdout.take().expect("the output is piped"));
        match read_port(&mut log) {
            Ok(port) => Ok(Self {
                process,
                port,
                _log: log,
            }),
            Err(error) => {
                stop(&mut process);
                Err(error)
            }
        }
    }

    /// Closes the browsers that are still open, which would otherwise outlive their driver.
    pub fn shut_down(self) -> Result<()> {
        let response = agent().get(format!("{}/shutdown", self.url())).call();
        response.map(drop).context("cannot close the browsers")
    }

    /// The URL for commands.
    pub fn url(&self) -> String {
        format!("http://127.0.0.1:{}", self.port)
    }
}

impl Drop for Driver {
    fn drop(&mut self) {
        stop(&mut self.process);
    }
}

pub(crate) fn stop(process: &mut Child) {
    // Both fail only if the process has exited already.
    let _ = process.kill();
    let _ = process.wait();
}

fn read_port(log: &mut impl BufRead) -> Result<u16> {
    let mut output = String::new();
    for line in log.lines() {
        let line = line?;
        if let Some(port) = parse_port(&line) {
            return Ok(port);
        }
        output.push_str(&line);
        output.push('\n');
    }
    bail!("ChromeDriver exited before it was ready:\n{output}")
}

fn parse_port(line: &str) -> Option<u16> {
    let (_, port) = line.split_once("started successfully on port ")?;
    port.trim_end_matches('.').trim().parse().ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_port_is_read_from_the_log() {
        let mut log = &b"Starting ChromeDriver 1.2.3 on port 0\n\
            ChromeDriver was started successfully on port 41234.\n"[..];
        assert_eq!(read_port(&mut log).unwrap(), 41234);
    }

    #[test]
    fn the_log_of_a_failed_start_is_reported() {
        let error = read_port(&mut &b"no such library\n"[..]).unwrap_err();
        assert!(error.to_string().contains("no such library"));
    }

    /// A shell script stands in for ChromeDriver: its first start fails as if the port were in use.
    #[cfg(unix)]
    #[test]
    fn a_start_whose_port_is_in_use_is_repeated() {
        use std::os::unix::fs::PermissionsExt as _;

        let folder = std::env::temp_dir().join(format!("chromedriver-{}", std::process::id()));
        std::fs::create_dir_all(&folder).unwrap();
        let program = folder.join("chromedriver");
        let script = "#!/bin/sh\n\
            if mkdir \"$0.started\"; then echo 'IPv4 port not available. Exiting...'; exit 1; fi\n\
            echo 'ChromeDriver was started successfully on port 41234.'\n";
        std::fs::write(&program, script).unwrap();
        std::fs::set_permissions(&program, std::fs::Permissions::from_mode(0o755)).unwrap();
        let driver = Driver::start(&program);
        std::fs::remove_dir_all(&folder).unwrap();
        assert_eq!(driver.unwrap().url(), "http://127.0.0.1:41234");
    }
}
