//! The commands behind the buttons below the view, and behind the keys of the presenter mode.

#[cfg(all(test, not(target_family = "wasm")))]
mod tests;

use glassraft_base::NodeId;
use glassraft_base::kubernetes::is_own_key;
use glassraft_console::presets::PartitionPreset;
use glassraft_explanation::narration::recent_keys;
use glassraft_lessons::fresh_values::fresh_values;
use glassraft_run::{Frame, NodeFrame, NodeState};
use yew::{Callback, MouseEvent};

use crate::model::{Draft, DraftError, Prompt};
use crate::session::{LectureCommand, SessionCommand, Store, View};
use crate::words;

/// The node that is asked to write: the one whose view is shown, the leader, or else any that runs.
fn writer(view: &View) -> Option<&NodeFrame> {
    let frame = &view.frame;
    let shown = view.seen_by().and_then(|node| frame.node(node));
    let running = frame.nodes.iter().find(|node| node.role().is_some());
    Some(shown.or(frame.leader()).or(running)?)
}

/// The key that was written last, unless it is an object of Kubernetes.
pub(crate) fn first_key(view: &View) -> String {
    let keys = recent_keys(&view.frame, 1);
    let own = keys.first().filter(|key| !is_own_key(key));
    let key = own.and_then(|key| plain(key));
    key.unwrap_or(words::systems::first_key(view.setup.system_kind()))
        .to_owned()
}

/// A value that the run has not written yet.
pub(crate) fn fresh_value(store: &Store) -> String {
    let is_followed = store.view().throttled.cluster.is_some();
    store.query(|session| {
        // A line for the cluster of a process enters the run only when that process has answered.
        let sent = if is_followed {
            session.history()
        } else {
            Vec::new()
        };
        let mut values = fresh_values(session.run());
        values
            .find(|value| !sent.iter().any(|line| line.ends_with(value)))
            .unwrap_or_default()
    })
}

fn fresh_write(store: &Store) -> Option<(NodeId, String)> {
    let view = store.view();
    let draft = Draft {
        key: first_key(&view),
        value: fresh_value(store),
    };
    own_line(&view, &draft).ok()
}

/// Writes a fresh value.
pub(crate) fn write_value(store: &Store) -> Option<SessionCommand> {
    fresh_write(store).map(|(node, line)| SessionCommand::RunLine(node, line))
}

/// Writes a fresh value, one step at a time.
pub(crate) fn step_through_write(store: &Store) -> Option<SessionCommand> {
    fresh_write(store).map(|(node, line)| SessionCommand::StepThrough(node, line))
}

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

/// Asks for a value of the user.
pub(crate) fn ask_for_value(view: &View) -> SessionCommand {
    let draft = Draft {
        key: first_key(view),
        value: String::new(),
    };
    let ask = LectureCommand::Ask(Some(Prompt::Write(draft)));
    SessionCommand::Lecture(ask)
}

/// The node and the line that write what the user has typed.
pub(crate) fn own_line(view: &View, draft: &Draft) -> Result<(NodeId, String), DraftError> {
    let node = writer(view).ok_or(DraftError::NoNode)?;
    let (setup, frame) = (&*view.setup, &view.frame);
    let line = words::ask::Asked { setup, frame, node }.write(draft)?;
    Ok((node.node, line))
}

/// The first node that is paused.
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

/// A key that can be typed without quotes.
fn plain(key: &[u8]) -> Option<&str> {
    let key = str::from_utf8(key).ok()?;
    let is_plain = |letter: char| letter.is_ascii_alphanumeric() || "/_-.:".contains(letter);
    (!key.starts_with('-') && key.chars().all(is_plain)).then_some(key)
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
    let nodes = view.frame.nodes.iter().filter(|_| view.has_outcomes());
    let follower =
        nodes.max_by_key(|node| (node.role().is_some(), node.leader != Some(node.node)))?;
    Some(SessionCommand::SeeAs(
        view.seen_by().is_none().then_some(follower.node),
    ))
}
