//! The interface for the trace of a lab (`web/session/src/browser/trace.rs`). An error is an encoded [`Refusal`].

use std::io::Write as _;
use std::mem::take;

use flate2::write::MultiGzDecoder;
use glassraft_traces::{Opening, Refusal, Viewer, encode, is_gzip};
use wasm_bindgen::prelude::wasm_bindgen;

/// An [`Opening`] for JavaScript, which becomes a [`Viewer`].
#[wasm_bindgen]
pub struct TraceFile {
    opening: Option<Opening>,
    has_begun: bool,
    unpacker: Option<MultiGzDecoder<Vec<u8>>>,
    viewer: Option<Viewer>,
}

/// See [`Opening::new`].
#[wasm_bindgen]
pub fn begin_trace(bytes: f64, fragment: &str) -> Result<TraceFile, Vec<u8>> {
    Ok(TraceFile {
        opening: Some(Opening::new(bytes, fragment).map_err(|refusal| encode(&refusal))?),
        has_begun: false,
        unpacker: None,
        viewer: None,
    })
}

#[wasm_bindgen]
impl TraceFile {
    /// Reads the next piece of the file, which may be compressed.
    pub fn feed(&mut self, piece: &[u8]) -> Result<(), Vec<u8>> {
        if !self.has_begun && is_gzip(piece) {
            self.unpacker = Some(MultiGzDecoder::new(Vec::new()));
        }
        self.has_begun = true;
        let fed = match (&mut self.opening, &mut self.unpacker) {
            (Some(opening), Some(unpacker)) => unpack(piece, unpacker, opening),
            (Some(opening), None) => opening.feed(piece),
            (None, _) => Ok(()),
        };
        fed.map_err(|refusal| encode(&refusal))
    }

    /// Judges what has been read. A compressed file that is cut off counts up to there, as a plain one does.
    pub fn finish(&mut self) -> Result<(), Vec<u8>> {
        let judged = self.opening.take().map(Opening::finish).transpose();
        self.viewer = judged.map_err(|refusal| encode(&refusal))?;
        Ok(())
    }

    /// See [`Viewer::step`].
    pub fn step(&self, line: u32, by: i32) -> u32 {
        self.viewer.as_ref().map_or(line, |it| it.step(line, by))
    }

    /// See [`Viewer::overview`].
    pub fn overview(&self, line: u32, slices: usize) -> Vec<u8> {
        let shown = self.viewer.as_ref();
        shown.map_or_else(Vec::new, |it| encode(&it.overview(line, slices)))
    }

    /// See [`Viewer::moment`].
    pub fn moment(&self, line: u32, columns: usize, indexes: usize) -> Vec<u8> {
        let shown = self.viewer.as_ref();
        shown.map_or_else(Vec::new, |it| encode(&it.moment(line, columns, indexes)))
    }
}

/// Unpacks a piece of a compressed file. Each write unpacks only a few kB, so a file that is too large is refused before it fills the
/// memory.
fn unpack(
    mut piece: &[u8],
    unpacker: &mut MultiGzDecoder<Vec<u8>>,
    opening: &mut Opening,
) -> Result<(), Refusal> {
    let damaged = |error| Refusal {
        reason: format!("the compressed file is damaged: {error}"),
        needs_field: false,
    };
    while !piece.is_empty() {
        let used = unpacker.write(piece).map_err(damaged)?;
        unpacker.flush().map_err(damaged)?;
        opening.feed(&take(unpacker.get_mut()))?;
        piece = if used > 0 {
            piece.get(used..).unwrap_or_default()
        } else {
            &[]
        };
    }
    Ok(())
}
