//! The deciding rule in one line, for a projector.

use yew::prelude::*;

use crate::browser::set_style;
use crate::session::use_store;
use crate::texts::{raft_rules, width};
use crate::words::raft::{Check, Note, Rule, explain};

use super::shown::use_step;

/// The number of characters that fit on a line in large letters. Further values are left out.
const MAX_CHARS: usize = 84;

/// The line keeps its room when it is empty, so that the picture does not jump.
#[component]
pub(crate) fn RuleLine() -> Html {
    let (store, step, line) = (use_store(), use_step(), use_node_ref());
    let reasoning = step.map(|step| explain(&step, &store.view().setup));
    let check = reasoning.as_ref().and_then(|it| it.check(it.deciding?));
    let (text, values) = check.map_or(("", String::new()), |check| {
        (check.rule.short_text(), fitting_values(check))
    });
    // The style sheet makes the letters as large as this length allows.
    use_effect_with(
        (line.clone(), width(text) + width(&values)),
        |(line, chars)| {
            set_style(line, "--chars", &(*chars).max(1).to_string());
        },
    );
    let is_broken = reasoning
        .as_ref()
        .is_some_and(|it| matches!(it.note, Some(Note::Broken(_))));
    let class = classes!(
        "rule-line",
        check.map(|_| "decides"),
        is_broken.then_some("is-broken")
    );
    html! {
        <p ref={line} {class} data-testid="rule-line" data-rule={check.map(|check| check.rule.id())}>
            if is_broken {
                <span class="unseen">{ raft_rules::broken() }</span><s>{ text }</s>
            } else if check.is_some() {
                <span class="unseen">{ raft_rules::deciding() }</span><span>{ text }</span>
            }
            if !values.is_empty() { <code>{ values }</code> }
        </p>
    }
}

fn fitting_values(check: &Check) -> String {
    let room = MAX_CHARS.saturating_sub(width(check.rule.short_text()));
    let mut values = &check.values[..];
    while values.len() > 1 && width(&values.join(", ")) > room {
        // These two end with the comparison that settles them, and all others begin with it.
        values = match check.rule {
            Rule::UpToDate | Rule::Majority => &values[1..],
            _ => &values[..values.len() - 1],
        };
    }
    values.join(", ")
}
