//! Sentences about the user's actions.

use std::collections::BTreeSet;
use std::rc::Rc;

use glassraft_base::{Micros, NodeId};
use glassraft_console::notation;
use glassraft_world::{
    Action, ClockChange, DiskChange, LinkChange, MessageFault, NewCluster, TimeoutRange,
};

use crate::texts::{
    Argument, Phrase, Voice, actions, common, duration, futures, list, phrase, stops, timing,
};

use super::paper;

pub(crate) fn acted(voice: Voice, action: &Action) -> Phrase {
    match action {
        Action::WithToken { action, .. } | Action::External { action, .. } => acted(voice, action),
        Action::Request { node, .. } => actions::request(*node),
        Action::CancelRequest { request } => actions::cancel_request(request.0),
        Action::OpenStream { node, .. } => actions::open_stream(*node),
        Action::SendOnStream { stream, .. } => actions::send_on_stream(stream.0),
        Action::CloseStream { stream } => actions::close_stream(stream.0),
        Action::Reseed { .. } => futures::reseeded().into(),
        Action::TimeoutRange(range) => timeouts(*range),
        Action::Order { node, order } => paper::order(*node, order),
        // These have no event, so there is nothing to tell.
        Action::Dial(_) | Action::Memo { .. } => Phrase::default(),
        Action::NewCluster { node, cluster } => match cluster {
            NewCluster::Forced { .. } => actions::force_new_cluster(*node),
            NewCluster::Empty { members, .. } => {
                phrase!(actions::NewCluster, node, members = names(members))
            }
        },
        Action::StartProgram { node, words } => {
            phrase!(actions::StartProgram, node, command = words.join(" "))
        }
        Action::Program { program, .. } => actions::program(program.0),
        Action::Output { node, line, .. } => phrase!(actions::Output, node, line),
        Action::Workload { workload } => actions::workload(voice, workload.clients),
        Action::Crash { node } => actions::crash(*node),
        Action::Restart { node } => actions::restart(*node),
        Action::Pause { node } => actions::pause(voice, *node),
        Action::Resume { node } => actions::resume(voice, *node),
        Action::Campaign { node } => actions::campaign(voice, *node),
        Action::ElectionTimeout { node, ticks } => {
            phrase!(actions::ElectionTimeout, node, heartbeats = ticks)
        }
        Action::TransferLeader { node, to } => phrase!(actions::TransferLeader, voice, node, to),
        Action::Options { node, .. } => actions::options(*node),
        Action::Join { node } => actions::join(voice, *node),
        Action::Restore { node, config } => phrase!(
            actions::Restore,
            voice,
            node,
            members = names(&config.members)
        ),
        Action::Reconfigure {
            node,
            voters,
            learners,
        } => match &learners[..] {
            [] => phrase!(actions::Reconfigure, node, voters = names(voters)),
            learners => phrase!(
                actions::ReconfigureWithLearners,
                node,
                voters = names(voters),
                learners = names(learners)
            ),
        },
        Action::Disk { node, change } => disk(voice, *node, *change),
        Action::Wipe { node } => actions::wipe(voice, *node),
        Action::Clock { node, change } => clock(*node, *change),
        Action::Link { from, to, change } => link(*from, *to, *change),
        Action::Partition { groups } => partition(groups),
        Action::Heal => actions::heal().into(),
        Action::Message { fault, .. } => match fault {
            MessageFault::Deliver => actions::deliver(voice).into(),
            MessageFault::Drop => actions::drop(voice).into(),
            MessageFault::Duplicate => actions::duplicate(voice).into(),
            MessageFault::Delay(us) => actions::delay(voice, duration(*us)),
            MessageFault::Hold => actions::hold(voice).into(),
            MessageFault::Release => actions::release(voice).into(),
        },
    }
}

fn timeouts(TimeoutRange { node, range }: TimeoutRange) -> Phrase {
    let ends = range.map(|given| [given.min_us, given.max_us].map(exact));
    match (node, ends) {
        (None, None) => timing::all_default().into(),
        (None, Some([min, max])) if min == max => timing::all_equal(min),
        (None, Some([min, max])) => phrase!(timing::AllRandom, min, max),
        (Some(node), None) => timing::one_default(node),
        (Some(node), Some([time, max])) if time == max => phrase!(timing::OneFixed, node, time),
        (Some(node), Some([min, max])) => phrase!(timing::OneRandom, node, min, max),
    }
}

/// A duration without rounding, which would make a narrow range look like equal timeouts.
fn exact(us: Micros) -> String {
    let number = (us as f64 / 1_000.0).to_string();
    common::milliseconds(number.replace('.', common::decimal_point())).text()
}

fn names(nodes: &[NodeId]) -> Phrase {
    list(nodes.iter().copied())
}

fn disk(voice: Voice, node: NodeId, change: DiskChange) -> Phrase {
    match change {
        DiskChange::Sync(sync) => phrase!(
            actions::DiskSync,
            node,
            time = span(sync.min_us, sync.max_us)
        ),
        DiskChange::Full(true) => actions::disk_full(voice, node),
        DiskChange::Full(false) => actions::disk_free(node),
        DiskChange::Lies(true) => actions::disk_lies(voice, node),
        DiskChange::Lies(false) => actions::disk_is_honest(node),
    }
}

fn clock(node: NodeId, change: ClockChange) -> Phrase {
    match change {
        ClockChange::Rate(0) => actions::clock_correct(node),
        ClockChange::Rate(ppm) => {
            let share = share(ppm.unsigned_abs());
            if ppm > 0 {
                phrase!(actions::ClockFast, node, share)
            } else {
                phrase!(actions::ClockSlow, node, share)
            }
        }
        ClockChange::Jump(us) => phrase!(actions::ClockJump, node, time = duration(us)),
    }
}

fn link(from: NodeId, to: NodeId, change: LinkChange) -> Phrase {
    match change {
        LinkChange::Cut(true) => phrase!(actions::LinkCut, from, to),
        LinkChange::Cut(false) => phrase!(actions::LinkHealed, from, to),
        LinkChange::Latency(latency) => {
            let shape = Argument::Choice(notation::shape(latency.shape));
            let time = span(latency.min_us, latency.max_us);
            phrase!(actions::Latency, from, to, time, shape)
        }
        LinkChange::Loss(0) => phrase!(actions::NoLoss, from, to),
        LinkChange::Loss(ppm) => phrase!(actions::Loss, from, to, share = share(ppm)),
        LinkChange::Duplicate(0) => phrase!(actions::NoDuplicates, from, to),
        LinkChange::Duplicate(ppm) => {
            phrase!(actions::Duplicates, from, to, share = share(ppm))
        }
        LinkChange::Reorder(0) => phrase!(actions::NoReordering, from, to),
        LinkChange::Reorder(ppm) => {
            phrase!(actions::Reordering, from, to, share = share(ppm))
        }
        LinkChange::Bandwidth(0) => phrase!(actions::UnlimitedBandwidth, from, to),
        LinkChange::Bandwidth(bytes) => phrase!(
            actions::Bandwidth,
            from,
            to,
            kilobytes = bytes.div_ceil(1_000)
        ),
    }
}

fn partition(groups: &[Vec<NodeId>]) -> Phrase {
    let side = |group: &Vec<NodeId>| match &group[..] {
        [] => actions::no_node().into(),
        nodes => names(nodes),
    };
    let sides: Vec<Phrase> = groups.iter().map(side).collect();
    match &sides[..] {
        [] => actions::isolated().into(),
        [connected] => actions::one_side(connected.clone()),
        [first, others @ ..] => {
            let add = |all: Phrase, other: &Phrase| all.and(" | ").and(other.clone());
            actions::split(others.iter().fold(first.clone(), add))
        }
    }
}

/// A share as a percentage, rounded as people read it aloud.
fn share(ppm: u32) -> String {
    let percent = (ppm + 5_000) / 10_000;
    notation::share(if percent > 0 { percent * 10_000 } else { ppm })
}

fn span(min_us: Micros, max_us: Micros) -> Phrase {
    match (duration(min_us), duration(max_us)) {
        (min, max) if min == max => min.into(),
        (min, max) => phrase!(actions::Span, min, max),
    }
}

/// The sentence about one change in several places of a cluster with this many nodes. `single` gives the sentence for one place.
pub(crate) fn several(
    all: &[Rc<Action>],
    nodes: usize,
    single: impl Fn(Rc<Action>) -> Phrase,
) -> Phrase {
    let links = BTreeSet::from_iter(all.iter().filter_map(|action| match **action {
        Action::Link { from, to, .. } => Some((from, to)),
        _ => None,
    }));
    let first = single(Rc::clone(&all[0]));
    let is_everywhere = links.len() == nodes * (nodes - 1);
    match *all[0] {
        Action::Link {
            change: LinkChange::Latency(latency),
            ..
        } if is_everywhere => stops::all_latency(span(latency.min_us, latency.max_us)),
        Action::Link {
            change: LinkChange::Loss(ppm),
            ..
        } if is_everywhere => stops::all_loss(share(ppm)),
        Action::Link { from, to, change } if links.len() == 2 && links.contains(&(to, from)) => {
            match change {
                LinkChange::Cut(true) => phrase!(stops::BothCut, from, to),
                _ => first.then(stops::both_ways()),
            }
        }
        Action::Link {
            from,
            to,
            change: LinkChange::Cut(true),
        } if let Some(told) = cuts_at(from, &links).or_else(|| cuts_at(to, &links)) => told,
        Action::Link { .. } if links.len() > 1 => first.then(stops::many_links(links.len())),
        Action::Message { .. } => stops::dropped(all.len()),
        _ => {
            let others = BTreeSet::from_iter(
                all.iter()
                    .map(|action| action.node())
                    .filter(|node| *node != all[0].node()),
            );
            if others.is_empty() {
                first
            } else {
                first.then(stops::other_nodes(list(others)))
            }
        }
    }
}

/// Several cut links in one sentence, if they all lead from one node, to it, or both ways.
fn cuts_at(node: NodeId, links: &BTreeSet<(NodeId, NodeId)>) -> Option<Phrase> {
    let receivers = Vec::from_iter(
        links
            .iter()
            .filter(|(from, _)| *from == node)
            .map(|(_, to)| *to),
    );
    let senders = Vec::from_iter(
        links
            .iter()
            .filter(|(_, to)| *to == node)
            .map(|(from, _)| *from),
    );
    if receivers.len() == links.len() {
        Some(phrase!(stops::CannotSend, node, nodes = list(receivers)))
    } else if senders.len() == links.len() {
        Some(phrase!(stops::CannotHear, node, nodes = list(senders)))
    } else {
        (senders == receivers && 2 * senders.len() == links.len())
            .then(|| phrase!(stops::CutFrom, node, nodes = list(senders)))
    }
}
