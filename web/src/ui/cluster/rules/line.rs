//! The deciding rule in one line, wherever the panel has no room.

use glassraft_component::component;
use glassraft_explanation::narration::Caption;
use glassraft_explanation::stop::{Highlight, Verdict};
use glassraft_lessons::lesson::ViewKind;
use yew::prelude::*;

use crate::browser::set_style;
use crate::session::{View, use_store, use_view};
use crate::texts::{raft_rules, width};
use crate::ui::shared::widgets::PtrEq;
use crate::words::rules::{Check, Note, Rule, RuleWords as _};

use super::explained_step::reasoning;

/// The number of characters that fit on a line in large letters. Further values are left out.
const MAX_CHARS: usize = 84;

/// The rule that has decided the step at the shown moment.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct DecidingRule {
    rule: Rule,
    /// Whether the paper's variables are named, as they are in the Logs and Sequence views.
    has_variables: bool,
    /// The values that the node has compared.
    pub(crate) values: String,
    /// Whether the node has deliberately broken the rule.
    pub(crate) is_broken: bool,
}

impl DecidingRule {
    /// The deciding rule of the shown moment; `None` while a question is open, and in views that have no line for it.
    pub(crate) fn of(view: &View) -> Option<Self> {
        let insight = &view.throttled.insight;
        // The rule about what survives a crash would seem to contradict a caption about the entries that the crash has lost.
        let has_lost = insight.subject.as_ref().is_some_and(|stop| {
            matches!(
                stop.highlights[0],
                Highlight::Narrated(
                    Caption::Crashed {
                        lost_entries: 1..,
                        ..
                    },
                    _
                )
            )
        });
        let is_present = !has_lost
            && (view.present_step().is_some()
                || insight.stop.is_some()
                || insight.phase.is_some() && view.picture == ViewKind::Logs);
        let reasoning = (has_rule_line(view) && is_present).then(|| reasoning(view, insight))??;
        let check = reasoning.check(reasoning.deciding?)?;
        // The short text of the rule about terms does not mention the majority, which is the point of this stop.
        let commits = view.picture != ViewKind::Logs
            && matches!(view.stop().map(|stop| &stop.highlights[0]),
                Some(Highlight::Counted(count)) if matches!(count.verdict, Verdict::Commits(_)));
        let has_variables = !matches!(view.picture, ViewKind::Cluster | ViewKind::Roles);
        Some(Self {
            has_variables,
            rule: if commits { Rule::Majority } else { check.rule },
            values: if has_variables {
                fitting_values(check)
            } else {
                String::new()
            },
            is_broken: matches!(reasoning.note, Some(Note::Broken(_))),
        })
    }

    /// Whether the rule makes a leader send something, whatever message has prompted it.
    pub(crate) fn is_about_sending(&self) -> bool {
        matches!(
            self.rule,
            Rule::Send | Rule::ProbeAgain | Rule::SendSnapshot | Rule::Transfer
        )
    }

    pub(crate) fn text(&self) -> &'static str {
        if self.has_variables {
            self.rule.short_text()
        } else {
            self.rule.plain_short_text()
        }
    }

    /// The rule and its values, as the content of a paragraph.
    pub(crate) fn html(&self) -> Html {
        html! {
            <>
                if self.is_broken {
                    <span class="unseen">{ raft_rules::broken() }</span><s>{ self.text() }</s>
                } else {
                    <span class="unseen">{ raft_rules::deciding() }</span><span>{ self.text() }</span>
                }
                if !self.values.is_empty() { { " " }<code>{ self.values.clone() }</code> }
            </>
        }
    }
}

/// Whether the line with the deciding rule is shown. The Logs view has it from the start, and the other views once the user has stepped.
pub(crate) fn has_rule_line(view: &View) -> bool {
    view.setup.system.has_raft_log()
        && view.lesson_chart().is_none()
        && (view.picture == ViewKind::Logs || view.throttled.insight.has_stepped)
}

/// The line with the deciding rule. It keeps its room when it is empty, so that the picture does not jump. Only a question takes that room.
#[component]
pub(crate) fn RuleLine() -> Html {
    let store = use_store();
    let line = use_node_ref();
    let inputs = use_view(|view| {
        let has_room = has_rule_line(view) && !view.is_question_open();
        let step = if has_room {
            view.present_step().cloned().map(PtrEq)
        } else {
            None
        };
        let stop = (!view.playing).then(|| PtrEq(view.throttled.insight.clone()));
        (has_room, step, stop, view.phase().cloned(), view.language)
    });
    let has_room = inputs.0;
    let remembered = use_memo(inputs, |_| DecidingRule::of(&store.view()));
    let deciding = remembered.as_ref().as_ref();
    let chars = deciding.map_or(1, |it| width(it.text()) + width(&it.values));
    // The style sheet makes the letters as large as this length allows.
    use_effect_with((line.clone(), chars), |(line, chars)| {
        set_style(line, "--chars", &chars.to_string());
    });
    let class = classes!(
        "rule-line",
        deciding.map(|_| "decides"),
        deciding.and_then(|it| it.is_broken.then_some("is-broken"))
    );
    html! {
        <p ref={line} {class} hidden={!has_room} data-testid="rule-line" data-rule={deciding.map(|it| it.rule.id())}>
            { for deciding.map(DecidingRule::html) }
        </p>
    }
}

fn fitting_values(check: &Check) -> String {
    let room = MAX_CHARS.saturating_sub(width(check.rule.short_text()));
    let mut values = &check.values[..];
    while values.len() > 1 && width(&values.join(", ")) > room {
        // The deciding comparison has to stay. It is the last value of these two rules, and the first of all others.
        values = match check.rule {
            Rule::UpToDate | Rule::Majority => &values[1..],
            _ => &values[..values.len() - 1],
        };
    }
    values.join(", ")
}
