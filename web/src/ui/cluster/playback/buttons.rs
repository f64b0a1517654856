//! The buttons that play, step and skip.

use glassraft_component::component;
use icondata_lu::{LuChevronLeft, LuChevronRight, LuPause, LuPlay, LuSkipForward};
use yew::prelude::*;

use crate::session::{SessionCommand, View, use_store, use_view};
use crate::texts::{lesson_texts, outcomes, panel, playback};
use crate::ui::shared::widgets::{Button, Weight, icon_and_label};

use super::held::{HeldProps, use_held};

/// In a paused run, the dark button is the one that leads on: *Next step* within a story, and *Play* at its end.
#[component]
pub(super) fn Buttons(props: &HeldProps) -> Html {
    let store = use_store();
    let (playing, _) = use_view(|view| (view.playing, view.language));
    let can_skip = use_view(View::can_skip);
    let is_skippable = use_view(|view| view.has_outcomes() && !view.is_untouched());
    let has_outcomes = use_held(is_skippable, props.is_held);
    let is_at_end = use_view(View::is_at_end_of_story);
    // The panel of a lesson, of a task and of a new run has a dark button of its own.
    let leads_on = use_view(|view| {
        let is_guided = view.throttled.lesson.is_some() || view.throttled.task.is_some();
        !view.playing && !is_guided && !view.is_untouched()
    });
    let (icon, label, other_label) = if playing {
        (LuPause, playback::pause(), playback::play())
    } else {
        (LuPlay, playback::play(), playback::pause())
    };
    html! {
        <div class="buttons">
            <Button test_id="step-back" label={lesson_texts::back()} title={playback::step_back()} icon={LuChevronLeft} repeats=true
                onclick={store.on_click(SessionCommand::StepBack)} />
            <button type="button" class={classes!("with-icon", Weight::primary_if(leads_on && is_at_end).class())} data-testid="play"
                data-repeats="true" data-playing={playing.to_string()} title={label} onclick={store.on_click(SessionCommand::TogglePlay)}>
                { icon_and_label(icon, label) }<span class="other-label" aria-hidden="true" data-label={other_label} />
            </button>
            <Button test_id="step" label={panel::next_step()} title={playback::step()} icon={LuChevronRight} repeats=true
                weight={Weight::primary_if(leads_on && !is_at_end)} onclick={store.on_click(SessionCommand::Step)} />
            if has_outcomes {
                <Button test_id="skip-to-outcome" label={outcomes::skip()} title={outcomes::skip()} icon={LuSkipForward}
                    weight={Weight::Quiet} is_idle={!can_skip} onclick={store.on_click(SessionCommand::SkipToOutcome)} />
            }
        </div>
    }
}
