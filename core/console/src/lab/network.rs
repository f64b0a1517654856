//! Commands for links and messages.

use crate::notation;
use glassraft_base::NodeId;
use glassraft_world::orders::Order;
use glassraft_world::{
    Action, DurationRange, EventId, Latency, LatencyShape, LinkChange, MessageFault,
};

use super::arguments::{Arguments, LabError};
use super::command::{LabCommand, LabResult};
use super::nodes::is_member;
use super::presets::{self, PartitionPreset};

/// `partition NODES | NODES …`, or the name of a preset. `rest` means all nodes that are in no
/// other group.
pub(crate) fn partition(args: &mut Arguments<'_>) -> LabResult {
    let mut presets = PartitionPreset::ALL.into_iter();
    if let Some(preset) = presets.find(|preset| args.take(preset.name())) {
        args.end()?;
        let groups = preset.groups(args.frame()).ok_or_else(|| {
            LabError::failed(
                "the cluster is too small for this partition, or currently has no leader",
            )
        })?;
        return Ok(LabCommand::act([Action::Partition { groups }]));
    }
    let mut groups: Vec<Vec<NodeId>> = Vec::new();
    let mut rest = None;
    loop {
        if args.take("rest") {
            if rest.replace(groups.len()).is_some() {
                return Err(LabError::usage("`rest' can be used only once"));
            }
            groups.push(Vec::new());
        } else {
            groups.push(args.nodes(is_member)?);
        }
        if args.is_empty() {
            break;
        }
        if !args.take("|") {
            return Err(args.expected("a node, `|' or the end of the line"));
        }
    }
    if groups.len() < 2 {
        let message = "expected at least two groups, as in n1 n2 | n3 n4 n5 or n1 n2 | rest";
        return Err(LabError::usage(message));
    }
    if let Some(rest) = rest {
        let is_named = |node: &NodeId| groups.iter().any(|group| group.contains(node));
        let mut nodes = args.nodes_where(is_member);
        nodes.retain(|node| !is_named(node));
        if nodes.is_empty() {
            return Err(LabError::failed("no nodes are left for `rest'"));
        }
        groups[rest] = nodes;
    }
    Ok(LabCommand::act([Action::Partition { groups }]))
}

/// `cut LINKS`.
pub(crate) fn cut(args: &mut Arguments<'_>) -> LabResult {
    let links = links(args)?;
    args.end()?;
    Ok(change_links(&links, &[LinkChange::Cut(true)]))
}

/// `heal [LINKS]`. The default is all links.
pub(crate) fn heal(args: &mut Arguments<'_>) -> LabResult {
    if args.is_empty() || args.take("all") {
        args.end()?;
        return Ok(LabCommand::act([Action::Heal]));
    }
    let links = links(args)?;
    args.end()?;
    Ok(change_links(&links, &[LinkChange::Cut(false)]))
}

/// `link LINKS PROPERTY …`, such as `link n1 n2 latency 40ms..120ms bell loss 5%`.
pub(crate) fn link(args: &mut Arguments<'_>) -> LabResult {
    let links = links(args)?;
    let mut changes = vec![link_change(args)?];
    while !args.is_empty() {
        changes.push(link_change(args)?);
    }
    Ok(change_links(&links, &changes))
}

fn link_change(args: &mut Arguments<'_>) -> Result<LinkChange, LabError> {
    let expected = "a link property (latency, loss, duplicate, reorder, bandwidth, slow or lossy)";
    Ok(match args.word(expected)? {
        "slow" => LinkChange::Latency(presets::SLOW_LINK),
        "lossy" => LinkChange::Loss(presets::LOSSY_PPM),
        "latency" => {
            let DurationRange { min_us, max_us } = args.time_range()?;
            let shape = if args.take("bell") {
                LatencyShape::Bell
            } else if args.take("long-tail") {
                LatencyShape::LongTail
            } else {
                args.take("even");
                LatencyShape::Even
            };
            LinkChange::Latency(Latency {
                min_us,
                max_us,
                shape,
            })
        }
        "loss" => LinkChange::Loss(probability_ppm(args)?),
        "duplicate" => LinkChange::Duplicate(probability_ppm(args)?),
        "reorder" => LinkChange::Reorder(probability_ppm(args)?),
        "bandwidth" => {
            let rate = "a bandwidth of up to 4GB/s, such as 10kB/s, 1MiB/s or unlimited";
            LinkChange::Bandwidth(args.parse(rate, parse_bandwidth)?)
        }
        other => return Err(LabError::invalid(other, expected)),
    })
}

fn probability_ppm(args: &mut Arguments<'_>) -> Result<u32, LabError> {
    args.parse("a percentage of up to 100%, such as 5% or 0.1%", |word| {
        notation::parse_ppm(word).filter(|ppm| *ppm <= 1_000_000)
    })
}

fn parse_bandwidth(word: &str) -> Option<u32> {
    if word == "unlimited" {
        return Some(0);
    }
    let bytes = notation::parse_bytes(word.strip_suffix("/s").unwrap_or(word))?;
    u32::try_from(bytes).ok().filter(|bytes| *bytes > 0)
}

/// One direction of a link: from the first node to the second.
type Direction = (NodeId, NodeId);

/// Parses links: `n1 n2` (both directions between each two nodes), `n1 > n2` (one direction),
/// `n3` (all links of n3) or `all`.
fn links(args: &mut Arguments<'_>) -> Result<Vec<Direction>, LabError> {
    let start = args.clone();
    let from = args.nodes(is_member)?;
    if args.take(">") || args.take("->") {
        let to = args.nodes(is_member)?;
        return Ok(directions(&from, &to));
    }
    let [node] = from[..] else {
        return Ok(directions(&from, &from));
    };
    if start.names_several_nodes(args) {
        let message = format!("there is no link from {node} to itself");
        return Err(LabError::usage(message));
    }
    let mut others = args.nodes_where(is_member);
    others.retain(|other| *other != node);
    let mut links = directions(&from, &others);
    links.extend(directions(&others, &from));
    Ok(links)
}

/// The directions from each node to each other node. A single direction from a node to itself
/// is kept: the world refuses it.
fn directions(from: &[NodeId], to: &[NodeId]) -> Vec<Direction> {
    let pairs = from
        .iter()
        .flat_map(|&from| to.iter().map(move |&to| (from, to)));
    let mut directions: Vec<Direction> = pairs.collect();
    if directions.len() > 1 {
        directions.retain(|(a, b)| a != b);
    }
    directions
}

fn change_links(links: &[Direction], changes: &[LinkChange]) -> LabCommand {
    LabCommand::act(links.iter().flat_map(|&(from, to)| {
        let changes = changes.iter();
        changes.map(move |&change| Action::Link { from, to, change })
    }))
}

/// `message NUMBER|from NODE|held NODE > NODE [RANK] deliver|drop|duplicate|delay TIME|hold|release`.
pub(crate) fn message(args: &mut Arguments<'_>) -> LabResult {
    if args.take("next") {
        return hold_next(args);
    }
    let event = "the number of an event that sent a message (see `messages')";
    let is_by_sender = args.take("from");
    let mut messages: Vec<EventId> = if is_by_sender {
        let sender = args.node()?;
        let flights = args.frame().in_flight.iter();
        let own = flights.filter(|flight| flight.packet.from == sender);
        own.map(|flight| flight.sent).collect()
    } else if args.take("held") {
        vec![held_message(args)?]
    } else {
        vec![EventId(args.number(event)?)]
    };
    let expected = "a message action (deliver, drop, duplicate, delay, hold or release)";
    let fault = match args.word(expected)? {
        "deliver" => MessageFault::Deliver,
        "drop" => MessageFault::Drop,
        "duplicate" => MessageFault::Duplicate,
        "delay" => MessageFault::Delay(args.time_us()?),
        "hold" => MessageFault::Hold,
        "release" => MessageFault::Release,
        other => return Err(LabError::invalid(other, expected)),
    };
    args.end()?;
    if is_by_sender {
        let in_flight = &args.frame().in_flight;
        let is_held = |sent| {
            in_flight
                .get(sent)
                .is_some_and(|flight| flight.arrives_at.is_none())
        };
        messages.retain(|sent| match fault {
            MessageFault::Deliver | MessageFault::Drop => true,
            MessageFault::Release => is_held(*sent),
            MessageFault::Hold | MessageFault::Delay(_) | MessageFault::Duplicate => {
                !is_held(*sent)
            }
        });
    }
    let change = |sent| Action::Message { sent, fault };
    Ok(LabCommand::act(messages.into_iter().map(change)))
}

/// `NODE > NODE`.
fn direction(args: &mut Arguments<'_>) -> Result<Direction, LabError> {
    let from = args.node()?;
    if !args.take(">") && !args.take("->") {
        return Err(args.expected("`>' and the receiver, as in n1 > n2"));
    }
    Ok((from, args.node()?))
}

/// `NODE > NODE [RANK]`: one of the messages that are held on a link, where the oldest has rank 1.
fn held_message(args: &mut Arguments<'_>) -> Result<EventId, LabError> {
    let (from, to) = direction(args)?;
    let rank: usize = if args.peek().is_some_and(|word| word.parse::<u64>().is_ok()) {
        args.parse("a rank, from 1 for the oldest message", |word| {
            word.parse().ok().filter(|rank| *rank > 0)
        })?
    } else {
        1
    };
    let mut held = args.frame().in_flight.by_age();
    held.retain(|flight| {
        flight.arrives_at.is_none() && (flight.packet.from, flight.packet.to) == (from, to)
    });
    let found = held.get(rank - 1).map(|flight| flight.sent);
    found.ok_or_else(|| match rank {
        1 => LabError::failed(format!("no message from {from} to {to} is held")),
        _ => LabError::failed(format!(
            "fewer than {rank} messages from {from} to {to} are held"
        )),
    })
}

/// `message next NODE > NODE hold [COPIES]`.
fn hold_next(args: &mut Arguments<'_>) -> LabResult {
    let (node, to) = direction(args)?;
    if !args.take("hold") {
        return Err(args.expected("`hold'"));
    }
    let copies = if args.is_empty() {
        1
    } else {
        args.number("a number of copies")?
    };
    args.end()?;
    Ok(LabCommand::act([Order::Hold { to, copies }.at(node)]))
}
