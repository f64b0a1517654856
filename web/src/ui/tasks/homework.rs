//! Checking homework: the links of a class, and the task by which they are judged.

use std::rc::Rc;

use glassraft_core::task::homework::Roster;
use glassraft_core::task::{TaskSource, built_in_tasks};
use yew::prelude::*;

use crate::model::{FileError, Item, Notice};
use crate::texts;
use crate::ui::widgets::{FileButton, OnFile, PtrEq, Select};
use crate::words;

use super::marks::{Class, Marks};
use super::roster::RosterInput;

#[component]
pub(crate) fn Homework() -> Html {
    let own_task = use_state_eq(|| None::<(String, TaskSource)>);
    let task = use_state_eq(|| None::<TaskSource>);
    let class = use_state(|| None::<Result<Rc<Class>, String>>);
    let check = {
        let (task, class) = ((*task).clone(), class.setter());
        Callback::from(move |read: Option<Rc<Roster>>| {
            let task = task.clone();
            class.set(read.map(|roster| Ok(Rc::new(Class { roster, task }))));
        })
    };
    let open_task = {
        let (own_task, task, class) = (own_task.setter(), task.setter(), class.setter());
        OnFile::Text(Callback::from(
            move |(name, text): (String, Result<String, FileError>)| match text
                .map(TaskSource::Text)
            {
                Ok(source) => {
                    own_task.set(Some((name, source.clone())));
                    task.set(Some(source));
                }
                Err(error) => class.set(Some(Err(problem(error)))),
            },
        ))
    };
    html! {
        <div class="homework">
            <p>{ texts::homework::note() }</p>
            <RosterInput on_roster={check}>
                <label>{ texts::homework::task() }{ " " }{ task_menu((*own_task).clone(), &task) }</label>
                <FileButton test_id="open-own-task" input_test_id="task-file" label={texts::homework::open_task()} accept=".md,text/markdown" on_file={open_task} />
            </RosterInput>
            { for (*class).clone().map(outcome) }
        </div>
    }
}

fn problem(error: FileError) -> String {
    words::notice(&Notice::UnreadableFile(error)).text()
}

/// The verdicts, or why a file cannot be opened.
fn outcome(class: Result<Rc<Class>, String>) -> Html {
    match class {
        Ok(class) => html! { <Marks class={PtrEq(class)} /> },
        Err(why) => html! { <p class="problem" role="alert">{ why }</p> },
    }
}

/// The task of the links, the teacher's own if one was opened, and those that come with the page.
fn task_menu(own: Option<(String, TaskSource)>, task: &UseStateHandle<Option<TaskSource>>) -> Html {
    let built_in = built_in_tasks().map(|it| {
        (
            texts::lessons::title(Item::Task(it)),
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
