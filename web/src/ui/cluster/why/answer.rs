//! The open answer, and the buttons that follow its sentences.

use std::rc::Rc;

use glassraft_base::NodeId;
use glassraft_component::component;
use glassraft_explanation::outcome::Finding;
use glassraft_reasons::{Answer, about_survival};
use icondata_lu::LuX;
use yew::prelude::*;

use crate::session::{SessionCommand, WhyCommand, use_store, use_view};
use crate::texts;
use crate::ui::shared::widgets::Button;

/// The answer that is open.
#[hook]
pub(crate) fn use_answer() -> Option<Rc<Answer>> {
    use_view(|view| view.why.answer().cloned())
}

/// Whether an answer has a reason for a node, which then takes the place of the node's meter and label.
pub(crate) fn has_reason(answer: &Answer, node: NodeId) -> bool {
    answer.nodes.iter().any(|reason| reason.node == node)
}

/// The button that makes the repairs of a forecast, the link to the moment of an answer's cause, and the button that closes the answer.
#[component]
pub(crate) fn AnswerButtons() -> Html {
    let store = use_store();
    let cause = use_view(|view| view.why.answer()?.cause);
    let forecast = use_view(|view| view.why.answer()?.forecast.clone());
    let repair = forecast.and_then(|own| Some((own.label()?, own.actions())));
    html! {
        <span class="answer-buttons">
            if let Some((label, actions)) = repair {
                <Button test_id="repair" label={texts::told(&label)} onclick={store.on_click(SessionCommand::Act(actions))} />
            }
            if let Some(event) = cause {
                <Button test_id="to-cause" label={texts::why::to_cause()} onclick={store.on_click(SessionCommand::GoTo(event.0 + 1))} />
            }
            <Button test_id="close-answer" class="close-answer" label={texts::why::close()} icon={LuX} is_icon_only=true
                onclick={store.on_click(WhyCommand::Close)} />
        </span>
    }
}

/// The button after the outcome of a failover, which shows why the last write has survived it.
#[component]
pub(crate) fn SurvivalButton() -> Html {
    let store = use_store();
    let failover = use_view(|view| {
        let outcome = view.outcome()?;
        let has_survivors = outcome
            .findings
            .iter()
            .any(|found| matches!(found, Finding::Survived(_)));
        (has_survivors && view.may_ask_why() && view.why.answer().is_none())
            .then_some((view.runs, outcome.events))
    });
    let question = use_memo(failover, |shown| {
        shown.and_then(|_| store.query(|session| about_survival(session.moment())))
    });
    let Some(asked) = (*question).clone() else {
        return Html::default();
    };
    let onclick = store.on(move |event: MouseEvent| {
        // A click on the rest of a presented caption opens the client's form.
        event.stop_propagation();
        WhyCommand::Ask(asked.clone())
    });
    html! {
        <span class="answer-buttons">
            <Button test_id="why-survived" label={texts::why::title()} {onclick} />
        </span>
    }
}
