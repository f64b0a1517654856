//! The built-in lectures.

use std::rc::Rc;

use glassraft_core::lecture::{BuiltInLecture, LectureSource, built_in_lectures};
use yew::prelude::*;

use crate::session::{PlanCommand, SessionCommand, use_store};
use crate::texts;

#[component]
pub(super) fn Lectures() -> Html {
    let store = use_store();
    let row = |lecture: &'static BuiltInLecture| {
        let open = PlanCommand::Open(Rc::new(LectureSource::BuiltIn(lecture)));
        html! {
            <li>
                <button type="button" data-kind="table" data-testid={format!("lecture-{}", lecture.name)} onclick={store.on_click(SessionCommand::Plan(open))}>
                    <span class="title">{ texts::lessons::lecture_title(lecture) }</span>
                </button>
            </li>
        }
    };
    html! { <ol class="path-items" title={texts::plan::lectures_note()}>{ for built_in_lectures().map(row) }</ol> }
}
