//! Asks for the name or number from which a student's variant derives.

use std::rc::Rc;

use glassraft_assignments::{Assignment, Identifier, MAX_STUDENT_CHARS, Work};
use glassraft_component::component;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::browser;
use crate::session::{AssignmentCommand, use_store};
use crate::texts;
use crate::ui::shared::widgets::{Button, Weight};

#[derive(PartialEq, Properties)]
pub(super) struct NameFormProps {
    pub(super) assignment: Rc<Assignment>,
}

#[component]
pub(super) fn NameForm(props: &NameFormProps) -> Html {
    // What was typed outlasts a visit to another screen, a change of language and a reload.
    let key = format!("glassraft.student.{}", props.assignment.title);
    let store = use_store();
    let typed = use_state_eq(|| browser::stored_in_tab(&key).unwrap_or_default());
    let (label, autocomplete) = match props.assignment.identifier {
        Identifier::Name => (texts::assignment::name(), "name"),
        Identifier::Number => (texts::assignment::number(), "off"),
        Identifier::Email => (texts::assignment::email(), "email"),
    };
    let set = typed.setter();
    let draft_key = key.clone();
    let oninput = move |event: InputEvent| {
        let text = event.target_unchecked_into::<HtmlInputElement>().value();
        browser::store_in_tab(&draft_key, &text);
        set.set(text);
    };
    let begun = Work::new(&props.assignment, &typed, browser::epoch_ms()).map(Rc::new);
    let disabled = begun.is_none();
    let onsubmit = move |event: SubmitEvent| {
        event.prevent_default();
        if let Some(work) = begun.clone() {
            browser::store_in_tab(&key, "");
            browser::keep_storage();
            store.send(AssignmentCommand::Resume(work).into());
        }
    };
    html! {
        <form class="action" {onsubmit}>
            <label class="labelled">
                { label }
                <input data-testid="student-name" value={(*typed).clone()} maxlength={MAX_STUDENT_CHARS.to_string()}
                    {autocomplete} {oninput} />
            </label>
            <Button test_id="begin-assignment" label={texts::learn::begin()} weight={Weight::Primary} is_disabled={disabled}
                submits=true />
            <small>{ texts::assignment::name_note() }</small>
        </form>
    }
}
