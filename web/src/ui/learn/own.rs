//! Lessons, tasks, assignments and lectures of the user: opening a file, examples to start from, their formats, and checking homework.

use yew::prelude::*;

use crate::browser;
use crate::session::use_store;
use crate::texts;
use crate::ui::tasks::Homework;
use crate::ui::widgets::{Button, Dialog, FileButton, OnFile};

use super::progress::OwnProgress;

/// A kind of file that users write.
struct Kind {
    file_name: &'static str,
    example: &'static str,
    format: &'static str,
}

const LESSON: Kind = Kind {
    file_name: "scene.md",
    example: include_str!("../../../../docs/scenes/an-election.md"),
    format: include_str!("../../../../docs/scenes/README.md"),
};

const TASK: Kind = Kind {
    file_name: "task.md",
    example: include_str!("../../../../docs/tasks/two-crashes.md"),
    format: include_str!("../../../../docs/tasks/README.md"),
};

const ASSIGNMENT: Kind = Kind {
    file_name: "assignment.md",
    example: include_str!("../../../../docs/assignments/quorums.md"),
    format: include_str!("../../../../docs/assignments/README.md"),
};

const LECTURE: Kind = Kind {
    file_name: "lecture.md",
    example: include_str!("../../../../docs/lectures/raft-in-45-minutes.md"),
    format: include_str!("../../../../docs/lectures/README.md"),
};

#[component]
pub(super) fn Own() -> Html {
    let store = use_store();
    let format = use_state_eq(|| None::<&'static str>);
    let checks = use_state_eq(|| false);
    let (set_format, set_checks) = (format.setter(), checks.setter());
    let show_format = Callback::from(move |text| set_format.set(text));
    let show_check = Callback::from(move |is_open| set_checks.set(is_open));
    let buttons = |kind: &'static Kind, [save_id, format_id]: [&'static str; 2]| {
        let save = Callback::from(move |_: MouseEvent| {
            browser::download(kind.file_name, "text/markdown", kind.example.as_bytes());
        });
        html! {
            <>
                <Button test_id={save_id} label={texts::learn::save_example()} onclick={save} />
                <Button test_id={format_id} label={texts::learn::format()} onclick={show_format.reform(move |_| Some(kind.format))} />
            </>
        }
    };
    html! {
        <div class="own">
            <p>{ texts::learn::own_note() }</p>
            <div class="lab-buttons">
                <FileButton test_id="open-scene" input_test_id="scene-file" label={texts::learn::open_file()}
                    accept=".md,text/markdown" on_file={OnFile::Bytes(store.open_file())} />
                <Button test_id="check-homework" label={texts::homework::title()} onclick={show_check.reform(|_| true)} />
            </div>
            <OwnProgress />
            <h3>{ texts::learn::own_lessons() }</h3>
            <div class="lab-buttons">{ buttons(&LESSON, ["example-scene", "scene-format"]) }</div>
            <h3>{ texts::learn::own_tasks() }</h3>
            <div class="lab-buttons">{ buttons(&TASK, ["example-task", "task-format"]) }</div>
            <h3>{ texts::assignment::assignments() }</h3>
            <div class="lab-buttons">{ buttons(&ASSIGNMENT, ["example-assignment", "assignment-format"]) }</div>
            <h3>{ texts::plan::lectures() }</h3>
            <div class="lab-buttons">{ buttons(&LECTURE, ["example-lecture", "lecture-format"]) }</div>
            <Dialog open={format.is_some()} on_close={show_format.reform(|()| None)} title={texts::learn::format()} test_id="format-dialog">
                <pre class="format" tabindex="0">{ *format }</pre>
            </Dialog>
            <Dialog open={*checks} on_close={show_check.reform(|()| false)} title={texts::homework::title()} test_id="homework-dialog">
                <Homework />
            </Dialog>
        </div>
    }
}
