//! The actions of an administrator: membership, leadership, options and restored clusters.

use glassraft_base::etcd_api::{MAX_SNAPSHOT_BYTES, MAX_TOKEN_BYTES, RestoreConfig};
use glassraft_base::{Change, Configuration, NodeId, NodeOptions, Role};
use glassraft_world::{
    ActionError, MAX_NODES, NewCluster, Node as _, World, ensure, ensure_valid, validate_options,
};

use super::Etcd;
use super::member::{JoinConfig, Member};
use glassraft_catalog::Catalog;

pub(super) fn check_campaign(world: &World<Etcd>, node: NodeId) -> Result<(), ActionError> {
    let may_campaign = world.active_member(node)?.may_campaign();
    ensure(may_campaign, ActionError::NotVoter(node))
}

pub(super) fn check_election_timeout(
    world: &World<Etcd>,
    node: NodeId,
    ticks: u32,
) -> Result<(), ActionError> {
    let election_ticks = world.active_member(node)?.options().election_ticks;
    ensure_valid(
        (election_ticks..2 * election_ticks).contains(&ticks),
        "an election timeout",
        "at least the minimum timeout (10 ticks by default) and less than twice that",
    )
}

pub(super) fn check_transfer_leader(
    world: &World<Etcd>,
    node: NodeId,
    to: NodeId,
) -> Result<(), ActionError> {
    let member = world.active_member(node)?;
    let is_leader = member.role().is_some_and(|(role, _)| role == Role::Leader);
    ensure(is_leader, ActionError::NotLeader(node))?;
    // etcd refuses a target that is not a voter as a "bad leader transferee" (`etcdserver/server.go`, `MoveLeader`).
    let configuration = member.configuration();
    let is_voter = configuration.is_some_and(|known| known.voters.contains(&to));
    ensure(is_voter, ActionError::NotVoter(to))
}

pub(super) fn check_options(
    world: &World<Etcd>,
    node: NodeId,
    options: &NodeOptions,
) -> Result<(), ActionError> {
    world.existing_member(node)?;
    validate_options(options).map_err(|error| ActionError::OutOfBounds {
        what: error.field,
        allowed: error.allowed,
    })
}

pub(super) fn check_reconfigure(
    world: &World<Etcd>,
    node: NodeId,
    voters: &[NodeId],
    learners: &[NodeId],
) -> Result<(), ActionError> {
    let member = world.active_member(node)?;
    for named in voters.iter().chain(learners) {
        world.existing_member(*named)?;
    }
    let sorted = |mut nodes: Vec<NodeId>| {
        nodes.sort();
        nodes
    };
    let named = sorted([voters, learners].concat());
    ensure_valid(
        !voters.is_empty() && named.is_sorted_by(|a, b| a < b),
        "the new configuration",
        "a list with at least one voter and no duplicate nodes",
    )?;
    let wanted = Configuration {
        voters: sorted(voters.to_vec()),
        outgoing: Vec::new(),
        learners: sorted(learners.to_vec()),
    };
    ensure_valid(
        member.configuration() != Some(&wanted),
        "the new configuration",
        "different from the current one",
    )?;
    ensure(member.knows_leader(), ActionError::NoLeader(node))
}

/// The member that a node with a wiped disk asks, before it starts, whether the cluster knows it: the first other
/// one that it can reach (`etcdserver/bootstrap.go`, `isMemberBootstrapped`).
fn find_contact(world: &World<Etcd>, node: NodeId) -> Option<&Member> {
    let links = &world.environment.network.links;
    let is_asked = world.environment.behaviour.has(Change::CheckedBootstrap);
    let mut others = NodeId::first(MAX_NODES).zip(&world.members);
    let found = others.find(|(other, contact)| {
        *other != node
            && contact.is_running()
            && !world.is_paused(*other)
            && world.environment.share_cluster(node, *other)
            && links.connected_since(node, *other).is_some()
    });
    if !is_asked {
        return None;
    }
    let (_, contact) = found?;
    world.members[node.index()].is_wiped().then_some(contact)
}

/// Refuses to start an initial member that has lost its data. (One that joined later starts, and its leader stops
/// it.)
pub(super) fn check_bootstrap(world: &World<Etcd>, node: NodeId) -> Result<(), ActionError> {
    let member = &world.members[node.index()];
    let contact = if member.joined_later() {
        None
    } else {
        find_contact(world, node)
    };
    match contact.and_then(|contact| contact.bootstrapped_member(node, member)) {
        Some(member_id) => Err(ActionError::AlreadyBootstrapped { node, member_id }),
        None => Ok(()),
    }
}

/// Lets a node whose disk was wiped take the place of a member that was added and has not started.
pub(super) fn prepare_bootstrap(world: &mut World<Etcd>, node: NodeId) {
    let contact = find_contact(world, node);
    if let Some(member_id) = contact.and_then(|contact| contact.awaited_member(node)) {
        let now = world.environment.now;
        world.members[node.index()].replace_member(member_id, now);
        expect_mistaken_messages(world);
    }
}

pub(super) fn check_join(world: &World<Etcd>, node: NodeId) -> Result<(), ActionError> {
    let Some(member) = world.members.get(node.index()) else {
        return ensure_valid(
            node.index() == world.members.len() && node.number() <= MAX_NODES,
            "the number of a joining node",
            "the next free number (at most 15) or that of a removed node",
        );
    };
    // A wiped node of another cluster counts as a new machine.
    let cluster = world.members[find_cluster_member(world, node).index()].cluster_id();
    let is_awaited =
        find_contact(world, node).is_some_and(|contact| contact.awaited_member(node).is_some());
    let is_new = member.has_empty_disk() && (member.cluster_id() != cluster || is_awaited);
    let may_join = member.is_removed() || is_new;
    ensure(may_join, ActionError::AlreadyExists(node))
}

pub(super) fn join(world: &mut World<Etcd>, node: NodeId) {
    let contact = find_cluster_member(world, node);
    start_joining_node(world, node, contact);
}

/// Starts a new machine that joins the cluster of the member on `contact`.
fn start_joining_node(world: &mut World<Etcd>, node: NodeId, contact: NodeId) {
    let env = world.environment.node(node);
    env.incarnation += 1;
    env.disk.replace(world.setup.disk.sync);
    let clock = world.start_clock(node);
    let member = Member::join(
        node,
        world.setup.options.clone(),
        world.seed,
        JoinConfig {
            clock,
            predecessor: world.members.get(node.index()),
            existing_member: &world.members[contact.index()],
        },
        &mut world.environment.host(node),
    );
    match world.members.get_mut(node.index()) {
        Some(predecessor) => {
            *predecessor = member;
            expect_mistaken_messages(world);
        }
        None => world.add_member(member),
    }
    world.update_cluster_id(node);
}

/// Records that messages meant for a removed member may arrive from now on, because their sender may not know that another member has
/// replaced it.
fn expect_mistaken_messages(world: &mut World<Etcd>) {
    let behaviour = world.environment.behaviour;
    world.environment.has_replaced_nodes = behaviour.has(Change::MessagesForMembers);
}

/// A node of the cluster that a new node joins: the first running one that has the new
/// node in its configuration, else the first running one, else the first.
fn find_cluster_member(world: &World<Etcd>, joining: NodeId) -> NodeId {
    let count = u8::try_from(world.members.len()).unwrap_or(MAX_NODES);
    let others = || NodeId::first(count).filter(|node| *node != joining);
    let configuration = |node: &NodeId| world.members[node.index()].configuration();
    let expects_node = |node: &NodeId| {
        configuration(node).is_some_and(|known| {
            known.voters.contains(&joining) || known.learners.contains(&joining)
        })
    };
    let contact = others()
        .find(expects_node)
        .or_else(|| others().find(|node| configuration(node).is_some()));
    contact.or_else(|| others().next()).unwrap_or(joining)
}

pub(super) fn check_restore(
    world: &World<Etcd>,
    node: NodeId,
    config: &RestoreConfig,
) -> Result<(), ActionError> {
    let member = world.existing_member(node)?;
    ensure(!member.is_running(), ActionError::NotDown(node))?;
    ensure(member.has_empty_disk(), ActionError::DiskNotEmpty(node))?;
    check_new_cluster(world, node, config)?;
    let is_intact = Catalog::decode(&config.snapshot).is_some();
    ensure(is_intact, ActionError::BadSnapshot(node))
}

pub(super) fn check_new_cluster(
    world: &World<Etcd>,
    node: NodeId,
    config: &RestoreConfig,
) -> Result<(), ActionError> {
    ensure(
        !world.existing_member(node)?.is_running(),
        ActionError::NotDown(node),
    )?;
    // Nodes that were removed from their old cluster may be members of the new one.
    for named in &config.members {
        world.member(*named)?;
    }
    ensure_valid(
        config.members.contains(&node) && config.members.is_sorted_by(|a, b| a < b),
        "the list of new members",
        "sorted and free of duplicates, and must include the node itself",
    )?;
    ensure_valid(
        config.token.len() <= MAX_TOKEN_BYTES,
        "a cluster token",
        "at most 100 bytes",
    )?;
    ensure_valid(
        config.snapshot.len() <= MAX_SNAPSHOT_BYTES,
        "a snapshot to restore from",
        "at most 1.75 MiB",
    )
}

/// Makes a node a member of a new cluster, which is forced or empty as `order` says, or else restored from the snapshot in `config`.
pub(super) fn found_cluster(
    world: &mut World<Etcd>,
    node: NodeId,
    config: &RestoreConfig,
    order: Option<&NewCluster>,
) {
    let member = &mut world.members[node.index()];
    match order {
        Some(NewCluster::Forced { commit }) => member.force_new_cluster(config, *commit),
        Some(NewCluster::Empty { .. }) => member.restore(config, Catalog::new()),
        None => member.restore(
            config,
            Catalog::decode(&config.snapshot).expect("the action was checked"),
        ),
    }
    world.update_cluster_id(node);
    world.environment.lose_messages_of(node);
}
