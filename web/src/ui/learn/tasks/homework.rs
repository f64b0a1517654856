//! Checking homework: the links of a class, and the task or assignment by which they are judged.

use std::rc::Rc;

use glassraft_assignments::homework::Roster;
use glassraft_component::component;
use glassraft_lessons::task::{TaskSource, built_in_tasks};
use yew::prelude::*;

use crate::model::{FileError, Item, Notice};
use crate::ui::shared::dates;
use crate::ui::shared::widgets::{FileButton, OnFile, PtrEq, Select};
use crate::{texts, words};

use super::marks::Marks;
use super::roster::RosterInput;

#[component]
pub(crate) fn Homework() -> Html {
    let own_task = use_state_eq(|| None::<(String, TaskSource)>);
    let task = use_state_eq(|| None::<TaskSource>);
    let problem = use_state_eq(|| None::<FileError>);
    let class = use_state(|| None::<Rc<Roster>>);
    let on_roster = use_callback(class.setter(), |roster, set| set.set(roster));
    let on_task = use_callback(
        (own_task.setter(), task.setter()),
        |(name, text), (set_own, set_chosen)| {
            let source = TaskSource::Text(text);
            set_own.set(Some((name, source.clone())));
            set_chosen.set(Some(source));
        },
    );
    let open_task = {
        let on_task = on_task.clone();
        let problem = problem.setter();
        OnFile::Text(Callback::from(
            move |(name, text): (String, Result<String, FileError>)| {
                problem.set(text.clone().err());
                if let Ok(source) = text {
                    on_task.emit((name, source));
                }
            },
        ))
    };
    html! {
        <div class="homework">
            <p>{ texts::homework::note() }</p>
            <RosterInput {on_roster} {on_task}>
                <label>{ texts::homework::task() }{ " " }{ task_menu((*own_task).clone(), &task) }</label>
                <FileButton test_id="open-own-task" input_test_id="task-file" label={texts::homework::open_task()}
                    accept=".md,text/markdown" on_file={open_task} />
            </RosterInput>
            if let Some(error) = *problem {
                <p class="problem" role="alert">{ dates::notice(&Notice::UnreadableFile(error)).text() }</p>
            }
            if let Some(roster) = (*class).clone().map(PtrEq) { <Marks {roster} task={(*task).clone()} /> }
        </div>
    }
}

/// The task of the links, the teacher's own if one was opened, and those that come with the app.
fn task_menu(own: Option<(String, TaskSource)>, task: &UseStateHandle<Option<TaskSource>>) -> Html {
    let built_in = built_in_tasks().map(|it| {
        (
            words::lessons::title(Item::Task(it)),
            TaskSource::BuiltIn(it),
        )
    });
    let named = own.into_iter().chain(built_in);
    let (names, tasks): (Vec<String>, Vec<Option<TaskSource>>) =
        [(texts::homework::any_task().to_owned(), None)]
            .into_iter()
            .chain(named.map(|(name, source)| (name, Some(source))))
            .unzip();
    let options: Vec<(String, String)> = (0..).map(|n: u32| n.to_string()).zip(names).collect();
    let selected = tasks.iter().position(|source| *source == **task);
    let set = task.setter();
    let on_select =
        Callback::from(move |index: usize| set.set(tasks.get(index).cloned().flatten()));
    html! { <Select test_id="homework-task" {options} {selected} {on_select} /> }
}
