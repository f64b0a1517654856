//! Prepares the disk with which a member starts (`etcdserver/bootstrap.go`).
//!
//! As in etcd, the flags about the initial cluster count only if the data directory is empty. Every refusal comes before
//! the first action.

use glassraft_base::NodeId;
use glassraft_base::etcd_api::{CLUSTER_TOKEN, member_id_with_token, parse_urls};
use glassraft_etcd::member::Member;
use glassraft_world::{Action, NewCluster};

use super::flags::Flags;
use crate::machines::{Directory, Fact, Kind, Machines, path};
use crate::notation;

/// What is left to do once the disk is prepared.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Next {
    Restart,
    Join,
}

pub(super) struct Launch<'a, 'b> {
    pub(super) machines: &'a mut Machines<'b>,
    pub(super) node: NodeId,
    pub(super) flags: &'a Flags,
    pub(super) data_dir: &'a str,
}

impl Launch<'_, '_> {
    /// Prepares the node's disk for its start. A running node is left alone if its disk stays the same.
    pub(super) fn prepare(mut self) -> Result<Next, String> {
        let node = self.node;
        let member = path::member(self.data_dir);
        let may_join =
            self.flags.is_existing() || self.flags.cluster.is_empty() && !self.flags.is_forced();
        if let Some(directory) = self.machines.directory(node, &member) {
            self.load(&member, directory)?;
        } else if self.machines.disk_paths(node).contains(&member) {
            self.keep_disk()?;
        } else if may_join && let Some(contact) = self.machines.awaiting(node) {
            self.join(contact)?;
            return Ok(Next::Join);
        } else if self.describes_present_member()? {
            let shown = path::short(self.data_dir);
            self.machines.say(format!(
                "{shown} stands for the data directory that {node} already has."
            ));
            self.keep_disk()?;
        } else if self.flags.is_existing() {
            return Err(self.why_not_awaited());
        } else {
            self.found()?;
        }
        Ok(Next::Restart)
    }

    fn load(&mut self, member: &str, mut directory: Directory) -> Result<(), String> {
        if self.flags.is_forced() {
            directory.members.retain(|(node, _)| *node == self.node);
        } else if directory.lacks_log {
            return Err(format!(
                "the simulation has kept only the keys of {} and not its log, so it cannot return to its cluster; add --force-new-cluster to start from these keys",
                path::short(self.data_dir)
            ));
        }
        let members = directory.nodes();
        self.refuse_twin((&members, &directory.token))?;
        self.machines.load(self.node, member, &directory)?;
        self.announce("the data of", &members);
        Ok(())
    }

    /// Refuses to begin a cluster with the members and the token of one that still runs.
    fn refuse_twin(&self, cluster: (&[NodeId], &str)) -> Result<(), String> {
        let is_twin = |peer: &Member| {
            peer.initial_cluster() == cluster
                && peer
                    .member_on(self.node)
                    .is_some_and(|known| !known.name.is_empty())
        };
        if let Some((twin, _)) = self
            .machines
            .peers_of(self.node)
            .find(|(_, peer)| is_twin(peer))
        {
            return Err(format!(
                "{twin} still runs a cluster with the same ID, so the two would mix; stop it first with `kill all'"
            ));
        }
        Ok(())
    }

    fn keep_disk(&mut self) -> Result<(), String> {
        // A restored node has no configuration before its first start.
        if let Some(own) = self.machines.run.member(self.node)
            && self
                .machines
                .frame(self.node)
                .is_some_and(|it| it.configuration.voters.is_empty())
            && !self.machines.is_running(self.node)
            && !self.flags.is_forced()
        {
            self.refuse_twin(own.initial_cluster())?;
        }
        let machines = &mut *self.machines;
        let node = self.node;
        let is_refused = machines.run.member(node).is_some_and(|own| {
            machines
                .peers_of(node)
                .any(|(_, peer)| peer.has_removed(own))
        });
        if machines.is_removed(node) || is_refused && !self.flags.is_forced() {
            return Err(format!(
                "the member has been permanently removed from the cluster\n{node} still has the old member's data. Delete it with `{}' before it joins as a new member.",
                self.deletion()
            ));
        }
        machines.choose_data_dir(node, self.data_dir);
        if let Some(urls) = self.flags.peer_urls()
            && machines.fact(node, Fact::PeerUrls).is_none()
        {
            machines.show_peer_urls(node, urls);
        }
        if self.flags.is_forced() {
            machines.stop(node)?;
            machines.act(Action::NewCluster {
                node,
                cluster: NewCluster::Forced {
                    commit: machines.commit_of(node),
                },
            })?;
            self.announce("the data of", &[node]);
        }
        Ok(())
    }

    /// The line that deletes the node's data.
    fn deletion(&self) -> String {
        let disk = self
            .machines
            .disk_paths(self.node)
            .pop()
            .unwrap_or_default();
        format!(
            "{}$ rm -rf {}",
            self.node,
            path::short(path::split(&disk).0)
        )
    }

    /// Whether the flags describe a member that already exists. A run's cluster exists before any line has started it, so the first line
    /// that fits one of its members only tells where that member's data is.
    fn describes_present_member(&mut self) -> Result<bool, String> {
        let machines = &mut *self.machines;
        let node = self.node;
        let flags = self.flags;
        let is_untouched = machines.has_disk(node)
            && [Fact::DataDir, Fact::MovedDisk]
                .iter()
                .all(|fact| machines.fact(node, *fact).is_none())
            && machines
                .data_items(node)
                .iter()
                .all(|item| item.kind == Kind::Disk);
        if !is_untouched || flags.is_forced() || flags.is_existing() {
            return Ok(is_untouched);
        }
        if flags.cluster.is_empty() {
            return Ok(flags.get("name").is_some());
        }
        let mut listed = machines.founders(&flags.cluster)?;
        listed.sort();
        Ok(machines
            .run
            .member(node)
            .is_some_and(|member| member.initial_cluster().0 == listed))
    }

    /// Compares `--initial-cluster` with the members that a running node knows (`ValidateClusterAndAssignIDs`).
    fn check_members(&mut self, contact: NodeId) -> Result<(), String> {
        let machines = &mut *self.machines;
        let listed = &self.flags.cluster;
        let members: Vec<NodeId> = machines
            .members_at(contact)
            .iter()
            .map(|(node, _)| *node)
            .collect();
        let advice = "Use the ETCD_INITIAL_CLUSTER that `etcdctl member add' prints.";
        if listed.is_empty() {
            return Ok(());
        }
        if listed.len() != members.len() {
            return Err(format!(
                "error validating peerURLs: member count is unequal\n--initial-cluster has {}, whereas the cluster has {}. {advice}",
                listed.len(),
                members.len()
            ));
        }
        let own = self.flags.own_place()?;
        let added = machines.fact(self.node, Fact::PeerUrls);
        let is_as_added = added.is_none_or(|urls| is_same(urls, &listed[own].urls));
        let why = match machines.place(listed, &members) {
            Ok(nodes) if is_as_added && nodes[own] == self.node => return Ok(()),
            Ok(_) => format!("no member was added at {}", listed[own].urls),
            Err(why) => why,
        };
        Err(format!(
            "error validating peerURLs: unmatched member while checking PeerURLs ({why})\n{advice}"
        ))
    }

    fn join(&mut self, contact: NodeId) -> Result<(), String> {
        self.check_members(contact)?;
        self.machines.set_disk_aside(self.node)?;
        self.machines.choose_data_dir(self.node, self.data_dir);
        self.machines.create_through(self.node.number() - 1)
    }

    fn why_not_awaited(&mut self) -> String {
        let node = self.node;
        let running = self
            .machines
            .nodes()
            .into_iter()
            .find(|other| *other != node && self.machines.is_running(*other));
        let Some(contact) = running else {
            return "cannot fetch cluster info from peer urls, because no other member is running"
                .to_owned();
        };
        if self
            .machines
            .members_at(contact)
            .iter()
            .any(|(other, _)| *other == node)
        {
            return self.lost_data();
        }
        let unknown = || format!("{node} is not a member; add it with `etcdctl member add' first");
        self.check_members(contact).err().unwrap_or_else(unknown)
    }

    fn lost_data(&self) -> String {
        format!(
            "{} has no data in {}, although its cluster has seen it run. Remove it with `etcdctl member remove' and add it again.",
            self.node,
            path::short(self.data_dir)
        )
    }

    /// The members and the token of the cluster that an empty directory begins.
    fn initial_cluster(&mut self) -> Result<(Vec<NodeId>, String), String> {
        let machines = &mut *self.machines;
        let node = self.node;
        let flags = self.flags;
        let token = flags
            .get("initial-cluster-token")
            .unwrap_or(CLUSTER_TOKEN)
            .to_owned();
        if flags.cluster.is_empty() {
            let is_as_before = machines
                .data_dirs(node)
                .iter()
                .any(|it| it == self.data_dir)
                && !flags.is_forced();
            return Ok(
                match machines
                    .run
                    .member(node)
                    .filter(|_| is_as_before)
                    .map(Member::initial_cluster)
                {
                    Some((members, former)) if members.contains(&node) => {
                        (members.to_vec(), former.to_owned())
                    }
                    Some(_) => return Err(self.why_not_awaited()),
                    None => (vec![node], token),
                },
            );
        }
        let own = flags.own_place()?;
        let mut members = machines.founders(&flags.cluster)?;
        let listed = &flags.cluster[own].urls;
        let advertised = flags.peer_urls().unwrap_or_default();
        if members[own] != node || !is_same(listed, advertised) {
            return Err(format!(
                "--initial-cluster has {listed} but missing from --initial-advertise-peer-urls={advertised}"
            ));
        }
        for (other, member) in members.iter().zip(&flags.cluster) {
            machines.show_peer_urls(*other, &member.urls);
        }
        members.sort();
        Ok((members, token))
    }

    fn found(&mut self) -> Result<(), String> {
        let node = self.node;
        let (members, token) = self.initial_cluster()?;
        let is_as_before = self
            .machines
            .data_dirs(node)
            .iter()
            .any(|it| it == self.data_dir);
        for (_, peer) in self
            .machines
            .peers_of(node)
            .filter(|(other, _)| members.contains(other))
        {
            let (founders, its_token) = peer.initial_cluster();
            // The run's first cluster has the default token, whichever one the lines about it have named.
            let is_same_cluster = founders == members
                && (its_token == token || is_as_before && its_token == CLUSTER_TOKEN);
            match peer.member_on(node) {
                Some(known) if is_same_cluster && !known.name.is_empty() => {
                    return Err(format!(
                        "member {:x} has already been bootstrapped\n{}",
                        known.id,
                        self.lost_data()
                    ));
                }
                Some(known)
                    if known.name.is_empty()
                        && known.id != member_id_with_token(node.raft_id(), its_token) =>
                {
                    return Err(format!(
                        "{node} was added to a running cluster, so it needs --initial-cluster-state existing"
                    ));
                }
                None if is_same_cluster && peer.status().is_some() => {
                    return Err("the member has been permanently removed from the cluster\nAdd it again with `etcdctl member add'.".to_owned());
                }
                _ => {}
            }
        }
        self.machines.make_room(node, &members, &token)?;
        self.machines.choose_data_dir(node, self.data_dir);
        self.machines.act(Action::NewCluster {
            node,
            cluster: NewCluster::Empty {
                members: members.clone(),
                token,
            },
        })?;
        self.announce("no keys, because there was no data in", &members);
        Ok(())
    }

    fn announce(&mut self, with: &str, members: &[NodeId]) {
        let node = self.node;
        let shown = path::short(self.data_dir);
        let cluster = if members == [node] {
            "its own".to_owned()
        } else {
            notation::nodes(members)
        };
        self.machines.say(format!(
            "{node} begins a new cluster of {cluster} with {with} {shown}."
        ));
    }
}

/// Whether two lists have the same URLs.
fn is_same(one: &str, other: &str) -> bool {
    let sorted = |list: &str| parse_urls(list.replace("localhost", "127.0.0.1").split(','));
    sorted(one) == sorted(other)
}
