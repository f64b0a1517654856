//! The rule that has decided the shown step, with the other checks of that step.

use glassraft_component::component;
use glassraft_world::SystemKind;
use yew::prelude::*;

use crate::session::{Insight, View, use_store, use_view};
use crate::texts::{paper, raft_rules, story_lines};
use crate::ui::shared::widgets::{PtrEq, phrase_html};
use crate::words::rules::{
    Check, Group, GroupWords as _, Note, Reasoning, Rule, RuleWords as _, on_disk, uncommitted,
};

use super::catalogue::{Catalogue, InForce};
use super::explained_step::{Explained, reasoning};

/// The rules for lessons, tasks, embedded pages and the speaker, which lack the panel beside the picture.
#[component]
pub(crate) fn RulesPanel() -> Html {
    let store = use_store();
    let (insight, _) = use_view(|view| (PtrEq(view.throttled.insight.clone()), view.language));
    html! {
        <div class="rules" data-testid="rules">
            <InForce />
            { deciding_rule(&store.view(), &insight, true) }
            <Catalogue />
        </div>
    }
}

/// The deciding rule alone, without the paper's variables.
pub(crate) fn plain_rule(view: &View, insight: &Insight) -> Html {
    let reasoning = reasoning(view, insight);
    let deciding = reasoning.as_ref().and_then(|known| known.deciding);
    let is_changed = reasoning
        .as_ref()
        .is_some_and(|known| !known.changed.is_empty());
    let note = reasoning.and_then(|known| known.note);
    html! {
        <section class="rules-step" data-testid="rules-step" data-rule={deciding.map(Rule::id)}>
            if let Some(rule) = deciding {
                <p class="decides plain-rule">
                    <b>{ story_lines::rafts_rule() }</b>{ " " }
                    if is_changed { <s>{ rule.plain_text() }</s> } else { { rule.plain_text() } }
                </p>
            }
            if let Some(Note::Broken(text)) = &note {
                <p class="rules-note is-broken" data-testid="rule-note"><b>{ raft_rules::broken() }</b>{ " " }{ phrase_html(text) }</p>
            }
        </section>
    }
}

/// The deciding rule of the shown step with the node's other checks, which are folded away unless `is_open`.
pub(crate) fn deciding_rule(view: &View, insight: &Insight, is_open: bool) -> Html {
    let reasoning = reasoning(view, insight);
    let deciding = reasoning.as_ref().and_then(|known| known.deciding);
    let content = match &reasoning {
        Some(reasoning) => checks(reasoning, view.setup.system, is_open),
        None if view.is_question_open() => {
            html! { <p class="rules-empty">{ raft_rules::question_open() }</p> }
        }
        None if insight.shows_table => html! {
            <p class="rules-empty">
                { paper::loaded() }
                { for view.frame.nodes.iter().map(|node| html! {
                    <code>{ format!("{}: {}", node.node, on_disk(node).join(", ")) }</code>
                }) }
            </p>
        },
        None => html! { <p class="rules-empty">{ raft_rules::no_step() }</p> },
    };
    let step = if reasoning.is_some() && deciding != Some(Rule::OwnTerm) {
        Explained::of(view, insight).and_then(|explained| explained.step())
    } else {
        None
    };
    // Beside the panel, the caption already says what the step is about.
    let title = if is_open {
        reasoning.map(|known| known.title.text())
    } else {
        None
    };
    html! {
        <section class="rules-step" data-testid="rules-step" data-rule={deciding.map(Rule::id)}>
            <p class="part">{ story_lines::rule() }if let Some(title) = title { { " · " }{ title } }</p>
            { content }
            if let Some(waiting) = step.and_then(uncommitted) { <p class="rules-note">{ phrase_html(&waiting) }</p> }
        </section>
    }
}

fn checks(reasoning: &Reasoning, system: SystemKind, is_open: bool) -> Html {
    let Some(check) = reasoning.deciding.and_then(|rule| reasoning.check(rule)) else {
        return html! { <p class="rules-empty">{ reasoning.sentence.text() }</p> };
    };
    let deciding = check.rule;
    let is_kept = reasoning.changed.is_empty();
    let others = in_order(reasoning, deciding.group(), system)
        .into_iter()
        .filter(|rule| is_kept && *rule != deciding);
    let rows = others.map(|rule| {
        row(
            rule,
            reasoning
                .check(rule)
                .map_or(State::Unchecked, State::Checked),
        )
    });
    let note = |class: &'static str, label: &str, text| {
        html! {
            <p {class} data-testid="rule-note"><b>{ label }</b>{ " " }{ phrase_html(text) }</p>
        }
    };
    let comparison = match &reasoning.note {
        Some(Note::Departure(text)) => Some((raft_rules::differs(system).text(), text)),
        Some(Note::Addition(text, None)) => Some((paper::beyond().to_owned(), text)),
        Some(Note::Addition(text, Some(section))) => {
            Some((format!("{} ({section})", paper::beyond()), text))
        }
        Some(Note::OfCrate(text)) => Some((raft_rules::crate_differs().to_owned(), text)),
        Some(Note::Broken(_)) | None => None,
    };
    html! {
        <>
            <ul>{ row(deciding, if is_kept { State::Decides(check) } else { State::Changed(check) }) }</ul>
            if let Some(Note::Broken(text)) = &reasoning.note { { note("rules-note is-broken", raft_rules::broken(), text) } }
            <details data-testid="other-checks" open={is_open}>
                <summary>{ story_lines::other_checks() }</summary>
                <p class="rules-source">{ deciding.group().source().text() }</p>
                <ul>{ for rows }</ul>
                if let Some((label, text)) = comparison { { note("rules-note", &label, text) } }
            </details>
        </>
    }
}

/// The checks in the order in which they were made, with the other basic rules of the group in their places.
fn in_order(reasoning: &Reasoning, group: Group, system: SystemKind) -> Vec<Rule> {
    let is_left = |rule: &Rule| rule.is_basic() && reasoning.check(*rule).is_none();
    let mut left = group.rules_of(system).filter(is_left).peekable();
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

/// The role that a rule has played in a step.
#[derive(Clone, Copy)]
enum State<'a> {
    Unchecked,
    Checked(&'a Check),
    Decides(&'a Check),
    /// The node has reached the rule, but has done something other than it prescribes.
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
