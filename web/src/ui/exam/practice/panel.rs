//! The panel beside a question: the choice of its kind, the student's progress, and a vote on it.

use std::rc::Rc;

use glassraft_component::component;
use glassraft_practice::{Kind, LessonForm, Record, Topic};
use yew::prelude::*;

use crate::session::{PracticeCommand, use_store, use_view};
use crate::texts::{self, phrase, practice, told};
use crate::ui::shared::widgets::{Button, Select};
use crate::words;

use super::question::ExerciseProps;

#[component]
pub(super) fn PracticePanel(props: &ExerciseProps) -> Html {
    let store = use_store();
    let kind = props.exercise.chosen_kind();
    let progress = use_view(|view| Rc::clone(&view.progress));
    let ask_class = store.on_click(PracticeCommand::Play(LessonForm::AskFirst));
    let kinds = Kind::ALL.iter().copied().map(Some);
    let choices: Vec<_> = [None].into_iter().chain(kinds).collect();
    let option = |choice: &Option<Kind>| match choice {
        Some(one) => (one.key().to_owned(), told(&one.name())),
        None => ("all".to_owned(), practice::all_kinds().to_owned()),
    };
    let options: Vec<_> = choices.iter().map(option).collect();
    let selected = choices.iter().position(|choice| *choice == kind);
    let on_select = store.on(move |index: usize| PracticeCommand::Next(choices[index]));
    html! {
        <section class="card panel practice-panel" data-testid="panel" tabindex="-1">
            <label class="labelled">{ practice::kind() }<Select test_id="practice-kind" {options} {selected} {on_select} /></label>
            <h2>{ practice::progress() }<small data-testid="practice-score">{ words::practice::score(&progress.practice) }</small></h2>
            { topics(&progress.practice) }
            <p class="note">{ practice::returns() }</p>
            <Button test_id="ask-class" label={texts::log_table::ask_class()} onclick={ask_class} />
        </section>
    }
}

fn topics(record: &Record) -> Html {
    let weak = record.weak_topics();
    let row = |topic: &Topic| {
        let (right, answers) = record.tally(*topic);
        let tally = phrase!(practice::Tally, right, answers);
        html! {
            <li data-testid={format!("rule-{}", topic.key())}>
                <span>{ told(&topic.name()) }</span>
                if weak.contains(topic) { <em>{ practice::weak() }</em> }
                if answers > 0 { <small>{ tally.text() }</small> }
            </li>
        }
    };
    html! { <ul class="practised">{ for Topic::ALL.iter().map(row) }</ul> }
}
