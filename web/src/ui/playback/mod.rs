//! Playback, in one row: buttons, the pace and the timeline.

mod conflict;
mod labels;
mod moments;
mod requests;
mod ribbon;
mod story;
mod thin;
mod timeline;

pub(crate) use thin::ThinTimeline;

use glassraft_core::trace::{BranchId, StepKind};
use glassraft_core::world::SystemKind;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::model::Speed;
use crate::session::{SessionCommand, Store, use_branches, use_store, use_view};
use crate::texts;
use crate::ui::branches::BranchList;
use crate::ui::time_dialogs::{GoTo, RunUntil};
use crate::ui::widgets::{Button, Dialog, Dropdown, Select};
use crate::words;

use conflict::Conflict;
use requests::Requests;
use story::Story;
use timeline::Timeline;

/// The kinds of steps in the order of the menu.
const KINDS: [StepKind; 6] = [
    StepKind::Change,
    StepKind::Event,
    StepKind::Message,
    StepKind::Role,
    StepKind::Commit,
    StepKind::Request,
];

#[component]
pub(crate) fn Playback() -> Html {
    html! {
        <section class="card playback" aria-label={texts::playback::label()}>
            <Conflict />
            <Story />
            <Buttons />
            <Pace />
            <div class="past">
                <Timeline />
                <Requests />
            </div>
            <Place />
            <More />
        </section>
    }
}

/// The three main buttons.
#[component]
fn Buttons() -> Html {
    let store = use_store();
    let playing = use_view(|view| view.playing);
    let button = |test_id: &'static str, title: &'static str, path, command: SessionCommand| {
        let onclick = store.on_click(command);
        html! {
            <button type="button" class="icon" data-testid={test_id} {onclick} {title} aria-label={title}>{ icon(path) }</button>
        }
    };
    let (play_words, play_path) = if playing {
        (texts::playback::pause(), "M6.5 5h4v14h-4zM13.5 5h4v14h-4z")
    } else {
        (texts::playback::play(), "M7 4.5v15l12-7.5z")
    };
    let toggle = store.on_click(SessionCommand::TogglePlay);
    html! {
        <div class="buttons">
            { button("step-back", texts::playback::step_back(), "M5 5h2.6v14H5zM19 5v14L9 12z", SessionCommand::StepBack) }
            <button type="button" class="icon primary" data-testid="play" data-playing={playing.to_string()}
                onclick={toggle} title={play_words} aria-label={play_words}>{ icon(play_path) }</button>
            { button("step", texts::playback::step(), "M16.4 5H19v14h-2.6zM5 5v14l10-7z", SessionCommand::Step) }
        </div>
    }
}

/// The slider for how long a message flies. Full speed is in the menu.
#[component]
fn Pace() -> Html {
    let store = use_store();
    let speed = use_view(|view| view.speed);
    let oninput = Callback::from(move |event: InputEvent| {
        let input = event.target_dyn_into::<HtmlInputElement>();
        let place = input.and_then(|input| input.value().parse::<usize>().ok());
        if let Some(chosen) = place.and_then(|place| Speed::ALL.get(place)) {
            store.send(SessionCommand::SetSpeed(*chosen));
        }
    });
    // The last speed is no pace.
    let last = Speed::ALL.len() - 2;
    html! {
        <label class="pace" title={texts::playback::pace()}>
            <span aria-hidden="true">{ texts::playback::slow() }</span>
            <input type="range" min="0" max={last.to_string()} step="1" data-testid="speed" data-speed={speed.name()}
                value={speed.place().min(last).to_string()} aria-label={texts::playback::pace()} aria-valuetext={words::playback::speed_name(speed)} {oninput} />
            <span aria-hidden="true">{ texts::playback::fast() }</span>
        </label>
    }
}

/// The menu for the kind of event that a step goes to.
fn step_kinds(store: &Store, present: StepKind) -> Html {
    let store = store.clone();
    let name = |each: StepKind| {
        let name = words::playback::step_name(each);
        (name.to_owned(), name.to_owned())
    };
    let on_choose = Callback::from(move |index: usize| {
        if let Some(kind) = KINDS.get(index) {
            store.send(SessionCommand::SetStepKind(*kind));
        }
    });
    let chosen = KINDS.iter().position(|kind| *kind == present);
    html! {
        <label class="field">
            <span>{ texts::playback::step_by() }</span>
            <Select test_id="step-kind" options={KINDS.map(name).to_vec()} selected={chosen} on_select={on_choose} />
        </label>
    }
}

/// Where the user is, if that is not the newest moment of the only branch: the menu of branches,
/// and the way back to the newest moment. During background work, the button that cancels it.
#[component]
fn Place() -> Html {
    let store = use_store();
    let (branches, active, _) = use_branches();
    let (busy, live) = use_view(|view| (view.busy, view.live));
    let has_scene = use_view(|view| view.throttled.scene.is_some());
    let ids: Vec<BranchId> = branches.iter().map(|branch| branch.id).collect();
    let on_choose = {
        let store = store.clone();
        Callback::from(move |index: usize| {
            if let Some(branch) = ids.get(index) {
                store.send(SessionCommand::SwitchBranch(*branch));
            }
        })
    };
    let cancel = store.on_click(SessionCommand::Cancel);
    let names = branches
        .iter()
        .map(|branch| (branch.id.0.to_string(), branch.name.clone()));
    let chosen = branches.iter().position(|branch| branch.id == active);
    let switch = (branches.len() > 1).then(|| {
        html! {
            <Select test_id="branch" label={texts::playback::branch()} options={names.collect::<Vec<_>>()} selected={chosen} on_select={on_choose} />
        }
    });
    let end = if busy {
        html! { <Button test_id="cancel" label={texts::playback::cancel()} onclick={cancel} /> }
    } else if !live && !has_scene {
        // A scene has its own way to the newest moment.
        html! {
            <Button test_id="to-live" title={texts::playback::go_to_newest()} label={texts::playback::newest()} onclick={store.on_click(SessionCommand::ToLive)} />
        }
    } else {
        html! {}
    };
    html! { <div class="place">{ switch }{ end }</div> }
}

/// The dialogs for time and branches.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Opened {
    Until,
    Place,
    Branches,
}

/// The menu for what is needed less often.
#[component]
fn More() -> Html {
    // The content of the dialog, which stays while it closes, and whether it is open.
    let opened = use_state_eq(|| (Opened::Until, false));
    let store = use_store();
    let kind = use_view(|view| view.step_kind);
    // The programs of students cannot go back.
    let has_branches = use_view(|view| view.setup.system_kind() != SystemKind::Maelstrom);
    let opens = |which: Opened, test_id: &'static str, name: &'static str, title: &'static str| {
        let opened = opened.setter();
        let onclick = Callback::from(move |_: MouseEvent| opened.set((which, true)));
        html! { <Button {test_id} {title} label={name} {onclick} /> }
    };
    let (which, open) = *opened;
    let on_close = {
        let opened = opened.setter();
        use_callback(which, move |(), which| opened.set((*which, false)))
    };
    let on_done = on_close.clone();
    let (title, test_id, content) = match which {
        Opened::Until => (
            texts::time_dialogs::run_until_title(),
            "until-dialog",
            html! { <RunUntil {on_done} /> },
        ),
        Opened::Place => (
            texts::time_dialogs::go_to_title(),
            "place-dialog",
            html! { <GoTo {on_done} /> },
        ),
        Opened::Branches => (
            texts::branches::title(),
            "branches-dialog",
            html! { <BranchList {on_done} /> },
        ),
    };
    let full_speed = store.on_click(SessionCommand::SetSpeed(Speed::Max));
    html! {
        <div class="more">
            <Dropdown test_id="time-menu" label="⋯" title={texts::playback::more()}>
                { step_kinds(&store, kind) }
                <Button test_id="to-start" label={texts::playback::go_to_start()} onclick={store.on_click(SessionCommand::GoTo(0))} />
                { opens(Opened::Place, "go-to", texts::time_dialogs::go_to(), texts::time_dialogs::go_to_hint()) }
                { opens(Opened::Until, "until", texts::time_dialogs::run_until(), texts::time_dialogs::run_until_hint()) }
                if has_branches { { opens(Opened::Branches, "branches", texts::branches::open(), texts::branches::open_hint()) } }
                <Button test_id="full-speed" title={texts::playback::full_speed_hint()} label={texts::playback::full_speed()} onclick={full_speed} />
            </Dropdown>
            <Dialog {open} {on_close} {title} {test_id}>{ content }</Dialog>
        </div>
    }
}

fn icon(d: &'static str) -> Html {
    html! { <svg viewBox="0 0 24 24" aria-hidden="true"><path {d} /></svg> }
}
