//! The names that most programs need: `use glassraft_core::prelude::*;`.
//!
//! A [`Setup`] and a seed start a [`Run`]. A program drives it with an [`Action`] at a time, or with typed commands
//! through a [`BlockingConsole`]. The run's [`Frame`] shows the state of the cluster, and each [`Event`] says what has
//! happened. A [`RunObserver`] gives a [`Verdict`] on each [`Promise`], and [`link`] turns the run's [`Recording`] into
//! an address that shows it in the app.

pub use crate::base::{Micros, NodeId, Role};
pub use crate::check::{Promise, RunObserver, Verdict};
pub use crate::console::BlockingConsole;
pub use crate::etcd_api::{Request, Response};
pub use crate::share::{Start, link};
pub use crate::trace::{Frame, NodeFrame, Recording, Run};
pub use crate::world::{Action, Event, EventId, EventKind, NodeEvent, Setup, SystemKind};
