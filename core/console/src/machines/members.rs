//! What the running members know about each other, and the names and addresses under which `etcdctl` shows them.

use std::borrow::Cow;

use glassraft_base::NodeId;
use glassraft_base::etcd_api::{MemberInfo, Response, client_url, node_of_peer_url, peer_url};
use glassraft_etcd::member::Member;
use glassraft_run::Run;
use glassraft_world::MAX_NODES;

use super::memo_key::{Fact, Key};
use super::state::Machines;

impl Machines<'_> {
    /// The members that a node knows, by their nodes; none while it is down.
    pub(crate) fn members_at(&self, node: NodeId) -> Vec<(NodeId, &MemberInfo)> {
        let known = |other| Some((other, self.run.member(node)?.member_on(other)?));
        NodeId::first(MAX_NODES).filter_map(known).collect()
    }

    /// The programs on the other nodes.
    pub(crate) fn peers_of(&self, node: NodeId) -> impl Iterator<Item = (NodeId, &Member)> {
        let others = NodeId::first(MAX_NODES).filter(move |other| *other != node);
        others.filter_map(|other| Some((other, self.run.member(other)?)))
    }

    /// A running node whose cluster has a member on this node that has never started.
    pub(crate) fn awaiting(&self, node: NodeId) -> Option<NodeId> {
        let awaits = |peer: &Member| {
            peer.member_on(node)
                .is_some_and(|member| member.name.is_empty())
        };
        self.peers_of(node)
            .find(|(_, peer)| awaits(peer))
            .map(|(other, _)| other)
    }

    /// The node of the same cluster that has the most committed entries, if it has more than this one.
    pub(crate) fn ahead_of(&self, node: NodeId) -> Option<NodeId> {
        let own = self.run.member(node)?.initial_cluster();
        self.peers_of(node)
            .filter(|(other, peer)| peer.initial_cluster() == own && self.has_disk(*other))
            .map(|(other, _)| other)
            .max_by_key(|other| (self.commit_of(*other), self.is_running(*other)))
            .filter(|other| self.commit_of(*other) > self.commit_of(node))
    }

    pub(crate) fn name_of(&self, node: NodeId) -> String {
        self.fact(node, Fact::Name)
            .map_or(node.to_string(), str::to_owned)
    }

    pub(crate) fn show_name(&mut self, node: NodeId, name: &str) {
        self.give_name(name, node);
        self.set(node, Fact::Name, (name != node.to_string()).then_some(name));
    }

    pub(crate) fn show_peer_urls(&mut self, node: NodeId, urls: &str) {
        self.set(
            node,
            Fact::PeerUrls,
            (urls != peer_url(node.raft_id())).then_some(urls),
        );
    }
}

fn urls(run: &Run, node: NodeId, fact: Fact) -> Option<Vec<String>> {
    let list = run.memos().get(&Key::Fact(node, fact).to_string())?;
    Some(list.split(',').map(str::to_owned).collect())
}

/// The URLs that a node advertises to clients.
pub(crate) fn client_urls(run: &Run, node: NodeId) -> Vec<String> {
    urls(run, node, Fact::ClientUrls).unwrap_or_else(|| vec![client_url(node.raft_id())])
}

/// A response whose members have the names and addresses that the user has given them.
pub(crate) fn presented<'a>(run: &Run, response: &'a Response) -> Cow<'a, Response> {
    if response.members().is_empty() {
        return Cow::Borrowed(response);
    }
    let mut shown = response.clone();
    let members: Vec<&mut MemberInfo> = match &mut shown {
        Response::MemberAdd(added) => added.members.iter_mut().chain(&mut added.member).collect(),
        Response::MemberRemove(all)
        | Response::MemberUpdate(all)
        | Response::MemberPromote(all)
        | Response::MemberList(all) => all.members.iter_mut().collect(),
        _ => Vec::new(),
    };
    for member in members {
        if let [url] = &member.peer_urls[..]
            && let Some(node) = node_of_peer_url(url).and_then(NodeId::from_raft)
            && let Some(given) = urls(run, node, Fact::PeerUrls)
        {
            member.peer_urls = given;
        }
        if let Some(node) = NodeId::parse(&member.name) {
            member.client_urls = client_urls(run, node);
            if let Some(name) = run.memos().get(&Key::Fact(node, Fact::Name).to_string()) {
                member.name = name.to_string();
            }
        }
    }
    Cow::Owned(shown)
}
