//! The line above the run of a trial: what was measured, and the way back.

use glassraft_component::component;
use yew::prelude::*;

use crate::model::Screen;
use crate::session::{ExperimentCommand, SessionCommand, use_store, use_view};
use crate::texts::experiment;
use crate::ui::shared::widgets::Button;
use crate::words;

#[component]
pub(crate) fn TrialBar() -> Html {
    let store = use_store();
    let screen = use_view(|view| view.screen.clone());
    let is_changed = use_view(|view| {
        let run = &view.throttled;
        run.actions != run.prepared
            || run
                .branches
                .first()
                .is_some_and(|first| first.id != run.branch)
    });
    let Screen::Trial(trial) = screen else {
        return Html::default();
    };
    let (name, result) = words::experiment::trial(&trial);
    html! {
        <section class="trial-bar" aria-label={experiment::title()}>
            <p data-testid="trial"><b>{ name }</b>{ " " }if is_changed { { experiment::trial_changed() } } else { { result } }</p>
            if !is_changed {
                <Button test_id="to-result" label={experiment::to_result()}
                    onclick={store.on_click(SessionCommand::Seek(trial.end_us))} />
            }
            <Button test_id="back-to-chart" label={experiment::back()} onclick={store.on_click(ExperimentCommand::Return)} />
        </section>
    }
}
