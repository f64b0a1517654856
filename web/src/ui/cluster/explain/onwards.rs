//! The buttons that lead through a story, and on from its end.

use glassraft_component::component;
use yew::prelude::*;

use crate::session::{SessionCommand, View, use_store, use_view};
use crate::texts::{outcomes, panel, story_lines};

use super::story::CurrentStep;

#[component]
pub(super) fn Onwards() -> Html {
    let store = use_store();
    let has_outcomes = use_view(View::has_outcomes);
    let can_skip = use_view(View::can_skip);
    let is_at_end = use_view(View::is_at_end_of_story);
    let has_played_on =
        use_view(|view| view.playing && view.outcome().is_some() && !view.can_skip());
    let _language = use_view(|view| view.language);
    // The first button stays the same element, so that it keeps the focus at the end.
    let (test_id, label, sign, command) = if is_at_end {
        (
            "play-on",
            story_lines::play_on(),
            " ▶",
            SessionCommand::TogglePlay,
        )
    } else {
        ("next-step", panel::next_step(), " →", SessionCommand::Step)
    };
    html! {
        <div class="onwards" hidden={has_played_on}>
            <button type="button" class="primary" data-testid={test_id} data-repeats="true" onclick={store.on_click(command)}>
                { label }<span aria-hidden="true">{ sign }</span>
            </button>
            if is_at_end {
                <p role="status" data-testid="story-end">{ story_lines::end() }</p>
            } else {
                <CurrentStep />
            }
            if has_outcomes && !is_at_end {
                <button type="button" data-testid="skip-to-outcome" aria-disabled={(!can_skip).to_string()}
                    title={outcomes::skip()} onclick={store.on_click(SessionCommand::SkipToOutcome)}>
                    <span class="in-full">{ outcomes::skip() }</span><span class="in-short">{ outcomes::skip_short() }</span>
                </button>
            }
        </div>
    }
}
