//! Checking homework: the links of a class, and the task or assignment by which they are judged.

use std::rc::Rc;

use glassraft_assignments::homework::Roster;
use glassraft_component::component;
use glassraft_lessons::task::{TaskSource, built_in_tasks};
use yew::prelude::*;

use crate::model::{FileError, Item, Notice};
use crate::ui::shared::dates;
use crate::ui::shared::kept_state::{Lasting, use_lasting};
use crate::ui::shared::widgets::{FileButton, OnFile, PtrEq, Select};
use crate::{texts, words};

use super::marks::Marks;
use super::roster::RosterInput;

/// What the teacher has chosen. Like everything in this dialog, it outlasts the dialog but not the page, because the names and marks of
/// students do not belong in the browser's storage.
#[derive(Default)]
struct Choices {
    /// The teacher's own task or assignment, with the name of its file.
    own_task: Option<(String, TaskSource)>,
    task: Option<TaskSource>,
    /// Why the file that was chosen last cannot be read.
    problem: Option<FileError>,
    class: Option<Rc<Roster>>,
}

impl Choices {
    fn choose_own_task(&mut self, name: String, text: String) {
        let source = TaskSource::Text(text);
        self.task = Some(source.clone());
        self.own_task = Some((name, source));
    }
}

#[component]
pub(crate) fn Homework() -> Html {
    let choices = use_lasting::<Choices>("homework choices");
    let on_roster = choices.callback(|state, roster| state.change(|it| it.class = roster));
    let on_task =
        choices.callback(|state, (name, text)| state.change(|it| it.choose_own_task(name, text)));
    let open_task = choices.callback(|state, (name, read): (String, Result<String, FileError>)| {
        state.change(|it| {
            it.problem = read.clone().err();
            if let Ok(text) = read {
                it.choose_own_task(name, text);
            }
        });
    });
    let chosen = choices.get();
    html! {
        <div class="homework">
            <p>{ texts::homework::note() }{ " " }{ texts::homework::not_stored() }</p>
            <RosterInput {on_roster} {on_task}>
                <label>{ texts::homework::task() }{ " " }{ task_menu(&choices) }</label>
                <FileButton test_id="open-own-task" input_test_id="task-file" label={texts::homework::open_task()}
                    accept=".md,text/markdown" on_file={OnFile::Text(open_task)} />
            </RosterInput>
            if let Some(error) = chosen.problem {
                <p class="problem" role="alert">{ dates::notice(&Notice::UnreadableFile(error)).text() }</p>
            }
            if let Some(roster) = chosen.class.clone().map(PtrEq) { <Marks {roster} task={chosen.task.clone()} /> }
        </div>
    }
}

/// The task of the links, the teacher's own if one was opened, and those that come with the app.
fn task_menu(choices: &Lasting<Choices>) -> Html {
    let built_in = built_in_tasks().map(|it| {
        (
            words::lessons::title(Item::Task(it)),
            TaskSource::BuiltIn(it),
        )
    });
    let named = choices.get().own_task.clone().into_iter().chain(built_in);
    let (names, tasks): (Vec<String>, Vec<Option<TaskSource>>) =
        [(texts::homework::any_task().to_owned(), None)]
            .into_iter()
            .chain(named.map(|(name, source)| (name, Some(source))))
            .unzip();
    let options: Vec<(String, String)> = (0..).map(|n: u32| n.to_string()).zip(names).collect();
    let selected = tasks
        .iter()
        .position(|source| *source == choices.get().task);
    let on_select = choices.callback(move |state, index: usize| {
        state.change(|it| it.task = tasks.get(index).cloned().flatten());
    });
    html! { <Select test_id="homework-task" {options} {selected} {on_select} /> }
}
