//! The card of a task: what it asks, and how far the student has come.

use std::rc::Rc;

use glassraft_assignments::Part;
use glassraft_component::component;
use glassraft_lessons::task::PreparedTask;
use yew::prelude::*;

use crate::model::{Item, TaskOwner, TaskToOpen};
use crate::session::{AssignmentCommand, use_store};
use crate::texts::{assignment, phrase};
use crate::ui::learn::lessons::paragraphs;
use crate::ui::shared::widgets::{Button, Weight};
use crate::{browser, words};

use super::part::PartProps;

#[component]
pub(super) fn TaskPart(props: &PartProps) -> Html {
    let store = use_store();
    let part = props.part();
    let variant = props.variant();
    let own = use_memo((Rc::clone(&props.assignment), variant), |_| {
        prepare(part, variant)
    });
    let Some((task, prepared)) = &*own else {
        return props.card(
            &store,
            &part.title(),
            html! { <p class="problem">{ assignment::broken() }</p> },
        );
    };
    let attempt = props.work.attempt(variant);
    let goals = prepared.goals.len();
    let (state, text) = match attempt {
        None => ("new", assignment::not_started().to_owned()),
        // A link can claim anything about its runs, so only a replay may say how far they came.
        Some(_) if !props.is_own => ("begun", assignment::attempted().to_owned()),
        Some((_, held)) if held >= goals => ("done", assignment::solved().to_owned()),
        Some((_, held)) => ("begun", phrase!(assignment::Best, held, goals).text()),
    };
    let number = props.index + 1;
    let content = html! {
        <>
            { paragraphs(&prepared.intro) }
            <div class="action">
                <p data-testid={format!("state-{number}")} data-state={state}>{ text }</p>
                if props.is_own {
                    <Button test_id={format!("open-part-{number}")} label={assignment::open_task()}
                        weight={Weight::primary_if(state != "done" && props.is_next())}
                        onclick={store.on_click(AssignmentCommand::OpenTask(task.clone()))} />
                } else if let Some(fragment) = attempt.and_then(|(run, _)| part.run_fragment(variant, run)) {
                    <a href={browser::address_with(&fragment)}>{ assignment::watch() }</a>
                }
            </div>
        </>
    };
    props.card(&store, &prepared.title.to_string(), content)
}

/// The student's variant in the language of the app; `None` if its preparation fails.
fn prepare(part: &Part, variant: u64) -> Option<(TaskToOpen, PreparedTask)> {
    let (source, task) = part.task()?;
    let (_, mut prepared) = task.variant(variant).prepare().ok()?;
    prepared.translate(&words::lessons::translation(Item::of_task(source)));
    let own = TaskToOpen {
        source: source.clone(),
        variant: Some(variant),
        owner: TaskOwner::User,
    };
    Some((own, prepared))
}
