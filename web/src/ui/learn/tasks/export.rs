//! Fills the marks into the gradebook that a teacher has exported from a learning platform.

use std::rc::Rc;

use glassraft_assignments::Points;
use glassraft_assignments::homework::{Export, Filled, Policy, Results};
use glassraft_component::component;
use wasm_bindgen_futures::spawn_local;
use web_sys::{File, HtmlInputElement};
use yew::prelude::*;

use crate::browser::{self, OpenError};
use crate::texts::{self, homework, told};
use crate::ui::shared::kept_state::{Kept, Lasting, use_lasting};
use crate::ui::shared::widgets::{Button, FileButton, OnFile, PtrEq, Select, Weight};
use crate::words;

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
    /// The points to which the marks are scaled, as they were typed.
    out_of: String,
    zero_missing: bool,
}

impl Opened {
    fn fill(&self, column: usize, results: &Results) -> Result<Filled, String> {
        let typed = Some(self.out_of.trim()).filter(|text| !text.is_empty());
        let out_of = typed.map(Policy::read_points).transpose();
        let policy = Policy {
            out_of: out_of.map_err(|reason| told(&reason))?,
            zero_missing: self.zero_missing,
        };
        let filled = self.export.fill(column, results, policy);
        filled.map_err(|error| told(&error.wording()))
    }

    fn on<T: 'static>(
        &self,
        state: &Lasting<State>,
        change: impl Fn(&mut Self, T) + 'static,
    ) -> Callback<T> {
        let earlier = self.clone();
        state.callback(move |shown, event| {
            let mut opened = earlier.clone();
            change(&mut opened, event);
            shown.change(|it| *it = Some(Ok(opened)));
        })
    }
}

type State = Option<Result<Opened, String>>;

/// The name under which the opened gradebook outlasts its dialog.
const KEPT_AS: &str = "homework gradebook";

/// Closes the gradebook, because its column was chosen for the marks of another check.
pub(super) fn forget_gradebook(kept: &Kept) {
    kept.borrow_mut().remove(KEPT_AS);
}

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
        out_of: String::new(),
        zero_missing: false,
    })
}

#[component]
pub(super) fn FillGradebook(props: &FillGradebookProps) -> Html {
    let lasting: Lasting<State> = use_lasting(KEPT_AS);
    let results = props.results.clone();
    let on_file = OnFile::Unread(lasting.callback(move |shown, file| {
        let shown = shown.clone();
        let results = results.clone();
        spawn_local(async move {
            let read = open(file, &results.title).await;
            shown.change(|it| *it = Some(read));
        });
    }));
    let state = lasting.get();
    let opened = state.as_ref().and_then(|read| read.as_ref().ok());
    let outcome = match &*state {
        None => None,
        Some(Err(reason)) => Some(Err(reason.clone())),
        Some(Ok(book)) => book.column.map(|column| book.fill(column, &props.results)),
    };
    let filled = outcome.as_ref().and_then(|result| result.as_ref().ok());
    html! {
        <div class="roster" data-testid="gradebook">
            <div class="button-row">
                <FileButton test_id="open-gradebook" input_test_id="gradebook-file" label={homework::fill_gradebook()}
                    accept=".csv,.tsv,.txt,text/csv" {on_file} />
                if state.is_none() { <span>{ homework::gradebook_note() }</span> }
                <>{ opened.map(|book| column_menu(book, &lasting)) }</>
            </div>
            <>{ opened.filter(|book| book.column.is_some()).map(|book| controls(book, filled, &lasting)) }</>
            <div role="status">{ outcome.as_ref().map(report) }</div>
            // The button comes last, so that the teacher passes the warning first.
            <div class="button-row">{ opened.zip(filled).map(|(book, file)| save_button(&book.name, file)) }</div>
        </div>
    }
}

fn column_menu(opened: &Opened, state: &Lasting<State>) -> Html {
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
    let selected = columns.iter().position(|column| *column == opened.column);
    let on_select = opened.on(state, move |book, at: usize| {
        book.column = columns.get(at).copied().flatten();
        // Another column may have another maximum.
        book.out_of.clear();
    });
    html! {
        <label>
            { homework::column() }
            { " " }
            <Select key={Rc::as_ptr(&opened.export).addr()} test_id="gradebook-column" {options} {selected} {on_select} />
        </label>
    }
}

/// The choices of scaling and of zeros.
fn controls(opened: &Opened, filled: Option<&Filled>, state: &Lasting<State>) -> Html {
    let oninput = opened.on(state, |book, event: InputEvent| {
        book.out_of = event.target_unchecked_into::<HtmlInputElement>().value();
    });
    let onchange = opened.on(state, |book, _: Event| book.zero_missing ^= true);
    let placeholder = filled.map(|file| words::course::points(Points(file.out_of)));
    html! {
        <div class="button-row gradebook-policy">
            <label>{ homework::scale_to() }{ " " }
                <input data-testid="gradebook-out-of" inputmode="decimal" size="5" value={opened.out_of.clone()} {placeholder} {oninput} />
            </label>
            <label class="ticked">
                <input type="checkbox" data-testid="gradebook-zeros" checked={opened.zero_missing} {onchange} />
                { homework::zero_missing() }
            </label>
        </div>
    }
}

fn save_button(original: &str, file: &Filled) -> Html {
    let stem = original
        .rsplit_once('.')
        .map_or(original, |(start, _)| start);
    let name = format!("{stem}-filled.csv");
    let bytes = file.bytes.clone();
    let onclick = Callback::from(move |_: MouseEvent| browser::download(&name, "text/csv", &bytes));
    let weight = Weight::primary_if(file.warning.is_none());
    html! { <Button {weight} test_id="save-gradebook" label={homework::save_gradebook()} {onclick} /> }
}

/// What the teacher should know about the filled file, or why there is none.
fn report(outcome: &Result<Filled, String>) -> Html {
    match outcome {
        Err(reason) => html! { <p class="problem">{ reason }</p> },
        Ok(file) => html! {
            <>
                if let Some(warning) = &file.warning {
                    <p class="problem" data-testid="gradebook-warning"><strong>{ told(warning) }</strong></p>
                }
                <ul tabindex="0">{ for file.notes.iter().map(|note| html! { <li>{ told(note) }</li> }) }</ul>
            </>
        },
    }
}
