//! What to do next, all topics, and the student's progress file.

use std::rc::Rc;

use glassraft_assignments::Work;
use glassraft_component::component;
use yew::prelude::*;

use crate::model::{Item, ManualPage, Progress, Topic};
use crate::session::{AssignmentCommand, Store, use_store, use_view};
use crate::texts;
use crate::ui::learn::experiment::experiments_tile;
use crate::ui::shared::widgets::{
    Button, FileButton, Hub, OnFile, Tile, Weight, labelled_manual_link,
};

use super::next_step::Next;
use super::progress_file::save_button;
use super::quiz_result::quiz_result;
use super::topics::{folded_chapter, present_chapter};

#[component]
pub(crate) fn LearnPage() -> Html {
    let store = use_store();
    let (progress, quiz) = use_view(|view| (Rc::clone(&view.progress), view.quiz.clone()));
    let present = progress.next().and_then(Item::topic);
    let others = Topic::PATH
        .into_iter()
        .chain([Topic::Systems])
        .filter(|topic| Some(*topic) != present);
    let links = html! {
        <>
            { labelled_manual_link(ManualPage::EtcdBasics, texts::learn::etcd_basics()) }
            { labelled_manual_link(ManualPage::Raft, texts::learn::introduction()) }
        </>
    };
    html! {
        <Hub name="learn" headline={texts::learn::headline()} {links}>
            if let Some(quiz) = quiz.filter(|quiz| quiz.present.is_none()) {
                { quiz_result(&store, &quiz) }
            } else {
                <div class="chapters">
                    if let Some(topic) = present { { present_chapter(&store, &progress, topic) } } else { <Next /> }
                    <>{ for others.map(|topic| folded_chapter(&store, &progress, topic)) }</>
                </div>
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
            <Button test_id="begun-assignment" label={format!("{} ({})", work.title(), work.student())} weight={Weight::Row}
                onclick={store.on_click(command)} />
        }
    };
    html! {
        <Tile title={texts::learn::progress()} note={texts::learn::progress_note()}>
            <div class="button-row">
                { save_button(store, "save-progress") }
                <FileButton test_id="load-progress" input_test_id="progress-file" label={texts::learn::load_progress()}
                    accept=".json,application/json" on_file={OnFile::Unread(store.open_file())} />
            </div>
            if !progress.works.is_empty() { <h3>{ texts::assignment::assignments() }</h3> }
            { for progress.works.iter().rev().map(resume) }
        </Tile>
    }
}
