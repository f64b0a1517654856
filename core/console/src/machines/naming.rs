//! Gives each address and member name to a node on first use. It then keeps that node for the rest of the run.

use glassraft_base::stdio::displayed;
use glassraft_base::{Change, NodeId};
use glassraft_world::MAX_NODES;

use super::address::Address;
use super::memo_key::{Fact, Key};
use super::state::Machines;

/// One member of `--initial-cluster`.
#[derive(Clone, Debug)]
pub(crate) struct NamedMember {
    pub(crate) name: String,
    /// The member's peer URLs, with commas between them.
    pub(crate) urls: String,
}

impl NamedMember {
    fn address(&self) -> Result<Address, String> {
        let first = self.urls.split(',').find_map(Address::of_peer);
        first.ok_or_else(|| format!("\"{}\" is not a valid address", displayed(&self.urls)))
    }
}

impl Machines<'_> {
    /// Moves to the machine that a pasted prompt names, if that has a node already.
    pub(super) fn enter(&mut self, name: &str) {
        let Some(host) = Address::of_client(name).filter(|it| !it.is_local()) else {
            return;
        };
        match self.node_named(name).or(self.node_of_alias(&host)) {
            Some(node) if node.number() <= MAX_NODES => (self.here, self.is_chosen) = (node, true),
            _ => self.new_host = Some(host),
        }
    }

    fn remembered(&self, key: &Key<'_>) -> Option<NodeId> {
        NodeId::parse(self.memo(key)?)
    }

    /// The names of members and containers, each with its node.
    fn names(&self) -> impl Iterator<Item = (&str, Option<NodeId>)> {
        self.all_memos().filter_map(|(key, node)| match key {
            Key::Name(name) => Some((name, NodeId::parse(node))),
            _ => None,
        })
    }

    /// The known addresses, each with its node.
    fn addresses(&self) -> impl Iterator<Item = (Address, Option<NodeId>)> {
        self.all_memos().filter_map(|(key, node)| match key {
            Key::Address(address) => Some((address, NodeId::parse(node))),
            _ => None,
        })
    }

    /// The node that an address already stands for.
    pub(crate) fn node_at(&self, address: &Address) -> Option<NodeId> {
        NodeId::parse(address.host()).or_else(|| self.remembered(&Key::Address(address.clone())))
    }

    /// The node that a member or a container with this name already runs on.
    pub(crate) fn node_named(&self, name: &str) -> Option<NodeId> {
        self.remembered(&Key::Name(name))
            .or_else(|| self.node_at(&Address::of_client(name)?))
    }

    /// The node that has this address under any of its names.
    fn node_of_alias(&self, address: &Address) -> Option<NodeId> {
        let names = self
            .names()
            .filter_map(|(name, node)| Some((Address::of_client(name)?, node)));
        let (_, node) = names
            .chain(self.addresses())
            .find(|(known, _)| known.is_alias(address))?;
        node
    }

    /// Gives the host of a pasted prompt to a node, unless it has one.
    pub(crate) fn give_host(&mut self, node: NodeId) -> Result<(), String> {
        if let Some(host) = self.new_host.take() {
            self.give(host.host(), &host, node)?;
            self.give_name(host.host(), node);
            self.here = node;
            self.is_chosen = true;
        }
        Ok(())
    }

    /// Finds a node for the host of a pasted prompt, before a command acts on its machine.
    pub(crate) fn place_host(&mut self) -> Result<(), String> {
        let Some(host) = &self.new_host else {
            return Ok(());
        };
        let is_named = self.names().any(|(_, node)| node == Some(self.here));
        let node = self
            .choose(host, &self.nodes(), (!is_named).then_some(self.here))
            .ok_or_else(|| {
                format!(
                    "no node is left for the host {}; replace its prompt with one such as `n1$'",
                    host.host()
                )
            })?;
        self.give_host(node)
    }

    /// Whether `localhost:2379` is this machine's member, whichever node had that address first. A pasted host then gets its node.
    fn claim_localhost(&mut self, listed: &[Address]) -> Result<bool, String> {
        let given = self.addresses().map(|(address, _)| address);
        // With further local ports, all members run on one host.
        let is_alone = given
            .chain(listed.iter().cloned())
            .all(|it| it.is_default() || !it.is_local());
        if is_alone && self.has(Change::OwnMachine) && listed.iter().any(Address::is_default) {
            self.place_host()?;
        }
        Ok(self.is_in_container || self.is_chosen && is_alone)
    }

    /// The node that `etcdctl` reaches without `--endpoints`, if the prompt names a machine.
    pub(crate) fn default_endpoint(&mut self) -> Result<Option<NodeId>, String> {
        if !self.has(Change::OwnMachine) {
            return Ok(None);
        }
        self.place_host()?;
        Ok(self.is_chosen.then_some(self.here))
    }

    fn addresses_of(&self, node: NodeId) -> impl Iterator<Item = Address> {
        self.addresses()
            .filter_map(move |(address, owner)| (owner == Some(node)).then_some(address))
    }

    /// Gives an address, which was typed as `text`, to a node.
    pub(crate) fn give(
        &mut self,
        text: &str,
        address: &Address,
        node: NodeId,
    ) -> Result<(), String> {
        match self.node_at(address) {
            Some(owner) if owner == node || address.is_default() => {}
            Some(owner) => {
                return Err(format!(
                    "{text} already stands for {owner}, so {node} cannot use it"
                ));
            }
            None => {
                self.set_memo(&Key::Address(address.clone()), Some(&node.to_string()));
                self.say(format!("{} stands for {node} from now on.", text.trim()));
            }
        }
        Ok(())
    }

    pub(crate) fn give_peer_urls(&mut self, urls: &str, node: NodeId) -> Result<(), String> {
        for url in urls.split(',') {
            if let Some(address) = Address::of_peer(url) {
                self.give(url, &address, node)?;
            }
        }
        Ok(())
    }

    /// Gives a name to a node. Unlike an address, a name can pass to the member that replaces its holder.
    pub(crate) fn give_name(&mut self, name: &str, node: NodeId) {
        if NodeId::parse(name).is_none() && name != "default" {
            self.set_memo(&Key::Name(name), Some(&node.to_string()));
        }
    }

    /// The best of these nodes for a new address. `usual` wins if the address itself suggests none.
    fn choose(
        &self,
        address: &Address,
        candidates: &[NodeId],
        usual: Option<NodeId>,
    ) -> Option<NodeId> {
        let suggested = self
            .remembered(&Key::Name(address.host()))
            .or(self.node_of_alias(address))
            .or(address.suggested_node());
        let is_free = |node: &NodeId| {
            address.is_default()
                || !self
                    .addresses_of(*node)
                    .any(|it| it.is_same_series(address))
        };
        candidates
            .iter()
            .copied()
            .filter(is_free)
            .min_by_key(|node| {
                let alike = self
                    .addresses_of(*node)
                    .filter(|it| it.is_same_kind(address));
                let is_other = |wanted| Some(*node) != wanted;
                (
                    self.frame(*node).is_none(),
                    is_other(suggested),
                    self.is_removed(*node),
                    is_other(usual),
                    alike.count(),
                )
            })
    }

    /// The nodes of the addresses in `--endpoints`.
    pub(crate) fn endpoints(&mut self, texts: &[&str]) -> Result<Vec<NodeId>, String> {
        let count = self.nodes().len();
        let refusal = |text: &str, why: &str| {
            let host = text.trim_start_matches("http://").trim_end_matches(":2379");
            format!(
                "there is no endpoint \"{}\" in this cluster; {why}",
                displayed(host)
            )
        };
        let range = format!("the endpoints are n1 to n{count}");
        let parse = |text: &&str| match Address::of_client(text) {
            Some(address) if address.has_peer_port() => Err(refusal(
                text,
                "port 2380 is for peers, and clients use 2379",
            )),
            Some(address) => Ok(address),
            None if text.contains('$') => Err(refusal(
                text,
                "set the variable to an address such as n1:2379 first",
            )),
            None => Err(refusal(text, &range)),
        };
        let addresses: Vec<Address> = texts.iter().map(parse).collect::<Result<_, _>>()?;
        let has_own_localhost = self.claim_localhost(&addresses)?;
        let mut nodes = Vec::new();
        for (text, address) in texts.iter().zip(&addresses) {
            if NodeId::parse(address.host()).is_some_and(|node| node.index() >= count) {
                return Err(refusal(text, &range));
            }
            if address.is_default() && has_own_localhost {
                nodes.push(self.here);
                continue;
            }
            let chosen = self.node_at(address).or_else(|| {
                let alike: Vec<&Address> = addresses
                    .iter()
                    .filter(|it| it.is_same_kind(address))
                    .collect();
                let mut candidates = self.nodes();
                candidates.retain(|node| alike.iter().all(|it| self.node_at(it) != Some(*node)));
                let is_own = address.is_default() && alike.len() == 1;
                self.choose(address, &candidates, is_own.then_some(self.here))
            });
            let why =
                format!("every node already has an address like it, and the last node is n{count}");
            let node = chosen.ok_or_else(|| refusal(text, &why))?;
            self.give(text, address, node)?;
            nodes.push(node);
        }
        Ok(nodes)
    }

    /// The node of a container or a pod. One that is just called `etcd` is on the machine of the prompt.
    pub(crate) fn container(&mut self, name: &str) -> Result<NodeId, String> {
        // `node2` may be a member, whereas the number in `postgres15` is a version.
        let stem = name.trim_end_matches(|last: char| last.is_ascii_digit());
        let is_member = name.contains("etcd")
            || name[stem.len()..]
                .parse()
                .is_ok_and(|number: usize| number <= self.nodes().len());
        match self.node_named(name) {
            Some(node) if self.frame(node).is_some() || self.awaiting(node).is_some() => Ok(node),
            None if name == "etcd" => self.place_host().map(|()| self.here),
            None if is_member => Ok(self.endpoints(&[name])?[0]),
            _ => Err(format!(
                "no such container: {}; name a node, such as n1",
                displayed(name)
            )),
        }
    }

    /// The nodes of the members of a new cluster, which may need more nodes than there are.
    pub(crate) fn founders(&mut self, members: &[NamedMember]) -> Result<Vec<NodeId>, String> {
        if let [only] = members
            && only.address()?.is_default()
        {
            self.place_host()?;
            let node = self.node_named(&only.name).unwrap_or(self.here);
            self.give_name(&only.name, node);
            return Ok(vec![node]);
        }
        self.place(members, &Vec::from_iter(NodeId::first(MAX_NODES)))
    }

    /// Finds a different one of these nodes for each member.
    pub(crate) fn place(
        &mut self,
        members: &[NamedMember],
        candidates: &[NodeId],
    ) -> Result<Vec<NodeId>, String> {
        let mut known = Vec::new();
        for member in members {
            let address = member.address()?;
            let mut all = candidates.iter().copied();
            let shown = all.find(|node| self.fact(*node, Fact::PeerUrls) == Some(&member.urls));
            known.push(
                NodeId::parse(&member.name)
                    .or(shown)
                    .or(self.node_at(&address)),
            );
        }
        // An address keeps its node, so a name has to give way.
        for (index, member) in members.iter().enumerate() {
            let named = self.node_named(&member.name);
            if known[index].is_none() && !known.contains(&named) {
                known[index] = named;
            }
        }
        let mut nodes = Vec::new();
        for (member, found) in members.iter().zip(&known) {
            let mut free = candidates.to_vec();
            free.retain(|node| !nodes.contains(node) && !known.contains(&Some(*node)));
            let usual = (members.len() == 1).then_some(self.here);
            let node = found
                .or(self.choose(&member.address()?, &free, usual))
                .filter(|node| candidates.contains(node) && !nodes.contains(node))
                .ok_or_else(|| format!("no node is left for {}={}", member.name, member.urls))?;
            self.give_peer_urls(&member.urls, node)?;
            self.give_name(&member.name, node);
            nodes.push(node);
        }
        Ok(nodes)
    }

    /// The node for a member that is about to be added to these members.
    pub(crate) fn newcomer(
        &self,
        member: &NamedMember,
        members: &[NodeId],
    ) -> Result<NodeId, String> {
        let address = member.address()?;
        let mut addresses = member.urls.split(',').filter_map(Address::of_peer);
        if let Some(node) = addresses.find_map(|it| self.node_at(&it)) {
            return Ok(node);
        }
        let suggested = self.node_named(&member.name).or(address.suggested_node());
        let is_vacant = |node: &NodeId| match self.frame(*node) {
            None => true,
            Some(_) if Some(*node) == suggested => true,
            Some(_) => {
                !self.has_disk(*node)
                    && !self
                        .addresses_of(*node)
                        .any(|it| it.is_same_series(&address))
            }
        };
        let vacant = NodeId::first(MAX_NODES)
            .filter(|node| !members.contains(node))
            .filter(is_vacant);
        let next = self.nodes().len();
        vacant
            .min_by_key(|node| Some(*node) != suggested || node.index() > next)
            .ok_or_else(|| format!("the simulation has at most {MAX_NODES} nodes"))
    }
}
