//! The bar that moves through time: labelled buttons, the timeline and the pace.

mod buttons;
mod conflict;
mod held;
mod labels;
mod moments;
mod no_return;
mod requests;
mod term_bar;
mod thin_timeline;
mod timeline;
mod violation_chart;

pub(crate) use thin_timeline::ThinTimeline;

use glassraft_component::component;
use glassraft_run::{BranchId, StepKind};
use glassraft_world::SystemKind;
use icondata_lu::{LuGauge, LuTerminal};
use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::model::Speed;
use crate::session::{SessionCommand, use_branches, use_store, use_view};
use crate::texts::{self, branches, time_dialogs};
use crate::ui::cluster::tools::branches::BranchList;
use crate::ui::cluster::tools::time_dialogs::{GoTo, RunUntil};
use crate::ui::cluster::undo::UndoButtons;
use crate::ui::cluster::why::WhyButton;
use crate::ui::shared::widgets::{Button, Dialog, DialogSize, Dropdown, Select, Weight};
use crate::{browser, words};

use buttons::Buttons;
use conflict::Conflict;
use held::{HeldProps, use_held};
use requests::Requests;
use timeline::Timeline;
use violation_chart::Story;

/// The kinds of steps in the order of the menu.
const KINDS: [Option<StepKind>; 7] = [
    None,
    Some(StepKind::Change),
    Some(StepKind::Event),
    Some(StepKind::Message),
    Some(StepKind::Role),
    Some(StepKind::Commit),
    Some(StepKind::Request),
];

#[component]
pub(crate) fn Playback() -> Html {
    let is_open = use_view(|view| view.drawer.is_some());
    let onclick = use_store().on_click(SessionCommand::ToggleDrawer);
    // A lesson has buttons of its own, until the user leaves its script.
    let is_scripted = use_view(|view| {
        view.throttled
            .lesson
            .as_ref()
            .is_some_and(|lesson| !lesson.left)
    });
    let is_desk = browser::use_desk();
    let has_lesson = use_view(|view| view.throttled.lesson.is_some());
    let is_scrubbing = use_state_eq(|| false);
    let on_scrub = use_callback(is_scrubbing.setter(), |is_down, set| set.set(is_down));
    html! {
        <section class={classes!("card", "playback", (is_scripted && !is_open).then_some("folded"))}
            aria-label={texts::playback::label()}>
            <Conflict />
            <Story />
            <Buttons is_held={*is_scrubbing} />
            <div class="past">
                <Timeline {on_scrub} />
                <Requests />
            </div>
            <Place is_held={*is_scrubbing} />
            if is_desk && !has_lesson { <UndoButtons /> }
            <Pace />
            <WhyButton />
            <div class="drawer-toggle">
                <Button test_id="drawer-toggle" label={texts::panel::drawer()} title={texts::panel::drawer()} icon={LuTerminal}
                    weight={Weight::Quiet} is_expanded={is_open} {onclick} />
            </div>
        </section>
    }
}

fn step_id(kind: Option<StepKind>) -> String {
    kind.map_or_else(
        || "step-by-phase".to_owned(),
        |own| format!("step-by-{own:?}").to_lowercase(),
    )
}

/// The size of a step and the speed.
#[component]
fn Pace() -> Html {
    let store = use_store();
    let (speed, chosen) = use_view(|view| (view.speed, view.step_kind));
    let sizes = KINDS.map(|kind| html! {
        <Button test_id={step_id(kind)} class="toggle" label={words::playback::step_name(kind)}
            is_pressed={kind == chosen} onclick={store.on_click(SessionCommand::SetStepKind(kind))} />
    });
    let full_speed = store.on_click(SessionCommand::SetSpeed(Speed::Max));
    let oninput = Callback::from(move |event: InputEvent| {
        let input = event.target_dyn_into::<HtmlInputElement>();
        let place = input.and_then(|input| input.value().parse::<usize>().ok());
        if let Some(chosen) = place.and_then(|place| Speed::ALL.get(place)) {
            store.send(SessionCommand::SetSpeed(*chosen));
        }
    });
    // The last speed, as fast as the machine allows, is left out.
    let last = Speed::ALL.len() - 2;
    html! {
        <Dropdown test_id="time-menu" label={texts::playback::speed()} icon={LuGauge} weight={Weight::Quiet}>
            <fieldset><legend>{ texts::playback::step_by() }</legend>{ for sizes }</fieldset>
            <label class="pace" title={texts::playback::pace()}>
                <span aria-hidden="true">{ texts::playback::slow() }</span>
                <input type="range" min="0" max={last.to_string()} step="1" data-testid="speed" data-speed={speed.name()}
                    value={speed.place().min(last).to_string()} aria-label={texts::playback::pace()}
                    aria-valuetext={words::playback::speed_name(speed)} {oninput} />
                <span aria-hidden="true">{ texts::playback::fast() }</span>
            </label>
            <Button test_id="full-speed" title={texts::playback::full_speed_hint()} label={texts::playback::full_speed()}
                onclick={full_speed} />
            <RoutineSwitch />
        </Dropdown>
    }
}

/// Where the user is, if that is not the newest moment of the only branch: the menu of branches,
/// and the way back to the newest moment. During background work, the button that cancels it.
#[component]
fn Place(props: &HeldProps) -> Html {
    let store = use_store();
    let (branches, active, _) = use_branches();
    let state = use_view(|view| (view.busy, view.live));
    let (busy, live) = use_held(state, props.is_held);
    let has_lesson = use_view(|view| view.throttled.lesson.is_some());
    let ids: Vec<BranchId> = branches.iter().map(|branch| branch.id).collect();
    let on_choose = store.on(move |index: usize| SessionCommand::SwitchBranch(ids[index]));
    let cancel = store.on_click(SessionCommand::Cancel);
    let names = branches
        .iter()
        .map(|branch| (branch.id.0.to_string(), branch.name.clone()));
    let chosen = branches.iter().position(|branch| branch.id == active);
    // A branch is named after the action that began it.
    let sees_all = use_view(|view| view.seen_by().is_none());
    let switch = (branches.len() > 1 && sees_all).then(|| {
        html! {
            <Select test_id="branch" label={texts::playback::branch()} options={names.collect::<Vec<_>>()} selected={chosen}
                on_select={on_choose} />
        }
    });
    let end = if busy {
        html! { <Button test_id="cancel" label={texts::playback::cancel()} onclick={cancel} /> }
    } else if !live && !has_lesson {
        // A lesson has its own way to the newest moment.
        html! {
            <Button test_id="to-live" title={texts::playback::go_to_newest()} label={texts::playback::newest()}
                onclick={store.on_click(SessionCommand::ToLive)} />
        }
    } else {
        html! {}
    };
    html! { <div class="place">{ switch }{ end }</div> }
}

/// The buttons for reaching a moment, and for branches.
#[component]
pub(crate) fn TimeTools() -> Html {
    let opened = use_state_eq(|| None);
    let show = use_callback(opened.setter(), |dialog, set| set.set(dialog));
    let done = show.reform(|()| None);
    let to_start = use_store().on_click(SessionCommand::GoTo(0));
    // The programs of students cannot go back.
    let has_branches = use_view(|view| view.setup.system != SystemKind::Maelstrom);
    let tool = |[test_id, dialog, label, hint, title]: [&'static str; 5],
                size: DialogSize,
                content: Html| {
        html! {
            <div>
                <Button {test_id} {label} title={hint} onclick={show.reform(move |_| Some(dialog))} />
                <Dialog open={*opened == Some(dialog)} on_close={&done} {title} {size} test_id={dialog}>{ content }</Dialog>
            </div>
        }
    };
    html! {
        <div class="time-tools">
            <Button test_id="to-start" label={texts::playback::go_to_start()} onclick={to_start} />
            { tool(["go-to", "place-dialog", time_dialogs::go_to(), time_dialogs::go_to_hint(), time_dialogs::go_to_title()],
                    DialogSize::default(), html! {
                <GoTo on_done={&done} />
            }) }
            { tool(["until", "until-dialog", time_dialogs::run_until(), time_dialogs::run_until_hint(),
                    time_dialogs::run_until_title()], DialogSize::default(), html! {
                <RunUntil on_done={&done} />
            }) }
            if has_branches {
                { tool(["branches", "branches-dialog", branches::open(), branches::open_hint(), branches::title()],
                    DialogSize::Wide, html! {
                    <BranchList on_done={&done} />
                }) }
            }
        </div>
    }
}

#[component]
pub(crate) fn RoutineSwitch() -> Html {
    let shows_all = use_view(|view| view.shows_all);
    let onclick = use_store().on_click(SessionCommand::ToggleRoutineMessages);
    html! {
        <Button test_id="show-messages" class="toggle" label={texts::playback::routine()} is_pressed={shows_all} {onclick} />
    }
}
