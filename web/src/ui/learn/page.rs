//! What to do next, all topics, and the student's progress file.

use std::rc::Rc;

use glassraft_assignments::Work;
use glassraft_component::component;
use yew::prelude::*;

use crate::model::{Progress, Topic};
use crate::session::{AssignmentCommand, Store, use_store, use_view};
use crate::texts;
use crate::ui::learn::experiment::experiments_tile;
use crate::ui::shared::widgets::{FileButton, Hub, OnFile, Tile};

use super::next_step::Next;
use super::progress_file::save_button;
use super::quiz_result::quiz_result;
use super::topics::topic_tile;

#[component]
pub(crate) fn LearnPage() -> Html {
    let store = use_store();
    let (progress, quiz) = use_view(|view| (Rc::clone(&view.progress), view.quiz.clone()));
    let topics = Topic::PATH.into_iter().chain([Topic::Systems]);
    html! {
        <Hub name="learn" headline={texts::learn::headline()}>
            if let Some(quiz) = quiz.filter(|quiz| quiz.present.is_none()) {
                { quiz_result(&store, &quiz) }
            } else {
                <Next />
                { for topics.map(|topic| topic_tile(&store, &progress, topic)) }
                { experiments_tile(&store) }
                { own_progress(&store, &progress) }
            }
        </Hub>
    }
}

/// Taking one's progress to another device, and returning to an assignment.
fn own_progress(store: &Store, progress: &Rc<Progress>) -> Html {
    let resume = |work: &Work| {
        let command = AssignmentCommand::Resume(Rc::new(work.clone()));
        html! {
            <button type="button" data-testid="begun-assignment" onclick={store.on_click(command)}>
                { format!("{} ({})", work.title(), work.student()) }
            </button>
        }
    };
    html! {
        <Tile title={texts::learn::progress()} note={texts::learn::progress_note()}>
            { save_button(store, "save-progress") }
            <FileButton test_id="load-progress" input_test_id="progress-file" label={texts::learn::load_progress()}
                accept=".json,application/json" on_file={OnFile::Unread(store.open_file())} />
            if !progress.works.is_empty() { <h3>{ texts::assignment::assignments() }</h3> }
            { for progress.works.iter().rev().map(resume) }
        </Tile>
    }
}
