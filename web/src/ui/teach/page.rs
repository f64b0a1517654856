//! The first page of *Teach*, with a tile for each of its tools.

use icondata_lu::LuPlay;
use std::rc::Rc;

use glassraft_component::component;
use glassraft_lessons::lecture::{LectureSource, built_in_lectures};
use yew::prelude::*;

use crate::model::ManualPage;
use crate::session::{PlanCommand, use_store};
use crate::texts::{self, teach};
use crate::ui::exam::practice::SheetMaker;
use crate::ui::learn::tasks::Homework;
use crate::ui::shared::widgets::{
    Button, DialogButton, DialogSize, Hub, Tile, Weight, labelled_manual_link,
};

use super::{own_files, start_voting};

#[component]
pub(crate) fn TeachPage() -> Html {
    let store = use_store();
    // The shortest lecture comes first, and is the one to try.
    let mut lectures = built_in_lectures().zip(0..).map(|(lecture, place)| {
        let open = PlanCommand::Open(Rc::new(LectureSource::BuiltIn(lecture)));
        let weight = if place == 0 { Weight::Primary } else { Weight::Row };
        html! {
            <Button test_id={format!("lecture-{}", lecture.name)} label={texts::lessons::lecture_title(lecture)} icon={LuPlay} {weight}
                onclick={store.on_click(open)} />
        }
    });
    let first = lectures.next();
    html! {
        <Hub name="teach" headline={teach::headline()}>
            <Tile title={texts::plan::lectures()} note={texts::plan::lectures_note()}>
                { first }
                <div>{ for lectures }</div>
                { labelled_manual_link(ManualPage::Slides, teach::slides()) }
            </Tile>
            <start_voting::Voting />
            <Tile title={teach::homework()} note={teach::homework_note()} manual={ManualPage::Homework}>
                <DialogButton test_ids={["check-homework", "homework-dialog"]}
                    size={DialogSize::Full} label={texts::homework::title()}
                    manual={ManualPage::HandIns}>
                    <Homework />
                </DialogButton>
            </Tile>
            <Tile title={teach::sheets()} note={teach::sheets_note()}>
                <DialogButton test_ids={["practice-sheet", "sheet-dialog"]}
                    size={DialogSize::Small} label={texts::practice::sheet()}
                    manual={ManualPage::Practice}>
                    <SheetMaker />
                </DialogButton>
            </Tile>
            { own_files::tile(&store) }
        </Hub>
    }
}
