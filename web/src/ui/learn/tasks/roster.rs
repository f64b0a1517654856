//! Takes in what a class has handed in, says how it was read, and lets the teacher correct that.

use std::rc::Rc;

use glassraft_assignments::homework::{Content, Document, Overrides, Roster};
use glassraft_assignments::is_assignment;
use glassraft_component::component;
use glassraft_lessons::task::is_task;
use gloo::events::{EventListener, EventListenerOptions, EventListenerPhase};
use gloo::utils::window;
use wasm_bindgen::JsCast as _;
use wasm_bindgen_futures::spawn_local;
use web_sys::{Element, HtmlInputElement, HtmlTextAreaElement};
use yew::prelude::*;

use crate::browser::{self, ChosenFile, OpenError};
use crate::texts;
use crate::ui::shared::kept_state::{Lasting, use_lasting};
use crate::ui::shared::widgets::{Button, Problem, Select, Weight};

/// The encodings in which spreadsheets save CSV files, and the code pages in which Windows names the files in an archive.
const ENCODINGS: [&str; 20] = [
    "windows-1252",
    "GBK",
    "Shift_JIS",
    "Big5",
    "EUC-KR",
    "windows-1250",
    "windows-1251",
    "windows-1254",
    "windows-1257",
    "macintosh",
    "cp437",
    "cp720",
    "cp737",
    "cp775",
    "cp850",
    "cp852",
    "cp857",
    "cp862",
    "cp866",
    "UTF-8",
];

/// The maximum number of notes that are listed.
const MAX_NOTES: usize = 2_000;

#[derive(PartialEq, Properties)]
pub(super) struct RosterInputProps {
    /// Called after each reading, with `None` if the input cannot be read.
    pub(super) on_roster: Callback<Option<Rc<Roster>>>,
    /// Called with the name and the text of an assignment or a task that is among the chosen files.
    pub(super) on_task: Callback<(String, String)>,
    /// Placed before the button that starts the check.
    pub(super) children: Html,
}

#[derive(Default)]
struct State {
    text: String,
    /// The chosen files. If there are any, they are read instead of the text.
    files: Rc<Vec<ChosenFile>>,
    overrides: Overrides,
    encoding: Option<&'static str>,
    /// Counts the readings, so that a slow one cannot replace the result of a later one.
    readings: usize,
    /// The result of the last reading; `None` before the first reading and during each one.
    outcome: Option<Result<Rc<Roster>, String>>,
    on_roster: Callback<Option<Rc<Roster>>>,
    on_task: Callback<(String, String)>,
}

/// The state, as the event handlers share it.
type Form = Lasting<State>;

impl Form {
    /// Reads other files, to which the corrections of the previous input do not apply.
    fn open(&self, files: Vec<ChosenFile>) {
        if files.is_empty() {
            return;
        }
        self.change(|state| {
            state.text = String::new();
            state.files = Rc::new(files);
            state.overrides = Overrides::default();
            state.encoding = None;
        });
        self.check();
    }

    fn check(&self) {
        self.change(|state| (state.readings, state.outcome) = (state.readings + 1, None));
        let form = self.clone();
        let reading = self.get().readings;
        spawn_local(async move {
            let outcome = form.read().await.map(Rc::new);
            if form.get().readings == reading {
                let on_roster = form.get().on_roster.clone();
                on_roster.emit(outcome.clone().ok());
                form.change(|state| state.outcome = Some(outcome));
            }
        });
    }

    async fn read(&self) -> Result<Roster, String> {
        let refused = |reason: String| texts::roster::unreadable(reason).text();
        let files = Rc::clone(&self.get().files);
        let encoding = self.get().encoding;
        let mut documents = if files.is_empty() {
            vec![Document::new(
                String::new(),
                Content::Text(self.get().text.clone()),
            )]
        } else {
            browser::open_documents(&files, encoding)
                .await
                .map_err(|error| match error {
                    OpenError::NotLoaded => texts::roster::not_loaded().to_owned(),
                    OpenError::Refused(reason) => refused(reason),
                })?
        };
        if let Some(own) = documents
            .iter()
            .position(is_teachers_file)
            .map(|index| documents.remove(index))
            && let Content::Text(text) = own.content
        {
            let on_task = self.get().on_task.clone();
            on_task.emit((own.path.clone(), text));
            if documents.is_empty() {
                return Err(texts::roster::only_task(own.path).text());
            }
        }
        Roster::from_documents(&documents, &self.get().overrides).map_err(refused)
    }
}

/// Whether a file is the assignment or the task itself. A copy inside a folder or an archive is one that a student has handed in.
fn is_teachers_file(document: &Document) -> bool {
    let is_chosen = !document.path.is_empty() && !document.path.contains('/');
    is_chosen
        && matches!(&document.content, Content::Text(text) if is_assignment(text) || is_task(text))
}

#[component]
pub(super) fn RosterInput(props: &RosterInputProps) -> Html {
    let form: Form = use_lasting("homework roster");
    let on_roster = props.on_roster.clone();
    let on_task = props.on_task.clone();
    // Both handlers only change lasting states, so the first ones stay valid.
    let handled = form.clone();
    use_effect_with((), move |()| {
        handled.change(|state| (state.on_roster, state.on_task) = (on_roster, on_task));
    });
    let area = use_node_ref();
    let files = use_node_ref();
    let folder = use_node_ref();
    let on_drop = form.callback(Form::open);
    use_effect_with(area.clone(), move |inside| {
        let listener = listen_to_drops(inside.clone(), on_drop);
        move || drop(listener)
    });
    let oninput = form.callback(|this, event: InputEvent| {
        if let Some(field) = event.target_dyn_into::<HtmlTextAreaElement>() {
            this.change(|state| (state.text, state.files) = (field.value(), Rc::default()));
        }
    });
    let onchange = form.callback(|this, event: Event| {
        if let Some(input) = event.target_dyn_into() {
            this.open(browser::take_chosen_files(&input));
        }
    });
    let state = form.get();
    let placeholder = if state.files.is_empty() {
        texts::roster::invitation().to_owned()
    } else {
        opened(&state.files)
    };
    html! {
        <>
            <textarea ref={area} value={state.text.clone()} {oninput} {placeholder} data-testid="homework-links"
                aria-label={texts::roster::links()} rows="4" wrap="off" spellcheck="false" />
            <div class="button-row">
                <Button test_id="open-links" label={texts::roster::open_files()} onclick={click_on(files.clone())} />
                <Button test_id="open-folder" label={texts::roster::open_folder()} onclick={click_on(folder.clone())} />
                <input ref={files} type="file" multiple=true hidden=true onchange={onchange.clone()} data-testid="links-file" />
                <input ref={folder} type="file" webkitdirectory=true hidden=true {onchange} data-testid="links-folder" />
                { props.children.clone() }
                <Button test_id="homework-check" label={texts::roster::check()} weight={Weight::Primary}
                    onclick={form.callback(|this, _| this.check())} />
            </div>
            if state.readings > 0 {
                <div class="roster">
                    { report(&state) }
                    { corrections(&form, &state) }
                </div>
            }
        </>
    }
}

fn click_on(input: NodeRef) -> Callback<MouseEvent> {
    Callback::from(move |_| {
        if let Some(element) = input.cast::<HtmlInputElement>() {
            element.click();
        }
    })
}

/// Takes the files that are dropped anywhere while the dialog is open, before the app tries to open them as a run.
fn listen_to_drops(inside: NodeRef, on_drop: Callback<Vec<ChosenFile>>) -> EventListener {
    let options = EventListenerOptions {
        phase: EventListenerPhase::Capture,
        passive: false,
    };
    EventListener::new_with_options(&window(), "drop", options, move |event| {
        let dialog = inside
            .cast::<Element>()
            .and_then(|it| it.closest("dialog[open]").ok()?);
        let Some(data) = dialog
            .and(event.dyn_ref::<DragEvent>())
            .and_then(DragEvent::data_transfer)
        else {
            return;
        };
        event.prevent_default();
        event.stop_propagation();
        let files = browser::dropped_files(&data);
        let done = on_drop.clone();
        spawn_local(async move { done.emit(files.await) });
    })
}

/// Names the files and folders that the teacher chose.
fn opened(files: &[ChosenFile]) -> String {
    let mut names: Vec<&str> = files
        .iter()
        .filter_map(|file| file.path.split('/').next())
        .collect();
    names.dedup();
    texts::roster::opened(names.join(", ")).text()
}

fn report(state: &State) -> Html {
    match &state.outcome {
        None => html! { <p role="status">{ texts::roster::reading() }</p> },
        Some(Err(why)) => {
            html! { <Problem test_id="homework-problem" reason={why.clone()} /> }
        }
        Some(Ok(roster)) if roster.notes.is_empty() => Html::default(),
        Some(Ok(roster)) => html! {
            <ul data-testid="roster-notes" tabindex="0" aria-label={texts::roster::notes()}>
                { for roster.notes.iter().take(MAX_NOTES).map(|note| html! { <li>{ texts::told(note) }</li> }) }
                if roster.notes.len() > MAX_NOTES { <li>{ "…" }</li> }
            </ul>
        },
    }
}

fn corrections(form: &Form, state: &State) -> Html {
    let field = |test_id: &'static str,
                 label: &str,
                 value: String,
                 set: fn(&mut Overrides, String)| {
        let oninput = form.callback(move |this, event: InputEvent| {
            if let Some(input) = event.target_dyn_into::<HtmlInputElement>() {
                this.change(|it| set(&mut it.overrides, input.value()));
            }
        });
        html! {
            <label class="labelled">{ label }
                <input {value} {oninput} onchange={form.callback(|this, _| this.check())} placeholder={texts::roster::automatic()}
                    data-testid={test_id} />
            </label>
        }
    };
    let encodings = || [None].into_iter().chain(ENCODINGS.map(Some));
    let option = |name: Option<&str>| {
        (
            name.unwrap_or_default().to_owned(),
            name.unwrap_or(texts::roster::automatic()).to_owned(),
        )
    };
    let options: Vec<(String, String)> = encodings().map(option).collect();
    let on_select = form.callback(move |this, index: usize| {
        this.change(|it| it.encoding = encodings().nth(index).flatten());
        this.check();
    });
    let chosen = &state.overrides;
    let line = chosen
        .heading_row
        .map(|number| number.to_string())
        .unwrap_or_default();
    html! {
        <details>
            <summary data-testid="roster-corrections">{ texts::roster::correct() }</summary>
            <div class="roster-fields">
                { field("heading-row", texts::roster::heading_row(), line, |it, text| it.heading_row = text.trim().parse().ok()) }
                { field("name-columns", texts::roster::name_columns(), chosen.name_columns.clone(), |it, text| it.name_columns = text) }
                { field("link-columns", texts::roster::link_columns(), chosen.link_columns.clone(), |it, text| it.link_columns = text) }
                if !state.files.is_empty() {
                    <label class="labelled">{ texts::roster::encoding() }
                        <Select key={Rc::as_ptr(&state.files).addr()} test_id="roster-encoding" {options}
                            selected={encodings().position(|name| name == state.encoding)} {on_select} />
                    </label>
                }
            </div>
            <p>{ texts::roster::columns_hint() }</p>
        </details>
    }
}
