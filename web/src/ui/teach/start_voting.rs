//! Opens a lecture or a lesson for a class that votes. Unless `glassraft class` serves the app, it shows that command instead.

use std::rc::Rc;

use glassraft_component::component;
use glassraft_lessons::lecture::{LectureSource, built_in_lectures};
use glassraft_lessons::lesson::LessonSource;
use yew::prelude::*;

use crate::model::{Item, ManualPage};
use crate::session::{ClassCommand, PlanCommand, SessionCommand, use_class, use_store};
use crate::texts::{self, lessons, teach};
use crate::ui::shared::widgets::{Button, Select, Tile};
use crate::words;

#[component]
pub(super) fn Voting() -> Html {
    let store = use_store();
    let chosen = use_state_eq(|| 0);
    let is_served = use_class(|class, _| class.report().is_some());
    let lectures =
        built_in_lectures().map(|one| (one.name.to_owned(), lessons::lecture_title(one)));
    let on_path = Item::path().filter(|item| !item.is_task());
    let titled = on_path.map(|item| (item.name().to_owned(), words::lessons::title(item)));
    let options: Vec<_> = lectures.chain(titled).collect();
    let name = options[*chosen].0.clone();
    let command = format!("glassraft class {name}");
    let onclick = move |_| {
        if let Some(lecture) = LectureSource::built_in(&name) {
            store.send(PlanCommand::Open(Rc::new(lecture)).into());
        } else if let Some(lesson) = LessonSource::built_in(&name) {
            store.send(SessionCommand::OpenLesson(Rc::new(lesson)));
        }
        store.send(ClassCommand::Open.into());
    };
    let selected = *chosen;
    html! {
        <Tile title={teach::voting()} note={teach::voting_note()} manual={ManualPage::Class}>
            <Select test_id="class-subject" label={teach::subject()} {options} {selected} on_select={move |index| chosen.set(index)} />
            if is_served {
                <Button test_id="open-class" label={texts::class::open()} {onclick} />
            } else {
                <p class="note">{ teach::needs_program() }</p>
                <code data-testid="class-command">{ command }</code>
            }
        </Tile>
    }
}
