//! Reads lines, files and links.

use std::collections::VecDeque;
use std::ffi::OsStr;
use std::fs::{File, Metadata};
use std::io::{self, BufRead, BufReader, Cursor, Read};
use std::path::Path;

use anyhow::{Context as _, ensure};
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
    /// The encoding, which is unknown until the first line is read.
    encoding: Option<Encoding>,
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
        Ok(Self {
            reader: Box::new(BufReader::new(reader)),
            name,
            encoding: None,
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
        let text = match decode_text(line.clone()) {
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

    /// The next line as a small file of its own: with its end, and with the byte-order mark of UTF-16.
    fn read_line(&mut self) -> io::Result<Option<Vec<u8>>> {
        let (encoding, mut line) = match self.encoding {
            Some(encoding) => (encoding, encoding.mark().to_vec()),
            // The first line begins with the mark itself.
            None => (Encoding::of(self.reader.fill_buf()?), Vec::new()),
        };
        self.encoding = Some(encoding);
        let mark_len = line.len();
        let is_cut = encoding.read_line(&mut self.reader, &mut line)?;
        if line.len() == mark_len {
            return Ok(None);
        }
        if is_cut {
            let mut rest = Vec::new();
            while encoding.read_line(&mut self.reader, &mut rest)? {
                rest.clear();
            }
            // Do not cut inside a character.
            if let Err(TextError::NotUtf8 { at } | TextError::NotUtf16 { at }) =
                decode_text(line.clone())
                && at + MAX_CHARACTER_BYTES > line.len()
            {
                line.truncate(at);
            }
        }
        Ok(Some(line))
    }
}

const MAX_CHARACTER_BYTES: usize = 4;

/// How the lines of a file are encoded.
#[derive(Clone, Copy, Debug)]
enum Encoding {
    Utf8,
    Utf16Le,
    Utf16Be,
}

impl Encoding {
    /// The encoding of a file that starts with these bytes.
    fn of(start: &[u8]) -> Self {
        match start {
            [0xff, 0xfe, ..] => Self::Utf16Le,
            [0xfe, 0xff, ..] => Self::Utf16Be,
            _ => Self::Utf8,
        }
    }

    /// The byte-order mark, if the text cannot be decoded without it.
    fn mark(self) -> &'static [u8] {
        match self {
            Self::Utf8 => b"",
            Self::Utf16Le => b"\xff\xfe",
            Self::Utf16Be => b"\xfe\xff",
        }
    }

    /// Appends the bytes up to the next `\n`. Returns whether the line is longer than the limit, so that a part of it
    /// is still to be read.
    fn read_line(self, reader: &mut dyn BufRead, line: &mut Vec<u8>) -> io::Result<bool> {
        let (end, unit_bytes): (&[u8], usize) = match self {
            Self::Utf8 => (b"\n", 1),
            Self::Utf16Le => (b"\n\0", 2),
            Self::Utf16Be => (b"\0\n", 2),
        };
        let last = end[end.len() - 1];
        // The limit allows for one more character, so that an overlong line is still too long once an incomplete character at its
        // end has been cut off.
        let limit = (MAX_LINE_BYTES + MAX_CHARACTER_BYTES) * unit_bytes;
        let mut reader = reader.take(limit as u64);
        loop {
            let read = reader.read_until(last, line)?;
            // In UTF-16, the two bytes of `\n` can also be the halves of two neighbouring characters, so they must be aligned.
            if line.len().is_multiple_of(unit_bytes) && line.ends_with(end) {
                return Ok(false);
            }
            if read == 0 || !line.ends_with(&[last]) {
                return Ok(reader.limit() == 0);
            }
        }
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
    let text = decode_text(bytes).with_context(|| name.clone())?;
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
