//! The dialog for running until a condition holds.

use std::rc::Rc;

use glassraft_base::NodeId;
use glassraft_component::component;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::model::ConditionPreset;
use crate::session::{SessionCommand, Store, View, use_store, use_view};
use crate::texts;
use crate::ui::shared::widgets::{Button, DialogContentProps, Select, Weight};

/// The content of the dialog. The line follows from the other fields until the user edits it.
#[derive(Clone, PartialEq)]
struct ConditionForm {
    preset: ConditionPreset,
    node: Option<NodeId>,
    number: String,
    line: String,
    error: Option<String>,
}

/// A change of the form.
enum Edit {
    /// Another preset, with its default number.
    Preset(ConditionPreset, u64),
    Node(Option<NodeId>),
    Number(String),
    Line(String),
    /// The line is no condition. The error is shown until the next change.
    Error(String),
}

impl ConditionForm {
    fn new(preset: ConditionPreset, node: Option<NodeId>, number: String) -> Self {
        Self {
            preset,
            node,
            line: preset.line(node, number.trim()),
            number,
            error: None,
        }
    }
}

impl Reducible for ConditionForm {
    type Action = Edit;

    fn reduce(self: Rc<Self>, edit: Edit) -> Rc<Self> {
        let old = Rc::unwrap_or_clone(self);
        Rc::new(match edit {
            Edit::Preset(preset, number) => Self::new(preset, old.node, number.to_string()),
            Edit::Node(node) => Self::new(old.preset, node, old.number),
            Edit::Number(number) => Self::new(old.preset, old.node, number),
            Edit::Line(line) => Self {
                line,
                error: None,
                ..old
            },
            Edit::Error(error) => Self {
                error: Some(error),
                ..old
            },
        })
    }
}

/// The default number, which a run usually reaches soon.
fn default_number(preset: ConditionPreset, view: &View) -> u64 {
    let frame = &view.throttled.frame;
    match preset {
        ConditionPreset::LeaderChanges | ConditionPreset::Violation => 0,
        ConditionPreset::Commit => frame.max_commit() + 1,
        ConditionPreset::Term => frame.nodes.iter().map(|node| node.term).max().unwrap_or(0),
        ConditionPreset::Answered => frame.requests_started.max(1),
        ConditionPreset::Event => frame.events + 1_000,
        ConditionPreset::Time => view.throttled.now / 1_000_000 + 5,
    }
}

/// The dialog in which the user selects or types a condition to run until.
#[component]
pub(crate) fn RunUntil(props: &DialogContentProps) -> Html {
    let store = use_store();
    let nodes = use_view(View::nodes);
    let form = use_reducer_eq(|| {
        let preset = ConditionPreset::LeaderChanges;
        let number = default_number(preset, &store.view());
        ConditionForm::new(preset, None, number.to_string())
    });
    let onsubmit = {
        let form = form.clone();
        let store = store.clone();
        let on_done = props.on_done.clone();
        Callback::from(move |event: SubmitEvent| {
            event.prevent_default();
            let line = form.line.clone();
            match store.query(|session| session.condition_error(&line)) {
                Some(error) => form.dispatch(Edit::Error(error)),
                None => {
                    store.send(SessionCommand::RunUntil(line));
                    on_done.emit(());
                }
            }
        })
    };
    html! {
        <form {onsubmit}>
            { preset_row(&store, &form, nodes) }
            { line_row(&store, &form) }
            <p class="problem" id="until-problem" role="alert" data-testid="until-problem">{ form.error.clone() }</p>
            <p class="note">{ texts::time_dialogs::condition_note() }</p>
        </form>
    }
}

/// The fields from which the line follows.
fn preset_row(store: &Store, form: &UseReducerHandle<ConditionForm>, nodes: u8) -> Html {
    let edit = edits(form);
    let on_preset = {
        let store = store.clone();
        let edit = edit.clone();
        Callback::from(move |index: usize| {
            if let Some(&preset) = ConditionPreset::ALL.get(index) {
                edit.emit(Edit::Preset(preset, default_number(preset, &store.view())));
            }
        })
    };
    // The first option is any node.
    let on_node =
        edit.reform(|index: usize| Edit::Node(u8::try_from(index).ok().and_then(NodeId::new)));
    let oninput = edit.reform(|event: InputEvent| Edit::Number(typed(&event)));
    let option = |name: &str| (name.to_owned(), name.to_owned());
    let presets = ConditionPreset::ALL.map(|preset| option(preset_name(preset)));
    let preset = ConditionPreset::ALL
        .iter()
        .position(|preset| *preset == form.preset);
    let names: Vec<_> = std::iter::once(option(texts::time_dialogs::any_node()))
        .chain(NodeId::first(nodes).map(|node| option(&node.to_string())))
        .collect();
    let node = form.node.map_or(0, |node| usize::from(node.number()));
    html! {
        <div class="ask-row">
            <label class="labelled"><span>{ texts::time_dialogs::preset() }</span>
                <Select test_id="until-preset" options={presets.to_vec()} selected={preset} on_select={on_preset} />
            </label>
            <label class="labelled" hidden={!form.preset.has_node()}><span>{ texts::time_dialogs::preset_node() }</span>
                <Select test_id="until-node" options={names} selected={node} on_select={on_node} />
            </label>
            <label class="labelled" hidden={!form.preset.has_number()}><span>{ texts::time_dialogs::preset_number() }</span>
                <input type="text" inputmode="decimal" size="6" data-testid="until-number" value={form.number.clone()}
                    {oninput} />
            </label>
        </div>
    }
}

/// The condition as text, and the button that runs.
fn line_row(store: &Store, form: &UseReducerHandle<ConditionForm>) -> Html {
    let oninput = edits(form).reform(|event: InputEvent| Edit::Line(typed(&event)));
    let onkeydown = {
        let store = store.clone();
        let form = form.clone();
        Callback::from(move |event: KeyboardEvent| {
            if event.key() == "Tab"
                && !event.shift_key()
                && let Some(line) = complete(&store, &form.line)
            {
                event.prevent_default();
                form.dispatch(Edit::Line(line));
            }
        })
    };
    html! {
        <div class="ask-row">
            <label class="labelled wide"><span>{ texts::time_dialogs::condition() }</span>
                <input type="text" data-testid="until-line" value={form.line.clone()} {oninput} {onkeydown}
                    autocomplete="off" autocapitalize="off" spellcheck="false" autofocus=true
                    aria-invalid={form.error.is_some().to_string()} aria-describedby="until-problem" />
            </label>
            <Button test_id="until-run" label={texts::time_dialogs::run()} submits=true weight={Weight::Primary} />
        </div>
    }
}

fn edits(form: &UseReducerHandle<ConditionForm>) -> Callback<Edit> {
    let dispatcher = form.dispatcher();
    Callback::from(move |edit| dispatcher.dispatch(edit))
}

fn preset_name(preset: ConditionPreset) -> &'static str {
    match preset {
        ConditionPreset::LeaderChanges => texts::time_dialogs::leader_changes(),
        ConditionPreset::Commit => texts::time_dialogs::commit_reached(),
        ConditionPreset::Term => texts::time_dialogs::term_exceeded(),
        ConditionPreset::Violation => texts::time_dialogs::promise_broken(),
        ConditionPreset::Answered => texts::time_dialogs::request_answered(),
        ConditionPreset::Event => texts::time_dialogs::event_reached(),
        ConditionPreset::Time => texts::time_dialogs::time_reached(),
    }
}

/// The completion of a condition, which the console completes after `until`.
fn complete(store: &Store, condition: &str) -> Option<String> {
    const COMMAND: &str = "until ";
    if condition.is_empty() {
        return None;
    }
    let line = store.query(|session| session.complete(&format!("{COMMAND}{condition}")))?;
    line.strip_prefix(COMMAND).map(str::to_owned)
}

fn typed(event: &InputEvent) -> String {
    let input = event.target_dyn_into::<HtmlInputElement>();
    input.map_or_else(String::new, |input| input.value())
}
