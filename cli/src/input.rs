//! Reads lines, files and links.

use std::collections::VecDeque;
use std::ffi::OsStr;
use std::fs::{File, Metadata};
use std::io::{self, BufRead, BufReader, Cursor, Read};
use std::path::Path;

use anyhow::{Context as _, ensure};
use encoding_rs_io::DecodeReaderBytesBuilder;
use glassraft_base::stdio::{MAX_LINE_BYTES, TextError, decode_text};
use glassraft_run::{Recording, Run};
use glassraft_share::limits::Size;
use glassraft_share::scenario::MAX_FILE_BYTES;
use glassraft_share::{ReadError, Session, TableStart};

/// The largest file with a run: 1 GiB. One of `glassraft live` has at most 256 MiB of keys and values, some of them with
/// escapes.
pub(crate) const MAX_RUN_BYTES: usize = 1 << 30;

/// Reads a recording from the text of a file or a link. A run that an earlier version has recorded is played, and a
/// note says so if it can take another course than there.
///
/// # Errors
/// The text holds no valid recording.
pub(crate) fn read_recording(text: &str) -> anyhow::Result<Recording> {
    recording_of(&read_session(text)?)
}

/// Reads a session, or any other run, also one that is too large for the app.
///
/// # Errors
/// The text holds no valid recording.
pub(crate) fn read_session(text: &str) -> anyhow::Result<Session> {
    glassraft_share::read_session_of_size(text, Size::Live).or_else(|error| {
        // The error of a link does not say what is wrong with a table.
        if matches!(error, ReadError::Link(_))
            && let Some(start) = TableStart::from_address(text.trim())
        {
            start?.run().context("nodes cannot start from this table")?;
        }
        Err(error.into())
    })
}

/// The shown run of a session, as [`read_recording`] returns it.
///
/// # Errors
/// The run cannot be played.
pub(crate) fn recording_of(session: &Session) -> anyhow::Result<Recording> {
    let recording = session.branches.recording();
    if !session.may_differ() {
        return Ok(recording);
    }
    let run = Run::replay_from(&recording, true)?;
    eprintln!(
        "note: this run was recorded by an earlier version of Glassraft. This version responds differently to some \
         of its etcd requests, so the replay may differ from the original."
    );
    Ok(run.recording().clone())
}

/// The lines of a file, read one at a time: the program that writes them may wait for an answer to each.
pub(crate) struct Lines {
    reader: Box<dyn BufRead>,
    /// The name for error messages.
    name: String,
    /// Lines that were read together with an earlier one. Only `\n` ends a line for `reader`, and old Mac files
    /// have none.
    waiting: VecDeque<String>,
}

/// A line that is not a text.
#[derive(Debug)]
pub(crate) struct BadLine {
    /// The line as far as it can be shown.
    pub(crate) shown: String,
    pub(crate) error: TextError,
}

impl Lines {
    /// Opens a file, or standard input for `-` and `None`.
    ///
    /// # Errors
    /// The file cannot be opened.
    pub(crate) fn open(path: Option<&Path>) -> anyhow::Result<Self> {
        let Input { reader, name, .. } = Input::open(path.unwrap_or(Path::new("-")))?;
        let as_utf_8 = DecodeReaderBytesBuilder::new()
            .utf8_passthru(true)
            .build(reader);
        Ok(Self {
            reader: Box::new(BufReader::new(as_utf_8)),
            name,
            waiting: VecDeque::new(),
        })
    }

    /// The next line without its end. A line that is too long is cut, but remains too long for the console.
    ///
    /// # Errors
    /// The file cannot be read.
    pub(crate) fn next(&mut self) -> anyhow::Result<Option<Result<String, BadLine>>> {
        if let Some(line) = self.waiting.pop_front() {
            return Ok(Some(Ok(line)));
        }
        let line = self.read_line().with_context(|| self.name.clone())?;
        let Some(line) = line else {
            return Ok(None);
        };
        let text = match decode_text(&line) {
            Ok(text) => text,
            Err(error) => {
                let shown = String::from_utf8_lossy(&line)
                    .replace('\0', "")
                    .trim_end()
                    .to_owned();
                return Ok(Some(Err(BadLine { shown, error })));
            }
        };
        self.waiting = text.lines().map(str::to_owned).collect();
        Ok(Some(Ok(self.waiting.pop_front().unwrap_or_default())))
    }

    /// The next line with its end, or the beginning of one that is too long.
    fn read_line(&mut self) -> io::Result<Option<Vec<u8>>> {
        // There is room for one more character, so that a line that is too long stays so.
        let limit = MAX_LINE_BYTES + char::MAX_LEN_UTF8;
        let mut line = Vec::new();
        let read = (&mut self.reader)
            .take(limit as u64)
            .read_until(b'\n', &mut line)?;
        if read == limit && !line.ends_with(b"\n") {
            self.reader.skip_until(b'\n')?;
            // The cut may lie inside a character.
            line = String::from_utf8_lossy(&line).into_owned().into_bytes();
        }
        Ok((read > 0).then_some(line))
    }
}

/// A file, a pipe or a part of an archive, which can be read once.
pub(crate) struct Input<'a> {
    /// The name for error messages.
    pub(crate) name: String,
    /// The number of bytes, if it is known in advance.
    pub(crate) size: Option<u64>,
    pub(crate) reader: Box<dyn Read + 'a>,
}

impl<'a> Input<'a> {
    pub(crate) fn new(name: String, size: Option<u64>, reader: impl Read + 'a) -> Self {
        Self {
            name,
            size,
            reader: Box::new(reader),
        }
    }

    /// Opens a file, or standard input for `-`.
    ///
    /// # Errors
    /// The file cannot be opened.
    pub(crate) fn open(path: &Path) -> anyhow::Result<Self> {
        // Standard input has a size, too, if the shell has redirected it from a file.
        let size = |of: &Path| {
            of.metadata()
                .ok()
                .filter(Metadata::is_file)
                .map(|it| it.len())
        };
        if path == Path::new("-") {
            let redirected = size(Path::new("/dev/stdin"));
            return Ok(Self::new(
                "standard input".to_owned(),
                redirected,
                io::stdin().lock(),
            ));
        }
        let name = path.display().to_string();
        let file = File::open(path).with_context(|| name.clone())?;
        Ok(Self::new(name, size(path), file))
    }

    /// Returns up to `count` bytes from the start, without consuming them.
    ///
    /// # Errors
    /// The input cannot be read.
    pub(crate) fn peek(&mut self, count: usize) -> anyhow::Result<Vec<u8>> {
        let mut rest = std::mem::replace(&mut self.reader, Box::new(io::empty()));
        let mut start = Vec::new();
        let read = rest.by_ref().take(count as u64).read_to_end(&mut start);
        // A terminal would wait for more input if it were read again after its end.
        if read.with_context(|| self.name.clone())? < count {
            rest = Box::new(io::empty());
        }
        self.reader = Box::new(Cursor::new(start.clone()).chain(rest));
        Ok(start)
    }

    /// Reads everything. An input that is known to be too large is not read at all.
    ///
    /// # Errors
    /// The input cannot be read, or has more than `most` bytes.
    pub(crate) fn bytes(self, most: u64) -> anyhow::Result<Vec<u8>> {
        let read = || {
            let size = self.size.unwrap_or(0);
            let mut bytes = Vec::new();
            check_size(size, most)?;
            bytes
                .try_reserve_exact(size.try_into()?)
                .context("the input does not fit into memory")?;
            self.reader.take(most + 1).read_to_end(&mut bytes)?;
            check_size(bytes.len() as u64, most).map(|()| bytes)
        };
        read().context(self.name)
    }
}

/// Compares the size of an input with its limit.
///
/// # Errors
/// The input has more than `most` bytes.
pub(crate) fn check_size(size: u64, most: u64) -> anyhow::Result<()> {
    ensure!(
        size <= most,
        "the input contains more than the limit of {most} bytes"
    );
    Ok(())
}

/// Reads a file, or standard input for `-`. Returns its name for error messages, and the text.
///
/// # Errors
/// The file cannot be read, is too large, or is not a text.
pub(crate) fn read_file(path: &OsStr) -> anyhow::Result<(String, String)> {
    read_text(path, MAX_FILE_BYTES)
}

/// Like [`read_file`], with another limit.
///
/// # Errors
/// The file cannot be read, has more than `most` bytes, or is not a text.
pub(crate) fn read_text(path: &OsStr, most: usize) -> anyhow::Result<(String, String)> {
    let (name, bytes) = read_bytes(path, most)?;
    let text = decode_text(&bytes).with_context(|| name.clone())?;
    Ok((name, text))
}

/// Like [`read_file`], for a caller that decodes the bytes.
///
/// # Errors
/// The file cannot be read, or has more than `most` bytes.
pub(crate) fn read_bytes(path: &OsStr, most: usize) -> anyhow::Result<(String, Vec<u8>)> {
    let input = Input::open(Path::new(path))?;
    Ok((input.name.clone(), input.bytes(most as u64)?))
}

/// An argument is a link if it looks like one and no file has this name.
pub(crate) fn is_link(argument: &OsStr) -> bool {
    argument
        .to_str()
        .is_some_and(|text| text.contains(['=', '#']))
        && !Path::new(argument).exists()
}

/// Reads the file of a run, or returns a link as it is.
///
/// # Errors
/// The file cannot be read.
pub(crate) fn read_file_or_link(argument: &OsStr) -> anyhow::Result<(String, String)> {
    if is_link(argument) {
        return Ok(("LINK".to_owned(), argument.display().to_string()));
    }
    read_text(argument, MAX_RUN_BYTES)
}
