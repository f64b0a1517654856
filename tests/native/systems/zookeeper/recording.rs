//! How a recording is read.

use std::fs;
use std::path::Path;

/// The folder of the recordings, of a real ensemble.
const FOLDER: &str = concat!(
    env!("CARGO_MANIFEST_DIR"),
    "/native/systems/zookeeper/recordings"
);

/// The line above and below the title of a section.
const RULE: &str = "====";

/// A section of a recording.
pub(crate) struct Section {
    /// The first word of its title, such as `a1`.
    pub(crate) name: String,
    pub(crate) lines: Vec<String>,
}

/// The sections of a recording.
pub(crate) fn sections(file: &str) -> Vec<Section> {
    let text = fs::read_to_string(Path::new(FOLDER).join(file))
        .expect("the recording is in the repository");
    let mut sections: Vec<Section> = Vec::new();
    let mut lines = text.lines();
    while let Some(line) = lines.next() {
        if line.starts_with(RULE) {
            let title = lines.next().unwrap_or_default();
            let name = title.split_whitespace().next().unwrap_or_default();
            sections.push(Section {
                name: name.to_owned(),
                lines: Vec::new(),
            });
            lines.next();
        } else if let Some(section) = sections.last_mut() {
            section.lines.push(line.to_owned());
        }
    }
    assert!(sections.len() > 5, "{file} has {} sections", sections.len());
    sections
}

/// What a user did.
#[derive(Clone, Debug)]
pub(crate) struct Typed {
    /// When, in ms since the fault; `None` before it.
    pub(crate) at_ms: Option<u64>,
    pub(crate) what: Line,
}

/// A line that a user typed.
#[derive(Clone, Debug)]
pub(crate) enum Line {
    /// At a client.
    Command { client: usize, command: String },
    /// `echo WORD | nc 127.0.0.1 PORT`, with the lines of the answer that were recorded.
    Word {
        word: String,
        port: u16,
        answer: Vec<String>,
    },
}

/// The users of a section.
#[derive(Debug, Default)]
pub(crate) struct Session {
    /// The addresses of the clients, in the order in which they appear. The first is called A.
    pub(crate) addresses: Vec<String>,
    /// What each of them printed, its typed lines included.
    pub(crate) printed: Vec<Vec<String>>,
    pub(crate) typed: Vec<Typed>,
}

/// Where the lines of a recording belong to.
#[derive(Clone, Copy, PartialEq)]
enum Owner {
    Nothing,
    Client(usize),
    Word,
}

impl Session {
    /// Reads the lines of a section up to its timeline.
    pub(crate) fn read(lines: &[String]) -> Self {
        let mut session = Self::default();
        let mut owner = Owner::Nothing;
        for line in lines.iter().take_while(|line| !line.starts_with("-- ")) {
            if let Some(rest) = line.strip_prefix("[zk: ") {
                owner = Owner::Client(session.read_prompt(line, rest));
            } else if let Some(rest) = line.strip_prefix("$ echo ") {
                session.read_word(rest);
                owner = Owner::Word;
            } else if let Some(remark) = line.strip_prefix("# client ") {
                let client = usize::from(remark.starts_with('B'));
                session.client(client);
                owner = Owner::Client(client);
            } else if !line.starts_with('#') && !line.trim().is_empty() {
                session.add(owner, line);
            }
        }
        session
    }

    fn add(&mut self, owner: Owner, line: &str) {
        match (owner, self.typed.last_mut().map(|typed| &mut typed.what)) {
            (Owner::Word, Some(Line::Word { answer, .. })) => answer.push(line.to_owned()),
            (Owner::Client(client), _) => self.printed[client].push(line.to_owned()),
            // What the first client prints before its prompt.
            _ => {
                self.client(0);
                self.printed[0].push(line.to_owned());
            }
        }
    }

    fn client(&mut self, client: usize) {
        while self.printed.len() <= client {
            self.printed.push(Vec::new());
            self.addresses.push(String::new());
        }
    }

    /// `127.0.0.1:2181(CONNECTED) 0] get /app   [at 50 ms, took 63 ms]`
    fn read_prompt(&mut self, line: &str, rest: &str) -> usize {
        let (address, _) = rest.split_once('(').expect("a prompt has a state");
        let known = self.addresses.iter().position(|known| known == address);
        let client = known.unwrap_or_else(|| {
            let unnamed = self.addresses.iter().position(String::is_empty);
            let client = unnamed.unwrap_or(self.addresses.len());
            self.client(client);
            address.clone_into(&mut self.addresses[client]);
            client
        });
        let (line, at_ms) = split_time(line);
        let (_, typed) = line.split_once("] ").unwrap_or((line, ""));
        self.printed[client].push(line.trim_end().to_owned());
        let command = typed.trim().to_owned();
        self.typed.push(Typed {
            at_ms,
            what: Line::Command { client, command },
        });
        client
    }

    /// `srvr | nc 127.0.0.1 2181   [at 2271 ms]`
    fn read_word(&mut self, rest: &str) {
        let (rest, at_ms) = split_time(rest);
        let words: Vec<&str> = rest.split_whitespace().collect();
        self.typed.push(Typed {
            at_ms,
            what: Line::Word {
                word: words[0].to_owned(),
                port: words[4].parse().expect("a port is a number"),
                answer: Vec::new(),
            },
        });
    }
}

/// Splits `COMMAND   [at 50 ms, took 63 ms]`.
fn split_time(line: &str) -> (&str, Option<u64>) {
    let Some((line, after)) = line.split_once("   [at ") else {
        return (line, None);
    };
    let time = after.split(' ').next().and_then(|time| time.parse().ok());
    (line, time)
}

/// A line of a timeline.
#[derive(Clone, Debug)]
pub(crate) struct Entry {
    pub(crate) at_ms: u64,
    /// The number of the server; `None` for what was done from outside.
    pub(crate) server: Option<u8>,
    pub(crate) text: String,
}

/// The timeline of a section.
pub(crate) fn timeline(lines: &[String]) -> Vec<Entry> {
    let lines = lines
        .iter()
        .skip_while(|line| !line.starts_with("-- timeline"));
    let entries = lines
        .skip(1)
        .take_while(|line| !line.starts_with("-- "))
        .filter_map(|line| {
            let (at_ms, after_time) = line.trim_start().split_once(' ')?;
            let rest = after_time.trim_start();
            let (server, text) = match rest.strip_prefix("server ") {
                Some(rest) => {
                    let (server, text) = rest.split_once("  ")?;
                    (Some(server.parse().ok()?), text)
                }
                None => (None, rest.strip_prefix("== ")?),
            };
            Some(Entry {
                at_ms: at_ms.parse().ok()?,
                server,
                text: text.to_owned(),
            })
        });
    entries.collect()
}
