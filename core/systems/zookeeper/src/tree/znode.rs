//! A node of the tree, and what clients are told about it.

use std::fmt;
use std::rc::Rc;

use bytes::Bytes;
use imbl::OrdSet;

use crate::date::date;
use crate::ids::{SessionId, Zxid};

/// The path of a node. Copies share the text.
pub type Path = Rc<str>;

/// How long a node lives.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Lifetime {
    /// The node lives until a client deletes it.
    Persistent,
    /// The node lives as long as this session.
    Ephemeral(SessionId),
    /// The node lives until its last child is deleted. Then the leader deletes it, too.
    Container,
}

/// A node of the tree. Copies share its data and its children.
#[derive(Clone, Debug, PartialEq)]
pub struct Znode {
    /// The data; `None` if the node was created without.
    pub data: Option<Bytes>,
    /// How long the node lives.
    pub lifetime: Lifetime,
    /// The change that created the node (`cZxid`).
    pub created: Zxid,
    /// When the node was created, in ms since the run began.
    pub created_ms: u64,
    /// The last change of the data (`mZxid`).
    pub modified: Zxid,
    /// When the data last changed, in ms since the run began.
    pub modified_ms: u64,
    /// The last change that created or deleted a child (`pZxid`).
    pub children_modified: Zxid,
    /// How often the data has changed (`dataVersion`).
    pub version: u32,
    /// The number of children that were ever created. It numbers sequential nodes.
    pub children_created: u32,
    /// The names of the children.
    pub children: OrdSet<Path>,
}

impl Znode {
    pub(super) fn new(data: Option<Bytes>, lifetime: Lifetime, zxid: Zxid, time_ms: u64) -> Self {
        Self {
            data,
            lifetime,
            created: zxid,
            created_ms: time_ms,
            modified: zxid,
            modified_ms: time_ms,
            children_modified: zxid,
            version: 0,
            children_created: 0,
            children: OrdSet::new(),
        }
    }

    /// What clients are told about the node.
    #[must_use]
    pub fn stat(&self) -> Stat {
        let children = u32::try_from(self.children.len()).unwrap_or(u32::MAX);
        Stat {
            created: self.created,
            created_ms: self.created_ms,
            modified: self.modified,
            modified_ms: self.modified_ms,
            children_modified: self.children_modified,
            children_version: 2 * i64::from(self.children_created) - i64::from(children),
            version: self.version,
            owner: match self.lifetime {
                Lifetime::Ephemeral(session) => session,
                Lifetime::Persistent | Lifetime::Container => SessionId::default(),
            },
            data_length: self.data.as_ref().map_or(0, Bytes::len),
            children,
        }
    }
}

/// The numbers of a node, as `stat` prints them.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Stat {
    /// The change that created the node (`cZxid`).
    pub created: Zxid,
    /// When the node was created (`ctime`).
    pub created_ms: u64,
    /// The last change of the data (`mZxid`).
    pub modified: Zxid,
    /// When the data last changed (`mtime`).
    pub modified_ms: u64,
    /// The last change that created or deleted a child (`pZxid`).
    pub children_modified: Zxid,
    /// `cversion`: how many children clients have created or deleted. Children that were there from the
    /// beginning count as deleted, so it is negative at first.
    pub children_version: i64,
    /// How often the data has changed (`dataVersion`).
    pub version: u32,
    /// The session that owns an ephemeral node (`ephemeralOwner`).
    pub owner: SessionId,
    /// The length of the data in bytes (`dataLength`).
    pub data_length: usize,
    /// The number of children (`numChildren`).
    pub children: u32,
}

impl fmt::Display for Stat {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(f, "cZxid = {}", self.created)?;
        writeln!(f, "ctime = {}", date(self.created_ms))?;
        writeln!(f, "mZxid = {}", self.modified)?;
        writeln!(f, "mtime = {}", date(self.modified_ms))?;
        writeln!(f, "pZxid = {}", self.children_modified)?;
        writeln!(f, "cversion = {}", self.children_version)?;
        writeln!(f, "dataVersion = {}", self.version)?;
        writeln!(f, "aclVersion = 0")?;
        writeln!(f, "ephemeralOwner = {}", self.owner)?;
        writeln!(f, "dataLength = {}", self.data_length)?;
        write!(f, "numChildren = {}", self.children)
    }
}
