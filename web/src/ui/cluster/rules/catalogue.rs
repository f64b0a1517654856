//! The lists of all rules, each with the ways to get it wrong.

use std::cell::Cell;

use glassraft_component::component;
use glassraft_world::SystemKind;
use yew::prelude::*;

use crate::model::Mistake;
use crate::session::{ChangeCommand, Store, View, use_store, use_view};
use crate::texts::{raft_rules, rule_changes};
use crate::ui::shared::widgets::Button;
use crate::words::rule_changes::{client_rule, label, projects, rule_of};
use crate::words::rules::{Group, GroupWords as _, Rule, RuleWords as _};

thread_local! {
    /// The state of the filter, which stays while the user goes from the list to a change and back.
    static ONLY_REPORTED: Cell<bool> = const { Cell::new(false) };
}

/// What the lists show of the view.
#[derive(Clone, PartialEq)]
struct Choice {
    system: SystemKind,
    /// The mistake whose page is shown, or else the mistakes that the nodes make.
    marked: Vec<Mistake>,
    shown: Option<Mistake>,
    /// Whether other changes are offered. In a lesson or a task they are not, because they would lead out of it.
    offers: bool,
    language: &'static str,
}

impl Choice {
    fn of(view: &View) -> Self {
        let shown = view.shown_change();
        let throttled = &view.throttled;
        let is_marked = |one: &Mistake| shown.map_or_else(|| view.makes(*one), |own| own == *one);
        Self {
            system: shown.map_or(view.setup.system, Mistake::system),
            marked: Mistake::all().filter(is_marked).collect(),
            shown,
            language: view.language,
            offers: view.is_covered() || throttled.lesson.is_none() && throttled.task.is_none(),
        }
    }
}

#[derive(PartialEq, Properties)]
pub(crate) struct CatalogueProps {
    /// Whether all groups begin open.
    #[prop_or_default]
    pub(crate) is_unfolded: bool,
}

#[component]
pub(crate) fn Catalogue(props: &CatalogueProps) -> Html {
    let store = use_store();
    let choice = use_view(Choice::of);
    let redraw = use_force_update();
    let onchange = move |_| {
        ONLY_REPORTED.set(!ONLY_REPORTED.get());
        redraw.force_update();
    };
    let is_complete = props.is_unfolded || choice.shown.is_some();
    let lists = Lists {
        store,
        choice,
        is_unfolded: props.is_unfolded,
        is_complete,
        is_filtered: is_complete && ONLY_REPORTED.get(),
    };
    // Every group keeps its place, so that one that the user has opened stays open from step to step.
    let groups = Group::ALL.iter().filter_map(|group| lists.group(*group));
    html! {
        <>
            if is_complete {
                <label class="ticked">
                    <input type="checkbox" data-testid="only-reported" checked={lists.is_filtered} {onchange} />
                    { rule_changes::only_reported() }
                </label>
            }
            <div class="rules-groups"><>{ for groups }</>{ lists.clients() }</div>
        </>
    }
}

/// The changes that are in force, each with a button that ends it.
#[component]
pub(crate) fn InForce() -> Html {
    let store = use_store();
    let choice = use_view(Choice::of);
    let row = |mistake: &Mistake| {
        let onclick = store.on_click(ChangeCommand::Switch(*mistake, false));
        html! {
            <li key={mistake.name()}>
                <b>{ label(*mistake) }</b>
                if choice.offers {
                    <Button test_id={format!("restore-{}", mistake.name())} label={rule_changes::restore()} {onclick} />
                }
            </li>
        }
    };
    html! { if !choice.marked.is_empty() { <ul class="in-force" data-testid="in-force">{ for choice.marked.iter().map(row) }</ul> } }
}

struct Lists {
    store: Store,
    choice: Choice,
    is_unfolded: bool,
    /// Whether every change is listed, even if the system lacks its rule.
    is_complete: bool,
    /// Whether only the mistakes of real projects are listed.
    is_filtered: bool,
}

impl Lists {
    fn mistakes_of(&self, rule: Option<Rule>) -> Vec<Mistake> {
        let own = Mistake::all().filter(|one| rule_of(*one) == rule);
        own.filter(|one| !self.is_filtered || !one.reports().is_empty())
            .collect()
    }

    fn group(&self, group: Group) -> Option<Html> {
        let listed = group.rules().iter().filter_map(|&rule| {
            let mistakes = self.mistakes_of(Some(rule));
            let is_listed = self.is_complete && !mistakes.is_empty()
                || !self.is_filtered && rule.is_of(self.choice.system);
            is_listed.then(|| self.rule(Some(rule), rule.text(), &mistakes))
        });
        let mut rules = listed.peekable();
        rules.peek()?;
        let is_open = self.choice.shown.and_then(rule_of).map(Rule::group) == Some(group);
        Some(html! {
            <details key={format!("{group:?}")} data-testid="rule-group" open={is_open || self.is_unfolded}>
                <summary>{ group.heading() }</summary>
                <p class="rules-source">{ group.source().text() }</p>
                <ul>{ for rules }</ul>
            </details>
        })
    }

    fn clients(&self) -> Option<Html> {
        let mut all = self.mistakes_of(None);
        all.sort_by_key(|one| {
            one.in_paper()
                .map_or(usize::MAX, |change| change.rule() as usize)
        });
        let by_rule = all.chunk_by(|one, next| client_rule(*one) == client_rule(*next));
        let rules = by_rule.map(|mistakes| self.rule(None, client_rule(mistakes[0]), mistakes));
        let is_open = self.choice.shown.is_some_and(|one| all.contains(&one));
        (self.choice.offers && !all.is_empty()).then(|| {
            html! {
                <details data-testid="client-rules" open={is_open || self.is_unfolded}>
                    <summary>{ rule_changes::clients() }</summary>
                    <ul>{ for rules }</ul>
                </details>
            }
        })
    }

    fn rule(&self, rule: Option<Rule>, text: &'static str, mistakes: &[Mistake]) -> Html {
        let is_marked = |mistake: &Mistake| self.choice.marked.contains(mistake);
        let is_changed = mistakes.iter().any(is_marked);
        let offer = |mistake: &Mistake| {
            let show = ChangeCommand::Show(*mistake);
            html! {
                <button key={mistake.name()} type="button" data-testid={format!("change-{}", mistake.name())}
                    aria-current={is_marked(mistake).then_some("true")} onclick={self.store.on_click(show)}>
                    { label(*mistake) }
                    if self.is_filtered { <small>{ projects(*mistake) }</small> }
                </button>
            }
        };
        html! {
            <li class={classes!("rule", is_changed.then_some("changed"))} data-testid={is_changed.then_some("changed-rule")}
                data-rule={rule.map(Rule::id)}>
                <i aria-hidden="true">{ if is_changed { "✎" } else { "·" } }</i>
                <span>
                    if is_changed { <span class="unseen">{ raft_rules::broken() }{ " " }</span><s>{ text }</s> } else { { text } }
                    if rule.is_some_and(|own| !own.is_basic()) { { " " }<small>{ raft_rules::extension() }</small> }
                </span>
                if self.choice.offers && !mistakes.is_empty() {
                    <div class="offers" role="group" aria-label={rule_changes::offered()}>
                        <span aria-hidden="true">{ rule_changes::offered() }</span>
                        <>{ for mistakes.iter().map(offer) }</>
                    </div>
                }
            </li>
        }
    }
}
