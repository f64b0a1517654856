//! A backup of a real etcd, for `glassraft open`: [`search`] finds it, and [`report`] prints what it contains.

mod report;
mod search;

pub(crate) use report::describe;
pub(crate) use search::{Content, content_of};
