//! Commands for nodes: processes, disks, clocks, and their roles in Raft.

use crate::notation;
use glassraft_base::{BrokenRule, NodeId, NodeOptions, ReadMode};
use glassraft_run::{Frame, NodeFrame, NodeState, Run};
use glassraft_world::orders::RuleChange;
use glassraft_world::{Action, ClockChange, DiskChange, LinkChange, ProgramAction, TimeoutRange};

use super::arguments::{Arguments, LabError};
use super::command::{LabCommand, LabResult};
use super::presets;

/// A command that applies one action to each node. For `all`, there may be nothing to do.
pub(crate) fn each(
    args: &mut Arguments<'_>,
    is_in_all: fn(&NodeFrame) -> bool,
    action: fn(NodeId) -> Action,
) -> LabResult {
    let mut rest = args.clone();
    if rest.take("all") && rest.is_empty() && args.nodes_where(is_in_all).is_empty() {
        return Ok(LabCommand::Print(
            "`all' does not currently match any node".to_owned(),
        ));
    }
    let nodes = args.nodes(is_in_all)?;
    if !args.is_empty() {
        return Err(args.expected("a node"));
    }
    Ok(LabCommand::act(nodes.into_iter().map(action)))
}

/// `pause clients NODES` and `resume clients NODES`: the client programs that are connected to nodes.
pub(crate) fn pause_clients(args: &mut Arguments<'_>, pause: bool) -> LabResult {
    let nodes = args.nodes(is_member)?;
    args.end()?;
    let programs: Vec<_> = args
        .frame()
        .programs
        .iter()
        .filter(|(_, program)| nodes.contains(&program.node) && program.is_paused != pause)
        .map(|(id, _)| *id)
        .collect();
    if programs.is_empty() {
        return Err(LabError::failed("there is no such client"));
    }
    Ok(LabCommand::act(programs.into_iter().map(|program| {
        let input = ProgramAction::pause(pause);
        Action::Program { program, input }
    })))
}

/// Whether a node is running, even if it is paused.
pub(crate) fn is_up(node: &NodeFrame) -> bool {
    node.role().is_some()
}

pub(crate) fn is_down(node: &NodeFrame) -> bool {
    node.state == NodeState::Down
}

pub(crate) fn is_paused(node: &NodeFrame) -> bool {
    matches!(node.state, NodeState::Paused(_))
}

pub(crate) fn is_unpaused(node: &NodeFrame) -> bool {
    matches!(node.state, NodeState::Up(_))
}

pub(crate) fn is_member(node: &NodeFrame) -> bool {
    node.state != NodeState::Removed
}

/// `disk NODES CHANGE …`, where a change is `sync 10ms..30ms`, `slow`, `full`, `ok`, `lies` or
/// `honest`.
pub(crate) fn disk(args: &mut Arguments<'_>) -> LabResult {
    let nodes = args.nodes(is_member)?;
    let mut changes = vec![disk_change(args)?];
    while !args.is_empty() {
        changes.push(disk_change(args)?);
    }
    Ok(LabCommand::act(nodes.iter().flat_map(|&node| {
        let changes = changes.iter();
        changes.map(move |&change| Action::Disk { node, change })
    })))
}

fn disk_change(args: &mut Arguments<'_>) -> Result<DiskChange, LabError> {
    let expected = "a disk setting (sync, slow, full, ok, lies or honest)";
    Ok(match args.word(expected)? {
        "sync" => DiskChange::Sync(args.time_range()?),
        "slow" => DiskChange::Sync(presets::SLOW_SYNC),
        "full" => DiskChange::Full(true),
        "ok" => DiskChange::Full(false),
        "lies" => DiskChange::Lies(true),
        "honest" => DiskChange::Lies(false),
        other => return Err(LabError::invalid(other, expected)),
    })
}

/// `clock NODES rate +20% | jump 5s | fast | slow | right`.
pub(crate) fn clock(args: &mut Arguments<'_>) -> LabResult {
    let nodes = args.nodes(is_member)?;
    let expected = "a clock setting (rate, jump, fast, slow or right)";
    let change = match args.word(expected)? {
        "rate" => {
            let rate = "a rate from -90% to +900%, such as +20%, -5% or 0%";
            ClockChange::Rate(args.parse(rate, |word| {
                let ppm = notation::parse_signed_ppm(word);
                ppm.filter(|ppm| (-900_000..=9_000_000).contains(ppm))
            })?)
        }
        "jump" => ClockChange::Jump(args.time_us()?),
        "fast" => ClockChange::Rate(presets::FAST_PPM),
        "slow" => ClockChange::Rate(presets::SLOW_PPM),
        "right" => ClockChange::Rate(0),
        other => return Err(LabError::invalid(other, expected)),
    };
    args.end()?;
    let actions = nodes.into_iter();
    Ok(LabCommand::act(
        actions.map(|node| Action::Clock { node, change }),
    ))
}

/// `election-timeout NODES TICKS`.
pub(crate) fn election_timeout(args: &mut Arguments<'_>) -> LabResult {
    let nodes = args.nodes(is_up)?;
    let ticks = args.number("a number of ticks")?;
    args.take("ticks");
    args.end()?;
    let actions = nodes.into_iter();
    Ok(LabCommand::act(
        actions.map(|node| Action::ElectionTimeout { node, ticks }),
    ))
}

/// Whether the arguments of `election-timeout` are meant for [`timeout_range`].
pub(crate) fn names_range(words: &[String]) -> bool {
    words
        .iter()
        .any(|word| word == "default" || word.contains(".."))
}

/// `election-timeout NODES TIME..TIME|default`.
pub(crate) fn timeout_range(args: &mut Arguments<'_>) -> LabResult {
    let nodes = if args.take("all") {
        vec![None]
    } else {
        args.nodes(is_member)?.into_iter().map(Some).collect()
    };
    let range = (!args.take("default"))
        .then(|| args.time_range())
        .transpose()?;
    args.end()?;
    let orders = nodes.into_iter().map(|node| TimeoutRange { node, range });
    Ok(LabCommand::act(orders.map(Action::TimeoutRange)))
}

/// `transfer NODE`.
pub(crate) fn transfer(args: &mut Arguments<'_>) -> LabResult {
    let to = args.node()?;
    args.end()?;
    let node = args.leader()?;
    Ok(LabCommand::act([Action::TransferLeader { node, to }]))
}

/// `join NODE`.
pub(crate) fn join(args: &mut Arguments<'_>) -> LabResult {
    let node = args.parse("a new node, such as n6", NodeId::parse)?;
    args.end()?;
    Ok(LabCommand::act(joining(args.frame(), node)))
}

/// The actions that start a new node. During a partition, it is cut off from the same nodes as its leader, because it would
/// otherwise bridge the sides.
#[must_use]
pub fn joining(frame: &Frame, node: NodeId) -> Vec<Action> {
    let others = || frame.nodes.iter().filter(|other| other.node != node);
    let is_partitioned = frame.links.iter().filter(|(.., link)| link.cut).count() > 2;
    let host = frame.leader().or(others().max_by_key(|other| other.commit));
    let mut actions = vec![Action::Join { node }];
    if is_partitioned && let Some(host) = host {
        for other in others().map(|other| other.node) {
            let is_cut =
                frame.links.get(host.node, other).cut && frame.links.get(other, host.node).cut;
            let links = [(node, other), (other, node)]
                .into_iter()
                .filter(|(from, to)| frame.links.get(*from, *to).cut != is_cut);
            actions.extend(links.map(|(from, to)| Action::Link {
                from,
                to,
                change: LinkChange::Cut(is_cut),
            }));
        }
    }
    actions
}

/// `restore FILE [NODES]`. The default is all stopped nodes.
pub(crate) fn restore(args: &mut Arguments<'_>) -> LabResult {
    let file = args.word("a file name")?.to_owned();
    let mut nodes = if args.is_empty() {
        args.nodes_where(is_down)
    } else {
        args.nodes(is_down)?
    };
    args.end()?;
    if nodes.is_empty() {
        let message = "no node is down; only stopped nodes can be restored";
        return Err(LabError::failed(message));
    }
    nodes.sort();
    Ok(LabCommand::Restore { file, nodes })
}

/// `reconfigure NODES [learners NODES] [on NODE]`. The default is to propose it at the leader.
pub(crate) fn reconfigure(args: &mut Arguments<'_>) -> LabResult {
    let voters = args.nodes(is_member)?;
    let learners = if args.take("learners") {
        args.nodes(is_member)?
    } else {
        Vec::new()
    };
    let node = if args.take("on") {
        args.node()?
    } else {
        args.leader()?
    };
    args.end()?;
    Ok(LabCommand::act([Action::Reconfigure {
        node,
        voters,
        learners,
    }]))
}

/// `set NODES SETTING VALUE …`. The settings apply from the next start of the node.
pub(crate) fn set(run: &Run, args: &mut Arguments<'_>) -> LabResult {
    // As in the paper's Raft, a rule can be broken without naming nodes.
    let nodes = if matches!(args.peek(), Some("break" | "keep")) {
        args.nodes_where(is_member)
    } else {
        args.nodes(is_member)?
    };
    let mut actions = Vec::new();
    for &node in &nodes {
        let mut options = next_options(run, node);
        set_options(&mut args.clone(), &mut options)?;
        let options = Box::new(options);
        actions.push(Action::Options { node, options });
    }
    let message = format!("{}: from the next start on", notation::nodes(&nodes));
    Ok(LabCommand::Act { actions, message })
}

/// The options that a node will start with: those that were set last, or the run's.
pub(crate) fn next_options(run: &Run, node: NodeId) -> NodeOptions {
    let set = run
        .frame()
        .node(node)
        .and_then(|node| node.next_options.as_deref());
    set.unwrap_or(&run.setup().options).clone()
}

/// `SETTING VALUE …`, at least one.
pub(crate) fn set_options(
    args: &mut Arguments<'_>,
    options: &mut NodeOptions,
) -> Result<(), LabError> {
    set_option(args, options)?;
    while !args.is_empty() {
        set_option(args, options)?;
    }
    Ok(())
}

pub(super) fn set_option(
    args: &mut Arguments<'_>,
    options: &mut NodeOptions,
) -> Result<(), LabError> {
    const COUNT: &str = "a whole number";
    let expected = "a setting (pre-vote, check-quorum, read-mode, election-ticks, heartbeat-ticks, snapshot-entries, \
        catch-up-entries, max-inflight, max-message-size, quota, tick, break or keep)";
    match args.word(expected)? {
        "pre-vote" => options.pre_vote = on_off(args)?,
        "check-quorum" => options.check_quorum = on_off(args)?,
        "read-mode" => {
            options.read_mode = args.parse("read-index or lease", |word| match word {
                "read-index" => Some(ReadMode::ReadIndex),
                "lease" => Some(ReadMode::Lease),
                _ => None,
            })?;
        }
        "election-ticks" => options.election_ticks = args.number(COUNT)?,
        "heartbeat-ticks" => options.heartbeat_ticks = args.number(COUNT)?,
        "snapshot-entries" => options.snapshot_entries = args.number(COUNT)?,
        "catch-up-entries" => options.catch_up_entries = args.number(COUNT)?,
        "max-inflight" => options.max_inflight_messages = args.number(COUNT)?,
        "max-message-size" => options.max_size_per_message_bytes = size(args)?,
        "quota" => options.quota_bytes = size(args)?,
        "tick" => options.tick_us = args.time_us()?,
        "break" => set_rules(args, options, true)?,
        "keep" if args.take("all") => {
            for rule in BrokenRule::ALL {
                options.set_broken(rule, false);
            }
        }
        "keep" => set_rules(args, options, false)?,
        other => return Err(LabError::invalid(other, expected)),
    }
    Ok(())
}

pub(super) fn on_off(args: &mut Arguments<'_>) -> Result<bool, LabError> {
    args.parse("on or off", |word| match word {
        "on" => Some(true),
        "off" => Some(false),
        _ => None,
    })
}

/// What `break` and `keep` expect.
pub(super) const A_RULE: &str = "a rule (see `help set')";

/// The names of one or more rules, with commas or blanks between them.
pub(super) fn rule_names<'a>(args: &mut Arguments<'a>) -> Result<Vec<&'a str>, LabError> {
    let is_rule =
        |name: &str| BrokenRule::from_name(name).is_some() || RuleChange::from_name(name).is_some();
    let mut words = vec![args.word(A_RULE)?];
    while let Some(next) = args.peek()
        && (words.last().is_some_and(|last| last.ends_with(','))
            || next.contains(',')
            || is_rule(next))
    {
        words.extend(args.next());
    }
    let parts = words.iter().copied().flat_map(|word| word.split(','));
    let names: Vec<&str> = parts.filter(|name| !name.is_empty()).collect();
    if names.is_empty() {
        return Err(LabError::invalid(words[0], A_RULE));
    }
    Ok(names)
}

fn set_rules(
    args: &mut Arguments<'_>,
    options: &mut NodeOptions,
    is_broken: bool,
) -> Result<(), LabError> {
    for name in rule_names(args)? {
        let rule =
            BrokenRule::from_name(name).ok_or_else(|| match RuleChange::from_name(name) {
                Some(_) => LabError::usage(format!(
                    "`{name}' can be broken only in the system Raft, which follows the paper"
                )),
                None => LabError::invalid(name, A_RULE),
            })?;
        options.set_broken(rule, is_broken);
    }
    Ok(())
}

fn size(args: &mut Arguments<'_>) -> Result<u64, LabError> {
    let expected = "a size with a unit, such as 512B, 64KiB or 1MiB";
    args.parse(expected, notation::parse_bytes)
}
