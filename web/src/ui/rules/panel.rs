//! All rules, with the checks of the latest step among them.

use glassraft_core::world::SystemKind;
use yew::prelude::*;

use crate::session::{use_store, use_view};
use crate::texts::{paper, raft_rules};
use crate::ui::widgets::phrase_html;
use crate::words::raft::{Check, Group, Note, Reasoning, Rule, explain, uncommitted};

use super::catalogue::{Catalogue, InForce};
use super::shown::{is_question_open, use_step};

#[component]
pub(crate) fn RulesPanel() -> Html {
    let (store, step) = (use_store(), use_step());
    let is_open = use_view(is_question_open);
    let view = store.view();
    let reasoning = step.as_ref().map(|step| explain(step, &view.setup));
    let deciding = reasoning.as_ref().and_then(|it| it.deciding);
    let current = match &reasoning {
        Some(reasoning) => current(reasoning, view.setup.system_kind()),
        None if is_open => html! { <p class="rules-empty">{ raft_rules::question_open() }</p> },
        None => html! { <p class="rules-empty">{ raft_rules::no_step() }</p> },
    };
    let waiting = step
        .filter(|_| deciding != Some(Rule::OwnTerm))
        .and_then(|step| uncommitted(&step));
    html! {
        <div class="rules" data-testid="rules">
            <InForce />
            <section class="rules-step" data-testid="rules-step" data-rule={deciding.map(Rule::id)}>
                { current }
                if let Some(waiting) = waiting { <p class="rules-note">{ phrase_html(&waiting) }</p> }
            </section>
            <Catalogue />
        </div>
    }
}

fn current(reasoning: &Reasoning, system: SystemKind) -> Html {
    let title = html! { <h2>{ reasoning.title.text() }</h2> };
    let Some(deciding) = reasoning.deciding else {
        return html! { <>{ title }<p class="rules-empty">{ reasoning.sentence.text() }</p></> };
    };
    let is_changed = !reasoning.changed.is_empty();
    let rules = if is_changed {
        vec![deciding]
    } else {
        in_order(reasoning, deciding.group())
    };
    let rows = rules.into_iter().map(|rule| {
        let state = match reasoning.check(rule) {
            Some(check) if is_changed => State::Changed(check),
            Some(check) if rule == deciding => State::Decides(check),
            Some(check) => State::Checked(check),
            None => State::Unchecked,
        };
        row(rule, state)
    });
    let note = reasoning.note.as_ref().map(|note| {
        let (class, label, text) = match note {
            Note::Departure(text) if system == SystemKind::Raft => {
                (None, paper::beyond().to_owned(), text)
            }
            Note::Departure(text) => (None, raft_rules::differs(system).text(), text),
            Note::Broken(text) => (Some("is-broken"), raft_rules::broken().to_owned(), text),
        };
        html! {
            <p class={classes!("rules-note", class)} data-testid="rule-note"><b>{ label }</b>{ " " }{ phrase_html(text) }</p>
        }
    });
    html! {
        <>
            { title }
            <p class="rules-source">{ deciding.group().source().text() }</p>
            <ul>{ for rows }</ul>
            { note }
        </>
    }
}

/// The checks in the order in which they were made, with the other basic rules of the group in their places.
fn in_order(reasoning: &Reasoning, group: Group) -> Vec<Rule> {
    let is_left = |rule: &Rule| rule.is_basic() && reasoning.check(*rule).is_none();
    let mut left = group.rules().iter().copied().filter(is_left).peekable();
    let mut rules = Vec::new();
    for &Check { rule, .. } in &reasoning.checks {
        while let Some(earlier) = left.next_if(|other| rule.group() == group && *other < rule) {
            rules.push(earlier);
        }
        rules.push(rule);
    }
    rules.extend(left);
    rules
}

/// The part of a rule in a step.
#[derive(Clone, Copy)]
enum State<'a> {
    Unchecked,
    Checked(&'a Check),
    Decides(&'a Check),
    /// The node has come to the rule, and done something else.
    Changed(&'a Check),
}

fn row(rule: Rule, state: State<'_>) -> Html {
    let (class, mark, said, values) = match state {
        State::Unchecked => ("unchecked", "·", raft_rules::not_checked(), &[][..]),
        State::Checked(it) => ("checked", "✓", raft_rules::checked(), &it.values[..]),
        State::Changed(it) => ("changed", "✎", raft_rules::broken(), &it.values[..]),
        State::Decides(it) => ("decides", "▶", raft_rules::deciding(), &it.values[..]),
    };
    html! {
        <li class={classes!("rule", class)} data-rule={rule.id()}>
            <i aria-hidden="true">{ mark }</i>
            <span>
                <span class="unseen">{ said }{ " " }</span>
                if matches!(state, State::Changed(_)) { <s>{ rule.text() }</s> } else { { rule.text() } }
                if !rule.is_basic() { { " " }<small>{ raft_rules::extension() }</small> }
            </span>
            { for values.iter().map(|value| html! { <code>{ value }</code> }) }
        </li>
    }
}
