//! The switch between the views. Above the chart of a lesson, it leads to the experiment's settings.

use glassraft_component::component;
use glassraft_lessons::lesson::ViewKind;
use icondata_core::Icon;
use icondata_lu::{LuArrowRightLeft, LuNetwork, LuRows3, LuSlidersHorizontal, LuWorkflow};
use yew::prelude::*;

use crate::model::{next_picture, pictures_of};
use crate::session::{ExperimentCommand, SessionCommand, View, use_store, use_view};
use crate::texts;
use crate::ui::shared::widgets::{Button, Weight};

#[derive(PartialEq, Properties)]
pub(super) struct ViewSwitchProps {
    /// The element of the switch, which the sentence makes room for.
    pub(super) place: NodeRef,
    /// Whether the buttons are shown. The element stays without them, so that its size is still observed when they return.
    pub(super) is_offered: bool,
}

/// A button for each view. In a small window, the style sheet shows a single button that goes through them instead.
#[component]
pub(super) fn ViewSwitch(props: &ViewSwitchProps) -> Html {
    let store = use_store();
    let (shown, system) = use_view(|view| (view.picture, view.setup.system));
    let show = |picture| store.on_click(SessionCommand::ShowView(picture));
    let button = |picture: ViewKind| {
        html! {
            <Button key={picture.name()} test_id={format!("picture-{}", picture.name())} weight={Weight::Quiet}
                is_pressed={picture == shown} label={name(picture)} onclick={show(picture)} />
        }
    };
    let next = next_picture(shown, system);
    let to_settings =
        use_view(View::lesson_chart).map(|chart| store.on_click(ExperimentCommand::Show(chart)));
    let (to_next, on_next, next_icon) = match to_settings.clone() {
        Some(onclick) => (
            texts::experiment::settings().to_owned(),
            onclick,
            LuSlidersHorizontal,
        ),
        None => (
            texts::views::switch_to(name(next)).text(),
            show(next),
            icon(next),
        ),
    };
    let hint = to_settings.is_none().then(texts::views::hint);
    html! {
        <>
            <div ref={props.place.clone()} class="picture-switch" role="group" aria-label={texts::views::label()} title={hint}>
                if let Some(onclick) = to_settings {
                    <Button test_id="chart-settings" weight={Weight::Quiet} label={texts::experiment::settings()} {onclick} />
                } else {
                    if props.is_offered { { for pictures_of(system).map(button) } }
                }
            </div>
            if props.is_offered {
                <Button test_id="next-picture" class="next-picture" weight={Weight::Quiet} icon={next_icon} is_icon_only=true repeats=true
                    label={to_next} onclick={on_next} />
            }
        </>
    }
}

fn name(picture: ViewKind) -> &'static str {
    match picture {
        ViewKind::Logs => texts::views::logs(),
        ViewKind::Sequence => texts::views::sequence(),
        ViewKind::Roles => texts::roles::name(),
        _ => texts::views::cluster(),
    }
}

fn icon(picture: ViewKind) -> Icon {
    match picture {
        ViewKind::Logs => LuRows3,
        ViewKind::Roles => LuWorkflow,
        ViewKind::Sequence => LuArrowRightLeft,
        _ => LuNetwork,
    }
}
