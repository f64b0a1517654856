//! Fills the marks into the gradebook that a teacher has exported from a learning platform.

use std::rc::Rc;

use glassraft_core::task::homework::{Export, Results};
use wasm_bindgen_futures::spawn_local;
use web_sys::File;
use yew::prelude::*;

use crate::browser::{self, OpenError};
use crate::texts::{self, homework, told};
use crate::ui::widgets::{Button, FileButton, OnFile, PtrEq, Select};

#[derive(PartialEq, Properties)]
pub(super) struct FillGradebookProps {
    pub(super) results: PtrEq<Results>,
}

/// A gradebook with the name of its file, and the column to fill once that is known.
#[derive(Clone)]
struct Opened {
    name: String,
    export: Rc<Export>,
    column: Option<usize>,
}

type State = Option<Result<Opened, String>>;

async fn open(file: File, title: &str) -> Result<Opened, String> {
    let name = file.name();
    let (bytes, documents) = browser::open_with_bytes(file)
        .await
        .map_err(|error| match error {
            OpenError::NotLoaded => texts::roster::not_loaded().to_owned(),
            OpenError::Refused(reason) => texts::notice::problem(reason).text(),
        })?;
    let export = Export::read(bytes, &documents).map_err(|reason| told(&reason))?;
    Ok(Opened {
        name,
        column: export.column_for(title),
        export: Rc::new(export),
    })
}

#[component]
pub(super) fn FillGradebook(props: &FillGradebookProps) -> Html {
    let state = use_state(|| State::None);
    let (set, results) = (state.setter(), props.results.clone());
    let on_file = OnFile::Unread(Callback::from(move |file| {
        let (set, results) = (set.clone(), results.clone());
        spawn_local(async move { set.set(Some(open(file, &results.title).await)) });
    }));
    let (controls, report) = match &*state {
        None => (
            html! { <span>{ homework::gradebook_note() }</span> },
            Html::default(),
        ),
        Some(Err(reason)) => (Html::default(), problem(reason)),
        Some(Ok(opened)) => {
            let (save, notes) = filled(opened, &props.results);
            (
                html! { <>{ column_menu(opened, state.setter()) }{ save }</> },
                notes,
            )
        }
    };
    html! {
        <div class="roster" data-testid="gradebook">
            <div class="lab-buttons">
                <FileButton test_id="open-gradebook" input_test_id="gradebook-file" label={homework::fill_gradebook()} accept=".csv,.tsv,.txt,text/csv" {on_file} />
                { controls }
            </div>
            <div role="status">{ report }</div>
        </div>
    }
}

fn problem(reason: &str) -> Html {
    html! { <p class="problem">{ reason }</p> }
}

fn column_menu(opened: &Opened, set: UseStateSetter<State>) -> Html {
    let columns = Vec::from_iter(
        [None]
            .into_iter()
            .chain(opened.export.columns().into_iter().map(Some)),
    );
    let label = |column: Option<usize>| {
        column
            .map_or(homework::choose_column(), |at| opened.export.heading(at))
            .to_owned()
    };
    let options = Vec::from_iter(
        columns
            .iter()
            .enumerate()
            .map(|(at, column)| (at.to_string(), label(*column))),
    );
    let (selected, earlier) = (
        columns.iter().position(|column| *column == opened.column),
        opened.clone(),
    );
    let on_select = Callback::from(move |at: usize| {
        set.set(Some(Ok(Opened {
            column: columns.get(at).copied().flatten(),
            ..earlier.clone()
        })));
    });
    html! { <label>{ homework::column() }{ " " }<Select key={Rc::as_ptr(&opened.export).addr()} test_id="gradebook-column" {options} {selected} {on_select} /></label> }
}

/// The button that saves the filled file, and what the teacher should know about it.
fn filled(opened: &Opened, results: &Results) -> (Html, Html) {
    let file = match opened
        .column
        .map(|column| opened.export.fill(column, results))
    {
        None => return Default::default(),
        Some(Err(reason)) => return (Html::default(), problem(&told(&reason))),
        Some(Ok(file)) => file,
    };
    let name = format!(
        "{}-filled.csv",
        opened
            .name
            .rsplit_once('.')
            .map_or(&*opened.name, |(stem, _)| stem)
    );
    let onclick =
        Callback::from(move |_: MouseEvent| browser::download(&name, "text/csv", &file.bytes));
    (
        html! { <Button primary=true test_id="save-gradebook" label={homework::save_gradebook()} {onclick} /> },
        html! { <ul tabindex="0">{ for file.notes.iter().map(|note| html! { <li>{ told(note) }</li> }) }</ul> },
    )
}
