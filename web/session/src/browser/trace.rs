//! Reads the trace of a student's lab. The module of `web/documents/` does the work, and keeps the trace in its own memory.

use glassraft_traces::{Moment, Overview, Refusal, decode, is_trace};
use js_sys::Uint8Array;
use wasm_bindgen::JsCast as _;
use wasm_bindgen::prelude::{JsValue, wasm_bindgen};
use web_sys::Blob;

use super::documents::load;
use super::environment::next_task;
use super::file::read_part;

/// How much of a file tells whether it is a trace, also if it is compressed.
const START_BYTES: f64 = 4_096.0;

/// How much is read before the app draws again. A compressed piece takes many times as long as a plain one.
const PIECE_BYTES: f64 = 262_144.0;

#[wasm_bindgen]
extern "C" {
    type Module;

    #[derive(Debug, PartialEq)]
    type TraceFile;

    #[wasm_bindgen(catch, method)]
    fn begin_trace(this: &Module, bytes: f64, fragment: &str) -> Result<TraceFile, JsValue>;

    #[wasm_bindgen(catch, method)]
    fn feed(this: &TraceFile, piece: &Uint8Array) -> Result<(), JsValue>;

    #[wasm_bindgen(catch, method, js_name = finish)]
    fn finish_trace(this: &TraceFile) -> Result<(), JsValue>;

    #[wasm_bindgen(method)]
    fn step(this: &TraceFile, line: u32, by: i32) -> u32;

    #[wasm_bindgen(method)]
    fn overview(this: &TraceFile, line: u32, slices: u32) -> Vec<u8>;

    #[wasm_bindgen(method)]
    fn moment(this: &TraceFile, line: u32, columns: u32, indexes: u32) -> Vec<u8>;

    #[wasm_bindgen(catch, method)]
    fn free(this: &TraceFile) -> Result<(), JsValue>;
}

/// Why a trace is not shown.
#[derive(Clone, Debug, PartialEq)]
pub enum TraceError {
    /// The module could not be downloaded or started.
    NotLoaded,
    /// The browser cannot read the file, or has no memory for it.
    Unreadable,
    Refused(Refusal),
}

/// A [`glassraft_traces::Viewer`] in the other module.
#[derive(Debug, PartialEq)]
pub struct TraceViewer(TraceFile);

impl TraceViewer {
    /// Reads a file, with the names of fields that `fragment` has. `goes_on` is told which part of the file has been read.
    pub async fn read(
        file: &Blob,
        fragment: &str,
        goes_on: &dyn Fn(f64) -> bool,
    ) -> Result<Self, TraceError> {
        let module = Module::from(load().await.map_err(|_| TraceError::NotLoaded)?);
        let size = file.size();
        let viewer = Self(module.begin_trace(size, fragment).map_err(refused)?);
        let mut done = 0.0;
        while done < size {
            let piece = read_part(file, done, done + PIECE_BYTES).await;
            let wanted = piece.filter(|_| goes_on(done / size));
            let fed = viewer.0.feed(&wanted.ok_or(TraceError::Unreadable)?);
            fed.map_err(refused)?;
            done += PIECE_BYTES;
        }
        next_task().await;
        viewer.0.finish_trace().map_err(refused)?;
        Ok(viewer)
    }

    /// See [`glassraft_traces::Viewer::step`].
    pub fn step(&self, line: u32, by: i32) -> u32 {
        self.0.step(line, by)
    }

    /// See [`glassraft_traces::Viewer::overview`].
    pub fn overview(&self, line: u32, slices: u32) -> Option<Overview> {
        decode(&self.0.overview(line, slices))
    }

    /// See [`glassraft_traces::Viewer::moment`].
    pub fn moment(&self, line: u32, columns: u32, indexes: u32) -> Option<Moment> {
        decode(&self.0.moment(line, columns, indexes))
    }
}

impl Drop for TraceViewer {
    fn drop(&mut self) {
        // This fails only if the module has already run out of memory.
        let _ignored = self.0.free();
    }
}

fn refused(error: JsValue) -> TraceError {
    let bytes = error.dyn_into::<Uint8Array>().ok();
    let refusal = bytes.and_then(|encoded| decode(&encoded.to_vec()));
    refusal.map_or(TraceError::Unreadable, TraceError::Refused)
}

/// Whether a file begins like a trace. This needs no download.
pub async fn holds_trace(file: &Blob) -> bool {
    let start = read_part(file, 0.0, START_BYTES).await;
    start.is_some_and(|bytes| is_trace(&bytes.to_vec()))
}
