//! Groups of radio buttons.

use yew::prelude::*;

/// One of the things to choose from.
pub(super) struct Choice<T> {
    pub(super) value: T,
    /// The choice's name for tests, which follows that of the group.
    pub(super) id: String,
    pub(super) label: String,
    /// The text beside the choice.
    pub(super) detail: Option<String>,
    pub(super) is_possible: bool,
}

impl<T> Choice<T> {
    pub(super) fn new(value: T, id: impl Into<String>, label: impl Into<String>) -> Self {
        Self {
            value,
            id: id.into(),
            label: label.into(),
            detail: None,
            is_possible: true,
        }
    }
}

/// A group of choices. `name` is that of the group for tests. Choices with details stand one below the other, and others side by side.
pub(super) fn choices<T: Copy + PartialEq + 'static>(
    (name, title): (&'static str, &'static str),
    all: Vec<Choice<T>>,
    chosen: T,
    state: &UseStateHandle<T>,
) -> Html {
    let is_list = all.iter().any(|choice| choice.detail.is_some());
    let one = |choice: Choice<T>| {
        let value = choice.value;
        let set = state.setter();
        html! {
            <label key={choice.id.clone()} data-testid={format!("{name}-{}", choice.id)}>
                <input type="radio" {name} checked={value == chosen} disabled={!choice.is_possible} onchange={move |_| set.set(value)} />
                <span>{ choice.label }</span>
                if let Some(detail) = choice.detail { <small>{ detail }</small> }
            </label>
        }
    };
    html! {
        <fieldset class={if is_list { "listed" } else { "joined" }}>
            <legend>{ title }</legend>
            <div>{ for all.into_iter().map(one) }</div>
        </fieldset>
    }
}
