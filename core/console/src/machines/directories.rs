//! Data directories. One on each machine is the disk of its node, and the others wait in memos until etcd starts from them.
//!
//! A directory is known by the path of its folder `member`, because guides move that folder as often as the whole.

use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use bytes::Bytes;
use serde::{Deserialize, Serialize};

use glassraft_base::etcd_api::{MAX_SNAPSHOT_BYTES, MAX_TOKEN_BYTES, RestoreConfig, peer_url};
use glassraft_base::{Change, NodeId};
use glassraft_catalog::Catalog;
use glassraft_world::{Action, MAX_NODES};

use super::memo_key::{Fact, Key};
use super::path;
use super::state::Machines;

/// The data directory of kubeadm and of most packages.
pub(super) const USUAL: &str = "/var/lib/etcd";

/// The maximum size of a waiting directory's data in a link, in bytes. More becomes a file of the console.
const MAX_RECORDED_BYTES: usize = 64 * 1024;

/// A data directory that is not the disk of its node. Links contain it as JSON.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct Directory {
    /// The name of the member that the directory is for.
    pub(crate) name: String,
    /// The nodes of its cluster, sorted, each with its peer URLs.
    pub(crate) members: Vec<(NodeId, String)>,
    pub(crate) token: String,
    /// The name under which [`Machines::keep_data`] has kept its catalog.
    pub(crate) data: String,
    /// Whether the directory comes from a snapshot, and etcd has not run on it yet.
    pub(crate) is_restored: bool,
    /// Whether the directory belonged to one of several members. It cannot return to their cluster, because its log is not kept.
    pub(crate) lacks_log: bool,
}

impl Directory {
    pub(crate) fn nodes(&self) -> Vec<NodeId> {
        self.members.iter().map(|(node, _)| *node).collect()
    }
}

impl Machines<'_> {
    /// The data directory of a machine's service. It has two paths until `etcd --data-dir` has chosen one.
    pub(crate) fn data_dirs(&self, node: NodeId) -> Vec<String> {
        match self.fact(node, Fact::DataDir) {
            Some(chosen) => vec![chosen.to_owned()],
            None => vec![USUAL.to_owned(), path::absolute(&format!("{node}.etcd"))],
        }
    }

    /// The folder `member` in each path of the service's data directory.
    pub(super) fn service_paths(&self, node: NodeId) -> Vec<String> {
        self.data_dirs(node)
            .iter()
            .map(|it| path::member(it))
            .collect()
    }

    /// Records the directory that etcd starts from, which is the node's disk by now.
    pub(crate) fn choose_data_dir(&mut self, node: NodeId, data_dir: &str) {
        if !self.data_dirs(node).iter().any(|it| it == data_dir) {
            self.set(node, Fact::DataDir, Some(data_dir));
        }
        self.set(node, Fact::MovedDisk, None);
    }

    fn restarts(&self, node: NodeId) -> Option<String> {
        Some(self.run.member(node)?.restarts().to_string())
    }

    pub(crate) fn has_disk(&self, node: NodeId) -> bool {
        self.frame(node)
            .is_some_and(|frame| !frame.has_empty_disk())
            && self.fact(node, Fact::Erased) != self.restarts(node).as_deref()
    }

    /// The paths of a node's disk; none if it is empty.
    pub(crate) fn disk_paths(&self, node: NodeId) -> Vec<String> {
        match self.fact(node, Fact::MovedDisk) {
            _ if !self.has_disk(node) => Vec::new(),
            Some(moved) => vec![moved.to_owned()],
            None => self.service_paths(node),
        }
    }

    pub(crate) fn move_disk(&mut self, node: NodeId, member: &str) {
        let is_back = self.service_paths(node).iter().any(|it| it == member);
        self.set(node, Fact::MovedDisk, (!is_back).then_some(member));
    }

    /// Stops a node and empties its disk.
    pub(crate) fn erase(&mut self, node: NodeId) -> Result<(), String> {
        self.stop(node)?;
        self.set(node, Fact::MovedDisk, None);
        if self.is_removed(node) {
            self.set(node, Fact::Erased, self.restarts(node).as_deref());
        } else if self.has_disk(node) {
            self.act(Action::Wipe { node })?;
        }
        Ok(())
    }

    /// The last entry in a node's log that it knows to be committed. A real member stores this before anyone can type a command.
    pub(crate) fn commit_of(&self, node: NodeId) -> u64 {
        let committed = self
            .frame(node)
            .map_or(0, |frame| self.run.frame().known_commit(frame));
        let member = if self.has(Change::OwnMachine) {
            self.run.member(node)
        } else {
            None
        };
        member.map_or(committed, |own| own.own_commit().min(committed))
    }

    pub(super) fn catalog_of(&self, node: NodeId) -> Option<Catalog> {
        Some(self.run.member(node)?.stored_catalog(self.commit_of(node)))
    }

    pub(crate) fn copy_disk(&mut self, node: NodeId) -> Result<Directory, String> {
        let missing = || format!("there is no node {node}");
        let catalog = self.catalog_of(node).ok_or_else(missing)?;
        let data = self.keep_data(&catalog)?;
        let (founders, token) = self.run.member(node).ok_or_else(missing)?.initial_cluster();
        let voters = &self.frame(node).ok_or_else(missing)?.configuration.voters;
        let urls = self
            .fact(node, Fact::PeerUrls)
            .map_or(peer_url(node.raft_id()), str::to_owned);
        Ok(Directory {
            name: self.name_of(node),
            members: vec![(node, urls)],
            token: token.to_owned(),
            data,
            is_restored: false,
            // A restored node has no configuration before its first start.
            lacks_log: [node] != if voters.is_empty() { founders } else { voters },
        })
    }

    /// Stops a node and empties its disk, whose data stays at its path.
    pub(crate) fn set_disk_aside(&mut self, node: NodeId) -> Result<(), String> {
        self.stop(node)?;
        for member in self.disk_paths(node) {
            let copy = self.copy_disk(node)?;
            self.put_directory(node, &member, &copy);
        }
        self.erase(node)
    }

    pub(crate) fn directory(&self, node: NodeId, member: &str) -> Option<Directory> {
        serde_json::from_str(self.memo(&Key::Directory(node, member))?).ok()
    }

    pub(crate) fn put_directory(&mut self, node: NodeId, member: &str, directory: &Directory) {
        let json = serde_json::to_string(directory).expect("it has only texts and nodes");
        self.set_memo(&Key::Directory(node, member), Some(&json));
    }

    /// Keeps a catalog once, however many directories have it. Returns its name.
    pub(crate) fn keep_data(&mut self, catalog: &Catalog) -> Result<String, String> {
        let bytes = Bytes::from(catalog.encode());
        let mut name = format!(".data/{:08x}", catalog.hash());
        while self.data(&name).is_some_and(|other| other != bytes) {
            name.push('+');
        }
        if bytes.len() <= MAX_RECORDED_BYTES {
            self.memos
                .insert(name.clone(), BASE64_STANDARD.encode(bytes).into());
        } else {
            self.files.write_in_directory(&name, bytes)?;
        }
        Ok(name)
    }

    pub(super) fn data(&self, name: &str) -> Option<Bytes> {
        match self.memos.get(name) {
            Some(text) => BASE64_STANDARD.decode(&**text).ok().map(Bytes::from),
            None => self.files.read(name).cloned(),
        }
    }

    /// Creates the nodes up to this one, stopped and empty.
    pub(crate) fn create_through(&mut self, last: u8) -> Result<(), String> {
        NodeId::first(last)
            .skip(self.nodes().len())
            .try_for_each(|node| self.create(node))
    }

    /// Creates a node by starting it, because only a start can bring a machine into the world.
    fn create(&mut self, node: NodeId) -> Result<(), String> {
        self.act(Action::Join { node })?;
        self.act(Action::Crash { node })?;
        self.act(Action::Wipe { node })
    }

    /// Leaves a node stopped and empty, and creates the other members of the cluster that it is about to found.
    pub(crate) fn make_room(
        &mut self,
        node: NodeId,
        members: &[NodeId],
        token: &str,
    ) -> Result<(), String> {
        if token.len() > MAX_TOKEN_BYTES {
            return Err(format!(
                "a cluster token must be at most {MAX_TOKEN_BYTES} bytes"
            ));
        }
        self.set_disk_aside(node)?;
        if self.is_removed(node) {
            self.create(node)?;
        }
        self.create_through(members.iter().map(|it| it.number()).max().unwrap_or(0))
    }

    /// Makes the directory at a path the disk of its node, which is stopped afterwards.
    pub(crate) fn load(
        &mut self,
        node: NodeId,
        member: &str,
        directory: &Directory,
    ) -> Result<(), String> {
        let lost = "the data of this directory was too large for the link, so delete it and restore it again";
        let snapshot = self.data(&directory.data).ok_or(lost)?;
        self.restore(node, member, directory, snapshot)
    }

    /// Makes a directory the disk of a node. The data comes from `snapshot`, which [`Self::keep_data`] need not have stored.
    pub(crate) fn restore(
        &mut self,
        node: NodeId,
        member: &str,
        directory: &Directory,
        snapshot: Bytes,
    ) -> Result<(), String> {
        if snapshot.len() > MAX_SNAPSHOT_BYTES {
            return Err("a snapshot to restore from must be at most 1.75 MiB".to_owned());
        }
        let members = directory.nodes();
        let token = directory.token.clone();
        self.make_room(node, &members, &token)?;
        self.set_memo(&Key::Directory(node, member), None);
        self.choose_data_dir(node, path::split(member).0);
        // A member publishes the `--name` of its service. The name in a restore stands in for it only if it is not known.
        if self.has(Change::OwnMachine)
            && (directory.name == "default" || self.fact(node, Fact::Name).is_some())
        {
            self.give_name(&directory.name, node);
        } else {
            self.show_name(node, &directory.name);
        }
        for (other, urls) in &directory.members {
            self.show_peer_urls(*other, urls);
        }
        let config = Box::new(RestoreConfig {
            snapshot,
            members,
            token,
        });
        self.act(Action::Restore { node, config })
    }

    /// Loads the directories that lie where a stopped node starts from, so that `restart` and a click find them too.
    pub(crate) fn load_waiting(&mut self) -> Result<(), String> {
        for node in NodeId::first(MAX_NODES) {
            for member in self.service_paths(node) {
                let waiting = self.directory(node, &member).filter(|it| !it.lacks_log);
                if !self.is_running(node)
                    && let Some(directory) = waiting
                {
                    self.load(node, &member, &directory)?;
                }
            }
        }
        Ok(())
    }
}
