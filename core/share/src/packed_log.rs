//! The lines of a long run in little memory.

use std::sync::Arc;

use miniz_oxide::deflate::compress_to_vec;
use miniz_oxide::inflate::decompress_to_vec;

use super::limits::{LimitError, MAX_ACTIONS};
use super::link::{self, LinkError};
use super::run_log;
use super::scenario::{Scenario, write_with_actions};

/// How many bytes of lines are compressed at once, which takes a millisecond or two.
const BLOCK_BYTES: usize = 64 * 1024;

/// The compression level. It is fast and nearly as good as the best, because most of what remains are the values of keys.
const LEVEL: u8 = 3;

const VALID: &str = "the log has valid lines";

/// Lines that were compressed together.
#[derive(Clone, Debug)]
struct Block {
    /// The offset after the block's last line.
    end: u64,
    deflated: Arc<[u8]>,
}

/// A [run log](super::run_log) in memory. Only the newest lines are there as text.
#[derive(Clone, Debug, Default)]
pub struct PackedLog {
    /// The compressed blocks, oldest first.
    blocks: Vec<Block>,
    /// The lines after the last block.
    newest: String,
}

/// Some lines of a [`PackedLog`]. [`Self::text`] unpacks them later, so that a lock on the log need not be held meanwhile.
#[derive(Clone, Debug)]
pub enum Piece {
    /// A part of the newest lines.
    Text(String),
    /// Compressed lines, and how many bytes of them come before the piece.
    Deflated(Arc<[u8]>, usize),
}

impl Piece {
    /// The lines.
    #[must_use]
    pub fn text(self) -> String {
        match self {
            Self::Text(text) => text,
            Self::Deflated(deflated, skipped) => inflate(&deflated).split_off(skipped),
        }
    }
}

fn inflate(deflated: &[u8]) -> String {
    let bytes = decompress_to_vec(deflated).expect("the log has compressed it");
    String::from_utf8(bytes).expect("it was a text")
}

impl PackedLog {
    /// Adds complete lines.
    pub fn push(&mut self, lines: &str) {
        for line in lines.split_inclusive('\n') {
            self.newest.push_str(line);
            if self.newest.len() >= BLOCK_BYTES {
                self.blocks.push(Block {
                    end: self.len(),
                    deflated: compress_to_vec(self.newest.as_bytes(), LEVEL).into(),
                });
                self.newest.clear();
            }
        }
    }

    /// The offset after the last line, in bytes.
    #[must_use]
    pub fn len(&self) -> u64 {
        self.packed_len() + self.newest.len() as u64
    }

    /// Whether there is no line.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    fn packed_len(&self) -> u64 {
        self.blocks.last().map_or(0, |block| block.end)
    }

    /// The next lines from an offset on; `None` at the end of the log. The offset is 0, or that after a
    /// piece.
    #[must_use]
    pub fn piece_from(&self, offset: u64) -> Option<Piece> {
        let place = self.blocks.partition_point(|block| block.end <= offset);
        let start = place.checked_sub(1).map_or(0, |last| self.blocks[last].end);
        let skipped = usize::try_from(offset - start).unwrap_or(usize::MAX);
        match self.blocks.get(place) {
            Some(block) => Some(Piece::Deflated(Arc::clone(&block.deflated), skipped)),
            None => {
                let newest = self.newest.get(skipped..)?;
                (!newest.is_empty()).then(|| Piece::Text(newest.to_owned()))
            }
        }
    }

    /// All lines, from the first on.
    pub fn lines(&self) -> impl Iterator<Item = String> {
        let blocks = self.blocks.iter().map(|block| inflate(&block.deflated));
        let texts = blocks.chain([self.newest.clone()]);
        texts.flat_map(|text| text.lines().map(str::to_owned).collect::<Vec<_>>())
    }

    /// The run as a [`link`].
    ///
    /// # Errors
    /// The run is beyond the limits of links.
    ///
    /// # Panics
    /// A line is invalid.
    pub fn to_link(&self) -> Result<String, LinkError> {
        let actions = self.lines().skip(1).filter(|line| !run_log::is_mark(line));
        let found = actions.count();
        // The decoded actions would take several times the memory of the log.
        if found > MAX_ACTIONS {
            let found = found as u64;
            return Err(LimitError::Actions { found }.into());
        }
        link::encode(&run_log::read_lines(self.lines()).expect(VALID))
    }

    /// The run as a scenario file.
    ///
    /// # Panics
    /// The first line is invalid.
    #[must_use]
    pub fn to_scenario(&self, title: &str) -> String {
        let mut lines = self.lines();
        let scenario = Scenario {
            title: Some(title.to_owned()),
            description: None,
            recording: run_log::read_lines(lines.next()).expect(VALID),
        };
        let mut text = String::new();
        let actions = lines.filter(|line| !run_log::is_mark(line));
        let _ = write_with_actions(&mut text, &scenario, actions);
        text
    }
}

#[cfg(test)]
mod tests {
    use super::{BLOCK_BYTES, PackedLog};

    /// The app reads the log while it grows, and gets each line once.
    #[test]
    fn a_reader_gets_every_line_once() {
        let mut log = PackedLog::default();
        let mut all = String::new();
        let mut read = String::new();
        for number in 0..BLOCK_BYTES / 4 {
            let line = format!("line {number}\n");
            log.push(&line);
            all += &line;
            if number % 1_000 == 0 {
                while let Some(piece) = log.piece_from(read.len() as u64) {
                    read += &piece.text();
                }
                assert!(read == all, "after line {number}");
            }
        }
        assert!(log.blocks.len() > 1);
        assert_eq!(log.len(), all.len() as u64);
        assert!(log.lines().eq(all.lines()));
    }
}
