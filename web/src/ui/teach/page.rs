//! The first page of *Teach*, with a tile for each of its tools.

use std::rc::Rc;

use glassraft_component::component;
use glassraft_lessons::lecture::{BuiltInLecture, LectureSource, built_in_lectures};
use yew::prelude::*;

use crate::model::ManualPage;
use crate::session::{PlanCommand, use_store};
use crate::texts::{self, teach};
use crate::ui::exam::practice::SheetMaker;
use crate::ui::learn::tasks::Homework;
use crate::ui::shared::widgets::{DialogButton, Hub, Tile, labelled_manual_link};

use super::{own_files, start_voting};

#[component]
pub(crate) fn TeachPage() -> Html {
    let store = use_store();
    let row = |lecture: &'static BuiltInLecture| {
        let open = PlanCommand::Open(Rc::new(LectureSource::BuiltIn(lecture)));
        html! {
            <button type="button" class="playable" data-testid={format!("lecture-{}", lecture.name)}
                onclick={store.on_click(open)}>{ texts::lessons::lecture_title(lecture) }</button>
        }
    };
    html! {
        <Hub name="teach" headline={teach::headline()}>
            <Tile title={texts::plan::lectures()} note={texts::plan::lectures_note()}>
                { for built_in_lectures().map(row) }
                { labelled_manual_link(ManualPage::Slides, teach::slides()) }
            </Tile>
            <start_voting::Voting />
            <Tile title={teach::homework()} note={teach::homework_note()} manual={ManualPage::Homework}>
                <DialogButton test_ids={["check-homework", "homework-dialog"]} label={texts::homework::title()}
                    manual={ManualPage::HandIns}>
                    <Homework />
                </DialogButton>
            </Tile>
            <Tile title={teach::sheets()} note={teach::sheets_note()}>
                <DialogButton test_ids={["practice-sheet", "sheet-dialog"]} label={texts::practice::sheet()}
                    manual={ManualPage::Practice}>
                    <SheetMaker />
                </DialogButton>
            </Tile>
            { own_files::tile(&store) }
        </Hub>
    }
}
