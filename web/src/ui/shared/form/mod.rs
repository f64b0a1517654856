//! Forms for settings and one-time actions.
//!
//! A form speaks the language of the console (`glassraft_console::notation`): a field
//! shows its value as a user types it there, and the input becomes a line of the console. An
//! invalid value is reported at its field, and nothing is changed.

mod input;
mod rows;
mod timing;

use std::rc::Rc;

use glassraft_component::component;
use glassraft_world::SystemKind;
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

use crate::model::{FormField, FormSubject};
use crate::session::{SessionCommand, use_store, use_view};
use crate::texts::{self, Argument};
use crate::ui::shared::widgets::{Button, Weight};
use crate::words;

use input::{FieldProblem, FormInput};
use rows::{FormRow, rows};

#[derive(PartialEq, Properties)]
pub(crate) struct FormProps {
    pub(crate) subject: FormSubject,
    /// Called after the form was applied.
    #[prop_or_default]
    pub(crate) on_done: Callback<()>,
}

/// The values that the user has typed.
type Typed = Rc<Vec<(FormField, String)>>;

#[component]
pub(crate) fn Form(props: &FormProps) -> Html {
    let store = use_store();
    let subject = props.subject;
    let rows = Rc::new(use_view(move |view| rows(subject, view)));
    let runs = use_view(move |view| subject.timer(&view.throttled.frame));
    let typed = use_state_eq(Typed::default);
    let error = use_state_eq(|| None::<FieldProblem>);
    let put = {
        let typed = typed.clone();
        let error = error.clone();
        Callback::from(move |(field, value): (FormField, String)| {
            let others = typed.iter().filter(|(other, _)| *other != field);
            let all = others.cloned().chain([(field, value)]);
            typed.set(Rc::new(all.collect()));
            error.set(None);
        })
    };
    // Applies the form, or starts a new run with it.
    let finish = {
        let store = store.clone();
        let typed = typed.clone();
        let rows = rows.clone();
        let error = error.clone();
        let on_done = props.on_done.clone();
        Callback::from(move |starts_run: bool| {
            let all = starts_run || subject.is_one_time();
            let filled = FormInput::new(subject, &rows, |row| shown(row, subject, &typed), all);
            let command = if starts_run {
                filled
                    .setup(&store)
                    .map(|setup| SessionCommand::StartRunWith(Rc::new(setup)))
            } else {
                filled.command(&store)
            };
            match command {
                Ok(command) => {
                    typed.set(Typed::default());
                    on_done.emit(());
                    store.send(command);
                }
                Err(problem) => error.set(Some(problem)),
            }
        })
    };
    let onsubmit = finish.reform(|event: SubmitEvent| {
        event.prevent_default();
        false
    });
    let start_run = finish.reform(|_: MouseEvent| true);
    let reset = {
        let typed = typed.clone();
        let rows = rows.clone();
        let error = error.clone();
        Callback::from(move |_: MouseEvent| {
            let all = rows.iter().map(|row| (row.field, row.default.clone()));
            typed.set(Rc::new(all.collect()));
            error.set(None);
        })
    };
    let filled = FormInput::new(
        subject,
        &rows,
        |row| shown(row, subject, &typed),
        subject.is_one_time(),
    );
    let nothing = filled.is_empty();
    let id = subject.test_id();
    html! {
        <form class="form" data-testid={format!("form-{id}")} autocomplete="off" novalidate=true
            aria-label={words::form::title(subject)} {onsubmit}>
            { for rows.iter().map(|row| draw(row, shown(row, subject, &typed), subject, *error, &put)) }
            { runs.map(|runs| html! { <p class="note" data-testid="timer">{ words::form::timer(runs).text() }</p> }) }
            if subject.is_timing() { { timing_note(store.view().setup.system) } }
            <div class="form-buttons">
                <Button test_id={format!("{id}-apply")} label={texts::form::apply()} submits=true
                    weight={Weight::primary_if(!typed.is_empty())} is_disabled={nothing} title={texts::form::apply_hint()} />
                if !subject.is_one_time() {
                    <Button test_id={format!("{id}-reset")} label={texts::form::reset()} title={texts::form::reset_hint()}
                        onclick={reset} />
                }
                if subject.can_start_run() {
                    <Button test_id={format!("{id}-start-run")} label={texts::form::start_run()} title={texts::form::start_run_hint()}
                        onclick={start_run} />
                }
            </div>
        </form>
    }
}

fn timing_note(system: SystemKind) -> Html {
    html! {
        if matches!(system, SystemKind::Etcd | SystemKind::Raft) {
            <p class="note">{ texts::timing::note() }if system == SystemKind::Etcd { { " " }{ texts::timing::etcd_note() } }</p>
        }
    }
}

/// Lets typing replace the value of a field.
fn select_all(event: &FocusEvent) {
    if let Some(input) = event.target_dyn_into::<HtmlInputElement>() {
        input.select();
    }
}

/// The typed value of a field, or else the current one.
fn shown<'a>(row: &'a FormRow, subject: FormSubject, typed: &'a Typed) -> &'a str {
    let value = if subject.is_one_time() {
        &row.default
    } else {
        &row.value
    };
    typed
        .iter()
        .find(|(field, _)| *field == row.field)
        .map_or(value, |(_, typed)| typed)
}

fn draw(
    row: &FormRow,
    value: &str,
    subject: FormSubject,
    found: Option<FieldProblem>,
    put: &Callback<(FormField, String)>,
) -> Html {
    let field = row.field;
    let id = format!("{}-{}", subject.test_id(), field.name());
    let (label, hint) = words::form::label_and_hint(field);
    let problem = found.and_then(|(at, error)| (at == field).then_some(error));
    let message = problem.map(|error| {
        html! {
            <p class="wrong" role="alert" id={format!("{id}-wrong")} data-testid={format!("{id}-wrong")}>
                { words::form::wrong(field, error).text() }
            </p>
        }
    });
    let is_wrong = problem.is_some();
    let described = is_wrong.then(|| format!("{id}-wrong"));
    let input = match field.choices() {
        Some(choices) => {
            let onchange = put.reform(move |event: Event| (field, chosen(&event)));
            let other = !choices.contains(&value);
            html! {
                <select id={id.clone()} data-testid={id.clone()} title={hint} {onchange}>
                    if other { <option key="other" value="" selected=true disabled=true>{ texts::form::differs() }</option> }
                    { for choices.iter().map(|each| html! {
                        <option key={*each} value={*each} selected={*each == value}>
                            { texts::fields::choice(Argument::Choice(each)).text() }
                        </option>
                    }) }
                </select>
            }
        }
        None => {
            let oninput = put.reform(move |event: InputEvent| {
                let input = event.target_dyn_into::<HtmlInputElement>();
                (field, input.map(|input| input.value()).unwrap_or_default())
            });
            html! {
                <span class="form-typed">
                    <input type="text" id={id.clone()} data-testid={id.clone()} title={hint} value={value.to_owned()}
                        placeholder={if subject.is_one_time() || matches!(field, FormField::Jump | FormField::Learners) {
                            ""
                        } else {
                            texts::form::differs()
                        }}
                        spellcheck="false" autocapitalize="off" aria-invalid={is_wrong.then_some("true")}
                        aria-describedby={described} {oninput}
                        onfocus={subject.is_timing().then(|| Callback::from(|event| select_all(&event)))} />
                    { suggestions(field, label, put) }
                </span>
            }
        }
    };
    html! {
        <div key={field.name()} class={classes!("form-row", field.is_list().then_some("wide"))}>
            <label for={id} title={hint}>{ label }</label>
            { input }
            <>{ message }</>
        </div>
    }
}

/// A list of common values beside a field.
fn suggestions(field: FormField, label: &str, put: &Callback<(FormField, String)>) -> Html {
    let all = field.suggestions();
    if all.is_empty() {
        return html! {};
    }
    let onchange = put.reform(move |event: Event| {
        let select = event.target_dyn_into::<HtmlSelectElement>();
        let value = chosen(&event);
        // The list has no selection of its own.
        if let Some(select) = select {
            select.set_selected_index(0);
        }
        (field, value)
    });
    html! {
        <select class="pick" title={texts::form::pick()} aria-label={texts::form::pick_for(label).text()} {onchange}>
            <option value="" selected=true disabled=true hidden=true></option>
            { for all.iter().map(|each| html! { <option key={*each} value={*each}>{ *each }</option> }) }
        </select>
    }
}

fn chosen(event: &Event) -> String {
    let select = event.target_dyn_into::<HtmlSelectElement>();
    select.map(|select| select.value()).unwrap_or_default()
}
