//! Reads the lines of a trace, whose format `docs/formats.md` describes.

mod fields;
mod items;
mod json;
mod messages;
mod numbering;
mod request_entries;
mod runs;
mod saves;

use std::borrow::Cow;
use std::collections::BTreeMap;
use std::fmt;

use serde::Deserialize;
use serde_json::value::RawValue;

use crate::entries::NULL_COMMAND;
use crate::layout;
use crate::trace::{Call, End, Event, Test, Trace, What};
pub use fields::FieldNames;
use fields::Vocabulary;
use messages::Messages;
use saves::Places;

/// The largest trace, after decompression: 512 MiB.
pub const MAX_TRACE_BYTES: u64 = 512 << 20;

/// The longest line: 16 MiB.
const MAX_LINE_BYTES: usize = 16 << 20;

/// The most lines in a trace.
const MAX_LINES: u32 = 5_000_000;

/// The most nodes in a test.
const MAX_NODES: usize = 15;

/// The version of the format.
const VERSION: u64 = 2;

const NO_BEGIN: &str = "a trace must start with the event `begin'";

const BYTE_ORDER_MARK: &[u8] = b"\xef\xbb\xbf";

/// Why a trace cannot be read.
#[derive(Clone, Debug)]
pub struct ReadError {
    /// The line, counted from 1; `None` if the fault lies in the whole file.
    pub line: Option<u32>,
    pub reason: String,
}

impl fmt::Display for ReadError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.line {
            Some(line) => write!(f, "line {line}: {}", self.reason),
            None => f.write_str(&self.reason),
        }
    }
}

impl std::error::Error for ReadError {}

/// One line, with the fields of all kinds of event.
#[derive(Deserialize)]
struct Line<'a> {
    t: Option<u64>,
    #[serde(borrow)]
    ev: Cow<'a, str>,
    version: Option<u64>,
    test: Option<String>,
    nodes: Option<usize>,
    node: Option<usize>,
    id: Option<u64>,
    to: Option<usize>,
    rpc: Option<String>,
    args: Option<&'a RawValue>,
    reply: Option<&'a RawValue>,
    run: Option<u64>,
    ok: Option<bool>,
    failed: Option<bool>,
    reused: Option<bool>,
    index: Option<i32>,
    command: Option<&'a RawValue>,
    state: Option<&'a RawValue>,
}

impl Line<'_> {
    /// The time of the line. A line without a time shares that of the one before it.
    fn time_in(&self, test: &Test) -> u64 {
        self.t
            .or(test.events.last().map(|last| last.at_us))
            .unwrap_or(0)
    }
}

/// Whether a file that begins with these bytes is meant to be a trace.
#[must_use]
pub fn is_trace(start: &[u8]) -> bool {
    let text = start
        .strip_prefix(BYTE_ORDER_MARK)
        .unwrap_or(start)
        .trim_ascii_start();
    let first = text.split(|byte| *byte == b'\n').next().unwrap_or_default();
    serde_json::from_slice::<Line<'_>>(first).is_ok()
}

/// A test that is still being read.
#[derive(Debug, Default)]
struct Draft {
    test: Test,
    messages: Messages,
    calls_by_id: BTreeMap<u64, usize>,
}

/// Reads a trace piece by piece, so that its text is never in memory as a whole.
#[derive(Debug, Default)]
pub struct Reader {
    names: Vocabulary,
    places: Places,
    tests: Vec<Test>,
    draft: Option<Draft>,
    runs: runs::Runs<Draft>,
    /// The beginning of the next line.
    partial: Vec<u8>,
    lines: u32,
    bytes: u64,
    /// A line that ends too early, which is an error only if another one follows.
    cut_line: Option<u32>,
}

impl Reader {
    /// A reader that also knows these names of fields.
    #[must_use]
    pub fn new(names: FieldNames) -> Self {
        let mut reader = Self::default();
        reader.names.given = names;
        reader
    }

    /// Reads the next bytes, which may end anywhere.
    ///
    /// # Errors
    /// A line is not an event, or the trace exceeds a limit.
    pub fn feed(&mut self, bytes: &[u8]) -> Result<(), ReadError> {
        self.bytes += bytes.len() as u64;
        if self.bytes > MAX_TRACE_BYTES || self.lines > MAX_LINES {
            return Err(ReadError::too_large());
        }
        for piece in bytes.split_inclusive(|byte| *byte == b'\n') {
            self.partial.extend(piece);
            if self.partial.len() > MAX_LINE_BYTES {
                let reason = format!("the line is longer than {} MiB", MAX_LINE_BYTES >> 20);
                return Err(ReadError {
                    line: Some(self.lines + 1),
                    reason,
                });
            }
            if piece.ends_with(b"\n") {
                self.end_line()?;
            }
        }
        Ok(())
    }

    /// Ends the trace, which may have been cut off in the middle of a line.
    ///
    /// # Errors
    /// The last line is not an event, the trace has no test, or a field is not recognised.
    pub fn finish(mut self) -> Result<Trace, ReadError> {
        self.end_line()?;
        self.end_test();
        while let Some(draft) = self.runs.take_waiting() {
            self.draft = Some(draft);
            self.end_test();
        }
        self.tests.sort_by_key(|test| test.line);
        if self.tests.is_empty() {
            let reason =
                "the trace contains no test; was RAFT_TRACE set while the test ran?".to_owned();
            return Err(ReadError { line: None, reason });
        }
        let missing = self.names.missing().map_err(|(line, reason)| ReadError {
            line: Some(line),
            reason,
        })?;
        for test in &mut self.tests {
            test.habits.missing_fields = missing.iter().copied().collect();
        }
        let givens = self
            .places
            .givens(&self.names.given)
            .map_err(|reason| ReadError { line: None, reason })?;
        layout::infer(&mut self.tests, &givens);
        Ok(Trace {
            tests: self.tests,
            cut_line: self.cut_line,
        })
    }

    fn end_line(&mut self) -> Result<(), ReadError> {
        let mut bytes = std::mem::take(&mut self.partial);
        self.lines += 1;
        let text = bytes
            .strip_prefix(BYTE_ORDER_MARK)
            .unwrap_or(&bytes)
            .trim_ascii();
        if !text.is_empty() {
            let result = match self.cut_line {
                Some(_) => Err(
                    "the JSON on this line is incomplete, although more lines follow".to_owned(),
                ),
                None => self.read_line(text),
            };
            result.map_err(|reason| ReadError {
                line: self.cut_line.or(Some(self.lines)),
                reason,
            })?;
        }
        bytes.clear();
        self.partial = bytes;
        Ok(())
    }

    fn read_line(&mut self, text: &[u8]) -> Result<(), String> {
        if text.starts_with(b"\xff\xfe") || text.starts_with(b"\xfe\xff") {
            return Err("the file is in UTF-16, but a trace must be in UTF-8".to_owned());
        }
        if !text.starts_with(b"{") {
            return Err(
                "this is not an event of a trace, which has one JSON object on each line"
                    .to_owned(),
            );
        }
        let parse = serde_json::from_slice::<Line<'_>>;
        let parsed =
            parse(text).or_else(|error| self.runs.after_tear(text).map_or(Err(error), parse));
        if let Ok(line) = &parsed {
            self.runs.turn_to(line.run, &mut self.draft);
        }
        match parsed {
            Ok(line) if line.ev == "begin" => self.begin(line),
            Ok(line) if line.ev == "end" => self.end(&line),
            Ok(line) => self.event(&line),
            Err(error) if error.is_eof() => {
                self.cut_line = Some(self.lines);
                Ok(())
            }
            Err(error) => Err(format!(
                "this is not an event of a trace: {}",
                error.to_string().replace("at line 1 column", "in column")
            )),
        }
    }

    fn begin(&mut self, line: Line<'_>) -> Result<(), String> {
        if let Some(version) = line.version.filter(|version| *version > VERSION) {
            return Err(format!(
                "the trace has version {version}, which needs a newer Glassraft"
            ));
        }
        let counted = line.nodes.filter(|nodes| (1..=MAX_NODES).contains(nodes));
        let nodes = counted
            .ok_or_else(|| format!("`begin' needs `nodes', a number from 1 to {MAX_NODES}"))?;
        self.end_test();
        let name = line.test.filter(|name| !name.is_empty());
        let test = Test {
            name,
            line: self.lines,
            nodes,
            version: line.version.unwrap_or(1),
            ..Test::default()
        };
        self.draft = Some(Draft {
            test,
            ..Draft::default()
        });
        Ok(())
    }

    fn end(&mut self, line: &Line<'_>) -> Result<(), String> {
        let test = &mut self.draft.as_mut().ok_or(NO_BEGIN)?.test;
        test.end = Some(End {
            line: self.lines,
            at_us: line.time_in(test),
            has_failed: line.failed.ok_or("`end' needs the field `failed'")?,
        });
        Ok(())
    }

    fn end_test(&mut self) {
        if let Some(Draft {
            mut test, messages, ..
        }) = self.draft.take()
        {
            messages.decode_results(&mut test);
            test.habits.has_unclear_commands = messages.items.has_unclear_commands;
            test.items = messages.items.all;
            test.commands = messages.items.commands;
            test.events.shrink_to_fit();
            self.tests.push(test);
        }
    }

    fn event(&mut self, line: &Line<'_>) -> Result<(), String> {
        let Draft {
            test,
            messages,
            calls_by_id,
        } = self.draft.as_mut().ok_or(NO_BEGIN)?;
        let needs = |field: &str| format!("`{}' needs the field `{field}'", line.ev);
        let node_in = |field: &str, value: Option<usize>| match value.ok_or_else(|| needs(field))? {
            node if node < test.nodes => Ok(node),
            node => Err(format!(
                "there is no node {node}, because this test has nodes 0 to {}",
                test.nodes - 1
            )),
        };
        let node = node_in("node", line.node)?;
        let id = || line.id.ok_or_else(|| needs("id"));
        let call = line.id.and_then(|of| calls_by_id.get(&of).copied());
        // A request reaches only the node to which it was sent, and its reply only the caller.
        let incoming = call.filter(|at| test.calls[*at].to == node);
        let outgoing = call.filter(|at| test.calls[*at].from == node);
        let what = match &*line.ev {
            "start" => What::Start,
            "crash" => What::Crash,
            "send" => {
                let to = node_in("to", line.to)?;
                let rpc = line.rpc.as_deref().ok_or_else(|| needs("rpc"))?;
                calls_by_id.insert(id()?, test.calls.len());
                let (request, oddity) =
                    messages.request((rpc, line.args), self.lines, &mut self.names, test)?;
                test.calls.push(Call {
                    line: self.lines,
                    from: node,
                    to,
                    request,
                    reuses_reply: line.reused == Some(true),
                    oddity,
                });
                What::Send {
                    call: test.calls.len() - 1,
                }
            }
            "recv" => id().map(|_| What::Receive { call: incoming })?,
            "reply" => {
                let place = id().map(|_| (self.lines, test.events.len()))?;
                let read = incoming.zip(line.reply).map(|(at, value)| {
                    messages.reply(&test.calls[at].request, value, place, &mut self.names)
                });
                What::Reply {
                    call: incoming,
                    reply: read.unwrap_or_default(),
                }
            }
            "return" => What::Return {
                call: id().map(|_| outgoing)?,
                has_reply: line.ok.ok_or_else(|| needs("ok"))?,
            },
            "apply" => What::Apply {
                index: line.index.ok_or_else(|| needs("index"))?.into(),
                command: line
                    .command
                    .map_or(NULL_COMMAND, |value| messages.items.command(value)),
            },
            "snapshot" => What::Snapshot {
                index: line.index.ok_or_else(|| needs("index"))?.into(),
            },
            "save" => {
                let save = line.state.map(|state| {
                    self.places
                        .read(state, &mut messages.items, &mut self.names)
                });
                test.saves.push(save.unwrap_or_default());
                What::Save {
                    number: test.saves.len() - 1,
                }
            }
            other => {
                return Err(format!(
                    "`{other}' is not one of the events begin, start, crash, send, recv, reply, return, apply, snapshot, save and end"
                ));
            }
        };
        let at_us = line.time_in(test);
        test.events.push(Event {
            line: self.lines,
            at_us,
            node,
            what,
        });
        Ok(())
    }
}

impl ReadError {
    /// The refusal of a trace that exceeds [`MAX_TRACE_BYTES`].
    #[must_use]
    pub fn too_large() -> Self {
        let reason = format!(
            "the trace exceeds the limit of {} MiB or {MAX_LINES} lines; record one test at a time",
            MAX_TRACE_BYTES >> 20
        );
        Self { line: None, reason }
    }
}
