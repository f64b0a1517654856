//! The trace of a student's lab that the user has opened. It is no run, so it is neither saved nor part of a link.

use std::rc::Rc;

use web_sys::Blob;

use crate::browser::{TraceError, TraceViewer};

/// A file that begins like a trace.
#[derive(Debug, PartialEq)]
pub struct TraceSource {
    pub file: Blob,
    /// The name of the file; empty if the file is served.
    pub name: String,
    /// The fragment under which `glassraft` serves the file, with the names of fields that the user has given there.
    pub served_as: Option<String>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct OpenTrace {
    pub source: Rc<TraceSource>,
    pub state: TraceState,
}

#[derive(Clone, Debug, PartialEq)]
pub enum TraceState {
    /// This part of the file has been read, from 0 to 1.
    Reading(f64),
    Failed(TraceError),
    /// The trace is shown at this line.
    Shown(Rc<TraceViewer>, u32),
}
