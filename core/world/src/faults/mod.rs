//! Faults that the user injects.
//!
//! - *Processes* crash ([`crate::Action::Crash`]) or pause: a paused process keeps its
//!   connections and its memory, and its input waits in a [`Backlog`].
//! - *Disks* are slow, full or lie about their syncs.
//! - *Clocks* run at another rate or jump ahead.
//! - *Links* lose, duplicate, delay and reorder messages, or are cut, one by one or by a
//!   partition.
//! - Single *messages* in flight are dropped, duplicated, delayed, held or delivered early.
//!
//! A fault changes the state of a node, link or message; [`crate::nodes`] and
//! [`crate::network`] simulate the effects.

mod backlog;
mod clocks;
mod disks;
mod links;
mod messages;
pub(crate) mod model;
mod pause;

pub(crate) use backlog::Backlog;
pub(super) use backlog::BacklogItem;
