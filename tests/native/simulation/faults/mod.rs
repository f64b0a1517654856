//! Faults of disks, links, processes and clocks, and their typical effects on a cluster.

mod disks;
mod late_messages;
mod links;
mod messages;
mod outside_model;
mod partitions;
mod processes;

use glassraft_base::{HaltReason, NodeId};
use glassraft_run::{Frame, InFlightMessage, MarkKind, MarkedAction};
use glassraft_tests::{Lab, n, put};
use glassraft_world::{
    Action, ActionError, ClockChange, DiskChange, DurationRange, EventId, EventKind, LinkChange,
    LossReason, MessageFault, Packet, Workload,
};

/// All nodes except these.
pub(crate) fn others(lab: &Lab, these: &[NodeId]) -> Vec<NodeId> {
    let nodes = lab.run.frame().nodes.iter().map(|node| node.node);
    nodes.filter(|node| !these.contains(node)).collect()
}

pub(crate) fn partition(lab: &mut Lab, groups: &[&[NodeId]]) {
    let groups = groups.iter().map(|group| group.to_vec()).collect();
    lab.act(Action::Partition { groups });
}

pub(crate) fn change_link(lab: &mut Lab, from: NodeId, to: NodeId, change: LinkChange) {
    lab.act(Action::Link { from, to, change });
}

/// Changes both directions of all links.
pub(crate) fn change_all_links(lab: &mut Lab, change: LinkChange) {
    let nodes = others(lab, &[]);
    for from in &nodes {
        for to in nodes.iter().filter(|to| *to != from) {
            change_link(lab, *from, *to, change);
        }
    }
}

pub(crate) fn change_disk(lab: &mut Lab, node: NodeId, change: DiskChange) {
    lab.act(Action::Disk { node, change });
}

pub(crate) fn change_message(lab: &mut Lab, sent: EventId, fault: MessageFault) {
    lab.act(Action::Message { sent, fault });
}

/// The oldest message in flight that meets a condition.
pub(crate) fn find_message(
    frame: &Frame,
    condition: impl Fn(&Packet) -> bool,
) -> Option<InFlightMessage> {
    let messages = frame.in_flight.by_age().into_iter();
    messages.copied().find(|flight| condition(&flight.packet))
}

/// Waits for a message that meets a condition.
pub(crate) fn wait_for_message(
    lab: &mut Lab,
    what: &str,
    condition: impl Fn(&Packet) -> bool,
) -> InFlightMessage {
    lab.until(what, |frame| find_message(frame, &condition).is_some());
    find_message(lab.run.frame(), condition).expect("the message is in flight")
}

/// The events from this ID on.
pub(crate) fn events_since(lab: &Lab, since: u64) -> Vec<EventKind> {
    let events = lab.run.trace().since(EventId(since));
    events.map(|(_, event)| event.kind.clone()).collect()
}

/// The number of messages that were lost for this reason.
pub(crate) fn count_losses(lab: &Lab, since: u64, expected: LossReason) -> usize {
    let condition =
        |kind: &&EventKind| matches!(kind, EventKind::Lost { reason, .. } if *reason == expected);
    events_since(lab, since).iter().filter(condition).count()
}

#[test]
fn impossible_faults_are_refused_and_change_nothing() {
    let disk = |node, change| Action::Disk { node, change };
    let clock = |node, change| Action::Clock { node, change };
    let link = |from, to, change| Action::Link { from, to, change };
    let mut lab = Lab::with_leader(3, 10);
    let node = n(1);
    let none = n(4);
    let bounds = |what, allowed| ActionError::OutOfBounds { what, allowed };
    let span = |min_us, max_us| DurationRange { min_us, max_us };
    let sent = EventId(1_000_000);
    let partition = |groups| Action::Partition { groups };
    let workload = |workload: Workload| Action::Workload { workload };
    let cases = [
        (Action::Pause { node: none }, ActionError::NoSuchNode(none)),
        (Action::Resume { node }, ActionError::NotPaused(node)),
        (
            disk(none, DiskChange::Full(true)),
            ActionError::NoSuchNode(none),
        ),
        (
            disk(node, DiskChange::Sync(span(2, 1))),
            bounds("disk.sync", "1 µs to 1 h, with the minimum first"),
        ),
        (
            clock(node, ClockChange::Rate(-900_001)),
            bounds("a clock's rate", "-900000 to 9000000 parts per million"),
        ),
        (
            clock(node, ClockChange::Jump(99_999)),
            bounds("a clock jump", "1 to 1000 ticks"),
        ),
        (
            clock(node, ClockChange::Jump(u64::MAX)),
            bounds("a clock jump", "1 to 1000 ticks"),
        ),
        (
            link(node, node, LinkChange::Cut(true)),
            ActionError::LinkToItself(node),
        ),
        (
            link(node, n(2), LinkChange::Loss(1_000_001)),
            bounds("link.loss_ppm", "0 to 1000000"),
        ),
        (
            partition(vec![vec![node], vec![none]]),
            ActionError::NoSuchNode(none),
        ),
        (
            partition(vec![vec![]; 16]),
            bounds(
                "a partition",
                "limited to 15 groups of at most 15 nodes each",
            ),
        ),
        (
            Action::Message {
                sent,
                fault: MessageFault::Drop,
            },
            ActionError::NoSuchMessage(sent),
        ),
        (
            workload(Workload {
                clients: 101,
                ..Workload::default()
            }),
            bounds("workload.clients", "0 to 100"),
        ),
        (
            workload(Workload {
                keys: 0,
                ..Workload::default()
            }),
            bounds("workload.keys", "1 to 10000"),
        ),
        (
            workload(Workload {
                think: span(0, 5),
                ..Workload::default()
            }),
            bounds("workload.think", "1 ms to 1 h, with the minimum first"),
        ),
    ];
    let before = lab.run.trace().len();
    let frame = lab.run.frame().clone();
    for (action, error) in cases {
        assert_eq!(lab.run.act(action.clone()), Err(error), "{action:?}");
    }
    assert!(lab.run.recording().actions.is_empty());
    assert_eq!(lab.run.trace().len(), before);
    assert!(*lab.run.frame() == frame);
}

#[test]
fn a_paused_or_crashed_node_refuses_faults() {
    let mut lab = Lab::with_leader(3, 10);
    let node = n(1);
    lab.act(Action::Pause { node });
    let again = lab.run.act(Action::Pause { node });
    assert_eq!(again, Err(ActionError::AlreadyPaused(node)));
    lab.crash(node);
    for action in [
        Action::Pause { node },
        Action::Clock {
            node,
            change: ClockChange::Jump(100_000),
        },
    ] {
        assert_eq!(lab.run.act(action), Err(ActionError::Down(node)));
    }
}

#[test]
fn the_timeline_marks_faults_and_halts() {
    let mut lab = Lab::with_leader(3, 22);
    let leader = lab.leader();
    let node = lab.follower();
    partition(&mut lab, &[&[leader]]);
    lab.act(Action::Heal);
    lab.act(Action::Pause { node });
    lab.act(Action::Resume { node });
    change_disk(&mut lab, leader, DiskChange::Full(true));
    lab.request(leader, put("a", "1"));
    let marks: Vec<_> = lab
        .run
        .timeline()
        .marks
        .iter()
        .map(|mark| (mark.node, mark.kind))
        .collect();
    let expected = [
        (leader, MarkKind::Action(MarkedAction::Partition)),
        (n(1), MarkKind::Action(MarkedAction::Heal)),
        (node, MarkKind::Action(MarkedAction::Paused)),
        (node, MarkKind::Action(MarkedAction::Resumed)),
        (leader, MarkKind::Action(MarkedAction::Disk)),
        (leader, MarkKind::Halted(HaltReason::DiskFull)),
    ];
    assert!(marks.ends_with(&expected), "{marks:?}");
}
