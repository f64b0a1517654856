//! The help dialog: keys and legend.

use glassraft_base::{NodeId, Role};
use glassraft_lessons::scene::Picture;
use glassraft_world::{MessageKind, Packet, SystemKind};
use yew::prelude::*;

use crate::model::{DisplayState, ManualPage, MessageFlag};
use crate::session::use_view;
use crate::texts::{self, Voice, keys};
use crate::ui::search::search_key;
use crate::ui::views::{
    flag_shape, marks_of_columns, marks_of_logs, marks_of_network, marks_of_sequence,
    message_shape, node_shape,
};
use crate::ui::widgets::{Dialog, phrase_html};
use crate::words;

use super::language::LanguageField;

/// The messages in the legend.
const MESSAGES: [MessageKind; 11] = [
    MessageKind::VoteRequest,
    MessageKind::VoteResponse,
    MessageKind::Append,
    MessageKind::AppendResponse,
    MessageKind::Heartbeat,
    MessageKind::HeartbeatResponse,
    MessageKind::Proposal,
    MessageKind::ReadIndex,
    MessageKind::ReadIndexResponse,
    MessageKind::LeaseRequest,
    MessageKind::LeaseResponse,
];

/// How many of these the paper's Raft has.
const MESSAGES_OF_PAPER: usize = 6;

/// The nodes in the legend.
const STATES: [DisplayState; 7] = [
    DisplayState::Up(Role::Follower),
    DisplayState::Up(Role::PreCandidate),
    DisplayState::Up(Role::Candidate),
    DisplayState::Up(Role::Leader),
    DisplayState::Learner,
    DisplayState::Paused(Role::Follower),
    DisplayState::Crashed,
];

#[derive(PartialEq, Properties)]
pub(crate) struct HelpProps {
    pub(crate) open: bool,
    pub(crate) on_close: Callback<()>,
}

#[component]
pub(crate) fn Help(props: &HelpProps) -> Html {
    let (voice, system) = use_view(|view| (view.voice, view.setup.system_kind()));
    let picture = use_view(|view| view.picture);
    html! {
        <Dialog open={props.open} on_close={props.on_close.clone()} title={texts::help::title()} test_id="help-dialog"
            manual={ManualPage::Keys}>
            if props.open {
                <div class="columns">
                    { keys() }
                    { shapes(voice, system) }
                    { marks(texts::help::network(), marks_of_network()) }
                    { marks_of_picture(picture, voice, system) }
                </div>
                <p class="note">{ texts::help::about() }</p>
            }
        </Dialog>
    }
}

fn keys() -> Html {
    let all: [(&[&'static str], &'static str); 29] = [
        (&[keys::space()], texts::help::play_or_press()),
        (&["→", keys::page_down()], texts::help::step_forward()),
        (&["←", keys::page_up()], texts::help::step_back()),
        (&[">"], texts::outcomes::skip()),
        (&[keys::home(), keys::end()], texts::help::go_to_ends()),
        (
            &[texts::undo::undo_key(), texts::undo::redo_key()],
            texts::undo::help(),
        ),
        (&["."], texts::help::play_or_darken()),
        (&[","], texts::views::next()),
        (&["A", "…", "D"], texts::help::answer()),
        (&["W", "C"], texts::help::write_or_cut()),
        (&["E"], texts::quick_actions::step_through()),
        (&["L", "R", "B"], texts::help::crash_or_restart_presenting()),
        (&["T", "I"], texts::help::type_or_ask()),
        (&["M", "↑", "↓"], texts::catalog::help()),
        (&["P"], texts::help::pause_leader()),
        (&["K"], texts::knowledge::key()),
        (&["N", "Z"], texts::help::start_anew()),
        (&["S"], texts::help::speaker()),
        (&["O", "0"], texts::plan::keys()),
        (&["+", "−"], texts::help::change_speed()),
        (&["1", "…", "9"], texts::help::crash_or_restart()),
        (&[keys::shift_enter(), "↓"], texts::help::open_menu()),
        (&["a", "…", "z"], texts::help::type_command()),
        (&["/", "`"], texts::help::focus_console()),
        (&[keys::tab(), "↑"], texts::help::complete()),
        (
            &[keys::control_c(), keys::control_d()],
            texts::help::stop_command(),
        ),
        (&[keys::escape()], texts::help::close()),
        (&[search_key()], texts::search::title()),
        (&["?"], texts::help::show_help()),
    ];
    let row = |(keys, what): (&[&'static str], &'static str)| {
        let keys = keys.iter().map(|&key| html! { <kbd {key}>{ key }</kbd> });
        html! { <div key={what}><dt>{ for keys }</dt><dd>{ what }</dd></div> }
    };
    html! {
        <section>
            <h3>{ texts::help::keys() }</h3>
            <dl>{ for all.into_iter().map(row) }</dl>
        </section>
    }
}

/// The shapes of nodes, messages and log entries. The language has room below them.
fn shapes(voice: Voice, system: SystemKind) -> Html {
    let extensions = [DisplayState::Up(Role::PreCandidate), DisplayState::Learner];
    let has = |state: &DisplayState| system != SystemKind::Raft || !extensions.contains(state);
    let states = STATES.into_iter().filter(has).map(|state| {
        let name = words::views::role(voice, system, state);
        item(name, node_shape(state, 11.0))
    });
    let count = match system {
        SystemKind::Etcd => MESSAGES.len(),
        SystemKind::Raft => MESSAGES_OF_PAPER,
        // The messages of other systems have their names beside them.
        _ => 0,
    };
    let messages = MESSAGES.into_iter().take(count).filter_map(|kind| {
        let packet = example(kind)?;
        let name = words::views::message(voice, kind);
        Some(item(name, message_shape(&packet, 1.0)))
    });
    let flags = MessageFlag::ALL.into_iter().filter_map(|flag| {
        let packet = example(MessageKind::Append)?;
        let shape = html! { <>{ message_shape(&packet, 1.0) }{ flag_shape(flag, 1.0) }</> };
        Some(item(words::views::flag(flag), shape))
    });
    let kinds = [
        (texts::help::committed(), ""),
        (texts::help::uncommitted(), "uncommitted"),
        (texts::help::unsynced(), "uncommitted unsynced"),
        (texts::help::doomed(), "uncommitted doomed"),
    ];
    let entries = kinds.map(|(name, class)| {
        html! {
            <div key={name}><dt><span class={classes!("entry", "term-4", class)}><b>{ "4" }</b></span></dt><dd>{ name }</dd></div>
        }
    });
    html! {
        <section>
            <h3>{ texts::help::shapes() }</h3>
            <dl class="shapes">{ for states }{ for messages }</dl>
            <h3>{ texts::help::flags() }</h3>
            <dl class="shapes">{ for flags }</dl>
            <h3>{ texts::help::entries() }</h3>
            <dl class="shapes">{ for entries }</dl>
            <div class="languages">
                <LanguageField test_id="help-language" focused="help-language" />
                <p class="note" data-testid="translations">{ phrase_html(&texts::help::translations()) }</p>
            </div>
        </section>
    }
}

/// The marks that only the shown view has.
fn marks_of_picture(picture: Picture, voice: Voice, system: SystemKind) -> Html {
    match picture {
        Picture::Logs => marks(texts::logs_view::label(), marks_of_logs()),
        Picture::Sequence => marks(texts::sequence::label(), marks_of_sequence(voice, system)),
        Picture::Roles => Html::default(),
        _ => marks(texts::help::columns(), marks_of_columns()),
    }
}

fn marks(title: &'static str, samples: Vec<(&'static str, Html)>) -> Html {
    let items = samples.into_iter().map(|(name, shape)| item(name, shape));
    html! { <section><h3>{ title }</h3><dl>{ for items }</dl></section> }
}

fn item(name: &'static str, shape: Html) -> Html {
    html! {
        <div>
            <dt><svg class="sample" viewBox="-18 -18 36 36" width="36" height="36" aria-hidden="true">{ shape }</svg></dt>
            <dd>{ name }</dd>
        </div>
    }
}

/// An example of a message, for its shape.
fn example(kind: MessageKind) -> Option<Packet> {
    Some(Packet {
        kind,
        from: NodeId::new(1)?,
        to: NodeId::new(2)?,
        term: 1,
        index: 0,
        log_term: 0,
        label: 0,
        commit: 0,
        entries: 1,
        reject: false,
    })
}
