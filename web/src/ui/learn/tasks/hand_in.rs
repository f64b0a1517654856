//! What a student hands in: the link to the solution.

use std::rc::Rc;

use glassraft_assignments::homework::TASK_FILE_STEM;
use glassraft_component::component;
use glassraft_lessons::task::StudentAction;
use yew::prelude::*;

use crate::session::{Session, TaskView, use_store};
use crate::ui::shared::widgets::{Button, CopyButton, Weight};
use crate::{browser, texts};

#[derive(PartialEq, Properties)]
pub(crate) struct TaskProps {
    pub(crate) task: Rc<TaskView>,
}

#[component]
pub(super) fn HandIn(props: &TaskProps) -> Html {
    let task = &props.task;
    let fragment = use_store().query(Session::solution_fragment);
    html! {
        <div class="hand-in">
            <p class="solved">{ texts::tasks::hand_in_solved(task.prepared.title.to_string()).text() }</p>
            { student_actions(task) }
            if fragment.is_some() { <p>{ texts::tasks::hand_in_note() }</p> }
            { link_to_hand_in(fragment, &format!("{TASK_FILE_STEM}.txt"), Weight::Primary) }
        </div>
    }
}

/// A link with buttons that save and copy it. `None` stands for work that is too long for a link.
pub(crate) fn link_to_hand_in(fragment: Option<String>, file_name: &str, weight: Weight) -> Html {
    let Some(link) = fragment.map(|it| browser::address_with(&it)) else {
        return html! { <p class="problem">{ texts::tasks::hand_in_too_long() }</p> };
    };
    let line = format!("{link}\n");
    let file_name = file_name.to_owned();
    let save = Callback::from(move |_: MouseEvent| {
        browser::download(&file_name, "text/plain", line.as_bytes());
    });
    let copied = link.clone();
    html! {
        <>
            <code data-testid="hand-in-link" tabindex="0">{ link }</code>
            <div class="button-pair">
                <Button test_id="save-link" label={texts::tasks::save()} onclick={save} />
                <CopyButton test_id="copy-solution" label={texts::tasks::copy()} {weight}
                    text={Callback::from(move |()| copied.clone())} />
            </div>
        </>
    }
}

/// What was done in the attempt.
pub(super) fn student_actions(task: &TaskView) -> Html {
    html! { <ol class="student-actions" tabindex="0">{ for task.student_actions.iter().map(student_action) }</ol> }
}

fn student_action(student_action: &StudentAction) -> Html {
    let outcome = student_action.outcome.as_ref().map(|(is_ok, text)| {
        html! { <small data-ok={is_ok.to_string()}>{ text }</small> }
    });
    html! { <li><span>{ &student_action.text }</span>{ outcome }</li> }
}
