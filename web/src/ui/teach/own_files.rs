//! A teacher's own files: opening one, examples to start from, and their formats.

use yew::prelude::*;

use crate::browser;
use crate::model::ManualPage;
use crate::session::Store;
use crate::texts::{self, teach};
use crate::ui::shared::widgets::{
    Button, DialogButton, FileButton, OnFile, Tile, Weight, labelled_manual_link,
};

/// A kind of file that teachers write.
struct Kind {
    name: &'static str,
    title: fn() -> &'static str,
    example: &'static str,
    manual: ManualPage,
    /// The source of that page, for the app in a single file.
    format: &'static str,
}

const KINDS: [Kind; 4] = [
    Kind {
        name: "lesson.md",
        title: teach::lessons,
        example: include_str!("../../../../docs/scenes/an-election.md"),
        manual: ManualPage::WritingLessons,
        format: include_str!("../../../../docs/scenes/README.md"),
    },
    Kind {
        name: "task.md",
        title: teach::tasks,
        example: include_str!("../../../../docs/tasks/two-crashes.md"),
        manual: ManualPage::WritingTasks,
        format: include_str!("../../../../docs/tasks/README.md"),
    },
    Kind {
        name: "assignment.md",
        title: texts::assignment::assignments,
        example: include_str!("../../../../docs/assignments/quorums.md"),
        manual: ManualPage::WritingAssignments,
        format: include_str!("../../../../docs/assignments/README.md"),
    },
    Kind {
        name: "lecture.md",
        title: texts::plan::lectures,
        example: include_str!("../../../../docs/lectures/raft-in-45-minutes.md"),
        manual: ManualPage::WritingLectures,
        format: include_str!("../../../../docs/lectures/README.md"),
    },
];

pub(super) fn tile(store: &Store) -> Html {
    let row = |kind: Kind| {
        let onclick =
            move |_| browser::download(kind.name, "text/markdown", kind.example.as_bytes());
        html! {
            <div role="group" aria-label={(kind.title)()}>
                <b>{ (kind.title)() }</b>
                <Button test_id="save-example" label={teach::save_example()} weight={Weight::Link} {onclick} />
                if browser::has_manual() {
                    { labelled_manual_link(kind.manual, teach::format()) }
                } else {
                    <DialogButton test_ids={["show-format", kind.name]} label={teach::format()}>
                        <pre class="format" tabindex="0">{ kind.format }</pre>
                    </DialogButton>
                }
            </div>
        }
    };
    html! {
        <Tile title={teach::files()} note={teach::files_note()}>
            <div class="file-kinds">{ for KINDS.map(row) }</div>
            <FileButton test_id="open-lesson" input_test_id="lesson-file" label={teach::open_file()}
                accept=".md,text/markdown" on_file={OnFile::Unread(store.open_file())} />
        </Tile>
    }
}
