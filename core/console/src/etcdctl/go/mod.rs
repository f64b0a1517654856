//! How Go parses and prints values. The texts of etcdctl depend on it.

pub(crate) mod argify;
pub(crate) mod humanize;
pub(crate) mod raw;
pub(crate) mod strconv;
pub(crate) mod time;
