//! What a memo is about. Links contain the keys as text, so that form never changes.

use std::fmt;

use glassraft_base::NodeId;

use super::address::Address;

/// What can be known about one machine.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Fact {
    Name,
    PeerUrls,
    ClientUrls,
    /// The `--data-dir` with which its service starts.
    DataDir,
    /// Where the node's disk is, if its folder `member` was moved out of the data directory.
    MovedDisk,
    /// The number of restarts of a removed node whose data was deleted.
    Erased,
    /// Where the manifest of its static pod is, if it was moved.
    Manifest,
}

const FACTS: [(Fact, &str); 7] = [
    (Fact::Name, "name"),
    (Fact::PeerUrls, "peer-urls"),
    (Fact::ClientUrls, "client-urls"),
    (Fact::DataDir, "data-dir"),
    (Fact::MovedDisk, "moved-disk"),
    (Fact::Erased, "erased"),
    (Fact::Manifest, "manifest"),
];

#[derive(Clone, Debug, PartialEq)]
pub(super) enum Key<'a> {
    Fact(NodeId, Fact),
    /// A waiting data directory, by the path of its folder `member`. The memo has it as JSON.
    Directory(NodeId, &'a str),
    /// A folder that exists even while it is empty.
    Folder(NodeId, &'a str),
    /// An address. The memo has the node that it stands for.
    Address(Address),
    /// The name of a member or a container. The memo has the node that it stands for.
    Name(&'a str),
}

impl<'a> Key<'a> {
    /// Parses the key of a memo; `None` for the memos that hold the data of directories, which have names of their own.
    pub(super) fn parse(text: &'a str) -> Option<Self> {
        let (first, rest) = text.split_once(' ')?;
        Some(match (first, rest.split_once(' ')) {
            ("address", _) => Self::Address(Address::from_link(rest)?),
            ("name", _) => Self::Name(rest),
            (node, Some(("directory", path))) => Self::Directory(NodeId::parse(node)?, path),
            (node, Some(("folder", path))) => Self::Folder(NodeId::parse(node)?, path),
            (node, _) => {
                let (fact, _) = FACTS.into_iter().find(|(_, name)| *name == rest)?;
                Self::Fact(NodeId::parse(node)?, fact)
            }
        })
    }
}

impl fmt::Display for Key<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Fact(node, fact) => {
                let (_, name) = FACTS
                    .iter()
                    .find(|(each, _)| each == fact)
                    .ok_or(fmt::Error)?;
                write!(f, "{node} {name}")
            }
            Self::Directory(node, path) => write!(f, "{node} directory {path}"),
            Self::Folder(node, path) => write!(f, "{node} folder {path}"),
            Self::Address(address) => write!(f, "address {address}"),
            Self::Name(name) => write!(f, "name {name}"),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_keys_of_released_links_are_read_and_written_unchanged() {
        let n2 = NodeId::new(2).unwrap();
        let peer = |url| Key::Address(Address::of_peer(url).unwrap());
        for (text, key) in [
            ("n2 name", Key::Fact(n2, Fact::Name)),
            ("n2 moved-disk", Key::Fact(n2, Fact::MovedDisk)),
            (
                "n2 directory /a b/member",
                Key::Directory(n2, "/a b/member"),
            ),
            ("n2 folder /backup", Key::Folder(n2, "/backup")),
            ("name directory one", Key::Name("directory one")),
            ("address etcd1:22379", peer("http://etcd1:22380")),
            (
                "address fe80:0:0:0:0:0:0:1:peer7001",
                peer("http://[fe80::1]:7001"),
            ),
        ] {
            assert_eq!(key.to_string(), text);
            assert_eq!(Key::parse(text), Some(key));
        }
    }
}
