//! The switch between the views. Above the chart of a lesson, it leads to the experiment's settings.

use glassraft_component::component;
use glassraft_lessons::scene::Picture;
use yew::prelude::*;

use crate::model::{next_picture, pictures_of};
use crate::session::{ExperimentCommand, SessionCommand, View, use_store, use_view};
use crate::texts;

/// The outline of two sliders.
const SLIDERS: &str = "M1 6h18M6 2v8M1 14h18M14 10v8";

#[derive(PartialEq, Properties)]
pub(super) struct PictureSwitchProps {
    /// The element of the switch, which the sentence makes room for.
    pub(super) place: NodeRef,
    /// Whether the buttons are shown. The element stays without them, so that its size is still observed when they return.
    pub(super) is_offered: bool,
}

/// A button for each view. In a small window, the style sheet shows a single button that goes through them instead.
#[component]
pub(super) fn PictureSwitch(props: &PictureSwitchProps) -> Html {
    let store = use_store();
    let (shown, system) = use_view(|view| (view.picture, view.setup.system_kind()));
    let show = |picture| store.on_click(SessionCommand::ShowPicture(picture));
    let button = |picture: Picture| {
        html! {
            <button key={picture.name()} type="button" data-testid={format!("picture-{}", picture.name())}
                aria-pressed={(picture == shown).to_string()} onclick={show(picture)}>{ name(picture) }</button>
        }
    };
    let next = next_picture(shown, system);
    let to_settings =
        use_view(View::lesson_chart).map(|chart| store.on_click(ExperimentCommand::Show(chart)));
    let (to_next, on_next, outline) = match to_settings.clone() {
        Some(onclick) => (texts::experiment::settings().to_owned(), onclick, SLIDERS),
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
                    <button type="button" data-testid="chart-settings" {onclick}>{ texts::experiment::settings() }</button>
                } else {
                    if props.is_offered { { for pictures_of(system).map(button) } }
                }
            </div>
            if props.is_offered {
                <button type="button" class="next-picture" data-testid="next-picture" data-repeats="true" aria-label={to_next.clone()}
                    title={to_next} onclick={on_next}>
                    <svg viewBox="0 0 20 20" width="22" height="22" aria-hidden="true"><path d={outline} /></svg>
                </button>
            }
        </>
    }
}

fn name(picture: Picture) -> &'static str {
    match picture {
        Picture::Logs => texts::views::logs(),
        Picture::Sequence => texts::views::sequence(),
        Picture::Roles => texts::roles::name(),
        _ => texts::views::cluster(),
    }
}

/// The outline of a small drawing of the view.
fn icon(picture: Picture) -> &'static str {
    match picture {
        Picture::Logs => "M2 3h16v5H2zM7 3v5M13 3v5M2 12h11v5H2zM7 12v5",
        Picture::Roles => "M1 7h7v6H1zM12 7h7v6h-7zM5 7V3h10v4M15 13v4H5v-4",
        Picture::Sequence => "M1 4h18M1 16h18M4 4l5 12l6-12",
        _ => {
            "M7 5a3 3 0 1 0 6 0a3 3 0 1 0-6 0M1 15a3 3 0 1 0 6 0a3 3 0 1 0-6 0M13 15a3 3 0 1 0 6 0a3 3 0 1 0-6 0"
        }
    }
}
