//! The verdict, the storyboard, the decisive step with both rules, and the buttons.

use std::rc::Rc;

use glassraft_component::component;
use glassraft_lessons::harm::ChangeVerdict;
use yew::prelude::*;

use crate::browser;
use crate::model::{Mistake, Query};
use crate::session::{
    ChangeCommand, ExamState, ExploreCommand, LearnCommand, Store, use_exam, use_store, use_view,
};
use crate::texts::{explore, log_table, rule_changes};
use crate::ui::exam::log_table::Storyboard;
use crate::ui::shared::widgets::{Alone, Button, Weight, phrase_html};
use crate::words::rule_changes::{
    HarmStory, Outcome, conditions, description, has_task, label, safety, size, verdict,
};

#[derive(PartialEq, Properties)]
pub(crate) struct ChangeProps {
    pub(crate) mistake: Mistake,
}

/// The page without the panel, for a projector or a frame in another page.
#[component]
pub(crate) fn ChangeAlone(props: &ChangeProps) -> Html {
    html! { <Alone class="tabled change-alone"><ChangePage mistake={props.mistake} /></Alone> }
}

#[component]
pub(crate) fn ChangePage(props: &ChangeProps) -> Html {
    let store = use_store();
    let mistake = props.mistake;
    let language = use_view(|view| view.language);
    let remembered = use_memo((mistake, language), |_| {
        mistake.in_paper().and_then(HarmStory::of)
    });
    let is_covered = use_exam(ExamState::covers_verdict);
    let (headline, action) = if is_covered {
        (rule_changes::question().into(), log_table::reveal())
    } else {
        (verdict(mistake.harm()), log_table::cover())
    };
    let toggle = store.on_click(ChangeCommand::Cover(!is_covered));
    let story = if is_covered {
        None
    } else {
        remembered.as_ref().as_ref()
    };
    // In a single column, the page is far above the button that has chosen the change.
    use_effect_with(mistake, |_| {
        if !browser::is_desk() {
            browser::focus_named("change-title");
        } else {
            browser::scroll_to_named_once_drawn("changed-rule");
        }
    });
    html! {
        <section class="card change-page" data-testid="change" data-change={mistake.name()} data-covered={is_covered.to_string()}
            aria-labelledby="change-title">
            <header>
                <Button test_id="cover-verdict" label={action} onclick={toggle} />
                <h2 id="change-title" data-testid="change-title" tabindex="-1">{ label(mistake) }</h2>
                <p class="table-headline" data-testid="verdict" role="status">{ phrase_html(&headline) }</p>
                if story.is_none() { <p>{ description(mistake) }</p> }
                if !is_covered && let Some(text) = conditions(mistake) { <p data-testid="conditions">{ text.text() }</p> }
                if let Some(told) = story { <p>{ size(&told.runs.script).text() }</p> }
                if !mistake.reports().is_empty() {
                    <p class="reports" data-testid="reports">
                        { rule_changes::reported() }
                        for report in mistake.reports() {
                            <a href={report.url} target="_blank" rel="noopener noreferrer">{ report.project }</a>
                        }
                    </p>
                }
            </header>
            if let Some(HarmStory { runs, panels, outcomes: [changed, correct] }) = story {
                <Storyboard key={mistake.name()} panels={Rc::clone(panels)} first={0} marked={runs.decisive + 1} />
                <div class="outcomes">
                    { outcome("with-change", &rule_changes::with_change(runs.decisive + 1).text(), changed) }
                    { outcome("with-rule", rule_changes::with_rule(), correct) }
                </div>
            }
            if !is_covered && let Some(text) = safety(mistake) { <p data-testid="searched">{ text.text() }</p> }
            { buttons(&store, mistake) }
        </section>
    }
}

fn outcome(id: &'static str, heading: &str, outcome: &Outcome) -> Html {
    html! {
        <section class={id} data-testid={id}>
            <h3>{ heading }</h3>
            if let Some(rule) = &outcome.rule { <p class="followed">{ rule }</p> }
            if !outcome.decision.0.is_empty() { <p>{ phrase_html(&outcome.decision) }</p> }
            <p class="compared">{ for outcome.values.iter().map(|value| html! { <code>{ value }</code> }) }</p>
            <p>{ phrase_html(&outcome.ending) }</p>
        </section>
    }
}

fn buttons(store: &Store, mistake: Mistake) -> Html {
    let view = store.view();
    let harm = mistake.harm();
    let switch = match (view.makes(mistake), view.can_switch(mistake)) {
        (true, true) => rule_changes::restore(),
        (_, true) => rule_changes::switch_on(),
        (_, false) => rule_changes::start(),
    };
    let is_on = !(view.makes(mistake) && view.can_switch(mistake));
    let on_etcd = mistake.etcd_lesson().map(|lesson| {
        let onclick = store.on_click(LearnCommand::Open(lesson));
        let weight = Weight::primary_if(mistake.in_paper().is_none());
html! { <Button {weight} test_id="play-etcd" label={rule_changes::play_etcd()} {onclick} /> }
    });
    html! {
        <div class="change-buttons">
            if let Some(change) = mistake.in_paper() {
                <div>
                    if harm != ChangeVerdict::NotFound {
                        <Button weight={Weight::Primary} test_id="play-change" label={log_table::play()}
                            onclick={store.on_click(ChangeCommand::Play(change))} />
                    }
                    if has_task(change) {
                        <Button test_id="find-harm" label={rule_changes::find()} onclick={store.on_click(ChangeCommand::Find(change))} />
                    }
                    <Button test_id="ask-class" label={rule_changes::ask()} onclick={store.on_click(ChangeCommand::AskClass(change))} />
                </div>
            }
            <div>
                { on_etcd }
                <Button test_id="switch-change" label={switch} onclick={store.on_click(ChangeCommand::Switch(mistake, is_on))} />
                if let Some(change) = mistake.in_paper() {
                    <Button test_id="change-table" label={rule_changes::to_table()}
                        onclick={store.on_click(ChangeCommand::UseInTable(change))} />
                    <Button test_id="explore-change" label={explore::combine()}
                        onclick={store.on_click(ExploreCommand::Show(Query::of_change(change).into()))} />
                }
            </div>
        </div>
    }
}
