//! Firefox, controlled by its own protocol, Marionette: messages in JSON with their length in front.
//!
//! geckodriver would translate WebDriver into the same messages, and Debian has no package of it.

use crate::temporary::temporary_path;
use anyhow::{Context, Result, bail, ensure};
use serde_json::{Value, json};
use std::env;
use std::fs::{self, File};
use std::io::{BufRead as _, BufReader, Read as _, Write as _};
use std::net::{Ipv4Addr, TcpStream};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::thread;
use std::time::{Duration, Instant};

/// The longest wait for the browser to start, or for an answer.
const LIMIT: Duration = Duration::from_secs(60);

const POLL_INTERVAL: Duration = Duration::from_millis(25);

/// Settings of the profile: any free port, and no requests to its makers.
const SETTINGS: &str = r#"
user_pref("marionette.port", 0);
user_pref("app.update.enabled", false);
user_pref("browser.shell.checkDefaultBrowser", false);
user_pref("datareporting.policy.dataSubmissionEnabled", false);
user_pref("network.captive-portal-service.enabled", false);
user_pref("network.connectivity-service.enabled", false);
user_pref("toolkit.telemetry.enabled", false);
"#;

/// A headless window of Firefox with a new profile. It closes when this is dropped.
pub struct Firefox {
    process: Child,
    profile: PathBuf,
    connection: BufReader<TcpStream>,
    /// The number of the last command.
    last: u64,
}

impl Firefox {
    /// Finds Firefox on the search path.
    pub fn find() -> Option<PathBuf> {
        let folders = env::split_paths(&env::var_os("PATH")?).collect::<Vec<_>>();
        let names = ["firefox", "firefox-esr"];
        let mut files = folders
            .iter()
            .flat_map(|folder| names.map(|name| folder.join(name)));
        files.find(|file| file.is_file())
    }

    /// Opens a window.
    pub fn open(firefox: &Path) -> Result<Self> {
        let profile = temporary_path("firefox");
        fs::create_dir_all(&profile)?;
        fs::write(profile.join("user.js"), SETTINGS)?;
        let log = profile.join("errors.log");
        let mut process = Command::new(firefox)
            .args(["--headless", "--marionette", "--no-remote", "--profile"])
            .arg(&profile)
            // As root, it refuses to start in a home that belongs to another user, as in GitHub's containers.
            .env("HOME", &profile)
            .stdout(Stdio::null())
            .stderr(File::create(&log)?)
            .spawn()
            .with_context(|| format!("cannot start {}", firefox.display()))?;
        let connection = match connect(&profile) {
            Ok(connection) => connection,
            Err(error) => {
                // Both fail only if the process has exited already.
                let _ = process.kill();
                let _ = process.wait();
                let said = fs::read_to_string(&log).unwrap_or_default();
                return Err(error.context(format!("Firefox did not start, and said: {said}")));
            }
        };
        let mut window = Self {
            process,
            profile,
            connection,
            last: 0,
        };
        // It introduces itself.
        window.read()?;
        window.send("WebDriver:NewSession", &json!({}))?;
        Ok(window)
    }

    /// Loads a page.
    pub fn go(&mut self, url: &str) -> Result<()> {
        self.send("WebDriver:Navigate", &json!({ "url": url }))
            .map(drop)
    }

    /// Presses and releases the key of each character. WebDriver has characters for keys such as Enter, too.
    pub fn press(&mut self, keys: &str) -> Result<()> {
        let strokes = keys
            .chars()
            .flat_map(|key| ["keyDown", "keyUp"].map(|kind| json!({ "type": kind, "value": key })));
        let keyboard =
            json!({ "type": "key", "id": "keyboard", "actions": Vec::from_iter(strokes) });
        self.send(
            "WebDriver:PerformActions",
            &json!({ "actions": [keyboard] }),
        )
        .map(drop)
    }

    /// Waits until an expression in the page is neither null nor false, and returns its value.
    pub fn wait_for(&mut self, what: &str, limit: Duration, expression: &str) -> Result<Value> {
        let start = Instant::now();
        loop {
            let script = json!({ "script": format!("return ({expression})"), "args": [] });
            let value = self.send("WebDriver:ExecuteScript", &script)?["value"].take();
            if !value.is_null() && value != Value::Bool(false) {
                return Ok(value);
            }
            ensure!(
                start.elapsed() < limit,
                "timed out after {} s: {what}",
                limit.as_secs()
            );
            thread::sleep(POLL_INTERVAL);
        }
    }

    fn send(&mut self, command: &str, parameters: &Value) -> Result<Value> {
        self.last += 1;
        let message = json!([0, self.last, command, parameters]).to_string();
        write!(self.connection.get_mut(), "{}:{message}", message.len())?;
        let mut answer = self.read()?;
        if !answer[2].is_null() {
            bail!("{command}: {}", answer[2]);
        }
        Ok(answer[3].take())
    }

    fn read(&mut self) -> Result<Value> {
        let mut length = Vec::new();
        self.connection.read_until(b':', &mut length)?;
        length.pop();
        let length = String::from_utf8(length)?
            .parse()
            .context("the length of a message")?;
        let mut message = vec![0; length];
        self.connection.read_exact(&mut message)?;
        Ok(serde_json::from_slice(&message)?)
    }
}

impl Drop for Firefox {
    fn drop(&mut self) {
        // These fail only if the process has exited already.
        let _ = self.process.kill();
        let _ = self.process.wait();
        let _ = fs::remove_dir_all(&self.profile);
    }
}

/// Waits until the browser has written its port into the profile, and connects.
fn connect(profile: &Path) -> Result<BufReader<TcpStream>> {
    let start = Instant::now();
    loop {
        let port = fs::read_to_string(profile.join("MarionetteActivePort"));
        if let Some(port) = port.ok().and_then(|port| port.trim().parse::<u16>().ok()) {
            let stream = TcpStream::connect((Ipv4Addr::LOCALHOST, port))?;
            stream.set_read_timeout(Some(LIMIT))?;
            return Ok(BufReader::new(stream));
        }
        ensure!(start.elapsed() < LIMIT, "Firefox has opened no port");
        thread::sleep(POLL_INTERVAL);
    }
}
