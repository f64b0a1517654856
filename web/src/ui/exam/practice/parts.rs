//! The controls for the parts of a question. After the check, they show what was right and what was not.

use glassraft_base::NodeId;
use glassraft_practice::{Input, MAX_LOG, Part, ShownNode, Value};
use yew::prelude::*;

use crate::model::{Exercise, Figure, FigureRow};
use crate::texts::{self, practice, told};
use crate::ui::cluster::views::figure_svg;
use crate::words;

/// The inputs for the parts of a question. `enter` gets the index of a part and its new value.
pub(crate) fn parts(exercise: &Exercise, enter: &Callback<(usize, Option<Value>)>) -> Html {
    let question = &exercise.question;
    let part = |(number, part): (usize, &Part)| {
        let controls = Controls {
            number,
            given: exercise.given[number].as_ref(),
            right: exercise
                .feedback
                .as_ref()
                .and(question.right().values().get(number)),
            enter: enter.reform(move |value| (number, value)),
        };
        let content = match (part.input(), question.rows().first()) {
            (Input::Choice(values), _) => controls.one_of(values),
            (Input::Nodes(nodes), _) => controls.any_of(nodes),
            (Input::Log { start, terms }, Some(owner)) => controls.log(owner, start, terms),
            (Input::Log { .. }, None) => html! {},
        };
        let label = told(part.label());
        html! {
            <div class="part" role="group" aria-label={label.clone()}>
                <p>{ label }</p>
                { content }
            </div>
        }
    };
    question.parts().iter().enumerate().map(part).collect()
}

struct Controls<'a> {
    /// The index of the part.
    number: usize,
    given: Option<&'a Value>,
    /// The right value; `None` until the answer has been checked.
    right: Option<&'a Value>,
    enter: Callback<Option<Value>>,
}

impl Controls<'_> {
    fn one_of(&self, values: &[Value]) -> Html {
        let option = |value: &Value| {
            let is_right = self.right.map(|right| right == value);
            let label = (value.to_string(), told(&value.wording()));
            self.option(
                label,
                self.given == Some(value),
                is_right,
                Some(value.clone()),
            )
        };
        html! { <div class="options">{ for values.iter().map(option) }</div> }
    }

    fn any_of(&self, nodes: &[NodeId]) -> Html {
        let is_in = |value: &Value, node| matches!(value, Value::Nodes(set) if set.contains(&node));
        let is_chosen = |node| self.given.is_some_and(|given| is_in(given, node));
        let option = |node: NodeId| {
            let others = nodes.iter().copied();
            let toggled: Vec<_> = others
                .filter(|it| is_chosen(*it) != (*it == node))
                .collect();
            // Some node can always win, so an empty set is no answer.
            let value = (!toggled.is_empty()).then_some(Value::Nodes(toggled));
            let is_right = self.right.map(|right| is_in(right, node));
            self.option(
                (node.to_string(), node.to_string()),
                is_chosen(node),
                is_right,
                value,
            )
        };
        html! { <div class="options">{ for nodes.iter().copied().map(option) }</div> }
    }

    /// A button that enters a value. `is_right` is known after the check.
    fn option(
        &self,
        (name, label): (String, String),
        is_chosen: bool,
        is_right: Option<bool>,
        value: Option<Value>,
    ) -> Html {
        let (class, sign, said) = match (is_right, is_chosen) {
            (Some(true), true) => (Some("right"), "✓ ", practice::right_choice()),
            (Some(true), false) => (Some("missed"), "", practice::right_choice()),
            (Some(false), true) => (Some("wrong"), "✕ ", texts::lesson_texts::guess()),
            _ => (None, "", ""),
        };
        html! {
            <button type="button" class={classes!(class)} data-testid={format!("part-{}-{name}", self.number)} disabled={is_right.is_some()}
                aria-pressed={is_chosen.to_string()} onclick={self.enter.reform(move |_| value.clone())}>
                <span aria-hidden="true">{ sign }</span>{ label }
                if !said.is_empty() { <span class="unseen">{ " " }{ said }</span> }
            </button>
        }
    }

    fn log(&self, owner: &ShownNode, start: &[u64], terms: &[u64]) -> Html {
        let Some(Value::Log(log)) = self.given else {
            return html! {};
        };
        let picture = |log: &[u64]| {
            let figure = Figure {
                first_index: 1,
                rows: vec![FigureRow::of_shown(owner, log)],
            };
            let label = words::practice::spoken_log(owner.node(), log);
            html! { <div class="picture">{ figure_svg(&figure, MAX_LOG, None, &label) }</div> }
        };
        match self.right {
            Some(Value::Log(right)) if right == log => {
                html! { <div class="edited-log right"><b aria-hidden="true">{ "✓" }</b>{ picture(log) }</div> }
            }
            Some(Value::Log(right)) => html! {
                <>
                    <div class="edited-log wrong"><b aria-hidden="true">{ "✕" }</b>{ picture(log) }</div>
                    <p>{ practice::right_log() }</p>
                    <div class="edited-log missed">{ picture(right) }</div>
                </>
            },
            _ => html! {
                <>
                    <div class="edited-log">{ picture(log) }</div>
                    <p class="unseen" role="status">{ words::practice::spoken_log(owner.node(), log) }</p>
                    { self.keypad(log, start, terms) }
                </>
            },
        }
    }

    /// The buttons that change a log. While one of them has the focus, Backspace and the digits do the same.
    fn keypad(&self, log: &[u64], start: &[u64], terms: &[u64]) -> Html {
        let shortened = log.split_last().map_or(log, |(_, rest)| rest).to_vec();
        let appended = |term: u64| log.iter().copied().chain([term]).take(MAX_LOG).collect();
        let digits = terms.iter().map(|term| (term.to_string(), appended(*term)));
        let keys: Vec<(String, Vec<u64>)> = digits
            .chain([("Backspace".to_owned(), shortened.clone())])
            .collect();
        let enter = self.enter.clone();
        let onkeydown = Callback::from(move |event: KeyboardEvent| {
            let has_modifier = event.ctrl_key() || event.alt_key() || event.meta_key();
            let pressed = keys.iter().find(|(key, _)| *key == event.key());
            if !has_modifier && let Some((_, edited)) = pressed {
                event.prevent_default();
                enter.emit(Some(Value::Log(edited.clone())));
            }
        });
        // A button without effect is not disabled, because it would lose the focus.
        let button = |name: String,
                      label: Option<String>,
                      class: Classes,
                      face: Html,
                      edited: Vec<u64>| {
            html! {
                <button type="button" {class} data-testid={format!("log-{name}")} aria-label={label.clone()} title={label}
                    aria-disabled={(edited == log).to_string()}
                    onclick={self.enter.reform(move |_| Some(Value::Log(edited.clone())))}>
                    { face }
                </button>
            }
        };
        let append = |term: u64| {
            let class = classes!("slot", "uncommitted", format!("term-{}", term % 8));
            let label = practice::append(term).text();
            let face = html! { <i>{ format!("+{term}") }</i> };
            button(term.to_string(), Some(label), class, face, appended(term))
        };
        html! {
            <div class="options keypad" {onkeydown}>
                { button("remove".to_owned(), Some(practice::remove().to_owned()), classes!(), "⌫".into(), shortened) }
                <>{ for terms.iter().copied().map(append) }</>
                { button("reset".to_owned(), None, classes!(), practice::reset().into(), start.to_vec()) }
            </div>
        }
    }
}
