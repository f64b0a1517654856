//! The buttons below the stage: write a value, cut the network, step back. The presenter mode has keys for the same.

use glassraft_core::base::NodeId;
use glassraft_core::console::presets::PartitionPreset;
use glassraft_core::kubernetes::is_own_key;
use glassraft_core::narration::{Subject, recent_keys};
use glassraft_core::trace::{Frame, NodeFrame};
use yew::prelude::*;

use crate::session::{SessionCommand, View, use_store, use_view};
use crate::texts;
use crate::ui::stage::{Stage, hidden_messages};
use crate::ui::widgets::Button;
use crate::words;

/// The values that are written, one after the other.
const BOOKS: [&str; 4] = ["dune", "emma", "solaris", "walden"];

/// Writes the next book under the first key that the catalogs show, unless it is an object of Kubernetes.
pub(crate) fn write_value(view: &View) -> Option<SessionCommand> {
    let frame = &view.frame;
    let running = frame.nodes.iter().find(|node| node.role().is_some());
    let node = frame.leader().or(running)?;
    let system = view.setup.system;
    let keys = recent_keys(frame, 1);
    let key = keys
        .first()
        .filter(|key| !is_own_key(key))
        .and_then(|key| plain(key))
        .unwrap_or(words::systems::first_keys(system)[0]);
    let value = next_book(last_value(node, key.as_bytes()).as_deref());
    let is_new = node.held(key.as_bytes()).is_none();
    let line = words::systems::write_line(system, key, value, is_new);
    Some(SessionCommand::RunLine(node.node, line))
}

fn kill_leader(view: &View) -> Option<SessionCommand> {
    Some(SessionCommand::ToggleNode(view.frame.leader()?.node))
}

/// A key that can be typed without quotes.
fn plain(key: &[u8]) -> Option<&str> {
    let key = str::from_utf8(key).ok()?;
    let is_plain = |letter: char| letter.is_ascii_alphanumeric() || "/_-.:".contains(letter);
    (!key.starts_with('-') && key.chars().all(is_plain)).then_some(key)
}

/// The last value of a key in a node's log, or else in its catalog.
fn last_value(node: &NodeFrame, key: &[u8]) -> Option<Vec<u8>> {
    let written = node.newest_entries().find_map(|entry| {
        let subject = Subject::of_entry(entry);
        let value = subject
            .value()
            .filter(|_| subject.written_key() == Some(key));
        value.map(<[u8]>::to_vec)
    });
    written.or_else(|| Some(node.held(key)?.into_owned()))
}

fn next_book(last: Option<&[u8]>) -> &'static str {
    let place = BOOKS.iter().position(|book| Some(book.as_bytes()) == last);
    BOOKS[place.map_or(0, |place| place + 1) % BOOKS.len()]
}

fn is_cut(frame: &Frame) -> bool {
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

/// The stage of the whole page, with the buttons below it.
#[component]
pub(crate) fn StageWithActions() -> Html {
    let shows_all = use_state_eq(|| false);
    let set = shows_all.setter();
    let on_show = use_callback((), move |all: bool, ()| set.set(all));
    let has_scene = use_view(|view| view.throttled.scene.is_some());
    html! {
        <Stage shows_all={*shows_all && !has_scene}>
            if !has_scene { <QuickActions shows_all={*shows_all} {on_show} /> }
        </Stage>
    }
}

#[derive(PartialEq, Properties)]
struct QuickActionsProps {
    shows_all: bool,
    on_show: Callback<bool>,
}

#[component]
fn QuickActions(props: &QuickActionsProps) -> Html {
    let store = use_store();
    let (is_cut, nodes) = use_view(|view| (is_cut(&view.frame), view.frame.nodes.len()));
    // Then `kubectl` writes.
    let has_kubernetes = use_view(|view| view.throttled.frame.has_kubernetes());
    let act = |command: fn(&View) -> Option<SessionCommand>| {
        let store = store.clone();
        Callback::from(move |_: MouseEvent| {
            if let Some(command) = command(&store.view()) {
                store.send(command);
            }
        })
    };
    html! {
        <div class="quick-actions" role="group" aria-label={texts::quick_actions::label()}>
            if has_kubernetes {
                <Button test_id="try-kill" label={texts::quick_actions::crash_leader()} onclick={act(kill_leader)} />
            } else {
                <Button test_id="try-put" label={texts::quick_actions::write()} onclick={act(write_value)} />
            }
            if nodes > 1 {
                <Button test_id="try-cut" label={if is_cut { texts::quick_actions::heal() } else { texts::quick_actions::cut() }} onclick={act(cut_or_heal)} />
            }
            <Button test_id="try-back" label={texts::quick_actions::step_back()} onclick={store.on_click(SessionCommand::StepBack)} />
            <Hidden shows_all={props.shows_all} on_show={props.on_show.clone()} />
        </div>
    }
}

/// How many messages are not drawn at a pause, and the button that shows them.
#[component]
fn Hidden(props: &QuickActionsProps) -> Html {
    let count = use_view(|view| {
        if view.playing {
            0
        } else {
            hidden_messages(view)
        }
    });
    let is_live = use_view(|view| {
        let cluster = view.throttled.cluster.as_ref();
        cluster.is_some_and(|cluster| cluster.may_act)
    });
    let toggle = |shows_all: bool| props.on_show.reform(move |_: MouseEvent| shows_all);
    let (text, action) = match (props.shows_all, count) {
        (true, _) => (
            texts::quick_actions::all_shown().to_owned(),
            Some((texts::quick_actions::hide(), toggle(false))),
        ),
        (false, 0) if is_live => (texts::quick_actions::live_note().to_owned(), None),
        (false, 0) => (texts::quick_actions::note().to_owned(), None),
        (false, count) => (
            texts::quick_actions::hidden(count).text(),
            Some((texts::quick_actions::show(), toggle(true))),
        ),
    };
    let button = action.map(|(label, onclick)| {
        html! { <button type="button" class="plain" data-testid="show-messages" {onclick}>{ label }</button> }
    });
    html! { <p>{ text }{ " " }{ for button }</p> }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_next_book_is_another_one() {
        assert_eq!(next_book(None), "dune");
        assert_eq!(next_book(Some(b"dune")), "emma");
        assert_eq!(next_book(Some(b"walden")), "dune");
        assert_eq!(next_book(Some(b"ubik")), "dune");
    }

    #[test]
    fn only_plain_keys_are_typed() {
        assert_eq!(plain(b"/shelf/4"), Some("/shelf/4"));
        assert_eq!(plain(b"a b"), None);
        assert_eq!(plain(b"--x"), None);
        assert_eq!(plain(&[0xff]), None);
    }
}
