//! The panel beside a question: the choice of its kind, the student's progress, and the buttons for a teacher.

use std::rc::Rc;

use glassraft_core::practice::{Kind, LessonForm, Record, Topic};
use yew::prelude::*;

use crate::session::{PracticeCommand, SessionCommand, use_store, use_view};
use crate::texts::{self, phrase, practice, told};
use crate::ui::widgets::{Button, Dialog, Select};
use crate::words;

use super::sheet::SheetMaker;

#[derive(PartialEq, Properties)]
pub(super) struct PracticePanelProps {
    /// The kind of question that the student has chosen.
    pub(super) kind: Option<Kind>,
}

#[component]
pub(super) fn PracticePanel(props: &PracticePanelProps) -> Html {
    let (store, kind) = (use_store(), props.kind);
    let progress = use_view(|view| Rc::clone(&view.progress));
    let is_printing = use_state_eq(|| false);
    let set = is_printing.setter();
    let show_sheet = Callback::from(move |is_open| set.set(is_open));
    let ask = SessionCommand::Practice(PracticeCommand::Play(LessonForm::AskFirst));
    let ask_class = store.on_click(ask);
    let choices: Vec<_> = [None]
        .into_iter()
        .chain(Kind::ALL.iter().copied().map(Some))
        .collect();
    let option = |choice: &Option<Kind>| match choice {
        Some(one) => (one.key().to_owned(), told(&one.name())),
        None => ("all".to_owned(), practice::all_kinds().to_owned()),
    };
    let options: Vec<_> = choices.iter().map(option).collect();
    let selected = choices.iter().position(|choice| *choice == kind);
    let on_select = Callback::from(move |index: usize| {
        store.send(SessionCommand::Practice(PracticeCommand::Next(
            choices[index],
        )));
    });
    html! {
        <section class="card panel practice-panel" data-testid="panel" tabindex="-1">
            <label>{ practice::kind() }<Select test_id="practice-kind" {options} {selected} {on_select} /></label>
            <h2>{ practice::progress() }<small data-testid="practice-score">{ words::practice::score(&progress.practice) }</small></h2>
            { topics(&progress.practice) }
            <p class="note">{ practice::returns() }</p>
            <h2 class="teaching">{ practice::teaching() }</h2>
            <div class="class-buttons">
                <Button test_id="ask-class" label={texts::what_if::ask_class()} onclick={ask_class} />
                <Button test_id="practice-sheet" label={practice::sheet()} onclick={show_sheet.reform(|_| true)} />
            </div>
            <Dialog open={*is_printing} on_close={show_sheet.reform(|()| false)} title={practice::sheet()} test_id="sheet-dialog">
                <SheetMaker {kind} />
            </Dialog>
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
