//! The names of the phases that are still to come. The first of them leads to its phase.

use glassraft_component::component;
use glassraft_explanation::story::{Stage, Story};
use yew::prelude::*;

use crate::session::{SessionCommand, use_store, use_view};
use crate::texts::{playback, story_lines};
use crate::ui::shared::widgets::{Button, Weight};
use crate::words::phases::title;

/// The last stage in which anything has happened.
fn latest_stage(story: &Story) -> Option<Stage> {
    let outline = story.outline();
    let latest = outline.iter().rfind(|item| !item.lines.is_empty())?;
    Some(latest.stage)
}

#[component]
pub(super) fn ComingPhases() -> Html {
    let store = use_store();
    let (coming, present, _) = use_view(|view| {
        (
            view.throttled.insight.coming_in_story().map(<[_]>::to_vec),
            view.throttled.insight.story.as_ref().and_then(latest_stage),
            view.language,
        )
    });
    let Some((next, later)) = coming.as_deref().and_then(<[_]>::split_first) else {
        return Html::default();
    };
    // A follower forwards a request in one phase, and the leader appends it in the next. The story lists both under one name.
    let continues_request = *next == Stage::Request && present == Some(Stage::Request);
    html! {
        <p class="coming" data-testid="coming-phases">
            <span class="unseen">{ story_lines::ahead() }</span>
            if !continues_request {
                <Button test_id="next-phase" weight={Weight::Link} title={playback::next_phase()} repeats=true label={title(*next)}
                    onclick={store.on_click(SessionCommand::NextPhase)} />
            }
            for stage in later {
                <span class="later">{ title(*stage) }</span>
            }
        </p>
    }
}
