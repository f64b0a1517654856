//! The trace of a student's lab that the user has opened. It is no run, so it is neither saved nor part of a link.

use std::rc::Rc;

use web_sys::Blob;

use crate::browser::{TraceError, TraceViewer};

/// A file that begins like a trace.
#[derive(Debug, PartialEq)]
pub(crate) struct TraceSource {
    pub(crate) file: Blob,
    /// Empty if the file is served.
    pub(crate) name: String,
    /// The fragment under which `glassraft` serves the file, with the names of fields that the user has given there.
    pub(crate) served_as: Option<String>,
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct OpenTrace {
    pub(crate) source: Rc<TraceSource>,
    pub(crate) state: TraceState,
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) enum TraceState {
    /// This part of the file has been read, from 0 to 1.
    Reading(f64),
    Failed(TraceError),
    /// It is shown at this line.
    Shown(Rc<TraceViewer>, u32),
}
