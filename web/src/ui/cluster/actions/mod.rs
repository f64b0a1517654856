//! The commands behind the buttons below the view, and behind the keys of the presenter mode.

mod requests;

use glassraft_base::NodeId;
use glassraft_console::presets::PartitionPreset;
use glassraft_run::{Frame, NodeState};
use glassraft_world::SystemKind;
use yew::{Callback, MouseEvent};

use crate::session::{SessionCommand, Store, View};

pub(crate) use requests::{
    OPEN_FORM, Proposal, asked, open_form, recipient, refuse_write, step_through_write, write_value,
};

/// A click handler that sends the command that fits the moment of the click, if there is one.
pub(crate) fn on_click(
    store: &Store,
    choose: impl Fn(&View) -> Option<SessionCommand> + 'static,
) -> Callback<MouseEvent> {
    let store = store.clone();
    Callback::from(move |_| {
        if let Some(command) = choose(&store.view()) {
            store.send(command);
        }
    })
}

pub(crate) fn paused_node(frame: &Frame) -> Option<NodeId> {
    let mut nodes = frame.nodes.iter();
    let paused = nodes.find(|node| matches!(node.state, NodeState::Paused(_)));
    paused.map(|node| node.node)
}

/// Wakes a paused node, or else pauses the leader.
pub(crate) fn pause_or_wake(view: &View) -> Option<SessionCommand> {
    match paused_node(&view.frame) {
        Some(node) => Some(SessionCommand::RunLine(node, format!("resume {node}"))),
        None => {
            let node = view.frame.leader()?.node;
            Some(SessionCommand::RunLine(node, format!("pause {node}")))
        }
    }
}

pub(crate) fn kill_leader(view: &View) -> Option<SessionCommand> {
    Some(SessionCommand::ToggleNode(view.frame.leader()?.node))
}

pub(crate) fn is_cut(frame: &Frame) -> bool {
    frame.links.iter().any(|(_, _, link)| link.cut)
}

/// Puts the leader on the smaller side of a partition, or heals the network.
pub(crate) fn cut_or_heal(view: &View) -> Option<SessionCommand> {
    let frame = &view.frame;
    let nodes = frame.nodes.len();
    let presets = [PartitionPreset::Minority, PartitionPreset::LeaderAlone];
    let preset = presets
        .into_iter()
        .find(|preset| preset.groups(frame).is_some());
    let line = match preset {
        _ if is_cut(frame) => "heal".to_owned(),
        _ if nodes < 2 => return None,
        Some(preset) => format!("partition {}", preset.name()),
        // Without a leader, the first nodes are on the smaller side.
        None => {
            let smaller = NodeId::first(u8::try_from(((nodes - 1) / 2).max(1)).ok()?);
            let names: Vec<String> = smaller.map(|node| node.to_string()).collect();
            format!("partition {} | rest", names.join(" "))
        }
    };
    Some(SessionCommand::RunLine(NodeId::new(1)?, line))
}

/// Shows what a follower knows, or everything again.
pub(crate) fn see_as_follower(view: &View) -> Option<SessionCommand> {
    let nodes = view
        .frame
        .nodes
        .iter()
        .filter(|_| matches!(view.setup.system, SystemKind::Etcd | SystemKind::Raft));
    let follower =
        nodes.max_by_key(|node| (node.role().is_some(), node.leader != Some(node.node)))?;
    Some(SessionCommand::SeeAs(
        view.seen_by().is_none().then_some(follower.node),
    ))
}
