//! A question: what it shows, what it asks, and the buttons before and after the answer.

use std::rc::Rc;

use glassraft_component::component;
use glassraft_practice::LessonForm;
use yew::prelude::*;

use crate::model::Exercise;
use crate::session::{PracticeCommand, Store, use_store};
use crate::texts::{self, practice};
use crate::ui::cluster::views::question_svg;
use crate::ui::shared::widgets::{Button, Weight, phrase_html, use_lost_focus};
use crate::words;

use super::feedback::Explained;
use super::parts::parts;

#[derive(PartialEq, Properties)]
pub(super) struct ExerciseProps {
    pub(super) exercise: Rc<Exercise>,
}

#[component]
pub(super) fn QuestionCard(props: &ExerciseProps) -> Html {
    let store = use_store();
    let exercise = &props.exercise;
    let card = use_lost_focus();
    let question = &exercise.question;
    let enter = store.on(|(part, value)| PracticeCommand::Enter(part, value));
    html! {
        <section ref={card} class="card exercise" data-testid="exercise" data-question={question.id().to_string()}
            aria-labelledby="exercise-prompt" tabindex="-1">
            <div class="exercise-body">
                <h2 id="exercise-prompt">{ phrase_html(&words::practice::prompt(question)) }</h2>
                <div class="picture">{ question_svg(question, None) }</div>
                <div class="parts">{ parts(exercise, &enter) }</div>
                if let Some(feedback) = exercise.feedback.clone() { <Explained question={Rc::clone(question)} {feedback} /> }
            </div>
            <div class="exercise-buttons">{ buttons(&store, exercise) }</div>
        </section>
    }
}

fn buttons(store: &Store, exercise: &Exercise) -> Html {
    let button = |test_id: &'static str, label: &str, command: PracticeCommand, is_main: bool| {
        let is_idle = command == PracticeCommand::Check && exercise.answer().is_none();
        let onclick = store.on_click(command);
        html! {
            <Button {test_id} label={label.to_owned()} key={test_id} weight={Weight::primary_if(is_main)} is_disabled={is_idle} {onclick} />
        }
    };
    let next = PracticeCommand::Next(exercise.chosen_kind());
    let Some(feedback) = &exercise.feedback else {
        let check = PracticeCommand::Check;
        return Html::from_iter([
            button("check-answer", practice::check(), check, true),
            button("skip-question", practice::skip(), next, false),
        ]);
    };
    let watch = PracticeCommand::Play(LessonForm::Watch);
    let similar = PracticeCommand::AnotherLikeThis;
    let is_right = feedback.is_right();
    Html::from_iter([
        button("watch-node", practice::watch(), watch, false),
        button("similar-question", practice::similar(), similar, !is_right),
        button("next-question", texts::quiz::next(), next, is_right),
    ])
}
