//! The machines of the members: their processes, clocks and disks.
//!
//! The program on a node is a state machine. The world calls it as a [`Node`]: for a tick of the
//! clock, a message, a finished sync. [`NodeHost`] is the other direction, by which the program
//! sends messages and writes to its disk.
//!
//! Scheduled events name the incarnation of their node. A crash cancels them by starting the
//! next incarnation, so nothing has to be removed from the queue.

mod deadlines;
mod disk;
mod host;
mod lifecycle;
mod state;
mod timers;

pub use deadlines::{Deadlines, LazyContents, ListsDeadlines};
pub(crate) use disk::Disk;
pub use host::{Node, NodeHost};
pub use state::{NodeClock, ShownContents, report_start};
