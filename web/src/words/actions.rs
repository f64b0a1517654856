//! Sentences about the user's actions.

use glassraft_core::base::{Micros, NodeId};
use glassraft_core::console::notation;
use glassraft_core::world::{
    Action, ClockChange, DiskChange, Latency, LatencyShape, LinkChange, MessageFault,
};

use crate::model::Voice;
use crate::texts::{Argument, Phrase, actions, duration, list};

pub(super) fn acted(voice: Voice, action: &Action) -> Phrase {
    match action {
        Action::WithToken { action, .. } | Action::External { action, .. } => acted(voice, action),
        Action::Request { node, .. } => actions::request(voice, *node),
        Action::CancelRequest { request } => actions::cancel_request(voice, request.0),
        Action::OpenStream { node, .. } => actions::open_stream(voice, *node),
        Action::SendOnStream { stream, .. } => actions::send_on_stream(voice, stream.0),
        Action::CloseStream { stream } => actions::close_stream(voice, stream.0),
        Action::StartProgram { node, words } => {
            actions::start_program(voice, words.join(" "), *node)
        }
        Action::Program { program, .. } => actions::program(voice, program.0),
        Action::Output { node, line, .. } => actions::output(voice, line, *node),
        Action::Workload { workload } => actions::workload(voice, workload.clients),
        Action::Crash { node } => actions::crash(voice, *node),
        Action::Restart { node } => actions::restart(voice, *node),
        Action::Pause { node } => actions::pause(voice, *node),
        Action::Resume { node } => actions::resume(voice, *node),
        Action::Campaign { node } => actions::campaign(voice, *node),
        Action::ElectionTimeout { node, ticks } => actions::election_timeout(voice, *ticks, *node),
        Action::TransferLeader { node, to } => actions::transfer_leader(voice, *node, *to),
        Action::Options { node, .. } => actions::options(voice, *node),
        Action::Join { node } => actions::join(voice, *node),
        Action::Restore { node, config } => actions::restore(voice, names(&config.members), *node),
        Action::Reconfigure {
            node,
            voters,
            learners,
        } => match &learners[..] {
            [] => actions::reconfigure(voice, *node, names(voters)),
            learners => {
                actions::reconfigure_with_learners(voice, names(learners), *node, names(voters))
            }
        },
        Action::Disk { node, change } => disk(voice, *node, *change),
        Action::Wipe { node } => actions::wipe(voice, *node),
        Action::Clock { node, change } => clock(voice, *node, *change),
        Action::Link { from, to, change } => link(voice, *from, *to, *change),
        Action::Partition { groups } => partition(voice, groups),
        Action::Heal => actions::heal(voice).into(),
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

fn names(nodes: &[NodeId]) -> Phrase {
    list(nodes.iter().copied())
}

fn disk(voice: Voice, node: NodeId, change: DiskChange) -> Phrase {
    match change {
        DiskChange::Sync(sync) => {
            actions::disk_sync(voice, node, span(voice, sync.min_us, sync.max_us))
        }
        DiskChange::Full(true) => actions::disk_full(voice, node),
        DiskChange::Full(false) => actions::disk_free(voice, node),
        DiskChange::Lies(true) => actions::disk_lies(voice, node),
        DiskChange::Lies(false) => actions::disk_is_honest(voice, node),
    }
}

fn clock(voice: Voice, node: NodeId, change: ClockChange) -> Phrase {
    match change {
        ClockChange::Rate(0) => actions::clock_correct(voice, node),
        ClockChange::Rate(ppm @ 1..) => actions::clock_fast(voice, node, share(ppm.unsigned_abs())),
        ClockChange::Rate(ppm) => actions::clock_slow(voice, node, share(ppm.unsigned_abs())),
        ClockChange::Jump(us) => actions::clock_jump(voice, node, duration(us)),
    }
}

fn link(voice: Voice, from: NodeId, to: NodeId, change: LinkChange) -> Phrase {
    match change {
        LinkChange::Cut(true) => actions::link_cut(voice, from, to),
        LinkChange::Cut(false) => actions::link_healed(voice, from, to),
        LinkChange::Latency(Latency {
            min_us,
            max_us,
            shape,
        }) => {
            let shape = match shape {
                LatencyShape::Even => "even",
                LatencyShape::Bell => "bell",
                LatencyShape::LongTail => "long-tail",
            };
            let time = span(voice, min_us, max_us);
            actions::latency(voice, from, Argument::Choice(shape), time, to)
        }
        LinkChange::Loss(0) => actions::no_loss(voice, from, to),
        LinkChange::Loss(ppm) => actions::loss(voice, from, share(ppm), to),
        LinkChange::Duplicate(0) => actions::no_duplicates(voice, from, to),
        LinkChange::Duplicate(ppm) => actions::duplicates(voice, from, share(ppm), to),
        LinkChange::Reorder(0) => actions::no_reordering(voice, from, to),
        LinkChange::Reorder(ppm) => actions::reordering(voice, from, share(ppm), to),
        LinkChange::Bandwidth(0) => actions::unlimited_bandwidth(voice, from, to),
        LinkChange::Bandwidth(bytes) => actions::bandwidth(voice, from, bytes.div_ceil(1_000), to),
    }
}

fn partition(voice: Voice, groups: &[Vec<NodeId>]) -> Phrase {
    let side = |group: &Vec<NodeId>| match &group[..] {
        [] => actions::no_node(voice).into(),
        nodes => names(nodes),
    };
    let sides: Vec<Phrase> = groups.iter().map(side).collect();
    match &sides[..] {
        [] => actions::isolated(voice).into(),
        [connected] => actions::one_side(voice, connected.clone()),
        [first, others @ ..] => {
            let add = |all: Phrase, other: &Phrase| all.and(" | ").and(other.clone());
            actions::split(voice, others.iter().fold(first.clone(), add))
        }
    }
}

/// A share as a percentage, rounded as people read it aloud.
fn share(ppm: u32) -> String {
    let percent = (ppm + 5_000) / 10_000;
    notation::share(if percent > 0 { percent * 10_000 } else { ppm })
}

fn span(voice: Voice, min_us: Micros, max_us: Micros) -> Phrase {
    match (duration(min_us), duration(max_us)) {
        (min, max) if min == max => min.into(),
        (min, max) => actions::span(voice, max, min),
    }
}
