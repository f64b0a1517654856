//! Everything that a path can name.
//!
//! All machines share the console's files, so a snapshot never has to be copied. The rest belongs to one machine, but a
//! data directory whose path no other machine uses can be reached from every prompt.

use std::collections::BTreeSet;

use bytes::Bytes;

use glassraft_base::NodeId;
use glassraft_world::MAX_NODES;

use super::backup;
use super::directories::USUAL;
use super::memo_key::{Fact, Key};
use super::path::{self, below};
use super::state::Machines;

/// The manifest of etcd's static pod. The kubelet runs etcd for as long as this file exists.
pub(crate) const MANIFEST: &str = "/etc/kubernetes/manifests/etcd.yaml";

/// The folders that every machine has.
const FOLDERS: [&str; 8] = [
    "/etc/kubernetes",
    "/home",
    "/mnt",
    "/opt",
    "/root",
    "/srv",
    "/tmp",
    "/var/lib",
];

/// What the folder `member` of a data directory holds.
const DATABASE: &str = "/snap/db";
const LOG: &str = "/wal";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Kind {
    File,
    /// A folder that exists even while it is empty.
    Folder,
    Manifest,
    /// The folder `member` that is the node's disk.
    Disk,
    /// The folder `member` of another data directory.
    Directory,
}

/// Something that can be moved or deleted as a whole.
#[derive(Clone, Debug)]
pub(crate) struct Item {
    pub(crate) path: String,
    pub(crate) kind: Kind,
    pub(crate) node: NodeId,
}

impl Item {
    pub(crate) fn is_data(&self) -> bool {
        matches!(self.kind, Kind::Disk | Kind::Directory)
    }
}

impl Machines<'_> {
    /// The data directories of one machine.
    pub(crate) fn data_items(&self, node: NodeId) -> Vec<Item> {
        let disks = self
            .disk_paths(node)
            .into_iter()
            .map(|path| (path, Kind::Disk));
        let others = self.all_memos().filter_map(|(key, _)| match key {
            Key::Directory(owner, path) if owner == node => {
                Some((path.to_owned(), Kind::Directory))
            }
            _ => None,
        });
        disks
            .chain(others)
            .map(|(path, kind)| Item { path, kind, node })
            .collect()
    }

    /// The machine that is meant by the path of a folder `member`.
    pub(crate) fn owner(&self, member: &str) -> NodeId {
        let uses = |node: &NodeId| {
            self.service_paths(*node).iter().any(|it| it == member)
                || self.fact(*node, Fact::MovedDisk) == Some(member)
                || self.memo(&Key::Directory(*node, member)).is_some()
        };
        match NodeId::first(MAX_NODES).filter(uses).collect::<Vec<_>>()[..] {
            [only] if below(member, USUAL) != Some("/member") => only,
            _ => self.here,
        }
    }

    /// What this machine has at a path or below it.
    pub(crate) fn own_items(&self, folder: &str) -> Vec<Item> {
        let node = self.here;
        let files = self
            .files
            .iter()
            .map(|(name, _)| (path::absolute(name), Kind::File));
        let folders = self.all_memos().filter_map(|(key, _)| match key {
            Key::Folder(owner, path) if owner == node => Some((path.to_owned(), Kind::Folder)),
            _ => None,
        });
        let manifest = (
            self.fact(node, Fact::Manifest)
                .unwrap_or(MANIFEST)
                .to_owned(),
            Kind::Manifest,
        );
        let plain = files
            .chain(folders)
            .chain([manifest])
            .map(|(path, kind)| Item { path, kind, node });
        plain
            .chain(self.data_items(node))
            .filter(|item| below(&item.path, folder).is_some())
            .collect()
    }

    /// The items at a path or below it, including the data directories of other machines that the path can reach.
    pub(crate) fn items(&self, folder: &str) -> Vec<Item> {
        let others = NodeId::first(MAX_NODES).filter(|node| *node != self.here);
        let reached = others
            .flat_map(|node| self.data_items(node))
            .filter(|item| {
                below(&item.path, folder).is_some() && self.owner(&item.path) == item.node
            });
        self.own_items(folder).into_iter().chain(reached).collect()
    }

    /// The names in a folder; `None` if nothing is at that path.
    pub(crate) fn children(&self, folder: &str) -> Option<BTreeSet<String>> {
        let mut paths = Vec::from(FOLDERS.map(str::to_owned));
        for item in self.items("") {
            if item.is_data() {
                paths.extend([DATABASE, LOG].map(|part| format!("{}{part}", item.path)));
            }
            paths.push(item.path);
        }
        let rests: Vec<&str> = paths.iter().filter_map(|it| below(it, folder)).collect();
        let names = rests.iter().filter_map(|rest| rest.split('/').nth(1));
        (!rests.is_empty()).then(|| {
            names
                .filter(|name| !name.starts_with('.'))
                .map(str::to_owned)
                .collect()
        })
    }

    pub(crate) fn is_file(&self, path: &str) -> bool {
        self.fact(self.here, Fact::Manifest).unwrap_or(MANIFEST) == path
            || self.read(path).is_some()
    }

    /// Whether this machine has a folder at a path.
    pub(crate) fn is_folder(&self, path: &str) -> bool {
        FOLDERS.iter().any(|it| below(it, path).is_some())
            || !self.own_items(path).is_empty() && !self.is_file(path)
    }

    pub(crate) fn make_folder(&mut self, node: NodeId, path: &str) {
        if !FOLDERS.iter().any(|it| below(it, path).is_some()) {
            self.set_memo(&Key::Folder(node, path), Some(""));
        }
    }

    /// Deletes an item, unless it is a disk or a manifest.
    pub(crate) fn forget(&mut self, item: &Item) {
        match item.kind {
            Kind::File => self.files.remove(path::short(&item.path)),
            Kind::Folder => self.set_memo(&Key::Folder(item.node, &item.path), None),
            Kind::Directory => self.set_memo(&Key::Directory(item.node, &item.path), None),
            Kind::Disk | Kind::Manifest => {}
        }
    }

    /// The content of a file, which may be the database of a data directory.
    pub(crate) fn read(&self, typed: &str) -> Option<Bytes> {
        let file = path::absolute(typed);
        if let Some(bytes) = self.files.read(path::short(&file)) {
            return Some(bytes.clone());
        }
        let member = file.strip_suffix(DATABASE)?;
        let item = self
            .items(member)
            .into_iter()
            .find(|it| it.is_data() && it.path == member)?;
        let catalog = match self.directory(item.node, member) {
            Some(directory) => self.data(&directory.data)?,
            None => self.catalog_of(item.node)?.encode().into(),
        };
        Some(backup::database(&catalog))
    }

    /// Whether a path lies inside the folder `member` of a data directory, which can only change as a whole.
    pub(crate) fn is_inside_data(&self, path: &str) -> bool {
        self.items("")
            .iter()
            .any(|it| it.is_data() && below(path, &it.path).is_some_and(|rest| !rest.is_empty()))
    }

    /// Writes a file. Its folder need not exist, because guides assume that folders such as `/opt` do.
    pub(crate) fn write(&mut self, typed: &str, bytes: Bytes) -> Result<(), &'static str> {
        let file = path::absolute(typed);
        if typed.ends_with('/') || self.is_folder(&file) {
            return Err("is a directory");
        }
        if file.ends_with(DATABASE) && self.is_inside_data(&file) {
            return Err("only `etcdutl snapshot restore' can replace a member's database");
        }
        self.files.write_in_directory(path::short(&file), bytes)
    }
}
