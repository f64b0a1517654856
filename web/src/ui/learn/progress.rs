//! Taking one's progress to another device, and returning to an assignment.

use std::rc::Rc;

use glassraft_core::assignment::Work;
use yew::prelude::*;

use crate::browser;
use crate::model::ProgressFile;
use crate::session::{AssignmentCommand, SessionCommand, use_store, use_view};
use crate::texts;
use crate::ui::widgets::{Button, FileButton, OnFile};

#[component]
pub(super) fn OwnProgress() -> Html {
    let (store, progress) = (use_store(), use_view(|view| Rc::clone(&view.progress)));
    let saved = Rc::clone(&progress);
    let save = Callback::from(move |_: MouseEvent| {
        browser::download(
            ProgressFile::NAME,
            "application/json",
            ProgressFile::write(&saved).as_bytes(),
        );
    });
    let resume = |work: &Work| {
        let command = SessionCommand::Assignment(AssignmentCommand::Resume(Rc::new(work.clone())));
        html! { <button type="button" data-testid="begun-assignment" onclick={store.on_click(command)}>{ format!("{} ({})", work.title(), work.student()) }</button> }
    };
    html! {
        <>
            <h3>{ texts::learn::progress() }</h3>
            <p>{ texts::learn::progress_note() }</p>
            <div class="lab-buttons">
                <Button test_id="save-progress" label={texts::learn::save_progress()} onclick={save} />
                <FileButton test_id="load-progress" input_test_id="progress-file" label={texts::learn::load_progress()}
                    accept=".json,application/json" on_file={OnFile::Bytes(store.open_file())} />
            </div>
            if !progress.works.is_empty() {
                <div class="lab-buttons">{ for progress.works.iter().rev().map(resume) }</div>
            }
        </>
    }
}
