//! The files of a server.

use crate::data::Keyspace;
use crate::long_id::LongId;
use glassraft_base::NodeId;

use super::config::Config;

/// What a server keeps on its disk.
#[derive(Clone, Debug, Default)]
pub(crate) struct Saved {
    pub(crate) data: Keyspace,
    /// The history and the offset of the data.
    pub(crate) position: Option<(LongId, u64)>,
    pub(crate) writes: u64,
    pub(crate) config: Config,
    /// The primary in the configuration file.
    pub(crate) primary: Option<NodeId>,
    pub(crate) epoch: u64,
}
