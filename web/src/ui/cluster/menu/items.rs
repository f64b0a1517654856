//! The items of menus.

use glassraft_base::{NodeId, Role};
use glassraft_console::presets;
use glassraft_lessons::sides::{Sides, move_node};
use glassraft_run::{Frame, NodeFrame, NodeState};
use glassraft_world::orders::Order;
use glassraft_world::{
    Action, ClockChange, DiskChange, EventId, LinkChange, MessageFault, ProgramAction, Setup,
};

use crate::model::{FormSubject, MenuAction, MenuTarget, MessageFlag, Prompt};
use crate::session::{Clock, View};

/// The most messages that the menu of a merged arrow lists.
const MAX_LISTED_MESSAGES: usize = 12;

/// The effect of an item.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum MenuChoice {
    /// Take these actions.
    Act(Vec<Action>),
    /// Open another menu.
    Open(MenuTarget),
    /// Ask something beside the picture.
    Ask(Prompt),
    /// Put this node into the client's form.
    Request(NodeId),
    /// Remove this member from etcd, which takes a client's request.
    Remove(NodeId),
    /// Show only what this node knows.
    SeeAs(NodeId),
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct MenuItem {
    pub(crate) action: MenuAction,
    pub(crate) choice: MenuChoice,
}

#[derive(Default)]
struct Rows {
    items: Vec<MenuItem>,
}

impl Rows {
    fn act(&mut self, action: MenuAction, actions: impl IntoIterator<Item = Action>) {
        self.row(action, MenuChoice::Act(actions.into_iter().collect()));
    }

    fn row(&mut self, action: MenuAction, choice: MenuChoice) {
        self.items.push(MenuItem { action, choice });
    }

    fn form(&mut self, action: MenuAction, subject: FormSubject) {
        self.row(action, MenuChoice::Open(MenuTarget::Form(subject)));
    }
}

/// The items that are possible now.
pub(super) fn items(target: MenuTarget, view: &View, clock: &Clock) -> Vec<MenuItem> {
    let mut rows = Rows::default();
    let frame = &clock.frame;
    match target {
        MenuTarget::Node(node) => {
            if let Some(of) = frame.node(node) {
                node_rows(&mut rows, frame, of, &view.setup);
            }
        }
        MenuTarget::LinksOf(node) => links_of(&mut rows, frame, node),
        MenuTarget::TransferLeadership(node) => hand_over(&mut rows, frame, node),
        // A form has fields and no items.
        MenuTarget::Form(_) => {}
        MenuTarget::Link(a, b) => link_rows(&mut rows, frame, (a, b), &view.setup),
        MenuTarget::Messages(from, to) => messages_on_link(&mut rows, frame, from, to),
        MenuTarget::Message(sent) => {
            if frame.in_flight.get(sent).is_some() {
                message_rows(&mut rows, frame, sent);
            }
        }
    }
    let mut items = rows.items;
    if view.seen_by().is_some() {
        // The other items would tell who leads, and which links are cut.
        items.retain(|item| {
            matches!(
                item.action,
                MenuAction::Crash
                    | MenuAction::Restart
                    | MenuAction::Pause
                    | MenuAction::Resume
                    | MenuAction::Campaign
            )
        });
    }
    items.retain(|item| item.action.works_in(view.setup.system));
    items.retain(
        |item| !matches!(&item.choice, MenuChoice::Act(actions) if !is_allowed(view, actions)),
    );
    items
}

/// Whether the actions cut no link, or the open task allows that.
pub(crate) fn is_allowed(view: &View, actions: &[Action]) -> bool {
    let cuts = |action: &Action| {
        matches!(
            action,
            Action::Partition { .. }
                | Action::Link {
                    change: LinkChange::Cut(true),
                    ..
                }
        )
    };
    let task = view.throttled.task.as_ref();
    task.is_none_or(|open| open.prepared.allows("cut")) || !actions.iter().any(cuts)
}

/// The nodes that `node` reaches once it has joined the side of `host`.
pub(crate) fn companions(frame: &Frame, node: NodeId, host: NodeId) -> Vec<NodeId> {
    let Sides { groups, bridge } = Sides::of(frame);
    let side = groups.into_iter().filter(|group| group.contains(&host));
    side.flatten()
        .chain(bridge)
        .filter(|other| *other != node)
        .collect()
}

/// Pauses the client programs at a node, or lets them continue.
fn client_rows(rows: &mut Rows, frame: &Frame, node: NodeId) {
    let programs = || {
        frame
            .programs
            .iter()
            .filter(|(_, program)| program.node == node)
    };
    for pause in [true, false] {
        let programs = programs().filter(|(_, program)| program.is_paused != pause);
        let actions: Vec<_> = programs
            .map(|(program, _)| Action::Program {
                program: *program,
                input: ProgramAction::pause(pause),
            })
            .collect();
        if !actions.is_empty() {
            rows.act(MenuAction::PauseClients(pause), actions);
        }
    }
}

fn node_rows(rows: &mut Rows, frame: &Frame, of: &NodeFrame, setup: &Setup) {
    let node = of.node;
    match of.state {
        NodeState::Removed => return,
        NodeState::Down => {
            rows.act(MenuAction::Restart, [Action::Restart { node }]);
            rows.act(MenuAction::Wipe, [Action::Wipe { node }]);
        }
        NodeState::Up(role) => {
            rows.act(MenuAction::Crash, [Action::Crash { node }]);
            rows.act(MenuAction::Pause, [Action::Pause { node }]);
            if role == Role::Leader {
                rows.row(
                    MenuAction::TransferLeadership,
                    MenuChoice::Open(MenuTarget::TransferLeadership(node)),
                );
            } else {
                rows.act(MenuAction::Campaign, [Action::Campaign { node }]);
                if let Some(leader) = frame.leader() {
                    let from = leader.node;
                    rows.act(
                        MenuAction::TakeLeadership,
                        [Action::TransferLeader {
                            node: from,
                            to: node,
                        }],
                    );
                }
            }
            rows.form(
                MenuAction::ElectionTimeout,
                FormSubject::ElectionTimeout(node),
            );
            if frame.nodes.len() > 1 {
                rows.row(MenuAction::HandMessage, MenuChoice::Ask(Prompt::Hand(node)));
            }
        }
        NodeState::Paused(_) => {
            rows.act(MenuAction::Resume, [Action::Resume { node }]);
            rows.act(MenuAction::Crash, [Action::Crash { node }]);
        }
    }
    if of.role().is_some() {
        rows.row(MenuAction::Ask, MenuChoice::Request(node));
        rows.row(MenuAction::SeeAs(node), MenuChoice::SeeAs(node));
    }
    client_rows(rows, frame, node);
    if of.has_paper_raft() {
        paper_rows(rows, frame, of);
    } else if frame.leader().is_some_and(|leader| {
        let members = &leader.configuration;
        members.voters != [node] && (members.is_voter(node) || members.learners.contains(&node))
    }) {
        rows.row(MenuAction::Member(false), MenuChoice::Remove(node));
    }
    network_rows(rows, frame, node);
    machine_rows(rows, of, setup);
}

fn network_rows(rows: &mut Rows, frame: &Frame, node: NodeId) {
    let groups = Sides::of(frame).groups;
    let hosts = groups
        .iter()
        .filter(|group| !group.contains(&node))
        .map(|group| group[0]);
    let all = frame.nodes.iter().map(|other| other.node).collect();
    let moves = [(MenuAction::Isolate, Vec::new())]
        .into_iter()
        .chain(hosts.map(|host| (MenuAction::Join(host), companions(frame, node, host))))
        .chain([(MenuAction::Reconnect, all)]);
    for (action, reached) in moves {
        let actions = move_node(frame, node, &reached);
        if !actions.is_empty() {
            rows.act(action, actions);
        }
    }
    let receivers = frame
        .nodes
        .iter()
        .map(|other| other.node)
        .filter(|to| *to != node && !is_cut(frame, node, *to));
    let cuts = Vec::from_iter(receivers.map(|to| link(node, to, LinkChange::Cut(true))));
    if !cuts.is_empty() {
        rows.act(MenuAction::CutOutgoing, cuts);
    }
    if frame.nodes.len() > 1 {
        rows.row(
            MenuAction::Links,
            MenuChoice::Open(MenuTarget::LinksOf(node)),
        );
    }
}

/// Adds the items for snapshots and membership changes in the paper's Raft.
fn paper_rows(rows: &mut Rows, frame: &Frame, of: &NodeFrame) {
    let node = of.node;
    if matches!(of.state, NodeState::Up(_)) {
        if of.applied > of.snapshot_index {
            rows.act(MenuAction::TakeSnapshot, [Order::Snapshot(None).at(node)]);
        }
        rows.act(
            MenuAction::CrashInSnapshot,
            [Order::CrashInSnapshot.at(node)],
        );
    }
    let Some(leader) = frame
        .leader()
        .filter(|own| own.configuration.outgoing.is_empty())
    else {
        return;
    };
    if leader.configuration.voters != [node] {
        let joins = !leader.configuration.is_voter(node);
        let order = if joins {
            Order::AddMember(node)
        } else {
            Order::RemoveMember(node)
        };
        rows.act(MenuAction::Member(joins), [order.at(leader.node)]);
    }
    if leader.node == node && frame.nodes.len() > 1 {
        rows.form(MenuAction::ChangeMembers, FormSubject::Membership);
    }
}

fn machine_rows(rows: &mut Rows, of: &NodeFrame, setup: &Setup) {
    let node = of.node;
    let machine = of.machine;
    let disk = |change| [Action::Disk { node, change }];
    let default = setup.disk.sync;
    if machine.sync_latency.is_some_and(|sync| sync != default) {
        rows.act(MenuAction::DiskDefault, disk(DiskChange::Sync(default)));
    } else {
        rows.act(
            MenuAction::DiskSlow,
            disk(DiskChange::Sync(presets::SLOW_SYNC)),
        );
    }
    let full = !machine.disk_full;
    rows.act(MenuAction::DiskFull(full), disk(DiskChange::Full(full)));
    rows.form(MenuAction::DiskSettings, FormSubject::Disk(node));
    let (action, ppm) = match machine.clock_ppm {
        0 => (MenuAction::ClockFast, presets::FAST_PPM),
        _ => (MenuAction::ClockDefault, 0),
    };
    let change = ClockChange::Rate(ppm);
    rows.act(action, [Action::Clock { node, change }]);
    rows.form(MenuAction::ClockSettings, FormSubject::Clock(node));
    rows.form(MenuAction::NodeSettings, FormSubject::Options(node));
}

/// Adds an item for each voter to which the leader can transfer its leadership.
fn hand_over(rows: &mut Rows, frame: &Frame, node: NodeId) {
    let leader = frame.node(node);
    let voters = leader.map_or(&[][..], |leader| &leader.configuration.voters[..]);
    for to in voters.iter().copied().filter(|to| *to != node) {
        rows.act(
            MenuAction::TransferTo(to),
            [Action::TransferLeader { node, to }],
        );
    }
}

fn is_cut(frame: &Frame, from: NodeId, to: NodeId) -> bool {
    frame.links.get(from, to).cut
}

fn link(from: NodeId, to: NodeId, change: LinkChange) -> Action {
    Action::Link { from, to, change }
}

fn both(a: NodeId, b: NodeId, change: LinkChange) -> [Action; 2] {
    [link(a, b, change), link(b, a, change)]
}

fn cut_both(a: NodeId, b: NodeId, cut: bool) -> [Action; 2] {
    both(a, b, LinkChange::Cut(cut))
}

fn links_of(rows: &mut Rows, frame: &Frame, node: NodeId) {
    let all = frame.nodes.iter().map(|other| other.node);
    let others = all.filter(|other| *other != node);
    for other in others.clone() {
        let cuts = !(is_cut(frame, node, other) && is_cut(frame, other, node));
        rows.act(
            MenuAction::CutLinkTo(other, cuts),
            cut_both(node, other, cuts),
        );
    }
    for other in others {
        rows.row(
            MenuAction::LinkTo(other),
            MenuChoice::Open(MenuTarget::Link(node, other)),
        );
    }
}

fn link_rows(rows: &mut Rows, frame: &Frame, (a, b): (NodeId, NodeId), setup: &Setup) {
    let there = is_cut(frame, a, b);
    let back = is_cut(frame, b, a);
    if !(there && back) {
        rows.act(MenuAction::Cut(true), cut_both(a, b, true));
    }
    if there || back {
        rows.act(MenuAction::Cut(false), cut_both(a, b, false));
    }
    for (from, to, is_cut) in [(a, b, there), (b, a, back)] {
        let change = LinkChange::Cut(!is_cut);
        rows.act(
            MenuAction::CutOneWay(from, to, !is_cut),
            [link(from, to, change)],
        );
    }
    let now = frame.links.get(a, b);
    let default = &setup.network;
    let is_changed = now
        .latency
        .is_some_and(|latency| latency != default.latency);
    let (action, latency) = if is_changed {
        (MenuAction::LinkDefault, default.latency)
    } else {
        (MenuAction::LinkSlow, presets::SLOW_LINK)
    };
    rows.act(action, both(a, b, LinkChange::Latency(latency)));
    let lossy = now.loss_ppm.is_some_and(|ppm| ppm != default.loss_ppm);
    let ppm = if lossy {
        default.loss_ppm
    } else {
        presets::LOSSY_PPM
    };
    rows.act(
        MenuAction::LinkLossy(!lossy),
        both(a, b, LinkChange::Loss(ppm)),
    );
    rows.form(MenuAction::LinkSettings, FormSubject::Link(a, b));
    for (from, to) in [(a, b), (b, a)] {
        rows.form(
            MenuAction::DirectionSettings(from, to),
            FormSubject::Direction(from, to),
        );
    }
}

/// Adds an item for each of the oldest messages from one node to another. Plain heartbeats are left out.
fn messages_on_link(rows: &mut Rows, frame: &Frame, from: NodeId, to: NodeId) {
    let flights = frame.in_flight.by_age().into_iter().filter(|flight| {
        let packet = &flight.packet;
        let is_plain = frame.is_heartbeat(packet)
            && frame.news(packet).is_none()
            && MessageFlag::of(frame, flight).is_none_or(|flag| flag == MessageFlag::Doomed);
        (packet.from, packet.to) == (from, to) && !is_plain
    });
    for flight in flights.take(MAX_LISTED_MESSAGES) {
        rows.row(
            MenuAction::Message(flight.sent, flight.packet),
            MenuChoice::Open(MenuTarget::Message(flight.sent)),
        );
    }
}

fn message_rows(rows: &mut Rows, frame: &Frame, sent: EventId) {
    let held = frame
        .in_flight
        .get(sent)
        .is_some_and(|flight| flight.arrives_at.is_none());
    let message = |fault| [Action::Message { sent, fault }];
    if held {
        rows.act(MenuAction::Release, message(MessageFault::Release));
    } else {
        rows.act(MenuAction::Deliver, message(MessageFault::Deliver));
    }
    rows.act(MenuAction::Drop, message(MessageFault::Drop));
    // A held message can only be released or dropped.
    if !held {
        rows.act(MenuAction::Duplicate, message(MessageFault::Duplicate));
        rows.form(MenuAction::Delay, FormSubject::MessageDelay(sent));
        rows.act(MenuAction::Hold, message(MessageFault::Hold));
    }
}
