//! The card of a generated question. It shows neither feedback nor the question's id, which would give the answer away.

use glassraft_component::component;
use yew::prelude::*;

use crate::model::Exercise;
use crate::session::{AssignmentCommand, use_store, use_view};
use crate::texts::{assignment, told};
use crate::ui::cluster::views::question_svg;
use crate::ui::exam::practice::parts;
use crate::ui::shared::widgets::phrase_html;
use crate::{browser, words};

use super::part::PartProps;

#[component]
pub(super) fn QuestionPart(props: &PartProps) -> Html {
    let store = use_store();
    let variant = props.variant();
    let unfinished = use_view(move |view| view.progress.unfinished(variant).map(<[_]>::to_vec));
    let untouched = use_memo(variant, |_| {
        Some(Exercise::of(props.part().question(variant)?, false))
    });
    let Some(mut exercise) = (*untouched).clone() else {
        return html! {};
    };
    let saved = exercise.question.read_answer(props.work.answer(variant));
    if let Ok(answer) = &saved {
        exercise.given = answer.values().iter().cloned().map(Some).collect();
    } else if props.is_own
        && let Some(given) = &unfinished
    {
        exercise.resume(given);
    }
    let enter = {
        let store = store.clone();
        let props = props.clone();
        let shown = exercise.clone();
        Callback::from(move |(part, value)| {
            let mut entered = shown.clone();
            entered.enter(part, value);
            props.save(&store, |work| {
                work.set_answer(variant, entered.answer().as_ref(), browser::epoch_ms());
            });
            store.send(AssignmentCommand::Enter(variant, entered.given).into());
        })
    };
    let (state, text) = match saved {
        Ok(_) => ("answered", assignment::answered()),
        Err(_) => ("new", assignment::unanswered()),
    };
    let question = &exercise.question;
    let content = html! {
        <>
            <p>{ phrase_html(&words::practice::prompt(question)) }</p>
            <div class="exercise">
                <div class="picture">{ question_svg(question, None) }</div>
                <fieldset class="parts" disabled={!props.is_own}>{ parts(&exercise, &enter) }</fieldset>
            </div>
            <p role="status" data-testid={format!("state-{}", props.index + 1)} data-state={state}>{ text }</p>
        </>
    };
    props.card(&store, &told(&question.kind().name()), content)
}
